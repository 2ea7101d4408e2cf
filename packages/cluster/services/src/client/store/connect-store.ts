import type { Kinds } from '@synod/runtime/internal';
import { ServiceError } from '../../service-errors.js';
import type { StoreSize } from '../../store/commands.js';
import type {
  AnyRange,
  FullAnswer,
  FullCommand,
  FullComparison,
  FullOperation,
  FullQuestion,
  FullReply,
  FullTransaction,
} from '../../store/full-commands.js';
import { type AskRange, pagesOf, wholeRange, withBounds } from '../../store/range-pages.js';
import { defaultSettings } from '../../store/store-settings.js';
import type { ClientSession } from '../client-session.js';
import { connectService, type ServiceClient } from '../connect-service.js';
import type { ServiceClientOptions } from '../service-client-options.js';
import { type GrantClient, grantsOver } from './grant-client.js';
import type { Lock, LockLease, LockStore } from './held-lock.js';
import { breakLock, type LockPlace, type LockState, locks } from './held-lock.js';
import type {
  Condition,
  DeleteAnswer,
  KeyValueClient,
  NestedAnswer,
  NestedPart,
  NestedTransaction,
  PutAnswer,
  PutOptions,
  RangeAnswer,
  RangeOptions,
  ReadOptions,
  Stored,
  Transaction,
  TransactionAnswer,
} from './key-value-client.js';
import { bytesOf, checkFields, type Data, type Keys, rangeOf } from './keys.js';
import { type LockOptions, lock, tryLock } from './lock.js';
import { type Election, election } from './store-election.js';
import { type Variable, variable } from './variable.js';
import { watch } from './watch-keys.js';

/** A client of the key-value store, with what is made of keys. */
export interface StoreClient extends KeyValueClient, GrantClient {
  txn(transaction: Transaction): Promise<TransactionAnswer>;
  txn(transaction: NestedTransaction): Promise<NestedAnswer>;
  /** Waits until nobody else holds this lock. */
  lock(name: string, options?: LockOptions): Promise<Lock>;
  /** Returns undefined if somebody else holds this lock, and goes on holding it for as long as `wait` says (default 0). */
  tryLock(name: string, options?: LockOptions): Promise<Lock | undefined>;
  /** Says who holds each lock, or this one, and who waits for it. */
  locks(name?: string): Promise<readonly LockState[]>;
  /** Takes a lock away from its holder, or from the one with this token only. @returns the one who held it, if it was so */
  breakLock(name: string, token?: number): Promise<LockPlace | undefined>;
  election(name: string): Election;
  variable(name: string): Variable;
  close(): Promise<void>;
}

export type StoreService = ServiceClient<FullCommand, FullAnswer, FullQuestion, FullReply>;

/**
 * Connects to a key-value store: to members that `synod serve` runs, or programs that replicate `store`.
 *
 * @param addresses those of its members, or of some of them
 * @throws RuntimeError if none of them can be reached: one sentence says why
 */
export async function connectStore(
  addresses: readonly string[],
  options?: ServiceClientOptions,
): Promise<StoreClient> {
  return storeOver(await connectService(addresses, options));
}

const ofRange: Kinds<RangeOptions> = {
  revision: 'number',
  limit: 'number',
  keysOnly: 'flag',
  countOnly: 'flag',
  sort: 'any',
  descending: 'flag',
  minModRevision: 'number',
  maxModRevision: 'number',
  minCreateRevision: 'number',
  maxCreateRevision: 'number',
};

const ofRead: Kinds<ReadOptions> = { stale: 'flag' };

const ofPut: Kinds<PutOptions> = {
  lease: 'lease',
  leaseId: 'text',
  keepLease: 'flag',
  keepValue: 'flag',
  prevKv: 'flag',
};
/** Made once: a read takes so little time that their making would show. */
const ofWanted: Kinds<RangeOptions & ReadOptions> = { ...ofRange, ...ofRead };
const ofGet: Kinds<ReadOptions & Pick<RangeOptions, 'revision'>> = { ...ofRead, revision: 'number' };

export function storeOver(service: StoreService): StoreClient {
  const askWith =
    ({ stale }: ReadOptions): AskRange<Stored> =>
    (question) =>
      (stale === true ? service.readStale(question) : service.read(question)) as Promise<RangeAnswer>;
  const range = async (keys: Keys, wanted: RangeOptions & ReadOptions = {}): Promise<RangeAnswer> => {
    checkFields(wanted, ofWanted, 'range');
    const { stale, ...options } = wanted;
    return wholeRange(askWith({ stale }), questionOf(keys, options));
  };
  const store: StoreClient & LockStore = {
    range,
    list: (keys, options) => list(askWith, keys, options),
    ...grantsOver(service),
    async put(key, value, options) {
      checkFields(options, ofPut, 'put');
      return (await service.execute(putOf(key, value, options))) as PutAnswer;
    },
    async get(key, options) {
      checkFields(options, ofGet, 'get');
      return (await range(key, options)).kvs[0];
    },
    async delete(keys, options) {
      checkFields(options, { prevKv: 'flag' }, 'delete');
      return (await service.execute({ type: 'delete', ...rangeOf(keys), ...options })) as DeleteAnswer;
    },
    txn: txnOver(service),
    watch: (keys, options) => watch(service, keys, options),
    async compact(revision) {
      await service.execute({ type: 'compact', revision }).catch((error: unknown) => {
        if (!(error instanceof ServiceError) || error.code !== 'compacted') throw error;
        // That revision may be the oldest one that there is. The store says that it is forgotten, and must not change its words.
        throw new ServiceError(error.code, `everything before revision ${revision} is forgotten already.`);
      });
    },
    async quota(limits = {}) {
      checkFields(limits, { bytes: 'number', history: 'number', resetHistory: 'flag' }, 'quota');
      const { bytes, history, resetHistory } = limits;
      if (resetHistory === true && history === undefined)
        await service.execute({ type: 'quota', bytes, history: defaultSettings.historyBytes, mode: 'auto' });
      else if (bytes !== undefined || history !== undefined)
        await service.execute({ type: 'quota', bytes, history });
      return (await service.read({ type: 'status' })) as StoreSize;
    },
    lease: async (ttl) => leaseOf(service, await service.openSession(ttl), ttl),
    lock: (name, options) => lock(store, name, options),
    tryLock: (name, options) => tryLock(store, name, options),
    locks: (name) => locks(store, name),
    breakLock: (name, token) => breakLock(store, name, token),
    election: (name) => election(store, name),
    variable: (name) => variable(store, name),
    close: () => service.close(),
  };
  return store;
}

