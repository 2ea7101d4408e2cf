import { operator } from '@synod/spec';
import {
  at,
  EvaluationError,
  forAll,
  isFunctionOn,
  mapping,
  set,
  type TlaFunction,
  type TlaSet,
} from '@synod/tla';
import { expect, it } from 'vitest';
import { filterMemoized, memoizeByReads } from './memoize-by-reads.js';

interface State {
  readonly votes: TlaFunction<string, TlaSet<number>>;
  readonly turn: number;
}

const k = { Acceptor: set(['a1', 'a2']), Ballot: set([0, 1, 2]) };
const variables = ['votes', 'turn'];
const system = {
  variables,
  decode: (state: State) => [state.votes, state.turn],
  encode: ([votes, turn]: readonly unknown[]) => ({ votes, turn }) as State,
};
const subset = (bits: number): TlaSet<number> => set([0, 1, 2].filter((b) => (bits >> b) & 1));

/** Every combination of 8 * 8 vote sets and 16 turns. */
const states: readonly State[] = Array.from({ length: 1024 }, (_, i) => ({
  votes: mapping([
    ['a1', subset(i & 7)],
    ['a2', subset((i >> 3) & 7)],
  ]),
  turn: i >> 6,
}));

/** The values in all states, and the number of evaluations. */
function apply(evaluate: (state: State) => boolean): { values: readonly boolean[]; calls: number } {
  let calls = 0;
  const { numbers: outcomeIds, outcomes } = memoizeByReads(
    system,
    states,
  )((state) => {
    calls++;
    return evaluate(state);
  });
  return { calls, values: Array.from(outcomeIds, (id) => outcomes[id] as boolean) };
}

const safeAt = operator((_: typeof k, s: State, b: number) => s.turn >= b || !at(s.votes, 'a1').has(b));
const votesSafe = operator((c: typeof k, s: State) => forAll(c.Ballot, (b) => safeAt(c, s, b)));
const areBallots = operator((c: typeof k, votes: TlaSet<number>) => forAll(votes, (b) => c.Ballot.has(b)));
const typeOK = operator((c: typeof k, s: State) =>
  isFunctionOn(s.votes, c.Acceptor, (votes) => areBallots(c, votes)),
);

it('an operator that calls others is evaluated once per combination of their results', () => {
  const inv = (s: State): boolean => typeOK(k, s) && votesSafe(k, s);
  const { calls, values } = apply(inv);
  expect(values).toEqual(states.map(inv));
  expect(new Set(values).size).toBe(2);
  expect(calls).toBe(2);
});

it('an operator applied to part of a state is evaluated once per value of that part', () => {
  let calls = 0;
  const small = operator((_: typeof k, votes: TlaSet<number>) => {
    calls++;
    return votes.size < 2;
  });
  const both = ({ votes }: State): boolean => small(k, at(votes, 'a1')) && small(k, at(votes, 'a2'));
  const { values } = apply(both);
  // Once per value, and again in each of the three tracked evaluations.
  expect(calls).toBeLessThanOrEqual(8 + 8 + 6);
  expect(values).toEqual(states.map(both));
});

it('a bug that affects one state is found in that state, however deeply the operator is nested', () => {
  const [wrong] = states.filter(({ turn }) => turn === 15).slice(9);
  const buggy = operator((c: typeof k, s: State, b: number) => {
    const isAffected = s.turn === 15 && at(s.votes, 'a1').has(0) && at(s.votes, 'a2').size === 1 && b === 1;
    return isAffected && !at(s.votes, 'a1').has(1) && !at(s.votes, 'a1').has(2)
      ? !safeAt(c, s, b)
      : safeAt(c, s, b);
  });
  const all = operator((c: typeof k, s: State) => forAll(c.Ballot, (b) => buggy(c, s, b)));
  const actual = apply((s) => all(k, s)).values;
  expect(actual).toEqual(states.map((s) => all(k, s)));
  const correct = apply((s) => votesSafe(k, s)).values;
  const differing = states.filter((_, i) => actual[i] !== correct[i]);
  expect(differing).toContain(wrong);
  expect(differing.length).toBe(3);
});

it('an operator is evaluated only in the states where its caller calls it', () => {
  const partial = operator((_: typeof k, s: State) => {
    if (s.turn === 0) throw new EvaluationError('no value at 0');
    return s.turn > 3;
  });
  const guarded = (s: State): boolean => s.turn !== 0 && partial(k, s);
  expect(apply(guarded).values).toEqual(states.map(guarded));
  expect(() => apply((s) => partial(k, s))).toThrow('no value at 0');
});

it('a modified copy of a state is not confused with the original', () => {
  const next = (s: State): boolean => safeAt(k, { ...s, turn: s.turn - 1 }, 2);
  expect(apply(next).values).toEqual(states.map(next));
});

it('reads of a state component that is passed as an argument are tracked', () => {
  const within = operator((_: typeof k, s: State, votes: TlaSet<number>) =>
    forAll(votes, (b) => b <= s.turn),
  );
  const bounded = (s: State): boolean => within(k, s, at(s.votes, 'a2'));
  expect(apply(bounded).values).toEqual(states.map(bounded));
});

it('a nondeterministic operator is evaluated in every state', () => {
  let turn = 0;
  const nondeterministic = operator((_: typeof k, s: State) =>
    turn++ % 2 === 0 ? s.turn > 3 : at(s.votes, 'a1').has(1),
  );
  expect(apply((s) => nondeterministic(k, s)).calls).toBeGreaterThanOrEqual(states.length);
});

it('filterMemoized filters states by a predicate', () => {
  const fullSystem = system as unknown as Parameters<typeof filterMemoized<State>>[0];
  const picked = [...filterMemoized(fullSystem, states, (s) => votesSafe(k, s))];
  expect(picked).toEqual(states.filter((s) => votesSafe(k, s)));
  expect([...filterMemoized(fullSystem, [], () => true)]).toEqual([]);
});
