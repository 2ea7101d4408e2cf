import { describe, expect, it } from 'vitest';
import { missedThresholds, rateText } from './thresholds.js';

function report(taken: number, total: number, perhaps = 0) {
  const count = { total, taken, perhaps };
  return { actions: { total: 4, taken: 3, perhaps: 1 }, steps: count, states: count };
}

describe('thresholds', () => {
  it('are reported with exact counts, in the order actions, steps, states', () => {
    expect(missedThresholds(report(14_071, 22_994), { states: 62, steps: 95, actions: 100 })).toEqual([
      'actions: 75% covered (3 of 4), below the threshold of 100%.',
      'steps: 61.1% covered (14,071 of 22,994), below the threshold of 95%.',
      'states: 61.1% covered (14,071 of 22,994), below the threshold of 62%.',
    ]);
  });

  it('apply only when given', () => {
    expect(missedThresholds(report(0, 10), {})).toEqual([]);
    expect(missedThresholds(report(0, 10), { steps: 0, actions: undefined })).toEqual([]);
  });

  it('ignore items that are only possibly covered', () => {
    expect(missedThresholds(report(9, 10, 1), { steps: 100 })).toHaveLength(1);
  });

  it.each([
    [949_999, 1_000_000, 95, false],
    [950_000, 1_000_000, 95, true],
    [612, 1000, 61.2, true],
    [611, 1000, 61.2, false],
    [57, 100, 57, true],
    // In floating point, 0.57 * 100 is less than 57, and 1.1 * 3 is more than 3.3.
    [33, 3000, 1.1, true],
    [1, 2 ** 31, 4.7e-8, false],
    [1, 2 ** 31, 4.6e-8, true],
    [99_999, 100_000, 99.9995, false],
    [10, 10, 100, true],
  ])('are compared exactly: %i of %i meets %d percent: %s', (taken, total, threshold, isEnough) => {
    expect(missedThresholds(report(taken, total), { steps: threshold }).length === 0).toBe(isEnough);
  });

  it('are missed if the graph has nothing to cover', () => {
    expect(missedThresholds(report(0, 0), { steps: 1 })).toEqual([
      'steps: the graph has none, but the threshold is 1%.',
    ]);
  });

  it.each([-1, 100.1, Number.NaN, Infinity])('must be between 0 and 100: %d is rejected', (threshold) => {
    expect(() => missedThresholds(report(1, 1), { steps: threshold })).toThrow(
      `steps: expected a percentage from 0 to 100, got ${threshold}.`,
    );
  });

  it('are reported with rates rounded down', () => {
    expect(rateText({ total: 1_000_000, taken: 949_999, perhaps: 0 })).toBe('94.9%');
    expect(rateText({ total: 3, taken: 3, perhaps: 0 })).toBe('100%');
    expect(rateText({ total: 2, taken: 1, perhaps: 0 })).toBe('50%');
  });
});
