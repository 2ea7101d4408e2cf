import { thousands } from '@synod/tla/internal';
import type { Cells } from '../output/tables.js';
import type { CheckerResult } from './checkers.js';
import type { Comparison } from './report.js';

/** In shorter runs, startup time dominates for both checkers. */
const minSeconds = 10;

/** A model on which TLC runs long enough for a meaningful speed comparison. */
export interface LargeModel extends Pick<Comparison, 'name' | 'tlc'> {
  readonly synod: CheckerResult;
  /** Synod's run time with `--workers 1`. */
  readonly oneThreadSeconds: number;
}

/** Only models on which the checkers agree are timed, so that both have done the same work. */
export function isLarge(comparison: Comparison): comparison is Comparison & Pick<LargeModel, 'synod'> {
  return comparison.category === 'agrees' && comparison.tlc.seconds > minSeconds;
}

export const largeModelHeadings: Cells = [
  'Model',
  'States',
  'Synod (s)',
  'TLC (s)',
  'Speedup over TLC',
  'Speedup over one thread',
  'Peak RSS',
];

export function geometricMean(ratios: readonly number[]): number {
  return Math.exp(ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0) / ratios.length);
}

export function megabytes(bytes: number | undefined): string {
  return bytes === undefined ? '' : `${thousands(Math.round(bytes / 1e6))} MB`;
}

/** Empty for a short run, in which the workers' warm-up decides the result. */
export function threadGain(oneThreadSeconds: number, seconds: number): string {
  return oneThreadSeconds > minSeconds ? (oneThreadSeconds / seconds).toFixed(1) : '';
}

/** A row for each model, with the smallest speedup first, and their geometric mean. */
export function largeModelRows(models: readonly LargeModel[]): readonly Cells[] {
  const overTlc = ({ synod, tlc }: LargeModel): number => tlc.seconds / synod.seconds;
  const rows = models
    .toSorted((a, b) => overTlc(a) - overTlc(b))
    .map((model) => [
      model.name,
      thousands(model.synod.distinct ?? 0),
      model.synod.seconds.toFixed(1),
      model.tlc.seconds.toFixed(1),
      overTlc(model).toFixed(1),
      threadGain(model.oneThreadSeconds, model.synod.seconds),
      megabytes(model.synod.peakBytes),
    ]);
  const mean = geometricMean(models.map(overTlc)).toFixed(1);
  return [...rows, [`Geometric mean of ${models.length} models`, '', '', '', mean, '', '']];
}
