import type { NodeId } from '@synod/roles';
import type { StoryState } from './state.js';

/**
 * Wraps text at `width` characters. A longer word is not broken.
 *
 * @param first the prefix of the first line; the other lines are indented by its length
 */
export function wrap(text: string, width: number, first = ''): string {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(/\s+/)) {
    if (line !== '' && first.length + line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else {
      line = line === '' ? word : `${line} ${word}`;
    }
  }
  return first + [...lines, line].join(`\n${' '.repeat(first.length)}`);
}

/** A table of the acceptors' promises and votes. */
export function acceptorTable({ vote, maxBal }: StoryState, acceptors: readonly NodeId[]): string {
  const rows = acceptors.map((acceptor) => {
    const last = vote(acceptor);
    const bal = maxBal(acceptor);
    return [
      acceptor,
      last === undefined ? 'none' : `${last.val} in ballot ${last.bal}`,
      bal < 0 ? 'none' : `${bal}`,
    ];
  });
  return table([['acceptor', 'last vote', 'promised ballot'], ...rows]);
}

/** Formats a table, indented by four spaces, with two spaces between columns. */
export function table(rows: readonly (readonly string[])[]): string {
  const widths = (rows[0] ?? []).map((_, column) =>
    Math.max(...rows.map((row) => (row[column] ?? '').length)),
  );
  const line = (row: readonly string[]): string =>
    row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  ');
  return rows.map((row) => `    ${line(row)}`.trimEnd()).join('\n');
}
