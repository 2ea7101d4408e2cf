import { formatValue, type OptionKinds, optionProblem } from '@synod/runtime/internal';
import { ServiceError } from '../../protocol/errors.js';
import type { Bytes, KeyRange } from '../commands.js';
import { prefixEnd } from '../keys.js';

/** A key or a value. Strings are stored as UTF-8. */
export type Data = string | Uint8Array;

/**
 * One key, all keys with a prefix, or the keys from `from` up to but excluding `to`. As in etcd, `to` may be a single
 * zero byte, which means no upper bound; `prefixEnd` can return that.
 */
export type Keys = Data | { readonly prefix: Data } | { readonly from: Data; readonly to?: Data | undefined };

/**
 * @throws ServiceError for a string with a lone surrogate, because distinct strings could then encode to the same bytes
 */
export function toBytes(data: Data): Bytes {
  if (data instanceof Uint8Array) return data;
  if (typeof data !== 'string') throw typeMismatch(data, 'a string or a Uint8Array');
  if (!/\p{Cs}/u.test(data)) return Buffer.from(data);
  throw new ServiceError(
    'bad-request',
    `${JSON.stringify(data)} contains an unpaired surrogate. Pass binary data as a Uint8Array.`,
  );
}

/** Watches and paginated reads send their keys again later, when the caller may have reused its buffer. */
function copyKey(key: Data): Bytes {
  return key instanceof Uint8Array ? Buffer.from(key) : toBytes(key);
}

/** For JavaScript callers, whose arguments are not type-checked. */
function typeMismatch(value: unknown, expected: string): ServiceError {
  return new ServiceError('bad-request', `expected ${expected}, got ${formatValue(value)}.`);
}

/** As a key, the smallest key. As a range end, no upper bound. */
const zeroByte = Uint8Array.of(0);

function isRange(keys: unknown): boolean {
  return typeof keys === 'object' && keys !== null && ('prefix' in keys || 'from' in keys);
}

const emptyRange: KeyRange = { key: Uint8Array.of(1), rangeEnd: Uint8Array.of(1) };

/** @throws ServiceError if the argument is not a valid `Keys` */
export function toKeyRange(keys: Keys): KeyRange {
  if (typeof keys === 'string' || keys instanceof Uint8Array) return { key: copyKey(keys) };
  if (!isRange(keys)) throw typeMismatch(keys, 'a key, { prefix } or { from, to }');
  if ('prefix' in keys) {
    checkFields(keys, { prefix: 'any' }, 'a prefix range');
    const key = copyKey(keys.prefix);
    return key.length === 0 ? { key: zeroByte, rangeEnd: zeroByte } : { key, rangeEnd: prefixEnd(key) };
  }
  checkFields(keys, { from: 'any', to: 'any' }, 'a range');
  const from = copyKey(keys.from);
  const to = keys.to === undefined ? zeroByte : copyKey(keys.to);
  // An empty range end would select the single key `from`.
  return to.length === 0 ? emptyRange : { key: from.length === 0 ? zeroByte : from, rangeEnd: to };
}

/**
 * Rejects unknown fields and values of the wrong type. A misspelt condition would otherwise become an unconditional
 * write.
 *
 * @param owner what the fields belong to, such as "put"
 * @throws ServiceError `bad-request`
 */
export function checkFields<Fields extends object>(
  fields: Fields | undefined,
  kinds: OptionKinds<Fields>,
  owner: string,
): void {
  const problem = optionProblem(fields, kinds, owner)?.message;
  if (problem !== undefined) throw new ServiceError('bad-request', problem);
}

/** Like `checkFields`, and returns a plain object. Spreading an instance of a class would drop its getters. */
export function readFields<Fields extends object>(
  fields: Fields,
  kinds: OptionKinds<Fields>,
  owner: string,
): Fields {
  checkFields(fields, kinds, owner);
  if (Object(fields).constructor === Object) return fields;
  const names = Object.keys(kinds).filter((name) => name in fields);
  return Object.fromEntries(names.map((name) => [name, fields[name as keyof Fields]])) as Fields;
}

/**
 * Rejects a name that is not a string, such as an unset variable.
 *
 * @throws ServiceError `bad-request`
 */
export function checkName(name: unknown, owner: string): void {
  if (typeof name !== 'string')
    throw new ServiceError('bad-request', `the name of ${owner} must be a string, got ${formatValue(name)}.`);
}
