import { Refusal } from '../service-errors.js';
import { mostTtl } from '../state/entry.js';
import type { RangeQuestion, StoreSettings } from './commands.js';
import type { FullCommand, FullComparison } from './full-commands.js';
import {
  bad,
  bytes,
  type Fields,
  fieldsOf,
  flag,
  leaseId,
  oneOf,
  readKey,
  readSpan,
  signed,
  text,
  whole,
} from './request-fields.js';
import { isWithin, type Span } from './store-bytes.js';
import { defaultSettings } from './store-settings.js';

/** A part of a request as it is carried out: every member is there and has its type, and keys are texts. */
type Whole<Given> = {
  readonly [Name in Exclude<keyof Given, 'key' | 'rangeEnd' | 'value' | 'large'>]-?: NonNullable<Given[Name]>;
};

/** Without a value, the key keeps its own. */
export type Put = Whole<Extract<FullCommand, { type: 'put' }>> & {
  readonly key: string;
  readonly value: string | undefined;
};
export type Delete = Whole<Extract<FullCommand, { type: 'delete' }>> & { readonly span: Span };
/** A revision of 0 stands for the newest one, and a limit of 0 for none. */
export type Range = Whole<RangeQuestion> & { readonly span: Span; readonly bounds: readonly Bound[] };
export type Operation = Put | Delete | Range | Transaction;
/** A `bigint` is the id of a lease. */
export type Condition = Whole<FullComparison> & {
  readonly span: Span;
  readonly value: string | number | bigint;
};

/** Keys must have this revision or a later one; with the sign -1, an earlier one. */
interface Bound {
  readonly of: 'mod' | 'create';
  readonly sign: 1 | -1;
  readonly revision: number;
}

