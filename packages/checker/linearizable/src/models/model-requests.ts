import { HistoryError } from '../client-history.js';
import { canonical, type OnPart, type Revision, type Seen, type Sighting } from '../history-model.js';
import { isRecord, unknownOperation } from './model-values.js';

/** One thing that a request to a store does. */
export interface Action {
  readonly type: 'get' | 'put' | 'append' | 'delete';
  readonly key: string;
  readonly value: unknown;
}

/** A condition on one key. */
export interface Comparison {
  readonly key: string;
  readonly target: 'value' | 'version' | 'created' | 'changed' | 'lease';
  readonly result: string;
  readonly value: unknown;
}

/** A request to a store: what it does if all conditions hold, and what otherwise. */
export interface Request {
  readonly compare: readonly Comparison[];
  readonly success: readonly Action[];
  readonly failure: readonly Action[];
  /** Whether it is a single action, so that its answer is not a list. */
  readonly isSingle: boolean;
}

const names: Readonly<Record<string, Action['type']>> = {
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

/** @throws HistoryError `operation`, if it is none */
export function requestOf(f: string, args: unknown): Request {
  // Some tests call a transaction that only reads "read".
  if (f !== 'txn' && f !== 'transaction' && !isList(args)) {
    return { compare: [], success: [actionOf(f, args)], failure: [], isSingle: true };
  }
  if (Array.isArray(args)) return { compare: [], success: args.map(listed), failure: [], isSingle: false };
  if (!isRecord(args)) throw noRequest('a transaction is a list, or has "compare" and "success"', args);
  const { compare = [], success = [], failure = [] } = args;
  if (!Array.isArray(compare) || !Array.isArray(success) || !Array.isArray(failure)) {
    throw noRequest('"compare", "success" and "failure" are lists', args);
  }
  return {
    compare: compare.map(comparisonOf),
    success: success.map(typed),
    failure: failure.map(typed),
    isSingle: false,
  };
}

/** Whether arguments are a list of `[operation, key, value]`. */
export function isList(args: unknown): boolean {
  return (
    Array.isArray(args) &&
    args.length > 0 &&
    args.every((one) => Array.isArray(one) && Object.hasOwn(names, String(one[0])))
  );
}

/** The keys that a request may read or change. */
export function keysOf({ compare, success, failure }: Request): string[] {
  return [...new Set([...compare, ...success, ...failure].map(({ key }) => key))];
}

/** The answer to each action; undefined where it says nothing. */
export function responsesOf({ isSingle }: Request, answer: unknown): readonly unknown[] {
  if (isSingle) return [answer];
  const list = isRecord(answer) ? answer['responses'] : answer;
  if (!Array.isArray(list)) return [];
  // As in Jepsen's transactions: the request again, with the values that were read.
  // Any other list is a value.
  return list.map((response: unknown) =>
    Array.isArray(response) && isList([response]) ? (response[2] as unknown) : response,
  );
}

/** A request as far as it is about one key. */
export function onKey(key: string, request: Request, answer: unknown): OnPart {
  const { compare, success, failure } = request;
  const isOwn = (one: { readonly key: string }): boolean => one.key === key;
  const isDecidedHere = compare.every(isOwn);
  if (answer === undefined) {
    const [first, second] = [success.filter(isOwn), failure.filter(isOwn)];
    const operations = isDecidedHere
      ? [txn({ compare, success: first, failure: second }, undefined)]
      : // Either may have happened.
        [first, second].map((actions) => txn({ success: actions }, undefined));
    return { operations, isWhole: false };
  }
  const fields = isRecord(answer) ? answer : {};
  const succeeded = compare.length === 0 || fields['succeeded'] !== false;
  const branch = succeeded ? success : failure;
  const responses = responsesOf(request, answer)
    .filter((_, index) => branch[index]?.key === key)
    .map((response) => ['get', key, response]);
  const actions = branch.filter(isOwn);
  const told = { ...fields, responses };
  if (succeeded) {
    return { operations: [txn({ compare: compare.filter(isOwn), success: actions }, told)], isWhole: true };
  }
  const args = isDecidedHere ? { compare, success: [], failure: actions } : { success: actions };
  return { operations: [txn(args, told)], isWhole: isDecidedHere };
}

function txn(args: object, answer: unknown): OnPart['operations'][number] {
  return { f: 'txn', args, answer };
}

function listed(action: unknown): Action {
  if (!Array.isArray(action)) throw noRequest('each action is [operation, key, value]', action);
  const [f, ...args] = action as readonly unknown[];
  return actionOf(String(f), args);
}

function typed(action: unknown): Action {
  if (!isRecord(action) || typeof action['type'] !== 'string') {
    throw noRequest('each action has a "type": get, put, append or delete', action);
  }
  return actionOf(action['type'], action);
}

function actionOf(f: string, args: unknown): Action {
  const type = Object.hasOwn(names, f) ? names[f] : undefined;
  if (type === undefined) throw unknownOperation('store', f, 'get, put, append, delete and txn');
  if (isRecord(args)) {
    const { key, value = null, rangeEnd, revision } = args;
    if (key === undefined) throw noRequest('it needs a "key"', args);
    if (rangeEnd !== undefined) throw noRequest('ranges of keys are not judged', args);
    if (revision !== undefined) throw noRequest('reads of an earlier state are not judged', args);
    return { type, key: textOf(key), value };
  }
  const [key, value = null] = Array.isArray(args) ? (args as readonly unknown[]) : [args];
  if (key === undefined || key === null) throw noRequest(`"${f}" needs a key`, args);
  return { type, key: textOf(key), value };
}

function comparisonOf(given: unknown): Comparison {
  const { key, target = 'value', result = '=', value = null } = isRecord(given) ? given : {};
  const known = Object.hasOwn(targets, String(target)) ? targets[String(target)] : undefined;
  if (key === undefined || known === undefined || !['=', '!=', '<', '>'].includes(String(result))) {
    throw noRequest('a comparison has "key", "target", "result" (=, !=, < or >) and "value"', given);
  }
  return { key: textOf(key), target: known, result: String(result), value };
}

function textOf(key: unknown): string {
  return typeof key === 'string' ? key : canonical(key);
}

function noRequest(why: string, given: unknown): HistoryError {
  return new HistoryError('operation', `a store cannot do this (${why}): ${canonical(given).slice(0, 200)}`);
}

/** The keys as the answer to a request tells them, if it says at which revision. */
export function seenBy(
  request: Request,
  answer: unknown,
  revision: Revision | undefined,
): readonly Sighting[] {
  if (revision?.isNew === undefined) return [];
  // A request that changes something meets the state before.
  const at = revision.isNew ? revision.number - 1 : revision.number;
  const succeeded = !isRecord(answer) || answer['succeeded'] !== false;
  const { compare, success, failure } = request;
  // If one of several conditions is wrong, nobody knows which.
  const decided = succeeded || compare.length === 1 ? compare : [];
  const sightings: Sighting[] = [];
  for (const comparison of decided) {
    const seen = comparedTo(comparison, succeeded);
    if (seen !== 'unknown') sightings.push({ part: comparison.key, revision: at, seen });
  }
  const changed = new Set<string>();
  const branch = succeeded ? success : failure;
  for (const [index, response] of responsesOf(request, answer).entries()) {
    const action = branch[index];
    if (action === undefined) break;
    const { type, key } = action;
    const seen = type === 'get' ? found(response) : previous(response);
    if (seen !== 'unknown' && !changed.has(key)) sightings.push({ part: key, revision: at, seen });
    if (type !== 'get') changed.add(key);
  }
  return sightings;
}

function found(response: unknown): Seen | undefined | 'unknown' {
  if (!isRecord(response) || !Array.isArray(response['kvs'])) return 'unknown';
  const [first] = response['kvs'] as readonly unknown[];
  return isRecord(first) ? described(first) : undefined;
}

function previous(response: unknown): Seen | 'unknown' {
  const before = isRecord(response) ? response['prevKv'] : undefined;
  return isRecord(before) ? described(before) : 'unknown';
}

function described({ value, createRevision, modRevision, version }: Readonly<Record<string, unknown>>): Seen {
  return {
    value,
    created: numberIn(createRevision),
    changed: numberIn(modRevision),
    version: numberIn(version),
  };
}

const numberIn = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined);

/** A condition that says that something is equal tells what it is. */
function comparedTo({ target, result, value }: Comparison, holds: boolean): Seen | undefined | 'unknown' {
  // A key without a value is neither equal to another value nor different from it.
  if (target === 'value') return holds && result === '=' ? { value } : 'unknown';
  const isEqual = result === (holds ? '=' : '!=');
  if (target === 'lease' || !isEqual || typeof value !== 'number') return 'unknown';
  return value === 0 ? undefined : { [target]: value };
}
