import { settled, slowElections } from '@synod/testing';
import { expect, test } from 'vitest';
import { caughtUp, type TestMember, testMembers } from './members.js';

test('removing a member under load loses nothing, and the member exits with the reason', async () => {
  // The store wrapped for metrics must still expose the configuration.
  const metrics = { connections: () => {}, synced: () => {}, snapshot: () => {} };
  const cluster = testMembers({ metrics });
  const members = await cluster.startAll();
  const leader = await settled(members);
  const removed = members.find((member) => member !== leader) as TestMember;
  const remaining = members.filter((member) => member !== removed);
  const acknowledged: string[] = [];
  const abort = new AbortController();
  const write = async ({ log }: TestMember, name: string): Promise<void> => {
    for (let number = 0; !abort.signal.aborted; number += 1) {
      const command = `${name}${number}`;
      await log.propose(command).then(
        () => acknowledged.push(command),
        () => {},
      );
    }
  };
  const writing = remaining.map((member, i) => write(member, 'xy'[i] ?? ''));
  const id = removed.log.status().member;
  await expect(leader.log.changeMembers({ type: 'remove', id })).resolves.toMatchObject({ number: 2 });
  await expect(removed.log.stopped).rejects.toMatchObject({ code: 'removed' });
  const { length } = acknowledged;
  while (acknowledged.length < length + 20) await caughtUp(leader);
  abort.abort();
  await Promise.all(writing);
  await Promise.all(remaining.map(caughtUp));
  const [first, second] = remaining;
  expect(first?.commands).toEqual(second?.commands);
  expect(first?.commands.filter((command) => acknowledged.includes(command)).toSorted()).toEqual(
    acknowledged.toSorted(),
  );
  expect(first?.log.status()).toMatchObject({ configuration: 2 });
  expect(Object.keys(first?.log.status().members ?? {})).not.toContain(id);
});

test('a removal is rejected if the quorum needs a member that stopped a moment ago', async () => {
  const cluster = testMembers({ timing: { ...slowElections, heartbeat: 10 } });
  const members = await cluster.startAll();
  const { log } = await settled(members);
  await expect.poll(() => log.status().ledger, { timeout: 30_000 }).toBeGreaterThan(2);
  const [stopped, healthy] = members.filter((member) => member.log !== log).map((member) => member.log);
  const [stoppedId, healthyId] = [stopped?.status().member ?? '', healthy?.status().member ?? ''];
  await stopped?.stop();
  await expect(log.changeMembers({ type: 'remove', id: healthyId })).rejects.toMatchObject({
    code: 'members',
    message: expect.stringContaining(`Start or remove ${stoppedId} first`),
  });
  await expect(log.changeMembers({ type: 'remove', id: stoppedId })).resolves.toMatchObject({ number: 2 });
});

test("members that all restart after a change recover everything, including the previous configuration's log", async () => {
  const cluster = testMembers();
  const members = await cluster.startAll();
  const leader = await settled(members);
  await leader.log.propose('before');
  await leader.log.changeMembers({ type: 'remove', id: leader.log.status().member });
  const remaining = members.filter((member) => member !== leader);
  await remaining[0]?.log.propose('after');
  await settled(remaining);
  for (const { log } of remaining) await log.stop();
  const restarted = await Promise.all(remaining.map(({ log }) => cluster.start(log.status().member)));
  await Promise.all(restarted.map(caughtUp));
  expect(restarted.map(({ commands }) => commands)).toEqual([
    ['before', 'after'],
    ['before', 'after'],
  ]);
});
