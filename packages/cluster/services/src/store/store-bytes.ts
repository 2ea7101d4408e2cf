import type { Bytes } from './commands.js';

/**
 * Keys and values are kept as texts with one character for each byte. `<` orders these as their bytes, and they take less
 * room than arrays.
 */
export function textOf(bytes: Bytes): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
}

export function bytesOf(text: string): Bytes {
  return Buffer.from(text, 'latin1');
}

/** The keys from `from` on that come before `to`; without `to`, the key `from` alone. */
export interface Span {
  readonly from: string;
  readonly to?: string;
}

/** It comes after all keys, because no byte has this number. */
const afterAll = '\u0100';

/** The span of a key, or of a range as etcd writes it: a `rangeEnd` of one zero byte stands for all keys from `key` on. */
export function spanOf(key: string, rangeEnd: string): Span {
  if (rangeEnd === '') return { from: key };
  return { from: key, to: rangeEnd === '\0' ? afterAll : rangeEnd };
}

export function isWithin({ from, to }: Span, key: string): boolean {
  return to === undefined ? key === from : from <= key && key < to;
}

/** The `rangeEnd` with which `key` stands for all keys that begin with it. To get all keys, give a key of one zero byte. */
export function prefixEnd(key: Bytes): Bytes {
  const last = key.findLastIndex((byte) => byte < 0xff);
  if (last < 0) return Uint8Array.of(0);
  const end = new Uint8Array(key.subarray(0, last + 1));
  end[last] = (end[last] as number) + 1;
  return end;
}
