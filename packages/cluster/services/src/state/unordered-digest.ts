import { crc32 } from 'node:zlib';
import { mixWord } from './live-digest.js';

/** For more bytes than this, the call of the native checksum pays off. */
const maxInlineBytes = 128;

/** The read position. It is not passed around, because this runs for every command. */
let offset = 0;

/** Digests a value from `encodeData`, ignoring the order of keys. It does not decode the value, which would cost far more. */
export function unorderedDigest(encoded: Uint8Array): number {
  offset = 0;
  return addValue(0, encoded) >>> 0;
}

/** The tags are those of the MessagePack specification. */
function addValue(initial: number, bytes: Uint8Array): number {
  const tag = bytes[offset++] as number;
  const digest = mixWord(initial, tag + 1);
  if (tag < 0x80 || tag >= 0xe0) return digest;
  if (tag < 0x90) return addMap(digest, bytes, tag - 0x80);
  if (tag < 0xa0) return addArray(digest, bytes, tag - 0x90);
  if (tag < 0xc0) return addBytes(digest, bytes, tag - 0xa0);
  if (tag < 0xdc) return addBytes(digest, bytes, payloadLength(tag, bytes));
  return (tag < 0xde ? addArray : addMap)(digest, bytes, readLength(bytes, 2 << (tag & 1)));
}

function payloadLength(tag: number, bytes: Uint8Array): number {
  if (tag < 0xc4) return 0; // nil, bool
  if (tag < 0xc7) return readLength(bytes, 1 << (tag - 0xc4)); // bin
  if (tag < 0xca) return readLength(bytes, 1 << (tag - 0xc7)) + 1; // ext
  if (tag < 0xd4) return 1 << (tag & 3); // float, uint, int
  if (tag < 0xd9) return (1 << (tag - 0xd4)) + 1; // fixext
  return readLength(bytes, 1 << (tag - 0xd9)); // str
}

function readLength(bytes: Uint8Array, width: number): number {
  let length = 0;
  for (let i = 0; i < width; i += 1) length = (length << 8) | (bytes[offset++] as number);
  return length;
}

function addMap(digest: number, bytes: Uint8Array, size: number): number {
  let sum = size;
  for (let i = 0; i < size; i += 1) {
    const pair = addValue(addValue(0, bytes), bytes);
    // Without further mixing, the sum would often survive an exchange of two values.
    sum = (sum + mixWord(mixWord(pair, pair >>> 16), pair)) | 0;
  }
  return mixWord(digest, sum);
}

function addArray(initial: number, bytes: Uint8Array, length: number): number {
  let digest = mixWord(initial, length);
  for (let i = 0; i < length; i += 1) digest = addValue(digest, bytes);
  return digest;
}

function addBytes(initial: number, bytes: Uint8Array, length: number): number {
  const [start, end] = [offset, offset + length];
  offset = end;
  let digest = mixWord(initial, length);
  if (length > maxInlineBytes) return mixWord(digest, crc32(bytes.subarray(start, end)));
  for (let i = start; i < end; i += 1) digest = mixWord(digest, bytes[i] as number);
  return digest;
}
