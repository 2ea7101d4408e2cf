import { decodeUtf8, encodeText } from '@synod/text/internal';
import type { Place } from '../error.js';
import { parseState, type StateReader, stateReader } from '../parse/state.js';
import { readCompleteValue, valueCursor } from '../parse/value.js';
import { ByteMemo, type ByteSpan } from '../text/byte-table.js';
import { assignRank, functionOf, type RankedEntry, rankedSetOf } from '../values/constructors.js';
import { hashOfKey, key, TlaSet, type TlaValue } from '../values/value.js';
import { isConjunctSeparator, scanElement, scanValue, skipLabelWhitespace } from './label-scanner.js';
import type { StateLabels } from './line-reader.js';
import { unescapeLabel } from './statement.js';

/** A variable's cache is dropped if its hit rate over this many lookups is below 50%. */
const hitRateWindow = 1024;

const maxCacheBytes = 32 * 1024 * 1024;

interface HashedValue {
  readonly value: TlaValue;
  readonly hash: number;
}

/** The layout and value cache for one variable's conjunct (`/\ x = value`) in a label. */
interface Column {
  /** The bytes before the value. */
  readonly prefix: Uint8Array;
  readonly variable: number;
  /** Undefined once the hit rate has proved too low. */
  cache: ByteMemo<HashedValue> | undefined;
  lookups: number;
  hits: number;
}

/**
 * Parses the node labels of TLC's DOT output into variable values. A label with the same layout as the first label is read
 * directly from its bytes; other labels are parsed as text.
 */
export class LabelReader implements StateLabels<readonly TlaValue[]> {
  state: readonly TlaValue[] = [];
  /** The hash of `state`. It depends only on the values, not on how they were printed. */
  hash = 0;
  readonly #values: ValueBytesReader = new ValueBytesReader();
  readonly #span: ByteSpan = { end: 0, hash: 0 };
  readonly #onVariables: (variables: readonly string[]) => void;
  #textReader: StateReader | undefined;
  #columns: readonly Column[] = [];

  /**
   * @param variables the order in which to return the values; by default, sorted by name
   * @param onVariables called with the variables before the first state
   */
  constructor(variables: readonly string[] | undefined, onVariables: (variables: readonly string[]) => void) {
    this.#textReader = variables && stateReader(variables);
    this.#onVariables = onVariables;
  }

  /** Reads a label into `state`. Returns the offset of its closing quote, or -1 if it must be parsed as text. */
  read(bytes: Uint8Array, offset: number): number {
    const columns = this.#columns;
    if (columns.length === 0) return -1;
    // A cheap way to get an array of the right length. Every element is overwritten.
    const values = this.state.slice();
    let hash = 0;
    let from = offset;
    for (let i = 0; i < columns.length; i++) {
      const column = columns[i] as Column;
      const { prefix, variable } = column;
      if (!startsWith(bytes, from, prefix)) return -1;
      const entry = this.#value(column, bytes, from + prefix.length);
      if (entry === undefined) return -1;
      from = this.#span.end;
      values[variable] = entry.value;
      hash = (hash + Math.imul(entry.hash, 2 * variable + 3)) | 0;
    }
    if (bytes[from] !== 34) return -1;
    this.state = values;
    this.hash = hash;
    return from;
  }

