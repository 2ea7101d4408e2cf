import { describe, expect, it } from 'vitest';
import { type CheckModelOptions, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

function check(goal: string, cfg = '', options: CheckModelOptions = {}) {
  const M = String.raw`---- MODULE M ----
EXTENDS Integers, TLC
VARIABLES n, tag
Init == n = 0 /\ tag \in {0, 1}
Next == IF n = 500 THEN UNCHANGED <<n, tag>> ELSE n' = n + 1 /\ tag' \in {2, 3}
Small == n < 400
Short == n' < 400
Shallow == TLCGet("level") < 10
Exits == n = 5 => TLCSet("exit", TRUE)
Count == n
Goal == ${goal}
====`;
  return checkModel(writeModel('M', { M }, `INIT Init NEXT Next _POSSIBLE Goal ${cfg}`), options);
}

describe.each([{ workers: 1 }, { memoize: false }, { depthFirst: true }])('with %j', (options) => {
  it.each([
    ['n = 0', 'n = 501', ''],
    ["n' = 500", "n' = 0", ''],
    ["n = 500 /\\ n' = n", "n = 499 /\\ n' = n", ''],
    ["~ENABLED (Next /\\ n' > n)", '~ENABLED Next', ''],
    ["n' = 9 /\\ ENABLED Next", "n' = 0 /\\ ENABLED Next", ''],
    ['n = 399', 'n = 400', 'CONSTRAINT Small'],
    ["n' = 399", "n' = 400", 'CONSTRAINT Small'],
    ["n' = 399", "n' = 400", 'ACTION_CONSTRAINT Short'],
    ['tag = 1', 'tag = 4', 'VIEW Count'],
    ['tag = 3', 'n = 400', 'VIEW Count CONSTRAINT Small'],
    ['n = 5', 'n = 50', 'CONSTRAINT Shallow'],
  ])('finds %s, but not %s (%s)', async (possible, impossible, cfg) => {
    expect(await check(possible, cfg, options)).toMatchObject({ verdict: 'holds', ignored: [] });
    expect((await check(impossible, cfg, options)).violation).toEqual({ kind: 'unreachable', name: 'Goal' });
  });
});

it.each([
  ['1 \\div n = 7', '', {}],
  ['n + 1', '', {}],
  ['n = TLCGet("level")', '', {}],
  ["n' = 5", 'CONSTRAINT Shallow', {}],
  ['n = 50', 'INVARIANT Exits', {}],
  ['n = 50', '', { maxStates: 10 }],
])('leaves %s undecided (%s %j)', async (goal, cfg, options) => {
  expect((await check(goal, cfg, options)).verdict).toBe('inconclusive');
});

it.each(['TRUE', '<>(n = 1)'])('rejects %s', async (goal) => {
  await expect(check(goal)).rejects.toMatchObject({ code: 'tla-level' });
});

it('is decided after another violation only if the run continues', async () => {
  const { violations } = await check('n = 501', 'INVARIANT Small', { continueAfterViolation: true });
  expect(violations?.map(({ violation }) => violation.name)).toEqual(['Small', 'Goal']);
});