function putOf(key: Data, value: Data, options: PutOptions = {}): FullOperation & { readonly type: 'put' } {
  const { lease, leaseId, keepLease, keepValue, prevKv } = options;
  const [given, ...more] = [keepLease === true ? 'keep' : undefined, leaseId, lease].filter(
    (one) => one != null,
  );
  if (more.length > 0)
    throw new ServiceError('bad-request', 'a put takes one of lease, leaseId and keepLease.');
  if (leaseId === 'keep')
    throw new ServiceError('bad-request', 'leaseId must be the id of a lease: give keepLease.');
  const bytes = bytesOf(value);
  if (keepValue === true && bytes.length > 0)
    throw new ServiceError('bad-request', 'a put with keepValue takes an empty value.');
  return { type: 'put', key: bytesOf(key), value: keepValue === true ? 'keep' : bytes, lease: given, prevKv };
}

function txnOver(runner: { execute(command: FullCommand): Promise<unknown> }): StoreClient['txn'] {
  return async (transaction: NestedTransaction) =>
    (await runner.execute(commandOf(transaction))) as TransactionAnswer;
}

function leaseOf(service: StoreService, session: ClientSession, ttl: number): LockLease {
  const { id } = session;
  return {
    id,
    ttl,
    txn: txnOver(session),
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

/** Goes through keys in pages, all as they were at the revision of the first. */
export async function* list(
  askWith: (options: ReadOptions) => AskRange<Stored>,
  keys: Keys,
  wanted: ReadOptions & Pick<RangeOptions, 'revision' | 'limit' | 'keysOnly'> = {},
): AsyncGenerator<Stored, void, undefined> {
  checkFields(wanted, { ...ofRead, revision: 'number', limit: 'number', keysOnly: 'flag' }, 'list');
  const { stale, ...options } = wanted;
  // The store would take 0 for no limit.
  if (options.limit === 0) return;
  for await (const { kvs } of pagesOf(askWith({ stale }), questionOf(keys, options))) yield* kvs;
}

function questionOf(keys: Keys, options: RangeOptions): AnyRange {
  return withBounds({ type: 'range', ...rangeOf(keys), ...options });
}

type Part<Type> = NestedPart & { readonly type: Type };

const ofTransaction: Kinds<NestedTransaction> = { compare: 'list', success: 'list', failure: 'list' };
const ofCondition: Kinds<Condition> = {
  key: 'any',
  rangeEnd: 'any',
  target: 'any',
  result: 'any',
  value: 'any',
};
const ofParts: { readonly [Type in NestedPart['type']]?: Kinds<Part<Type>> } = {
  put: { type: 'text', key: 'any', value: 'any', ...ofPut },
  delete: { type: 'text', keys: 'any', prevKv: 'flag' },
  range: { type: 'text', keys: 'any', ...ofRange },
  txn: { type: 'text', ...ofTransaction },
};

/** Makes a command of a transaction. The store looks at what stands in its fields. @throws ServiceError with the place of a mistake */
function commandOf(transaction: NestedTransaction): FullTransaction {
  checkFields(transaction, ofTransaction, 'a transaction');
  if (Object(transaction) !== transaction)
    throw new ServiceError('bad-request', 'a transaction is no object.');
  const { compare, success, failure } = transaction;
  return {
    type: 'txn',
    compare: eachOf(compare, 'compare', conditionOf),
    success: eachOf(success, 'success', operationOf),
    failure: eachOf(failure, 'failure', operationOf),
  };
}

function eachOf<Given, Made>(
  all: readonly Given[] | null | undefined,
  name: string,
  make: (one: Given) => Made,
): readonly Made[] {
  return (all ?? []).map((one, at) => {
    try {
      return make(Object(one) as Given);
    } catch (error) {
      if (!(error instanceof ServiceError)) throw error;
      throw new ServiceError(error.code, `${name}[${at}]: ${error.message}`);
    }
  });
}

function conditionOf(condition: Condition): FullComparison {
  checkFields(condition, ofCondition, 'a condition');
  const { key, target, value } = condition;
  // Only the value of a key and the id of a lease are no numbers.
  const isId = typeof value === 'string' && target === 'lease';
  const own = isId || (typeof value === 'number' && target !== 'value') ? value : bytesOf(value as Data);
  return { ...condition, key: bytesOf(key), value: own };
}

function operationOf(part: NestedPart): FullOperation {
  const kinds = ofParts[part.type];
  if (kinds === undefined)
    throw new ServiceError('bad-request', 'its type is none of put, delete, range and txn.');
  checkFields<NestedPart>(part, kinds, part.type);
  if (part.type === 'put') return putOf(part.key, part.value, part);
  if (part.type === 'txn')
    return commandOf({ compare: part.compare, success: part.success, failure: part.failure });
  const { keys, ...rest } = part;
  return rest.type === 'range' ? questionOf(keys, rest) : { ...rest, ...rangeOf(keys) };
}
