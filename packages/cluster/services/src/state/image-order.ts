// Tells a `restore` that reorders keys from one that misplaces values.
import { isDeepStrictEqual } from 'node:util';
import { type Image, isSame, mayBeReordered } from './image.js';
import { decode } from './image-content.js';

/** Whether two snapshots differ at most in the order of the keys of JSON objects. */
export function isSameValue(a: Image | undefined, b: Image | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  return isSame(a, b) || (mayBeReordered(a, b) && decodeAlike(a, b, (value) => value));
}

/**
 * Whether code has restored a snapshot of its own with at most another order. Where no keys are recognized, a second
 * round trip decides: sorting then changes nothing, unlike a reversal or a swap.
 *
 * @param restoreAgain returns the image of an instance that has restored `restored`
 */
export async function isFaithfulRoundTrip(
  stored: Image,
  restored: Image | undefined,
  restoreAgain: () => Promise<Image | undefined>,
): Promise<boolean> {
  if (restored === undefined) return false;
  if (isSame(stored, restored) || hasSameEntries(stored, restored)) return true;
  return mayBeReordered(stored, restored) && isSame(await restoreAgain(), restored);
}

/** Like `isSameValue`, but it also ignores the order in maps, sets and lists of entries. */
export function hasSameEntries(a: Image, b: Image): boolean {
  if (a.isSerialized) return decodeAlike(a, b, (value) => value);
  return mayBeReordered(a, b) && decodeAlike(a, b, withMaps);
}

function decodeAlike(a: Image, b: Image, normalize: (value: unknown) => unknown): boolean {
  const value = decode(a);
  try {
    return value !== undefined && isDeepStrictEqual(normalize(value), normalize(decode(b)));
  } catch {
    // The value is nested too deeply.
    return false;
  }
}

/** Converts JSON objects, and arrays like `[...map]`, to maps. */
function withMaps(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const items: readonly unknown[] = Array.isArray(value) ? value : Object.entries(value);
  const isMap = items.every(isEntry) && new Map(items).size === items.length;
  return isMap ? new Map(items.map(([key, item]) => [key, withMaps(item)])) : items.map(withMaps);
}

function isEntry(item: unknown): item is readonly [string, unknown] {
  return Array.isArray(item) && item.length === 2 && typeof item[0] === 'string';
}