  /** Reads the value at `offset`, and stores its end in `#span`. */
  #value(column: Column, bytes: Uint8Array, offset: number): HashedValue | undefined {
    const { cache } = column;
    const span = this.#span;
    if (cache !== undefined) {
      column.lookups += 1;
      column.hits += 1;
      // `again` predicts that values recur in the same order. A hit avoids a scan and a hash lookup.
      const predicted = cache.again(bytes, offset, span);
      if (predicted >= 0 && endsValue(bytes, span.end)) return cache.at(predicted);
    } else {
      const value = this.#values.compound(bytes, offset, bytes.length, 0);
      span.end = this.#values.end;
      if (value !== undefined && endsValue(bytes, span.end)) return { value, hash: hashOf(value) };
    }
    if (!scanValue(bytes, offset, bytes.length, span)) return undefined;
    const cachedId = cache === undefined ? -1 : cache.find(bytes, offset, span);
    if (cache !== undefined && cachedId >= 0) return cache.at(cachedId);
    const value = this.#values.read(bytes, offset, span.end);
    if (value === undefined) return undefined;
    const hashed = { value, hash: hashOf(value) };
    cache?.add(bytes, offset, span, hashed);
    column.hits -= 1;
    if (column.lookups >= hitRateWindow) {
      if (column.hits * 2 < hitRateWindow) column.cache = undefined;
      column.lookups = 0;
      column.hits = 0;
    }
    return hashed;
  }

  /**
   * Parses a state as text, and infers the label layout from the first state.
   *
   * @throws InputError if the state is malformed or has different variables
   */
  readText(text: string, place: Place): void {
    const names = parseState(text, place).map(({ name }) => name);
    this.#textReader ??= stateReader(names.toSorted());
    const variables = this.#textReader.variables();
    this.state = this.#textReader(text, place);
    this.hash = 0;
    for (const [i, value] of this.state.entries()) {
      this.hash = (this.hash + Math.imul(hashOf(value), 2 * i + 3)) | 0;
    }
    // Keep the first layout. If the layout keeps changing, inferring it again would not help.
    if (this.#columns.length > 0) return;
    this.#onVariables(variables);

    this.#columns = names.map((name, i) => ({
      prefix: encodeText(names.length === 1 ? `${name} = ` : `${i === 0 ? '' : '\\n'}/\\\\ ${name} = `),
      variable: variables.indexOf(name),
      cache: new ByteMemo(maxCacheBytes),
      lookups: 0,
      hits: 0,
    }));
  }
}

function endsValue(bytes: Uint8Array, offset: number): boolean {
  return bytes[offset] === 34 || isConjunctSeparator(bytes, offset);
}

function startsWith(bytes: Uint8Array, offset: number, start: Uint8Array): boolean {
  for (let i = 0; i < start.length; i++) if (bytes[offset + i] !== start[i]) return false;
  return true;
}

/** Uses a set's own hash, which avoids building its long key. */
function hashOf(value: TlaValue): number {
  return value instanceof TlaSet ? value.hash : hashOfKey(key(value));
}

/** The maximum length of a cached value, in bytes. Longer values rarely recur. */
const maxCachedLength = 512;

/** The nesting limit for sets and functions that are too long to cache as a whole. */
const maxDepth = 20;

/**
 * Parses values from the bytes of a label. The same set elements, such as messages and votes, recur in many states, so
 * each element is parsed once, and sets are built without allocating strings.
 */
class ValueBytesReader {
  /** The end offset of the value that was read last. */
  end = 0;
  readonly #cache = new ByteMemo<RankedEntry>();
  /** The cached elements in canonical order. Their ranks let sets be sorted by comparing numbers. */
  readonly #order: RankedEntry[] = [];
  readonly #span: ByteSpan = { end: 0, hash: 0 };

  /** Reads the value from `start` to `end`. Returns undefined if the label must be parsed as text. */
  read(bytes: Uint8Array, start: number, end: number): TlaValue | undefined {
    const value = this.compound(bytes, start, end, 0);
    return value !== undefined && this.end === end ? value : this.#parse(bytes, start, end);
  }

  /** Reads the set or function at `offset`. Returns undefined if it needs the general parser. */
  compound(bytes: Uint8Array, offset: number, limit: number, depth: number): TlaValue | undefined {
    if (depth > maxDepth) return undefined;
    if (bytes[offset] === 123) return this.#set(bytes, offset, limit, depth);
    return bytes[offset] === 40 ? this.#function(bytes, offset, limit, depth) : undefined;
  }

