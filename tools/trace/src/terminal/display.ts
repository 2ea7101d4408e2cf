import { stripVTControlCharacters } from 'node:util';
import type { Colours } from '@synod/conformance/text';
import pc from 'picocolors';

/** So wide a terminal must be to be given a table that is wider than itself: there people know how to scroll. */
export const wide = 100;

/**
 * Sentences and figures for people. In a narrow terminal, lines that would be broken there are broken between words, and go on below
 * the text that they begin with: below the last column if they have two or three.
 */
export function wrapToTerminal(text: string, columns: number = columnsHere()): string {
  if (columns >= wide) return text;
  return text
    .split('\n')
    .flatMap((line) => (width(line) <= columns ? [line] : fittedLine(line, columns)))
    .join('\n');
}

function fittedLine(line: string, columns: number): readonly string[] {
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

/** How many columns the terminal has. */
export const columnsHere = (): number => (process.stdout.isTTY ? process.stdout.columns || wide : wide);

/** How many columns a text takes: colours take none. */
export const width = (text: string): number => stripVTControlCharacters(text).length;

export type { Colours };

/** Colours where standard output is a terminal and nobody has asked for none. */
export function colours(wanted: boolean): Colours {
  // Decided here: picocolors would colour a pipe too where CI is set.
  const { NO_COLOR, TERM } = process.env;
  if (!wanted || !process.stdout.isTTY || NO_COLOR || TERM === 'dumb') return pc.createColors(false);
  return pc.createColors(true);
}

/** Says on standard error what is being done, where somebody is looking: one line that is written over. */
export interface Progress {
  (doing: string): void;
  /** Clears the line. */
  done(): void;
}

/** How often the line is written at the most, in milliseconds: a terminal is slow. */
const interval = 100;

/** Progress on a terminal; nothing where standard error is a file or a pipe. */
export function terminalProgress(stream: NodeJS.WriteStream = process.stderr): Progress {
  if (!stream.isTTY) return Object.assign(() => {}, { done: () => {} });
  let last = 0;
  const show = (doing: string): void => {
    const now = performance.now();
    if (now - last < interval) return;
    last = now;
    stream.write(`\r\x1b[K${doing.slice(0, Math.max(20, stream.columns - 1))}`);
  };
  return Object.assign(show, { done: () => void stream.write('\r\x1b[K') });
}
