// Overrides a constant by editing the text of a cfg file, so that TLC and the web UI get the same model as Synod.
import { InputError } from '../error.js';
import { type ConstantsDraft, readConstant } from './constants.js';
import { ConfigCursor, type ConfigToken } from './tokenizer.js';

/**
 * Replaces the entries for one name in a valid cfg file, or adds one. Line numbers are preserved.
 *
 * @throws InputError unless the assignment is `NAME=VALUE`
 */
export function assignConstant(text: string, assignment: string): Record<'name' | 'text', string> {
  const given = new ConfigCursor(assignment, undefined);
  const entry = /^[\s\w!]+=/.test(assignment) ? readEntry(given) : undefined;
  if (entry === undefined || !('value' in entry) || given.peek().type !== 'end')
    throw new InputError('options', 'expected one NAME=VALUE');
  // A comment in the assignment would hide the rest of its line.
  const words = given.tokens.map((token) => (token.type === 'string' ? `"${token.text}"` : token.text));
  const replacement = words.join(' ');
  const name = entry.constant;
  const lineStarts = [0, ...Array.from(text.matchAll(/\r\n?|\n/g), (end) => end.index + end[0].length)];
  const offsetOf = ({ place: { line = 1, column = 1 } }: ConfigToken): number =>
    (lineStarts[line - 1] as number) + column - 1;
  const cursor = new ConfigCursor(text, undefined);
  let edited = '';
  let copied = 0;
  while (cursor.peek().type !== 'end') {
    const start = offsetOf(cursor.peek());
    const old = ['=', '<-', '!'].includes(cursor.peek(1).text) ? readEntry(cursor) : void cursor.next();
    if (old?.constant !== name) continue;
    if (old.module !== undefined)
      throw new InputError('options', `the cfg file replaces ${name} in [${old.module}]: edit that entry`);
    const end = offsetOf(cursor.peek());
    edited += text.slice(copied, start) + replacement + text.slice(start, end).replaceAll(/[^\r\n]/g, '');
    copied = end;
  }
  return { name, text: copied === 0 ? `${text}\nCONSTANT ${replacement}\n` : edited + text.slice(copied) };
}

function readEntry(cursor: ConfigCursor) {
  const draft: ConstantsDraft = { entries: new Map(), warnings: [], places: new Map() };
  readConstant(cursor, draft);
  return [...draft.entries.values()][0];
}
