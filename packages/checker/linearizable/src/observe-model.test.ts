import { expect, test } from 'vitest';
import { checkLinearizability } from './conclude.js';
import type { HistoryEvent } from './history.js';
import type { Model } from './model.js';
import { register } from './models/register.js';

const call = (f: string, args: unknown, result: unknown): HistoryEvent[] => [
  { process: 0, type: 'invoke', f, value: args },
  { process: 0, type: 'ok', f, value: result },
];
const increments = (second: number) => [...call('increment', null, 1), ...call('increment', null, second)];

function outcome(history: readonly HistoryEvent[], model: Model) {
  const verdict = checkLinearizability(history, model, { allow: ['no-responses', 'unobserved-writes'] });
  if (verdict.type !== 'unknown') return verdict.type;
  const open = verdict.unchecked?.filter(({ status }) => status === 'undecided');
  return (
    open?.map(({ waiver }) => waiver).join() ?? (verdict.message?.includes('in place') && 'mutated-state')
  );
}

test.each<[string, number, (n: number, ...rest: unknown[]) => unknown]>([
  ['linearizable', 2, (n, _f, _args, result) => (result === n + 1 ? result : undefined)],
  ['not-linearizable', 1, (n, _f, _args, result) => (result === n + 1 ? result : undefined)],
  ['null-state', 1, (n, _f, _args, result) => (result === n + 1 ? result : null)],
  ['null-state', 1, (n, _f, _args, result) => result === n + 1 && result],
  ['uncompared-results', 1, (n, _f, _args, result) => [result === n + 1, result]],
  ['uncompared-results', 1, (n: number) => n + 1],
])('reports %s for a counter whose second result is %d', (expected, second, step) => {
  expect(outcome(increments(second), { name: 'counter', init: 0, step })).toBe(expected);
});

test.each([
  ['linearizable', () => ({})],
  ['mutated-state', (state: object) => state],
])('reports %s for a counter in an object', (expected, target) => {
  const model: Model<{ n: number }> = {
    name: 'counter',
    init: { n: 0 },
    step: (state, _f, _args, result) =>
      result === state.n + 1 ? Object.assign(target(state), { n: state.n + 1 }) : undefined,
  };
  expect(outcome(increments(2), model)).toBe(expected);
});

test('trusts a built-in model, but not a copy with another step', () => {
  const history = [...call('delete', null, null), ...call('read', null, null)];
  expect(outcome(history, register(0))).toBe('linearizable');
  expect(outcome(history, { ...register(0), step: () => false })).toBe('uncompared-results,null-state');
});

test('keeps the methods of a class, whose states have cycles', () => {
  const cyclic = (n: number) => {
    const state = { n };
    return Object.assign(state, { state });
  };
  class Counter {
    readonly name = 'counter';
    readonly init = cyclic(0);
    readonly #radix = 10;
    step({ n }: { n: number }, _f: string, _args: unknown, result: unknown) {
      return result === n + 1 ? cyclic(n + 1) : undefined;
    }
    key({ n }: { n: number }) {
      return n.toString(this.#radix);
    }
  }
  expect(outcome(increments(2), new Counter())).toBe('linearizable');
  expect(outcome(increments(1), new Counter())).toBe('not-linearizable');
});

test.each([
  [0, 'mutated-state'],
  [1, 'mutated-state'],
])('reads an init getter for each key, so a read of %d is %s', (value, expected) => {
  const model: Model<{ value: unknown }> = {
    name: 'cell',
    get init() {
      return { value: 0 };
    },
    step(state, f, args, result) {
      if (f === 'write') return Object.assign(state, { value: args });
      return result === state.value ? state : undefined;
    },
  };
  const read = call('read', null, value).map((event) => ({ ...event, key: 'b' }));
  expect(outcome([...call('write', 1, null), ...read], model)).toBe(expected);
});

test('notices the mutation of a later state', () => {
  const model: Model<unknown[]> = {
    name: 'queue',
    init: [],
    step(items, f, args, result) {
      if (f === 'enqueue') return [...items, args];
      return items.shift() === result ? items : undefined;
    },
  };
  expect(outcome([...call('enqueue', 1, null), ...call('dequeue', null, 1)], model)).toBe('mutated-state');
});

test('takes a declared acknowledgement as one, but not an empty read', () => {
  const write = call('write', 1, true);
  const model = { ...register(), step: () => 1 };
  expect(outcome(write, model)).toBe('linearizable');
  expect(outcome([...write, ...call('read', null, null)], model)).toBe('uncompared-results');
});

test('doubts a mutex that rejects with null', () => {
  const acquire = call('acquire', null, null);
  const model: Model = { name: 'mutex', init: false, step: (isHeld) => (isHeld === true ? null : true) };
  expect(outcome(acquire, model)).toBe('linearizable');
  expect(outcome([...acquire, ...acquire], model)).toBe('null-state');
});
