import { deserialize } from 'node:v8';
import { crc32 } from 'node:zlib';
import { addSerializedValue } from '../state/v8-digest.js';

/** A summary of the application's part of a snapshot, by which two snapshots are compared. */
export interface Image {
  readonly size: number;
  readonly digest: number;
  /** A digest that ignores the order of the bytes, and so that of keys and elements. */
  readonly unordered: number;
  /** How often each byte value occurs. */
  readonly histogram: Float64Array;
  /** Undefined for a large snapshot. */
  readonly bytes: Buffer | undefined;
}

/** Decoding blocks the event loop, and takes several times this much memory. */
const maxKeptBytes = 16_777_216;

export async function imageOf(chunks: AsyncIterable<Uint8Array | string>): Promise<Image> {
  const histogram = new Float64Array(256);
  let kept: Buffer[] | undefined = [];
  let [size, digest] = [0, 0];
  for await (const chunk of chunks) {
    // `crc32` can return 0 for an empty buffer, whatever the initial value.
    if (chunk.length === 0) continue;
    const bytes = Buffer.from(chunk);
    size += bytes.length;
    digest = crc32(bytes, digest);
    countBytes(bytes, histogram);
    if (size > maxKeptBytes) kept = undefined;
    kept?.push(bytes);
  }
  const bytes = kept && Buffer.concat(kept);
  const byValue = bytes && addSerializedValue(0, bytes);
  return { size, digest: byValue ?? digest, unordered: byValue ?? crc32(histogram.join()), histogram, bytes };
}

function countBytes(bytes: Uint8Array, histogram: Float64Array): void {
  for (let i = 0; i < bytes.length; i += 1) (histogram[bytes[i] as number] as number) += 1;
}

export function isSame(a: Image | undefined, b: Image | undefined): boolean {
  return a !== undefined && a.digest === b?.digest && a.unordered === b.unordered;
}

/** How many bytes of `stored` have no counterpart anywhere in `other`. */
function missingBytes(stored: Image, other: Image): number {
  return stored.histogram.reduce((sum, count, i) => sum + Math.max(0, count - (other.histogram[i] ?? 0)), 0);
}

/** The value of a snapshot in JSON, JSON Lines or V8's format, and otherwise undefined. */
function decode({ bytes }: Image): unknown {
  if (bytes === undefined) return undefined;
  const lines = (): unknown =>
    bytes
      .toString()
      .split('\n')
      .flatMap((line) => (line === '' ? [] : [JSON.parse(line) as unknown]));
  const serialized = (): unknown =>
    addSerializedValue(0, bytes) === undefined ? undefined : deserialize(bytes);
  for (const parse of [(): unknown => JSON.parse(bytes.toString()), lines, serialized]) {
    try {
      return parse();
    } catch {
      // Try the next format.
    }
  }
  return undefined;
}

/** These describe the snapshot, not the state. */
const formatKey = /^_*(?:v|.*version|format|schema|type|kind)$/i;

/** How often each key occurs in a decoded snapshot, and each value other than zeros, empty strings and the like. */
interface Content {
  readonly keys: Map<string, number>;
  readonly values: Map<string, number>;
}

const contents = new WeakMap<Image, Content | undefined>();

function contentOf(image: Image): Content | undefined {
  if (!contents.has(image)) contents.set(image, countContent(decode(image)));
  return contents.get(image);
}

function increment(counts: Map<string, number>, text: string): void {
  counts.set(text, (counts.get(text) ?? 0) + 1);
}

function countContent(root: unknown): Content | undefined {
  if (root === undefined) return undefined;
  const content: Content = { keys: new Map(), values: new Map() };
  // Iteration visits what is added meanwhile, and a cycle only once.
  const objects = new Set<object>();
  const add = (value: unknown): void => {
    if (typeof value === 'object' && value !== null) objects.add(value);
    else if (Boolean(value) && value !== '0') increment(content.values, String(value));
  };
  add(root);
  for (const object of objects) {
    const parts = partsOf(object);
    if (Array.isArray(parts)) for (const part of parts) add(part);
    else
      for (const [key, part] of Object.entries(parts)) {
        increment(content.keys, key);
        if (object !== root || !formatKey.test(key)) add(part);
      }
  }
  return content;
}

