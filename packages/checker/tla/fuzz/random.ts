/** A seeded pseudorandom generator. */
export interface Random {
  /** An integer in [0, n). */
  below(n: number): number;
  pick<T>(from: readonly T[]): T;
}

/** SYNOD_SEED changes the test inputs (see `tools/dev/setup/vitest/seed.mjs`). Without it they are the same in every run. */
const seedOffset = (Number(process.env['SYNOD_SEED'] ?? 1) || 1) - 1;

/**
 * Scales the iteration count of a randomized test by SYNOD_RUNS.
 *
 * @param least the runs that reach every case that the test requires
 */
export function runs(defaultRuns: number, least = 1): number {
  return Math.max(least, Math.ceil(defaultRuns * Number(process.env['SYNOD_RUNS'] ?? 1)));
}

/** Creates the generator (mulberry32) for one run of one seed. */
export function random(seed: number, run: number): Random {
  let state = (Math.imul((seed + seedOffset) ^ 0x9e3779b9, 0x85ebca6b) ^ Math.imul(run + 1, 0xc2b2ae35)) | 0;
  const below = (n: number): number => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * n);
  };
  return { below, pick: (from) => from[below(from.length)] as (typeof from)[number] };
}
