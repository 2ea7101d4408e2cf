import type { ClientSession, Send, StateMachine, StoreClient } from '@synod/services';
import type { SessionOptions } from '@synod/services/internal';

/** The compiled files of `@synod/services` that the checks need in addition to its entry point. */
export const internalFiles = [
  'protocol/data.js',
  'protocol/entry.js',
  'protocol/results.js',
  'state/machine.js',
  'state/lease-expiry.js',
  'server/service.js',
  'client/member-connection.js',
  'client/quorum-read.js',
  'client/session.js',
  'store/client/connect.js',
] as const;

/** The internals of `@synod/services`, unmodified or with a seeded bug. */
export interface ServiceInternals {
  readonly replicate: typeof import('@synod/services').replicate;
  readonly store: typeof import('@synod/services').store;
  readonly openSession: (send: Send, options: SessionOptions) => Promise<ClientSession>;
  readonly createStateMachine: (application: StateMachine) => Machine;
  readonly encodeEntry: (entry: Entry) => Uint8Array;
  readonly createLeaseExpiry: (options: {
    readonly sessions: ReadonlyMap<number, { readonly ttl: number; readonly activity: number }>;
    readonly isLeading: () => boolean;
    readonly propose: (entry: { readonly type: string }) => Promise<unknown>;
    readonly tickMs: number;
    readonly graceMs: () => number;
  }) => { tick(): void };
  readonly createService: (
    machine: undefined,
    log: { barrier(): Promise<number>; applied(index: number): Promise<void> },
    options: { readonly members: readonly string[] },
  ) => { readBarrier(): Promise<void> };
  readonly createStoreClient: (service: object) => StoreClient;
  readonly encodeData: (value: unknown) => Uint8Array;
  readonly decodeResult: (bytes: Uint8Array) => unknown;
  readonly createMemberConnection: (channel: object) => MemberConnection;
  readonly createQuorumReader: (dial: (address: string) => Promise<object>) => {
    read(leader: MemberConnection, query: Uint8Array): Promise<{ readonly body?: Uint8Array } | undefined>;
    close(): Promise<void>;
  };
}

/** A test of the services. Throws if it finds a client-visible violation. */
export type ServiceCheck = (internals: ServiceInternals) => Promise<void> | void;

/** A client's connection to a member. */
export interface MemberConnection {
  request(
    type: 'send' | 'read',
    body: Uint8Array,
  ): Promise<{ readonly outcome?: Awaited<ReturnType<Send>>; readonly body?: Uint8Array } | undefined>;
  close(): Promise<void>;
}

/** A service's replicated state machine: the application's state and the client sessions. */
export interface Machine {
  apply(index: number, entry: Uint8Array): void;
  query(query: unknown): unknown;
  subscribe(query: unknown, send: (event: unknown) => boolean, end: () => void): () => void;
  outcomeOf(index: number, entry: Uint8Array): Awaited<ReturnType<Send>>;
  readonly sessions: ReadonlyMap<number, { readonly activity: number }>;
  snapshot(): AsyncIterable<Uint8Array | string>;
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
}

/** The log entries that the checks write directly. */
export type Entry =
  | { readonly type: 'open'; readonly ttl: number }
  | { readonly type: 'renew'; readonly sessions: readonly number[] }
  | {
      readonly type: 'expire';
      readonly sessions: readonly { readonly session: number; readonly activity: number }[];
    }
  | {
      readonly type: 'run';
      readonly session: number;
      readonly sequence: number;
      readonly ackedSequence: number;
      readonly command: Uint8Array;
    };

/** A violation that a check has observed. */
export class CheckFailure extends Error {
  override readonly name: string = 'CheckFailure';
}

/** @throws CheckFailure if the condition is false */
export function verify(condition: boolean, message: string): asserts condition {
  if (!condition) throw new CheckFailure(message);
}
