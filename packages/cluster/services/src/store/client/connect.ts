import type { OptionKinds } from '@synod/runtime/internal';
import { connectService, type ServiceClient } from '../../client/connect.js';
import type { ServiceClientOptions } from '../../client/options.js';
import type { ClientSession } from '../../client/session.js';
import { ServiceError } from '../../protocol/errors.js';
import type { StoreSize } from '../commands.js';
import type {
  AnyRange,
  CommandV2,
  ComparisonV2,
  OperationV2,
  QueryV2,
  ReplyV2,
  ResultV2,
  TransactionV2,
} from '../commands-v2.js';
import { paginate, type ReadRange, readWholeRange, withRevisionFilters } from '../pagination.js';
import { defaultSettings } from '../settings.js';
import { type LockOptions, lock, tryLock } from './acquire-lock.js';
import { checkFields, type Data, type Keys, readFields, toBytes, toKeyRange } from './arguments.js';
import { createDetachedLeaseClient, type DetachedLeaseClient } from './detached-leases.js';
import { createElection, type Election } from './election.js';
import type { Lock, LockLease, LockStore } from './held-lock.js';
import type {
  DeleteResponse,
  KeyCondition,
  KeyValueClient,
  NestedOperation,
  NestedTransaction,
  NestedTransactionResponse,
  PutOptions,
  PutResponse,
  RangeOptions,
  RangeResponse,
  ReadOptions,
  StoredKeyValue,
  Transaction,
  TransactionResponse,
} from './key-value.js';
import { breakLock, type LockEntry, type LockState, listLocks } from './lock-queue.js';
import { createVariable, type Variable } from './variable.js';
import { watch } from './watch.js';

/** A client of the key-value store, including the locks, elections and shared variables that are built on its keys. */
export interface StoreClient extends KeyValueClient, DetachedLeaseClient {
  txn(transaction: Transaction): Promise<TransactionResponse>;
  txn(transaction: NestedTransaction): Promise<NestedTransactionResponse>;
  /** Waits for a lock and acquires it. */
  lock(name: string, options?: LockOptions): Promise<Lock>;
  /**
   * Like `lock`, but returns undefined if another client still holds the lock after `wait` milliseconds (default 0).
   */
  tryLock(name: string, options?: LockOptions): Promise<Lock | undefined>;
  /** Lists the holder and the waiters of every lock, or of the named one. */
  locks(name?: string): Promise<readonly LockState[]>;
  /**
   * Forcibly releases a lock. If `token` is given, the holder must have that fencing token.
   *
   * @returns the former holder, if the lock was released
   */
  breakLock(name: string, token?: number): Promise<LockEntry | undefined>;
  election(name: string): Election;
  variable(name: string): Variable;
  close(): Promise<void>;
}

export type StoreService = ServiceClient<CommandV2, ResultV2, QueryV2, ReplyV2>;

/**
 * Connects to a key-value store: to members run by `synod serve`, or to programs that embed the `store` state machine.
 *
 * @param addresses the addresses of some or all members
 * @throws RuntimeError if no member is reachable
 */
export async function connectStore(
  addresses: readonly string[],
  options?: ServiceClientOptions,
): Promise<StoreClient> {
  return createStoreClient(await connectService(addresses, options));
}

/** The expected type of each option, for `checkFields`. */
const rangeKinds: OptionKinds<RangeOptions> = {
  revision: 'number',
  limit: 'number',
  keysOnly: 'boolean',
  countOnly: 'boolean',
  sort: 'any',
  descending: 'boolean',
  minModRevision: 'number',
  maxModRevision: 'number',
  minCreateRevision: 'number',
  maxCreateRevision: 'number',
};

const readKinds: OptionKinds<ReadOptions> = { stale: 'boolean' };

const putKinds: OptionKinds<PutOptions> = {
  lease: 'lease',
  leaseId: 'string',
  keepLease: 'boolean',
  keepValue: 'boolean',
  prevKv: 'boolean',
};
/** Built once, because a read is so fast that building these per call would be measurable. */
const rangeReadKinds: OptionKinds<RangeOptions & ReadOptions> = { ...rangeKinds, ...readKinds };
const getKinds: OptionKinds<ReadOptions & Pick<RangeOptions, 'revision'>> = {
  ...readKinds,
  revision: 'number',
};

