/** Keys and values are byte strings. Keys are ordered bytewise. */
export type Bytes = Uint8Array;

/** A key-value pair with its metadata. The revision is a store-wide counter of changes. */
export interface KeyValue {
  readonly key: Bytes;
  readonly value: Bytes;
  /** The revision that created the key. */
  readonly createRevision: number;
  /** The revision that last modified the key. */
  readonly modRevision: number;
  /** The number of writes since the key was created, starting at 1. */
  readonly version: number;
  /** The session that the key is attached to; 0 if it has no lease. */
  readonly lease: number;
  /** The lease id, if the key has a detached lease: an etcd-style lease that is not tied to a session (see `grant`). */
  readonly leaseId?: string;
}

/**
 * A single key, or the keys from `key` up to but excluding `rangeEnd`. As in etcd, a `rangeEnd` of one zero byte means
 * no upper bound, an empty one selects only `key`, and keys are never empty. `prefixEnd` computes the end for a
 * prefix.
 */
export interface KeyRange {
  readonly key: Bytes;
  readonly rangeEnd?: Bytes | undefined;
}

export type Operation =
  | {
      readonly type: 'put';
      readonly key: Bytes;
      readonly value: Bytes;
      readonly lease?: number | undefined;
      /** Returns the previous key-value pair. */
      readonly prevKv?: boolean | undefined;
    }
  | ({ readonly type: 'delete'; readonly prevKv?: boolean | undefined } & KeyRange)
  | RangeQuery;

/**
 * A transaction's condition on a key, or on every key of a range. For a missing key, the revisions, version and lease
 * are 0, and every value comparison is false.
 */
export interface Comparison extends KeyRange {
  readonly target: 'value' | 'version' | 'create' | 'mod' | 'lease';
  readonly result: '=' | '!=' | '<' | '>';
  readonly value: Bytes | number;
}

export type StoreCommand =
  | Exclude<Operation, RangeQuery>
  | {
      readonly type: 'txn';
      readonly compare: readonly Comparison[];
      readonly success: readonly Operation[];
      readonly failure?: readonly Operation[] | undefined;
    }
  /** Discards the history before this revision. */
  | { readonly type: 'compact'; readonly revision: number }
  /**
   * Sets limits; an omitted one is unchanged. `bytes` is the quota for keys and values (initially 1 GiB), beyond which
   * the store accepts only deletions. `history` is a fixed limit for older revisions, and replaces automatic retention.
   */
  | {
      readonly type: 'quota';
      readonly bytes?: number | undefined;
      readonly history?: number | undefined;
    };

/**
 * Reads keys at the current or an older revision. A response is limited to 8 MiB, counting 200 extra bytes per key. For
 * more, paginate with `limit` at the revision of the first response.
 */
export type RangeQuery = KeyRange & {
  readonly type: 'range';
  /** Reads the store as of this revision. */
  readonly revision?: number | undefined;
  readonly limit?: number | undefined;
  readonly keysOnly?: boolean | undefined;
  readonly countOnly?: boolean | undefined;
  readonly sort?: 'key' | 'version' | 'create' | 'mod' | 'value' | undefined;
  readonly descending?: boolean | undefined;
};

/** Inclusive bounds on the mod and create revisions of keys. 0 means no bound. */
export interface RevisionBounds {
  readonly minModRevision?: number | undefined;
  readonly maxModRevision?: number | undefined;
  readonly minCreateRevision?: number | undefined;
  readonly maxCreateRevision?: number | undefined;
}

export type StoreQuery =
  | RangeQuery
  /** The keys that are attached to a session. */
  | { readonly type: 'lease'; readonly lease: number }
  | { readonly type: 'status' }
  /** For `subscribe`: all changes from a revision on, or from now on. */
  | ({
      readonly type: 'watch';
      readonly revision?: number | undefined;
      readonly prevKv?: boolean | undefined;
    } & KeyRange);

/** @typeParam Kv the type of the key-value pairs */
export interface RangeReply<Kv = KeyValue> {
  readonly revision: number;
  readonly kvs: readonly Kv[];
  /** Whether the limit has excluded further keys. */
  readonly more: boolean;
  /** The number of keys in the range, regardless of the limit. */
  readonly count: number;
}

export type StoreResult<Kv = KeyValue> =
  | { readonly type: 'put'; readonly revision: number; readonly prevKv?: Kv | undefined }
  | {
      readonly type: 'delete';
      readonly revision: number;
      readonly deleted: number;
      readonly prevKvs?: readonly Kv[] | undefined;
    }
  | ({ readonly type: 'range' } & RangeReply<Kv>)
  | {
      readonly type: 'txn';
      readonly revision: number;
      readonly succeeded: boolean;
      readonly responses: readonly StoreResult<Kv>[];
    }
  | { readonly type: 'compact' | 'quota'; readonly revision: number };

/** A change of one key. For a deletion, `value` is empty and `modRevision` is the revision of the deletion. */
export interface StoreEvent<Kv = KeyValue> {
  readonly type: 'put' | 'delete';
  readonly kv: Kv;
  readonly prevKv?: Kv | undefined;
}

/**
 * All events of one revision. Without events it is a progress notification: the watcher has received all events
 * up to this revision, and can resume from the next one if the connection breaks.
 */
export interface WatchReply<Kv = KeyValue> {
  readonly revision: number;
  readonly events: readonly StoreEvent<Kv>[];
}

export type StoreReply =
  RangeReply | WatchReply | { readonly revision: number; readonly keys: readonly Bytes[] } | StoreSize;

/** The size of a store, and its limits. */
export interface StoreSize {
  readonly revision: number;
  /** The oldest revision at which a watch can start. After a restore, the backup's earlier revisions are still readable. */
  readonly compacted: number;
  /** The size of all live keys and values, plus 200 bytes per key. `quota` is its limit. */
  readonly bytes: number;
  readonly quota: number;
  readonly keys: number;
  /** What leases, sessions and cached results add to `bytes` against the quota. Absent if they add nothing. */
  readonly sessionBytes?: number;
  /** The size of the history in bytes. `historyQuota` is its limit. */
  readonly history: number;
  readonly historyQuota: number;
  /** The other settings, if any were configured. */
  readonly settings?: Omit<StoreSettings, 'quotaBytes' | 'historyBytes'>;
}

/** Cluster-wide settings. At startup, a member applies the settings that were edited since it last applied its configuration. */
export interface StoreSettings {
  /** The maximum size of all keys, values, leases and sessions, with their overhead (default 1 GiB). */
  readonly quotaBytes?: number | undefined;
  /** A fixed size limit for the history. Without it, the history may use the free quota, and at least 64 MiB. */
  readonly historyBytes?: number | undefined;
  /** Revisions older than this are compacted (default: 600 s, but the latest 64 MiB of history are kept regardless of age). */
  readonly historyRetentionSeconds?: number | undefined;
  /** If false, only clients compact, and writes are rejected when data and history fill the quota (default true). */
  readonly autoCompaction?: boolean | undefined;
  /** The maximum size of the keys and values in one request (default 1.5 MiB, up to 12 MiB). */
  readonly maxRequestBytes?: number | undefined;
  /** The limit on a transaction's conditions, and on the operations in each of its branches (default 128, up to 32768). */
  readonly maxTxnOps?: number | undefined;
}
