import { HistoryError, type Operation } from '../history.js';
import type { Change, Model, Revision, RevisionedModel } from '../model.js';
import { trusted } from '../observe-model.js';
import { type ValueFlow, withValueFlow } from '../search/value-flow.js';
import { append, canonical, exactKey, isRecord, isSame } from '../values.js';
import { storeResult } from './result-use.js';
import {
  type Comparison,
  keysOf,
  type MicroOp,
  observationsOf,
  parseRequest,
  projectOntoKey,
  type Request,
  responsesOf,
} from './store-requests.js';

/** The store's contents, by key. */
type Entries = ReadonlyMap<string, Entry>;

/**
 * A key-value store with transactions.
 *
 * - `get`, `put`, `append`, `delete`: the arguments are a key, `[key, value]` or `{ key, value }`
 * - `txn`: a list of `[operation, key, value]`, whose result is the same list with the values that were read; or etcd's
 *   `{ compare, success, failure }`, whose result is `{ succeeded, responses }`
 *
 * A result may include the store's `revision`, and for a read also `value` or `kvs`. The check then also requires that
 * operations took effect in revision order.
 *
 * @param initial the value of a key that was never written
 */
export function store(initial: unknown = null): Model<Entries> {
  const model: RevisionedModel<Entries> = {
    name: 'store',
    init: new Map(),
    hasInitialValue: initial !== null,
    key: (entries) =>
      [...entries]
        .map(([key, { text }]) => `${JSON.stringify(key)}:${text}`)
        .sort()
        .join(),
    parts: (f, args) => keysOf(parseRequest(f, args)),
    on: (key, f, args, result) => projectOntoKey(key, parseRequest(f, args), result),
    revision: (f, args, result) => revisionOf(parseRequest(f, args), result),
    reads: (f, args, result) => {
      const { success, failure } = parseRequest(f, args);
      // A read that reports a revision changes the model's state, because the model records the key's revisions.
      return (
        reportedRevision(result) === undefined && [...success, ...failure].every(({ type }) => type === 'get')
      );
    },
    step(state, f, args, result) {
      const request = parseRequest(f, args);
      const branch = branchOf(request, state, result);
      return branch && run(state, branch, responsesOf(request, result), reportedRevision(result), initial);
    },
    outcomes(state, f, args) {
      const request = parseRequest(f, args);
      const holds = allHold(request, state);
      const branches = [holds !== false ? request.success : [], holds !== true ? request.failure : []];
      return branches.map((branch) => run(state, branch, [], undefined, initial) ?? state);
    },
    resultUse: storeResult,
    reportedChanges: (f, args, result) => changesInResult(parseRequest(f, args), result),
    observations: (f, args, result) => {
      const request = parseRequest(f, args);
      return observationsOf(request, result, revisionOf(request, result));
    },
    answer(state, f, args) {
      const { success, compare, isSingle } = parseRequest(f, args);
      if (compare.length > 0) return allHold({ compare }, state);
      const read = success
        .filter(({ type }) => type === 'get')
        .map(({ key }) => valueAt(state, key, initial));
      return isSingle ? read[0] : read;
    },
  };
  return withValueFlow(() => ({ flowOf: storeFlow }), trusted<Entries>(model));
}

/** Each key is a register, and a put commutes with the operations on other keys. */
function storeFlow({ f, arguments: args, answer: result }: Operation): ValueFlow | undefined {
  const request = parseRequest(f, args);
  const responses = responsesOf(request, result);
  // Revisions and versions show even a put that was overwritten.
  if ([result, ...responses].some(hasMetadata)) return undefined;
  const { compare, success, failure } = request;
  const accumulates = [...success, ...failure].some(({ type }) => type === 'append');
  if (compare.length > 0 || accumulates) return { needs: 'any', accumulates };
  const needs: string[] = [];
  for (const [index, { type, key }] of success.entries()) {
    const response = responses[index];
    if (type === 'delete' && (response ?? null) !== null) return { needs: 'any' };
    if (type === 'get' && response !== undefined) needs.push(canonical([key, response]));
  }
  const put = success.length === 1 && success[0]?.type === 'put' ? success[0] : undefined;
  return { needs, gives: put && canonical([put.key, put.value]) };
}

