import { describe, expect, it } from 'vitest';
import { constants, type PerAcceptor, state } from '../test/fixtures.js';
import { Inv, OneValuePerBallot, OneVote, TypeOK, VotesSafe } from './invariants.js';

const k = constants();
const none: PerAcceptor = ['{}', '{}', '{}'];
const at0: PerAcceptor = [0, 0, 0];
const operators = { TypeOK, VotesSafe, OneVote, OneValuePerBallot, Inv };

describe('the invariants are TRUE', () => {
  it.each<[string, PerAcceptor, PerAcceptor]>([
    ['in the initial state', none, [-1, -1, -1]],
    ['when a value is chosen', ['{<<0, v1>>}', '{<<0, v1>>}', '{}'], at0],
    ['when two ballots have votes', ['{<<0, v1>>}', '{<<0, v1>>, <<1, v1>>}', '{<<1, v1>>}'], [0, 1, 1]],
    [
      'when a ballot failed and a later one has another value',
      ['{<<0, v1>>}', '{<<1, v2>>}', '{}'],
      [0, 1, 1],
    ],
  ])('%s', (_, votes, maxBal) => {
    const s = state(votes, maxBal);
    const values = Object.values(operators).map((operator) => operator(k, s));
    expect(values).toEqual([true, true, true, true, true]);
  });
});

describe('an invariant is FALSE', () => {
  it.each<[string, PerAcceptor, PerAcceptor]>([
    ['TypeOK: a vote in a ballot outside Ballot', ['{<<0, v1>>, <<7, v1>>}', '{}', '{}'], at0],
    ['TypeOK: a vote for a value outside Value', ['{<<0, v9>>}', '{}', '{}'], at0],
    ['TypeOK: a vote with a third component', ['{<<0, v1, 0>>}', '{}', '{}'], at0],
    ['TypeOK: a promise for a ballot outside Ballot', none, [0, 7, -1]],
    [
      'VotesSafe: a vote while other acceptors can still vote in a lower ballot',
      ['{<<1, v1>>}', '{}', '{}'],
      [1, -1, -1],
    ],
    ['OneVote: an acceptor votes twice in one ballot', ['{<<0, v1>>, <<0, v2>>}', '{}', '{}'], at0],
    ['OneValuePerBallot: two acceptors vote for different values', ['{<<0, v1>>}', '{<<0, v2>>}', '{}'], at0],
    ['Inv: TypeOK alone is false', none, [0, 7, -1]],
    ['Inv: VotesSafe alone is false', ['{<<1, v1>>}', '{}', '{}'], [1, -1, -1]],
    ['Inv: OneValuePerBallot alone is false', ['{<<0, v1>>}', '{<<0, v2>>}', '{}'], at0],
  ])('%s', (title, votes, maxBal) => {
    const name = title.replace(/:.*/, '') as keyof typeof operators;
    expect(operators[name](k, state(votes, maxBal))).toBe(false);
  });

  it.each<[string, PerAcceptor, PerAcceptor]>([
    ['TypeOK', none, [0, 7, -1]],
    ['VotesSafe', ['{<<1, v1>>}', '{}', '{}'], [1, -1, -1]],
    ['OneValuePerBallot', ['{<<0, v1>>}', '{<<0, v2>>}', '{}'], at0],
  ])('%s is the only false conjunct of Inv', (name, votes, maxBal) => {
    const s = state(votes, maxBal);
    const conjuncts = { TypeOK, VotesSafe, OneValuePerBallot };
    const broken = Object.entries(conjuncts).filter(([, conjunct]) => !conjunct(k, s));
    expect(broken.map(([conjunct]) => conjunct)).toEqual([name]);
  });
});

describe('TypeOK checks domains', () => {
  it("is false if the functions' domain differs from Acceptor", () => {
    const two = constants({ Acceptor: '{a1, a2}' });
    const four = constants({ Acceptor: '{a1, a2, a3, a4}' });
    expect([TypeOK(two, state(none, at0)), TypeOK(four, state(none, at0))]).toEqual([false, false]);
  });
});
