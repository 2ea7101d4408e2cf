import {
  at,
  EvaluationError,
  equal,
  except,
  exists,
  filter,
  forAll,
  functionOn,
  isFunctionOn,
  isSubset,
  key,
  map,
  mapping,
  set,
  type TlaFunction,
  type TlaSet,
  type TlaValue,
} from '@synod/tla';
import { expect, it } from 'vitest';
import { memoizeByReads } from './memoize-by-reads.js';
import { untrack } from './tracker.js';

interface State {
  readonly votes: TlaFunction<string, TlaSet>;
  readonly maxBal: TlaFunction<string, number>;
  readonly sent: TlaSet<number>;
  readonly turn: number;
}

const acceptors = set(['a1', 'a2']);
const subsets = [
  [],
  [[0, 'v']],
  [[1, 'v']],
  [
    [0, 'v'],
    [1, 'v'],
  ],
].map((votes) => set<TlaValue>(votes));
const variables = ['votes', 'maxBal', 'sent', 'turn'];

/** The variables take 4 * 4, 2 * 2, 4 and 2 values. No objects are shared between states. */
const states: readonly State[] = Array.from({ length: 512 }, (_, i) => ({
  votes: mapping([
    ['a1', set([...(subsets[i & 3] as TlaSet)])],
    ['a2', set([...(subsets[(i >> 2) & 3] as TlaSet)])],
  ]),
  maxBal: mapping([
    ['a1', (i >> 4) & 1],
    ['a2', (i >> 5) & 1],
  ]),
  sent: set([1, 2].filter((bit) => ((i >> 6) & bit) !== 0)),
  turn: i >> 8,
}));
const system = {
  variables,
  decode: (state: State) => variables.map((name) => state[name as keyof State]),
  encode: (values: readonly TlaValue[]) =>
    Object.fromEntries(variables.map((name, i) => [name, values[i]])) as unknown as State,
};
const forAllStates = memoizeByReads(system, states);

/** A predicate that throws for 2. */
function throwsForTwo(n: number): boolean {
  if (n === 2) throw new EvaluationError('2 is beyond the limit');
  return n > 0;
}

it.each<[string, number, (state: State) => string | number | boolean]>([
  ['one set membership', 2, ({ votes }) => at(votes, 'a1').has([0, 'v'])],
  [
    'the same membership twice',
    2,
    ({ votes }) => at(votes, 'a1').has([0, 'v']) && at(votes, 'a1').has([0, 'v']),
  ],
  [
    'two set memberships (the second in some states only)',
    3,
    ({ votes }) => at(votes, 'a1').has([0, 'v']) && at(votes, 'a2').has([1, 'v']),
  ],
  ['membership in a set-valued variable', 2, ({ sent }) => sent.has(1)],
  ['a membership that is false in every state', 1, ({ sent }) => sent.has(3)],
  ['a set with exists', 2, ({ votes }) => exists(at(votes, 'a2'), (vote) => equal(vote, [1, 'v']))],
  [
    'a set with an always-true forAll',
    1,
    ({ votes }) => forAll(at(votes, 'a2'), (vote) => !equal(vote, [2, 'v'])),
  ],
  ['the size of a set', 4, ({ votes }) => at(votes, 'a2').size],
  ['a set by iteration', 4, ({ votes }) => [...at(votes, 'a2')].length],
  ['the key of a set', 4, ({ votes }) => key(at(votes, 'a2'))],
  ['the hash of a set', 4, ({ votes }) => at(votes, 'a2').hash],
  ['a filtered set', 2, ({ sent }) => filter(sent, (n) => n > 1).size],
  [
    'a set filtered twice',
    4,
    ({ sent }) =>
      filter(
        filter(sent, (n) => n > 0),
        (n) => n > 1,
      ).size,
  ],
  [
    'a set with a predicate that reads another variable',
    3,
    ({ sent, turn }) => forAll(sent, (n) => n > 1 || n > turn),
  ],
  ['a set with nested quantifiers', 3, ({ sent }) => exists(sent, (n) => exists(sent, (m) => m > n))],
  [
    'a set with a guarded predicate that can throw',
    3,
    ({ sent }) => sent.has(2) || exists(sent, throwsForTwo),
  ],
  ['a mapped set', 4, ({ sent }) => key(map(sent, (n) => n * 2))],
  ['whether a set is a subset', 4, ({ sent }) => isSubset(sent, set([1]))],
  ['whether a set is a superset', 3, ({ sent }) => isSubset(set([1, 2]), sent)],
  ['whether two sets are equal', 16, ({ votes }) => equal(at(votes, 'a1'), at(votes, 'a2'))],
  ['a set as an element of another', 4, ({ sent }) => set<TlaValue>([set([1])]).has(sent)],
  ['one value of a function', 2, ({ maxBal }) => at(maxBal, 'a1') > 0],
  [
    'two values of a function (the second in some states only)',
    3,
    ({ maxBal }) => at(maxBal, 'a1') > 0 || at(maxBal, 'a2') > 0,
  ],
  [
    "a function's values up to the first failure",
    3,
    ({ maxBal }) => isFunctionOn(maxBal, acceptors, (n) => n < 1),
  ],
  ['only the domain of a function', 1, ({ maxBal }) => maxBal.domain.length],
  ['the key of a function', 4, ({ maxBal }) => key(maxBal)],
  ['the result of EXCEPT on a function', 4, ({ maxBal }) => at(except(maxBal, 'a1', 5), 'a2')],
  ['a tuple that contains a function', 4, ({ maxBal }) => key([0, maxBal])],
  [
    'a function built from another function',
    4,
    ({ maxBal }) =>
      at(
        functionOn(acceptors, (a) => at(maxBal, a)),
        'a1',
      ),
  ],
  [
    'only two variables',
    7,
    ({ maxBal, turn }) => forAll(acceptors, (a) => at(maxBal, a) >= turn) && key(maxBal) !== '',
  ],
  ['a copy of the state', 8, (state) => key({ ...state, turn: 1 }.maxBal)],
  [
    'different values depending on the state',
    6,
    ({ turn, sent, maxBal }) =>
      turn === 1 ? at(maxBal, 'a2') : sent.has(2) && sent.has(1) ? key(at(maxBal, 'a1')) : 'no',
  ],
])('an expression that reads %s has %i outcomes and is correct in every state', (_, count, evaluate) => {
  const { numbers: outcomeIds, outcomes } = forAllStates(evaluate);
  expect(Array.from(outcomeIds, (id) => outcomes[id])).toEqual(states.map(evaluate));
  expect(outcomes).toHaveLength(count);
});

