import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { assertSchedules, type ScheduleScenario } from '../src/index.js';
import { stoppedTimers } from '../src/search/lazy-start.js';
import { cache, coarseClock, startsOnce } from './lazy-library.js';
import { outcome, remarksOf, silenceWarnings } from './steps.js';

silenceWarnings();

it("finds a race again after a failing run has left a library's timer", async () => {
  const now = coarseClock();
  const scenario: ScheduleScenario = async ({ spawn, pause }) => {
    let loads = 0;
    const get = cache(() => pause(`load ${++loads}`), 5000, now);
    await get();
    await sleep(7000);
    await Promise.all([spawn('a', get), spawn('b', get)]);
    assert.ok(loads <= 2, 'two loads');
  };
  for (const attempt of '12')
    expect(await outcome(assertSchedules(scenario)), attempt).toMatch(/^diverges.*two loads/s);
});

it('releases a lock that a failing run holds', async () => {
  let tail: Promise<unknown> = Promise.resolve();
  const locks: ScheduleScenario = ({ pause }) => (tail = tail.then(() => pause('io')));
  expect(await outcome(assertSchedules((context) => [locks(context), assert.fail()]))).toMatch(/^diverges/);
  expect(await outcome(assertSchedules(locks, { allow: ['no-concurrency'] }))).toBe('passed');
});

const callers =
  (call: () => unknown): ScheduleScenario =>
  ({ spawn }) =>
    Promise.all([spawn('a', call), spawn('b', call)]);

it.each([
  ['setTimeout', []],
  ['setInterval', ['stopped-timer']],
] as const)('warms up a library that calls %s once', async (set, lasting) => {
  onTestFinished(() => stoppedTimers.clear());
  const scenario = callers(startsOnce(set));
  expect(remarksOf(await assertSchedules(scenario))).toEqual(['retained-state', ...lasting]);
  expect(remarksOf(await assertSchedules(scenario))).toEqual(lasting);
});

it('does not warm up a cache that the test has left outside its scenario', async () => {
  expect(await outcome(assertSchedules(callers(cache(() => sleep(5), Infinity))))).toMatch(/^inconclusive/);
});

it("allows Emscripten's alarm in perform, as PGlite sets it, and no other timer", async () => {
  // (module (import "e" "f" (func)) (func (export "g") call 0))
  const bytes = Buffer.from(
    '0061736d0100000001040160000002070101650166000003020100070501016700010a0601040010000b',
    'hex',
  );
  const { Instance, Module } = Reflect.get(globalThis, 'WebAssembly');
  const imports = {
    __setitimer_js: () => setTimeout(String, 10_000),
    other: () => setTimeout(String, 10_000),
  };
  const outcomes = [];
  for (const f of Object.values(imports)) {
    const { exports } = new Instance(new Module(bytes), { e: { f } });
    outcomes.push(
      await outcome(
        assertSchedules(({ perform }) => perform('query', exports.g), { allow: ['no-concurrency'] }),
      ),
    );
  }
  expect(outcomes).toEqual(['passed', expect.stringContaining('left work running')]);
});
