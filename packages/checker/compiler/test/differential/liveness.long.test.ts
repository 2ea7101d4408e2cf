import { expect, it } from 'vitest';
import type { Tlc } from '../../../tlc/src/index.js';
import { type Live, live, liveModel, liveWithInstance } from './generate/temporal.js';
import { holdsHere } from './liveness.js';
import { filesOf, theTlc, tlcRun } from './tlc/tlc.js';

// What TLC says of generated specifications with fairness. `SYNOD_DIFFERENTIAL=2000` makes a hundred of them.
const count = Math.ceil(Number(process.env['SYNOD_DIFFERENTIAL'] ?? 300) / 20);
const seed = Number(process.env['SYNOD_DIFFERENTIAL_SEED'] ?? 1);
const patience = 30 * 60_000;
const tlc = await theTlc();

/** Whether TLC finds that the properties of all of them hold. */
async function holdInTlc(all: readonly Live[]): Promise<boolean> {
  const { exitCode, text } = await tlcRun(tlc as Tlc, 'Live', filesOf(liveModel(all)));
  // 13: a property of behaviours is violated; 12: one of states or steps.
  if (![0, 12, 13].includes(exitCode)) throw new Error(text);
  return exitCode === 0;
}

const generators = [
  ['one module', live],
  ['an instance', liveWithInstance],
] as const;

it.skipIf(tlc === undefined).for(generators)(
  `seed ${seed}, %s: TLC finds the same`,
  { timeout: patience },
  async ([, generate]) => {
    const all = Array.from({ length: count }, (_, number) => generate(seed, number));
    const holding: Live[] = [];
    const wrong: number[] = [];
    for (const one of all) {
      if (await holdsHere(one)) holding.push(one);
      else if (await holdInTlc([one])) wrong.push(one.number);
    }
    // One run for all that hold; where it finds something, one for each.
    if (holding.length > 0 && !(await holdInTlc(holding)))
      for (const one of holding) if (!(await holdInTlc([one]))) wrong.push(one.number);
    expect(wrong, `of ${all.length}, ${holding.length} of which hold`).toEqual([]);
  },
);
