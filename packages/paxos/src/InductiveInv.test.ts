import { explore, instantiate } from '@synod/spec';
import type { Ballot, Value } from '@synod/voting';
import { describe, expect, it } from 'vitest';
import { constants, m1a, m1b, m2a, m2b, state, type Variables } from '../test/fixtures.js';
import { InductiveInv, LastVote } from './InductiveInv.js';
import { Inv } from './Inv.js';
import { Phase2a } from './Phase2a.js';
import { Paxos } from './specification.js';

const k = constants();

describe('LastVote and InductiveInv are FALSE', () => {
  it.each<[string, typeof LastVote, Variables]>([
    [
      'LastVote: a promise that reports a vote in its own ballot',
      LastVote,
      { msgs: [m1b('a1', 1, 1, 'v1')] },
    ],
    [
      'LastVote: an unreported vote in the lowest ballot',
      LastVote,
      { msgs: [m1b('a1', 2), m2b('a1', 0, 'v1')] },
    ],
    [
      'LastVote: an unreported vote just below the promised ballot',
      LastVote,
      { msgs: [m1b('a1', 2), m2b('a1', 1, 'v1')] },
    ],
    [
      'LastVote: the second of two promises omits a vote',
      LastVote,
      { msgs: [m1b('a1', 1), m1b('a2', 1), m2b('a2', 0, 'v1')] },
    ],
    ['InductiveInv: only Inv is false', InductiveInv, { msgs: [m1a(7)] }],
    [
      'InductiveInv: only LastVote is false',
      InductiveInv,
      {
        maxBal: [1, 0, 0],
        maxVBal: [0, -1, -1],
        maxVal: ['v1', 'None', 'None'],
        msgs: [m2a(0, 'v1'), m2b('a1', 0, 'v1'), m1b('a1', 1)],
      },
    ],
  ])('%s', (_, predicate, variables) => {
    expect([predicate(k, state()), predicate(k, state(variables))]).toEqual([true, false]);
  });
});

it('Inv is not inductive, and LastVote excludes the counterexample', () => {
  // a1 and a2 have chosen v1 in ballot 0, but their promises for ballot 1 omit the votes.
  const before = state({
    maxBal: [1, 1, -1],
    maxVBal: [0, 0, -1],
    maxVal: ['v1', 'v1', 'None'],
    msgs: [m2a(0, 'v1'), m2b('a1', 0, 'v1'), m2b('a2', 0, 'v1'), m1b('a1', 1), m1b('a2', 1)],
  });
  const after = [...Phase2a(k, before, 1 as Ballot, Symbol.for('v2') as Value)];
  expect([Inv(k, before), LastVote(k, before)]).toEqual([true, false]);
  expect(after.map((s) => Inv(k, s))).toEqual([false]);
});

it('InductiveInv holds in every reachable state of a model with three ballots', () => {
  const model = constants({ Value: '{v1, v2}', Acceptor: '{a1, a2}', Quorum: '{{a1, a2}}' });
  const { states } = explore(instantiate(Paxos, model));
  expect(states.length).toBeGreaterThan(1000);
  expect(states.filter((s) => !InductiveInv(model, s))).toEqual([]);
});
