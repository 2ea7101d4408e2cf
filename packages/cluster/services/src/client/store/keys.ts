import { type Kinds, shown, wrongOption } from '@synod/runtime/internal';
import { ServiceError } from '../../service-errors.js';
import type { Bytes, KeyRange } from '../../store/commands.js';
import { prefixEnd } from '../../store/store-bytes.js';

/** Keys and values may be given as text, which is stored as UTF-8. */
export type Data = string | Uint8Array;

/**
 * One key; all keys that begin with a prefix; or those from one on, up to another (excluded) if there is one. As in etcd, `to` may
 * be one zero byte, which stands for the end of all keys: `prefixEnd` returns it.
 */
export type Keys = Data | { readonly prefix: Data } | { readonly from: Data; readonly to?: Data | undefined };

/** @throws ServiceError for a text that UTF-8 cannot hold: two such texts would become the same bytes */
export function bytesOf(data: Data): Bytes {
  if (data instanceof Uint8Array) return data;
  if (typeof data !== 'string') throw noData(data, 'a text or a Uint8Array');
  if (!/\p{Cs}/u.test(data)) return Buffer.from(data);
  throw new ServiceError(
    'bad-request',
    `${JSON.stringify(data)} is no text: it has half a character. Give bytes.`,
  );
}

/** The error for programs without types, which find out here. */
function noData(given: unknown, wanted: string): ServiceError {
  return new ServiceError('bad-request', `${shown(given)} is not ${wanted}.`);
}

/** The bytes that stand for the beginning and the end of all keys. */
const zero = Uint8Array.of(0);

function isRange(keys: unknown): boolean {
  return typeof keys === 'object' && keys !== null && ('prefix' in keys || 'from' in keys);
}

/** No key is in it. */
const nothing: KeyRange = { key: Uint8Array.of(1), rangeEnd: Uint8Array.of(1) };

/** @throws ServiceError for anything else than keys */
export function rangeOf(keys: Keys): KeyRange {
  if (typeof keys === 'string' || keys instanceof Uint8Array) return { key: bytesOf(keys) };
  if (!isRange(keys)) throw noData(keys, 'a key, { prefix } or { from, to }');
  if ('prefix' in keys) {
    checkFields(keys, { prefix: 'any' }, 'a range with a prefix');
    const key = bytesOf(keys.prefix);
    return key.length === 0 ? { key: zero, rangeEnd: zero } : { key, rangeEnd: prefixEnd(key) };
  }
  checkFields(keys, { from: 'any', to: 'any' }, 'a range');
  const from = bytesOf(keys.from);
  const to = keys.to === undefined ? zero : bytesOf(keys.to);
  // An empty end would stand for the key `from` alone.
  return to.length === 0 ? nothing : { key: from.length === 0 ? zero : from, rangeEnd: to };
}

/**
 * Refuses what nobody would read, and a value of another kind: a misspelt condition would be a write without one.
 *
 * @param of names what has the fields, such as "put"
 * @throws ServiceError `bad-request`
 */
export function checkFields<Fields extends object>(
  given: Fields | undefined,
  kinds: Kinds<Fields>,
  of: string,
): void {
  const problem = wrongOption(given, kinds, of);
  if (problem !== undefined) throw new ServiceError('bad-request', problem);
}

/**
 * Refuses what is no text in the place of a name: a variable that nobody has set, for example.
 *
 * @throws ServiceError `bad-request`
 */
export function checkName(name: unknown, of: string): void {
  if (typeof name !== 'string')
    throw new ServiceError('bad-request', `the name of ${of} must be a text, and is ${shown(name)}.`);
}
