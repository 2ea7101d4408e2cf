import type {
  Bytes,
  Comparison,
  KeyRange,
  KeyValue,
  Operation,
  RangeQuestion,
  RevisionBounds,
  StoreAnswer,
  StoreCommand,
  StoreQuestion,
  StoreReply,
  StoreSettings,
  WatchReply,
} from './commands.js';

// All that the store takes and gives. The types of `commands.ts` stay as they are, for programs go through their cases.
// Earlier versions refuse each command and question that only these have: see `isLater`.

export type FullOperation =
  | (Omit<Extract<Operation, { type: 'put' }>, 'value' | 'lease'> & {
      /** `keep`: the value that the key has. Then the key must exist. */
      readonly value: Bytes | 'keep';
      /** A session; the id of a lease that was granted; or `keep`, for the lease that the key has. */
      readonly lease?: number | string | undefined;
    })
  | Exclude<Operation, { type: 'put' }>
  | FilteredRange
  | FullTransaction;

/** Conditions, also those of the transactions within it, look at the store as it was before the command. */
export interface FullTransaction {
  readonly type: 'txn';
  readonly compare: readonly FullComparison[];
  readonly success: readonly FullOperation[];
  readonly failure?: readonly FullOperation[] | undefined;
}

export interface FullComparison extends Omit<Comparison, 'value'> {
  /** A text stands for the id of a lease. */
  readonly value: Comparison['value'] | string;
}

/** The keys of a range that are within bounds. `count` has the others, too, as in etcd. */
export type FilteredRange = Omit<RangeQuestion, 'type'> &
  RevisionBounds & { readonly type: 'filtered-range' };

export type AnyRange = RangeQuestion | FilteredRange;

export type FullCommand =
  /** With `large`, the answer may count 60 MiB instead of 8. All members stand still while they make it. */
  | (Exclude<FullOperation, AnyRange> & { readonly large?: boolean | undefined })
  | Extract<StoreCommand, { type: 'compact' }>
  /**
   * With `mode`, `history` is not a fixed limit: `managed` marks the commands of automatic retention, and `auto` returns to
   * automatic retention. Earlier versions ignore it, and it changes neither answers nor snapshots.
   */
  | (Extract<StoreCommand, { type: 'quota' }> & { readonly mode?: 'managed' | 'auto' | undefined })
  /**
   * Opens a lease that belongs to nobody. It ends after `ttl` milliseconds without `renew`, or with `revoke`. Its id is a whole
   * number of 64 bits with a sign, in decimal digits, and not 0.
   */
  | { readonly type: 'grant'; readonly id: string; readonly ttl: number }
  | { readonly type: 'renew' | 'revoke'; readonly id: string }
  /** Leaves a text for all members, or takes it away. etcd's protocol keeps its members and alarms so. */
  | { readonly type: 'note'; readonly name: string; readonly text?: string | undefined };

export type FullAnswer<Kv = KeyValue> =
  | StoreAnswer<Kv>
  | { readonly type: 'grant' | 'renew'; readonly revision: number; readonly ttl: number }
  | { readonly type: 'revoke' | 'note'; readonly revision: number };

export type FullQuestion =
  | StoreQuestion
  | FilteredRange
  /** One that only reads. */
  | FullTransaction
  /** The time of a lease that was granted, and its keys if they are wanted. */
  | { readonly type: 'grant'; readonly id: string; readonly keys?: boolean | undefined }
  | { readonly type: 'grants' | 'notes' }
  | { readonly type: 'retention'; readonly keep?: number | undefined }
  /** A watcher in the process of the store is told when it falls behind, and a revision may have any size for it. */
  | (Extract<StoreQuestion, { type: 'watch' }> & KeyRange & { readonly inProcess: true });

export interface FullWatchReply extends WatchReply {
  /** With `inProcess`: the store is further, and the next changes come later. A reply without events and without this ends that. */
  readonly isBehind?: true;
}

/** A lease that was granted. Times are in milliseconds. */
export interface GrantReply {
  readonly revision: number;
  readonly ttl: number;
  /** The time until it ends if nobody renews it, about. The leader's count decides. */
  readonly left: number;
  readonly keys: readonly Bytes[];
}

export interface RetentionReply {
  readonly revision: number;
  /** Compacting at this revision leaves at most `keep` bytes of history, or only the latest revision. */
  readonly oldest: number;
  /** The history limit that the state machine enforces, and the one that an operator has set. */
  readonly limit: number;
  readonly fixedLimit: number | undefined;
  readonly settings: StoreSettings;
}

export type FullReply =
  | RetentionReply
  | StoreReply
  | FullWatchReply
  | Extract<StoreAnswer, { readonly type: 'txn' }>
  | GrantReply
  /** The ids of all leases that were granted, the first to end first. */
  | { readonly revision: number; readonly grants: readonly string[] }
  | { readonly revision: number; readonly notes: readonly (readonly [name: string, text: string])[] };