export function createStoreClient(service: StoreService): StoreClient {
  const rangeReader =
    ({ stale }: ReadOptions): ReadRange<StoredKeyValue> =>
    (query) =>
      (stale === true ? service.readStale(query) : service.read(query)) as Promise<RangeResponse>;
  const range = async (keys: Keys, allOptions: RangeOptions & ReadOptions = {}): Promise<RangeResponse> => {
    const { stale, ...options } = readFields(allOptions, rangeReadKinds, 'range');
    return readWholeRange(rangeReader({ stale }), toRangeQuery(keys, options));
  };
  const store: StoreClient & LockStore = {
    range,
    list: (keys, options) => list(rangeReader, keys, options),
    ...createDetachedLeaseClient(service),
    async put(key, value, options) {
      checkFields(options, putKinds, 'put');
      return (await service.execute(toPut(key, value, options))) as PutResponse;
    },
    async get(key, options) {
      checkFields(options, getKinds, 'get');
      return (await range(key, options)).kvs[0];
    },
    async delete(keys, allOptions = {}) {
      const options = readFields(allOptions, { prevKv: 'boolean' }, 'delete');
      return (await service.execute({ type: 'delete', ...toKeyRange(keys), ...options })) as DeleteResponse;
    },
    txn: createTxn(service),
    watch: (keys, options) => watch(service, keys, options),
    async compact(revision) {
      await service.execute({ type: 'compact', revision }).catch((error: unknown) => {
        if (!(error instanceof ServiceError) || error.code !== 'compacted') throw error;
        // The store's message is misleading if `revision` is the oldest retained one. Reword it here, because replicated
        // results must never change.
        throw new ServiceError(
          error.code,
          `the history before revision ${revision} has already been compacted.`,
        );
      });
    },
    async quota(limits = {}) {
      checkFields(limits, { bytes: 'number', history: 'number', resetHistory: 'boolean' }, 'quota');
      const { bytes, history, resetHistory } = limits;
      if (resetHistory === true && history === undefined)
        await service.execute({ type: 'quota', bytes, history: defaultSettings.historyBytes, mode: 'auto' });
      else if (bytes !== undefined || history !== undefined)
        await service.execute({ type: 'quota', bytes, history });
      return (await service.read({ type: 'status' })) as StoreSize;
    },
    lease: async (ttl) => createLease(service, await service.openSession(ttl), ttl),
    lock: (name, options) => lock(store, name, options),
    tryLock: (name, options) => tryLock(store, name, options),
    locks: (name) => listLocks(store, name),
    breakLock: (name, token) => breakLock(store, name, token),
    election: (name) => createElection(store, name),
    variable: (name) => createVariable(store, name),
    close: () => service.close(),
  };
  return store;
}

function toPut(key: Data, value: Data, options: PutOptions = {}): OperationV2 & { readonly type: 'put' } {
  const { lease, leaseId, keepLease, keepValue, prevKv } = options;
  const [leaseChoice, ...conflicting] = [keepLease === true ? 'keep' : undefined, leaseId, lease].filter(
    (choice) => choice != null,
  );
  if (conflicting.length > 0)
    throw new ServiceError('bad-request', 'a put accepts only one of lease, leaseId and keepLease.');
  if (leaseId === 'keep')
    throw new ServiceError(
      'bad-request',
      'leaseId must be a lease ID. To keep the current lease, use keepLease.',
    );
  const bytes = toBytes(value);
  if (keepValue === true && bytes.length > 0)
    throw new ServiceError('bad-request', 'a put with keepValue must have an empty value.');
  return {
    type: 'put',
    key: toBytes(key),
    value: keepValue === true ? 'keep' : bytes,
    lease: leaseChoice,
    prevKv,
  };
}

function createTxn(runner: { execute(command: CommandV2): Promise<unknown> }): StoreClient['txn'] {
  return async (transaction: NestedTransaction) =>
    (await runner.execute(toTransaction(transaction))) as TransactionResponse;
}

function createLease(service: StoreService, session: ClientSession, ttl: number): LockLease {
  const { id } = session;
  return {
    id,
    ttl,
    txn: createTxn(session),
    get ended() {
      return session.ended;
    },
    async timeToLive() {
      const reply = await service.read({ type: 'lease', lease: id });
      return { left: session.left, keys: 'keys' in reply ? (reply.keys as readonly Buffer[]) : [] };
    },
    revoke: () => session.close(),
  };
}

