// Property-based tests draw the same inputs in every run, so that only a change can turn them red. SYNOD_SEED gives them
// others: a number, or "new" for a seed of its own in each run, which fast-check names where a property fails.
// SYNOD_RUNS=20 tries each property twenty times as often: `npm run trials` does.
import { configureGlobal, readConfigureGlobal } from 'fast-check';
import { vi } from 'vitest';

const times = Number(process.env['SYNOD_RUNS'] ?? 1);
if (!(times > 0)) throw new Error(`SYNOD_RUNS is ${process.env['SYNOD_RUNS']}: give a number above 0.`);
configureGlobal({ ...readConfigureGlobal(), numRuns: Math.ceil(100 * times) });
if (times > 1) vi.setConfig({ testTimeout: 120_000 * times });

const wanted = process.env['SYNOD_SEED'] ?? '1';
if (wanted !== 'new') {
  const seed = Number(wanted);
  if (!Number.isSafeInteger(seed)) throw new Error(`SYNOD_SEED is ${wanted}: give a whole number, or "new".`);
  configureGlobal({ ...readConfigureGlobal(), seed });
}

// Files share a process. One that leaves a false clock behind, as a spy on it does when it is put back too late, would let the next wait
// for ever.
const { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate, Date } =
  globalThis;
const clocks = { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate, Date };
Object.assign(globalThis, (globalThis[Symbol.for('synod.clocks')] ??= clocks));
