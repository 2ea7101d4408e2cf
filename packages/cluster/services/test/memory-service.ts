import type { ClientChannel } from '@synod/runtime/internal';
import { vi } from 'vitest';
import { connectToCluster } from '../src/client/cluster-connection.js';
import { createServiceClient, type ServiceClient } from '../src/client/connect.js';
import type { Dial } from '../src/client/member-connection.js';
import type { StoreClient } from '../src/index.js';
import { decodeEntry, type Entry } from '../src/protocol/entry.js';
import type { Outcome } from '../src/protocol/results.js';
import type { ServiceStatus } from '../src/protocol/status.js';
import { createWatchLimit } from '../src/server/client-limits.js';
import { handleRequest } from '../src/server/request-handler.js';
import type { Service } from '../src/server/service.js';
import type { StateMachine } from '../src/state/application.js';
import { createStateMachine, type SessionStateMachine } from '../src/state/machine.js';
import { createStoreClient, type StoreService } from '../src/store/client/connect.js';

/** An in-process service. Its log is an array, and its connections can be dropped. */
export interface MemoryService {
  readonly machine: SessionStateMachine;
  readonly service: Service;
  /** All entries of the log. */
  readonly entries: readonly Entry[];
  /** Called before each entry is appended. If it throws, the entry is lost. */
  before: (entry: Entry) => void;
  /** Called with the outcome of each entry. It may delay or change the response. */
  after: (entry: Entry, outcome: Outcome) => Promise<Outcome> | Outcome;
  /** Overrides of the member's status. If `waitsFor` is set (still bootstrapping), linearizable reads fail. */
  status: Partial<ServiceStatus>;
  readonly dial: Dial;
  /** The number of bytes sent to clients. */
  readonly sent: number;
  /** Closes all connections, as if the member were killed. */
  dropConnections(): void;
}

export function memoryService(create: () => unknown): MemoryService {
  const state = createStateMachine(create() as StateMachine);
  const entries: Entry[] = [];
  const connections = new Set<() => void>();
  let sent = 0;
  const service: Service = {
    machine: state,
    watches: createWatchLimit(),
    quarantine: { isActive: false, isDisputed: false, onActive() {}, onEnded() {} },
    verifyState: async () => undefined,
    async send(bytes) {
      const entry = decodeEntry(bytes) as Entry;
      try {
        fake.before(entry);
      } catch {
        return { type: 'not-executed' };
      }
      entries.push(entry);
      state.apply(entries.length, bytes);
      return fake.after(entry, state.outcomeOf(entries.length, bytes));
    },
    async readBarrier() {
      if (fake.status.waitsFor !== undefined) throw new Error('no leader');
    },
    ballotPosition: () => undefined,
    unconfirmedReadPosition: () => undefined,
    status: () =>
      ({
        member: 'a1',
        cluster: 'log',
        configuration: 1,
        role: 'leading',
        leader: 'a1',
        addresses: { a1: 'a1' },
        ...fake.status,
      }) as unknown as ServiceStatus,
  };
  const fake: MemoryService = {
    machine: state,
    service,
    entries,
    before: () => {},
    after: (_, outcome) => outcome,
    status: {},
    async dial() {
      const disconnected = new AbortController();
      const close = (): void => {
        if (!connections.delete(close)) return;
        disconnected.abort();
        channel.onClose('cut');
      };
      connections.add(close);
      // A message arrives in a later event-loop turn, and is lost if the connection is dropped first.
      const later = (arrive: () => void): void => {
        setImmediate(() => {
          if (!disconnected.signal.aborted) arrive();
        });
      };
      const respond = (bytes: Uint8Array): void => {
        sent += bytes.length;
        later(() => channel.onAnswer(bytes));
      };
      const channel: ClientChannel = {
        node: 'a1',
        cluster: 'log',
        send(request) {
          later(() => handleRequest(service, request, respond, disconnected.signal));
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
    dropConnections() {
      for (const close of connections) close();
    },
  };
  return fake;
}

/** A client of an in-process service. */
export function clientOf(
  service: MemoryService,
  timing: { readonly ttl?: number; readonly timeout?: number } = {},
): ServiceClient {
  return createServiceClient(connectToCluster(['a1'], service.dial), service.dial, {
    ttl: 10_000,
    timeout: 30_000,
    ...timing,
  });
}

/** Advances the fake timers until the promise settles. */
export async function runTimers<T>(work: Promise<T>): Promise<T> {
  const status = { isSettled: false };
  const end = (): void => {
    status.isSettled = true;
  };
  work.then(end, end);
  await runTimersUntil(() => status.isSettled);
  return work;
}

/** Advances the fake timers until the condition holds. */
export async function runTimersUntil(holds: () => boolean): Promise<void> {
  for (let turns = 0; !holds(); turns += 1) {
    if (turns > 20_000) throw new Error('timed out after 100 s');
    await turn();
    vi.advanceTimersByTime(5);
  }
}

/** Waits one turn of the event loop, which delivers the messages in flight. */
export function turn(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}

/** A client of an in-process store. */
export function storeClientOf(service: MemoryService): StoreClient {
  return createStoreClient(clientOf(service) as StoreService);
}