/** Iterates over a range page by page. All pages are read at the revision of the first. */
export function list(
  rangeReader: (options: ReadOptions) => ReadRange<StoredKeyValue>,
  keys: Keys,
  allOptions: ReadOptions & Pick<RangeOptions, 'revision' | 'limit' | 'keysOnly'> = {},
): AsyncGenerator<StoredKeyValue, void, undefined> {
  // Read the arguments now, because the caller may reuse them before it iterates. The iteration reports their errors.
  const readArguments = async (): Promise<readonly [ReadRange<StoredKeyValue>, AnyRange]> => {
    const kinds = { ...readKinds, revision: 'number', limit: 'number', keysOnly: 'boolean' } as const;
    const { stale, ...options } = readFields(allOptions, kinds, 'list');
    return [rangeReader({ stale }), toRangeQuery(keys, options)];
  };
  const request = readArguments();
  request.catch(() => {});
  async function* items(): AsyncGenerator<StoredKeyValue, void, undefined> {
    const [read, query] = await request;
    // The store would treat 0 as no limit.
    if (query.limit === 0) return;
    for await (const { kvs } of paginate(read, query)) yield* kvs;
  }
  return items();
}

function toRangeQuery(keys: Keys, options: RangeOptions): AnyRange {
  return withRevisionFilters({ type: 'range', ...toKeyRange(keys), ...options });
}

type OperationOfType<Type> = NestedOperation & { readonly type: Type };

const transactionKinds: OptionKinds<NestedTransaction> = {
  compare: 'array',
  success: 'array',
  failure: 'array',
};
const conditionKinds: OptionKinds<KeyCondition> = {
  key: 'any',
  rangeEnd: 'any',
  target: 'any',
  result: 'any',
  value: 'any',
};
const operationKinds: { readonly [Type in NestedOperation['type']]?: OptionKinds<OperationOfType<Type>> } = {
  put: { type: 'string', key: 'any', value: 'any', ...putKinds },
  delete: { type: 'string', keys: 'any', prevKv: 'boolean' },
  range: { type: 'string', keys: 'any', ...rangeKinds },
  txn: { type: 'string', ...transactionKinds },
};

/**
 * Converts a transaction to a command. The store validates the field values.
 *
 * @throws ServiceError with the path of the invalid field
 */
function toTransaction(transaction: NestedTransaction): TransactionV2 {
  checkFields(transaction, transactionKinds, 'a transaction');
  if (Object(transaction) !== transaction)
    throw new ServiceError('bad-request', 'a transaction must be an object.');
  const { compare, success, failure } = transaction;
  return {
    type: 'txn',
    compare: convertEach(compare, 'compare', toComparison),
    success: convertEach(success, 'success', toOperation),
    failure: convertEach(failure, 'failure', toOperation),
  };
}

function convertEach<Input, Output>(
  inputs: readonly Input[] | null | undefined,
  name: string,
  convert: (input: Input) => Output,
): readonly Output[] {
  return (inputs ?? []).map((input, i) => {
    try {
      return convert(Object(input) as Input);
    } catch (error) {
      if (!(error instanceof ServiceError)) throw error;
      throw new ServiceError(error.code, `${name}[${i}]: ${error.message}`);
    }
  });
}

function toComparison(condition: KeyCondition): ComparisonV2 {
  const fields = readFields(condition, conditionKinds, 'a condition');
  const { key, target, value } = fields;
  // Every operand is a number, except for a key's value and a lease id.
  const isId = typeof value === 'string' && target === 'lease';
  const operand = isId || (typeof value === 'number' && target !== 'value') ? value : toBytes(value as Data);
  return { ...fields, key: toBytes(key), value: operand };
}

function toOperation(input: NestedOperation): OperationV2 {
  const kinds = operationKinds[input.type];
  if (kinds === undefined)
    throw new ServiceError('bad-request', 'the operation type must be put, delete, range or txn.');
  const operation = readFields<NestedOperation>(input, kinds, input.type);
  if (operation.type === 'put') return toPut(operation.key, operation.value, operation);
  if (operation.type === 'txn')
    return toTransaction({
      compare: operation.compare,
      success: operation.success,
      failure: operation.failure,
    });
  const { keys, ...rest } = operation;
  return rest.type === 'range' ? toRangeQuery(keys, rest) : { ...rest, ...toKeyRange(keys) };
}
