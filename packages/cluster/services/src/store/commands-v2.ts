import type {
  Bytes,
  Comparison,
  KeyRange,
  KeyValue,
  Operation,
  RangeQuery,
  RevisionBounds,
  StoreCommand,
  StoreQuery,
  StoreReply,
  StoreResult,
  StoreSettings,
  WatchReply,
} from './commands.js';

// The complete command set of the store. The public types in `commands.ts` are frozen, because programs switch over
// their cases exhaustively. Earlier versions reject every command and query that exists only here: see
// `usesV2Features`.

export type OperationV2 =
  | (Omit<Extract<Operation, { type: 'put' }>, 'value' | 'lease'> & {
      /** `keep` retains the current value. The key must then exist. */
      readonly value: Bytes | 'keep';
      /** A session id, the id of a detached lease, or `keep` for the key's current lease. */
      readonly lease?: number | string | undefined;
    })
  | Exclude<Operation, { type: 'put' }>
  | FilteredRange
  | TransactionV2;

/** All comparisons, including those of nested transactions, see the store as it was before the command. */
export interface TransactionV2 {
  readonly type: 'txn';
  readonly compare: readonly ComparisonV2[];
  readonly success: readonly OperationV2[];
  readonly failure?: readonly OperationV2[] | undefined;
}

export interface ComparisonV2 extends Omit<Comparison, 'value'> {
  /** A string is the id of a detached lease. */
  readonly value: Comparison['value'] | string;
}

/** A range filtered by revision bounds. As in etcd, `count` includes the keys that are filtered out. */
export type FilteredRange = Omit<RangeQuery, 'type'> & RevisionBounds & { readonly type: 'filtered-range' };

export type AnyRange = RangeQuery | FilteredRange;

export type CommandV2 =
  /** With `large`, the response limit is 60 MiB instead of 8 MiB. All members stall while they build the response. */
  | (Exclude<OperationV2, AnyRange> & { readonly large?: boolean | undefined })
  | Extract<StoreCommand, { type: 'compact' }>
  /**
   * If `mode` is set, `history` is not a fixed limit: `managed` marks a command issued by automatic history retention,
   * and `auto` re-enables automatic retention. Earlier versions ignore `mode`; it affects neither results nor snapshots.
   * They also ignore `dropPrevious`, which sets `History.dropsPrevious`, so all members must support that first.
   */
  | (Extract<StoreCommand, { type: 'quota' }> & {
      readonly mode?: 'managed' | 'auto' | undefined;
      readonly dropPrevious?: boolean | undefined;
    })
  /**
   * Grants a detached lease: as in etcd, it is not tied to a client session. It ends with `revoke`, or after `ttl`
   * milliseconds without `renew`. Its id is a nonzero signed 64-bit integer in decimal.
   */
  | { readonly type: 'grant'; readonly id: string; readonly ttl: number }
  | { readonly type: 'renew' | 'revoke'; readonly id: string }
  /**
   * Sets or deletes a note: replicated metadata outside the key space, such as settings, etcd members and alarms.
   */
  | { readonly type: 'note'; readonly name: string; readonly text?: string | undefined };

export type ResultV2<Kv = KeyValue> =
  | StoreResult<Kv>
  | { readonly type: 'grant' | 'renew'; readonly revision: number; readonly ttl: number }
  | { readonly type: 'revoke' | 'note'; readonly revision: number };

export type QueryV2 =
  | StoreQuery
  | FilteredRange
  /** A transaction in a query must be read-only. */
  | TransactionV2
  /** The TTL of a detached lease, and optionally its keys. */
  | { readonly type: 'grant'; readonly id: string; readonly keys?: boolean | undefined }
  | { readonly type: 'grants' | 'notes' }
  | { readonly type: 'retention'; readonly keepBytes?: number | undefined }
  /** An in-process watcher is notified when it falls behind, and has no limit on the size of a revision. */
  | (Extract<StoreQuery, { type: 'watch' }> & KeyRange & { readonly inProcess: true });

export interface WatchReplyV2 extends WatchReply {
  /**
   * With `inProcess`: the watcher is unsynced, and further events come later. A reply with neither events nor this flag
   * means that the watcher is synced again.
   */
  readonly isBehind?: true;
}

/** A detached lease. Durations are in milliseconds. */
export interface DetachedLeaseReply {
  readonly revision: number;
  readonly ttl: number;
  /** The approximate time until it expires unless it is renewed. The leader's value is authoritative. */
  readonly left: number;
  readonly keys: readonly Bytes[];
}

export interface RetentionReply {
  readonly revision: number;
  /** Compacting at this revision leaves at most `keepBytes` of history, or only the latest revision. */
  readonly oldest: number;
  /** The history limit that the state machine enforces. `fixedLimit` is the limit that an operator has set, if any. */
  readonly limit: number;
  readonly fixedLimit: number | undefined;
  readonly settings: StoreSettings;
}

export type ReplyV2 =
  | RetentionReply
  | StoreReply
  | WatchReplyV2
  | Extract<StoreResult, { readonly type: 'txn' }>
  | DetachedLeaseReply
  /** The ids of all detached leases, in order of expiry. */
  | { readonly revision: number; readonly grants: readonly string[] }
  | { readonly revision: number; readonly notes: readonly (readonly [name: string, text: string])[] };
