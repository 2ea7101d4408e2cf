import assert from 'node:assert/strict';
import type { DoubtName } from '@synod/checklist/internal';
import { expect, it } from 'vitest';
import { assertSchedules, type Scenario, type ScenarioContext, type ScheduleScenario } from '../src/index.js';
import { check, expectReplayableFailure, outcome, remarksOf, silenceWarnings } from './steps.js';

silenceWarnings();

const withdrawals =
  (checksAgain: boolean): ScheduleScenario =>
  async ({ spawn, pause }) => {
    let balance = 100;
    async function withdraw(): Promise<number> {
      if (balance < 100) return 0;
      await pause('pay');
      if (checksAgain && balance < 100) return 0;
      balance -= 100;
      return 100;
    }
    const paid = await Promise.all([spawn('ada', withdraw), spawn('bob', withdraw)]);
    assert.ok(balance >= 0, 'overdrawn');
    assert.deepEqual(paid.toSorted(), [0, 100]);
  };

it('runs an assertion after the tasks that the scenario awaits', async () => {
  for (const search of [check, (scenario: ScheduleScenario) => assertSchedules(scenario)]) {
    expect(await outcome(search(withdrawals(false)))).toMatch(/^diverges: .*overdrawn/s);
    expect(remarksOf(await search(withdrawals(true)))).toEqual([]);
  }
});

function fail(): never {
  throw new Error('planted');
}

it.each<[string, ScheduleScenario]>([
  ['nobody awaits it', ({ spawn }) => void spawn('a', fail)],
  ['the scenario awaits it', ({ spawn }) => spawn('a', fail)],
  ['only its result is used', ({ spawn }) => void spawn('a', fail).then(String)],
  ['it has lost a race', ({ spawn }) => Promise.race([spawn('a', fail), Promise.resolve()])],
  ['it is a caught assertion', ({ spawn }) => Promise.allSettled([spawn('a', () => assert.fail())])],
  ['it is a caught expectation', ({ spawn }) => Promise.allSettled([spawn('a', () => expect(1).toBe(2))])],
])('the failure of a task fails the run if %s', async (_, scenario) => {
  expect(await outcome(assertSchedules(scenario))).toMatch(/^diverges: .*task "a" failed/);
});

it.each<[string, ScheduleScenario]>([
  ['allSettled', ({ spawn }) => Promise.allSettled([spawn('a', fail)])],
  ['assert.rejects', ({ spawn }) => assert.rejects(spawn('a', fail))],
  ['Promise.any', ({ spawn }) => Promise.any([spawn('a', fail), spawn('b', fail)]).catch(String)],
  [
    'a handler beside a lost race',
    ({ spawn }) => {
      const task = spawn('a', fail);
      return Promise.all([Promise.race([task, Promise.resolve()]), assert.rejects(task)]);
    },
  ],
  ['a race that it wins', ({ spawn }) => Promise.race([spawn('a', fail), new Promise(String)]).catch(String)],
])('a failure that is caught by %s is a doubt', async (_, scenario) => {
  expect(await outcome(assertSchedules(scenario))).toMatch(/^inconclusive.*allow: \['caught-failure'\]/s);
  const { unchecked } = await assertSchedules(scenario, { allow: ['caught-failure'] });
  expect(unchecked).toMatchObject([{ waiver: 'caught-failure', name: expect.stringContaining('planted') }]);
});

it('keeps the winner of a race', async () => {
  await assertSchedules(async ({ spawn }) => {
    const task = spawn('a', () => 'task');
    assert.equal(await Promise.race([task.then(() => 'derived'), task]), 'task');
  });
});

it('does not let an expected failure hide another', async () => {
  const scenario: ScheduleScenario = ({ spawn }) =>
    Promise.allSettled([spawn('a', fail), spawn('b', () => JSON.parse(''))]);
  expect(remarksOf(await assertSchedules(scenario, { allow: ['caught-failure'] }))).toEqual([
    'caught-failure',
    'caught-failure',
  ]);
});

