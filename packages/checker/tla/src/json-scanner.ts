import { placeAt } from './cursor.js';
import { InputError, type Place } from './error.js';
import type { Json } from './json-values.js';

/**
 * JSON.parse. A byte-order mark before the text is passed over.
 *
 * @throws InputError where the text stops being JSON, with the cause if it is one that people meet: a comment, a comma too
 *   many, Python's NaN
 */
export function parseJson(text: string, place: Place = {}): Json {
  const content = text.startsWith('\ufeff') ? text.slice(1) : text;
  try {
    return JSON.parse(content) as Json;
  } catch (cause) {
    if (content.trim() === '') throw new InputError('json', 'The file is empty.', place, { cause });
    const fault = jsonFault(content);
    const where = fault === undefined ? place : placeAt(content, fault.at, place);
    const message =
      fault?.cause === undefined ? 'This is not JSON, or it was cut.' : `This is not JSON: ${fault.cause}.`;
    throw new InputError('json', message, where, { cause });
  }
}

/** Where a text of JSON ends, as far as a piece of it tells. */
export type Scanned =
  /** The value ends before this index. */
  | { readonly type: 'end'; readonly at: number }
  /** It may go on in the next line. */
  | { readonly type: 'more' }
  /** The piece ends inside a text, a word or a number, which go on in no other line. */
  | { readonly type: 'cut'; readonly at: number }
  /** Here it is not JSON. */
  | { readonly type: 'wrong'; readonly at: number };

type Expected = 'value' | 'element' | 'first element' | 'name' | 'first name' | 'colon' | 'rest';

const blank = /[ \t\r\n]*/y;
const number = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.+-])/y;
const word = /(?:true|false|null)(?!\w)/y;
/** The beginnings of numbers and words that were cut. */
const begun = /(?:-?(?:0|[1-9]\d*)?(?:\.\d*)?(?:[eE][+-]?)?|[a-zA-Z]{1,8})$/y;
// oxlint-disable-next-line no-control-regex
const plain = /[^"\\\u0000-\u001f]*/y;
const escape = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;

/** Follows one value of JSON through the lines that it stands in, and notices where it is none. Keeps no text. */
export class JsonScanner {
  /** Whether each bracket that is open is that of an object. */
  readonly #objects: boolean[] = [];
  #expected: Expected = 'value';

  /** Scans a piece from `start`; the next piece goes on where this one has ended. */
  scan(text: string, start: number): Scanned {
    for (let at = start; ; ) {
      at = match(blank, text, at);
      if (at >= text.length) return { type: 'more' };
      const next = this.#token(text, at);
      if (typeof next !== 'number') return next;
      at = next;
      if (this.#expected === 'rest' && this.#objects.length === 0) return { type: 'end', at };
    }
  }

  /** Takes what stands at `at`; returns its end. */
  #token(text: string, at: number): number | Scanned {
    const c = text[at] as string;
    const expected = this.#expected;
    const isObject = this.#objects.at(-1) === true;
    if (c === (isObject ? '}' : ']') && (expected === 'rest' || expected.startsWith('first'))) {
      this.#objects.pop();
      this.#expected = 'rest';
      return at + 1;
    }
    if (expected === 'rest') {
      if (c !== ',') return { type: 'wrong', at };
      this.#expected = isObject ? 'name' : 'element';
      return at + 1;
    }
    if (expected === 'colon') {
      if (c !== ':') return { type: 'wrong', at };
      this.#expected = 'value';
      return at + 1;
    }
    if (expected === 'name' || expected === 'first name') {
      if (c !== '"') return { type: 'wrong', at };
      this.#expected = 'colon';
      return stringEnd(text, at);
    }
    if (c === '{' || c === '[') {
      this.#objects.push(c === '{');
      this.#expected = c === '{' ? 'first name' : 'first element';
      return at + 1;
    }
    this.#expected = 'rest';
    if (c === '"') return stringEnd(text, at);
    const end = Math.max(match(number, text, at), match(word, text, at));
    if (end > at) return end;
    return { type: match(begun, text, at) > at ? 'cut' : 'wrong', at };
  }
}

function stringEnd(text: string, quote: number): number | Scanned {
  for (let at = quote + 1; ; ) {
    at = match(plain, text, at);
    if (text[at] === '"') return at + 1;
    const end = match(escape, text, at);
    if (end === at)
      return { type: /^\\?(?:u[0-9a-fA-F]{0,3})?\r?$/.test(text.slice(at, at + 7)) ? 'cut' : 'wrong', at };
    at = end;
  }
}

/** The end of what an expression finds at `at`; `at` if it finds nothing there. */
function match(expression: RegExp, text: string, at: number): number {
  expression.lastIndex = at;
  return expression.test(text) ? expression.lastIndex : at;
}

/** The place where a text stops being JSON, and why. */
export interface JsonFault {
  /** Where it stops being JSON. */
  readonly at: number;
  /** Whether it is the beginning of JSON, and no more. */
  readonly cut: boolean;
  /** The cause in a sentence without its full stop, where it is one that people meet. */
  readonly cause: string | undefined;
}

/** Says why a text is not JSON. Undefined if it is. */
export function jsonFault(text: string, start = 0): JsonFault | undefined {
  const scanned = new JsonScanner().scan(text, start);
  if (scanned.type === 'more') return { at: text.length, cut: true, cause: undefined };
  if (scanned.type === 'cut') return { at: scanned.at, cut: true, cause: oddity(text, scanned.at) };
  if (scanned.type === 'wrong') return { at: scanned.at, cut: false, cause: oddity(text, scanned.at) };
  const at = match(blank, text, scanned.at);
  return at >= text.length ? undefined : { at, cut: false, cause: oddity(text, at) };
}

/** Mistakes that people and programs make in JSON, by what stands where it stops being JSON. */
const oddities: readonly (readonly [RegExp, (found: string) => string])[] = [
  [
    /-?(?:NaN|Infinity)\b/y,
    (found) => `${found}, which Python writes, is not a number of JSON; write null or a text in its place`,
  ],
  [/\/[/*]|#/y, (found) => `a comment begins with ${found}, and JSON has none: take it out`],
  [/(?:None|True|False|undefined)\b/y, (found) => `${found} is not JSON, which has null, true and false`],
  [/'/y, () => 'names and texts stand in double quotes in JSON, and here is a single one'],
  [/[“”„‟‘’«»]/y, (found) => `the quote ${found} is a curly one: JSON has straight ones`],
  [
    // oxlint-disable-next-line no-control-regex
    /[\u0000-\u001f]/y,
    (found) =>
      `a text has the character ${code(found)} in it, which JSON writes as \\u${code(found).slice(2)}`,
  ],
  [
    /[\u00a0\u2000-\u200b\u2028\u2029\u202f\u3000\ufeff]/y,
    (found) => `the blank here is ${code(found)}, and JSON knows plain ones only`,
  ],
  [
    /[A-Za-z_$]\w*\s*:/y,
    (found) => `the name ${found.replace(/\s*:$/, '').slice(0, 40)} needs double quotes`,
  ],
];

function oddity(text: string, at: number): string | undefined {
  if (/[}\]]/.test(text[at] ?? '') && /,\s*$/.test(text.slice(Math.max(0, at - 200), at)))
    return `a comma stands before ${text[at]}, with nothing behind it: take it out`;
  for (const [expression, say] of oddities) {
    const end = match(expression, text, at);
    if (end > at) return say(text.slice(at, end));
  }
  return undefined;
}

function code(character: string): string {
  return `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}
