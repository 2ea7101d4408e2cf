import { thousands } from '@synod/tla/internal';
import Table from 'cli-table3';
import type { Benchmark, BenchmarkResult, Goal, VariantResult } from '../rows/row.js';

export type Cells = readonly string[];

const headings = [
  'Task',
  'Work',
  'Time (s)',
  'Peak RSS',
  'Throughput per second',
  'Baseline',
  'Baseline time (s)',
  'Speedup',
];

/** A table row, and whether it meets its goal. */
export interface ResultRow {
  readonly cells: Cells;
  /** Empty if the row has no goal. */
  readonly goal: string;
  readonly met: boolean | undefined;
}

export const verdict = (met: boolean): string => (met ? 'met' : 'NOT MET');

/** Formats the results for the terminal, with one row per benchmark. */
export function resultTable(results: readonly BenchmarkResult[]): string {
  const { head, rows } = resultGrid(results);
  return tableWithGoals(head, rows);
}

/** Some goals are about CPU time, so their table has more columns. */
function resultGrid(results: readonly BenchmarkResult[]): { head: Cells; rows: readonly ResultRow[] } {
  const hasCpu = results.some(({ benchmark }) =>
    ['small', 'validate', 'lengths', 'public', 'concurrent', 'history'].includes(benchmark.group),
  );
  return {
    head: hasCpu ? [...headings, 'CPU (s)', 'Baseline CPU (s)', 'Baseline RSS'] : headings,
    rows: results.map((result) => resultRow(result, hasCpu)),
  };
}

/** Formats a table for the terminal, with extra columns for the goals, which tools/dev/bench/results.md omits. */
export function tableWithGoals(head: Cells, rows: readonly ResultRow[]): string {
  return plainTable(
    [...head, 'Goal', ''],
    rows.map(({ cells, goal, met }) => [...cells, goal, met === undefined ? '' : verdict(met)]),
  );
}

/** Formats a table without borders. */
export function plainTable(head: Cells, rows: readonly Cells[]): string {
  const borders = ['top', 'bottom', 'left', 'right', 'mid'];
  const pairs = borders.flatMap((border) => [border, ...borders.map((other) => `${border}-${other}`)]);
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

const line = (cells: Cells): string => `| ${cells.join(' | ')} |`;

/** Formats the results for tools/dev/bench/results.md, which has no comparison with an earlier release. */
export function resultMarkdown(results: readonly BenchmarkResult[]): string {
  const alone = { baseline: undefined, ratio: undefined };
  const shown = results.map((result) =>
    ['small', 'lengths', 'public'].includes(result.benchmark.group) ? { ...result, ...alone } : result,
  );
  const { head, rows } = resultGrid(shown);
  return markdownTable(
    head,
    rows.map(({ cells }) => cells),
  );
}

/** Omits each column that is empty in every row. */
export function markdownTable(head: Cells, rows: readonly Cells[]): string {
  const isUsed = head.map((_, column) => rows.some((cells) => cells[column] !== ''));
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => line(cells.filter((_, column) => isUsed[column])))
    .join('\n');
}

function resultRow(
  { benchmark, subject, baseline, ratio, met }: BenchmarkResult,
  hasCpu: boolean,
): ResultRow {
  const cells = [
    benchmark.task,
    benchmark.work,
    secondsText(subject),
    peakText(subject),
    rateText(benchmark.amount, subject),
    baseline?.name ?? '',
    baseline === undefined ? '' : secondsText(baseline),
    ratio === undefined ? '' : ratioText(ratio),
    ...(hasCpu ? [cpuText(subject), cpuText(baseline), peakText(baseline)] : []),
  ];
  return {
    cells,
    goal: benchmark.goal === undefined ? '' : goalText(benchmark.goal, benchmark.amount?.unit),
    met,
  };
}

function peakText(result: VariantResult | undefined): string {
  return result?.peakBytes === undefined ? '' : `${thousands(Math.round(result.peakBytes / 1e6))} MB`;
}

function cpuText(result: VariantResult | undefined): string {
  return result?.cpuSeconds === undefined ? '' : shortSeconds(result.cpuSeconds);
}

/** The median, and the range if there were several runs. */
function secondsText({ seconds: { median, min, max, runs } }: VariantResult): string {
  return runs === 1
    ? shortSeconds(median)
    : `${shortSeconds(median)} (${shortSeconds(min)}–${shortSeconds(max)})`;
}

function shortSeconds(seconds: number): string {
  return seconds.toFixed(seconds < 10 ? 2 : seconds < 100 ? 1 : 0);
}

function ratioText(ratio: number): string {
  return ratio < 10 ? ratio.toFixed(2) : ratio.toFixed(1);
}

function rateText(amount: BenchmarkResult['benchmark']['amount'], { seconds }: VariantResult): string {
  if (amount === undefined) return '';
  return `${thousands(Math.round(amount.count / seconds.median))} ${amount.unit}`;
}

/** Describes a goal. */
function goalText(goal: Goal, unit: NonNullable<Benchmark['amount']>['unit'] | undefined): string {
  switch (goal.type) {
    case 'speedup': {
      const memory = goal.maxPeakBytes === undefined ? '' : `, under ${goal.maxPeakBytes / 1e9} GB`;
      return `${goal.min} times faster${memory}`;
    }
    case 'slowdown':
      return `slowdown of at most ${goal.max}`;
    case 'cpu':
    case 'memory': {
      const memory = goal.maxPeakBytes === undefined ? '' : `, under ${goal.maxPeakBytes / 1e6} MB`;
      const longer = goal.longer === undefined ? '' : `, and no more than ${goal.longer}`;
      return `at most ${goal.max} times the ${goal.type === 'cpu' ? 'CPU' : 'RSS'} of ${goal.of ?? 'the baseline'}${memory}${longer}`;
    }
    case 'duration':
      return `under ${goal.maxSeconds} s`;
    case 'throughput':
      return `${goal.min} ${unit ?? ''} per second`;
  }
}
