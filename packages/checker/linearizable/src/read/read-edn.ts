import { HistoryError } from '../client-history.js';

/** Where a text is read, and how far. */
interface Cursor {
  readonly text: string;
  at: number;
  /** Where each collection begins. */
  readonly starts: Map<unknown, number>;
}

export interface Edn {
  readonly values: readonly unknown[];
  /** The line in which an array or object of these values begins. */
  readonly lineOf: (value: unknown) => number | undefined;
}

const space = /(?:[\s,\uFEFF]|;.*|#!.*)+/y;
const token = /(?:\\.[^\s,()[\]{}";]*|[^\s,()[\]{}";\\]+)/uy;
const string = /"((?:[^"\\]|\\[^])*)"/y;
const closing: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '#{': '}' };

/**
 * Reads all values of a text in EDN, the notation of Clojure. Keywords and symbols become strings, lists and vectors
 * arrays, maps objects, and sets arrays in order. The tags of records are left out. A whole number that JavaScript cannot
 * hold stays text.
 *
 * @throws HistoryError `syntax`, with the line
 */
export function readEdn(text: string): Edn {
  const cursor: Cursor = { text, at: 0, starts: new Map() };
  const values: unknown[] = [];
  while (skip(cursor)) {
    const value = read(cursor);
    if (value !== nothing) values.push(value);
  }
  // Asked for in the order of the text, as a rule.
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

/** The first value of a text, if it begins with one. */
export function firstEdn(text: string): unknown {
  const cursor: Cursor = { text, at: 0, starts: new Map() };
  return skip(cursor) ? read(cursor) : null;
}

/** Stands for a value that `#_` leaves out. */
const nothing: unique symbol = Symbol('nothing');

function read(cursor: Cursor): unknown {
  const { text, at } = cursor;
  const char = text[at] as string;
  if (char === '"') return readString(cursor);
  if (char === '#') return readTagged(cursor);
  if (char === '^') {
    // Metadata belongs to the value after it, and is no part of it.
    cursor.at++;
    required(cursor);
    return required(cursor);
  }
  if (char === "'") {
    cursor.at++;
    return required(cursor);
  }
  if (char in closing) return readCollection(cursor, char);
  return atom(match(token, cursor) ?? fail(cursor, `"${char}" closes nothing`));
}

function readTagged(cursor: Cursor): unknown {
  const { text, at } = cursor;
  const next = text[at + 1];
  if (next === '{') return readCollection(cursor, '#{');
  if (next === '_') {
    cursor.at += 2;
    required(cursor);
    return nothing;
  }
  if (next === '"') {
    cursor.at++;
    return readString(cursor);
  }
  if (next === "'" || next === '^') {
    cursor.at++;
    return read(cursor);
  }
  const tag = match(token, cursor) ?? fail(cursor, 'a tag is expected after "#"');
  if (tag === '##NaN' || tag === '##Inf' || tag === '##-Inf') return tag.slice(2);
  return required(cursor);
}

function readCollection(cursor: Cursor, open: string): unknown {
  const start = cursor.at;
  const end = closing[open] as string;
  cursor.at += open.length;
  const members: unknown[] = [];
  for (;;) {
    if (!skip(cursor)) {
      cursor.at = start;
      return fail(cursor, `"${open}" is not closed: the file may be cut`);
    }
    if (cursor.text[cursor.at] === end) break;
    const member = read(cursor);
    if (member !== nothing) members.push(member);
  }
  cursor.at++;
  if (open === '#{') members.sort((one, other) => (textOf(one) < textOf(other) ? -1 : 1));
  const value = open === '{' ? mapOf(members, cursor) : members;
  cursor.starts.set(value, start);
  return value;
}

function mapOf(members: readonly unknown[], cursor: Cursor): object {
  if (members.length % 2 === 1) return fail(cursor, 'a map has a key without a value');
  const map: Record<string, unknown> = {};
  for (let at = 0; at < members.length; at += 2) {
    const name = textOf(members[at]);
    Object.defineProperty(map, name, {
      value: members[at + 1],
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
  const quoted = match(string, cursor) ?? fail(cursor, 'a string is not closed');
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
  if (digits !== undefined) return wholeNumber(digits);
  if (/^[-+]?\d+(?:\.\d*)?(?:[eE][-+]?\d+)?M?$/.test(text)) return Number(text.replace('M', ''));
  return text;
}

function character(name: string): string {
  const known: Readonly<Record<string, string>> = { newline: '\n', space: ' ', tab: '\t', return: '\r' };
  return known[name] ?? name;
}

/** The number, or its digits if it would lose some of them. */
export function wholeNumber(digits: string): number | string {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : digits.replace('+', '');
}

/** Goes to the next value. Returns false at the end of the text. */
function skip(cursor: Cursor): boolean {
  match(space, cursor);
  return cursor.at < cursor.text.length;
}

function required(cursor: Cursor): unknown {
  for (;;) {
    if (!skip(cursor)) return fail(cursor, 'a value is missing at the end: the file may be cut');
    const value = read(cursor);
    if (value !== nothing) return value;
  }
}

function match(pattern: RegExp, cursor: Cursor): string | undefined {
  pattern.lastIndex = cursor.at;
  const found = pattern.exec(cursor.text)?.[0];
  cursor.at += found?.length ?? 0;
  return found;
}

function fail(cursor: Cursor, message: string): never {
  const line = cursor.text.slice(0, cursor.at).split('\n').length;
  throw new HistoryError('syntax', message, { line });
}
