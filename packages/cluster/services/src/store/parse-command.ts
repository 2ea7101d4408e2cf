// The error messages in this file are frozen, because members compare checksums of command results.
// `protocol/rejection-text.ts` rewords them for clients.

import { maxTtlMs } from '../protocol/entry.js';
import { CommandRejectedError, RequestTooLargeError } from '../protocol/errors.js';
import type { RangeQuery, StoreSettings } from './commands.js';
import type { CommandV2, ComparisonV2 } from './commands-v2.js';
import { isWithin, type KeyInterval } from './keys.js';
import {
  badRequest,
  type Fields,
  parseBoolean,
  parseBytes,
  parseEnum,
  parseInterval,
  parseKey,
  parseLeaseId,
  parseObject,
  parseSigned,
  parseString,
  parseUnsigned,
} from './parse-fields.js';
import { defaultSettings } from './settings.js';

/** A parsed part of a request: every field is present and has its type, and keys are binary strings. */
type Parsed<Input> = {
  readonly [Name in Exclude<keyof Input, 'key' | 'rangeEnd' | 'value' | 'large'>]-?: NonNullable<Input[Name]>;
};

/** If `value` is undefined, the key keeps its current value. */
export type Put = Parsed<Extract<CommandV2, { type: 'put' }>> & {
  readonly key: string;
  readonly value: string | undefined;
};
export type Delete = Parsed<Extract<CommandV2, { type: 'delete' }>> & { readonly interval: KeyInterval };
/** A revision of 0 means the latest, and a limit of 0 means no limit. */
export type Range = Parsed<RangeQuery> & {
  readonly interval: KeyInterval;
  readonly bounds: readonly Bound[];
};
export type Operation = Put | Delete | Range | Transaction;
/** A `bigint` value is the id of an etcd-style lease, which is not tied to a client session. */
export type Condition = Parsed<ComparisonV2> & {
  readonly interval: KeyInterval;
  readonly value: string | number | bigint;
};

/** A lower bound on a key's revision, or an upper bound if the sign is -1. */
interface Bound {
  readonly field: 'mod' | 'create';
  readonly sign: 1 | -1;
  readonly revision: number;
}

