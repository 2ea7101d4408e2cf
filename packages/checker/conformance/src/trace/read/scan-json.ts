import { type Json, JsonScanner } from '@synod/tla';

// Locates the parts of a JSON text without parsing it. This works on the start of a file, and provides line numbers for
// a text that was already parsed.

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
  const found: Member[] = [];
  let offset = skipBlanks(text, 0);
  if (text[offset] !== '{') return found;
  do {
    const start = skipBlanks(text, offset + 1);
    const end = skipValue(text, start);
    const name = parseName(text.slice(start, end));
    const colon = skipBlanks(text, end);
    if (name === undefined || text[colon] !== ':') return found;
    const value = skipBlanks(text, colon + 1);
    if (value < text.length) found.push({ name, offset: value });
    offset = skipBlanks(text, skipValue(text, value));
  } while (text[offset] === ',');
  return found;
}

/** The start offsets of the elements of the array at `start`. */
export function elements(text: string, start: number): readonly number[] {
  const found: number[] = [];
  if (text[start] !== '[') return found;
  for (let offset = start; offset === start || text[offset] === ','; ) {
    const element = skipBlanks(text, offset + 1);
    const end = skipValue(text, element);
    if (end === element) return found;
    found.push(element);
    offset = skipBlanks(text, end);
  }
  return found;
}

/** Converts ascending offsets to line numbers, from 1. */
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

function skipBlanks(text: string, offset: number): number {
  const blanks = /[ \t\r\n]*/y;
  blanks.lastIndex = offset;
  blanks.test(text);
  return blanks.lastIndex;
}

/**
 * Returns the end of the value at `start`: the end of the text if it is truncated, or `start` if no value starts there.
 */
function skipValue(text: string, start: number): number {
  const scanned = new JsonScanner().scan(text, start);
  if (scanned.type === 'end') return scanned.at;
  return scanned.type === 'wrong' && scanned.at === start ? start : text.length;
}

/** Matches a number that may lose precision. Digits inside strings usually follow a quote or a letter. */
const longNumberPattern = /[:,[\s]-?\d[\d.]{15}|^-?\d[\d.]{15}/;
/** Matches strings, which are left unchanged, and numbers. */
const stringsAndNumbers =
  /"[^"\\]*(?:\\[^][^"\\]*)*"|(?<![\w.+-])-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.+-])/g;

/**
 * Like JSON.parse, but without rounding numbers of more than 15 digits. They become `{"#bigint":"…"}`, as in traces, or
 * `{"#decimal":"…"}`, unless a JavaScript number represents them exactly.
 *
 * @throws SyntaxError as JSON.parse does
 */
export function parseExactly(text: string): Json {
  const exact = longNumberPattern.test(text)
    ? text.replace(stringsAndNumbers, (found) => (found.startsWith('"') ? found : longNumber(found)))
    : text;
  return JSON.parse(exact) as Json;
}

function longNumber(text: string): string {
  // Programs print the shortest decimal that identifies a float, and such a number parses exactly.
  if (text.length < 16 || (text.includes('.') && String(Number(text)) === text)) return text;
  const decimal = plainDecimal(text);
  if (decimal === undefined) return text;
  const digits = decimal.replace(/^-?0*\.?0*|\./g, '');
  if (!decimal.includes('.'))
    return Number.isSafeInteger(Number(decimal)) ? decimal : JSON.stringify({ '#bigint': decimal });
  return digits.length <= 15 ? text : JSON.stringify({ '#decimal': decimal });
}

/** Rewrites a JSON number without an exponent or trailing zeros. Returns undefined if the result would be very long. */
function plainDecimal(text: string): string | undefined {
  const [, sign = '', integer = '', fraction = '', exponent = '0'] =
    /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/.exec(text) ?? [];
  const shift = Number(exponent);
  if (Math.abs(shift) > 400) return undefined;
  const point = integer.length + shift;
  const digits = (integer + fraction).padStart(
    integer.length + fraction.length - Math.min(point - 1, 0),
    '0',
  );
  const pointIndex = Math.max(point, 1);
  const before = digits
    .slice(0, pointIndex)
    .padEnd(pointIndex, '0')
    .replace(/^0+(?=\d)/, '');
  const after = digits.slice(pointIndex).replace(/0+$/, '');
  return after === '' ? `${sign}${before}` : `${sign}${before}.${after}`;
}

/** The digits of a `#bigint` or `#decimal`; undefined for any other value. */
export function longNumberText(json: unknown): string | undefined {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return undefined;
  const number = json as { readonly [tag: string]: unknown };
  const text = number['#bigint'] ?? number['#decimal'];
  return typeof text === 'string' && /^-?\d{1,10000}(?:\.\d+)?$/.test(text) ? text : undefined;
}

/** `Array.isArray` does not narrow readonly arrays. */
export function isArray(json: Json): json is readonly Json[] {
  return Array.isArray(json);
}
