import { expect, test } from 'vitest';
import { runs } from '../fuzz/random.js';
import { fuzz, inputs } from '../fuzz/run.js';

test('inputs that are almost right end in a value or an InputError', async () => {
  const count = runs(900);
  const { find, read, refused } = await fuzz(7, 0, count);
  expect(find).toBeUndefined();
  // Both ends are reached, or the inputs are of no use.
  expect(Math.min(read, refused)).toBeGreaterThan(count / 10);
});

test('the same seed gives the same inputs', () => {
  expect(inputs(3)(77).input).toEqual(inputs(3)(77).input);
  expect(inputs(3)(77).input).not.toEqual(inputs(4)(77).input);
});
