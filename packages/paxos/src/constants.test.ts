import { parseValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { type Assignment, constants } from '../test/fixtures.js';
import { NoneAssumption } from './constants.js';
import { Paxos } from './specification.js';

describe('Paxos rejects invalid constants', () => {
  it.each<[string, Assignment, string]>([
    ['two disjoint quorums', { Quorum: '{{a1}, {a2}}' }, 'QuorumAssumption'],
    ['a gap in Ballot', { Ballot: '{0, 2}' }, 'BallotAssumption'],
    ['None is a value', { None: 'v1' }, 'NoneAssumption'],
  ])('%s', (_, assignment, assumption) => {
    const k = constants(assignment);
    expect(() => Paxos.constants(k)).toThrow(
      expect.objectContaining({
        code: 'assumption',
        message: expect.stringContaining(`the constants violate ${assumption} of Paxos`),
      }),
    );
    expect(NoneAssumption(k)).toBe(assumption !== 'NoneAssumption');
  });

  it.each([
    ['Value', 'v1'],
    ['Acceptor', '{{a1}}'],
    ['Quorum', '{a1, a2}'],
    ['Ballot', '{b1}'],
    ['None', '{v1}'],
  ])('%s has the wrong shape: %s', (name, text) => {
    expect(() => Paxos.constants({ ...constants(), [name]: parseValue(text) })).toThrow(
      expect.objectContaining({ code: 'bad-constant' }),
    );
  });
});

it('Paxos accepts valid constants', () => {
  const k = constants();
  expect(Paxos.constants(k)).toEqual(k);
  expect(NoneAssumption(k)).toBe(true);
});
