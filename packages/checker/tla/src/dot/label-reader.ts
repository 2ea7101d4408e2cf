import { ByteMemo, type ByteSpan } from '../bytes/byte-table.js';
import { strictDecoder, utf8 } from '../decode-text.js';
import type { Place } from '../error.js';
import { functionOf, type RankedEntry, ranked, rankedSetOf } from '../make-values.js';
import { valueCursor, wholeValue } from '../parse-value.js';
import { parseState, type StateReader, stateReader } from '../state-reader.js';
import { hashOfKey, key, TlaSet, type TlaValue } from '../tla-value.js';
import type { StateLabels } from './dot-reader.js';
import { unescapeLabel } from './dot-statement.js';
import { nextConjunct, scanPart, scanValue, skipLabelBlanks } from './scan-part.js';

/** After so many values of a variable it is judged whether remembering them pays: half of them must have been known. */
const trial = 1024;

const mostBytes = 32 * 1024 * 1024;

interface Hashed {
  readonly value: TlaValue;
  readonly hash: number;
}

/** A variable, where its conjunct stands in the labels. */
interface Column {
  /** How the conjunct begins. */
  readonly prefix: Uint8Array;
  readonly variable: number;
  /** Undefined where hardly any value recurs. */
  known: ByteMemo<Hashed> | undefined;
  looked: number;
  met: number;
}

/**
 * Reads the states that labels say, as the values of their variables: from the bytes where a label is like the one before
 * it, and as text otherwise.
 */
export class LabelReader implements StateLabels<readonly TlaValue[]> {
  state: readonly TlaValue[] = [];
  /** The same whatever text the values were read from. */
  hash = 0;
  readonly #parts: PartReader = new PartReader();
  readonly #span: ByteSpan = { end: 0, hash: 0 };
  readonly #begin: (variables: readonly string[]) => void;
  #text: StateReader | undefined;
  #columns: readonly Column[] = [];

  /**
   * @param variables in the order wanted; otherwise by their names
   * @param begin is told the variables before the first state
   */
  constructor(variables: readonly string[] | undefined, begin: (variables: readonly string[]) => void) {
    this.#text = variables && stateReader(variables);
    this.#begin = begin;
  }

  read(bytes: Uint8Array, at: number): number {
    const columns = this.#columns;
    if (columns.length === 0) return -1;
    // A copy, which is as long as needed: all are replaced.
    const values = this.state.slice();
    let hash = 0;
    let from = at;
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

  /** The value that begins at `at`; where it ends is then in `#span`. */
  #value(column: Column, bytes: Uint8Array, at: number): Hashed | undefined {
    const { known } = column;
    const span = this.#span;
    if (known !== undefined) {
      column.looked += 1;
      column.met += 1;
      const guess = known.again(bytes, at, span);
      if (guess >= 0 && endsValue(bytes, span.end)) return known.at(guess);
    } else {
      const value = this.#parts.compound(bytes, at, bytes.length, 0);
      span.end = this.#parts.end;
      if (value !== undefined && endsValue(bytes, span.end)) return { value, hash: hashOf(value) };
    }
    if (!scanValue(bytes, at, bytes.length, span)) return undefined;
    const found = known === undefined ? -1 : known.find(bytes, at, span);
    if (known !== undefined && found >= 0) return known.at(found);
    const value = this.#parts.read(bytes, at, span.end);
    if (value === undefined) return undefined;
    const hashed = { value, hash: hashOf(value) };
    known?.add(bytes, at, span, hashed);
    column.met -= 1;
    if (column.looked >= trial) {
      if (column.met * 2 < trial) column.known = undefined;
      column.looked = 0;
      column.met = 0;
    }
    return hashed;
  }

  /**
   * Reads a state from its text, and learns from it how labels look.
   *
   * @throws InputError for a state with other variables, or which cannot be read
   */
  readText(text: string, place: Place): void {
    const names = parseState(text, place).map(({ name }) => name);
    this.#text ??= stateReader(names.toSorted());
    const variables = this.#text.variables();
    this.state = this.#text(text, place);
    this.hash = 0;
    for (const [i, value] of this.state.entries()) {
      this.hash = (this.hash + Math.imul(hashOf(value), 2 * i + 3)) | 0;
    }
    // Where states go on looking otherwise, what was learned is of no use.
    if (this.#columns.length > 0) return;
    this.#begin(variables);

    this.#columns = names.map((name, i) => ({
      prefix: utf8(names.length === 1 ? `${name} = ` : `${i === 0 ? '' : '\\n'}/\\\\ ${name} = `),
      variable: variables.indexOf(name),
      known: new ByteMemo(mostBytes),
      looked: 0,
      met: 0,
    }));
  }
}

function endsValue(bytes: Uint8Array, at: number): boolean {
  return bytes[at] === 34 || nextConjunct(bytes, at);
}

function startsWith(bytes: Uint8Array, at: number, start: Uint8Array): boolean {
  for (let i = 0; i < start.length; i++) if (bytes[at + i] !== start[i]) return false;
  return true;
}

