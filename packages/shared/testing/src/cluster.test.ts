import { expect, it } from 'vitest';
import { settled } from './cluster.js';

const a1 = { member: 'a1', configuration: 1, role: 'leading', leader: 'a1', index: 7, applied: 7 };
const a2 = { ...a1, member: 'a2', role: 'follower' };

it('settled returns the leader once a lagging member has caught up', async () => {
  let applied = 4;
  const leader = { status: () => a1 };
  const follower = { status: async () => ({ ...a2, applied: (applied += 1) }) };
  expect(await settled([follower, leader])).toBe(leader);
  expect(applied).toBe(7);
});

it.each([
  ['no leader', [{ ...a1, role: 'preparing', leader: undefined }]],
  ['a leader that has stepped down', [{ ...a1, role: 'follower' }, a2]],
  ['two leaders', [a1, { ...a2, role: 'leading', leader: 'a2' }]],
  ['a leader that is not among the members', [a2, { ...a2, member: 'a3' }]],
  ['a member that knows no leader', [a1, { ...a2, leader: undefined }]],
  ['a member in another configuration', [a1, { ...a2, configuration: 2 }]],
  ['a lagging member', [a1, { ...a2, index: 6, applied: 6 }]],
  ['a command that nobody has applied', [{ ...a1, index: 8 }, a2]],
])('settled fails with every status if there is %s', async (_, statuses) => {
  const members = statuses.map((status) => ({ status: () => status }));
  const lines = statuses.map((status) => JSON.stringify(status));
  await expect(settled(members, { timeoutMs: 0 })).rejects.toThrow(lines.join('\n'));
});
