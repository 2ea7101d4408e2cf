import type { ValueEntry } from '../values/constructors.js';
import { detach, stringEnd } from './cursor.js';

/** A parsed bracketed value and its source text. */
export interface CachedValue extends ValueEntry {
  readonly text: string;
}

/** The end offset of a bracketed value, and the hash of its text. */
export interface BracketScan {
  end: number;
  hash: number;
}

/** Longer values rarely recur. The limit also bounds the cost of scanning for the end of each value. */
const maxCachedLength = 256;

// A direct-mapped cache of parsed values, indexed by the hash of their text. The same values, such as Paxos messages
// and votes, recur in many states.
const valueCache: (CachedValue | undefined)[] = Array.from({ length: 16_384 }, () => undefined);

/** Character classes: 1 is an opening bracket, 2 a closing bracket, 3 is `<`, 4 is `>`, and 5 is a double quote. */
const characterClasses = new Uint8Array(128);
for (const c of '{[(') characterClasses[c.charCodeAt(0)] = 1;
for (const c of '}])') characterClasses[c.charCodeAt(0)] = 2;
characterClasses[60] = 3;
characterClasses[62] = 4;
characterClasses[34] = 5;

/** Whether this character opens a bracketed value. */
export function isOpeningBracket(c: number): boolean {
  return c === 123 || c === 91 || c === 40 || c === 60;
}

/**
 * Finds the end of the bracketed value at `offset` without parsing it, and stores the end and the hash in `span`.
 *
 * @returns false if there is no such value within `maxLength` characters
 */
export function scanBrackets(
  text: string,
  offset: number,
  span: BracketScan,
  maxLength: number = maxCachedLength,
): boolean {
  if (!isOpeningBracket(text.charCodeAt(offset))) return false;
  const limit = Math.min(text.length, offset + maxLength);
  let hash = 0;
  let depth = 0;
  for (let i = offset; i < limit; i++) {
    const c = text.charCodeAt(i);
    hash = (Math.imul(hash, 31) + c) | 0;
    const kind = c < 128 ? characterClasses[c] : 0;
    if (kind === 0) continue;
    if (kind === 1) depth += 1;
    else if (kind === 2) depth -= 1;
    else if (kind === 5) {
      const end = stringEnd(text, i, limit);
      if (end < 0) return false;
      for (i += 1; i < end; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
      i -= 1;
    } else if (text.charCodeAt(i + 1) === c) {
      depth += kind === 3 ? 1 : -1;
      i += 1;
    }
    if (depth <= 0) {
      span.end = i + 1;
      span.hash = hash;
      return depth === 0 && kind !== 5;
    }
  }
  return false;
}

/** Looks up a value that {@link scanBrackets} has delimited. */
export function findCached(
  text: string,
  offset: number,
  { end, hash }: BracketScan,
): CachedValue | undefined {
  const cached = valueCache[hash & 16_383];
  return cached !== undefined && cached.text.length === end - offset && text.startsWith(cached.text, offset)
    ? cached
    : undefined;
}

/** Caches a parsed value under the hash that {@link scanBrackets} computed. */
export function cacheValue(text: string, { value, key }: ValueEntry, hash: number): void {
  if (key.length <= 2 * maxCachedLength) valueCache[hash & 16_383] = { text: detach(text), value, key };
}
