import { expect, test } from 'vitest';
import { runs } from '../fuzz/random.js';
import { fuzz, inputs } from '../fuzz/run.js';

test('every fuzzed input produces a value or an InputError', async () => {
  const count = runs(900);
  const { failure, accepted, rejected } = await fuzz(7, 0, count);
  expect(failure).toBeUndefined();
  // The inputs are only useful if both outcomes are common.
  expect(Math.min(accepted, rejected)).toBeGreaterThan(count / 10);
});

test('the same seed gives the same inputs', () => {
  expect(inputs(3)(77).input).toEqual(inputs(3)(77).input);
  expect(inputs(3)(77).input).not.toEqual(inputs(4)(77).input);
});
