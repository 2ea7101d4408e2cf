import { dirname } from 'node:path';
import { openSpecification } from '@synod/state-space/node/internal';
import { describe, expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { count, counterModule, outcome, writeModule } from './module.js';

const counter = { initial: { n: 0 }, reduce: count<{ n: number }> };

it('finds a module in `libraries`', async () => {
  const dir = dirname(writeModule('', '', { Counter: counterModule }));
  const file = writeModule('VARIABLE n\nINSTANCE Counter');
  expect(await outcome(assertEquivalent(file, counter, { libraries: [dir] }))).toBe('passed');
  expect(await outcome(assertEquivalent(file, counter))).toMatch(/^tla-unknown-module/);
});

it.each([{ library: [] }, { limit: 2 }])('refuses the option %j', async (options) => {
  const assertion = assertEquivalent(writeModule(counterModule), counter, options as never);
  expect(await outcome(assertion)).toMatch(/^unknown-option/);
});

it('limits the model and the program with `maxStates`', async () => {
  const file = writeModule(counterModule);
  const growing = {
    initial: { n: 0, calls: 0 },
    reduce: (state: { n: number; calls: number }, event: { type: string }) =>
      count({ ...state, calls: Math.min(20, state.calls + 1) }, event),
    view: ({ n }: { n: number }) => ({ n }),
  };
  expect(await outcome(assertEquivalent(file, counter, { maxStates: 2 }))).toMatch(/^limit/);
  expect(await outcome(assertEquivalent(file, growing, { maxStates: 10 }))).toMatch(/^inconclusive/);
  expect(await outcome(assertEquivalent(file, growing, { maxStates: 100 }))).toBe('passed');
});

it('says what to pass in place of an opened model', async () => {
  const model = await openSpecification({ spec: writeModule(counterModule) });
  expect(await outcome(assertEquivalent(model as never, counter))).toMatch(
    /^options: .*path of the \.tla file/,
  );
});

describe('timeoutMs', () => {
  const timedOut = /^inconclusive: .*timeoutMs/s;

  it('does not change a result that is in time', async () => {
    const file = writeModule(counterModule);
    const stuck = { ...counter, reduce: (state: object) => state };
    expect(await outcome(assertEquivalent(file, counter, { timeoutMs: 60_000 }))).toBe('passed');
    expect(await outcome(assertEquivalent(file, stuck, { timeoutMs: 60_000 }))).toMatch(/^diverges/);
  });

  it('covers opening the model', async () => {
    expect(
      await outcome(assertEquivalent(writeModule(counterModule), counter, { timeoutMs: 0.001 })),
    ).toMatch(timedOut);
  });

  it('covers exploring the model', async () => {
    const file = writeModule("VARIABLE n\nInit == n = 0\nUp == n' = n + 1\nNext == Up");
    expect(await outcome(assertEquivalent(file, counter, { timeoutMs: 100, maxStates: 1e9 }))).toMatch(
      timedOut,
    );
  });

  it('covers a reducer that never returns', async () => {
    const reduce = (): never => {
      for (;;);
    };
    expect(
      await outcome(assertEquivalent(writeModule(counterModule), { ...counter, reduce }, { timeoutMs: 300 })),
    ).toMatch(timedOut);
  });
});

describe('the events of a failure', () => {
  const twoUps = [{ type: 'Up' }, { type: 'Up' }];
  let calls = 0;

  it.each<[string, (state: { n: number }) => { n: number }]>([
    ['diverges', () => ({ n: 3 })],
    ['program-failed', () => undefined as never],
    ['nondeterministic', () => ({ n: 2 + (calls++ % 2) })],
    ['mutated-state', (state) => Object.assign(state, { n: 2 })],
  ])('are data for %s', async (code, fault) => {
    const reduce = (state: { n: number }, event: { type: string }) =>
      state.n === 1 && event.type === 'Up' ? fault(state) : count(state, event);
    await expect(
      assertEquivalent(writeModule(counterModule), { initial: { n: 0 }, reduce }),
    ).rejects.toMatchObject({ code, events: twoUps });
  });

  it.each(['INVARIANT Low', 'INVARIANT Low CONSTRAINT Low', 'PROPERTY Stays'])(
    'lead to the violation of %s',
    async (cfg) => {
      const file = writeModule(`${counterModule}\nLow == n < 2\nStays == [][n' < 2]_n`, cfg);
      await expect(assertEquivalent(file, counter)).rejects.toMatchObject({
        code: 'diverges',
        events: twoUps,
      });
    },
  );
});
