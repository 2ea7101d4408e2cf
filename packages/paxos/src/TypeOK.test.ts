import { describe, expect, it } from 'vitest';
import { constants, m1a, m1b, m2a, m2b, message, state, type Variables } from '../test/fixtures.js';
import { isMessage, TypeOK } from './TypeOK.js';

const k = constants();

describe('TypeOK is TRUE', () => {
  it.each<[string, Variables]>([
    ['in the initial state', {}],
    [
      'with any promises and votes',
      { maxBal: [0, 2, -1], maxVBal: [1, -1, 0], maxVal: ['v1', 'v3', 'None'] },
    ],
    [
      'with a message of each type',
      { msgs: [m1a(0), m1b('a1', 1), m1b('a3', 2, 0, 'v1'), m2a(2, 'v2'), m2b('a2', 0, 'v3')] },
    ],
    ['with a promise that reports a value without a ballot', { msgs: [m1b('a1', 1, -1, 'v1')] }],
  ])('%s', (_, variables) => {
    expect(TypeOK(k, state(variables))).toBe(true);
  });
});

describe('TypeOK is FALSE', () => {
  it.each<[string, Variables]>([
    ['TypeOK: a promise for a ballot outside Ballot', { maxBal: [-1, 7, -1] }],
    ['TypeOK: a last vote in a ballot outside Ballot', { maxVBal: [-1, 7, -1] }],
    ['TypeOK: a last vote for a value outside Value', { maxVal: ['None', 'v9', 'None'] }],
    ['TypeOK: one valid and one invalid message', { msgs: [m1a(0), m1a(7)] }],
    ['TypeOK: a 1a message with a ballot outside Ballot', { msgs: [m1a(7)] }],
    ['TypeOK: a 1b message from a non-acceptor', { msgs: [m1b('a9', 1, 0, 'v1')] }],
    ['TypeOK: a 1b message with a ballot outside Ballot', { msgs: [m1b('a1', 7, 0, 'v1')] }],
    ['TypeOK: a 1b message with a vote in a ballot outside Ballot', { msgs: [m1b('a1', 1, 7, 'v1')] }],
    ['TypeOK: a 1b message with a vote for a value outside Value', { msgs: [m1b('a1', 1, 0, 'v9')] }],
    ['TypeOK: a 2a message with a ballot outside Ballot', { msgs: [m2a(7, 'v1')] }],
    ['TypeOK: a 2a message for a value outside Value', { msgs: [m2a(0, 'v9')] }],
    ['TypeOK: a 2b message from a non-acceptor', { msgs: [m2b('a9', 0, 'v1')] }],
    ['TypeOK: a 2b message with a ballot outside Ballot', { msgs: [m2b('a1', 7, 'v1')] }],
    ['TypeOK: a 2b message for a value outside Value', { msgs: [m2b('a1', 0, 'v9')] }],
    ['TypeOK: a 1a message with an extra field', { msgs: ['[type |-> "1a", bal |-> 0, val |-> v1]'] }],
    ['TypeOK: a 2b message that says 2a', { msgs: ['[type |-> "2a", acc |-> a1, bal |-> 0, val |-> v1]'] }],
    ['TypeOK: a message of an unknown type', { msgs: ['[type |-> "3a", bal |-> 0]'] }],
  ])('%s', (_, variables) => {
    expect(TypeOK(k, state(variables))).toBe(false);
    for (const text of variables.msgs ?? []) {
      expect(isMessage(k, message(text))).toBe(text === m1a(0));
    }
  });

  it("when the functions' domain differs from Acceptor", () => {
    const values = ['{a1, a2}', '{a1, a2, a3, a4}'].map((Acceptor) =>
      TypeOK(constants({ Acceptor }), state()),
    );
    expect(values).toEqual([false, false]);
  });
});
