import assert from 'node:assert/strict';
import { expect, it } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import { outcome, silenceWarnings } from './steps.js';

silenceWarnings();

const withdrawals =
  (amount: number): ScheduleScenario =>
  ({ spawn, pause, log }) => {
    let balance = 10;
    for (const name of ['a', 'b'])
      void spawn(name, async () => {
        if (balance < amount) return;
        await pause('write');
        balance -= amount;
        log('Withdraw', { amount, note: null });
        assert.ok(balance >= 0, 'overdraft');
      });
  };

it('passes a scenario that logs nothing', async () => {
  expect(await assertSchedules(({ pause }) => Promise.all(['read', 'write'].map(pause)))).toMatchObject({
    mode: 'exhaustive',
    unchecked: [],
  });
});

it('reports a failed assertion, with the logged steps', async () => {
  const event = { type: 'Withdraw', amount: 7.5, note: null };
  const error = await assertSchedules(withdrawals(7.5)).catch((thrown) => thrown);
  expect(error.code).toBe('diverges');
  expect(error.message).toMatch(/Withdraw.*overdraft/s);
  expect(error.events).toEqual([event, event]);
});

it('reports a hang', async () => {
  expect(await outcome(assertSchedules(() => new Promise(() => {})))).toMatch(/^diverges: .*hang/);
});

it('does not pass logged steps that nothing compares', async () => {
  expect(await outcome(assertSchedules(withdrawals(5)))).toMatch(/^options.*needs a specification/);
});

it.each([
  { cfg: 'A.cfg' },
  { maxStates: 1 },
  { idle: true },
  { events: ['A'] },
  { constants: {} },
  { repeatable: [] },
])('rejects %j', async (options) => {
  expect(await outcome(assertSchedules(() => {}, options))).toMatch(/^options/);
});

it('does not take an undefined specification for none', async () => {
  expect(await outcome(assertSchedules(undefined as never, () => {}))).toMatch(/^options/);
});
