import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import { expectReplayableFailure, outcome, remarksOf, silenceWarnings } from './steps.js';

silenceWarnings();

const polling =
  (last: string, maxPolls = Infinity): ScheduleScenario =>
  ({ spawn, pause }) => {
    const job = { status: 'running' };
    async function wait() {
      for (let polls = 1; job.status !== 'done'; polls++) {
        assert.ok(polls < maxPolls, 'gave up');
        await sleep(100);
        await pause('select');
      }
    }
    return Promise.all([
      spawn('wait', wait),
      spawn('finish', () => pause('update').then(() => (job.status = last))),
    ]);
  };

it('bounds a polling loop with I/O', async () => {
  expect(remarksOf(await assertSchedules(polling('done')))).toContain('timer-bound');
});

it('does not pass one that never ends, or that gives up', async () => {
  expect(await outcome(assertSchedules(polling('lost'), { maxTurns: 30 }))).toMatch(
    /^inconclusive.*may hang/s,
  );
  for (const maxPolls of [6, 30]) await expectReplayableFailure(polling('done', maxPolls));
});

it('finds a race that needs more polls than that bound, as 1.2.0 did', async () => {
  const scenario: ScheduleScenario = ({ spawn, pause }) => {
    const job = { isDone: false, polls: 0 };
    async function work() {
      assert.ok(job.polls < 5, 'late start');
      await pause('job');
      job.isDone = true;
    }
    async function wait() {
      for (; !job.isDone; job.polls++) await pause('get').then(() => sleep(10));
    }
    return Promise.all([spawn('work', work), spawn('wait', wait)]);
  };
  expect(await expectReplayableFailure(scenario)).toContain('late start');
});

it('names the remedy if the scenario polls for its own tasks', async () => {
  const scenario: ScheduleScenario = async ({ spawn }) => {
    const task = { isDone: false };
    void spawn('a', () => (task.isDone = true));
    for (let polls = 0; !task.isDone; await sleep(10)) assert.ok(polls++ < 100);
  };
  expect(await expectReplayableFailure(scenario)).toContain('await the promises of spawn()');
});
