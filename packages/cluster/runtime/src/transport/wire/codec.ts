import { Decoder, Encoder } from '@msgpack/msgpack';
import { readFrame } from './read-frame.js';
import { Malformed } from './shape.js';
import type { Decoded, Frame } from './wire-frame.js';

/** The number of bytes that hold the length of a frame: an unsigned number, the highest byte first. */
export const headerLength = 4;

/** A frame has room for the largest vector clock that is allowed, and for the fields around it. */
const mostKeys = 1100;

/** The frame itself, and a name and a value for each field. */
const mostElements = 1 + 2 * mostKeys;

/** The first byte of a frame that is not MessagePack, but bytes of another protocol. MessagePack never uses it. */
const bytesMark = 0xc1;

const encoder = new Encoder({ ignoreUndefined: true });

/** The bytes of a frame, after its length. */
export function encodeFrame(frame: Frame): Buffer {
  if (frame.type === 'bytes') return encodeBytes(frame.bytes);
  const body = encoder.encodeSharedRef(frame);
  const bytes = Buffer.allocUnsafe(headerLength + body.length);
  bytes.writeUInt32BE(body.length);
  bytes.set(body, headerLength);
  return bytes;
}

function encodeBytes(content: Uint8Array): Buffer {
  const bytes = Buffer.allocUnsafe(headerLength + 1 + content.length);
  bytes.writeUInt32BE(1 + content.length);
  bytes[headerLength] = bytesMark;
  bytes.set(content, headerLength + 1);
  return bytes;
}

const decoder = new Decoder({
  // Read texts as bytes: msgpack's own decoder accepts invalid UTF-8, and drops a byte-order mark.
  rawStrings: true,
  // No frame has arrays, and msgpack would make room for one as soon as it reads its length.
  maxArrayLength: 0,
  maxExtLength: 0,
  maxMapLength: mostKeys,
  mapKeyConverter: (key) => {
    if (typeof key !== 'string') throw new Malformed('a field has no name');
    return key;
  },
});

/**
 * Reads a frame from its bytes, without the length. It never throws. Elements are counted first, because
 * msgpack makes room for each of them before this code sees any: in a hostile frame, maps can even be names
 * of fields in other maps.
 */
export function decodeFrame(bytes: Uint8Array): Decoded {
  if (bytes[0] === bytesMark) return { type: 'bytes', bytes: bytes.subarray(1) };
  if (countElements(bytes, mostElements) > mostElements) {
    return { type: 'malformed', problem: 'there are too many fields' };
  }
  let value: unknown;
  try {
    value = decoder.decode(bytes);
  } catch (error) {
    // Whatever msgpack throws, the bytes are the reason. None of its messages quotes them.
    const why = error instanceof Error ? error.message : String(error);
    return { type: 'malformed', problem: `it is not msgpack as it is used here: ${why}` };
  }
  return readFrame(value);
}

/**
 * Counts the elements of MessagePack, including those in maps and arrays, without making any values. It stops
 * if there are more than `most`, or if bytes are missing, so hostile bytes cost no more than others.
 */
export function countElements(bytes: Uint8Array, most: number): number {
  let count = 0;
  let expected = 1;
  for (let at = 0; count < expected && expected <= most && at < bytes.length; count += 1) {
    const { length, size, each, within } = forms[bytes[at] as number] as Form;
    const number = numberAt(bytes, at + 1, size);
    at += length + size + (each === 0 ? number : 0);
    expected += within + each * number;
  }
  return expected;
}

/** The encoder stops at 100 levels. */
const maxDepth = 128;

/** An object of one or two bytes takes up to 200 on the heap. */
const maxObjects = 2_000_000;

/** Whether an element that starts with this byte is a map, an array, a string, binary data or an extension. */
function isObject(first: number): boolean {
  return (
    (first >= 0x80 && first < 0xc0) || (first >= 0xc4 && first < 0xca) || (first >= 0xd4 && first < 0xe0)
  );
}

/**
 * Checks MessagePack from a client before it is decoded. The decoder allocates each array as soon as it reads the
 * length, so a few hundred bytes of false lengths could exhaust the heap.
 *
 * @returns the reason to refuse it; undefined if it is safe to decode
 */
export function structureProblem(bytes: Uint8Array): string | undefined {
  const outer: number[] = [];
  let left = 1;
  let objects = 0;
  for (let at = 0; at < bytes.length; ) {
    if (isObject(bytes[at] as number)) objects += 1;
    if (objects > maxObjects) return `it has more than ${maxObjects} strings, arrays and objects`;
    const { length, size, each, within } = forms[bytes[at] as number] as Form;
    const number = numberAt(bytes, at + 1, size);
    at += length + size + (each === 0 ? number : 0);
    left -= 1;
    const children = within + each * number;
    if (children > 0) {
      if (outer.push(left) > maxDepth) return `it is nested more than ${maxDepth} levels deep`;
      left = children;
    }
    while (left === 0) {
      if (outer.length === 0) return undefined;
      left = outer.pop() as number;
    }
  }
  return 'it is truncated';
}

/** The form of an element, as its first byte tells it. */
interface Form {
  /** The fixed number of bytes, without those of `size`. */
  readonly length: number;
  /** The number of bytes that hold the element's length, in bytes or in `each` elements. */
  readonly size: number;
  readonly each: number;
  /** The number of elements within, if the first byte tells it. */
  readonly within: number;
}

/** The lengths of numbers, and of extensions with a fixed length: CA to D8. */
const lengths = [5, 9, 2, 3, 5, 9, 2, 3, 5, 9, 3, 4, 6, 10, 18];

const forms: readonly Form[] = Array.from({ length: 256 }, (_, first) => formOf(first));

function formOf(first: number): Form {
  const form = { length: 1, size: 0, each: 0, within: 0 };
  if (first < 0x80 || first >= 0xe0) return form;
  if (first < 0x90) return { ...form, within: 2 * (first - 0x80) };
  if (first < 0xa0) return { ...form, within: first - 0x90 };
  if (first < 0xc0) return { ...form, length: 1 + first - 0xa0 };
  if (first < 0xc4) return form;
  if (first < 0xc7) return { ...form, size: 2 ** (first - 0xc4) };
  if (first < 0xca) return { ...form, size: 2 ** (first - 0xc7), length: 2 };
  if (first < 0xd9) return { ...form, length: lengths[first - 0xca] ?? 1 };
  if (first < 0xdc) return { ...form, size: 2 ** (first - 0xd9) };
  if (first < 0xde) return { ...form, size: 2 ** (first - 0xdb), each: 1 };
  return { ...form, size: 2 ** (first - 0xdd), each: 2 };
}

/**
 * Reads a number, the highest byte first. Missing bytes count as zero: the caller notices them when it reads
 * on.
 */
function numberAt(bytes: Uint8Array, at: number, size: number): number {
  let number = 0;
  for (let i = 0; i < size; i += 1) number = number * 256 + (bytes[at + i] ?? 0);
  return number;
}
