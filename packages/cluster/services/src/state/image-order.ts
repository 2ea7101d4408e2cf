// Tells a `restore` that reorders entries from one that misplaces values.

import { isDeepStrictEqual } from 'node:util';
import { isSame } from './equality.js';
import { type Image, mayBeReordered } from './image.js';
import { decode } from './image-content.js';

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
  if (hasSameEntries(stored, restored)) return true;
  return mayBeReordered(stored, restored) && isSame(await restoreAgain(), restored);
}

/** Whether two states are the same, apart from the order in maps, sets and lists of entries. */
export function hasSameEntries(a: Image, b: Image): boolean {
  if (isSame(a, b)) return true;
  const value = a.isSerialized || mayBeReordered(a, b) ? decode(a) : undefined;
  const normalize = (root: unknown): unknown => (a.isSerialized ? root : withMaps(root));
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
