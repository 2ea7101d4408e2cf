/**
 * Counts the elements of a MessagePack value, including nested ones, without allocating. It stops once the count
 * exceeds `max` or the input ends, so malicious input costs no more than valid input.
 */
export function countElements(bytes: Uint8Array, max: number): number {
  let count = 0;
  let expected = 1;
  for (let offset = 0; count < expected && expected <= max && offset < bytes.length; count += 1) {
    const { fixedBytes, lengthFieldBytes, elementsPerItem, fixedChildren } = formats[
      bytes[offset] as number
    ] as Format;
    const length = readUint(bytes, offset + 1, lengthFieldBytes);
    offset += fixedBytes + lengthFieldBytes + (elementsPerItem === 0 ? length : 0);
    expected += fixedChildren + elementsPerItem * length;
  }
  return expected;
}

/** The nesting limit. The encoder never nests more than 100 levels deep. */
const maxDepth = 128;

/** Bounds memory use: an object that is encoded in one or two bytes takes up to 200 bytes on the heap. */
const maxObjects = 2_000_000;

/** Whether an element that starts with this byte is a map, an array, a string, binary data or an extension. */
function isObject(first: number): boolean {
  return (
    (first >= 0x80 && first < 0xc0) || (first >= 0xc4 && first < 0xca) || (first >= 0xd4 && first < 0xe0)
  );
}

/**
 * Checks MessagePack from a client before it is decoded. The decoder allocates each array as soon as it reads the
 * length, so a few hundred bytes of forged lengths could exhaust the heap.
 *
 * @returns the reason to reject the input; undefined if it is safe to decode
 */
export function structureProblem(bytes: Uint8Array): string | undefined {
  const outer: number[] = [];
  let remaining = 1;
  let objects = 0;
  for (let offset = 0; offset < bytes.length;) {
    if (isObject(bytes[offset] as number)) objects += 1;
    if (objects > maxObjects) return `it has more than ${maxObjects} strings, arrays and objects`;
    const { fixedBytes, lengthFieldBytes, elementsPerItem, fixedChildren } = formats[
      bytes[offset] as number
    ] as Format;
    const length = readUint(bytes, offset + 1, lengthFieldBytes);
    offset += fixedBytes + lengthFieldBytes + (elementsPerItem === 0 ? length : 0);
    remaining -= 1;
    const children = fixedChildren + elementsPerItem * length;
    if (children > 0) {
      if (outer.push(remaining) > maxDepth) return `it is nested more than ${maxDepth} levels deep`;
      remaining = children;
    }
    while (remaining === 0) {
      if (outer.length === 0) return undefined;
      remaining = outer.pop() as number;
    }
  }
  return 'it is truncated';
}

/** The format of an element, as determined by its first byte. */
interface Format {
  /** The fixed number of bytes, excluding the length field. */
  readonly fixedBytes: number;
  /** The size of the length field. The field's value counts bytes if `elementsPerItem` is 0, and items otherwise. */
  readonly lengthFieldBytes: number;
  /** 1 for an array and 2 for a map, if the format has a length field; otherwise 0. */
  readonly elementsPerItem: number;
  /** The number of child elements, if the first byte encodes it. */
  readonly fixedChildren: number;
}

/** The encoded lengths of numbers and fixed-size extensions, whose first bytes are 0xca to 0xd8. */
const lengths = [5, 9, 2, 3, 5, 9, 2, 3, 5, 9, 3, 4, 6, 10, 18];

const formats: readonly Format[] = Array.from({ length: 256 }, (_, first) => formatOf(first));

function formatOf(first: number): Format {
  const format = { fixedBytes: 1, lengthFieldBytes: 0, elementsPerItem: 0, fixedChildren: 0 };
  if (first < 0x80 || first >= 0xe0) return format;
  if (first < 0x90) return { ...format, fixedChildren: 2 * (first - 0x80) };
  if (first < 0xa0) return { ...format, fixedChildren: first - 0x90 };
  if (first < 0xc0) return { ...format, fixedBytes: 1 + first - 0xa0 };
  if (first < 0xc4) return format;
  if (first < 0xc7) return { ...format, lengthFieldBytes: 2 ** (first - 0xc4) };
  if (first < 0xca) return { ...format, lengthFieldBytes: 2 ** (first - 0xc7), fixedBytes: 2 };
  if (first < 0xd9) return { ...format, fixedBytes: lengths[first - 0xca] ?? 1 };
  if (first < 0xdc) return { ...format, lengthFieldBytes: 2 ** (first - 0xd9) };
  if (first < 0xde) return { ...format, lengthFieldBytes: 2 ** (first - 0xdb), elementsPerItem: 1 };
  return { ...format, lengthFieldBytes: 2 ** (first - 0xdd), elementsPerItem: 2 };
}

/** Reads a big-endian unsigned integer. Missing bytes count as zero; the caller detects the truncation afterwards. */
function readUint(bytes: Uint8Array, offset: number, size: number): number {
  let number = 0;
  for (let i = 0; i < size; i += 1) number = number * 256 + (bytes[offset + i] ?? 0);
  return number;
}
