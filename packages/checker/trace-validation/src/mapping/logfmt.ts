import type { Json } from '@synod/tla';
import { parseExactly } from '../read/exact-numbers.js';

// This is a custom parser because the logfmt parsers on npm accept any text, so a corrupt line would go unnoticed. They
// also drop escapes and do not distinguish `1` from `"1"`.

/** A key or a bare word, and optionally a value. Either may be quoted. */
const token = /\s*("(?:[^"\\]|\\.)*"|[^\s="]*)(?:(=)("(?:[^"\\]|\\.)*"|(?!")\S*))?/y;

/**
 * Parses logfmt, as written by Go's slog and logrus. Unquoted integers and Booleans get their JSON types. Words without
 * `=` are skipped, and the last value of a repeated key is kept.
 *
 * @returns undefined if the text has no key=value pair, `unterminated` for an unclosed quote, or `conflict` if `msg` or
 *   the line's first key occurs with two different values
 */
export function parseLogfmt(
  text: string,
): { readonly [key: string]: Json } | 'unterminated' | 'conflict' | undefined {
  const pairs: (readonly [string, Json])[] = [];
  for (let offset = 0; offset < text.length; offset = token.lastIndex) {
    token.lastIndex = offset;
    const [matched = '', key = '', equals, value = ''] = token.exec(text) ?? [];
    const isStuck = matched === '' || (key === '' && text[token.lastIndex] === '"');
    if (isStuck) return pairs.length > 0 || text[offset] === '=' ? 'unterminated' : undefined;
    if (equals !== undefined && key !== '') pairs.push([unquote(key), typedValue(value)]);
  }
  const [first] = pairs;
  if (first === undefined) return undefined;
  // If a line break is lost, the second record would silently overwrite the first.
  const valuesOf = (key: string) =>
    new Set(pairs.filter(([name]) => name === key).map(([, value]) => JSON.stringify(value)));
  return [first[0], 'msg'].some((key) => valuesOf(key).size > 1) ? 'conflict' : Object.fromEntries(pairs);
}

function typedValue(value: string): Json {
  return /^(?:0|-?[1-9]\d{0,999}|true|false)$/.test(value) ? parseExactly(value) : unquote(value);
}

const escapes: { readonly [letter: string]: string } = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/** Reverses Go's `strconv.Quote`. */
function unquote(text: string): string {
  if (!text.startsWith('"')) return text;
  return text
    .slice(1, -1)
    .replaceAll(
      /\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:10|0[\da-fA-F])[\da-fA-F]{4}|.)/g,
      (_, code: string) =>
        code.length > 1 ? String.fromCodePoint(Number.parseInt(code.slice(1), 16)) : (escapes[code] ?? code),
    );
}