/** A set knows its hash without its key, which is long. */
function hashOf(value: TlaValue): number {
  return value instanceof TlaSet ? value.hash : hashOfKey(key(value));
}

/** Longer parts hardly ever occur twice. */
const longest = 512;

/** How deep sets and functions may stand in each other that are not read as one part. */
const deepest = 20;

/**
 * Reads the values of labels from their bytes. The states of an export are made of the same messages and votes again
 * and again: each such part is decoded and parsed once, and a set of them is put together without a string being made.
 */
class PartReader {
  /** Where the value that was read last ends. */
  end = 0;
  readonly #known = new ByteMemo<RankedEntry>();
  readonly #order: RankedEntry[] = [];
  readonly #decode = strictDecoder();
  readonly #span: ByteSpan = { end: 0, hash: 0 };

  /** The value that stands from `start` to `end`; undefined if it is to be read as text. */
  read(bytes: Uint8Array, start: number, end: number): TlaValue | undefined {
    const value = this.compound(bytes, start, end, 0);
    return value !== undefined && this.end === end ? value : this.#parse(bytes, start, end);
  }

  /** The set or function that begins at `at`; undefined if it is to be read otherwise. */
  compound(bytes: Uint8Array, at: number, limit: number, depth: number): TlaValue | undefined {
    if (depth > deepest) return undefined;
    if (bytes[at] === 123) return this.#set(bytes, at, limit, depth);
    return bytes[at] === 40 ? this.#function(bytes, at, limit, depth) : undefined;
  }

  /** Reads a value as text; undefined if it is not UTF-8, has unknown escapes, or is not written literally. */
  #parse(bytes: Uint8Array, start: number, end: number): TlaValue | undefined {
    const raw = this.#decode(bytes.subarray(start, end));
    const text = raw === undefined ? undefined : unescapeLabel(raw);
    if (text === undefined) return undefined;
    const cursor = valueCursor(text);
    const { elements } = cursor.budget;
    try {
      const value = wholeValue(cursor);
      // A set that was expanded has its price each time.
      return cursor.budget.elements === elements ? value : undefined;
    } catch {
      // It is read again where its place is known.
      return undefined;
    }
  }

  #set(bytes: Uint8Array, start: number, limit: number, depth: number): TlaSet | undefined {
    const entries: RankedEntry[] = [];
    let at = skipLabelBlanks(bytes, start + 1);
    if (bytes[at] !== 125) {
      for (;;) {
        const entry = this.#entry(bytes, at, limit, depth);
        if (entry === undefined) return undefined;
        entries.push(entry);
        at = skipLabelBlanks(bytes, this.end);
        if (bytes[at] === 125) break;
        if (bytes[at] !== 44) return undefined;
        at = skipLabelBlanks(bytes, at + 1);
      }
    }
    this.end = at + 1;
    return rankedSetOf(entries);
  }

  /** `(argument :> value @@ argument :> value)` */
  #function(bytes: Uint8Array, start: number, limit: number, depth: number): TlaValue | undefined {
    const domain: RankedEntry[] = [];
    const values: TlaValue[] = [];
    let at = skipLabelBlanks(bytes, start + 1);
    for (;;) {
      const argument = this.#entry(bytes, at, limit, depth);
      if (argument === undefined) return undefined;
      at = skipLabelBlanks(bytes, this.end);
      if (bytes[at] !== 58 || bytes[at + 1] !== 62) return undefined;
      const value = this.#entry(bytes, skipLabelBlanks(bytes, at + 2), limit, depth);
      if (value === undefined) return undefined;
      domain.push(argument);
      values.push(value.value);
      at = skipLabelBlanks(bytes, this.end);
      if (bytes[at] === 41) break;
      if (bytes[at] !== 64 || bytes[at + 1] !== 64) return undefined;
      at = skipLabelBlanks(bytes, at + 2);
    }
    this.end = at + 1;
    return functionOf(domain, values);
  }

  #entry(bytes: Uint8Array, at: number, limit: number, depth: number): RankedEntry | undefined {
    const span = this.#span;
    const guess = this.#known.again(bytes, at, span);
    if (guess >= 0 && isClosing(bytes[span.end - 1] as number)) {
      this.end = span.end;
      return this.#known.at(guess);
    }
    if (!scanPart(bytes, at, Math.min(limit, at + longest), span)) {
      const value = this.compound(bytes, at, limit, depth + 1);
      return value === undefined ? undefined : unranked(value);
    }
    this.end = span.end;
    const known = this.#known.find(bytes, at, span);
    if (known >= 0) return this.#known.at(known);
    const value = this.#parse(bytes, at, span.end);
    if (value === undefined) return undefined;
    const entry = ranked(unranked(value), this.#order);
    this.#known.add(bytes, at, span, entry);
    return entry;
  }
}

/** Whether a part that ends with this byte ends there whatever follows: it begins with a bracket. */
function isClosing(c: number): boolean {
  return c === 93 || c === 125 || c === 41 || c === 62;
}

function unranked(value: TlaValue): RankedEntry {
  const text = key(value);
  return { value, key: text, hash: hashOfKey(text), rank: Number.NaN };
}
