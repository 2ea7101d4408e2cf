import { expect, it } from 'vitest';
import { type CheckModelOptions, type CheckResult, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const text = String.raw`---- MODULE M ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == \E step \in {1, 2} : x + step <= 1000 /\ x' = x + step
\* State 3 is found by way of 1 and 2, before the shorter way through 10.
Detour == \/ x = 0 /\ x' = 10
          \/ x = 10 /\ x' = 3
          \/ x \in 0..4 /\ x' = x + 1
Spec == Init /\ [][Detour]_x
FairSpec == Spec /\ WF_x(Detour)
\* Every line of a 25-line trace can be matched in two ways.
Match == \E bit \in {0, 1} : x' = 2 * x + 1 + bit /\ (x' > 2 ^ 25 => TLCSet("exit", TRUE))
Positive == x >= 0
NotFive == x # 5
Shallow == TLCGet("level") <= 4
LevelView == <<x, TLCGet("level")>>
Ends == <>(x = 5)
DiameterIsSix == TLCGet("diameter") = 6
====`;

const check = (cfg: string, options: CheckModelOptions = {}): Promise<CheckResult> =>
  checkModel(writeModel('M', { M: text }, `${cfg} CHECK_DEADLOCK FALSE`), { depthFirst: true, ...options });

it('finds the same states as a breadth-first search', async () => {
  const { stats } = await check('INIT Init NEXT Next', { depthFirst: false });
  expect(await check('INIT Init NEXT Next')).toMatchObject({
    verdict: 'holds',
    stats: { states: 1001, generated: stats.generated, workers: 1 },
  });
});

it('reports the behaviour that it followed, which need not be the shortest', async () => {
  const { counterexample } = await check('SPECIFICATION Spec INVARIANT NotFive');
  expect(counterexample?.steps.map(({ state }) => state['x'])).toEqual([0, 1, 2, 3, 4, 5]);
});

it('reaches the end of a trace without trying every match, and reports no check as passed', async () => {
  const result = await check('INIT Init NEXT Match INVARIANT Positive', { maxStates: 100 });
  expect(result).toMatchObject({ verdict: 'holds', passed: [], stats: { depth: 26 } });
});

it('is inconclusive if a bound on the level hides states that were first reached by a longer path', async () => {
  const cfg = 'SPECIFICATION Spec INVARIANT NotFive CONSTRAINT Shallow';
  expect(await check(cfg, { depthFirst: false })).toMatchObject({ verdict: 'violated' });
  expect(await check(cfg)).toMatchObject({ verdict: 'inconclusive', reason: 'error', passed: [] });
  expect(await check(`${cfg} VIEW LevelView`)).toMatchObject({ verdict: 'violated' });
});

it('does not report the length of a non-minimal path as the diameter', async () => {
  const cfg = 'SPECIFICATION Spec POSTCONDITION DiameterIsSix';
  expect(await check(cfg, { depthFirst: false })).toMatchObject({ verdict: 'violated' });
  expect(await check(cfg)).toMatchObject({ verdict: 'inconclusive', reason: 'undecided' });
});

it('checks liveness', async () => {
  expect(await check('SPECIFICATION FairSpec PROPERTY Ends')).toMatchObject({ verdict: 'holds' });
  expect(await check('SPECIFICATION Spec PROPERTY Ends')).toMatchObject({ violation: { kind: 'liveness' } });
});

it.each([{ workers: 2 }, { simulate: {} }])('cannot be combined with %j', async (options) => {
  await expect(check('SPECIFICATION Spec', options)).rejects.toMatchObject({ code: 'options' });
});
