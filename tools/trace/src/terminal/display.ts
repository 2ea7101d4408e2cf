import { stripVTControlCharacters } from 'node:util';
import type { Colours } from '@synod/conformance/text';
import pc from 'picocolors';

/** In a terminal at least this wide, output is never rewrapped, even if it overflows. */
export const wideTerminalColumns = 100;

/**
 * Word-wraps text in a narrow terminal. Continuation lines align with the start of the text or, in a table row of two
 * or three cells, with the start of the last cell.
 */
export function wrapToTerminal(text: string, columns: number = terminalColumns()): string {
  if (columns >= wideTerminalColumns) return text;
  return text
    .split('\n')
    .flatMap((line) => (width(line) <= columns ? [line] : wrapLine(line, columns)))
    .join('\n');
}

function wrapLine(line: string, columns: number): readonly string[] {
  const start = /^ *(?:- )?(?:\S+(?: \S+)? {2,}){0,2}/.exec(stripVTControlCharacters(line))?.[0].length ?? 0;
  const indent = ' '.repeat(start < columns / 2 ? start : 2);
  const lines: string[] = [];
  for (const word of line.split(/(?<=\S) (?=\S)/)) {
    const last = lines.at(-1);
    if (last === undefined) lines.push(word);
    else if (width(last) + 1 + width(word) > columns) lines.push(`${indent}${word}`);
    else lines.splice(-1, 1, `${last} ${word}`);
  }
  return lines;
}

export const terminalColumns = (): number =>
  process.stdout.isTTY ? process.stdout.columns || wideTerminalColumns : wideTerminalColumns;

/** Returns the width of a string in columns, ignoring colour codes. */
export const width = (text: string): number => stripVTControlCharacters(text).length;

export type { Colours };

/**
 * Returns the colour functions. They add colour only if `enabled` is true, stdout is a terminal and the environment
 * allows it.
 */
export function colours(enabled: boolean): Colours {
  // Do not use picocolors' own detection: it enables colour for a pipe if the CI variable is set.
  const { NO_COLOR, TERM } = process.env;
  if (!enabled || !process.stdout.isTTY || NO_COLOR || TERM === 'dumb') return pc.createColors(false);
  return pc.createColors(true);
}

export const warn = (warning: string): void => console.error(`synod: warning: ${warning}`);
