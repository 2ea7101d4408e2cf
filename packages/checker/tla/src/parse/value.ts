import { InputError, type Place } from '../error.js';
import { entryOf, functionOf, recordOf, set, setOf, type ValueEntry } from '../values/constructors.js';
import { type TlaRecord, TlaSet, type TlaValue } from '../values/value.js';
import {
  type Cursor,
  consume,
  placeAt,
  readInteger,
  readName,
  readString,
  skipWhitespace,
  unexpected,
} from './cursor.js';
import {
  type Budget,
  expandFunctions,
  expandProduct,
  expandRange,
  expandRecords,
  expandSubsets,
} from './expand-sets.js';
import { type BracketScan, cacheValue, findCached, isOpeningBracket, scanBrackets } from './value-cache.js';

/** The nesting limit of a value. No real state comes close, and unbounded nesting would overflow the stack. */
export const maxValueDepth = 500;

/** Values nested more deeply than this bypass the cache. */
const maxCachedDepth = 100;

/** A cursor with the state of the value parser. */
export interface ValueCursor extends Cursor {
  depth: number;
  /** The remaining allowance for expanding sets such as `SUBSET S`. */
  readonly budget: Budget;
  /** Scratch space for {@link scanBrackets}. */
  readonly scan: BracketScan;
}

export function valueCursor(text: string, place: Place = {}): ValueCursor {
  const budget = { elements: 2 ** 18, characters: 16_000_000 };
  return { text, offset: 0, place, depth: 0, budget, scan: { end: 0, hash: 0 } };
}

/**
 * Parses one value as TLC prints it, possibly over several lines. Identifiers become model values, and sets that TLC
 * leaves unevaluated (`SUBSET S`, `[S -> T]`, `S \X T`, `[f: S]`) are expanded.
 *
 * @param place the source location of the text, for error messages
 * @throws InputError for a syntax error, nesting deeper than 500 levels, or a set that is too large to expand
 */
export function parseValue(text: string, place: Place = {}): TlaValue {
  return readCompleteValue(valueCursor(text, place));
}

/** Reads a value that must extend to the end of the text. */
export function readCompleteValue(cursor: ValueCursor): TlaValue {
  const value = readValue(cursor);
  if (!Number.isNaN(skipWhitespace(cursor))) throw unexpected(cursor, 'the end of the value');
  return value;
}

/** Reads the next value, and leaves the cursor after it. */
export function readValue(cursor: ValueCursor): TlaValue {
  const c = skipWhitespace(cursor);
  if (c === 34) return readString(cursor);
  if (c === 45 || (c >= 48 && c <= 57)) return readNumber(cursor);
  cursor.depth += 1;
  if (cursor.depth > maxValueDepth) {
    const message = `The value is nested more than ${maxValueDepth} levels deep.`;
    throw new InputError('too-deep', message, placeAt(cursor.text, cursor.offset, cursor.place));
  }
  const value = readCompound(cursor, c);
  cursor.depth -= 1;
  return value;
}

function readCompound(cursor: ValueCursor, c: number): TlaValue {
  const start = cursor.offset;
  switch (c) {
    case 123: // {
      cursor.offset += 1;
      return readBraces(cursor);
    case 60: // <
      if (!consume(cursor, '<<')) throw unexpected(cursor, 'a value');
      return readTuple(cursor);
    case 91: // [
      cursor.offset += 1;
      return readBracketed(cursor, start);
    case 40: // (
      cursor.offset += 1;
      return readParenthesized(cursor, start);
    default:
      return readKeywordOrModelValue(cursor, start);
  }
}

function readKeywordOrModelValue(cursor: ValueCursor, start: number): TlaValue {
  const name = readName(cursor);
  if (name === undefined) throw unexpected(cursor, 'a value');
  switch (name.text) {
    case 'TRUE':
      return true;
    case 'FALSE':
      return false;
    case 'BOOLEAN':
      return set([false, true]);
    case 'SUBSET': {
      const base = readSet(cursor);
      return expandAt(cursor, start, () => expandSubsets(base, cursor.budget));
    }
    default:
      return name.modelValue;
  }
}

function readNumber(cursor: ValueCursor): TlaValue {
  const start = cursor.offset;
  const low = readInteger(cursor);
  if (low === undefined || !consume(cursor, '..')) return low ?? readKeywordOrModelValue(cursor, start);
  const high = readInteger(cursor);
  if (high === undefined) throw unexpected(cursor, 'an integer');
  return expandAt(cursor, start, () => expandRange(low, high, cursor.budget));
}

/** Reads the value after `[`: a record, a set of records or a set of functions. */
function readBracketed(cursor: ValueCursor, start: number): TlaValue {
  skipWhitespace(cursor);
  const first = cursor.offset;
  const name = readName(cursor);
  if (name !== undefined) {
    const c = skipWhitespace(cursor);
    if (c === 124 && consume(cursor, '|->')) return readRecord(cursor, name.text);
    if (consumeChar(cursor, c, 58)) {
      const fields = readFieldSets(cursor, name.text);
      return expandAt(cursor, start, () => expandRecords(fields, cursor.budget));
    }
    cursor.offset = first;
  }
  const domain = readSet(cursor);
  expect(cursor, '->');
  const range = readSet(cursor);
  expect(cursor, ']');
  return expandAt(cursor, start, () => expandFunctions(domain, range, cursor.budget));
}

