import { type Json, JsonScanner } from '@synod/tla';

// Where the parts of a JSON text stand, found without parsing it: of a text that is only the beginning of a file, and
// of one that has been parsed, to know the lines.

/** A field of the object that a text begins with. */
export interface Member {
  readonly name: string;
  /** The index of the first character of its value. */
  readonly at: number;
}

/** The fields of the object that a text begins with, as far as the text goes. None if it begins with no object. */
export function members(text: string): readonly Member[] {
  const found: Member[] = [];
  let at = skipBlanks(text, 0);
  if (text[at] !== '{') return found;
  do {
    const start = skipBlanks(text, at + 1);
    const end = skipValue(text, start);
    const name = parseName(text.slice(start, end));
    const colon = skipBlanks(text, end);
    if (name === undefined || text[colon] !== ':') return found;
    const value = skipBlanks(text, colon + 1);
    if (value < text.length) found.push({ name, at: value });
    at = skipBlanks(text, skipValue(text, value));
  } while (text[at] === ',');
  return found;
}

/** Where the elements of the array begin that begins here. */
export function elements(text: string, start: number): readonly number[] {
  const found: number[] = [];
  if (text[start] !== '[') return found;
  for (let at = start; at === start || text[at] === ','; ) {
    const element = skipBlanks(text, at + 1);
    const end = skipValue(text, element);
    if (end === element) return found;
    found.push(element);
    at = skipBlanks(text, end);
  }
  return found;
}

/** The lines, from 1, of these places in a text, which are given in their order. */
export function linesOf(text: string, places: readonly number[]): readonly number[] {
  let line = 1;
  let next = text.indexOf('\n');
  return places.map((place) => {
    while (next >= 0 && next < place) {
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

function skipBlanks(text: string, at: number): number {
  const blanks = /[ \t\r\n]*/y;
  blanks.lastIndex = at;
  blanks.test(text);
  return blanks.lastIndex;
}

/** The end of the value that begins here; that of the text, if it is cut before. None begins where this is the start. */
function skipValue(text: string, start: number): number {
  const scanned = new JsonScanner().scan(text, start);
  if (scanned.type === 'end') return scanned.at;
  return scanned.type === 'wrong' && scanned.at === start ? start : text.length;
}

/** Nothing shorter is rounded. In a text, digits mostly stand behind a quote or a letter. */
const long = /[:,[\s]-?\d[\d.]{15}|^-?\d[\d.]{15}/;
/** Strings, in which digits stay as they are, and numbers. */
const stringsAndNumbers =
  /"[^"\\]*(?:\\[^][^"\\]*)*"|(?<![\w.+-])-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.+-])/g;

/**
 * JSON.parse, which rounds numbers of more than 15 digits: here they stand with all of these, as `{"#bigint":"…"}`, as traces write
 * a whole one, or as `{"#decimal":"…"}`, unless they are whole and exact nevertheless.
 *
 * @throws SyntaxError as JSON.parse does
 */
export function parseExactly(text: string): Json {
  const exact = long.test(text)
    ? text.replace(stringsAndNumbers, (found) => (found.startsWith('"') ? found : longNumber(found)))
    : text;
  return JSON.parse(exact) as Json;
}

function longNumber(text: string): string {
  // Programs write a number with a point as short as it can be: then it is the one that is parsed.
  if (text.length < 16 || (text.includes('.') && String(Number(text)) === text)) return text;
  const decimal = plainDecimal(text);
  if (decimal === undefined) return text;
  const digits = decimal.replace(/^-?0*\.?0*|\./g, '');
  if (!decimal.includes('.'))
    return Number.isSafeInteger(Number(decimal)) ? decimal : JSON.stringify({ '#bigint': decimal });
  return digits.length <= 15 ? text : JSON.stringify({ '#decimal': decimal });
}

/** A number of JSON without an exponent and without zeros behind its point. Undefined if that would be very long. */
function plainDecimal(text: string): string | undefined {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] =
    /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/.exec(text) ?? [];
  const shift = Number(exponent);
  if (Math.abs(shift) > 400) return undefined;
  const point = whole.length + shift;
  const digits = (whole + fraction).padStart(whole.length + fraction.length - Math.min(point - 1, 0), '0');
  const at = Math.max(point, 1);
  const before = digits
    .slice(0, at)
    .padEnd(at, '0')
    .replace(/^0+(?=\d)/, '');
  const after = digits.slice(at).replace(/0+$/, '');
  return after === '' ? `${sign}${before}` : `${sign}${before}.${after}`;
}

/** The digits of a long number; undefined for any other value. */
export function longText(json: unknown): string | undefined {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return undefined;
  const number = json as { readonly [tag: string]: unknown };
  const text = number['#bigint'] ?? number['#decimal'];
  return typeof text === 'string' && /^-?\d{1,10000}(?:\.\d+)?$/.test(text) ? text : undefined;
}

/** Array.isArray takes no readonly array for one. */
export function isArray(json: Json): json is readonly Json[] {
  return Array.isArray(json);
}