/** How many values of `stored` are not in `other`, not even as keys. Undefined if a format is opaque. */
function missingValues(stored: Image, other: Image): number | undefined {
  const [before, after] = [contentOf(stored), contentOf(other)];
  if (before === undefined || after === undefined) return undefined;
  let missing = 0;
  for (const [value, count] of before.values) {
    const asKey = Math.max(0, (after.keys.get(value) ?? 0) - (before.keys.get(value) ?? 0));
    missing += Math.max(0, count - (after.values.get(value) ?? 0) - asKey);
  }
  return missing;
}

/** Whether something of `stored` may be missing from `other`. */
export function mayLoseData(stored: Image, other: Image): boolean {
  const hasFewerKeys = (contentOf(other)?.keys.size ?? 0) < (contentOf(stored)?.keys.size ?? 0);
  return hasFewerKeys || (missingValues(stored, other) ?? missingBytes(stored, other)) > 0;
}

/** Whether `a` has more of `stored` than `b` has. */
export function preservesMore(stored: Image, a: Image, b: Image): boolean {
  const [inA, inB] = [missingValues(stored, a), missingValues(stored, b)];
  return inA === undefined || inB === undefined
    ? missingBytes(stored, a) < missingBytes(stored, b)
    : inA < inB;
}

/** Whether values of `stored` are gone from `restored`, with no new ones into which they may have been converted. */
export function dropsValues(stored: Image, restored: Image): boolean {
  return (missingValues(stored, restored) ?? 0) > 0 && missingValues(restored, stored) === 0;
}

/** Whether something of `stored` is gone from `restored`, and at least as much is new. */
export function convertsValues(stored: Image, restored: Image): boolean {
  const lost = missingValues(stored, restored) ?? missingBytes(stored, restored);
  return lost > 0 && (missingValues(restored, stored) ?? missingBytes(restored, stored)) >= lost;
}

/** Whether `image` lacks a key that both of the others have. */
export function lacksCommonKey(image: Image | undefined, a: Image | undefined, b: Image): boolean {
  const [own, inA, inB] = [image, a, b].map((each) => each && contentOf(each)?.keys);
  return [...(inA?.keys() ?? [])].some((key) => inB?.has(key) === true && own?.has(key) === false);
}

export function hasValues(image: Image): boolean {
  return (contentOf(image)?.values.size ?? 0) > 0;
}

/** Two opaque formats may differ by this many bytes, plus a factor of two, in how they write an empty state. */
const emptyFormatSlack = 64;

/** Whether a snapshot with content has come back as the initial state. An empty state in an older format has no content. */
export function isEmptied(stored: Image, restored: Image, initial: Image | undefined): boolean {
  const after = contentOf(restored);
  const isBlank = after?.values.size === 0 && after.keys.size === 0;
  if (!isBlank && !isSame(restored, initial)) return false;
  const before = after && contentOf(stored);
  if (before !== undefined && after !== undefined) return before.values.size > after.values.size;
  return stored.size - (stored.histogram[0] ?? 0) > 2 * restored.size + emptyFormatSlack;
}

/** Whether `full` differs from `stored` only where that lacks a field, or has the `{}` that JSON makes of a Map or a Set. */
export function fillsGaps(stored: Image, full: Image): boolean {
  const visited = new Set<unknown>();
  const pairs: (readonly [unknown, unknown])[] = [[decode(stored), decode(full)]];
  if (pairs[0]?.includes(undefined) === true || full.size <= stored.size) return false;
  for (const [a, b] of pairs) {
    if (Object.is(a, b) || visited.has(a)) continue;
    if (Object(a) !== a || Object(b) !== b) return false;
    visited.add(a);
    const [left, right] = [partsOf(a as object), partsOf(b as object)];
    if (Array.isArray(left) && left.length !== Reflect.get(right, 'length')) return false;
    for (const [key, part] of Object.entries(left)) pairs.push([part, Reflect.get(right, key)]);
  }
  return true;
}

function partsOf(value: object): object {
  if (value instanceof Date) return [value.getTime()];
  return Symbol.iterator in value ? [...(value as Iterable<unknown>)] : value;
}
