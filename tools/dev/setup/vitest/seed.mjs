// Property-based tests use a fixed seed, so that only a code change can make them fail. SYNOD_SEED overrides it: a number,
// or "new" for a random seed, which fast-check prints on failure. SYNOD_RUNS=20 multiplies the number of runs per
// property by 20; `pnpm trials` uses it. The gate's factor below 1 applies only to the slow tests that read it themselves.
import { configureGlobal, readConfigureGlobal } from 'fast-check';
import { vi } from 'vitest';

const runsFactor = Number(process.env['SYNOD_RUNS'] ?? 1);
if (!(runsFactor > 0))
  throw new Error(`invalid SYNOD_RUNS: expected a positive number, got ${process.env['SYNOD_RUNS']}.`);
configureGlobal({ ...readConfigureGlobal(), numRuns: Math.ceil(100 * Math.max(1, runsFactor)) });
if (runsFactor > 1) vi.setConfig({ testTimeout: 120_000 * runsFactor });

const requestedSeed = process.env['SYNOD_SEED'] ?? '1';
if (requestedSeed !== 'new') {
  const seed = Number(requestedSeed);
  if (!Number.isSafeInteger(seed))
    throw new Error(`invalid SYNOD_SEED: expected an integer or "new", got ${requestedSeed}.`);
  configureGlobal({ ...readConfigureGlobal(), seed });
}
