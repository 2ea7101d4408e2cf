import type {
  Comparison,
  KeyValue,
  RangeQuestion,
  RangeReply,
  RevisionBounds,
  StoreAnswer,
  StoreSize,
  WatchReply,
} from '../../store/commands.js';
import type { Data, Keys } from './keys.js';

/** A key as the store has it. `String(value)` is its text. */
export interface Stored extends KeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
}

export interface PutOptions {
  /** The key ends with this lease. */
  readonly lease?: number | undefined;
  /** The same for a lease of `grant`. */
  readonly leaseId?: string | undefined;
  /** The key, which must exist, keeps its lease; or its value, and then the given one must be empty. */
  readonly keepLease?: boolean | undefined;
  readonly keepValue?: boolean | undefined;
  /** Answers with the key as it was before. */
  readonly prevKv?: boolean | undefined;
}

/** `revision`: the store as it was then. Keys come in the order of their bytes, unless `sort` says something else. */
export type RangeOptions = Omit<RangeQuestion, 'type' | 'key' | 'rangeEnd'> & RevisionBounds;

export interface ReadOptions {
  /** Takes what one member has, without asking the others: it may be old. */
  readonly stale?: boolean | undefined;
}

/** The answer of the store to a command of this type, with Buffers as bytes. */
type AnswerTo<Type> = Omit<Extract<StoreAnswer<Stored>, { readonly type: Type }>, 'type'>;

export type PutAnswer = AnswerTo<'put'>;
export type DeleteAnswer = AnswerTo<'delete'>;
export type RangeAnswer = RangeReply<Stored>;

/** A condition on a key. One that does not exist has the revisions, version and lease 0. A lease of `grant` is named by its id. */
export interface Condition extends Omit<Comparison, 'key' | 'value'> {
  readonly key: Data;
  readonly value: Data | number;
}

export type TransactionPart =
  | ({ readonly type: 'put'; readonly key: Data; readonly value: Data } & PutOptions)
  | { readonly type: 'delete'; readonly keys: Keys; readonly prevKv?: boolean | undefined }
  | ({ readonly type: 'range'; readonly keys: Keys } & RangeOptions);

/** If all conditions hold, `success` is done, and otherwise `failure`: in one revision, and nothing comes between. */
export interface Transaction {
  readonly compare?: readonly Condition[] | undefined;
  readonly success?: readonly TransactionPart[] | undefined;
  readonly failure?: readonly TransactionPart[] | undefined;
}

/** `responses` has the answers to the parts that were done. */
export interface TransactionAnswer extends Omit<AnswerTo<'txn'>, 'responses'> {
  readonly responses: readonly Extract<StoreAnswer<Stored>, { readonly type: TransactionPart['type'] }>[];
}

/** A transaction with others in it. Their conditions look at the store as it was before the outermost one. */
export interface NestedTransaction extends Pick<Transaction, 'compare'> {
  readonly success?: readonly NestedPart[] | undefined;
  readonly failure?: readonly NestedPart[] | undefined;
}

export type NestedPart = TransactionPart | ({ readonly type: 'txn' } & NestedTransaction);

export interface NestedAnswer extends Omit<TransactionAnswer, 'responses'> {
  readonly responses: readonly (
    | TransactionAnswer['responses'][number]
    | ({ readonly type: 'txn' } & NestedAnswer)
  )[];
}

export interface WatchOptions {
  /** Begins with the changes of this revision (default: those after the call is answered). */
  readonly revision?: number | undefined;
  /** Tells how each key was before. */
  readonly prevKv?: boolean | undefined;
  /** Also goes through changes without events: nothing else has happened to these keys up to their revision. */
  readonly progress?: boolean | undefined;
  /** Ends the loop. */
  readonly signal?: AbortSignal | undefined;
}

/** In bytes. What is left out stays as it is. */
export interface QuotaLimits {
  readonly bytes?: number | undefined;
  /** A fixed limit for older revisions. It replaces automatic retention. */
  readonly history?: number | undefined;
  /** Removes the fixed limit. */
  readonly resetHistory?: boolean | undefined;
}

/** All changes of one revision; or none, to say how far a watch is. `kv` of a deletion has no value. */
export type Changes = WatchReply<Stored>;

/** Keys can end with a lease. The client keeps it alive until `revoke`. */
export interface Lease {
  /** The number for `put`. */
  readonly id: number;
  readonly ttl: number;
  /** Aborted when the lease has ended, or may have: no sign of life has surely reached the store in time. */
  readonly ended: AbortSignal;
  /** The milliseconds that are left without another sign of life, and the keys that end with the lease. */
  timeToLive(): Promise<{ readonly left: number; readonly keys: readonly Buffer[] }>;
  /** Ends the lease and its keys. */
  revoke(): Promise<void>;
}

/** Keys and values. Calls reject with a `ServiceError` that says what one can do. */
export interface KeyValueClient {
  put(key: Data, value: Data, options?: PutOptions): Promise<PutAnswer>;
  /** Returns undefined if there is no such key. */
  get(key: Data, options?: ReadOptions & Pick<RangeOptions, 'revision'>): Promise<Stored | undefined>;
  /** An answer of any size comes in pieces, and is put together. */
  range(keys: Keys, options?: RangeOptions & ReadOptions): Promise<RangeAnswer>;
  /** Goes through keys in the order of their bytes, however many there are, as they were at one revision. */
  list(
    keys: Keys,
    options?: ReadOptions & Pick<RangeOptions, 'revision' | 'limit' | 'keysOnly'>,
  ): AsyncIterableIterator<Stored>;
  delete(keys: Keys, options?: Pick<PutOptions, 'prevKv'>): Promise<DeleteAnswer>;
  txn(transaction: Transaction): Promise<TransactionAnswer>;
  /** Goes through changes, and misses and repeats none. @throws CompactedError where the store has forgotten some */
  watch(keys: Keys, options?: WatchOptions): AsyncIterableIterator<Changes>;
  /** Forgets how the store was before this revision. */
  compact(revision: number): Promise<void>;
  /** Tells how large the store is. Before, it sets the most `bytes` that keys and values may have, and older revisions (`history`). */
  quota(limits?: QuotaLimits): Promise<StoreSize>;
  /** Opens a lease: keys that were put with it end when this client gives no sign of life for `ttl` milliseconds. */
  lease(ttl: number): Promise<Lease>;
}
