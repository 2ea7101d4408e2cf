import type {
  Comparison,
  KeyValue,
  RangeQuery,
  RangeReply,
  RevisionBounds,
  StoreResult,
  StoreSize,
  WatchReply,
} from '../commands.js';
import type { Data, Keys } from './arguments.js';

/** A key-value pair as the client returns it. `String(value)` decodes the value as UTF-8. */
export interface StoredKeyValue extends KeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
}

export interface PutOptions {
  /** Attaches the key to a session lease from `lease()`. The key is deleted when the lease ends. */
  readonly lease?: number | undefined;
  /** Attaches the key to a detached lease from `grant()`, which is not tied to a client session. */
  readonly leaseId?: string | undefined;
  /** Keeps the key's current lease. The key must exist. */
  readonly keepLease?: boolean | undefined;
  /** Keeps the key's current value. The key must exist, and the `value` argument must be empty. */
  readonly keepValue?: boolean | undefined;
  /** Returns the previous key-value pair. */
  readonly prevKv?: boolean | undefined;
}

/** `revision` reads the store as of that revision. Keys are returned in byte order, unless `sort` is given. */
export type RangeOptions = Omit<RangeQuery, 'type' | 'key' | 'rangeEnd'> & RevisionBounds;

export interface ReadOptions {
  /**
   * Reads one member's local state without contacting a quorum (a serializable read in etcd). The result may be stale.
   */
  readonly stale?: boolean | undefined;
}

/** The store's response to a command of this type, with Buffers for bytes. */
type ResponseTo<Type> = Omit<Extract<StoreResult<StoredKeyValue>, { readonly type: Type }>, 'type'>;

export type PutResponse = ResponseTo<'put'>;
export type DeleteResponse = ResponseTo<'delete'>;
export type RangeResponse = RangeReply<StoredKeyValue>;

/**
 * A comparison in a transaction. For a missing key, the revisions, version and lease are 0. A detached lease is given
 * by its id.
 */
export interface KeyCondition extends Omit<Comparison, 'key' | 'value'> {
  readonly key: Data;
  readonly value: Data | number;
}

export type TransactionOperation =
  | ({ readonly type: 'put'; readonly key: Data; readonly value: Data } & PutOptions)
  | { readonly type: 'delete'; readonly keys: Keys; readonly prevKv?: boolean | undefined }
  | ({ readonly type: 'range'; readonly keys: Keys } & RangeOptions);

/** Runs `success` if all comparisons hold, and otherwise `failure`, atomically and in one revision. */
export interface Transaction {
  readonly compare?: readonly KeyCondition[] | undefined;
  readonly success?: readonly TransactionOperation[] | undefined;
  readonly failure?: readonly TransactionOperation[] | undefined;
}

/** `responses` has one response for each operation of the branch that ran. */
export interface TransactionResponse extends Omit<ResponseTo<'txn'>, 'responses'> {
  readonly responses: readonly Extract<
    StoreResult<StoredKeyValue>,
    { readonly type: TransactionOperation['type'] }
  >[];
}

/**
 * A transaction that may contain nested transactions. All comparisons see the store as it was before the outermost
 * transaction.
 */
export interface NestedTransaction extends Pick<Transaction, 'compare'> {
  readonly success?: readonly NestedOperation[] | undefined;
  readonly failure?: readonly NestedOperation[] | undefined;
}

export type NestedOperation = TransactionOperation | ({ readonly type: 'txn' } & NestedTransaction);

export interface NestedTransactionResponse extends Omit<TransactionResponse, 'responses'> {
  readonly responses: readonly (
    | TransactionResponse['responses'][number]
    | ({ readonly type: 'txn' } & NestedTransactionResponse)
  )[];
}

export interface WatchOptions {
  /** The first revision to report (default: the one after the store's current revision). */
  readonly revision?: number | undefined;
  /** Includes the previous key-value pair in each event. */
  readonly prevKv?: boolean | undefined;
  /**
   * Also yields progress notifications: responses without events, which confirm that nothing was missed up to their
   * revision.
   */
  readonly progress?: boolean | undefined;
  /** Ends the iteration. */
  readonly signal?: AbortSignal | undefined;
}

/** Limits in bytes. An omitted limit is unchanged. */
export interface QuotaLimits {
  readonly bytes?: number | undefined;
  /** A fixed size limit for the history. It replaces automatic retention. */
  readonly history?: number | undefined;
  /** Removes the fixed history limit, which restores automatic retention. */
  readonly resetHistory?: boolean | undefined;
}

/** All events of one revision, or a progress notification without events. The `kv` of a deletion has an empty value. */
export type WatchResponse = WatchReply<StoredKeyValue>;

/** A session lease, which keys can be attached to. The client keeps it alive until `revoke`. */
export interface Lease {
  /** The value for the `lease` option of `put`. */
  readonly id: number;
  readonly ttl: number;
  /** Aborted when the lease ends, or when it may have expired because no keep-alive was acknowledged in time. */
  readonly ended: AbortSignal;
  /** Returns the remaining TTL in milliseconds (`left`) and the attached keys. */
  timeToLive(): Promise<{ readonly left: number; readonly keys: readonly Buffer[] }>;
  /** Ends the lease and deletes its keys. */
  revoke(): Promise<void>;
}

/** The key-value operations of the store. A failed call rejects with a `ServiceError`. */
export interface KeyValueClient {
  put(key: Data, value: Data, options?: PutOptions): Promise<PutResponse>;
  /** Returns undefined if there is no such key. */
  get(key: Data, options?: ReadOptions & Pick<RangeOptions, 'revision'>): Promise<StoredKeyValue | undefined>;
  /** Reads a range of any size. A large result is fetched in pages and assembled in memory. */
  range(keys: Keys, options?: RangeOptions & ReadOptions): Promise<RangeResponse>;
  /** Iterates over any number of keys in byte order, all at one revision. */
  list(
    keys: Keys,
    options?: ReadOptions & Pick<RangeOptions, 'revision' | 'limit' | 'keysOnly'>,
  ): AsyncIterableIterator<StoredKeyValue>;
  delete(keys: Keys, options?: Pick<PutOptions, 'prevKv'>): Promise<DeleteResponse>;
  txn(transaction: Transaction): Promise<TransactionResponse>;
  /**
   * Iterates over changes in revision order, without gaps or duplicates.
   *
   * @throws CompactedError if changes were compacted before delivery
   */
  watch(keys: Keys, options?: WatchOptions): AsyncIterableIterator<WatchResponse>;
  /** Discards the history before this revision. */
  compact(revision: number): Promise<void>;
  /** Applies the given limits for data (`bytes`) and for `history`, and returns the size of the store. */
  quota(limits?: QuotaLimits): Promise<StoreSize>;
  /** Opens a session lease. Its keys are deleted when this client sends no keep-alive for `ttl` milliseconds. */
  lease(ttl: number): Promise<Lease>;
}
