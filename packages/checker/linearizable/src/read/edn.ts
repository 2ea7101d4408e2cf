import { hasInvalidBytes, invalidBytesMessage } from '@synod/text/internal';
import { HistoryError } from '../history.js';

/** The parser's input and position. */
interface Cursor {
  readonly text: string;
  offset: number;
  /** The start offset of each collection. */
  readonly starts: Map<unknown, number>;
}

export interface EdnDocument {
  readonly values: readonly unknown[];
  /** The line on which an array or object among these values starts. */
  readonly lineOf: (value: unknown) => number | undefined;
}

const space = /(?:[\s,]|;.*|#!.*)+/y;
const token = /(?:\\.[^\s,()[\]{}";]*|[^\s,()[\]{}";\\]+)/uy;
const string = /"((?:[^"\\]|\\[^])*)"/y;
const closing: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '#{': '}' };

/**
 * Parses all values in a text in EDN, Clojure's data notation. Keywords and symbols become strings, lists and
 * vectors become arrays, maps become objects, and sets become sorted arrays. Record tags are dropped. An integer that a
 * JavaScript number cannot represent stays a string.
 *
 * @throws HistoryError `syntax`, with the line
 */
export function parseEdn(text: string): EdnDocument {
  const cursor: Cursor = { text, offset: 0, starts: new Map() };
  const values: unknown[] = [];
  while (skip(cursor)) {
    const value = read(cursor);
    if (value !== discarded) values.push(value);
  }
  // Line numbers are usually requested in ascending order, so count incrementally.
  let line = 1;
  let counted = 0;
  const lineOf = (value: unknown): number | undefined => {
    const start = cursor.starts.get(value);
    if (start === undefined) return undefined;
    if (start < counted) [line, counted] = [1, 0];
    for (; counted < start; counted++) if (text.charCodeAt(counted) === 10) line++;
    return line;
  };
  return { values, lineOf };
}

/** Parses the first value in the input. Returns null if there is none. */
export function parseFirstEdn(text: string): unknown {
  const cursor: Cursor = { text, offset: 0, starts: new Map() };
  return skip(cursor) ? read(cursor) : null;
}

/** The sentinel that `read` returns for a value discarded with `#_`. */
const discarded: unique symbol = Symbol('nothing');

function read(cursor: Cursor): unknown {
  const { text, offset } = cursor;
  const char = text[offset] as string;
  if (char === '"') return readString(cursor);
  if (char === '#') return readTagged(cursor);
  if (char === '^') {
    // Metadata annotates the following value, and is not part of it.
    cursor.offset++;
    readRequired(cursor);
    return readRequired(cursor);
  }
  if (char === "'") {
    cursor.offset++;
    return readRequired(cursor);
  }
  if (char in closing) return readCollection(cursor, char);
  return atom(match(token, cursor) ?? fail(cursor, `unmatched "${char}"`));
}

function readTagged(cursor: Cursor): unknown {
  const { text, offset } = cursor;
  const next = text[offset + 1];
  if (next === '{') return readCollection(cursor, '#{');
  if (next === '_') {
    cursor.offset += 2;
    readRequired(cursor);
    return discarded;
  }
  if (next === '"') {
    cursor.offset++;
    return readString(cursor);
  }
  if (next === "'" || next === '^') {
    cursor.offset++;
    return read(cursor);
  }
  const tag = match(token, cursor) ?? fail(cursor, 'expected a tag after "#"');
  if (tag === '##NaN' || tag === '##Inf' || tag === '##-Inf') return tag.slice(2);
  return readRequired(cursor);
}

function readCollection(cursor: Cursor, open: string): unknown {
  const start = cursor.offset;
  const end = closing[open] as string;
  cursor.offset += open.length;
  const elements: unknown[] = [];
  for (;;) {
    if (!skip(cursor)) {
      cursor.offset = start;
      return fail(cursor, `"${open}" is not closed; the file may be truncated`);
    }
    if (cursor.text[cursor.offset] === end) break;
    const element = read(cursor);
    if (element !== discarded) elements.push(element);
  }
  cursor.offset++;
  if (open === '#{') elements.sort((a, b) => (textOf(a) < textOf(b) ? -1 : 1));
  const value = open === '{' ? mapOf(elements, cursor) : elements;
  cursor.starts.set(value, start);
  return value;
}

function mapOf(elements: readonly unknown[], cursor: Cursor): object {
  if (elements.length % 2 === 1) return fail(cursor, 'a map has a key without a value');
  const map: Record<string, unknown> = {};
  for (let offset = 0; offset < elements.length; offset += 2) {
    const name = textOf(elements[offset]);
    Object.defineProperty(map, name, {
      value: elements[offset + 1],
      enumerable: true,
      writable: true,
      configurable: true,
    });
  }
  return map;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function readString(cursor: Cursor): string {
  const quoted = match(string, cursor) ?? fail(cursor, 'unterminated string');
  return quoted
    .slice(1, -1)
    .replaceAll(/\\(?:u([\da-fA-F]{4})|([^]))/g, (_, code: string | undefined, char: string) => {
      if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
      return { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' }[char] ?? char;
    });
}

function atom(text: string): unknown {
  if (text === 'nil') return null;
  if (text === 'true') return true;
  if (text === 'false') return false;
  if (text.startsWith(':')) return text.replace(/^::?/, '');
  if (text.startsWith('\\')) return character(text.slice(1));
  const [, digits] = /^([-+]?\d+)N?$/.exec(text) ?? [];
  if (digits !== undefined) return parseInteger(digits);
  if (/^[-+]?\d+(?:\.\d*)?(?:[eE][-+]?\d+)?M?$/.test(text)) return Number(text.replace('M', ''));
  return text;
}

function character(name: string): string {
  const namedCharacters: Readonly<Record<string, string>> = {
    newline: '\n',
    space: ' ',
    tab: '\t',
    return: '\r',
  };
  return namedCharacters[name] ?? name;
}

/** The integer as a number, or as its digits if a number would lose precision. */
export function parseInteger(digits: string): number | string {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : digits.replace('+', '');
}

/** Skips to the next value. Returns false at the end of the text. */
function skip(cursor: Cursor): boolean {
  match(space, cursor);
  return cursor.offset < cursor.text.length;
}

function readRequired(cursor: Cursor): unknown {
  for (;;) {
    if (!skip(cursor)) return fail(cursor, 'expected a value at the end of the file; it may be truncated');
    const value = read(cursor);
    if (value !== discarded) return value;
  }
}

function match(pattern: RegExp, cursor: Cursor): string | undefined {
  pattern.lastIndex = cursor.offset;
  const matched = pattern.exec(cursor.text)?.[0];
  if (pattern !== space && hasInvalidBytes(matched ?? '')) fail(cursor, invalidBytesMessage);
  cursor.offset += matched?.length ?? 0;
  return matched;
}

function fail(cursor: Cursor, message: string): never {
  const line = cursor.text.slice(0, cursor.offset).split('\n').length;
  throw new HistoryError('syntax', message, { line });
}
