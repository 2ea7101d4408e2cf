import type { Send, StoreClient } from '@synod/services';
import type { Entry, Machine, ServiceInternals } from './internals.js';

/**
 * The key-value store with its sessions and a client, but without a log, a network or a disk. Each entry executes
 * immediately.
 */
export interface MemoryService {
  readonly machine: Machine;
  readonly client: StoreClient;
  /** The queries that have been made. */
  readonly queries: readonly { readonly type: string }[];
  /**
   * Executes an entry.
   *
   * @returns the entry's log index, which is also the session id if the entry opens a session
   */
  readonly applyEntry: (entry: Entry) => number;
  /** Replaces the state machine with a new one, restored from a snapshot. */
  restoreFromSnapshot(): Promise<void>;
}

export interface MemoryServiceOptions {
  /** Whether to drop some responses and deliver some entries again later. */
  readonly isUnreliable?: boolean;
  /** The request timeout, in milliseconds. */
  readonly timeout?: number;
}

export function createMemoryService(
  internals: ServiceInternals,
  { isUnreliable = false, timeout = 2000 }: MemoryServiceOptions = {},
): MemoryService {
  const { createStateMachine, store, openSession, encodeEntry, encodeData, decodeResult, createStoreClient } =
    internals;
  let machine = createStateMachine(store());
  let index = 0;
  const queries: { readonly type: string }[] = [];
  const execute = (entry: Uint8Array): number => {
    index += 1;
    machine.apply(index, entry);
    return index;
  };
  const sent: Uint8Array[] = [];
  const send: Send = async (entry) => {
    const entryIndex = execute(entry);
    const outcome = machine.outcomeOf(entryIndex, entry);
    if (!isUnreliable || entry[0] !== encodeEntry(sampleRunEntry)[0]) return outcome;
    sent.push(entry);
    if (sent.length % 5 === 0) execute(sent[sent.length - 3] as Uint8Array);
    return sent.length % 3 === 0 ? { type: 'unknown' } : outcome;
  };
  const session = openSession(send, { ttl: 60_000, timeout });
  const service = {
    execute: async (command: unknown) => (await session).execute(command),
    async read(query: { readonly type: string }) {
      queries.push(query);
      return decodeResult(encodeData({ answer: machine.query(query) }));
    },
    subscribe: (query: () => unknown, signal?: AbortSignal) =>
      toAsyncIterator((onEvent) => machine.subscribe(query(), onEvent, () => {}), signal),
    openSession: (ttl: number) => openSession(send, { ttl, timeout }),
    close: async () => (await session).close(),
  };
  return {
    get machine() {
      return machine;
    },
    client: createStoreClient(service),
    queries,
    applyEntry: (entry) => execute(encodeEntry(entry)),
    async restoreFromSnapshot() {
      const next = createStateMachine(store());
      await next.restore(toByteChunks(machine.snapshot()));
      machine = next;
    },
  };
}

/** Used only to obtain the type tag of `run` entries, which carry client commands. */
const sampleRunEntry: Entry = {
  type: 'run',
  session: 0,
  sequence: 0,
  ackedSequence: 0,
  command: new Uint8Array(),
};

export async function* toByteChunks(
  chunks: AsyncIterable<Uint8Array | string>,
): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const chunk of chunks) yield typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
}

/** Adapts a subscription to an async iterator. */
async function* toAsyncIterator(
  subscribe: (onEvent: (event: unknown) => boolean) => () => void,
  signal?: AbortSignal,
): AsyncGenerator<unknown, void, undefined> {
  const pending: unknown[] = [];
  let wake = noop;
  signal?.addEventListener('abort', () => wake());
  const stop = subscribe((event) => {
    pending.push(event);
    wake();
    return true;
  });
  try {
    for (;;) {
      if (signal?.aborted === true) return;
      if (pending.length > 0) yield pending.shift();
      else
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
    }
  } finally {
    stop();
  }
}

function noop(): void {}
