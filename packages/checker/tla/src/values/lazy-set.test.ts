import { expect, test, vi } from 'vitest';
import * as tla from '../index.js';

const { at, functions, including, interval, key, mapping, Nat, records, SUBSET, set } = tla;

test('membership does not enumerate a huge set, and enumeration is refused', () => {
  const huge = interval(0, 2e9);
  const sets = functions(set(['a']), SUBSET(huge));
  expect(sets.has({ a: interval(5, 1e9) })).toBe(true);
  expect(including<tla.TlaValue>(sets, tla.modelValue('None')).has({ a: set([5]) })).toBe(true);
  expect(huge.size).toBe(2e9 + 1);
  expect(() => [...huge]).toThrow('0..2000000000 is too large to enumerate');
  expect(() => key(SUBSET(interval(1, 30)))).toThrow('too large to enumerate');
  expect(() => key(tla.Seq(Nat))).toThrow('cannot enumerate the infinite set Seq(Nat)');
});

test('a lazy value is equal to the ordinary one for a test runner, and in JSON', () => {
  for (const [lazy, ordinary] of [
    [SUBSET(set([1])), set([set([]), set([1])])],
    [interval(1, 100), set(tla.range(1, 100))],
    [tla.recursive(set([2]), (n) => n), mapping([[2, 2]])],
  ] as const) {
    expect(lazy).toEqual(ordinary);
    expect(lazy).not.toEqual(set([0]));
    expect(JSON.stringify(lazy)).toBe(JSON.stringify(ordinary));
    expect(tla.toJson(lazy)).toEqual(tla.toJson(ordinary));
  }
});

test('a set that each step derives from the last does not become a chain', () => {
  let current: tla.TlaSet = tla.tuples(set([1]));
  for (let step = 0; step < 4; step++) {
    current = step % 2 === 0 ? including(current, [2]) : tla.excluding(current, [2]);
    key(current);
  }
  expect(Object.getPrototypeOf(current)).toBe(tla.TlaSet.prototype);
});

test("a callback and an intersection get elements in the form that the set's type declares", () => {
  const messages = records({ to: tla.Seq(Nat) });
  const disguised = mapping([['to', mapping([[1, 7]])]]);
  expect(tla.filter(messages, (m) => m.to[0] === 7).has(disguised)).toBe(true);
  expect(tla.intersection(messages, set([disguised])).elements).toEqual([{ to: [7] }]);
  expect(
    at<number>(
      tla.recursive(messages, (m) => m.to.length),
      disguised,
    ),
  ).toBe(1);
});

test('a field that rules a record out takes precedence over one that cannot be compared', () => {
  const requests = records({ body: Nat, type: set(['request']) });
  expect(requests.has({ body: 'text', type: 'reply' })).toBe(false);
  expect(() => requests.has({ body: 'text', type: 'request' })).toThrow(tla.EvaluationError);
});

test('sequences refuse a domain that no array has', () => {
  expect(() => tla.sequenceOn(set([2]), (i) => i)).toThrow('not the domain of a sequence');
  expect(() => [...tla.sequences(set([2]), set([0]))]).toThrow('not the domain of a sequence');
});

test('recursive, lazy and once evaluate on demand, and once', () => {
  const step = vi.fn<(n: number, f: tla.TlaFunction<number, number>) => number>((n, f) =>
    n < 2 ? n : at(f, n - 1) + at(f, n - 2),
  );
  expect(at(tla.recursive(Nat, step), 20)).toBe(6765);
  expect(step).toHaveBeenCalledTimes(21);
  const evaluate = vi.fn<(...k: [] | [object]) => void>();
  const [local, constant, k] = [tla.lazy(evaluate), tla.once(evaluate), {}];
  expect(evaluate).not.toHaveBeenCalled();
  for (const call of [local, constant, () => constant(k), () => constant({})]) for (const _ of [1, 2]) call();
  expect(evaluate).toHaveBeenCalledTimes(5);
});

test('ENABLED asks for one state only', () => {
  function* states(): Iterable<undefined> {
    yield;
    tla.fail('looked at');
  }
  expect([tla.ENABLED(states()), tla.ENABLED([])]).toEqual([true, false]);
});
