import { expect, it } from 'vitest';
import { type CheckModelOptions, type CheckResult, checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const text = String.raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES x, on
Init == x = 0 /\ on = FALSE
Next == x < 3 /\ x' = x + 1 /\ on' = ~on
Bounded == x <= 3
Small == x < 2
====`;

function check(options: CheckModelOptions): Promise<CheckResult> {
  return checkModel(writeModel('M', { M: text }, 'INIT Init NEXT Next INVARIANT Bounded'), {
    checkDeadlock: false,
    ...options,
  });
}

it('holds without the deadlock check, and adds each invariant once', async () => {
  const { verdict, passed, unchecked } = await check({ invariants: ['x < 4', 'Bounded', 'x < 4'] });
  expect({ verdict, unchecked }).toEqual({ verdict: 'holds', unchecked: [] });
  expect(passed.map(({ name }) => name)).toEqual(['Bounded', 'x < 4']);
});

it('lets a random walk stop', async () => {
  expect((await check({ simulate: { walks: 2 } })).verdict).toBe('holds');
});

it.each([
  'Small',
  'on',
  'FALSE',
  '/\\ TRUE\n/\\ x < 3',
  '[[a |-> "p"] EXCEPT !.a = IF on THEN "q" ELSE @].a = "p"',
])('finds and explains a violation of %s in two threads', async (invariant) => {
  const { violation, counterexample } = await check({ invariants: ['x >= 0', invariant], workers: 2 });
  expect(violation?.name).toContain(invariant);
  expect(counterexample?.falseConditions).toHaveLength(1);
});

it('reports a premise that is never true', async () => {
  expect((await check({ invariants: ['x > 9 => on'], deny: ['suspicious'] })).verdict).toBe('inconclusive');
});

it.each([
  ['x = 2', 3],
  ['on', 2],
  ['x = 9', undefined],
])('searches until %s', async (until, length) => {
  expect((await check({ until, workers: 2 })).witness?.steps.length).toBe(length);
});

it.each([
  ["x' > x", 'tla-level', 1, 1],
  ['Next', 'tla-level', 1, 1],
  ['[]Small', 'tla-level', 1, 1],
  ['TRUE\nOther == FALSE', 'tla-syntax', 2, 1],
  ['TRUE ==== /\\ FALSE', 'tla-syntax', 1, 6],
  ['TRUE (* x', 'tla-syntax', 1, 6],
  ['', 'tla-syntax', 1, 1],
  ['x < y', 'tla-unknown-name', 1, 5],
  ['\\A x \\in {"!"} : TRUE', 'tla-duplicate', 1, 4],
])('rejects %j, and points into it', async (formula, code, line, column) => {
  await expect(check({ invariants: [formula] })).rejects.toMatchObject({
    code,
    place: { file: '<invariants>', line, column },
  });
  await expect(check({ until: formula })).rejects.toMatchObject({ code: 'until', place: { line, column } });
});

it.each([{ until: 'on' }, { check: { invariants: false } }])(
  'refuses to skip an added invariant: %j',
  async (options) => {
    await expect(check({ invariants: ['FALSE'], ...options })).rejects.toMatchObject({ code: 'options' });
  },
);

const lift = String.raw`---- MODULE Lift ----
EXTENDS Naturals
CONSTANT Top
VARIABLE floor
Init == floor = 0
Next == (floor < Top /\ floor' = floor + 1) \/ (floor > 0 /\ floor' = floor - 1)
Low == floor <= 2
Moved == floor = 1
====`;

function checkLift(options: CheckModelOptions, more = ''): Promise<CheckResult> {
  const cfg = `CONSTANT Top = 2 INIT Init NEXT Next INVARIANT Low ${more}`;
  return checkModel(writeModel('Lift', { Lift: lift }, cfg), options);
}

it.each([
  [1, 'holds'],
  [2, 'holds'],
  [3, 'violated'],
])('checks the model with Top = %i, and states the override', async (top, expected) => {
  const { verdict, unchecked, warnings } = await checkLift({ constant: [`Top=${top}`] });
  expect(verdict).toBe(expected);
  expect(warnings.join('\n')).toContain(`Top=${top}`);
  expect(unchecked.filter(({ status }) => status === 'skipped')).toEqual([]);
});

it('names an override and a skipped check', async () => {
  const check = { invariants: false, properties: false };
  const { verdict, message } = await checkLift({ constant: ['Top=1'], check }, '_POSSIBLE Moved');
  expect(verdict).toBe('holds');
  expect(message).toMatch(/original value of Top.*_POSSIBLE Moved/);
});

it('keeps the fields of the result after a violation, without those of the later error', async () => {
  const options = { invariants: ['floor < 1', '1 \\div (2 - floor) >= 0'], coverage: true };
  const single = await checkLift(options);
  const continued = await checkLift({ ...options, continueAfterViolation: true });
  expect(continued.warnings.join('\n')).toContain('there may be more violations');
  expect(Object.keys(continued).sort()).toEqual([...Object.keys(single), 'violations'].sort());
});

it('has the field of an option even if time runs out before the search', async () => {
  expect(await checkLift({ coverage: true, timeoutMs: 0.001 })).toMatchObject({
    reason: 'timeout',
    coverage: [],
  });
});