function hasMetadata(response: unknown): boolean {
  return isRecord(response) && ['revision', 'kvs', 'prevKv'].some((name) => name in response);
}

/** The create and mod revisions that a result reports for each key. */
function changesInResult(request: Request, result: unknown): readonly Change[] {
  const branch = isRecord(result) && result['succeeded'] === false ? request.failure : request.success;
  return responsesOf(request, result).flatMap((response, index) => {
    const { kvs, prevKv } = isRecord(response) ? response : {};
    const part = branch[index]?.key;
    const keyValues: readonly unknown[] = Array.isArray(kvs) ? kvs : [prevKv];
    return keyValues
      .flatMap((kv) => (isRecord(kv) ? [kv['createRevision'], kv['modRevision']] : []))
      .flatMap((revision) =>
        typeof revision === 'number' && part !== undefined ? [{ part, revision }] : [],
      );
  });
}

function valueAt(entries: Entries, key: string, initial: unknown): unknown {
  const entry = entries.get(key);
  return entry === undefined ? initial : entry.value;
}

/** Applies the operations. @returns undefined if any response is impossible */
function run(
  before: Entries,
  ops: readonly MicroOp[],
  responses: readonly unknown[],
  revision: number | undefined,
  initial: unknown,
): Entries | undefined {
  const entries = new Map(before);
  for (const [index, op] of ops.entries()) {
    const current = checkResponse(entries.get(op.key), op, responses[index], initial);
    if (current === 'mismatch') return undefined;
    // A result cannot observe a later change.
    if (revision !== undefined && current?.changed !== undefined && current.changed > revision)
      return undefined;
    const next = applyOp(current, op, revision);
    if (next === undefined) entries.delete(op.key);
    else entries.set(op.key, next);
  }
  return entries;
}

function allHold({ compare }: Pick<Request, 'compare'>, entries: Entries): boolean | undefined {
  const results = new Set(
    compare.map((comparison) => evaluateComparison(entries.get(comparison.key), comparison)),
  );
  if (results.has(false)) return false;
  return results.has(undefined) ? undefined : true;
}

/** The branch that ran; undefined if the result contradicts the conditions. */
function branchOf(request: Request, state: Entries, result: unknown): readonly MicroOp[] | undefined {
  if (request.compare.length === 0) return request.success;
  const succeeded = isRecord(result) ? result['succeeded'] : result;
  if (typeof succeeded !== 'boolean') {
    throw new HistoryError('operation', 'the response to a conditional transaction is missing "succeeded"');
  }
  const holds = allHold(request, state);
  if (holds !== undefined && holds !== succeeded) return undefined;
  return succeeded ? request.success : request.failure;
}

function reportedRevision(result: unknown): number | undefined {
  const revision = isRecord(result) ? result['revision'] : undefined;
  return typeof revision === 'number' ? revision : undefined;
}

function revisionOf(request: Request, result: unknown): Revision | undefined {
  const number = reportedRevision(result);
  if (number === undefined) return undefined;
  const succeeded = !isRecord(result) || result['succeeded'] !== false;
  const responses = responsesOf(request, result);
  const effects = new Set(
    (succeeded ? request.success : request.failure).map(({ type }, index) => {
      if (type !== 'delete') return type !== 'get';
      const response = responses[index];
      const deleted = isRecord(response) ? response['deleted'] : response;
      return typeof deleted === 'number' || typeof deleted === 'boolean' ? Boolean(deleted) : undefined;
    }),
  );
  if (effects.has(true)) return { number, isNew: true };
  return { number, isNew: effects.has(undefined) ? undefined : false };
}

/** The value and metadata of an existing key. */
type Entry = {
  readonly value: unknown;
  /** Its create revision, mod revision and version; undefined if no result has reported them. */
  readonly created: number | undefined;
  readonly changed: number | undefined;
  readonly version: number | undefined;
  /** The canonical JSON of the other fields. */
  readonly text: string;
};

