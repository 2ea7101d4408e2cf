/** Keys and values are bytes. Keys stand in the order of their bytes. */
export type Bytes = Uint8Array;

/** A key with its value, and where it comes from. Revisions count the changes of the store. */
export interface KeyValue {
  readonly key: Bytes;
  readonly value: Bytes;
  /** The revision that created the key, and the one that changed it last. */
  readonly createRevision: number;
  readonly modRevision: number;
  /** The number of changes since it was created: 1 at first. */
  readonly version: number;
  /** The session with which it ends; 0 if it stays. */
  readonly lease: number;
  /** The id of its lease, if that is one that belongs to nobody: see `grant`. */
  readonly leaseId?: string;
}

/**
 * A key, or all keys from `key` up to `rangeEnd` (excluded). As in etcd, a `rangeEnd` of one zero byte stands for all keys
 * from `key` on, an empty one for the key alone, and no key is empty. `prefixEnd` makes the end for a prefix.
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
      /** Answers with the key and value as they were before. */
      readonly prevKv?: boolean | undefined;
    }
  | ({ readonly type: 'delete'; readonly prevKv?: boolean | undefined } & KeyRange)
  | RangeQuestion;

/**
 * A condition of a transaction on a key, or on each key of a range. A key that does not exist has revisions, version and
 * lease 0. It has no value, so no condition on its value holds.
 */
export interface Comparison extends KeyRange {
  readonly target: 'value' | 'version' | 'create' | 'mod' | 'lease';
  readonly result: '=' | '!=' | '<' | '>';
  readonly value: Bytes | number;
}

export type StoreCommand =
  | Exclude<Operation, RangeQuestion>
  | {
      readonly type: 'txn';
      readonly compare: readonly Comparison[];
      readonly success: readonly Operation[];
      readonly failure?: readonly Operation[] | undefined;
    }
  /** Forgets how the store was before this revision. */
  | { readonly type: 'compact'; readonly revision: number }
  /**
   * The most bytes that keys and values may have (at first 1 GiB): beyond it, the store takes deletions only. And a fixed
   * limit for older revisions, which replaces automatic retention: beyond it, the oldest are compacted. What is left out stays.
   */
  | {
      readonly type: 'quota';
      readonly bytes?: number | undefined;
      readonly history?: number | undefined;
    };

/**
 * Keys as they are, or were. What an answer has may count 8 MiB, where each key takes 200 bytes more than itself and its
 * value: ask for more in parts, with a limit, at the revision of the first answer.
 */
export type RangeQuestion = KeyRange & {
  readonly type: 'range';
  /** The store as it was at this revision. */
  readonly revision?: number | undefined;
  readonly limit?: number | undefined;
  readonly keysOnly?: boolean | undefined;
  readonly countOnly?: boolean | undefined;
  readonly sort?: 'key' | 'version' | 'create' | 'mod' | 'value' | undefined;
  readonly descending?: boolean | undefined;
};

/** Bounds for the revisions that changed a key last, and that created it. They are included; 0 is no bound. */
export interface RevisionBounds {
  readonly minModRevision?: number | undefined;
  readonly maxModRevision?: number | undefined;
  readonly minCreateRevision?: number | undefined;
  readonly maxCreateRevision?: number | undefined;
}

export type StoreQuestion =
  | RangeQuestion
  /** The keys that end with a session. */
  | { readonly type: 'lease'; readonly lease: number }
  | { readonly type: 'status' }
  /** With `follow`: all changes from a revision on, or from now on. */
  | ({
      readonly type: 'watch';
      readonly revision?: number | undefined;
      readonly prevKv?: boolean | undefined;
    } & KeyRange);

/** @typeParam Kv the form in which keys come with their values */
export interface RangeReply<Kv = KeyValue> {
  readonly revision: number;
  readonly kvs: readonly Kv[];
  /** Whether the limit has left some out. */
  readonly more: boolean;
  /** The number of keys in the range, whatever the limit. */
  readonly count: number;
}

export type StoreAnswer<Kv = KeyValue> =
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
      readonly responses: readonly StoreAnswer<Kv>[];
    }
  | { readonly type: 'compact' | 'quota'; readonly revision: number };

/** A change of one key. `value` of a deletion is empty, and its revision is `modRevision`. */
export interface StoreEvent<Kv = KeyValue> {
  readonly type: 'put' | 'delete';
  readonly kv: Kv;
  readonly prevKv?: Kv | undefined;
}

/**
 * News for a watcher: all changes of one revision at once; or, without events, how far the store is: the watcher has
 * everything up to this revision, and can go on after it when its line breaks.
 */
export interface WatchReply<Kv = KeyValue> {
  readonly revision: number;
  readonly events: readonly StoreEvent<Kv>[];
}

export type StoreReply =
  | RangeReply
  | WatchReply
  | { readonly revision: number; readonly keys: readonly Bytes[] }
  | StoreSize;

/** How large a store is, and may become. */
export interface StoreSize {
  readonly revision: number;
  /** The oldest revision at which a watch can start. After a restore, reads also reach the earlier revisions of the backup. */
  readonly compacted: number;
  /** The bytes of the keys that exist and of their values, with 200 more for each, and the most that they may have. */
  readonly bytes: number;
  readonly quota: number;
  readonly keys: number;
  /** The bytes that older revisions take, and the most that they may. */
  readonly history: number;
  readonly historyQuota: number;
  /** The other settings, if any were configured. */
  readonly settings?: Omit<StoreSettings, 'quotaBytes' | 'historyBytes'>;
}

/** Cluster-wide settings. A member applies one when it starts with a value that differs from its previous configuration. */
export interface StoreSettings {
  /** The maximum size of all keys and values, plus 200 bytes per key (default 1 GiB). */
  readonly quotaBytes?: number | undefined;
  /** A fixed size limit for the history (default: the part of the quota that is free, and at least 64 MiB). */
  readonly historyBytes?: number | undefined;
  /** Revisions older than this are compacted (default: 600, but the latest 64 MiB are kept at any age). */
  readonly historyRetentionSeconds?: number | undefined;
  /** If false, only clients compact, and writes are refused when data and history fill the quota (default true). */
  readonly autoCompaction?: boolean | undefined;
  /** The maximum size of the keys and values in one request (default 1.5 MiB, up to 12 MiB). */
  readonly maxRequestBytes?: number | undefined;
  /** The maximum number of conditions, and of operations in each branch, of a transaction (default 128, up to 32768). */
  readonly maxTxnOps?: number | undefined;
}