  /** Uses the general parser. Returns undefined for invalid UTF-8, an unknown escape, or an unevaluated set. */
  #parse(bytes: Uint8Array, start: number, end: number): TlaValue | undefined {
    const raw = decodeUtf8(bytes.subarray(start, end));
    const text = raw === undefined ? undefined : unescapeLabel(raw);
    if (text === undefined) return undefined;
    const cursor = valueCursor(text);
    const { elements } = cursor.budget;
    try {
      const value = readCompleteValue(cursor);
      // Do not cache a set expanded from an expression such as `1..9`: every occurrence must count against the size limit.
      return cursor.budget.elements === elements ? value : undefined;
    } catch {
      // `readText` parses the label again, and reports the error with its location.
      return undefined;
    }
  }

  #set(bytes: Uint8Array, start: number, limit: number, depth: number): TlaSet | undefined {
    const entries: RankedEntry[] = [];
    let offset = skipLabelWhitespace(bytes, start + 1);
    if (bytes[offset] !== 125) {
      for (;;) {
        const entry = this.#entry(bytes, offset, limit, depth);
        if (entry === undefined) return undefined;
        entries.push(entry);
        offset = skipLabelWhitespace(bytes, this.end);
        if (bytes[offset] === 125) break;
        if (bytes[offset] !== 44) return undefined;
        offset = skipLabelWhitespace(bytes, offset + 1);
      }
    }
    this.end = offset + 1;
    return rankedSetOf(entries);
  }

  /** `(argument :> value @@ argument :> value)` */
  #function(bytes: Uint8Array, start: number, limit: number, depth: number): TlaValue | undefined {
    const domain: RankedEntry[] = [];
    const values: TlaValue[] = [];
    let offset = skipLabelWhitespace(bytes, start + 1);
    for (;;) {
      const argument = this.#entry(bytes, offset, limit, depth);
      if (argument === undefined) return undefined;
      offset = skipLabelWhitespace(bytes, this.end);
      if (bytes[offset] !== 58 || bytes[offset + 1] !== 62) return undefined;
      const value = this.#entry(bytes, skipLabelWhitespace(bytes, offset + 2), limit, depth);
      if (value === undefined) return undefined;
      domain.push(argument);
      values.push(value.value);
      offset = skipLabelWhitespace(bytes, this.end);
      if (bytes[offset] === 41) break;
      if (bytes[offset] !== 64 || bytes[offset + 1] !== 64) return undefined;
      offset = skipLabelWhitespace(bytes, offset + 2);
    }
    this.end = offset + 1;
    return functionOf(domain, values);
  }

  #entry(bytes: Uint8Array, offset: number, limit: number, depth: number): RankedEntry | undefined {
    const span = this.#span;
    const predicted = this.#cache.again(bytes, offset, span);
    if (predicted >= 0 && isClosing(bytes[span.end - 1] as number)) {
      this.end = span.end;
      return this.#cache.at(predicted);
    }
    if (!scanElement(bytes, offset, Math.min(limit, offset + maxCachedLength), span)) {
      const value = this.compound(bytes, offset, limit, depth + 1);
      return value === undefined ? undefined : unrankedEntry(value);
    }
    this.end = span.end;
    const cached = this.#cache.find(bytes, offset, span);
    if (cached >= 0) return this.#cache.at(cached);
    const value = this.#parse(bytes, offset, span.end);
    if (value === undefined) return undefined;
    const entry = assignRank(unrankedEntry(value), this.#order);
    this.#cache.add(bytes, offset, span, entry);
    return entry;
  }
}

/** Whether this byte is a closing bracket. A value that ends with one is complete, whatever follows. */
function isClosing(c: number): boolean {
  return c === 93 || c === 125 || c === 41 || c === 62;
}

function unrankedEntry(value: TlaValue): RankedEntry {
  const text = key(value);
  return { value, key: text, hash: hashOfKey(text), rank: Number.NaN };
}
