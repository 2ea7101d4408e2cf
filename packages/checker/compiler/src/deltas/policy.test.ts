import { expect, it } from 'vitest';
import { EvidencePolicy } from './policy.js';

/** Runs two simulated engines on a simulated clock. Speeds are generated states per millisecond. */
function race({
  total = 3e6,
  memoizing = 50,
  deltas = 400,
  missRate = 1.5,
  hasBag = true,
  threads = 2,
  startsAtOnce = false,
}) {
  let now = 0;
  let hasWorkers = false;
  let hasBailedOut = false;
  const generated = { memoizing: 0, deltas: 0 };
  const delegated = { memoizing: 0, deltas: 0 };
  const policy = new EvidencePolicy(threads, () => now);
  const counters = (engine: 'memoizing' | 'deltas', rate: number) => ({
    generated: generated[engine],
    delegated: delegated[engine],
    states: generated[engine] / 3,
    misses: (generated[engine] - delegated[engine]) * rate,
  });
  const run = (engine: 'memoizing' | 'deltas', speed: number, isParallel: boolean) => {
    const byWorkers = isParallel ? (speed * (threads - 1)) / 2 : 0;
    generated[engine] += speed + byWorkers;
    delegated[engine] += byWorkers;
  };
  let deltaMs = 0;
  for (; Math.max(generated.memoizing, generated.deltas) < total; now++) {
    const search = { ...counters('memoizing', missRate), initialStates: 1, hasBag: () => hasBag };
    const turn = hasBailedOut
      ? 'memoizing'
      : policy.turn(search, generated.deltas > 0 ? counters('deltas', 0.001) : undefined);
    hasWorkers ||= startsAtOnce || (turn === 'memoizing' && now > 250);
    hasBailedOut ||= turn === 'bail out';
    if (turn === 'deltas') run('deltas', deltas, ++deltaMs > 250);
    else run('memoizing', memoizing, hasWorkers);
  }
  return {
    winner: generated.deltas >= total ? 'deltas' : 'memoizing',
    deltaShare: deltaMs / now,
    hasWorkers,
  };
}

it.each([true, false])('chooses learned deltas if the memo tables keep missing (bag: %s)', (hasBag) => {
  const { winner, deltaShare, hasWorkers } = race({ hasBag });
  expect({ winner, hasWorkers }).toEqual({ winner: 'deltas', hasWorkers: false });
  expect(deltaShare).toBeGreaterThan(0.9);
});

it('spends nothing on a short search, or on one whose memo tables hit', () => {
  expect(race({ total: 1000 }).deltaShare).toBe(0);
  expect(race({ missRate: 0.001 }).deltaShare).toBe(0);
});

it.each([{ deltas: 20 }, { deltas: 20, threads: 32, total: 3e7 }])(
  'wastes little if the memoizing engine is faster: %o',
  (model) => {
    const { winner, deltaShare } = race(model);
    expect(winner).toBe('memoizing');
    expect(deltaShare).toBeLessThan(0.08);
  },
);

it('needs fewer misses if a variable is a bag', () => {
  expect(race({ hasBag: true, missRate: 0.2 }).winner).toBe('deltas');
  expect(race({ hasBag: false, missRate: 0.2 }).deltaShare).toBe(0);
});

it('does not take the work of the workers for hits', () => {
  expect(race({ missRate: 0.2, threads: 16, startsAtOnce: true, total: 3e7 }).winner).toBe('deltas');
});
