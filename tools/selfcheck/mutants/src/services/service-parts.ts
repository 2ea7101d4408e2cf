import type { Application, ClientSession, Send, SessionOptions, StoreClient } from '@synod/services';

/** The compiled files of `@synod/services` that checks use, beside its index. */
export const partFiles = [
  'protocol/data.js',
  'protocol/entry.js',
  'protocol/results.js',
  'state/machine.js',
  'state/lease-expiry.js',
  'server/service.js',
  'client/member-connection.js',
  'client/quorum-read.js',
  'store/client/connect.js',
] as const;

/** The parts of `@synod/services`: as they are deployed, or with a mistake. */
export interface Parts {
  readonly replicate: typeof import('@synod/services').replicate;
  readonly store: typeof import('@synod/services').store;
  readonly openSession: (send: Send, options: SessionOptions) => Promise<ClientSession>;
  readonly createStateMachine: (application: Application) => Machine;
  readonly encodeEntry: (entry: Entry) => Uint8Array;
  readonly createLeaseExpiry: (options: {
    readonly sessions: ReadonlyMap<number, { readonly ttl: number; readonly activity: number }>;
    readonly isLeading: () => boolean;
    readonly propose: (entry: object) => Promise<unknown>;
    readonly tickMs: number;
  }) => { tick(): void };
  readonly createService: (
    machine: undefined,
    log: { barrier(): Promise<number>; applied(index: number): Promise<void> },
    options: { readonly members: readonly string[] },
  ) => { readBarrier(): Promise<void> };
  readonly createStoreClient: (service: object) => StoreClient;
  readonly encodeData: (value: unknown) => Uint8Array;
  readonly decodeResult: (bytes: Uint8Array) => unknown;
  readonly createMemberConnection: (channel: object) => Link;
  readonly createQuorumReader: (dial: (address: string) => Promise<object>) => {
    read(leader: Link, question: Uint8Array): Promise<{ readonly body?: Uint8Array } | undefined>;
    close(): Promise<void>;
  };
}

/** Throws if users of the services would notice something. */
export type ServiceCheck = (parts: Parts) => Promise<void> | void;

/** A connection of a client to a member. */
export interface Link {
  request(
    type: 'send' | 'read',
    body: Uint8Array,
  ): Promise<{ readonly outcome?: Awaited<ReturnType<Send>>; readonly body?: Uint8Array } | undefined>;
  close(): Promise<void>;
}

/** The replicated state of a service: its application, and the sessions of its clients. */
export interface Machine {
  apply(index: number, entry: Uint8Array): void;
  query(question: unknown): unknown;
  follow(question: unknown, send: (event: unknown) => boolean, end: () => void): () => void;
  outcomeOf(index: number, entry: Uint8Array): Awaited<ReturnType<Send>>;
  readonly sessions: ReadonlyMap<number, { readonly activity: number }>;
  snapshot(): AsyncIterable<Uint8Array | string>;
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void>;
}

/** Those entries of the log that checks write by themselves. */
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
      readonly forget: number;
      readonly command: Uint8Array;
    };

/** Something that users of the services would notice. Its message is one sentence. */
export class Noticed extends Error {
  override readonly name: string = 'Noticed';
}

/** @throws Noticed unless it holds */
export function claim(holds: boolean, otherwise: string): asserts holds {
  if (!holds) throw new Noticed(otherwise);
}
