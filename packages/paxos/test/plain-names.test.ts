import { inspect } from 'node:util';
import { Init, type None, Paxos, Phase1a, Phase1b, Phase2b, V } from '@synod/paxos';
import { single, steps } from '@synod/spec';
import { EvaluationError, set } from '@synod/tla';
import { type Acceptor, type Ballot, IncreaseMaxBal, type Value, VoteFor } from '@synod/voting';
import { expect, expectTypeOf, it } from 'vitest';

const plain = { Value: ['x'], Acceptor: ['b', 'a'], Quorum: [['a', 'b']], Ballot: [0], None: 'none' };
const k = Paxos.constants(plain);
const initial = single(Init(k));

it('reads arrays as sets, also when the two are mixed', () => {
  for (const Quorum of [[['b', 'a', 'a']], [set(['a', 'b'])], set([['a', 'b']])])
    expect(Paxos.constants({ ...plain, Quorum }).Quorum).toEqual(set([set(['a', 'b'])]));
});

it.each([
  [[['a', 'B']], 'the quorum {"B", "a"} is not a subset of Acceptor = {"a", "b"}'],
  [[['a', 'b'], ['a'], ['b']], 'the quorums {"a"} and {"b"} are disjoint'],
  [[[]], 'the quorums {} and {} are disjoint'],
  [['a', 'b'], 'Quorum of Paxos must be a set in which each element is a set'],
])('says what is wrong with the quorums %j', (Quorum, message) => {
  expect(() => Paxos.constants({ ...plain, Quorum })).toThrow(message);
});

it.each([
  ['Phase1b', () => Phase1b(initial, 'A')],
  ['Phase2b', () => Phase2b(initial, 'A')],
  ['IncreaseMaxBal', () => IncreaseMaxBal(V(k, initial), 'A', 0)],
  ['VoteFor', () => VoteFor(k, V(k, initial), 'A', 0, 'x')],
])('%s rejects a misspelt acceptor in the initial state', (_, action) => {
  expect(() => [...action()]).toThrow('"A" is outside the domain of [a |-> -1, b |-> -1]');
});

it.each(['Phase1b', 'Phase2b'])(
  "the specification's %s is only disabled for an unknown acceptor, as in TLA+",
  (name) => {
    expect([...(Paxos.actions[name]?.next(k, initial, 'A') ?? [initial])]).toEqual([]);
  },
);

it.each([Phase1b, Phase2b])('%o rejects a misspelt acceptor when it is called', (action) => {
  expect(() => action(initial, 'A')).toThrow(EvaluationError);
});

it("prints the states of a user's own Next as TLA+", () => {
  const states = Array.from(steps('Phase1a', [0], Phase1a(initial, 0)), ({ state }) => state);
  expect(states.map(String)).toEqual([expect.stringContaining('maxBal |-> [a |-> -1, b |-> -1]')]);
});

it('prints sets and functions as TLA+, at any depth', () => {
  const { maxBal, msgs } = single(Phase1a(initial, 0));
  expect(inspect([[[maxBal, msgs]]])).toContain('[a |-> -1, b |-> -1], {[bal |-> 0, type |-> "1a"]}');
});

it('keeps the types of different constants apart', () => {
  expectTypeOf<Ballot>().not.toExtend<Acceptor | Value | None>();
  expectTypeOf<Acceptor>().not.toExtend<Ballot | Value | None>();
  expectTypeOf<Value>().not.toExtend<Acceptor | None>();
  expectTypeOf<None>().not.toExtend<Value>();
  expectTypeOf<'a'>().not.toExtend<Ballot>();
});
