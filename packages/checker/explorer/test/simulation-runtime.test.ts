import { type CheckModelOptions, type CheckResult, checkModel } from '@synod/explorer';
import { describe, expect, it } from 'vitest';
import { writeModel } from './write-model.js';

describe.each([undefined, 1e9])('a simulation with the duration %s', (durationMs) => {
  function simulate(text: string, cfg: string, options: CheckModelOptions = {}): Promise<CheckResult> {
    const M = `---- MODULE M ----\nEXTENDS Integers, TLC\nVARIABLE x\nInit == x = 0\n${text}\n====`;
    return checkModel(writeModel('M', { M }, `INIT Init NEXT Next ${cfg}`), {
      ...options,
      workers: durationMs && 1,
      simulate: { durationMs, walks: 3, depth: 30, ...options.simulate },
    });
  }

  it('goes on after a step that changes nothing by chance', async () => {
    const lossy = "Next == x' = IF RandomElement(1..2) = 1 /\\ x < 25 THEN x + 1 ELSE x\n";
    const found = await simulate(`${lossy}P == x < 25`, 'INVARIANT P');
    expect(found.counterexample?.steps).toHaveLength(26);
    const twin = await simulate(`${lossy}P == x < 26`, 'INVARIANT P');
    expect([twin.violation, twin.stats.states]).toEqual([undefined, 3 * 26]);
  });

  it('ends a walk at a step that can only stutter', async () => {
    expect((await simulate("Next == x' = x", '')).stats.generated).toBeLessThan(10);
  });
});
