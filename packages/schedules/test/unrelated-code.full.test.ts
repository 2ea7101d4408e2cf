// An idle interval, a log line or a reading of the clock must neither hide an order nor add an impossible one.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import type { ScheduleScenario } from '../src/index.js';
import { expectReplayableFailure, orders, type Program, silenceWarnings } from './steps.js';

silenceWarnings();

const noises = {
  'a log line': () => console.info(`${new Date().toISOString()} working`),
  'a clock': () => performance.now(),
  'an interval': (period: number, isDone: () => boolean) => {
    const interval = setInterval(() => isDone() && clearInterval(interval), period);
  },
  'a chain of timeouts': async (period: number, isDone: () => boolean) => {
    while (!isDone()) await sleep(period);
  },
};

const noise = fc.record({
  kind: fc.constantFrom(...(Object.keys(noises) as (keyof typeof noises)[])),
  period: fc.constantFrom(3, 7, 20),
  position: fc.nat(2),
});
type Noise = typeof noise extends fc.Arbitrary<infer Value> ? Value : never;

/** Each chain is a list of sleeps, in which 0 stands for I/O. */
const chain = fc.array(fc.constantFrom(0, 0, 0, 5, 20, 45, 100), { minLength: 1, maxLength: 3 });

function programOf(chains: readonly (readonly number[])[], added: readonly Noise[]): Program {
  return async (mark, { pause }) => {
    let isDone = false;
    const run = async (delays: readonly number[], name: number): Promise<void> => {
      for (const [index, delay] of delays.entries()) {
        const own = added.at(name);
        if (own && own.position % delays.length === index) void noises[own.kind](own.period, () => isDone);
        await (delay === 0 ? pause('io') : sleep(delay));
        mark(`${name}`);
      }
    };
    await Promise.all(chains.map(run));
    isDone = true;
  };
}

it('adding unrelated code to a failing scenario never makes it pass', async () => {
  vi.spyOn(console, 'info').mockImplementation(() => undefined);
  const property = fc.property(
    fc.tuple(chain, chain),
    fc.array(noise, { minLength: 1, maxLength: 2 }),
    fc.nat(),
    async (chains, added, pick) => {
      const plain = await orders(programOf(chains, []), { maxRepeats: 10 });
      expect(await orders(programOf(chains, added))).toEqual(plain);
      const failing: ScheduleScenario = async (context) => {
        let order = '';
        await programOf(chains, added)((name) => (order += name), context);
        assert.notEqual(order, plain[pick % plain.length]);
      };
      await expectReplayableFailure(failing);
    },
  );
  await fc.assert(property, { numRuns: 25 });
});
