import { expect, it } from 'vitest';
import { type CheckModelOptions, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const module = `---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLE x
Init == x = 0
Next == x < 5 /\\ x' = x + 1
Asserting == Next /\\ Assert(x # 4, "four")
NotTwo == x # 2
Small == x < 2
NotFour == x # 4
Natural == x \\in Nat
Broken == x < 3 \\/ <<1>>[x] = 1
Slow == [][x' < 3]_x
Ends == <>(x = 5)
Starts == <>(x = 0)
====`;

const check = (cfg: string, options: CheckModelOptions = {}) =>
  checkModel(writeModel('M', { M: module }, `INIT Init ${cfg}`), {
    continueAfterViolation: true,
    ...options,
  });

it('reports each violated check with its shortest counterexample, and decides the others', async () => {
  const result = await check('NEXT Next INVARIANTS NotFour NotTwo Natural Small PROPERTIES Ends Slow Starts');
  expect(
    result.violations?.map(({ violation, counterexample }) => [
      violation.name,
      violation.kind,
      counterexample.steps.length,
    ]),
  ).toEqual([
    ['NotTwo', 'invariant', 3],
    ['Small', 'invariant', 3],
    ['Slow', 'property', 4],
    ['NotFour', 'invariant', 5],
    [undefined, 'deadlock', 6],
    ['Ends', 'liveness', 1],
  ]);
  expect(result).toMatchObject({
    verdict: 'violated',
    violation: { name: 'NotTwo' },
    stats: { states: 6 },
    unchecked: [],
  });
  expect(result.passed.map(({ name }) => name)).toEqual(['Natural', 'Starts']);
});

it('changes nothing if every check holds', async () => {
  const result = await check('NEXT Next INVARIANT Natural CHECK_DEADLOCK FALSE');
  expect([result.verdict, result.violations]).toEqual(['holds', undefined]);
});

it.each([
  ['a limit', 'NEXT Next INVARIANTS NotTwo Natural', { maxStates: 4 }],
  ['an evaluation error', 'NEXT Next INVARIANTS NotTwo Natural Broken', {}],
])('passes nothing if %s ends the last search', async (_, cfg, options) => {
  expect(await check(cfg, options)).toMatchObject({
    verdict: 'violated',
    violations: [{ violation: { name: 'NotTwo' } }],
    passed: [],
    warnings: [expect.stringContaining('there may be more violations')],
  });
});

it('ends at a failed assertion', async () => {
  const result = await check('NEXT Asserting INVARIANTS NotTwo Natural');
  expect(result.violations?.map(({ violation }) => violation.kind)).toEqual(['invariant', 'assertion']);
  expect(result.passed).toEqual([]);
});

it('cannot be combined with a search for a goal', async () => {
  await expect(check('NEXT Next', { until: 'Small' })).rejects.toThrow('cannot be combined with until');
});
