import { escapes, InputError, type Place } from './error.js';
import { integer } from './expand-sets.js';
import type { ValueEntry } from './make-values.js';
import { type ModelValue, modelValue } from './tla-value.js';

/** A text that is being read, and how far. */
export interface Cursor {
  readonly text: string;
  at: number;
  /** Where the text begins in its file. */
  readonly place: Place;
}

/** Moves past blanks and newlines, and returns the character there; NaN at the end. */
export function skipBlanks(cursor: Cursor): number {
  const { text } = cursor;
  for (;;) {
    const c = text.charCodeAt(cursor.at);
    if (c !== 32 && c !== 10 && c !== 13 && c !== 9) return c;
    cursor.at += 1;
  }
}

/** Whether a character may stand in an identifier. Letters beyond ASCII may: TLC prints them so. */
function isWordCharacter(c: number): boolean {
  return (
    (c >= 97 && c <= 122) || // a-z
    (c >= 65 && c <= 90) || // A-Z
    (c >= 48 && c <= 57) || // 0-9
    c === 95 || // _
    c > 127
  );
}

/** Reads the letters, digits and underscores that follow. Empty if there are none. */
export function word(cursor: Cursor): string {
  const { text, at } = cursor;
  let end = at;
  while (isWordCharacter(text.charCodeAt(end))) end += 1;
  cursor.at = end;
  return text.slice(at, end);
}

/** Whether a text stands here. If so, it is passed over. */
export function take(cursor: Cursor, expected: string): boolean {
  if (!cursor.text.startsWith(expected, cursor.at)) return false;
  cursor.at += expected.length;
  return true;
}

/** Line and column of a position, given where the text begins. */
export function placeAt(text: string, at: number, start: Place): Place {
  if (start.inOneLine === true) return { file: start.file, line: start.line };
  const before = text.slice(0, at);
  const newlines = before.split('\n').length - 1;
  const column = at - before.lastIndexOf('\n');
  return {
    file: start.file,
    line: (start.line ?? 1) + newlines,
    column: newlines === 0 ? column + (start.column ?? 1) - 1 : column,
  };
}

/** Describes the text at a position in a few words, for a message. */
function found(text: string, at: number): string {
  if (at >= text.length) return 'the end';
  const piece = /^\s+|^[A-Za-z0-9_]+|^./su.exec(text.slice(at, at + 24))?.[0] ?? '';
  if (piece.trim() === '') return 'a blank';
  // A terminal would not show it, or would obey it.
  const hidden = /^[\p{Cc}\p{Cf}\ufffd]/u.test(piece);
  return hidden ? `U+${(piece.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0')}` : piece;
}

/** The error for a text that goes on other than it must. */
export function unexpected(cursor: Cursor, expected: string): InputError {
  const message = `Expected ${expected}, found ${found(cursor.text, cursor.at)}.`;
  return new InputError('syntax', message, placeAt(cursor.text, cursor.at, cursor.place));
}

/** The end of the string whose opening quote is at `start`; -1 if it is not closed on its line before `limit`. */
export function stringEnd(text: string, start: number, limit: number): number {
  for (let at = start + 1; at < limit; at++) {
    const c = text.charCodeAt(at);
    if (c === 34) return at + 1;
    if (c === 92) at += 1;
    else if (c === 10) return -1;
  }
  return -1;
}

/** An integer; nothing, and the cursor unmoved, if what stands here is a name that begins with digits. */
export function readInteger(cursor: Cursor): number | bigint | undefined {
  const { text, at } = cursor;
  const negative = text.charCodeAt(at) === 45;
  let end = negative ? at + 1 : at;
  const first = end;
  let value = 0;
  for (let c = text.charCodeAt(end); c >= 48 && c <= 57; c = text.charCodeAt(end)) {
    value = value * 10 + (c - 48);
    end += 1;
  }
  cursor.at = end;
  const follows = text.charCodeAt(end) | 32;
  if (end === first || (follows >= 97 && follows <= 122) || text.charCodeAt(end) === 95) {
    if (negative || end === first) throw unexpected(cursor, 'an integer');
    cursor.at = at;
    return undefined;
  }
  if (end - first <= 15) return negative && value !== 0 ? -value : value;
  if (end - first > 10_000) {
    throw new InputError('too-large', 'An integer has over 10000 digits.', placeAt(text, at, cursor.place));
  }
  return integer(BigInt(text.slice(at, end)));
}