export interface Transaction {
  readonly type: 'txn';
  readonly compare: readonly Condition[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}

export type Request = Operation | Exclude<CommandV2, { type: Operation['type'] }>;

/**
 * Limits for nested transactions. MessagePack cannot encode much deeper nesting, and more operations would stall the
 * member.
 */
const maxTxnDepth = 32;
const maxNestedEntries = 8192;

const v2Commands: ReadonlySet<unknown> = new Set(['grant', 'renew', 'revoke', 'note']);

/**
 * Whether a command uses anything that earlier versions do not support. Every such feature is encoded so that those
 * versions reject the command. The exception is the `large` flag: they ignore it, and reject the response as too large.
 */
export function usesV2Features(input: unknown, depth = 0): boolean {
  const { type, value, lease, large, compare, success, failure } = Object(input) as Fields;
  if ((large === true && depth === 0) || type === 'filtered-range' || v2Commands.has(type)) return true;
  if (type !== 'txn') return type === 'put' && (value === 'keep' || typeof lease === 'string');
  return (
    depth > 0 ||
    [compare].flat().some(isV2Condition) ||
    [success, failure].flat().some((entry) => usesV2Features(entry, 1))
  );
}

function isV2Condition(condition: unknown): boolean {
  const { value, target } = Object(condition) as Fields;
  return typeof value === 'string' ? target === 'lease' : typeof value === 'number' && value < 0;
}

/**
 * Parses and validates untrusted input. An invalid command is rejected as a whole, before anything has changed.
 *
 * @param isLegacy whether to parse as earlier versions do. Set if a member may be running such a version, or was running
 * one when the command was logged
 * @throws CommandRejectedError
 */
export function parseCommand(input: unknown, settings: StoreSettings, isLegacy = false): Request {
  const { maxRequestBytes = defaultSettings.maxRequestBytes, maxTxnOps = defaultSettings.maxTxnOps } =
    settings;
  const request = parseRequest(parseObject(input, 'The command'), isLegacy, maxTxnOps);
  // A low limit must not block the `note` (metadata write) command that raises the limit.
  const limit = request.type === 'note' ? defaultSettings.maxRequestBytes : maxRequestBytes;
  if (requestBytes(request) <= limit) return request;
  throw new RequestTooLargeError('too-large', `a request may have ${limit} bytes: send less at a time.`);
}

function parseRequest(command: Fields, isLegacy: boolean, maxTxnOps: number): Request {
  const type = isLegacy && v2Commands.has(command['type']) ? undefined : command['type'];
  const optional = <T>(
    name: string,
    read: (fields: Fields, name: string, path: string) => T,
  ): T | undefined => (command[name] == null ? undefined : read(command, name, ''));
  switch (type) {
    case 'txn':
    case 'put':
    case 'delete': {
      const entries = { count: 0, max: Math.max(maxNestedEntries, 4 * maxTxnOps) };
      return parseOperation(command, '', { isLegacy, maxOps: maxTxnOps, depth: 0, entries });
    }
    case 'compact':
      return { type, revision: parseUnsigned(command, 'revision', '') };
    case 'quota': {
      const mode = (['managed', 'auto'] as const).find((known) => known === command['mode']);
      return {
        type,
        bytes: optional('bytes', parseUnsigned),
        history: optional('history', parseUnsigned),
        mode,
        dropPrevious: command['dropPrevious'] === true,
      };
    }
    case 'grant': {
      const ttl = parseUnsigned(command, 'ttl', '');
      if (ttl > maxTtlMs) throw badRequest('ttl', `may be ${maxTtlMs} at most`);
      return { type, id: parseLeaseId(command, 'id', ''), ttl };
    }
    case 'renew':
    case 'revoke':
      return { type, id: parseLeaseId(command, 'id', '') };
    case 'note':
      return { type, name: parseString(command, 'name'), text: optional('text', parseString) };
    default:
      throw badRequest('type', 'is no command of the store');
  }
}

/** The nesting context of an operation. */
interface Nesting {
  readonly isLegacy: boolean;
  /** The maximum length of each list (`compare`, `success`, `failure`) of a transaction at this depth. */
  readonly maxOps: number;
  readonly depth: number;
  /** The total length of all lists so far, and its limit. */
  readonly entries: { count: number; readonly max: number };
}

function parseTransaction(
  command: Fields,
  path: string,
  { isLegacy, maxOps, depth, entries }: Nesting,
): Transaction {
  if (depth >= maxTxnDepth || entries.count > entries.max) {
    const message = `transactions may be ${maxTxnDepth} deep, and have ${entries.max} entries in all.`;
    throw new CommandRejectedError('too-many-operations', message);
  }
  const parseList = (name: string): readonly unknown[] => {
    const list = command[name] ?? [];
    if (!Array.isArray(list)) throw badRequest(path + name, 'is no list');
    if (list.length <= maxOps) return list;
    throw new CommandRejectedError('too-many-operations', `${path}${name} may have ${maxOps} entries.`);
  };
  // As in etcd, the longest list of a transaction counts against the limit of its nested transactions.
  const lengths = ['compare', 'success', 'failure'].map((name) => [command[name] ?? []].flat().length);
  const inner = { isLegacy, maxOps: maxOps - Math.max(...lengths), depth: depth + 1, entries };
  entries.count += lengths.reduce((sum, length) => sum + length);
  const compare = parseList('compare').map((entry, i) =>
    parseCondition(entry, `${path}compare[${i}]`, isLegacy),
  );
  const [success, failure] = (['success', 'failure'] as const).map((branch) => {
    const operations = parseList(branch).map((entry, i) =>
      parseOperation(parseObject(entry, `${path}${branch}[${i}]`), `${path}${branch}[${i}].`, inner),
    );
    if (depth === 0) collectWrites(operations);
    return operations;
  }) as [Operation[], Operation[]];
  return { type: 'txn', compare, success, failure };
}

/**
 * Returns the keys that operations may put, and the intervals that they may delete.
 *
 * @throws CommandRejectedError if one execution may write a key twice, because a revision cannot order two writes of a key
 */
function collectWrites(operations: readonly Operation[]): {
  readonly put: Set<string>;
  readonly deleted: KeyInterval[];
} {
  const put = new Set<string>();
  // Single keys are looked up in a set: comparing all pairs is too slow for thousands of operations.
  const deletedKeys = new Set<string>();
  const deletedRanges: KeyInterval[] = [];
  const isDeleted = (key: string): boolean =>
    deletedKeys.has(key) || deletedRanges.some((interval) => isWithin(interval, key));
  const hasPut = (interval: KeyInterval): boolean =>
    interval.to === undefined ? put.has(interval.from) : [...put].some((key) => isWithin(interval, key));
  for (const operation of operations) {
    const keys = operation.type === 'put' ? [operation.key] : [];
    const intervals = operation.type === 'delete' ? [operation.interval] : [];
    // Only one branch of a nested transaction runs, so both may write the same key.
    for (const branch of operation.type === 'txn' ? [operation.success, operation.failure] : []) {
      const inner = collectWrites(branch);
      for (const key of inner.put) keys.push(key);
      for (const interval of inner.deleted) intervals.push(interval);
    }
    const isDuplicate = keys.some((key) => put.has(key) || isDeleted(key)) || intervals.some(hasPut);
    if (isDuplicate)
      throw new CommandRejectedError('duplicate-key', 'a transaction may write each key once.');
    for (const key of keys) put.add(key);
    for (const interval of intervals) {
      if (interval.to === undefined) deletedKeys.add(interval.from);
      else deletedRanges.push(interval);
    }
  }
  return { put, deleted: [...Array.from(deletedKeys, (from) => ({ from })), ...deletedRanges] };
}

function parseOperation(fields: Fields, path: string, nesting: Nesting): Operation {
  const { type, value, lease } = fields;
  const { isLegacy, depth } = nesting;
  if (type === 'put') {
    const isSession = isLegacy || typeof lease !== 'string';
    return {
      type,
      key: parseKey(fields, path),
      value: value === 'keep' && !isLegacy ? undefined : parseBytes(fields, 'value', path),
      lease: isSession
        ? parseUnsigned(fields, 'lease', path)
        : lease === 'keep'
          ? lease
          : parseLeaseId(fields, 'lease', path),
      prevKv: parseBoolean(fields, 'prevKv', path),
    };
  }
  if (type === 'delete')
    return { type, interval: parseInterval(fields, path), prevKv: parseBoolean(fields, 'prevKv', path) };
  if (type === 'range' || (type === 'filtered-range' && !isLegacy)) return parseRange(fields, path);
  if (type === 'txn' && (depth === 0 || !isLegacy)) return parseTransaction(fields, path, nesting);
  throw badRequest(
    `${path}type`,
    isLegacy ? 'is none of put, delete and range' : 'is none of put, delete, range and txn',
  );
}

const boundNames = [
  ['minModRevision', 'mod', 1],
  ['maxModRevision', 'mod', -1],
  ['minCreateRevision', 'create', 1],
  ['maxCreateRevision', 'create', -1],
] as const;

export function parseRange(fields: Fields, path = ''): Range {
  return {
    type: 'range',
    interval: parseInterval(fields, path),
    revision: parseUnsigned(fields, 'revision', path),
    limit: parseUnsigned(fields, 'limit', path),
    keysOnly: parseBoolean(fields, 'keysOnly', path),
    countOnly: parseBoolean(fields, 'countOnly', path),
    sort: parseEnum(fields['sort'] ?? 'key', ['key', 'version', 'create', 'mod', 'value'], `${path}sort`),
    descending: parseBoolean(fields, 'descending', path),
    bounds: fields['type'] === 'range' ? [] : parseBounds(fields, path),
  };
}

function parseBounds(fields: Fields, path: string): readonly Bound[] {
  return boundNames
    .map(([name, field, sign]) => ({ field, sign, revision: parseSigned(fields, name, path) }))
    .filter(({ revision }) => revision !== 0);
}

function parseCondition(input: unknown, path: string, isLegacy: boolean): Condition {
  const fields = parseObject(input, path);
  const target = parseEnum(
    fields['target'],
    ['value', 'version', 'create', 'mod', 'lease'] as const,
    `${path}.target`,
  );
  const interval = parseInterval(fields, `${path}.`);
  const result = parseEnum(fields['result'], ['=', '!=', '<', '>'] as const, `${path}.result`);
  if (target === 'lease' && typeof fields['value'] === 'string' && !isLegacy)
    return {
      interval,
      target,
      result,
      value: fields['value'] === '0' ? 0n : BigInt(parseLeaseId(fields, 'value', `${path}.`)),
    };
  const read = target === 'value' ? parseBytes : isLegacy ? parseUnsigned : parseSigned;
  return { interval, target, result, value: read(fields, 'value', `${path}.`) };
}

function requestBytes(request: Request): number {
  if (request.type === 'txn') {
    const { compare, success, failure } = request;
    const operands = compare.flatMap(({ interval, value }) => [
      interval.from,
      interval.to ?? '',
      String(value),
    ]);
    return [...success, ...failure].reduce(
      (sum, entry) => sum + requestBytes(entry),
      operands.join('').length,
    );
  }
  if (request.type === 'put') return request.key.length + (request.value?.length ?? 0);
  if (request.type === 'note') return request.name.length + (request.text?.length ?? 0);
  return 'interval' in request ? request.interval.from.length + (request.interval.to?.length ?? 0) : 0;
}
