import { expect, it } from 'vitest';
import { runs } from '../../../tla/fuzz/random.js';
import { fuzzExecutions } from '../../test/trace-fuzz.js';

/** Enough runs to exercise the reader of every format. `npm run fuzz` runs more. */
const count = runs(150);

it('mutated traces are either read or rejected with a one-line InputError', async () => {
  const { read, rejected } = await fuzzExecutions(count, 13);
  // The inputs are useful only if both outcomes occur.
  expect(Math.min(read, rejected)).toBeGreaterThan(count / 10);
});
