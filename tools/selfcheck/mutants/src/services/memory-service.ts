import type { Send, StoreClient } from '@synod/services';
import type { Entry, Machine, Parts } from './service-parts.js';

/** The key-value store with its sessions and clients, without log, network and disk: each entry is executed at once. */
export interface MemoryService {
  readonly machine: Machine;
  readonly client: StoreClient;
  /** The questions that were asked. */
  readonly questions: readonly { readonly type: string }[];
  /** Executes an entry. @returns its index, which is the number of a session that it opens */
  readonly put: (entry: Entry) => number;
  /** Another member goes on, from a snapshot. */
  moveOn(): Promise<void>;
}

export interface MemoryServiceOptions {
  /** Whether answers are lost, and entries come a second time, later. */
  readonly isUnreliable?: boolean;
  /** The time after which a caller is told that there is no answer, in milliseconds. */
  readonly timeout?: number;
}

export function memoryService(
  parts: Parts,
  { isUnreliable = false, timeout = 2000 }: MemoryServiceOptions = {},
): MemoryService {
  const { createStateMachine, store, openSession, encodeEntry, encodeData, decodeResult, createStoreClient } =
    parts;
  let member = createStateMachine(store());
  let index = 0;
  const questions: { readonly type: string }[] = [];
  const execute = (entry: Uint8Array): number => {
    index += 1;
    member.apply(index, entry);
    return index;
  };
  const sent: Uint8Array[] = [];
  const send: Send = async (entry) => {
    const at = execute(entry);
    const outcome = member.outcomeOf(at, entry);
    if (!isUnreliable || entry[0] !== encodeEntry(someCommand)[0]) return outcome;
    sent.push(entry);
    if (sent.length % 5 === 0) execute(sent[sent.length - 3] as Uint8Array);
    return sent.length % 3 === 0 ? { type: 'unknown' } : outcome;
  };
  const session = openSession(send, { ttl: 60_000, timeout });
  const service = {
    execute: async (command: unknown) => (await session).execute(command),
    async read(question: { readonly type: string }) {
      questions.push(question);
      return decodeResult(encodeData({ answer: member.query(question) }));
    },
    follow: (question: () => unknown, signal?: AbortSignal) =>
      changes((hear) => member.follow(question(), hear, () => {}), signal),
    openSession: (ttl: number) => openSession(send, { ttl, timeout }),
    close: async () => (await session).close(),
  };
  return {
    get machine() {
      return member;
    },
    client: createStoreClient(service),
    questions,
    put: (entry) => execute(encodeEntry(entry)),
    async moveOn() {
      const next = createStateMachine(store());
      await next.restore(bytesIn(member.snapshot()));
      member = next;
    },
  };
}

const someCommand: Entry = { type: 'run', session: 0, sequence: 0, forget: 0, command: new Uint8Array() };

export async function* bytesIn(
  pieces: AsyncIterable<Uint8Array | string>,
): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const piece of pieces) yield typeof piece === 'string' ? Buffer.from(piece) : piece;
}

/** Goes through what is heard. */
async function* changes(
  follow: (hear: (event: unknown) => boolean) => () => void,
  signal?: AbortSignal,
): AsyncGenerator<unknown, void, undefined> {
  const heard: unknown[] = [];
  let wake = nothing;
  signal?.addEventListener('abort', () => wake());
  const stop = follow((event) => {
    heard.push(event);
    wake();
    return true;
  });
  try {
    for (;;) {
      if (signal?.aborted === true) return;
      if (heard.length > 0) yield heard.shift();
      else
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
    }
  } finally {
    stop();
  }
}

function nothing(): void {}
