import { expect, test } from 'vitest';
import type { Configuration, MemberChange } from './configuration.js';
import { type ChangeContext, nextConfiguration } from './validate-change.js';

const membersOf = (ids: string): Configuration['members'] =>
  Object.fromEntries(ids.split('').map((id) => [`a${id}`, { address: `h${id}`, disk: `d${id}` }]));

/**
 * The members after a change, or the reason why it is rejected.
 *
 * @param ids the current members, one digit each: '12' means a1 and a2
 * @param live the reachable members, in the same notation
 */
function resultOf(
  ids: string,
  live: string,
  change: MemberChange,
  overrides: Partial<ChangeContext> = {},
): string {
  const configuration = { number: 4, identity: 'one', members: membersOf(ids) };
  const context = {
    configuration,
    live: new Set(live.split('').map((id) => `a${id}`)),
    outdated: [],
    ...overrides,
  };
  try {
    const { number, identity, members } = nextConfiguration(context, change);
    expect({ number, identity }).toEqual({ number: 5, identity: 'one' });
    return Object.entries(members)
      .map(([id, { address, disk }]) => `${id} ${address} ${disk}`)
      .join(', ');
  } catch (error) {
    return (error as Error).message;
  }
}

const add = { type: 'add', id: 'a4', address: 'h4' } as const;
const replace = { type: 'replace', id: 'a3' } as const;
const joining = (member: string): Partial<ChangeContext> => ({
  node: { member, disk: 'new', isWaitingToJoin: true },
});

test('one member can be removed or moved, and a node that is waiting to join can be added or replace a member', () => {
  expect(resultOf('123', '123', add, joining('a4'))).toBe('a1 h1 d1, a2 h2 d2, a3 h3 d3, a4 h4 new');
  expect(resultOf('123', '12', replace, joining('a3'))).toBe('a1 h1 d1, a2 h2 d2, a3 h3 new');
  expect(resultOf('123', '123', { type: 'remove', id: 'a1' })).toBe('a2 h2 d2, a3 h3 d3');
  const moved = { member: 'a3', disk: 'd3', isWaitingToJoin: false };
  expect(resultOf('123', '123', { ...replace, address: 'h9' }, { node: moved })).toContain('a3 h9 d3');
  // The second member of a cluster is needed for the quorum immediately.
  expect(resultOf('1', '1', { ...add, id: 'a2' }, joining('a2'))).toContain('a2 h4 new');
});

test.each([
  ['no quorum would have the state', resultOf('123', '12', add, joining('a4')), 'Start or remove a3 first'],
  ['no live quorum would remain', resultOf('123', '12', { type: 'remove', id: 'a2' }), 'only 1 of 2 members'],
  ['the node is the last member', resultOf('1', '1', { type: 'remove', id: 'a1' }), 'a1 is the only member'],
  ['the node is unreachable', resultOf('123', '123', add), 'h4 is unreachable. Start a4 there first'],
  ['another node has that address', resultOf('123', '123', add, joining('a7')), 'h4 is a7, not a4'],
  ['the node is already a member', resultOf('1234', '1234', add, joining('a4')), /synod member replace a4$/],
  [
    'the node is a member at another address',
    resultOf('1234', '1234', { ...add, address: 'h9' }, joining('a4')),
    'synod member replace a4 h9',
  ],
  [
    'the node is not a member',
    resultOf('12', '12', replace, joining('a3')),
    'a3 is not a member. The members are a1, a2',
  ],
  [
    'the member to replace still has its disk',
    resultOf('123', '123', replace, { node: { member: 'a3', disk: 'd3', isWaitingToJoin: false } }),
    'with its original disk',
  ],
  [
    'a member runs an outdated release',
    resultOf('123', '123', add, { ...joining('a4'), outdated: ['a2'] }),
    'Upgrade it first',
  ],
])('a change is rejected with a reason: %s', (_, message, reason) => {
  expect(message).toMatch(/^Membership change rejected: /);
  expect(message).toMatch(reason);
});

test('a change must keep a correct state, and must not let an earlier version spread a wrong one', () => {
  const quarantined = ['a1'];
  expect(resultOf('12', '12', { type: 'remove', id: 'a2' }, { quarantined })).toContain('no running member');
  expect(resultOf('12', '12', { type: 'remove', id: 'a1' }, { quarantined })).toBe('a2 h2 d2');
  expect(resultOf('123', '12', replace, { ...joining('a3'), quarantined })).toContain('a3 h3 new');
  const unconfined = { ...joining('a3'), quarantined, unconfined: quarantined };
  expect(resultOf('123', '12', replace, unconfined)).toContain('could send its state to a3');
  expect(resultOf('123', '123', { type: 'remove', id: 'a1' }, unconfined)).toBe('a2 h2 d2, a3 h3 d3');
});
