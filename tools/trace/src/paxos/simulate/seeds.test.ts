import { expect, it } from 'vitest';
import { emptyTally } from './batch.js';
import { type Outcome, type RunPool, runSeeds } from './seeds.js';

/** A fake pool in which the given seeds fail and batches finish out of order. */
function fakePool(size: number, failing: readonly number[], finished: number[] = []): RunPool {
  return {
    size,
    async run({ from, to }) {
      const failedSeed = failing.find((seed) => seed >= from && seed <= to);
      // Earlier batches take longer.
      for (let turns = 1000 / from; turns > 0; turns -= 1) await Promise.resolve();
      finished.push(from);
      return {
        seeds: { from, to },
        tally: { ...emptyTally, runs: (failedSeed ?? to) - from + 1 },
        failedSeed,
      };
    },
    coverageReports: async () => Array.from({ length: size }, () => 'seen'),
    end: async () => {},
  };
}

const runWithPool = (poolSize: number, failing: readonly number[]): Promise<Outcome> =>
  runSeeds(
    { from: 1, to: 1010 },
    fakePool(poolSize, failing),
    { stopped: () => false, onRuns: () => undefined },
    emptyTally,
  );

it('runs every seed, whatever the pool size', async () => {
  for (const poolSize of [1, 2, 7]) {
    expect(await runWithPool(poolSize, [])).toMatchObject({
      tally: { runs: 1010 },
      failedSeed: undefined,
      stopped: false,
    });
  }
  expect((await runWithPool(3, [])).coverageReports).toEqual(['seen', 'seen', 'seen']);
});

it('reports the lowest failing seed and counts no later runs', async () => {
  for (const poolSize of [1, 2, 7]) {
    expect(await runWithPool(poolSize, [180, 60, 300, 1010])).toMatchObject({
      tally: { runs: 60 },
      failedSeed: 60,
      stopped: false,
    });
  }
});

it('returns partial results when stopped', async () => {
  const finished: number[] = [];
  const progress: number[] = [];
  const stopped = (): boolean => finished.length >= 2;
  const options = { stopped, onRuns: (runs: number) => void progress.push(runs) };
  expect(await runSeeds({ from: 1, to: 1000 }, fakePool(1, [], finished), options, emptyTally)).toMatchObject(
    {
      tally: { runs: 100 },
      stopped: true,
    },
  );
  expect(progress).toEqual([50, 100]);
});