/** Reads `value, name |-> value, … ]`, which follows the first field's arrow. */
function readRecord(cursor: ValueCursor, first: string): TlaRecord {
  const names: string[] = [first];
  const values: TlaValue[] = [];
  for (;;) {
    values.push(readValue(cursor));
    if (consumeChar(cursor, skipWhitespace(cursor), 93)) break;
    names.push(nextField(cursor));
    expect(cursor, '|->');
  }
  const record = recordOf(names, values);
  if (record === undefined) throw unexpected(cursor, 'distinct field names in the preceding record');
  return record;
}

/** Reads `set, name: set, … ]`, which follows the first field's colon. */
function readFieldSets(cursor: ValueCursor, first: string): [string, TlaSet][] {
  const fields: [string, TlaSet][] = [];
  let name = first;
  for (;;) {
    fields.push([name, readSet(cursor)]);
    if (consumeChar(cursor, skipWhitespace(cursor), 93)) return fields;
    name = nextField(cursor);
    expect(cursor, ':');
  }
}

function nextField(cursor: ValueCursor): string {
  if (!consumeChar(cursor, skipWhitespace(cursor), 44)) throw unexpected(cursor, '","');
  skipWhitespace(cursor);
  const name = readName(cursor);
  if (name === undefined) throw unexpected(cursor, 'a field name');
  return name.text;
}

/** Reads the value after `(`: a function, a product of sets, or a value in parentheses. */
function readParenthesized(cursor: ValueCursor, start: number): TlaValue {
  const first = readValue(cursor);
  if (consumeChar(cursor, skipWhitespace(cursor), 41)) return first;
  if (consume(cursor, ':>')) return readPairs(cursor, first);
  const factors = [asSet(cursor, start + 1, first)];
  do {
    expect(cursor, '\\X');
    factors.push(readSet(cursor));
    skipWhitespace(cursor);
  } while (!consume(cursor, ')'));
  return expandAt(cursor, start, () => expandProduct(factors, cursor.budget));
}

/** Reads `value @@ argument :> value … )`, which follows the first argument's `:>`. */
function readPairs(cursor: ValueCursor, first: TlaValue): TlaValue {
  const domain: ValueEntry[] = [];
  const values: TlaValue[] = [];
  let argument = first;
  for (;;) {
    domain.push(entryOf(argument));
    values.push(readCached(cursor));
    if (consumeChar(cursor, skipWhitespace(cursor), 41)) return functionOf(domain, values);
    expect(cursor, '@@');
    argument = readValue(cursor);
    expect(cursor, ':>');
  }
}

/** Consumes the current character `c` if it is the expected one. */
function consumeChar(cursor: ValueCursor, c: number, expected: number): boolean {
  if (c !== expected) return false;
  cursor.offset += 1;
  return true;
}

function readSet(cursor: ValueCursor): TlaSet {
  skipWhitespace(cursor);
  const { offset } = cursor;
  return asSet(cursor, offset, readValue(cursor));
}

function asSet(cursor: ValueCursor, offset: number, value: TlaValue): TlaSet {
  if (value instanceof TlaSet) return value;
  throw unexpected({ ...cursor, offset }, 'a set');
}

function expect(cursor: ValueCursor, text: string): void {
  skipWhitespace(cursor);
  if (!consume(cursor, text)) throw unexpected(cursor, `"${text}"`);
}

/** Runs a set expansion, and adds the source location to its error. */
function expandAt(cursor: ValueCursor, offset: number, expansion: () => TlaSet): TlaSet {
  try {
    return expansion();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, error.message, placeAt(cursor.text, offset, cursor.place));
  }
}

function readBraces(cursor: ValueCursor): TlaSet {
  const entries: ValueEntry[] = [];
  if (consumeChar(cursor, skipWhitespace(cursor), 125)) return setOf(entries);
  do entries.push(readEntry(cursor));
  while (hasNextElement(cursor, '}'));
  return setOf(entries);
}

function readTuple(cursor: ValueCursor): readonly TlaValue[] {
  const elements: TlaValue[] = [];
  skipWhitespace(cursor);
  if (consume(cursor, '>>')) return elements;
  do elements.push(readCached(cursor));
  while (hasNextElement(cursor, '>>'));
  return elements;
}

/** Consumes a comma and returns true, or consumes the closing bracket and returns false. */
function hasNextElement(cursor: ValueCursor, close: '}' | '>>'): boolean {
  const c = skipWhitespace(cursor);
  if (consumeChar(cursor, c, 44)) return true;
  if (c === close.charCodeAt(0) && consume(cursor, close)) return false;
  throw unexpected(cursor, `"," or "${close}"`);
}

/** Reads a value with its key (its canonical text), using the cache if the same text was parsed before. */
function readEntry(cursor: ValueCursor): ValueEntry {
  skipWhitespace(cursor);
  const { text, offset, scan } = cursor;
  // Beyond `maxCachedDepth`, a cached value could exceed the nesting limit unnoticed.
  if (cursor.depth > maxCachedDepth || !scanBrackets(text, offset, scan)) return entryOf(readValue(cursor));
  const { end, hash } = scan;
  const cached = findCached(text, offset, scan);
  if (cached !== undefined) {
    cursor.offset = end;
    return cached;
  }
  const { elements } = cursor.budget;
  const entry = entryOf(readValue(cursor));
  // Do not cache an expanded set: every occurrence must count against the budget.
  if (cursor.offset === end && elements === cursor.budget.elements)
    cacheValue(text.slice(offset, end), entry, hash);
  return entry;
}

/** Reads a value, using the cache only for bracketed values. */
function readCached(cursor: ValueCursor): TlaValue {
  return isOpeningBracket(skipWhitespace(cursor)) ? readEntry(cursor).value : readValue(cursor);
}
