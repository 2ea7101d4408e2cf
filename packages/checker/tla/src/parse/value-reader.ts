import type { Place } from '../error.js';
import { entryOf, type ValueEntry } from '../values/constructors.js';
import { detach } from './cursor.js';
import { readCompleteValue, valueCursor } from './value.js';

/** Parses a value, and returns it with its key (its canonical text). */
export type ValueReader = (text: string, place?: Place) => ValueEntry;

/** Caching is disabled if a window of this many lookups has fewer than `minHits` hits. */
const hitRateWindow = 4096;
const minHits = 256;

/**
 * Creates a caching value parser: a recurring text costs one lookup and returns the same object. The cache disables
 * itself when the hit rate is too low to pay off, so use a separate reader for each variable or operator.
 *
 * @param maxCharacters the cache is cleared when its size exceeds this
 */
export function valueReader(maxCharacters: number = 64_000_000): ValueReader {
  const entries = new Map<string, ValueEntry>();
  let [size, lookups, hits, isCaching] = [0, 0, 0, true];
  return (text, place) => {
    const cached = entries.get(text);
    lookups += 1;
    if (cached !== undefined) hits += 1;
    if (isCaching && lookups === hitRateWindow) {
      isCaching = hits >= minHits;
      if (!isCaching) entries.clear();
      [lookups, hits] = [0, 0];
    }
    if (cached !== undefined) return cached;
    const entry = entryOf(readCompleteValue(valueCursor(text, place)));
    if (!isCaching) return entry;
    size += text.length + entry.key.length + 100;
    if (size > maxCharacters) {
      entries.clear();
      size = text.length;
    }
    entries.set(detach(text), entry);
    return entry;
  };
}