function createEntry(fields: Omit<Entry, 'text'>): Entry {
  return { ...fields, text: exactKey(fields) };
}

/**
 * The entry after an operation.
 *
 * @param revision the revision that the operation creates, if it is known
 */
function applyOp(
  before: Entry | undefined,
  { type, value }: MicroOp,
  revision: number | undefined,
): Entry | undefined {
  if (type === 'get') return before;
  if (type === 'delete') return undefined;
  // Track versions only if revisions are known. Omitting versions makes more states equal, which shrinks the search.
  const initialVersion = revision === undefined ? undefined : 1;
  const version =
    before === undefined ? initialVersion : before.version === undefined ? undefined : before.version + 1;
  return createEntry({
    value: type === 'put' ? value : append(before?.value ?? null, value),
    created: before === undefined ? revision : before.created,
    changed: revision,
    version,
  });
}

/**
 * Checks the response to an operation against the current entry.
 *
 * @returns the entry merged with the metadata in the response, or `mismatch`
 */
function checkResponse(
  before: Entry | undefined,
  { type }: MicroOp,
  response: unknown,
  initial: unknown,
): Entry | undefined | 'mismatch' {
  if (response === undefined) return before;
  if (type === 'delete') {
    const deleted = isRecord(response) ? response['deleted'] : response;
    const hasDeleteCount = typeof deleted === 'number' || typeof deleted === 'boolean';
    return hasDeleteCount && Boolean(deleted) !== (before !== undefined) ? 'mismatch' : before;
  }
  if (type !== 'get') {
    const previous = isRecord(response) ? response['prevKv'] : undefined;
    return isRecord(previous) ? mergeKeyValue(before, previous) : before;
  }
  if (isRecord(response) && Array.isArray(response['kvs'])) {
    const [keyValue] = response['kvs'] as readonly unknown[];
    if (isRecord(keyValue)) return mergeKeyValue(before, keyValue);
    return before === undefined ? before : 'mismatch';
  }
  const value = isRecord(response) && 'revision' in response ? (response['value'] ?? null) : response;
  if (before !== undefined) return isSame(value, before.value) ? before : 'mismatch';
  // A list that was never appended to may be reported as empty or as missing.
  const isEmpty = initial === null && Array.isArray(value) && value.length === 0;
  return isEmpty || isSame(value, initial) ? before : 'mismatch';
}

/** Merges an etcd-style key-value pair, which has the key's revisions, into the entry. */
function mergeKeyValue(
  before: Entry | undefined,
  keyValue: Readonly<Record<string, unknown>>,
): Entry | 'mismatch' {
  if (before === undefined || ('value' in keyValue && !isSame(keyValue['value'], before.value)))
    return 'mismatch';
  const { text: _, ...knownFields } = before;
  const reported = {
    created: keyValue['createRevision'],
    changed: keyValue['modRevision'],
    version: keyValue['version'],
  } as const;
  const next: Record<string, unknown> = { ...knownFields };
  for (const [name, number] of Object.entries(reported)) {
    if (typeof number !== 'number') continue;
    if (next[name] !== undefined && next[name] !== number) return 'mismatch';
    next[name] = number;
  }
  return createEntry(next as unknown as Omit<Entry, 'text'>);
}

/** Whether a condition holds; undefined if that is unknown. */
function evaluateComparison(
  entry: Entry | undefined,
  { target, result, value }: Comparison,
): boolean | undefined {
  // As in etcd, every comparison of a missing value is false, even `!=`.
  if (target === 'value' && entry === undefined) return false;
  const actual = entry === undefined ? 0 : target === 'lease' ? undefined : entry[target];
  if (actual === undefined) return undefined;
  if (result === '=' || result === '!=') return isSame(actual, value) === (result === '=');
  const isLess = (actual as number | string) < (value as number | string);
  return result === '<' ? isLess : !isLess && !isSame(actual, value);
}
