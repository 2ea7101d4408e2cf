// A range that acts as a guard is tested with the values outside it. A range that is only a type is not.
import { assertConforms } from '@synod/model-testing/internal';
import { describe, expect, it } from 'vitest';
import { assertEquivalent } from '../src/assert-equivalent.js';
import { assertDriven } from '../src/fast-check/assert-driven.js';
import { outcome, writeModule } from './equivalence/module.js';

const moduleWith = (next: string): string =>
  writeModule(String.raw`Users == {"a", "b"}
Admin == {"a"}
Ids == 1..3
Allowed == [x \in Users |-> IF x \in Admin THEN {1, 2} ELSE {1}]
Level == [x \in Admin |-> 1]
Owner == {"x", "y"} \cup {"nobody"}
VARIABLE n
Init == n = 0
Set(u) == n' = 1
Raise(u) == n' = Level[u]
Store(u) == n' = u
Update(u) == n' = [Level EXCEPT ![u] = 2]["a"]
Staff == {"p", "q"}
People == Staff \cup {"r"}
Pair(u, m) == n' = 1
Next == ${next}`);

function adapterOf(accepts) {
  let state = { n: 0 };
  return {
    reset: () => void (state = { n: 0 }),
    step(_, params) {
      if (!accepts(params)) return false;
      state = { n: 1 };
      return true;
    },
    observe: () => state,
    snapshot: () => state,
  };
}

const frontEnds = {
  assertEquivalent: (spec, accepts, options) =>
    assertEquivalent(
      spec,
      { initial: { n: 0 }, reduce: (state, event) => (accepts(event) ? { n: 1 } : state) },
      options,
    ),
  assertConforms: (spec, accepts, options) =>
    assertConforms(spec, adapterOf(accepts), { ...options, snapshot: false }),
  snapshots: (spec, accepts, options) =>
    assertConforms(spec, adapterOf(accepts), { ...options, snapshot: true }),
  assertDriven: (spec, accepts, options) =>
    assertDriven(spec, adapterOf(accepts), { ...options, seed: 1, numRuns: 10 }),
};

const anyone = () => true;

function forbid(): never {
  throw new Error('forbidden');
}

describe.each(Object.entries(frontEnds))('%s', (_, frontEnd) => {
  const check = (next: string, accepts, options = {}) =>
    outcome(frontEnd(moduleWith(next), accepts, options));

  it.each([
    [String.raw`\E u \in Admin : Set(u)`, ({ u }) => u === 'a', 'Set("b")'],
    [String.raw`\E u \in Users \ {"a"} : Set(u)`, ({ u }) => u === 'b', 'Set("a")'],
    [String.raw`\E u \in Ids \ {2} : Set(u)`, ({ u }) => u !== 2, 'Set(2)'],
    [String.raw`\E u \in {i \in Ids : i > 1} : Set(u)`, ({ u }) => u > 1, 'Set(1)'],
    [String.raw`\E u \in {x \in Users : n > 1 \/ x = "a"} : Set(u)`, ({ u }) => u === 'a', 'Set("b")'],
    [
      String.raw`\E u \in Users : \E m \in Allowed[u] : Pair(u, m)`,
      ({ u, m }) => u === 'a' || m === 1,
      'Pair("b", 2)',
    ],
    [String.raw`\E u \in Users : \E m \in Users \ {u} : Pair(u, m)`, ({ u, m }) => u !== m, 'Pair("a", "a")'],
    [String.raw`\E u \in {"p"} : Set(u)`, ({ u }) => u === 'p', 'Set("q")'],
    [String.raw`\E u \in Staff : Set(u)`, ({ u }) => u !== 'r', 'Set("r")'],
  ])('fails a program that ignores the range in %s', async (next, guard, step) => {
    expect(await check(next, anyone)).toSatisfy((text) => text.startsWith('diverges') && text.includes(step));
    expect(await check(next, guard)).toBe('passed');
    expect(console.warn).not.toHaveBeenCalledWith(expect.stringContaining('no event has them'));
    const allow = [`outside-range ${step.split('(')[0]}`];
    expect(await check(next, anyone)).toContain(`synod: allow ${allow[0]}`);
    expect(await check(next, anyone, { allow, deny: ['unused-allowance'] })).toBe('passed');
    expect(await check(next, (event) => guard(event) || forbid())).toBe('passed');
  });

  it.each([
    ['the domain of a function', String.raw`\E u \in Admin : Raise(u)`],
    ['a set that lacks only the placeholder of a union', String.raw`\E u \in {"x", "y"} : Store(u)`],
    ['a set that lacks only the initial value', String.raw`\E u \in (0..2) \ {0} : Store(u)`],
    ['the domain of a function that is updated', String.raw`\E u \in Admin : Update(u)`],
    ['an interval', String.raw`\E u \in 1..(2 - n) : Set(u)`],
  ])('sends nothing outside %s', async (_range, next) => {
    const sent = new Set();
    const accepts = ({ u }) => sent.add(u).has(u);
    await check(next, accepts);
    expect(sent.size).toBeGreaterThan(0);
    expect(sent.intersection(new Set(['b', 'nobody', 0, 3]))).toEqual(new Set());
  });
});
