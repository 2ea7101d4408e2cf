import { type Colours, terminalColumns, wideTerminalColumns, width } from './display.js';

/**
 * Formats a borderless table with right-aligned numbers. If it would overflow a narrow terminal, each row is printed as
 * a few short lines instead.
 *
 * @param columns the terminal width; pipes, files and terminals of unknown width count as unlimited
 */
export function plainTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
  colours: Colours,
  columns: number = terminalColumns(),
): string {
  const text = alignedTable(headings, rows, colours);
  const overflows = columns < wideTerminalColumns && text.split('\n').some((line) => width(line) > columns);
  return overflows ? rows.map((row) => stackedRow(headings, row, columns, colours)).join('\n') : text;
}

/**
 * Formats rows of two or more cells without aligning them. If a row would overflow a narrow terminal, each row is
 * printed with its first cell on one line and its other cells below.
 */
export function plainList(
  rows: readonly (readonly string[])[],
  colours: Colours,
  columns: number = terminalColumns(),
): string {
  const lines = rows.map((row) => row.join('  '));
  if (columns >= wideTerminalColumns || lines.every((line) => width(line) <= columns))
    return lines.join('\n');
  const trimmed = rows.map((row) => row.map((cell) => cell.trim()));
  return trimmed.map((row) => stackedRow([], row, columns, colours)).join('\n');
}

/** Formats a row as `MCPaxosOne  conforms`, followed by the other cells with their headings, packed into lines. */
function stackedRow(
  headings: readonly string[],
  row: readonly string[],
  columns: number,
  colours: Colours,
): string {
  const verdict = headings.at(-1) === 'verdict' ? [row.at(-1) ?? ''] : [];
  const cells = row
    .map((cell, index) => [headings[index] ?? '', cell].filter((part) => part !== '').join(' '))
    .slice(1, row.length - verdict.length);
  // A cell wider than a line wraps between words, and a word wider than a line is split.
  const fragments = cells.flatMap((cell) =>
    width(cell) + 2 <= columns
      ? [[', ', cell] as const]
      : cell.split(' ').flatMap((word, index) => {
          const [part = '', ...continuations] = splitToFit(word, columns - 2);
          return [
            [index === 0 ? ', ' : ' ', part] as const,
            ...continuations.map((continuation) => ['', continuation] as const),
          ];
        }),
  );
  const lines: string[] = [];
  for (const [separator, fragment] of fragments) {
    const joined = `${lines.at(-1) ?? ''}${separator}${fragment}`;
    if (lines.length > 0 && width(joined) <= columns) lines.splice(-1, 1, joined);
    else lines.push(`  ${fragment}`);
  }
  const [name = '', ...continuations] = splitToFit(row[0] ?? '', columns, columns - 4);
  const rest = continuations.map((part) => `    ${colours.bold(part)}`);
  return [[colours.bold(name), ...verdict].join('  '), ...rest, ...lines].join('\n');
}

/**
 * Wraps text. It breaks between words or after punctuation such as `/` if possible, and otherwise within a word.
 *
 * @param firstWidth the maximum width of the first line
 * @param restWidth the maximum width of the other lines
 */
function splitToFit(text: string, firstWidth: number, restWidth: number = firstWidth): readonly string[] {
  // Text with colour codes cannot be split safely.
  if (width(text) <= firstWidth || width(text) !== text.length) return [text];
  const limit = Math.max(1, firstWidth);
  const firstLine = new RegExp(`^.{0,${limit - 1}}(?:[/:,;(→]|.(?= ))`, 'su').exec(text)?.[0];
  const part = firstLine ?? text.slice(0, limit);
  return [part, ...splitToFit(text.slice(part.length).trimStart(), restWidth)];
}

function alignedTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
  colours: Colours,
): string {
  const numeric = headings.map(
    (_, column) => rows.length > 0 && rows.every((row) => /^[\d,.–]+( s)?$/.test(row[column] ?? '')),
  );
  const all = [headings.map((name) => colours.bold(name)), ...rows];
  const widths = headings.map((_, column) =>
    all.reduce((max, row) => Math.max(max, displayWidth(row[column] ?? '')), 0),
  );
  const padded = (cell: string, column: number): string => {
    const padding = ' '.repeat((widths[column] ?? 0) - displayWidth(cell));
    return numeric[column] === true ? padding + cell : cell + padding;
  };
  return all.map((row) => row.map(padded).join('  ').trimEnd()).join('\n');
}

/** East Asian characters take two columns. So do emoji, but their string length is already 2. */
const wideCharacters = /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff01-\uff60]/g;

const displayWidth = (cell: string): number =>
  width(cell.replace(wideCharacters, '  ').replace(/[\u0300-\u036f]/g, ''));
