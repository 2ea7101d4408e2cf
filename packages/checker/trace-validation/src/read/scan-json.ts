import { JsonScanner } from '@synod/tla/internal';

// Locates the parts of a JSON text without parsing it. It is used to inspect a file's prefix, and to find line
// numbers in text that has already been parsed.

/** A field of the object at the start of a text. */
export interface Member {
  readonly name: string;
  /** The index of the first character of its value. */
  readonly offset: number;
}

/**
 * The fields of the object at the start of a text, which may be truncated. Empty if it does not start with an object.
 */
export function members(text: string): readonly Member[] {
  const fields: Member[] = [];
  let offset = skipWhitespace(text, 0);
  if (text[offset] !== '{') return fields;
  do {
    const start = skipWhitespace(text, offset + 1);
    const end = skipValue(text, start);
    const name = parseName(text.slice(start, end));
    const colon = skipWhitespace(text, end);
    if (name === undefined || text[colon] !== ':') return fields;
    const value = skipWhitespace(text, colon + 1);
    if (value < text.length) fields.push({ name, offset: value });
    offset = skipWhitespace(text, skipValue(text, value));
  } while (text[offset] === ',');
  return fields;
}

/** The start offsets of the elements of the array at `start`. */
export function elements(text: string, start: number): readonly number[] {
  const offsets: number[] = [];
  if (text[start] !== '[') return offsets;
  for (let offset = start; offset === start || text[offset] === ',';) {
    const element = skipWhitespace(text, offset + 1);
    const end = skipValue(text, element);
    if (end === element) return offsets;
    offsets.push(element);
    offset = skipWhitespace(text, end);
  }
  return offsets;
}

/** Converts ascending offsets to one-based line numbers. */
export function linesOf(text: string, offsets: readonly number[]): readonly number[] {
  let line = 1;
  let next = text.indexOf('\n');
  return offsets.map((offset) => {
    while (next >= 0 && next < offset) {
      line += 1;
      next = text.indexOf('\n', next + 1);
    }
    return line;
  });
}

function parseName(text: string): string | undefined {
  try {
    const name: unknown = JSON.parse(text);
    return typeof name === 'string' ? name : undefined;
  } catch {
    return undefined;
  }
}

function skipWhitespace(text: string, offset: number): number {
  const whitespace = /[ \t\r\n]*/y;
  whitespace.lastIndex = offset;
  whitespace.test(text);
  return whitespace.lastIndex;
}

/**
 * Returns the end of the value at `start`: the end of the text if it is truncated, or `start` if no value starts there.
 */
function skipValue(text: string, start: number): number {
  const scanned = new JsonScanner().scan(text, start);
  if (scanned.type === 'end') return scanned.at;
  return scanned.type === 'wrong' && scanned.at === start ? start : text.length;
}
