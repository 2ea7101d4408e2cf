import { HistoryError } from '../history.js';
import type { Observation, ObservedState, Projection, Revision } from '../model.js';
import { canonical, isRecord, unknownOperation } from '../values.js';

/** One operation within a request to a store. */
export interface MicroOp {
  readonly type: 'get' | 'put' | 'append' | 'delete';
  readonly key: string;
  readonly value: unknown;
}

/** A condition on one key. */
export interface Comparison {
  readonly key: string;
  /** `created` and `changed` are etcd's create revision and mod revision. */
  readonly target: 'value' | 'version' | 'created' | 'changed' | 'lease';
  readonly result: string;
  readonly value: unknown;
}

/** A request to a store: the operations to run if all conditions hold, and those to run otherwise. */
export interface Request {
  readonly compare: readonly Comparison[];
  readonly success: readonly MicroOp[];
  readonly failure: readonly MicroOp[];
  /** Whether the request is a single operation, whose result is one response instead of a list. */
  readonly isSingle: boolean;
}

const microOpTypes: Readonly<Record<string, MicroOp['type']>> = {
  get: 'get',
  read: 'get',
  r: 'get',
  range: 'get',
  put: 'put',
  write: 'put',
  w: 'put',
  append: 'append',
  delete: 'delete',
};

const targets: Readonly<Record<string, Comparison['target']>> = {
  value: 'value',
  version: 'version',
  created: 'created',
  changed: 'changed',
  create: 'created',
  createRevision: 'created',
  mod: 'changed',
  modRevision: 'changed',
  lease: 'lease',
};

/** @throws HistoryError `operation` if the request is invalid */
export function parseRequest(f: string, args: unknown): Request {
  // Some Jepsen tests name a read-only transaction "read".
  if (f !== 'txn' && f !== 'transaction' && !isMicroOpList(args)) {
    return { compare: [], success: [parseMicroOp(f, args)], failure: [], isSingle: true };
  }
  if (Array.isArray(args))
    return { compare: [], success: args.map(parseListOp), failure: [], isSingle: false };
  if (!isRecord(args))
    throw invalidRequest('a transaction must be a list, or have "compare" and "success"', args);
  const { compare = [], success = [], failure = [] } = args;
  if (!Array.isArray(compare) || !Array.isArray(success) || !Array.isArray(failure)) {
    throw invalidRequest('"compare", "success" and "failure" must be lists', args);
  }
  return {
    compare: compare.map(parseComparison),
    success: success.map(parseObjectOp),
    failure: failure.map(parseObjectOp),
    isSingle: false,
  };
}

/** Whether the arguments are a list of `[function, key, value]`, as in Jepsen's transactions. */
export function isMicroOpList(args: unknown): boolean {
  return (
    Array.isArray(args) &&
    args.length > 0 &&
    args.every((element) => Array.isArray(element) && Object.hasOwn(microOpTypes, String(element[0])))
  );
}

/** The keys that a request may read or change. */
export function keysOf({ compare, success, failure }: Request): string[] {
  return [...new Set([...compare, ...success, ...failure].map(({ key }) => key))];
}

/** The response to each operation, by index. An element is undefined if the result omits that response. */
export function responsesOf({ isSingle }: Request, result: unknown): readonly unknown[] {
  if (isSingle) return [result];
  const list = isRecord(result) ? result['responses'] : result;
  if (!Array.isArray(list)) return [];
  // Jepsen echoes each micro-operation with the value read. Any other response is returned as is.
  return list.map((response: unknown) =>
    Array.isArray(response) && isMicroOpList([response]) ? (response[2] as unknown) : response,
  );
}

/** Projects a request onto one key. */
export function projectOntoKey(key: string, request: Request, result: unknown): Projection {
  const { compare, success, failure } = request;
  const isOnKey = (item: { readonly key: string }): boolean => item.key === key;
  const comparesOnlyThisKey = compare.every(isOnKey);
  if (result === undefined) {
    const [onSuccess, onFailure] = [success.filter(isOnKey), failure.filter(isOnKey)];
    const operations = comparesOnlyThisKey
      ? [txn({ compare, success: onSuccess, failure: onFailure }, undefined)]
      : // Either branch may have run.
        [onSuccess, onFailure].map((ops) => txn({ success: ops }, undefined));
    return { operations, isWhole: false };
  }
  // The result of a conditional transaction may be a bare Boolean.
  const fields = isRecord(result) ? result : typeof result === 'boolean' ? { succeeded: result } : {};
  const succeeded = compare.length === 0 || fields['succeeded'] !== false;
  const branch = succeeded ? success : failure;
  const responses = responsesOf(request, result)
    .filter((_, index) => branch[index]?.key === key)
    .map((response) => ['get', key, response]);
  const ops = branch.filter(isOnKey);
  const projectedResult = { ...fields, responses };
  if (succeeded) {
    return {
      operations: [txn({ compare: compare.filter(isOnKey), success: ops }, projectedResult)],
      isWhole: true,
    };
  }
  const args = comparesOnlyThisKey ? { compare, success: [], failure: ops } : { success: ops };
  return { operations: [txn(args, projectedResult)], isWhole: comparesOnlyThisKey };
}

