// @module-tag tlc
import { describe, expect, it, vi } from 'vitest';

// Repeats the differential tests with trees from two items, colliding hashes, and views in every engine except the plain
// evaluator. The setting is read when the compiler is loaded.
vi.stubEnv('SYNOD_TEST_STRESS', '1');
vi.stubEnv('SYNOD_DIFFERENTIAL', process.env['SYNOD_DIFFERENTIAL'] ?? '200');
vi.resetModules();
const { maxFlatSize } = await import('../../src/trees/store.js');

describe('with trees from two items', async () => {
  it('has the setting in effect', () => {
    expect(maxFlatSize).toBe(1);
  });

  await import('./agreement.long.test.js');
  await import('../differential/memoization.long.test.js');
  await import('../differential/differential.long.test.js');
});
