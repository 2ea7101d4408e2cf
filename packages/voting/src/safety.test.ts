import { describe, expect, it } from 'vitest';
import { acceptor, ballot, constants, type PerAcceptor, quorum, state, value } from '../test/fixtures.js';
import { CannotVoteAt, DidNotVoteAt, NoneOtherChoosableAt, SafeAt, ShowsSafeAt } from './safety.js';

const k = constants();
const none: PerAcceptor = ['{}', '{}', '{}'];
const [a1, v1, v2] = [acceptor('a1'), value('v1'), value('v2')];

describe('DidNotVoteAt', () => {
  const s = state(['{<<1, v2>>}', '{}', '{}'], [1, 0, 0]);
  it.each([
    ['a1', 0, true],
    ['a1', 1, false],
    ['a2', 1, true],
  ] as const)('DidNotVoteAt(%s, %i) is %s', (a, b, expected) => {
    expect(DidNotVoteAt(k, s, acceptor(a), ballot(b))).toBe(expected);
  });
});

describe('CannotVoteAt', () => {
  it.each([
    ['has promised a higher ballot and not voted', '{}', 2, true],
    ['has not promised a higher ballot', '{}', 1, false],
    ['has voted', '{<<1, v1>>}', 2, false],
  ] as const)('an acceptor that %s: %s, %i', (_, votes, maxBal, expected) => {
    expect(CannotVoteAt(k, state([votes, '{}', '{}'], [maxBal, -1, -1]), a1, ballot(1))).toBe(expected);
  });
});

describe('NoneOtherChoosableAt', () => {
  it.each<[string, PerAcceptor, PerAcceptor, boolean]>([
    ['all members of a quorum voted for v', ['{<<0, v1>>}', '{<<0, v1>>}', '{}'], [0, 0, -1], true],
    ['all members of a quorum cannot vote any more', none, [1, -1, 1], true],
    [
      'one quorum member voted for v, and the other cannot vote',
      ['{<<0, v1>>}', '{}', '{}'],
      [0, 1, -1],
      true,
    ],
    [
      'only one acceptor voted for v, and the others can still vote',
      ['{<<0, v1>>}', '{}', '{}'],
      [0, 0, -1],
      false,
    ],
    ['a quorum that voted for another value', ['{<<0, v2>>}', '{<<0, v2>>}', '{}'], [0, 0, 1], false],
    ['no acceptor has voted, and all can still vote', none, [0, 0, 0], false],
  ])('%s', (_, votes, maxBal, expected) => {
    expect(NoneOtherChoosableAt(k, state(votes, maxBal), ballot(0), v1)).toBe(expected);
  });
});

describe('SafeAt', () => {
  it.each<[string, PerAcceptor, PerAcceptor, number, boolean]>([
    ['ballot 0, whatever has happened', ['{<<0, v2>>}', '{<<0, v2>>}', '{}'], [0, 0, 0], 0, true],
    ['a quorum has promised', none, [1, 1, -1], 1, true],
    ['no acceptor has promised', none, [0, 0, 0], 1, false],
    ['a quorum can no longer vote in ballot 0, but can in ballot 1', none, [1, 1, -1], 2, false],
    [
      'ballot 0 chose the value, and no acceptor can vote in ballot 1',
      ['{<<0, v1>>}', '{<<0, v1>>}', '{}'],
      [2, 2, 2],
      2,
      true,
    ],
    ['ballot 0 chose another value', ['{<<0, v2>>}', '{<<0, v2>>}', '{}'], [2, 2, 2], 2, false],
  ])('%s', (_, votes, maxBal, b, expected) => {
    expect(SafeAt(k, state(votes, maxBal), ballot(b), v1)).toBe(expected);
  });
});

describe('ShowsSafeAt', () => {
  const shows = (votes: PerAcceptor, maxBal: PerAcceptor, b: number, v = v1): boolean =>
    ShowsSafeAt(k, state(votes, maxBal), quorum('{a1, a2}'), ballot(b), v);

  it('a quorum that has promised and not voted shows that every value is safe', () => {
    expect([shows(none, [1, 1, -1], 1), shows(none, [1, 1, -1], 1, v2)]).toEqual([true, true]);
    expect(shows(none, [2, 1, -1], 1)).toBe(true);
    expect(shows(none, [0, 0, -1], 0)).toBe(true);
  });

  it('every member must have promised: /\\ \\A a \\in Q : maxBal[a] >= b', () => {
    expect(shows(none, [1, 0, 1], 1)).toBe(false);
    expect(shows(none, [0, 1, 1], 1)).toBe(false);
  });

  it('the highest vote must be for the value: /\\ (c # -1) => \\E a \\in Q : VotedFor(a, c, v)', () => {
    const votes: PerAcceptor = ['{<<0, v1>>}', '{}', '{<<0, v2>>}'];
    expect(shows(votes, [1, 1, 1], 1)).toBe(true);
    // An acceptor outside the quorum cast the vote for v2.
    expect(shows(votes, [1, 1, 1], 1, v2)).toBe(false);
  });

  it('no member may have voted in a ballot between c and b: /\\ \\A d \\in (c+1)..(b-1), a \\in Q : DidNotVoteAt(a, d)', () => {
    const votes: PerAcceptor = ['{<<0, v1>>}', '{<<1, v2>>}', '{}'];
    expect(shows(votes, [2, 2, 2], 2)).toBe(false);
    expect(shows(votes, [2, 2, 2], 2, v2)).toBe(true);
    // A vote in b itself is not below b.
    expect(shows(['{<<0, v1>>, <<1, v2>>}', '{}', '{}'], [2, 2, 2], 1)).toBe(true);
  });
});