/** A string, whose opening quote is here. */
export function readString(cursor: Cursor): string {
  const { text, at } = cursor;
  const end = stringEnd(text, at, text.length);
  if (end < 0) {
    throw new InputError('syntax', 'A string is not closed.', placeAt(text, at, cursor.place));
  }
  cursor.at = end;
  const raw = text.slice(at + 1, end - 1);
  // A copy, since the value may be kept longer than the text it stands in.
  if (!raw.includes('\\')) return detach(raw);
  return raw.replace(/\\(.)/gsu, (pair, _, offset: number) => {
    const character = Object.keys(escapes).find((one) => escapes[one] === pair);
    if (character !== undefined) return character;
    const message = `${pair} is not an escape that TLC writes in strings.`;
    throw new InputError('syntax', message, placeAt(text, at + 1 + offset, cursor.place));
  });
}

/**
 * The same text in memory of its own. A slice of a block keeps the whole block alive; what is kept for long
 * must not.
 */
export function detach(text: string): string {
  return text.length < 13 ? text : ` ${text}`.slice(1);
}

interface Name {
  /** The same string object each time, which makes it cheap as a field of a record. */
  readonly text: string;
  readonly modelValue: ModelValue;
}

// Every state consists of the same few names. Each is found by comparing characters, without making a string
// or asking the global registry of symbols, which takes most of the time otherwise. A cache, never more.
const nameSlots: (Name | undefined)[] = Array.from({ length: 1024 }, () => undefined);

/** Reads the letters, digits and underscores that follow. Nothing if there are none. */
export function readName(cursor: Cursor): Name | undefined {
  const { text, at } = cursor;
  let end = at;
  let hash = 0;
  for (let c = text.charCodeAt(end); isWordCharacter(c); c = text.charCodeAt(end)) {
    hash = (Math.imul(hash, 31) + c) | 0;
    end += 1;
  }
  if (end === at) return undefined;
  cursor.at = end;
  const slot = hash & 1023;
  const known = nameSlots[slot];
  if (known !== undefined && known.text.length === end - at && text.startsWith(known.text, at)) return known;
  const own = detach(text.slice(at, end));
  const name = { text: own, modelValue: modelValue(own) };
  if (own.length < 100) nameSlots[slot] = name;
  return name;
}

/** A bracketed value that has been read, and its text. */
export interface Part extends ValueEntry {
  readonly text: string;
}

/** Where a bracketed value ends, and the hash of its text. */
export interface Span {
  end: number;
  hash: number;
}

/** Longer parts hardly ever occur twice; and looking for the end of each costs no more than this. */
const longest = 256;

// The states of an export are made of the same messages and votes again and again. Each part read is kept in
// the slot that its hash gives, and found there by comparing characters. A cache, never more.
const slots: (Part | undefined)[] = Array.from({ length: 16_384 }, () => undefined);

/** By character: 1 opens a bracket, 2 closes one, 3 and 4 do if they are doubled, 5 begins a string. */
const kinds = new Uint8Array(128);
for (const c of '{[(') kinds[c.charCodeAt(0)] = 1;
for (const c of '}])') kinds[c.charCodeAt(0)] = 2;
kinds[60] = 3;
kinds[62] = 4;
kinds[34] = 5;

/** Whether a value that begins with this character has brackets around it. */
export function isBracket(c: number): boolean {
  return c === 123 || c === 91 || c === 40 || c === 60;
}

/**
 * Finds the end of the bracketed value that begins at `at`, without reading what is inside.
 *
 * @param most how far it may be
 * @returns whether there is one
 */
export function measure(text: string, at: number, span: Span, most: number = longest): boolean {
  if (!isBracket(text.charCodeAt(at))) return false;
  const limit = Math.min(text.length, at + most);
  let hash = 0;
  let depth = 0;
  for (let i = at; i < limit; i++) {
    const c = text.charCodeAt(i);
    hash = (Math.imul(hash, 31) + c) | 0;
    const kind = c < 128 ? kinds[c] : 0;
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

/** The value with the text measured, if it has been read before. */
export function findPart(text: string, at: number, { end, hash }: Span): Part | undefined {
  const part = slots[hash & 16_383];
  return part !== undefined && part.text.length === end - at && text.startsWith(part.text, at)
    ? part
    : undefined;
}

/** Keeps a value that has been read from a text measured. */
export function keepPart(text: string, { value, key }: ValueEntry, hash: number): void {
  if (key.length <= 2 * longest) slots[hash & 16_383] = { text: detach(text), value, key };
}
