import type { Json } from '@synod/tla';
import { parseExactly } from '../read/exact-numbers.js';
import { allEqual } from '../read/repeated-keys.js';
import { markRepeat } from './unreadable.js';

// This is a custom parser because the logfmt parsers on npm accept any text, so a corrupt line would go unnoticed. They
// also drop escapes and do not distinguish `1` from `"1"`.

/** A key or a bare word, and optionally a value. Either may be quoted. The loops are unrolled so that a long value needs no stack. */
const token = /\s*("[^"\\]*(?:\\.[^"\\]*)*"|[^\s="]*)(?:(=)("[^"\\]*(?:\\.[^"\\]*)*"|(?!")\S*))?/y;

/**
 * Parses logfmt, as written by Go's slog and logrus. Unquoted integers and Booleans get their JSON types. A key without
 * `=` is true. A key with different values is unreadable.
 *
 * @returns undefined if the text has no key=value pair, `unterminated` for an unclosed quote, or `conflict` if `msg` or
 *   the line's first key occurs with two different values
 */
export function parseLogfmt(
  text: string,
): { readonly [key: string]: Json } | 'unterminated' | 'conflict' | undefined {
  const values = new Map<string, Json[]>();
  const bareKeys: string[] = [];
  for (let offset = 0; offset < text.length; offset = token.lastIndex) {
    token.lastIndex = offset;
    const [matched = '', key = '', equals, value = ''] = token.exec(text) ?? [];
    const isStuck = matched === '' || (key === '' && text[token.lastIndex] === '"');
    if (isStuck) return values.size > 0 || text[offset] === '=' ? 'unterminated' : undefined;
    if (key === '') continue;
    if (equals === undefined) bareKeys.push(unquote(key));
    else values.getOrInsertComputed(unquote(key), () => []).push(typedValue(value));
  }
  const [first] = values.keys();
  if (first === undefined) return undefined;
  // A lost line break may also have damaged the keys where the two records meet.
  if ([first, 'msg'].some((key) => !allEqual(values.get(key) ?? []))) return 'conflict';
  const withoutValue = bareKeys.filter((key) => !values.has(key));
  for (const key of bareKeys) {
    const known = values.getOrInsertComputed(key, () => [true]);
    // Next to any other value, it is a word of prose, as in `new client client=a`.
    if (known[0] === false) known.push(true);
  }
  const record = Object.fromEntries(
    Array.from(values, ([key, all]) => [key, all.length === 1 ? (all[0] as Json) : markRepeat(all, [key])]),
  );
  return withoutValue.length === 0 ? record : Object.defineProperty(record, bare, { value: withoutValue });
}

const bare = Symbol('bare keys');

/** The fields of a logfmt record that are true only because they have no value. */
export function bareKeysOf(record: unknown): readonly string[] {
  return (record as { readonly [bare]?: readonly string[] } | null | undefined)?.[bare] ?? [];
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
