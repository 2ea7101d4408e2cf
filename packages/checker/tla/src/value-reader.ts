import { detach } from './cursor.js';
import type { Place } from './error.js';
import { entryOf, type ValueEntry } from './make-values.js';
import { valueCursor, wholeValue } from './parse-value.js';

/** Reads a value and gives its key with it. */
export type ValueReader = (text: string, place?: Place) => ValueEntry;

/** How many look-ups are counted before it is judged whether remembering pays, and how many must have hit. */
const trial = 4096;
const fewestHits = 256;

/**
 * A reader that remembers: a text that it has read before costs one look-up, and gives the same object again.
 * Where hardly any text comes again, remembering costs more than reading, and it stops: so use one for each kind of text, each
 * variable and each operator.
 *
 * @param most how many characters it keeps before it forgets all of them
 */
export function valueReader(most: number = 64_000_000): ValueReader {
  const entries = new Map<string, ValueEntry>();
  let [size, lookups, hits, isUseful] = [0, 0, 0, true];
  return (text, place) => {
    const known = entries.get(text);
    lookups += 1;
    if (known !== undefined) hits += 1;
    if (isUseful && lookups === trial) {
      isUseful = hits >= fewestHits;
      if (!isUseful) entries.clear();
      [lookups, hits] = [0, 0];
    }
    if (known !== undefined) return known;
    const entry = entryOf(wholeValue(valueCursor(text, place)));
    if (!isUseful) return entry;
    size += text.length + entry.key.length + 100;
    if (size > most) {
      entries.clear();
      size = text.length;
    }
    entries.set(detach(text), entry);
    return entry;
  };
}
