import { thousands } from '@synod/tla/internal';

/** The report width in columns, chosen to fit a CI log viewer. */
export const columns = 100;

/** Truncates a string to at most `maxLength` characters, ending in an ellipsis. */
export function shorten(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const characters = Array.from(text.slice(0, 2 * maxLength + 2));
  return characters.length <= maxLength
    ? text
    : `${characters.slice(0, Math.max(0, maxLength - 3)).join('')}...`;
}

/** Wraps a comma-separated list onto at most `lines` lines, and appends the number of omitted items. */
function wrapList(items: readonly string[], indent: string, lines: number): readonly string[] {
  const result: string[] = [];
  let line = '';
  for (const [index, item] of items.entries()) {
    const text = shorten(item, columns - indent.length - 1) + (index < items.length - 1 ? ',' : '');
    if (line !== '' && indent.length + line.length + 1 + text.length > columns) {
      result.push(line);
      line = '';
      if (result.length === lines) {
        return [...result.map((full) => indent + full), `${indent}and ${items.length - index} more`];
      }
    }
    line += line === '' ? text : ` ${text}`;
  }
  return [...result, ...(line === '' ? [] : [line])].map((full) => indent + full);
}

/** Lists items on the heading's line if they fit. Otherwise, that line shows the item count and the items follow below. */
export function formatList(
  heading: string,
  items: readonly string[],
  noun: string,
  lines: number,
): readonly string[] {
  const short = `  ${heading} ${items.join(', ')}`;
  if (short.length <= columns) return [short];
  const counted = `  ${heading} ${thousands(items.length)} ${noun}${items.length === 1 ? '' : 's'}`;
  return [counted, ...wrapList(items, '      ', lines)];
}

/** Truncates a list to `maxEntries` entries, and appends the number omitted. An entry may span several lines. */
export function truncateList(
  lines: readonly (string | readonly string[])[],
  maxEntries: number,
  indent: string,
  noun: string,
): readonly string[] {
  const rest = lines.length - maxEntries;
  return [...lines.slice(0, maxEntries).flat(), ...(rest > 0 ? [`${indent}and ${rest} more ${noun}`] : [])];
}

// Characters that a terminal or log viewer would interpret instead of showing: control characters, bidirectional marks,
// all kinds of newlines and lone surrogates; and `##[`, which starts GitHub's older workflow commands.
const invisiblePattern = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]|##(?=\[)/gu;

/**
 * Escapes every invisible character in plain data, including in field names, as `\u001b`. Traces are untrusted, so
 * their content must not be able to colour a terminal or start a line.
 */
export function escapeInvisible<T>(data: T): T {
  return escapeData(data) as T;
}

function escapeData(data: unknown): unknown {
  if (typeof data === 'string') return data.replace(invisiblePattern, escapeCharacter);
  if (Array.isArray(data)) return data.map(escapeData);
  if (typeof data !== 'object' || data === null) return data;
  return Object.fromEntries(
    Object.entries(data).map(([field, value]) => [
      field.replace(invisiblePattern, escapeCharacter),
      escapeData(value),
    ]),
  );
}

function escapeCharacter(text: string): string {
  if (text === '##') return '#\\u0023';
  const code = text.codePointAt(0) as number;
  return code > 0xffff ? `\\u{${code.toString(16)}}` : `\\u${code.toString(16).padStart(4, '0')}`;
}
