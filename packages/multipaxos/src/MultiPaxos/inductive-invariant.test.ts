import { explore, instantiate } from '@synod/spec';
import { describe, expect, it } from 'vitest';
import { constantsFor, m1a, m1b, m2a, m2b, none, state, type Variables, vote } from '../../test/fixtures.js';
import { AcceptorInv, InductiveInv, Phase1bInv, Phase2aInv, Phase2bInv } from './inductive-invariant.js';
import { MultiPaxos } from './specification.js';
import type { Predicate, State } from './state.js';

const k = MultiPaxos.constants(constantsFor(MultiPaxos.constantNames));

describe('the inductive invariant and its conjuncts are false', () => {
  it.each<[string, Predicate, Variables]>([
    [
      'a recorded vote above maxBal',
      AcceptorInv,
      {
        accepted: [
          [none, none],
          [none, vote(0, 'v1')],
        ],
        msgs: [m2b('a2', 0, 2, 'v1')],
      },
    ],
    [
      'a recorded vote that was not cast',
      AcceptorInv,
      {
        maxBal: [0, 0],
        accepted: [
          [none, none],
          [none, vote(0, 'v1')],
        ],
      },
    ],
    [
      'the second of two promises is above maxBal',
      Phase1bInv,
      { maxBal: [1, 0], msgs: [m1b('a1', 1), m1b('a2', 1)] },
    ],
    [
      'a promise that reports a vote in its own ballot',
      Phase1bInv,
      { maxBal: [1, 1], msgs: [m1b('a1', 1, [none, vote(1, 'v1')]), m2b('a1', 1, 2, 'v1')] },
    ],
    [
      'a reported vote that was not cast',
      Phase1bInv,
      { maxBal: [1, 1], msgs: [m1b('a1', 1, [none, vote(0, 'v1')])] },
    ],
    [
      'a promise that omits a vote',
      Phase1bInv,
      { maxBal: [1, 1], msgs: [m1b('a1', 1), m1b('a2', 1), m2b('a2', 0, 1, 'v1')] },
    ],
    [
      'a proposal that no quorum shows to be safe',
      Phase2aInv,
      { maxBal: [0, -1], msgs: [m1b('a1', 0), m2a(0, 1, 'v1')] },
    ],
    [
      'a vote above the recorded vote',
      Phase2bInv,
      { maxBal: [0, 0], msgs: [m1b('a1', 0), m2a(0, 1, 'v1'), m2b('a2', 0, 1, 'v1')] },
    ],
    [
      'a vote for a command that was not proposed',
      Phase2bInv,
      {
        maxBal: [0, 0],
        accepted: [
          [vote(0, 'v1'), none],
          [none, none],
        ],
        msgs: [m2a(0, 1, 'v2'), m2b('a1', 0, 1, 'v1')],
      },
    ],
    ['InductiveInv: only TypeOK is false', InductiveInv, { msgs: [m1a(7)] }],
    [
      'InductiveInv: only OneCommandPerBallot is false',
      InductiveInv,
      { maxBal: [0, 0], msgs: [m2a(0, 1, 'v1'), m2a(0, 1, 'v2')] },
    ],
    [
      'InductiveInv: only AcceptorInv is false',
      InductiveInv,
      {
        maxBal: [0, 0],
        accepted: [
          [vote(0, 'v1'), none],
          [none, none],
        ],
      },
    ],
    ['InductiveInv: only Phase2bInv is false', InductiveInv, { msgs: [m2b('a1', 0, 1, 'v1')] }],
    ['InductiveInv: only Phase1bInv is false', InductiveInv, { msgs: [m1b('a1', 1)] }],
    ['InductiveInv: only Phase2aInv is false', InductiveInv, { msgs: [m2a(0, 1, 'v1')] }],
  ])('%s', (_, predicate, variables) => {
    const holds = (changed: Variables): boolean => predicate(k, state(changed) as State);
    expect([holds({}), holds(variables)]).toEqual([true, false]);
  });
});

it('InductiveInv holds in every reachable state of a small model', () => {
  const model = MultiPaxos.constants(
    constantsFor(MultiPaxos.constantNames, { Command: '{v1}', Ballot: '{0, 1}' }),
  );
  const { states } = explore(instantiate(MultiPaxos, model));
  expect(states.length).toBeGreaterThan(100);
  expect(states.filter((s) => !InductiveInv(model, s))).toEqual([]);
});
