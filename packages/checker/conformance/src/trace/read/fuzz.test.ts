import { expect, it } from 'vitest';
import { runs } from '../../../../tla/fuzz/random.js';
import { fuzzExecutions } from '../../../test/trace-fuzz.js';

/** Enough to reach every reader; `npm run fuzz` goes on. */
const count = runs(150);

it('executions that are almost right are read, or refused with an InputError in one line', async () => {
  const { read, refused } = await fuzzExecutions(count, 13);
  // Both ends are reached, or the inputs are of no use.
  expect(Math.min(read, refused)).toBeGreaterThan(count / 10);
});