function txn(args: object, result: unknown): Projection['operations'][number] {
  return { f: 'txn', args, answer: result };
}

function parseListOp(op: unknown): MicroOp {
  if (!Array.isArray(op)) throw invalidRequest('each micro-operation must be [function, key, value]', op);
  const [f, ...args] = op as readonly unknown[];
  return parseMicroOp(String(f), args);
}

function parseObjectOp(op: unknown): MicroOp {
  if (!isRecord(op) || typeof op['type'] !== 'string') {
    throw invalidRequest('each operation needs a "type": get, put, append or delete', op);
  }
  return parseMicroOp(op['type'], op);
}

function parseMicroOp(f: string, args: unknown): MicroOp {
  const type = Object.hasOwn(microOpTypes, f) ? microOpTypes[f] : undefined;
  if (type === undefined) throw unknownOperation('store', f, 'get, put, append, delete and txn');
  if (isRecord(args)) {
    const { key, value = null, rangeEnd, revision } = args;
    if (key === undefined) throw invalidRequest('missing "key"', args);
    if (rangeEnd !== undefined) throw invalidRequest('key ranges are not supported', args);
    if (revision !== undefined) throw invalidRequest('reads at a past revision are not supported', args);
    return { type, key: keyToString(key), value };
  }
  const [key, value = null] = Array.isArray(args) ? (args as readonly unknown[]) : [args];
  if (key === undefined || key === null) throw invalidRequest(`"${f}" needs a key`, args);
  return { type, key: keyToString(key), value };
}

function parseComparison(input: unknown): Comparison {
  const { key, target = 'value', result = '=', value = null } = isRecord(input) ? input : {};
  const knownTarget = Object.hasOwn(targets, String(target)) ? targets[String(target)] : undefined;
  if (key === undefined || knownTarget === undefined || !['=', '!=', '<', '>'].includes(String(result))) {
    throw invalidRequest('a comparison needs "key", "target", "result" (=, !=, < or >) and "value"', input);
  }
  return { key: keyToString(key), target: knownTarget, result: String(result), value };
}

export function keyToString(key: unknown): string {
  return typeof key === 'string' ? key : canonical(key);
}

function invalidRequest(reason: string, input: unknown): HistoryError {
  return new HistoryError(
    'operation',
    `invalid store request (${reason}): ${canonical(input).slice(0, 200)}`,
  );
}

/** The state of each key that a result reveals. Empty if the result has no revision. */
export function observationsOf(
  request: Request,
  result: unknown,
  revision: Revision | undefined,
): readonly Observation[] {
  if (revision?.isNew === undefined) return [];
  // A request that writes observes the previous revision.
  const observedAt = revision.isNew ? revision.number - 1 : revision.number;
  const succeeded = !isRecord(result) || result['succeeded'] !== false;
  const { compare, success, failure } = request;
  // If a transaction with several conditions fails, the result does not show which condition was false.
  const knownComparisons = succeeded || compare.length === 1 ? compare : [];
  const observations: Observation[] = [];
  for (const comparison of knownComparisons) {
    const observed = observedByComparison(comparison, succeeded);
    if (observed !== 'unknown') observations.push({ part: comparison.key, revision: observedAt, observed });
  }
  const changed = new Set<string>();
  const branch = succeeded ? success : failure;
  for (const [index, response] of responsesOf(request, result).entries()) {
    const op = branch[index];
    if (op === undefined) break;
    const { type, key } = op;
    const observed = type === 'get' ? observedByGet(response) : observedByPrevKv(response);
    if (observed !== 'unknown' && !changed.has(key))
      observations.push({ part: key, revision: observedAt, observed });
    if (type !== 'get') changed.add(key);
  }
  return observations;
}

function observedByGet(response: unknown): ObservedState | undefined | 'unknown' {
  if (!isRecord(response) || !Array.isArray(response['kvs'])) return 'unknown';
  const [first] = response['kvs'] as readonly unknown[];
  return isRecord(first) ? toObservedState(first) : undefined;
}

function observedByPrevKv(response: unknown): ObservedState | 'unknown' {
  const before = isRecord(response) ? response['prevKv'] : undefined;
  return isRecord(before) ? toObservedState(before) : 'unknown';
}

function toObservedState({
  value,
  createRevision,
  modRevision,
  version,
}: Readonly<Record<string, unknown>>): ObservedState {
  return {
    value,
    created: asNumber(createRevision),
    changed: asNumber(modRevision),
    version: asNumber(version),
  };
}

const asNumber = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined);

/** The state of a key, as revealed by a comparison (undefined for a missing key). Only equality reveals anything. */
function observedByComparison(
  { target, result, value }: Comparison,
  holds: boolean,
): ObservedState | undefined | 'unknown' {
  // For a missing key, both `=` and `!=` on the value are false.
  if (target === 'value') return holds && result === '=' ? { value } : 'unknown';
  const isEqual = result === (holds ? '=' : '!=');
  if (target === 'lease' || !isEqual || typeof value !== 'number') return 'unknown';
  return value === 0 ? undefined : { [target]: value };
}
