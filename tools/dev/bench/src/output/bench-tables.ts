import { thousands } from '@synod/tla';
import Table from 'cli-table3';
import type { Row, RowResult, SideResult, Wanted } from '../rows/row.js';

const heads = [
  'work',
  'measured',
  'seconds',
  'peak',
  'bytes a state',
  'a second',
  'against',
  'seconds',
  'ratio',
  'wanted',
  '',
];

/** Writes the measurements as a table, one row for each piece of work. */
export function resultTable(results: readonly RowResult[]): string {
  return plainTable(heads, results.map(cellsOf));
}

/** A table without lines. */
export function plainTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const corners = ['top', 'bottom', 'left', 'right', 'mid'];
  const pairs = corners.flatMap((one) => [one, ...corners.map((other) => `${one}-${other}`)]);
  const table = new Table({
    head: [...head],
    chars: { ...Object.fromEntries(pairs.map((name) => [name, ''])), middle: '  ' },
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
  });
  table.push(...rows.map((cells) => [...cells]));
  return table
    .toString()
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '')
    .join('\n');
}

const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

/** The same as a table in Markdown. */
export function resultMarkdown(results: readonly RowResult[]): string {
  return markdownTable(heads, results.map(cellsOf));
}

export function markdownTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map(line).join('\n');
}

function cellsOf({ row, side, against, ratio, met }: RowResult): readonly string[] {
  return [
    row.work,
    side.name,
    secondsText(side),
    side.peakBytes === undefined ? '' : `${thousands(Math.round(side.peakBytes / 1e6))} MB`,
    bytesText(row.amount, side),
    rateText(row.amount, side),
    against?.name ?? '',
    against === undefined ? '' : secondsText(against),
    ratio === undefined ? '' : ratioText(row.wanted?.type === 'times as long' ? 1 / ratio : ratio),
    row.wanted === undefined ? '' : wantedText(row.wanted, row.amount?.of),
    met === undefined ? '' : met ? 'met' : 'NOT MET',
  ];
}

/** The median, and the ends if there were several runs. */
function secondsText({ seconds: { median, least, most, runs } }: SideResult): string {
  return runs === 1
    ? shortSeconds(median)
    : `${shortSeconds(median)} (${shortSeconds(least)}–${shortSeconds(most)})`;
}

function shortSeconds(seconds: number): string {
  return seconds.toFixed(seconds < 10 ? 2 : seconds < 100 ? 1 : 0);
}

function ratioText(ratio: number): string {
  return ratio < 10 ? ratio.toFixed(2) : ratio.toFixed(1);
}

function rateText(amount: RowResult['row']['amount'], { seconds }: SideResult): string {
  if (amount === undefined) return '';
  return `${thousands(Math.round(amount.count / seconds.median))} ${amount.of}`;
}

/** The whole process, and what a program takes before it has any state is in it. */
function bytesText(amount: RowResult['row']['amount'], { peakBytes }: SideResult): string {
  return amount?.of !== 'states' || peakBytes === undefined
    ? ''
    : thousands(Math.round(peakBytes / amount.count));
}

/** A bound, in words. */
function wantedText(wanted: Wanted, of: NonNullable<Row['amount']>['of'] | undefined): string {
  switch (wanted.type) {
    case 'times faster': {
      const memory = wanted.peakBytes === undefined ? '' : `, under ${wanted.peakBytes / 1e9} GB`;
      return `${wanted.atLeast} times faster${memory}`;
    }
    case 'times as long':
      return `at most ${wanted.atMost} times as long`;
    case 'seconds':
      return `under ${wanted.below} s`;
    case 'a second':
      return `${wanted.atLeast} ${of ?? ''} a second`;
  }
}