it.each([TypeError, ReferenceError, RangeError])(
  'fails on a caught $name, unless that is allowed',
  async (Crash) => {
    const scenario: ScheduleScenario = ({ spawn }) =>
      Promise.allSettled([spawn('a', () => Promise.reject(new Crash('planted'))), spawn('b', String)]);
    expect(await expectReplayableFailure(scenario)).toMatch(/task "a" failed.*allow: \['caught-failure'\]/s);
    expect(await outcome(check(scenario, { allow: ['caught-failure'] }))).toBe('passed');
    expect(await outcome(check(scenario, { allow: ['caught-failure'], deny: ['caught-failure'] }))).toMatch(
      /^diverges/,
    );
  },
);

const together: ScheduleScenario = ({ spawn }) => Promise.all([spawn('a', String), spawn('b', String)]);

it.each<[DoubtName, ScheduleScenario]>([
  ['unawaited-tasks', (context) => void together(context)],
  ['unawaited-tasks', ({ spawn }) => Promise.race([spawn('a', String), spawn('b', String)])],
  ['unawaited-tasks', ({ pause }) => ['a', 'b'].forEach((name) => void pause(name))],
  ['unawaited-tasks', ({ perform, choose }) => void perform('query', () => 0).then(() => choose([1, 2]))],
  [
    'unawaited-tasks',
    ({ spawn, pause }) => Promise.all([spawn('a', () => void pause('db')), spawn('b', String)]),
  ],
  ['no-concurrency', async () => undefined],
  ['no-concurrency', ({ spawn }) => spawn('a', String).then(() => spawn('b', String))],
])('%s is inconclusive, unless it is allowed (%#)', async (doubt, scenario) => {
  const allow = [doubt];
  expect(await outcome(assertSchedules(scenario))).toMatch(
    new RegExp(`^inconclusive.*allow: \\['${doubt}'`, 's'),
  );
  expect(remarksOf(await assertSchedules(scenario, { allow }))).toEqual(allow);
  expect(remarksOf(await assertSchedules(together))).toEqual([]);
  expect(remarksOf(await assertSchedules(together, { allow }))).toEqual(['unused-allowance']);
});

it('doubts pending I/O beside a background loop, but not that of the loop', async () => {
  const beside =
    (isAwaited: boolean): ScheduleScenario =>
    ({ pause }) => {
      setInterval(() => void pause('heartbeat'), 100);
      const write = pause('write');
      return Promise.all([pause('read'), isAwaited && write]);
    };
  expect(await outcome(assertSchedules(beside(true)))).toBe('passed');
  expect(await outcome(assertSchedules(beside(false)))).toMatch(/^inconclusive.*unawaited-tasks/s);
});

it('fails a scenario that returns false', async () => {
  const returning = (result: boolean) =>
    outcome(assertSchedules((context) => Promise.resolve(together(context)).then(() => result)));
  expect(await returning(false)).toMatch(/^diverges.*returned false/s);
  expect(await returning(true)).toBe('passed');
});

it('explains the hang of a task that is awaited before its partner is spawned', async () => {
  const forever = (): Promise<void> => new Promise(String);
  expect(await outcome(check(({ spawn }) => spawn('a', forever)))).toMatch(
    /^diverges: .*remove the "await"/s,
  );
  expect(await outcome(check(({ spawn }) => void spawn('a', forever)))).not.toContain('"await"');
});

// `lint:types` checks this.
it('runs a Scenario with a hand-written context too', async () => {
  const scenario: Scenario = ({ spawn, pause }) => {
    const start = (name: string): void => spawn(name, () => pause(name));
    ['a', 'b'].forEach(start);
  };
  const labels: string[] = [];
  const double: ScenarioContext = {
    spawn: (label) => void labels.push(label),
    pause: () => Promise.resolve(),
    choose: (values) => values[0] as never,
    log() {},
  };
  scenario(double);
  expect(labels).toEqual(['a', 'b']);
  expect(remarksOf(await check(scenario))).toEqual([]);
});
