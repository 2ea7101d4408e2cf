import { HistoryError } from '../client-history.js';
import { type Change, canonical, type Model, type Revision, type TellingModel } from '../history-model.js';
import {
  type Action,
  type Comparison,
  keysOf,
  onKey,
  type Request,
  requestOf,
  responsesOf,
  seenBy,
} from './model-requests.js';
import { appended, isRecord, isSame } from './model-values.js';

/** The keys that have a value. */
type Entries = ReadonlyMap<string, Entry>;

/**
 * A key-value store with transactions.
 *
 * - `get`, `put`, `append`, `delete`: the arguments are a key, or `[key, value]`, or `{ key, value }`
 * - `txn`: a list of `[operation, key, value]`, with the same list as the answer, in which the values that were read stand;
 *   or `{ compare, success, failure }` in the words of etcd, with the answer `{ succeeded, responses }`
 *
 * An answer may have the `revision` of the store. For a read, `value` stands beside it, or `kvs`. The operations took effect
 * in the order of the revisions, and that is checked too.
 *
 * @param initial the value of a key that was never written
 */
export function store(initial: unknown = null): Model<Entries> {
  const model: TellingModel<Entries> = {
    name: 'store',
    init: new Map(),
    key: (entries) =>
      [...entries]
        .map(([key, { text }]) => `${JSON.stringify(key)}:${text}`)
        .sort()
        .join(),
    parts: (f, args) => keysOf(requestOf(f, args)),
    on: (key, f, args, answer) => onKey(key, requestOf(f, args), answer),
    revision: (f, args, answer) => revisionOf(requestOf(f, args), answer),
    reads: (f, args, answer) => {
      const { success, failure } = requestOf(f, args);
      // An answer can tell the revision of a key, and that is remembered.
      return numberOf(answer) === undefined && [...success, ...failure].every(({ type }) => type === 'get');
    },
    step(state, f, args, answer) {
      const request = requestOf(f, args);
      const branch = branchOf(request, state, answer);
      return branch && run(state, branch, responsesOf(request, answer), numberOf(answer), initial);
    },
    outcomes(state, f, args) {
      const request = requestOf(f, args);
      const holds = allHold(request, state);
      const branches = [holds !== false ? request.success : [], holds !== true ? request.failure : []];
      return branches.map((branch) => run(state, branch, [], undefined, initial) ?? state);
    },
    told: (f, args, answer) => toldBy(requestOf(f, args), answer),
    seen: (f, args, answer) => {
      const request = requestOf(f, args);
      return seenBy(request, answer, revisionOf(request, answer));
    },
    answer(state, f, args) {
      const { success, compare, isSingle } = requestOf(f, args);
      if (compare.length > 0) return allHold({ compare }, state);
      const read = success
        .filter(({ type }) => type === 'get')
        .map(({ key }) => valueIn(state, key, initial));
      return isSingle ? read[0] : read;
    },
  };
  return model;
}

/** The revisions of keys that stand beside their values. */
function toldBy(request: Request, answer: unknown): readonly Change[] {
  const branch = isRecord(answer) && answer['succeeded'] === false ? request.failure : request.success;
  return responsesOf(request, answer).flatMap((response, at) => {
    const { kvs, prevKv } = isRecord(response) ? response : {};
    const part = branch[at]?.key;
    const found: readonly unknown[] = Array.isArray(kvs) ? kvs : [prevKv];
    return found
      .flatMap((one) => (isRecord(one) ? [one['createRevision'], one['modRevision']] : []))
      .flatMap((revision) =>
        typeof revision === 'number' && part !== undefined ? [{ part, revision }] : [],
      );
  });
}

function valueIn(entries: Entries, key: string, initial: unknown): unknown {
  const found = entries.get(key);
  return found === undefined ? initial : found.value;
}

/** Does the actions, if each answers so. */
function run(
  before: Entries,
  actions: readonly Action[],
  responses: readonly unknown[],
  revision: number | undefined,
  initial: unknown,
): Entries | undefined {
  const entries = new Map(before);
  for (const [index, action] of actions.entries()) {
    const met = answered(entries.get(action.key), action, responses[index], initial);
    if (met === 'wrong') return undefined;
    // Nobody can have seen a later change.
    if (revision !== undefined && met?.changed !== undefined && met.changed > revision) return undefined;
    const next = changed(met, action, revision);
    if (next === undefined) entries.delete(action.key);
    else entries.set(action.key, next);
  }
  return entries;
}

function allHold({ compare }: Pick<Request, 'compare'>, entries: Entries): boolean | undefined {
  const results = new Set(compare.map((comparison) => compares(entries.get(comparison.key), comparison)));
  if (results.has(false)) return false;
  return results.has(undefined) ? undefined : true;
}

