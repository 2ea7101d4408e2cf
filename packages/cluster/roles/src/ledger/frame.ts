/**
 * The bytes before a payload: its length, its checksum, and the checksum of these two; each 4 bytes, the
 * lowest first.
 */
export const frameHeaderLength: number = 12;

/** The longest payload, in bytes. */
export const longestPayload: number = 16 * 1024 * 1024;

const lineFeed = 10;

/** Puts a payload between its header and a line feed. */
export function frame(payload: Uint8Array): Uint8Array {
  const { length } = payload;
  const bytes = new Uint8Array(frameHeaderLength + length + 1);
  bytes.set(payload, frameHeaderLength);
  frameWithin(bytes, 0, length);
  return bytes;
}

/**
 * The same for a payload that stands in its place already, with `frameHeaderLength` bytes before it and one behind it. So
 * whoever writes much can use the same memory again.
 *
 * @param at the place where the frame begins
 * @returns the place behind the frame
 */
export function frameWithin(bytes: Uint8Array, at: number, length: number): number {
  if (length === 0 || length > longestPayload) {
    throw new RangeError(`an entry of ${length} bytes; at most ${longestPayload} go into a ledger`);
  }
  const begin = at + frameHeaderLength;
  const end = begin + length;
  const header = new DataView(bytes.buffer, bytes.byteOffset + at, frameHeaderLength);
  header.setUint32(0, length, true);
  header.setUint32(4, crc32c(bytes, begin, end), true);
  header.setUint32(8, crc32c(bytes, at, at + 8), true);
  bytes[end] = lineFeed;
  return end + 1;
}

/** The result of looking for a frame at some place. */
export type FoundFrame =
  /** `ended`: the line feed is there. `next`: the place where the next frame begins. */
  | { readonly type: 'frame'; readonly payload: Uint8Array; readonly ended: boolean; readonly next: number }
  /** The beginning of a frame that a crash has cut short, perhaps with zeros after it. */
  | { readonly type: 'torn' }
  | { readonly type: 'damaged'; readonly reason: string };

/**
 * Tells a whole frame, a torn one and a damaged one apart. A frame is torn only if no single wrong byte can
 * explain it: if one byte of its header or of its payload is wrong, the line feed is still there. So payloads
 * may hold any bytes, zeros too.
 *
 * @param written the length of `bytes` without the zeros at its end
 */
export function frameAt(bytes: Uint8Array, written: number, at: number): FoundFrame {
  const begin = at + frameHeaderLength;
  if (bytes.length < begin) return { type: 'torn' };
  if (uint32(bytes, at + 8) !== crc32c(bytes, at, at + 8)) {
    return written <= begin ? { type: 'torn' } : damaged('the header of a record has a wrong checksum');
  }
  const length = uint32(bytes, at);
  if (length === 0 || length > longestPayload) return damaged(`a record announces ${length} bytes`);
  const end = begin + length;
  if (bytes.length < end) return { type: 'torn' };
  if (uint32(bytes, at + 4) !== crc32c(bytes, begin, end)) {
    return written < end ? { type: 'torn' } : damaged('a record has a wrong checksum');
  }
  const ended = bytes[end] === lineFeed;
  // The payload is there and right: it counts, even if a crash took the line feed at the end of the file.
  if (ended || written <= end) {
    return { type: 'frame', payload: bytes.subarray(begin, end), ended, next: end + 1 };
  }
  return damaged('a record does not end with a line feed');
}

function uint32(bytes: Uint8Array, at: number): number {
  const [a = 0, b = 0, c = 0, d = 0] = [bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]];
  return (a | (b << 8) | (c << 16) | (d << 24)) >>> 0;
}

function damaged(reason: string): FoundFrame {
  return { type: 'damaged', reason };
}

/** The length of `bytes` without the zeros at its end. */
export function writtenLength(bytes: Uint8Array): number {
  let length = bytes.length;
  while (length > 0 && bytes[length - 1] === 0) length -= 1;
  return length;
}

/**
 * The remainder that each byte leaves, for the polynomial 1EDC6F41 with its bits reversed. After the first 256 stand those
 * that it leaves with one zero behind it, then with two, and so on.
 */
const table: Int32Array = new Int32Array(8 * 256);
for (let byte = 0; byte < 256; byte += 1) {
  let remainder = byte;
  for (let bit = 0; bit < 8; bit += 1) {
    remainder = (remainder & 1) === 1 ? (remainder >>> 1) ^ 0x82f63b78 : remainder >>> 1;
  }
  table[byte] = remainder;
}
for (let at = 256; at < table.length; at += 1) {
  const before = table[at - 256] as number;
  table[at] = (before >>> 8) ^ (table[before & 0xff] as number);
}

/** From so many bytes on, it is worth while to take eight at a time. */
const long = 1024;

/**
 * The checksum CRC-32C (Castagnoli), as in RFC 3720, appendix B.4. It detects every change within 32
 * neighbouring bits, and so every damaged byte.
 *
 * @param begin the start of the part to sum, up to `end` (default: all)
 * @returns an unsigned 32-bit integer
 */
export function crc32c(bytes: Uint8Array, begin = 0, end: number = bytes.length): number {
  let remainder = -1;
  let at = begin;
  if (end - begin >= long) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    for (; at + 8 <= end; at += 8) remainder = sumEight(view, at, remainder);
  }
  // This loop takes half the time of `for … of`.
  for (; at < end; at += 1) {
    remainder = (remainder >>> 8) ^ (table[(remainder ^ (bytes[at] as number)) & 0xff] as number);
  }
  return ~remainder >>> 0;
}

/** Each byte leaves its remainder with the zeros that stand for those behind it: together, they are that of all eight. */
function sumEight(view: DataView, at: number, remainder: number): number {
  const first = remainder ^ view.getInt32(at, true);
  const second = view.getInt32(at + 4, true);
  return (
    (table[0x700 | (first & 0xff)] as number) ^
    (table[0x600 | ((first >>> 8) & 0xff)] as number) ^
    (table[0x500 | ((first >>> 16) & 0xff)] as number) ^
    (table[0x400 | (first >>> 24)] as number) ^
    (table[0x300 | (second & 0xff)] as number) ^
    (table[0x200 | ((second >>> 8) & 0xff)] as number) ^
    (table[0x100 | ((second >>> 16) & 0xff)] as number) ^
    (table[second >>> 24] as number)
  );
}
