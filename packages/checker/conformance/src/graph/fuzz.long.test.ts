import { expect, it } from 'vitest';
import { runs } from '../../../tla/fuzz/random.js';
import { fuzzFiles, fuzzTraces } from '../../test/graph-fuzz.js';

/** Enough to reach every reader; `npm run fuzz` goes on. */
const count = runs(200);

it('files that are almost right are read, or refused with an InputError', async () => {
  const { read, refused } = await fuzzFiles(count, 11);
  // Both ends are reached, or the inputs are of no use.
  expect(Math.min(read, refused)).toBeGreaterThan(count / 20);
});

it('so are error traces as TLC prints them', () => {
  const { read, refused } = fuzzTraces(count, 12);
  expect(Math.min(read, refused)).toBeGreaterThan(count / 20);
});
