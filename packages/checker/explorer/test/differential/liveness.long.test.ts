import { expect, it } from 'vitest';
import {
  type Live,
  live,
  liveModel,
  liveWithInstance,
} from '../../../compiler/test/differential/generate/temporal.js';
import { filesOf, theTlc, tlcRun } from '../../../compiler/test/differential/tlc/tlc.js';
import type { Tlc } from '../../../tlc/src/index.js';
import { holdsInSynod } from './liveness.js';

// Compares liveness verdicts with TLC on generated specifications. `SYNOD_DIFFERENTIAL=2000` generates a hundred.
const count = Math.ceil(Number(process.env['SYNOD_DIFFERENTIAL'] ?? 300) / 20);
const seed = Number(process.env['SYNOD_DIFFERENTIAL_SEED'] ?? 1);
const timeoutMs = 30 * 60_000;
const tlc = await theTlc();

/** Whether TLC finds that the properties of all of them hold. */
async function holdInTlc(all: readonly Live[]): Promise<boolean> {
  const { exitCode, text } = await tlcRun(tlc as Tlc, 'Live', filesOf(liveModel(all)));
  // 13 is a liveness violation, and 12 a safety violation.
  if (![0, 12, 13].includes(exitCode)) throw new Error(text);
  return exitCode === 0;
}

const generators = [
  ['one module', live],
  ['an instance', liveWithInstance],
] as const;

it.skipIf(tlc === undefined).for(generators)(
  `seed ${seed}, %s: agrees with TLC`,
  { timeout: timeoutMs },
  async ([, generate]) => {
    const all = Array.from({ length: count }, (_, number) => generate(seed, number));
    const holding: Live[] = [];
    const wrong: number[] = [];
    for (const one of all) {
      if (await holdsInSynod(one)) holding.push(one);
      else if (await holdInTlc([one])) wrong.push(one.number);
    }
    // Check all passing specifications in one TLC run, and separately only if that run fails.
    if (holding.length > 0 && !(await holdInTlc(holding)))
      for (const one of holding) if (!(await holdInTlc([one]))) wrong.push(one.number);
    expect(wrong, `of ${all.length}, ${holding.length} of which hold`).toEqual([]);
  },
);
