import type { Json } from '@synod/tla';
import type { ExactTimes } from '../trace.js';
import { mayRepeatKeys, parseWithRepeats, type ResolveRepeat } from './repeated-keys.js';

/** Matches a number that may lose precision. Most digits inside strings do not match, because they follow a quote or a letter. */
const longNumberPattern = /[:,[\s]-?\d[\d.]{15}|^-?\d[\d.]{15}/;
/** Matches strings, which are left unchanged, and numbers. */
const stringsAndNumbers =
  /"[^"\\]*(?:\\[^][^"\\]*)*"|(?<![\w.+-])-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.+-])/g;

/**
 * Like JSON.parse, but without rounding numbers of more than 15 digits. They become `{"#bigint":"…"}`, as in traces, or
 * `{"#decimal":"…"}`, unless they are safe integers or floats that round-trip.
 *
 * @param resolveRepeat decides the value of a key that has several. By default, the last one counts
 * @throws SyntaxError as JSON.parse does
 */
export function parseExactly(text: string, resolveRepeat?: ResolveRepeat): Json {
  const exact =
    mayHaveLongNumber(text) && longNumberPattern.test(text)
      ? text.replace(stringsAndNumbers, (token) => (token.startsWith('"') ? token : longNumber(token)))
      : text;
  const json = JSON.parse(exact) as Json;
  return resolveRepeat !== undefined && mayRepeatKeys(exact, json)
    ? parseWithRepeats(exact, resolveRepeat)
    : json;
}

/** Whether there are 16 digits and points in a row. Unlike a regular expression, this skips most characters. */
export function mayHaveLongNumber(text: string): boolean {
  for (let last = 15; last < text.length;) {
    let offset = last;
    for (let code = text.charCodeAt(offset); code >= 46 && code <= 57; code = text.charCodeAt(--offset))
      if (last - offset === 15) return true;
    last = offset + 16;
  }
  return false;
}

function longNumber(text: string): string {
  // Programs print a float as the shortest decimal that round-trips, so parsing it loses nothing.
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

/**
 * Rounds `start` and `end` to JavaScript numbers so that they pass schema validation, and returns their exact digits
 * separately. This is needed for Unix time in nanoseconds, which has 19 digits.
 */
export function extractExactTimes(json: unknown): { readonly line: unknown; readonly exact?: ExactTimes } {
  if (typeof json !== 'object' || json === null) return { line: json };
  const { start, end } = json as { readonly start?: unknown; readonly end?: unknown };
  if (start === undefined || end === undefined) return { line: json };
  const [startText, endText] = [longNumberText(start), longNumberText(end)];
  if (startText === undefined && endText === undefined) return { line: json };
  const line = {
    ...json,
    start: startText === undefined ? start : Number(startText),
    end: endText === undefined ? end : Number(endText),
  };
  return { line, exact: { start: startText ?? textOf(start), end: endText ?? textOf(end) } };
}

/** Formats a time. The fallback is irrelevant, because the schema rejects a time that is not a number. */
function textOf(time: unknown): string {
  return typeof time === 'number' ? String(time) : '0';
}
