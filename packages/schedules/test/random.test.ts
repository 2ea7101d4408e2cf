import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import { check, expectReplayableFailure, outcome, remarksOf, silenceWarnings } from './steps.js';

silenceWarnings();

it.each([1, 2, 3])('delays one reply behind forty requests that all succeed, with seed %i', async (seed) => {
  const scenario: ScheduleScenario = async ({ pause, choose }) => {
    let hasReply = false;
    void pause('reply').then(() => (hasReply = true));
    for (let i = 0; i < 40; i++) if (await pause('request').then(() => choose([false, true]))) return;
    assert.ok(hasReply);
  };
  expect(await expectReplayableFailure(scenario, { seed })).toContain(`random search with seed ${seed}.`);
});

it.each<[string, ScheduleScenario]>([
  [
    'retries after a timeout',
    async ({ pause }) => {
      while (await Promise.race([pause('request'), sleep(50, true)]));
    },
  ],
  [
    'polls until a timeout',
    async ({ pause }) => {
      for (const signal = AbortSignal.timeout(50); !signal.aborted;) await pause('poll');
    },
  ],
  [
    'polls until a second value',
    async ({ pause, choose }) => {
      while (choose([true, false])) await pause('poll');
    },
  ],
  ['sends heartbeats for ever', ({ pause }) => setInterval(() => ['a', 'b', 'c'].map(pause), 50)],
])('an unfair strategy does not starve code that %s', async (_, scenario) => {
  expect(await outcome(check(scenario, { seed: 1, maxSchedules: 100, maxTurns: 40 }))).toBe('passed');
});

it('ends at its budget or at maxSchedules, and says what it covered', async () => {
  const scenario: ScheduleScenario = ({ pause, log }) => pause('io').then(() => log('Set', [1]));
  const report = await check(scenario, { budgetMs: 20 });
  expect(report).toMatchObject({ mode: 'random', sample: { seed: 1, longest: 1, lastNewState: 1 } });
  expect(report.sample?.elapsedMs).toBeGreaterThanOrEqual(20);
  expect(remarksOf(report)).toEqual(['simulation']);
  expect((await check(scenario, { budgetMs: 1e9, maxSchedules: 5 })).schedules).toBe(5);
  expect(await outcome(check(scenario, { budgetMs: 0 }))).toMatch(/^options/);
});

it('repeats timers only three times for a module, unless there is a time budget', async () => {
  const ticking =
    (maxTicks: number): ScheduleScenario =>
    async ({ pause }) => {
      let ticks = 0;
      const heartbeat = setInterval(() => pause(`ping ${++ticks}`), 10);
      await pause('io');
      clearInterval(heartbeat);
      expect(ticks).toBeLessThanOrEqual(maxTicks);
    };
  expect((await check(ticking(4), { seed: 1 })).bounds.maxRepeats).toBe(3);
  await expectReplayableFailure(ticking(3), { seed: 1 });
  expect(await outcome(assertSchedules(ticking(4), { seed: 1 }))).toMatch(/^diverges/);
  const deep = await outcome(check(ticking(4), { budgetMs: 2 ** 31, maxSchedules: 1000 }));
  const replay = /replay: '(.*)'/.exec(deep)?.[1];
  expect(await outcome(check(ticking(4), { replay }))).toMatch(/^diverges/);
});
