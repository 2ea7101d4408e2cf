import { parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { type Assignment, constants } from '../test/fixtures.js';
import { BallotAssumption, ballots, QuorumAssumption } from './assumptions.js';
import { Voting } from './specification.js';

describe('Voting rejects invalid constants', () => {
  it.each<[string, Assignment, string]>([
    ['two disjoint quorums', { Quorum: '{{a1}, {a2}, {a1, a2, a3}}' }, 'QuorumAssumption'],
    [
      'a quorum with a member that is not an acceptor',
      { Quorum: '{{a1, a2}, {a1, a4}}' },
      'QuorumAssumption',
    ],
    ['an empty quorum', { Quorum: '{{}}' }, 'QuorumAssumption'],
    ['a ballot below 0', { Ballot: '{-1, 0}' }, 'BallotAssumption'],
    ['a gap in Ballot', { Ballot: '{0, 2}' }, 'BallotAssumption'],
    ['no ballot 0', { Ballot: '{1}' }, 'BallotAssumption'],
  ])('%s', (_, assignment, assumption) => {
    const k = constants(assignment);
    expect(() => Voting.constants(k)).toThrow(
      expect.objectContaining({
        code: 'assumption',
        message: expect.stringContaining(`the constants violate ${assumption} of Voting`),
      }),
    );
    const holds = { QuorumAssumption: QuorumAssumption(k), BallotAssumption: BallotAssumption(k) };
    const other = assumption === 'QuorumAssumption' ? 'BallotAssumption' : 'QuorumAssumption';
    expect(holds).toEqual({ [assumption]: false, [other]: true });
  });

  it.each([
    ['Value', 'v1'],
    ['Acceptor', '{{a1}}'],
    ['Quorum', '{a1, a2}'],
    ['Ballot', '{b1}'],
  ])('%s has the wrong shape: %s', (name, text) => {
    expect(() => Voting.constants({ ...constants(), [name]: parseValue(text) })).toThrow(
      expect.objectContaining({ code: 'bad-constant' }),
    );
  });
});

describe('Voting accepts valid constants', () => {
  it.each<[string, Assignment]>([
    ['majorities', {}],
    ['a single quorum of all acceptors', { Quorum: '{{a1, a2, a3}}' }],
    ['weighted quorums', { Quorum: '{{a1}, {a1, a2}, {a1, a3}}' }],
    ['no ballots at all', { Ballot: '{}' }],
    ['one ballot', { Ballot: '{0}' }],
  ])('%s', (_, assignment) => {
    const k = constants(assignment);
    expect(Voting.constants(k)).toEqual(k);
  });
});

it('ballots enumerates an inclusive range', () => {
  expect([[...ballots(0, 2)], [...ballots(-1, -1)], [...ballots(0, -1)]]).toEqual([[0, 1, 2], [-1], []]);
});
