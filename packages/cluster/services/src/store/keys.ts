import type { Bytes } from './commands.js';

/**
 * Keys and values are held as binary strings, with one character per byte. `<` orders them bytewise, and they take less
 * memory than arrays.
 */
export function toBinaryString(bytes: Bytes): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
}

export function fromBinaryString(text: string): Bytes {
  return Buffer.from(text, 'latin1');
}

/** The half-open key range [`from`, `to`), in binary strings. If `to` is absent, it contains only `from`. */
export interface KeyInterval {
  readonly from: string;
  readonly to?: string;
}

/** Sorts after every key, because its character code (256) is greater than any byte. */
const maxKeySentinel = '\u0100';

/** Converts etcd's key and range end. A `rangeEnd` of one zero byte means no upper bound. */
export function toInterval(key: string, rangeEnd: string): KeyInterval {
  if (rangeEnd === '') return { from: key };
  return { from: key, to: rangeEnd === '\0' ? maxKeySentinel : rangeEnd };
}

export function isWithin({ from, to }: KeyInterval, key: string): boolean {
  return to === undefined ? key === from : from <= key && key < to;
}

/**
 * The `rangeEnd` that selects all keys with the prefix `key`. To select all keys, do not call this function: use one
 * zero byte as both the key and the range end.
 */
export function prefixEnd(key: Bytes): Bytes {
  const last = key.findLastIndex((byte) => byte < 0xff);
  if (last < 0) return Uint8Array.of(0);
  const end = new Uint8Array(key.subarray(0, last + 1));
  end[last] = (end[last] as number) + 1;
  return end;
}
