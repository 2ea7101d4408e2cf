import { expect, it } from 'vitest';
import { runs } from '../../../../tla/fuzz/random.js';
import { fuzzFiles, fuzzTraces } from '../../../test/graph-fuzz.js';

/** This many runs reach every reader. `npm run fuzz` runs more. */
const count = runs(200);

it('mutated graph files are either read or rejected with an InputError', async () => {
  const { read, rejected } = await fuzzFiles(count, 11);
  // The inputs are useful only if both outcomes occur.
  expect(Math.min(read, rejected)).toBeGreaterThan(count / 20);
});

it('mutated TLC error traces are either read or rejected with an InputError', () => {
  const { read, rejected } = fuzzTraces(count, 12);
  expect(Math.min(read, rejected)).toBeGreaterThan(count / 20);
});
