import { crc32c } from './crc32c.js';

/**
 * The size of a frame header: the payload length, the payload checksum, and a checksum of those two, each a
 * little-endian uint32.
 */
export const frameHeaderLength: number = 12;

/** The maximum payload size, in bytes. */
const maxPayloadBytes: number = 16 * 1024 * 1024;

const lineFeed = 10;

/** Frames a payload: header, payload, line feed. */
export function frame(payload: Uint8Array): Uint8Array {
  const { length } = payload;
  const bytes = new Uint8Array(frameHeaderLength + length + 1);
  bytes.set(payload, frameHeaderLength);
  frameInPlace(bytes, 0, length);
  return bytes;
}

/**
 * Frames a payload in place, so that a writer can reuse its buffer. The payload must have `frameHeaderLength` free
 * bytes before it and one after it.
 *
 * @param offset the start of the frame
 * @returns the offset after the frame
 * @throws RangeError if the payload is empty or larger than `maxPayloadBytes`
 */
export function frameInPlace(bytes: Uint8Array, offset: number, length: number): number {
  if (length === 0 || length > maxPayloadBytes) {
    throw new RangeError(`expected a record of 1 to ${maxPayloadBytes} bytes, got ${length}`);
  }
  const begin = offset + frameHeaderLength;
  const end = begin + length;
  const header = new DataView(bytes.buffer, bytes.byteOffset + offset, frameHeaderLength);
  header.setUint32(0, length, true);
  header.setUint32(4, crc32c(bytes, begin, end), true);
  header.setUint32(8, crc32c(bytes, offset, offset + 8), true);
  bytes[end] = lineFeed;
  return end + 1;
}

/** The result of reading a frame at an offset. */
export type FrameResult =
  /** `ended`: the line feed is present. `next`: the offset of the next frame. */
  | { readonly type: 'frame'; readonly payload: Uint8Array; readonly ended: boolean; readonly next: number }
  /** A torn write: the start of a frame that a crash cut short, possibly followed by zeros. */
  | { readonly type: 'torn' }
  | { readonly type: 'damaged'; readonly reason: string };

/**
 * Reads a frame, and distinguishes intact, torn and corrupt (`damaged`) frames. A frame counts as torn only if no
 * single corrupt byte could explain it: with one bad byte in the header or payload, the line feed would still be
 * present. Payloads may therefore contain any bytes, including zeros.
 *
 * @param contentLength the length of `bytes` without trailing zeros
 */
export function frameAt(bytes: Uint8Array, contentLength: number, offset: number): FrameResult {
  const begin = offset + frameHeaderLength;
  if (bytes.length < begin) return { type: 'torn' };
  if (readUint32(bytes, offset + 8) !== crc32c(bytes, offset, offset + 8)) {
    return contentLength <= begin ? { type: 'torn' } : corrupt('record header checksum mismatch');
  }
  const length = readUint32(bytes, offset);
  if (length === 0 || length > maxPayloadBytes) return corrupt(`invalid record length ${length}`);
  const end = begin + length;
  if (bytes.length < end) return { type: 'torn' };
  if (readUint32(bytes, offset + 4) !== crc32c(bytes, begin, end)) {
    return contentLength < end ? { type: 'torn' } : corrupt('record checksum mismatch');
  }
  const hasLineFeed = bytes[end] === lineFeed;
  // An intact payload is accepted, even if a crash lost the final line feed of the file.
  if (hasLineFeed || contentLength <= end) {
    return { type: 'frame', payload: bytes.subarray(begin, end), ended: hasLineFeed, next: end + 1 };
  }
  return corrupt('a record does not end with a line feed');
}

function readUint32(bytes: Uint8Array, offset: number): number {
  const [a = 0, b = 0, c = 0, d = 0] = [
    bytes[offset],
    bytes[offset + 1],
    bytes[offset + 2],
    bytes[offset + 3],
  ];
  return (a | (b << 8) | (c << 16) | (d << 24)) >>> 0;
}

function corrupt(reason: string): FrameResult {
  return { type: 'damaged', reason };
}

/** The length of `bytes` without trailing zeros. */
export function lengthWithoutTrailingZeros(bytes: Uint8Array): number {
  let length = bytes.length;
  while (length > 0 && bytes[length - 1] === 0) length -= 1;
  return length;
}
