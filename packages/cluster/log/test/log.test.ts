import { expect, test } from 'vitest';
import { caughtUp, type TestMember, testMembers } from './members.js';

/** Proposes so many commands, one after the other at each member. Some may be refused while a leader is found. */
async function fill(members: readonly TestMember[], count: number, name: string): Promise<void> {
  const one = async ({ log }: TestMember, at: number): Promise<void> => {
    for (let number = 0; number < count; number += 1)
      await log.propose(`${name}${at}.${number}`).catch(() => {});
  };
  await Promise.all(members.map(one));
}

test('a member that was away comes back with its own disk, and takes a snapshot where commands are gone', async () => {
  const cluster = testMembers({ snapshotEvery: 500, limits: { kept: 0 } });
  const [a1, a2, a3] = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  if (a1 === undefined || a2 === undefined || a3 === undefined) throw new Error('three members start');
  await fill([a1, a2, a3], 5, 'x');
  await a3.log.stop();
  await fill([a1, a2], 10, 'y');
  const again = await cluster.start('a3');
  await Promise.all([a1, a2, again].map(caughtUp));
  expect(again.commands).toEqual(a1.commands);
  expect(a2.commands).toEqual(a1.commands);
  expect(a1.commands.length).toBeGreaterThan(20);
  // It had its own snapshot first, and then that of another member.
  expect(again.snapshots.at(-1)).toBeGreaterThan(15);
});

test('a member that comes back with an empty disk stops, and the others go on', async () => {
  const cluster = testMembers();
  const members = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  await Promise.all(members.map(caughtUp));
  const [a1, , a3] = members;
  await a3?.log.stop();
  cluster.loseDisk('a3');
  const again = await cluster.start('a3');
  await expect(again.log.stopped).rejects.toMatchObject({ code: 'lost-ledger' });
  expect(await again.ended).toMatchObject({ code: 'lost-ledger' });
  await expect(again.log.propose('x')).rejects.toMatchObject({ code: 'not-executed' });
  if (a1 === undefined) throw new Error('three members start');
  // Perhaps a3 was the leader, and the others must find another one first.
  await caughtUp(a1);
  await a1.log.applied(await a1.log.propose('x'));
  expect(a1.commands).toEqual(['x']);
});

test('a command may be longer than a batch, but not as long as one likes', async () => {
  const cluster = testMembers();
  const [a1] = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  expect(await a1?.log.propose(Buffer.alloc(3_000_000))).toBe(1);
  await expect(a1?.log.propose(Buffer.alloc(9_000_000))).rejects.toThrow('may have 8388608');
});

test('a member whose program reads nothing stands still, and goes on when it reads', async () => {
  const cluster = testMembers();
  const [a1, a2, a3] = await Promise.all([
    cluster.start('a1'),
    cluster.start('a2'),
    cluster.start('a3', { unread: 2000 }, false),
  ]);
  while (a3.log.status().paused !== true) await fill([a1, a2], 1, 'x');
  await expect(a3.log.propose('y')).rejects.toMatchObject({ code: 'not-executed' });
  await caughtUp(a1);
  const found: string[] = [];
  for await (const entry of a3.log.entries()) {
    if (entry.type === 'command') found.push(Buffer.from(entry.command).toString());
    if (found.length === a1.commands.length) break;
  }
  expect(found).toEqual(a1.commands);
  expect(a3.log.status().paused).toBeUndefined();
});

test('a command stays as it was proposed, whatever its caller does with the bytes', async () => {
  const cluster = testMembers();
  const [a1, a2] = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  if (a1 === undefined || a2 === undefined) throw new Error('three members start');
  const bytes = Buffer.from('olives');
  const proposed = a1.log.propose(bytes);
  bytes.fill('x');
  await proposed;
  await a2.log.propose('bread');
  await Promise.all([a1, a2].map(caughtUp));
  expect([a1.commands, a2.commands]).toEqual([
    ['olives', 'bread'],
    ['olives', 'bread'],
  ]);
});
