import type { ClientChannel } from '@synod/runtime';
import { vi } from 'vitest';
import { membersAt } from '../src/client/client-members.js';
import { type ServiceClient, serviceOver } from '../src/client/connect-service.js';
import type { Dial } from '../src/client/member-link.js';
import { type StoreService, storeOver } from '../src/client/store/connect-store.js';
import type { StoreClient } from '../src/index.js';
import { answerClients, type Service, type ServiceStatus } from '../src/server/answer-clients.js';
import { watchLimit } from '../src/server/watch-limit.js';
import type { Application, Outcome } from '../src/state/application.js';
import { decodeEntry, type Entry } from '../src/state/entry.js';
import { type Machine, machine } from '../src/state/machine.js';

/** A service in this process: its log is a list, and its connections can be cut. */
export interface MemoryService {
  readonly machine: Machine;
  /** All entries that the log has. */
  readonly entries: readonly Entry[];
  /** Called before each entry. It may throw: then the entry gets lost. */
  before: (entry: Entry) => void;
  /** Called with the outcome of each entry. It may keep the answer back, or change it. */
  after: (entry: Entry, outcome: Outcome) => Promise<Outcome> | Outcome;
  /** How its member says that it is, beside the usual. One that waits for others has no current state. */
  status: Partial<ServiceStatus>;
  readonly dial: Dial;
  /** The bytes that its clients were sent. */
  readonly sent: number;
  /** Ends all connections, as a member does that is killed. */
  cut(): void;
}

export function memoryService(create: () => unknown): MemoryService {
  const state = machine(create() as Application);
  const entries: Entry[] = [];
  const lines = new Set<() => void>();
  let sent = 0;
  const service: Service = {
    machine: state,
    watches: watchLimit(),
    async send(bytes) {
      const entry = decodeEntry(bytes) as Entry;
      try {
        made.before(entry);
      } catch {
        return { type: 'not-executed' };
      }
      entries.push(entry);
      state.apply(entries.length, bytes);
      return made.after(entry, state.outcomeOf(entries.length, bytes));
    },
    async current() {
      if (made.status.waitsFor !== undefined) throw new Error('nobody leads');
    },
    standing: () => undefined,
    glance: () => undefined,
    status: () =>
      ({
        member: 'a1',
        cluster: 'log',
        configuration: 1,
        role: 'leading',
        leader: 'a1',
        addresses: { a1: 'a1' },
        ...made.status,
      }) as unknown as ServiceStatus,
  };
  const made: MemoryService = {
    machine: state,
    entries,
    before: () => {},
    after: (_, outcome) => outcome,
    status: {},
    async dial() {
      const gone = new AbortController();
      const close = (): void => {
        if (!lines.delete(close)) return;
        gone.abort();
        channel.onClose('cut');
      };
      lines.add(close);
      // What is sent arrives in another turn, and is lost when the line is cut before that.
      const later = (arrive: () => void): void => {
        setImmediate(() => {
          if (!gone.signal.aborted) arrive();
        });
      };
      const answer = (bytes: Uint8Array): void => {
        sent += bytes.length;
        later(() => channel.onAnswer(bytes));
      };
      const channel: ClientChannel = {
        node: 'a1',
        cluster: 'log',
        send(request) {
          later(() => answerClients(service, request, answer, gone.signal));
        },
        onAnswer: () => {},
        onClose: () => {},
        close: async () => close(),
      };
      return channel;
    },
    get sent() {
      return sent;
    },
    cut() {
      for (const close of lines) close();
    },
  };
  return made;
}

/** A client of a service in this process. */
export function clientOf(
  service: MemoryService,
  timing: { readonly ttl?: number; readonly timeout?: number } = {},
): ServiceClient {
  return serviceOver(membersAt(['a1'], service.dial), service.dial, {
    ttl: 10_000,
    timeout: 30_000,
    ...timing,
  });
}

/** Lets the time of fake timers pass until something is settled. */
export async function passing<T>(work: Promise<T>): Promise<T> {
  const over = { is: false };
  const end = (): void => {
    over.is = true;
  };
  work.then(end, end);
  await passingUntil(() => over.is);
  return work;
}

/** Lets the time of fake timers pass until something holds. */
export async function passingUntil(holds: () => boolean): Promise<void> {
  for (let turns = 0; !holds(); turns += 1) {
    if (turns > 20_000) throw new Error('nothing has come of it in 100 s');
    await turn();
    vi.advanceTimersByTime(5);
  }
}

/** Another turn of the event loop: what is on its way arrives. */
export function turn(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}

/** A client of a store that runs there. */
export function storeClientOf(service: MemoryService): StoreClient {
  return storeOver(clientOf(service) as StoreService);
}
