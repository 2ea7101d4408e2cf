import { expect, test } from 'vitest';
import type { Configuration } from './configuration.js';
import { type MemberChange, nextConfiguration, type Situation } from './configuration.js';

const places = (ids: string): Configuration['members'] =>
  Object.fromEntries(ids.split('').map((id) => [`a${id}`, { address: `h${id}`, disk: `d${id}` }]));

/** The members after a change, or the reason for which there is none. @param live the members that answer */
function after(ids: string, live: string, change: MemberChange, more: Partial<Situation> = {}): string {
  const configuration = { number: 4, identity: 'one', members: places(ids) };
  const situation = {
    configuration,
    live: new Set(live.split('').map((id) => `a${id}`)),
    older: [],
    ...more,
  };
  try {
    const { number, identity, members } = nextConfiguration(situation, change);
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
const waits = (member: string): Partial<Situation> => ({ node: { member, disk: 'new', isWaiting: true } });

test('members change one at a time, and only to disks that wait', () => {
  expect(after('123', '123', add, waits('a4'))).toBe('a1 h1 d1, a2 h2 d2, a3 h3 d3, a4 h4 new');
  expect(after('123', '12', replace, waits('a3'))).toBe('a1 h1 d1, a2 h2 d2, a3 h3 new');
  expect(after('123', '123', { type: 'remove', id: 'a1' })).toBe('a2 h2 d2, a3 h3 d3');
  const moved = { member: 'a3', disk: 'd3', isWaiting: false };
  expect(after('123', '123', { ...replace, address: 'h9' }, { node: moved })).toContain('a3 h9 d3');
  // The second member of all is needed at once.
  expect(after('1', '1', { ...add, id: 'a2' }, waits('a2'))).toContain('a2 h4 new');
});

test.each([
  ['too few would have the state', after('123', '12', add, waits('a4')), 'start or remove a3 first'],
  ['too few would be left', after('123', '12', { type: 'remove', id: 'a2' }), 'only 1 of 2 members'],
  ['it is the last one', after('1', '1', { type: 'remove', id: 'a1' }), 'a1 is the only member'],
  ['nobody is there', after('123', '123', add), 'nobody answers at h4: start a4 there first'],
  ['somebody else is there', after('123', '123', add, waits('a7')), 'at h4 there is a7, not a4'],
  ['it is a member', after('1234', '1234', add, waits('a4')), /synod member replace a4$/],
  [
    'it is one, and has moved',
    after('1234', '1234', { ...add, address: 'h9' }, waits('a4')),
    'synod member replace a4 h9',
  ],
  ['it is none', after('12', '12', replace, waits('a3')), 'a3 is no member: there are a1, a2'],
  [
    'its disk is well',
    after('123', '123', replace, { node: { member: 'a3', disk: 'd3', isWaiting: false } }),
    'with the disk that it had',
  ],
  ['a program is too old', after('123', '123', add, { ...waits('a4'), older: ['a2'] }), 'upgrade it first'],
])('a change is refused with the reason: %s', (_, told, reason) => {
  expect(told).toMatch(/^The members stay as they are: /);
  expect(told).toMatch(reason);
});
