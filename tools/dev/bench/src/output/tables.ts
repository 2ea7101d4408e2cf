import { thousands } from '@synod/tla';
import Table from 'cli-table3';
import type { Goal, Row, RowResult, VariantResult } from '../rows/row.js';

const headings = [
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

/** Formats the results as a plain table with one row per benchmark. */
export function resultTable(results: readonly RowResult[]): string {
  return plainTable(headings, results.map(rowCells));
}

/** Formats a table without borders. */
export function plainTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const corners = ['top', 'bottom', 'left', 'right', 'mid'];
  const pairs = corners.flatMap((corner) => [corner, ...corners.map((other) => `${corner}-${other}`)]);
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

/** Formats the results as a Markdown table. */
export function resultMarkdown(results: readonly RowResult[]): string {
  return markdownTable(headings, results.map(rowCells));
}

export function markdownTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map(line).join('\n');
}

function rowCells({ row, subject, baseline, ratio, met }: RowResult): readonly string[] {
  return [
    row.work,
    subject.name,
    secondsText(subject),
    subject.peakBytes === undefined ? '' : `${thousands(Math.round(subject.peakBytes / 1e6))} MB`,
    bytesText(row.amount, subject),
    rateText(row.amount, subject),
    baseline?.name ?? '',
    baseline === undefined ? '' : secondsText(baseline),
    ratio === undefined ? '' : ratioText(row.goal?.type === 'times as long' ? 1 / ratio : ratio),
    row.goal === undefined ? '' : goalText(row.goal, row.amount?.of),
    met === undefined ? '' : met ? 'met' : 'NOT MET',
  ];
}

/** The median, and the range if there were several runs. */
function secondsText({ seconds: { median, least, most, runs } }: VariantResult): string {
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

function rateText(amount: RowResult['row']['amount'], { seconds }: VariantResult): string {
  if (amount === undefined) return '';
  return `${thousands(Math.round(amount.count / seconds.median))} ${amount.of}`;
}

/** Peak RSS per state. It includes the memory that the process needs before it has any states. */
function bytesText(amount: RowResult['row']['amount'], { peakBytes }: VariantResult): string {
  return amount?.of !== 'states' || peakBytes === undefined
    ? ''
    : thousands(Math.round(peakBytes / amount.count));
}

/** Describes a goal. */
function goalText(goal: Goal, of: NonNullable<Row['amount']>['of'] | undefined): string {
  switch (goal.type) {
    case 'times faster': {
      const memory = goal.peakBytes === undefined ? '' : `, under ${goal.peakBytes / 1e9} GB`;
      return `${goal.atLeast} times faster${memory}`;
    }
    case 'times as long':
      return `at most ${goal.atMost} times as long`;
    case 'seconds':
      return `under ${goal.below} s`;
    case 'a second':
      return `${goal.atLeast} ${of ?? ''} a second`;
  }
}