/** The actions that ran; undefined if the answer says that others did. */
function branchOf(request: Request, state: Entries, answer: unknown): readonly Action[] | undefined {
  if (request.compare.length === 0) return request.success;
  const succeeded = isRecord(answer) ? answer['succeeded'] : answer;
  if (typeof succeeded !== 'boolean') {
    throw new HistoryError('operation', 'the answer to a transaction with conditions has no "succeeded"');
  }
  const holds = allHold(request, state);
  if (holds !== undefined && holds !== succeeded) return undefined;
  return succeeded ? request.success : request.failure;
}

function numberOf(answer: unknown): number | undefined {
  const revision = isRecord(answer) ? answer['revision'] : undefined;
  return typeof revision === 'number' ? revision : undefined;
}

function revisionOf(request: Request, answer: unknown): Revision | undefined {
  const number = numberOf(answer);
  if (number === undefined) return undefined;
  const succeeded = !isRecord(answer) || answer['succeeded'] !== false;
  const responses = responsesOf(request, answer);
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

/** A key of a store that has a value. */
interface Entry {
  readonly value: unknown;
  /** The revisions that created it and changed it last, and the number of changes; undefined if no answer tells. */
  readonly created: number | undefined;
  readonly changed: number | undefined;
  readonly version: number | undefined;
  /** All of this as text. */
  readonly text: string;
}

function entry(fields: Omit<Entry, 'text'>): Entry {
  return { ...fields, text: canonical(fields) };
}

/**
 * The entry after an action.
 *
 * @param revision the one that the action makes, if it is known
 */
function changed(
  before: Entry | undefined,
  { type, value }: Action,
  revision: number | undefined,
): Entry | undefined {
  if (type === 'get') return before;
  if (type === 'delete') return undefined;
  // Versions are counted only where revisions are known: states without them are equal more often.
  const first = revision === undefined ? undefined : 1;
  const version =
    before === undefined ? first : before.version === undefined ? undefined : before.version + 1;
  return entry({
    value: type === 'put' ? value : appended(before?.value ?? null, value),
    created: before === undefined ? revision : before.created,
    changed: revision,
    version,
  });
}

/**
 * Holds what an action answered against the entry that it met.
 *
 * @returns the entry with what the answer tells of it, or `wrong`
 */
function answered(
  before: Entry | undefined,
  { type }: Action,
  response: unknown,
  initial: unknown,
): Entry | undefined | 'wrong' {
  if (response === undefined) return before;
  if (type === 'delete') {
    const deleted = isRecord(response) ? response['deleted'] : response;
    const isCounted = typeof deleted === 'number' || typeof deleted === 'boolean';
    return isCounted && Boolean(deleted) !== (before !== undefined) ? 'wrong' : before;
  }
  if (type !== 'get') {
    const previous = isRecord(response) ? response['prevKv'] : undefined;
    return isRecord(previous) ? described(before, previous) : before;
  }
  if (isRecord(response) && Array.isArray(response['kvs'])) {
    const [found] = response['kvs'] as readonly unknown[];
    if (isRecord(found)) return described(before, found);
    return before === undefined ? before : 'wrong';
  }
  const value = isRecord(response) && 'revision' in response ? (response['value'] ?? null) : response;
  if (before !== undefined) return isSame(value, before.value) ? before : 'wrong';
  // A list to which nothing was appended is empty, or is not there.
  const isEmpty = initial === null && Array.isArray(value) && value.length === 0;
  return isEmpty || isSame(value, initial) ? before : 'wrong';
}

/** An answer in the words of etcd has the revisions of a key beside its value. */
function described(before: Entry | undefined, found: Readonly<Record<string, unknown>>): Entry | 'wrong' {
  if (before === undefined || ('value' in found && !isSame(found['value'], before.value))) return 'wrong';
  const { text: _, ...known } = before;
  const told = {
    created: found['createRevision'],
    changed: found['modRevision'],
    version: found['version'],
  } as const;
  const next: Record<string, unknown> = { ...known };
  for (const [name, number] of Object.entries(told)) {
    if (typeof number !== 'number') continue;
    if (next[name] !== undefined && next[name] !== number) return 'wrong';
    next[name] = number;
  }
  return entry(next as unknown as Omit<Entry, 'text'>);
}

/** Whether a condition holds; undefined if nobody can tell. */
function compares(found: Entry | undefined, { target, result, value }: Comparison): boolean | undefined {
  // So it is in etcd: a value that does not exist is not even different from another.
  if (target === 'value' && found === undefined) return false;
  const own = found === undefined ? 0 : target === 'lease' ? undefined : found[target];
  if (own === undefined) return undefined;
  if (result === '=' || result === '!=') return isSame(own, value) === (result === '=');
  const isLess = (own as number | string) < (value as number | string);
  return result === '<' ? isLess : !isLess && !isSame(own, value);
}
