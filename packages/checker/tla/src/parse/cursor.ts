import { InputError, type Place } from '../error.js';
import { escapes } from '../text/characters.js';
import { type ModelValue, modelValue } from '../values/value.js';
import { normalizeInteger } from './expand-sets.js';

/** A position in a text that is being parsed. */
export interface Cursor {
  readonly text: string;
  offset: number;
  /** The source location of the start of the text. */
  readonly place: Place;
}

/** Skips whitespace, and returns the next character code (NaN at the end). */
export function skipWhitespace(cursor: Cursor): number {
  const { text } = cursor;
  for (;;) {
    const c = text.charCodeAt(cursor.offset);
    if (c !== 32 && c !== 10 && c !== 13 && c !== 9) return c;
    cursor.offset += 1;
  }
}

/** Whether a character may occur in an identifier. Non-ASCII characters are allowed: TLC prints them unescaped. */
function isWordCharacter(c: number): boolean {
  return (
    (c >= 97 && c <= 122) || // a-z
    (c >= 65 && c <= 90) || // A-Z
    (c >= 48 && c <= 57) || // 0-9
    c === 95 || // _
    c > 127
  );
}

/** Reads a possibly empty run of letters, digits and underscores. */
export function readWord(cursor: Cursor): string {
  const { text, offset } = cursor;
  let end = offset;
  while (isWordCharacter(text.charCodeAt(end))) end += 1;
  cursor.offset = end;
  return text.slice(offset, end);
}

/** Consumes `expected` if it is next in the text, and returns whether it was. */
export function consume(cursor: Cursor, expected: string): boolean {
  if (!cursor.text.startsWith(expected, cursor.offset)) return false;
  cursor.offset += expected.length;
  return true;
}

/** The source location of an offset in a text that begins at `start`. */
export function placeAt(text: string, offset: number, start: Place): Place {
  if (start.inOneLine === true) return { file: start.file, line: start.line };
  const before = text.slice(0, offset);
  const newlines = before.split('\n').length - 1;
  const column = offset - before.lastIndexOf('\n');
  return {
    file: start.file,
    line: (start.line ?? 1) + newlines,
    column: newlines === 0 ? column + (start.column ?? 1) - 1 : column,
  };
}

/** Describes the token at an offset, for an error message. */
function describeToken(text: string, offset: number): string {
  if (offset >= text.length) return 'end of input';
  const token = /^\s+|^[A-Za-z0-9_]+|^./su.exec(text.slice(offset, offset + 24))?.[0] ?? '';
  if (token.trim() === '') return 'whitespace';
  // A terminal would hide or interpret these characters.
  const isInvisible = /^[\p{Cc}\p{Cf}\ufffd]/u.test(token);
  return isInvisible
    ? `U+${(token.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0')}`
    : token;
}

/** Creates an "Expected …, got …" syntax error at the cursor. */
export function unexpected(cursor: Cursor, expected: string): InputError {
  const message = `Expected ${expected}, got ${describeToken(cursor.text, cursor.offset)}.`;
  return new InputError('syntax', message, placeAt(cursor.text, cursor.offset, cursor.place));
}

/** The end offset of the string literal at `start`, or -1 if it is not closed on the same line before `limit`. */
export function stringEnd(text: string, start: number, limit: number): number {
  for (let offset = start + 1; offset < limit; offset++) {
    const c = text.charCodeAt(offset);
    if (c === 34) return offset + 1;
    if (c === 92) offset += 1;
    else if (c === 10) return -1;
  }
  return -1;
}

/** Reads an integer. Returns undefined without advancing if the token is an identifier that starts with digits. */
export function readInteger(cursor: Cursor): number | bigint | undefined {
  const { text, offset } = cursor;
  const isNegative = text.charCodeAt(offset) === 45;
  let end = isNegative ? offset + 1 : offset;
  const first = end;
  let value = 0;
  for (let c = text.charCodeAt(end); c >= 48 && c <= 57; c = text.charCodeAt(end)) {
    value = value * 10 + (c - 48);
    end += 1;
  }
  cursor.offset = end;
  const nextLowercase = text.charCodeAt(end) | 32;
  if (end === first || (nextLowercase >= 97 && nextLowercase <= 122) || text.charCodeAt(end) === 95) {
    if (isNegative || end === first) throw unexpected(cursor, 'an integer');
    cursor.offset = offset;
    return undefined;
  }
  if (end - first <= 15) return isNegative && value !== 0 ? -value : value;
  if (end - first > 10_000) {
    throw new InputError(
      'too-large',
      'The integer has more than 10000 digits.',
      placeAt(text, offset, cursor.place),
    );
  }
  return normalizeInteger(BigInt(text.slice(offset, end)));
}

/** Reads the string literal at the cursor. */
export function readString(cursor: Cursor): string {
  const { text, offset: start } = cursor;
  const end = stringEnd(text, start, text.length);
  if (end < 0) {
    throw new InputError('syntax', 'Unterminated string.', placeAt(text, start, cursor.place));
  }
  cursor.offset = end;
  const raw = text.slice(start + 1, end - 1);
  // Copy the slice, because the value may outlive the input text.
  if (!raw.includes('\\')) return detach(raw);
  return raw.replace(/\\(.)/gsu, (pair, _, index: number) => {
    const character = Object.keys(escapes).find((name) => escapes[name] === pair);
    if (character !== undefined) return character;
    const message = `Invalid escape ${pair} in a string.`;
    throw new InputError('syntax', message, placeAt(text, start + 1 + index, cursor.place));
  });
}

/** Copies a string. In V8 a slice keeps its whole parent string alive, so long-lived strings must not be slices. */
export function detach(text: string): string {
  return text.length < 13 ? text : ` ${text}`.slice(1);
}

interface Name {
  /** Interned, which makes it cheap to use as a property key. */
  readonly text: string;
  readonly modelValue: ModelValue;
}

// A direct-mapped cache of identifiers. All states use the same few identifiers, and without the cache most of the
// parsing time is spent allocating strings and calling Symbol.for.
const nameCache: (Name | undefined)[] = Array.from({ length: 1024 }, () => undefined);

/** Reads an identifier, or returns undefined if there is none. */
export function readName(cursor: Cursor): Name | undefined {
  const { text, offset } = cursor;
  let end = offset;
  let hash = 0;
  for (let c = text.charCodeAt(end); isWordCharacter(c); c = text.charCodeAt(end)) {
    hash = (Math.imul(hash, 31) + c) | 0;
    end += 1;
  }
  if (end === offset) return undefined;
  cursor.offset = end;
  const slot = hash & 1023;
  const cached = nameCache[slot];
  if (cached !== undefined && cached.text.length === end - offset && text.startsWith(cached.text, offset))
    return cached;
  const copy = detach(text.slice(offset, end));
  const name = { text: copy, modelValue: modelValue(copy) };
  if (copy.length < 100) nameCache[slot] = name;
  return name;
}
