import { type Colours, columnsHere, wide, width } from './display.js';

/**
 * A table without lines; numbers to the right. In a narrow terminal a table that would be broken there is given as a few short
 * lines for each row.
 *
 * @param columns of the terminal; a pipe and a file have any number of them, and so has a terminal that does not say
 */
export function plainTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  colours: Colours,
  columns: number = columnsHere(),
): string {
  const text = alignedTable(head, rows, colours);
  const isBroken = columns < wide && text.split('\n').some((line) => width(line) > columns);
  return isBroken ? rows.map((row) => shortLines(head, row, columns, colours)).join('\n') : text;
}

/**
 * Lines of two or more cells each, which are printed as they are. In a narrow terminal where one would be broken, each has its
 * first cell in a line, and the others below it.
 */
export function plainList(
  rows: readonly (readonly string[])[],
  colours: Colours,
  columns: number = columnsHere(),
): string {
  const lines = rows.map((row) => row.join('  '));
  if (columns >= wide || lines.every((line) => width(line) <= columns)) return lines.join('\n');
  const trimmed = rows.map((row) => row.map((cell) => cell.trim()));
  return trimmed.map((row) => shortLines([], row, columns, colours)).join('\n');
}

/** `MCPaxosOne  conforms`, and below it all other cells with their heads, as many in a line as there is room for. */
function shortLines(
  head: readonly string[],
  row: readonly string[],
  columns: number,
  colours: Colours,
): string {
  const last = head.at(-1) === 'verdict' ? [row.at(-1) ?? ''] : [];
  const cells = row
    .map((cell, index) => [head[index] ?? '', cell].filter((part) => part !== '').join(' '))
    .slice(1, row.length - last.length);
  // A cell that is longer than a line is broken between words, and a word that is longer within itself.
  const pieces = cells.flatMap((cell) =>
    width(cell) + 2 <= columns
      ? [[', ', cell] as const]
      : cell.split(' ').flatMap((word, index) => {
          const [part = '', ...more] = broken(word, columns - 2);
          return [[index === 0 ? ', ' : ' ', part] as const, ...more.map((one) => ['', one] as const)];
        }),
  );
  const lines: string[] = [];
  for (const [glue, piece] of pieces) {
    const longer = `${lines.at(-1) ?? ''}${glue}${piece}`;
    if (lines.length > 0 && width(longer) <= columns) lines.splice(-1, 1, longer);
    else lines.push(`  ${piece}`);
  }
  const [name = '', ...more] = broken(row[0] ?? '', columns, columns - 4);
  const rest = more.map((part) => `    ${colours.bold(part)}`);
  return [[colours.bold(name), ...last].join('  '), ...rest, ...lines].join('\n');
}

/**
 * A text in parts that fit into lines: broken between words or after a sign such as `/`, else anywhere.
 *
 * @param room how many columns the first part may have
 * @param later how many each other part may have
 */
function broken(text: string, room: number, later: number = room): readonly string[] {
  // One that has colours is no plain text, which could be cut anywhere.
  if (width(text) <= room || width(text) !== text.length) return [text];
  const last = Math.max(1, room);
  const fitting = new RegExp(`^.{0,${last - 1}}(?:[/:,;(→]|.(?= ))`, 'su').exec(text)?.[0];
  const part = fitting ?? text.slice(0, last);
  return [part, ...broken(text.slice(part.length).trimStart(), later)];
}

function alignedTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  colours: Colours,
): string {
  const numeric = head.map(
    (_, column) => rows.length > 0 && rows.every((row) => /^[\d,.–]+( s)?$/.test(row[column] ?? '')),
  );
  const all = [head.map((name) => colours.bold(name)), ...rows];
  const widths = head.map((_, column) =>
    all.reduce((most, row) => Math.max(most, shownWidth(row[column] ?? '')), 0),
  );
  const padded = (cell: string, column: number): string => {
    const blanks = ' '.repeat((widths[column] ?? 0) - shownWidth(cell));
    return numeric[column] === true ? blanks + cell : cell + blanks;
  };
  return all.map((row) => row.map(padded).join('  ').trimEnd()).join('\n');
}

/** The scripts of East Asia take two columns a character. So do emoji, whose length is 2. */
const doubled = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60]/g;

const shownWidth = (cell: string): number =>
  width(cell.replace(doubled, '  ').replace(/[\u0300-\u036f]/g, ''));
