import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { defaultTiming } from '../cluster.js';
import { backoffDelay } from './ballots.js';

const timing = { ...defaultTiming, backoff: { least: 10, most: 70 } };

it.each([
  [0, 0, 10],
  [0, 0.999, 10],
  [1, 0, 10],
  [1, 0.999, 19],
  [2, 0.5, 25],
  [3, 0.999, 69],
  [10_000, 0.999, 69],
])('the backoff after %i failed ballots with the random number %f is %i ms', (attempts, random, delay) => {
  expect(backoffDelay(timing, attempts, random)).toBe(delay);
});

it('the backoff stays within its bounds', async () => {
  const random = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
  await fc.assert(
    fc.property(fc.nat(), random, (attempts, drawn) => {
      const delay = backoffDelay(timing, attempts, drawn);
      expect(delay).toBeGreaterThanOrEqual(10);
      expect(delay).toBeLessThanOrEqual(70);
    }),
  );
});

it('the backoff has no jitter if both bounds are equal', () => {
  const fixed = { ...timing, backoff: { least: 10, most: 10 } };
  expect([0, 0.3, 0.999].map((random) => backoffDelay(fixed, 5, random))).toEqual([10, 10, 10]);
});
