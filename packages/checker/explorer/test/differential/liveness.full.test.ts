// @module-tag tlc
import { expect, it } from 'vitest';
import {
  type LivenessSpec,
  livenessModel,
  livenessSpec,
  livenessSpecWithInstance,
} from '../../../compiler/test/differential/generate/temporal.js';
import { filesOf, installedTlc, tlcRun } from '../../../compiler/test/differential/tlc/tlc.js';
import type { Tlc } from '../../../tlc/src/index.js';
import { holdsInSynod } from './liveness.js';

// Compares liveness verdicts with TLC on generated specifications. `SYNOD_DIFFERENTIAL=2000` generates a hundred.
const count = Math.ceil(Number(process.env['SYNOD_DIFFERENTIAL'] ?? 300) / 20);
const seed = Number(process.env['SYNOD_DIFFERENTIAL_SEED'] ?? 1);
const timeoutMs = 30 * 60_000;
const tlc = await installedTlc();

/** Whether TLC finds that the properties of all these specifications hold. */
async function holdInTlc(all: readonly LivenessSpec[]): Promise<boolean> {
  const { exitCode, text } = await tlcRun(tlc as Tlc, 'Live', filesOf(livenessModel(all)));
  // 13 is a liveness violation, and 12 a safety violation.
  if (![0, 12, 13].includes(exitCode)) throw new Error(text);
  return exitCode === 0;
}

const generators = [
  ['one module', livenessSpec],
  ['an instance', livenessSpecWithInstance],
] as const;

it.skipIf(tlc === undefined).for(generators)(
  `seed ${seed}, %s: agrees with TLC`,
  { timeout: timeoutMs },
  async ([, generate]) => {
    const all = Array.from({ length: count }, (_, number) => generate(seed, number));
    const passing: LivenessSpec[] = [];
    const mismatches: number[] = [];
    for (const one of all) {
      if (await holdsInSynod(one)) passing.push(one);
      else if (await holdInTlc([one])) mismatches.push(one.number);
    }
    // Check all passing specifications in one TLC run, and separately only if that run fails.
    if (passing.length > 0 && !(await holdInTlc(passing)))
      for (const one of passing) if (!(await holdInTlc([one]))) mismatches.push(one.number);
    expect(mismatches, `${passing.length} of ${all.length} specifications hold in Synod`).toEqual([]);
  },
);
