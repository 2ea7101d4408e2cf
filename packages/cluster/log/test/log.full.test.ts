import { settled } from '@synod/testing';
import { expect, test } from 'vitest';
import { caughtUp, type TestMember, testMembers } from './members.js';

/** Proposes `count` commands sequentially at each member. Some may fail during an election. */
async function proposeMany(members: readonly TestMember[], count: number, name: string): Promise<void> {
  const proposeAt = async ({ log }: TestMember, i: number): Promise<void> => {
    for (let number = 0; number < count; number += 1)
      await log.propose(`${name}${i}.${number}`).catch(() => {});
  };
  await Promise.all(members.map(proposeAt));
}

test('a restarted member recovers from its disk, and installs a snapshot for compacted commands', async () => {
  const cluster = testMembers({ snapshotEvery: 500, limits: { kept: 0 } });
  const [a1, a2, a3] = await cluster.startAll();
  await proposeMany([a1, a2, a3], 5, 'x');
  await settled([a1, a2, a3]);
  await a3.log.stop();
  await proposeMany([a1, a2], 10, 'y');
  const restarted = await cluster.start('a3');
  await Promise.all([a1, a2, restarted].map(caughtUp));
  expect(restarted.commands).toEqual(a1.commands);
  expect(a2.commands).toEqual(a1.commands);
  expect(a1.commands.length).toBeGreaterThan(20);
  // It restored its own snapshot first, and then a peer's.
  expect(restarted.snapshots.at(-1)).toBeGreaterThan(15);
});

test('a member that restarts with an empty disk stops, and the others continue', async () => {
  const cluster = testMembers();
  const [a1, a2, a3] = await cluster.startAll();
  await a3.log.stop();
  cluster.loseDisk('a3');
  const restarted = await cluster.start('a3');
  await expect(restarted.log.stopped).rejects.toMatchObject({ code: 'lost-ledger' });
  expect(await restarted.ended).toMatchObject({ code: 'lost-ledger' });
  await expect(restarted.log.propose('x')).rejects.toMatchObject({ code: 'not-executed' });
  // If a3 was the leader, the others must elect a new one first.
  await settled([a1, a2]);
  await a1.log.applied(await a1.log.propose('x'));
  expect(a1.commands).toEqual(['x']);
});

test('a command may exceed the batch size, but not the command limit', async () => {
  const [a1] = await testMembers().startAll();
  expect(await a1.log.propose(Buffer.alloc(3_000_000))).toBe(1);
  await expect(a1.log.propose(Buffer.alloc(9_000_000))).rejects.toThrow('limit of 8388608');
});

test('a member pauses while its application reads nothing, and resumes when it reads', async () => {
  const cluster = testMembers();
  const [a1, a2, a3] = await Promise.all([
    cluster.start('a1'),
    cluster.start('a2'),
    cluster.start('a3', { unread: 2000 }, false),
  ]);
  while (a3.log.status().paused !== true) await proposeMany([a1, a2], 1, 'x');
  await expect(a3.log.propose('y')).rejects.toMatchObject({ code: 'not-executed' });
  await caughtUp(a1);
  const received: string[] = [];
  for await (const entry of a3.log.entries()) {
    if (entry.type === 'command') received.push(Buffer.from(entry.command).toString());
    if (received.length === a1.commands.length) break;
  }
  expect(received).toEqual(a1.commands);
  expect(a3.log.status().paused).toBeUndefined();
});

test('a proposed command is unaffected if the caller reuses its buffer', async () => {
  const [a1, a2] = await testMembers().startAll();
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