export interface Transaction {
  readonly type: 'txn';
  readonly compare: readonly Condition[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}

export type Request = Operation | Exclude<FullCommand, { type: Operation['type'] }>;

/** The limits for transactions within others: MessagePack writes nothing much deeper, and more operations hold up all others. */
const deepestTransaction = 32;
const mostInAll = 8192;

const laterCommands: ReadonlySet<unknown> = new Set(['grant', 'renew', 'revoke', 'note']);

/**
 * Whether a command uses anything that earlier versions don't know. All of that is spelt so that they refuse it; only `large`
 * they overlook, and refuse the answer.
 */
export function isLater(given: unknown, depth = 0): boolean {
  const { type, value, lease, large, compare, success, failure } = Object(given) as Fields;
  if ((large === true && depth === 0) || type === 'filtered-range' || laterCommands.has(type)) return true;
  if (type !== 'txn') return type === 'put' && (value === 'keep' || typeof lease === 'string');
  return (
    depth > 0 ||
    [compare].flat().some(isLaterCondition) ||
    [success, failure].flat().some((one) => isLater(one, 1))
  );
}

function isLaterCondition(condition: unknown): boolean {
  const { value, target } = Object(condition) as Fields;
  return typeof value === 'string' ? target === 'lease' : typeof value === 'number' && value < 0;
}

/**
 * Reads a command, which may be anything that a client sent. It is refused wholly, before anything has changed.
 *
 * @param isOld reads it as earlier versions do: some members may have one, or had it when the command came into the log
 * @throws Refusal
 */
export function readCommand(given: unknown, settings: StoreSettings, isOld = false): Request {
  const { maxRequestBytes = defaultSettings.maxRequestBytes, maxTxnOps = defaultSettings.maxTxnOps } =
    settings;
  const request = readRequest(fieldsOf(given, 'The command'), isOld, maxTxnOps);
  // A low limit must not block the note that raises it.
  const limit = request.type === 'note' ? defaultSettings.maxRequestBytes : maxRequestBytes;
  if (sizeOf(request) <= limit) return request;
  throw new Refusal('too-large', `a request may have ${limit} bytes: send less at a time.`);
}

function readRequest(command: Fields, isOld: boolean, maxTxnOps: number): Request {
  const type = isOld && laterCommands.has(command['type']) ? undefined : command['type'];
  const optional = <T>(name: string, read: (fields: Fields, name: string, at: string) => T): T | undefined =>
    command[name] == null ? undefined : read(command, name, '');
  switch (type) {
    case 'txn':
    case 'put':
    case 'delete': {
      const seen = { count: 0, max: Math.max(mostInAll, 4 * maxTxnOps) };
      return readOperation(command, '', { isOld, most: maxTxnOps, depth: 0, seen });
    }
    case 'compact':
      return { type, revision: whole(command, 'revision', '') };
    case 'quota': {
      const mode = (['managed', 'auto'] as const).find((known) => known === command['mode']);
      return { type, bytes: optional('bytes', whole), history: optional('history', whole), mode };
    }
    case 'grant': {
      const ttl = whole(command, 'ttl', '');
      if (ttl > mostTtl) throw bad('ttl', `may be ${mostTtl} at most`);
      return { type, id: leaseId(command, 'id', ''), ttl };
    }
    case 'renew':
    case 'revoke':
      return { type, id: leaseId(command, 'id', '') };
    case 'note':
      return { type, name: text(command, 'name'), text: optional('text', text) };
    default:
      throw bad('type', 'is no command of the store');
  }
}

/** The place of an operation among transactions. */
interface Level {
  readonly isOld: boolean;
  /** The entries that each list of a transaction may have here. */
  readonly most: number;
  readonly depth: number;
  /** The entries of all lists so far, and their limit. */
  readonly seen: { count: number; readonly max: number };
}

function readTransaction(command: Fields, at: string, { isOld, most, depth, seen }: Level): Transaction {
  if (depth >= deepestTransaction || seen.count > seen.max) {
    const message = `transactions may be ${deepestTransaction} deep, and have ${seen.max} entries in all.`;
    throw new Refusal('too-many-operations', message);
  }
  const listOf = (name: string): readonly unknown[] => {
    const list = command[name] ?? [];
    if (!Array.isArray(list)) throw bad(at + name, 'is no list');
    if (list.length <= most) return list;
    throw new Refusal('too-many-operations', `${at}${name} may have ${most} entries.`);
  };
  // As in etcd, the longest list of a transaction counts for those within it.
  const lengths = ['compare', 'success', 'failure'].map((name) => [command[name] ?? []].flat().length);
  const inner = { isOld, most: most - Math.max(...lengths), depth: depth + 1, seen };
  seen.count += lengths.reduce((sum, length) => sum + length);
  const compare = listOf('compare').map((one, place) => readCondition(one, `${at}compare[${place}]`, isOld));
  const [success, failure] = (['success', 'failure'] as const).map((part) => {
    const operations = listOf(part).map((one, place) =>
      readOperation(fieldsOf(one, `${at}${part}[${place}]`), `${at}${part}[${place}].`, inner),
    );
    if (depth === 0) writesOf(operations);
    return operations;
  }) as [Operation[], Operation[]];
  return { type: 'txn', compare, success, failure };
}

/**
 * Returns the keys that operations may put, and the spans that they may delete.
 *
 * @throws Refusal if one run of them may write a key twice: the order would be lost in their revision
 */
function writesOf(operations: readonly Operation[]): { readonly put: Set<string>; readonly deleted: Span[] } {
  const put = new Set<string>();
  // Single keys are looked up in a set: comparing all pairs is too slow for thousands of operations.
  const deletedKeys = new Set<string>();
  const deletedRanges: Span[] = [];
  const isDeleted = (key: string): boolean =>
    deletedKeys.has(key) || deletedRanges.some((span) => isWithin(span, key));
  const hasPut = (span: Span): boolean =>
    span.to === undefined ? put.has(span.from) : [...put].some((key) => isWithin(span, key));
  for (const operation of operations) {
    const keys = operation.type === 'put' ? [operation.key] : [];
    const spans = operation.type === 'delete' ? [operation.span] : [];
    // Only one of its two parts runs.
    for (const part of operation.type === 'txn' ? [operation.success, operation.failure] : []) {
      const inner = writesOf(part);
      for (const key of inner.put) keys.push(key);
      for (const span of inner.deleted) spans.push(span);
    }
    const isDouble = keys.some((key) => put.has(key) || isDeleted(key)) || spans.some(hasPut);
    if (isDouble) throw new Refusal('duplicate-key', 'a transaction may write each key once.');
    for (const key of keys) put.add(key);
    for (const span of spans) {
      if (span.to === undefined) deletedKeys.add(span.from);
      else deletedRanges.push(span);
    }
  }
  return { put, deleted: [...Array.from(deletedKeys, (from) => ({ from })), ...deletedRanges] };
}

function readOperation(fields: Fields, at: string, level: Level): Operation {
  const { type, value, lease } = fields;
  const { isOld, depth } = level;
  if (type === 'put') {
    const isSession = isOld || typeof lease !== 'string';
    return {
      type,
      key: readKey(fields, at),
      value: value === 'keep' && !isOld ? undefined : bytes(fields, 'value', at),
      lease: isSession ? whole(fields, 'lease', at) : lease === 'keep' ? lease : leaseId(fields, 'lease', at),
      prevKv: flag(fields, 'prevKv', at),
    };
  }
  if (type === 'delete') return { type, span: readSpan(fields, at), prevKv: flag(fields, 'prevKv', at) };
  if (type === 'range' || (type === 'filtered-range' && !isOld)) return readRange(fields, at);
  if (type === 'txn' && (depth === 0 || !isOld)) return readTransaction(fields, at, level);
  throw bad(
    `${at}type`,
    isOld ? 'is none of put, delete and range' : 'is none of put, delete, range and txn',
  );
}

const boundNames = [
  ['minModRevision', 'mod', 1],
  ['maxModRevision', 'mod', -1],
  ['minCreateRevision', 'create', 1],
  ['maxCreateRevision', 'create', -1],
] as const;

export function readRange(fields: Fields, at = ''): Range {
  return {
    type: 'range',
    span: readSpan(fields, at),
    revision: whole(fields, 'revision', at),
    limit: whole(fields, 'limit', at),
    keysOnly: flag(fields, 'keysOnly', at),
    countOnly: flag(fields, 'countOnly', at),
    sort: oneOf(fields['sort'] ?? 'key', ['key', 'version', 'create', 'mod', 'value'], `${at}sort`),
    descending: flag(fields, 'descending', at),
    bounds: fields['type'] === 'range' ? [] : boundsOf(fields, at),
  };
}

function boundsOf(fields: Fields, at: string): readonly Bound[] {
  return boundNames
    .map(([name, of, sign]) => ({ of, sign, revision: signed(fields, name, at) }))
    .filter(({ revision }) => revision !== 0);
}

function readCondition(given: unknown, at: string, isOld: boolean): Condition {
  const fields = fieldsOf(given, at);
  const target = oneOf(
    fields['target'],
    ['value', 'version', 'create', 'mod', 'lease'] as const,
    `${at}.target`,
  );
  const span = readSpan(fields, `${at}.`);
  const result = oneOf(fields['result'], ['=', '!=', '<', '>'] as const, `${at}.result`);
  if (target === 'lease' && typeof fields['value'] === 'string' && !isOld)
    return {
      span,
      target,
      result,
      value: fields['value'] === '0' ? 0n : BigInt(leaseId(fields, 'value', `${at}.`)),
    };
  const read = target === 'value' ? bytes : isOld ? whole : signed;
  return { span, target, result, value: read(fields, 'value', `${at}.`) };
}

function sizeOf(request: Request): number {
  if (request.type === 'txn') {
    const { compare, success, failure } = request;
    const texts = compare.flatMap(({ span, value }) => [span.from, span.to ?? '', String(value)]);
    return [...success, ...failure].reduce((sum, one) => sum + sizeOf(one), texts.join('').length);
  }
  if (request.type === 'put') return request.key.length + (request.value?.length ?? 0);
  if (request.type === 'note') return request.name.length + (request.text?.length ?? 0);
  return 'span' in request ? request.span.from.length + (request.span.to?.length ?? 0) : 0;
}
