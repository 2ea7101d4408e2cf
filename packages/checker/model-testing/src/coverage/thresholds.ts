import { InputError } from '@synod/tla';
import { checkOptions, type OptionKinds, type OptionRule, thousands } from '@synod/tla/internal';
import type { CoverageCount, CoverageReport } from './report.js';

/**
 * Minimum coverage, in percent (0 to 100). Only actions, transitions (`steps`) and states that were definitely covered
 * count.
 */
export interface Thresholds {
  readonly actions?: number | undefined;
  readonly steps?: number | undefined;
  readonly states?: number | undefined;
}

/** The range has its own error code. */
const percentage: OptionRule = ['a percentage from 0 to 100', (value) => typeof value === 'number'];

export const thresholdKinds: OptionKinds<Thresholds> = {
  actions: percentage,
  steps: percentage,
  states: percentage,
};

/**
 * Returns a message for each threshold that a report misses or cannot meet. Rates are compared exactly, before rounding.
 *
 * @throws InputError if a threshold is not between 0 and 100
 */
export function missedThresholds(
  report: Pick<CoverageReport, 'actions' | 'steps' | 'states' | 'unbounded'>,
  thresholds: Thresholds,
): readonly string[] {
  checkOptions(thresholds, thresholdKinds, 'missedThresholds');
  return (['actions', 'steps', 'states'] as const).flatMap((kind) => {
    const threshold = thresholds[kind];
    if (threshold === undefined) return [];
    if (!(threshold >= 0 && threshold <= 100)) {
      throw new InputError('threshold', `${kind}: expected a percentage from 0 to 100, got ${threshold}.`);
    }
    if (kind !== 'actions' && report.unbounded !== undefined)
      return `${kind}: ${undefinedMeasureReason(report.unbounded)}.`;
    const { total, taken } = report[kind];
    if (total === 0 && threshold > 0)
      return `${kind}: the graph has none, but the threshold is ${threshold}%.`;
    if (meetsThreshold(report[kind], threshold)) return [];
    return `${kind}: ${rateText(report[kind])} covered (${thousands(taken)} of ${thousands(total)}), below the threshold of ${threshold}%.`;
  });
}

/** Why state and transition coverage have no value. */
export function undefinedMeasureReason(unbounded: string): string {
  return `undefined, because the model's states cannot be enumerated (${unbounded})`;
}

function meetsThreshold({ total, taken }: CoverageCount, threshold: number): boolean {
  const [percent, scale] = toFraction(threshold);
  return BigInt(taken) * 100n * scale >= percent * BigInt(total);
}

/** Converts a number's decimal representation to an exact fraction: 61.2 becomes 612 / 10, which no float equals. */
function toFraction(percent: number): readonly [bigint, bigint] {
  const [digits = '0', exponent = '0'] = String(percent).split('e');
  const [integer = '0', fraction = ''] = digits.split('.');
  return [BigInt(integer + fraction), 10n ** BigInt(fraction.length - Number(exponent))];
}

/** Formats a coverage rate, rounded down: `61.2%`. */
export function rateText({ total, taken }: CoverageCount): string {
  if (total === 0) return '0%';
  const tenths = Math.floor((taken * 1000) / total);
  return `${tenths % 10 === 0 ? tenths / 10 : (tenths / 10).toFixed(1)}%`;
}