it('memoized values are exact even when an argument affects only a few states', () => {
  // Correct except in the states with one vote, one promise and one message.
  const buggy = ({ votes, maxBal, sent }: State, a: string, b: number): boolean =>
    at(votes, a).has([b, 'v']) !== (at(maxBal, 'a2') === b && sent.has(2) && at(votes, 'a1').size === 1);
  for (const [a, b] of [...acceptors].flatMap((name) => [0, 1].map((ballot) => [name, ballot] as const))) {
    const { numbers: outcomeIds, outcomes } = forAllStates((state) => buggy(state, a, b));
    expect(Array.from(outcomeIds, (id) => outcomes[id])).toEqual(states.map((state) => buggy(state, a, b)));
    expect(outcomes.length).toBeLessThan(32);
  }
});

it('an error in a predicate propagates if the element is in the set', () => {
  expect(() => forAllStates(({ sent }) => exists(sent, throwsForTwo))).toThrow('2 is beyond the limit');
});

it('a stateful predicate falls back to evaluating each state', () => {
  const isAllNew = ({ sent }: State): boolean => {
    const seen = new Set<boolean>();
    return forAll(sent, (n) => !seen.has(n > 0) && seen.add(n > 0).size > 0);
  };
  const { numbers: outcomeIds, outcomes } = memoizeByReads(system, states)(isAllNew);
  expect(Array.from(outcomeIds, (id) => outcomes[id])).toEqual(states.map(isAllNew));
});

it('untracking a value returns the original and counts as reading all of it', () => {
  const originals: TlaValue[] = [];
  const { numbers: outcomeIds } = forAllStates((state) => originals.push(untrack(state.maxBal)));
  expect(originals).toEqual([0, 16, 32, 48].map((state) => states[state]?.maxBal));
  expect(Array.from(outcomeIds)).toEqual(states.map((_, i) => (i >> 4) & 3));
});

it('repeated membership tests of a record share one read', () => {
  const withMessages = states.map((state) => ({
    ...state,
    sent: map(state.sent, (bal) => ({ bal })),
  }));
  const forAllWithMessages = memoizeByReads(system, withMessages as unknown as readonly State[]);
  // More tests than the limit on distinct membership reads.
  for (let round = 0; round < 120; round++) {
    const { numbers: outcomeIds, outcomes } = forAllWithMessages(({ sent }) => sent.has({ bal: 1 }));
    expect(outcomes).toEqual([false, true]);
    expect(Array.from(outcomeIds, (id) => outcomes[id])).toEqual(states.map(({ sent }) => sent.has(1)));
  }
});
