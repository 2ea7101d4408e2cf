import { InputError, type Place } from '../error.js';
import { placeAt } from '../parse/cursor.js';
import type { Json } from '../values/json.js';
import { decodeText, validText } from './encoding.js';

/**
 * JSON.parse with better errors.
 *
 * @throws InputError with the location of the syntax error, and an explanation for common mistakes such as a comment,
 * a trailing comma or Python's NaN
 */
export function parseJson(text: string, place: Place = {}): Json {
  const content = validText(decodeText(text), place);
  try {
    return JSON.parse(content) as Json;
  } catch (cause) {
    if (content.trim() === '') throw new InputError('json', 'The file is empty.', place, { cause });
    const syntaxError = findJsonSyntaxError(content);
    const errorPlace = syntaxError === undefined ? place : placeAt(content, syntaxError.at, place);
    const message =
      syntaxError?.cause === undefined ? 'Invalid or truncated JSON.' : `Invalid JSON: ${syntaxError.cause}.`;
    throw new InputError('json', message, errorPlace, { cause });
  }
}

/** The result of scanning one line of a JSON text. */
export type ScanResult =
  /** The value ends before this index. */
  | { readonly type: 'end'; readonly at: number }
  /** The value may continue on the next line. */
  | { readonly type: 'more' }
  /** The input is truncated inside a string, keyword or number, none of which can span lines. */
  | { readonly type: 'cut'; readonly at: number }
  /** There is a syntax error at this index. */
  | { readonly type: 'wrong'; readonly at: number };

type Expected = 'value' | 'element' | 'first element' | 'name' | 'first name' | 'colon' | 'separator';

const whitespace = /[ \t\r\n]*/y;
const number = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.+-])/y;
const keyword = /(?:true|false|null)(?!\w)/y;
/** Matches a prefix of a number or keyword at the end of the input. */
const truncatedToken = /(?:-?(?:0|[1-9]\d*)?(?:\.\d*)?(?:[eE][+-]?)?|[a-zA-Z]{1,8})$/y;
// oxlint-disable-next-line no-control-regex
const unescapedCharacters = /[^"\\\u0000-\u001f]*/y;
const escape = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;

/** Validates one JSON value incrementally, line by line, without retaining the text. */
export class JsonScanner {
  /** The stack of open brackets: true for an object, false for an array. */
  readonly #isObjectStack: boolean[] = [];
  #expected: Expected = 'value';

  /** Scans `text` from `start`. The next call continues where this one stopped. */
  scan(text: string, start: number): ScanResult {
    for (let at = start; ;) {
      at = match(whitespace, text, at);
      if (at >= text.length) return { type: 'more' };
      const next = this.#token(text, at);
      if (typeof next !== 'number') return next;
      at = next;
      if (this.#expected === 'separator' && this.#isObjectStack.length === 0) return { type: 'end', at };
    }
  }

  /** Consumes the token at index `at`, and returns its end. */
  #token(text: string, at: number): number | ScanResult {
    const c = text[at] as string;
    const expected = this.#expected;
    const isObject = this.#isObjectStack.at(-1) === true;
    if (c === (isObject ? '}' : ']') && (expected === 'separator' || expected.startsWith('first'))) {
      this.#isObjectStack.pop();
      this.#expected = 'separator';
      return at + 1;
    }
    if (expected === 'separator') {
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
      this.#isObjectStack.push(c === '{');
      this.#expected = c === '{' ? 'first name' : 'first element';
      return at + 1;
    }
    this.#expected = 'separator';
    if (c === '"') return stringEnd(text, at);
    const end = Math.max(match(number, text, at), match(keyword, text, at));
    if (end > at) return end;
    return { type: match(truncatedToken, text, at) > at ? 'cut' : 'wrong', at };
  }
}

function stringEnd(text: string, quote: number): number | ScanResult {
  for (let at = quote + 1; ;) {
    at = match(unescapedCharacters, text, at);
    if (text[at] === '"') return at + 1;
    const end = match(escape, text, at);
    if (end === at)
      return { type: /^\\?(?:u[0-9a-fA-F]{0,3})?\r?$/.test(text.slice(at, at + 7)) ? 'cut' : 'wrong', at };
    at = end;
  }
}

/** The end of the match of a sticky regular expression at index `at`, or `at` if it does not match. */
function match(expression: RegExp, text: string, at: number): number {
  expression.lastIndex = at;
  return expression.test(text) ? expression.lastIndex : at;
}

/** A JSON syntax error. */
export interface JsonSyntaxError {
  /** The index of the error. */
  readonly at: number;
  /** Whether the text is truncated, that is, a proper prefix of valid JSON. */
  readonly cut: boolean;
  /** An explanation without a final full stop, if the error is a common one. */
  readonly cause: string | undefined;
}

/** Finds the first syntax error in a JSON text. Returns undefined if the text is valid. */
export function findJsonSyntaxError(text: string, start = 0): JsonSyntaxError | undefined {
  const result = new JsonScanner().scan(text, start);
  if (result.type === 'more') return { at: text.length, cut: true, cause: undefined };
  if (result.type === 'cut') return { at: result.at, cut: true, cause: explainError(text, result.at) };
  if (result.type === 'wrong') return { at: result.at, cut: false, cause: explainError(text, result.at) };
  const at = match(whitespace, text, result.at);
  return at >= text.length ? undefined : { at, cut: false, cause: explainError(text, at) };
}

/** Common mistakes in JSON, each recognized by the text at the position of the error. */
const commonMistakes: readonly (readonly [RegExp, (token: string) => string])[] = [
  [
    /-?(?:NaN|Infinity)\b/y,
    (token) => `${token} is not a JSON number, although Python writes it; use null or a string instead`,
  ],
  [/\/[/*]|#/y, (token) => `comments are not allowed; remove the one that starts with ${token}`],
  [/(?:None|True|False|undefined)\b/y, (token) => `${token} is not a JSON value; use null, true or false`],
  [/'/y, () => 'keys and strings must be in double quotes, not single quotes'],
  [/[“”„‟‘’«»]/y, (token) => `${token} is a curly quote; use straight double quotes`],
  [
    // oxlint-disable-next-line no-control-regex
    /[\u0000-\u001f]/y,
    (token) =>
      `a string contains the control character ${codePoint(token)}; escape it as \\u${codePoint(token).slice(2)}`,
  ],
  [
    /[\u00a0\u2000-\u200b\u2028\u2029\u202f\u3000\ufeff]/y,
    (token) => `${codePoint(token)} is not valid whitespace; use an ordinary space`,
  ],
  [
    /[A-Za-z_$]\w*\s*:/y,
    (token) => `the key ${token.replace(/\s*:$/, '').slice(0, 40)} must be in double quotes`,
  ],
];

function explainError(text: string, at: number): string | undefined {
  if (/[}\]]/.test(text[at] ?? '') && /,\s*$/.test(text.slice(Math.max(0, at - 200), at)))
    return `remove the trailing comma before ${text[at]}`;
  for (const [expression, explain] of commonMistakes) {
    const end = match(expression, text, at);
    if (end > at) return explain(text.slice(at, end));
  }
  return undefined;
}

function codePoint(character: string): string {
  return `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}
