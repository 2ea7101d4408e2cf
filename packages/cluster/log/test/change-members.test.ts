import { expect, test } from 'vitest';
import { caughtUp, type TestMember, testMembers } from './members.js';

async function leaderOf(members: readonly TestMember[]): Promise<TestMember> {
  for (;;) {
    const found = members.find(({ log }) => log.status().role === 'leading');
    if (found !== undefined) return found;
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

test('a member is removed while commands go on: nothing is lost, and it ends with the reason', async () => {
  // A disk that is measured must know the members, too.
  const metrics = { connections: () => {}, synced: () => {}, snapshot: () => {} };
  const cluster = testMembers({ metrics });
  const members = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  await Promise.all(members.map(caughtUp));
  const leader = await leaderOf(members);
  const left = members.find((member) => member !== leader) as TestMember;
  const stay = members.filter((member) => member !== left);
  const told: string[] = [];
  const over = new AbortController();
  const write = async ({ log }: TestMember, name: string): Promise<void> => {
    for (let number = 0; !over.signal.aborted; number += 1) {
      const command = `${name}${number}`;
      await log.propose(command).then(
        () => told.push(command),
        () => {},
      );
    }
  };
  const writing = stay.map((member, at) => write(member, 'xy'[at] ?? ''));
  const id = left.log.status().member;
  await expect(leader.log.changeMembers({ type: 'remove', id })).resolves.toMatchObject({ number: 2 });
  await expect(left.log.stopped).rejects.toMatchObject({ code: 'removed' });
  const { length } = told;
  while (told.length < length + 20) await caughtUp(leader);
  over.abort();
  await Promise.all(writing);
  await Promise.all(stay.map(caughtUp));
  const [one, other] = stay;
  expect(one?.commands).toEqual(other?.commands);
  expect(one?.commands.filter((command) => told.includes(command)).toSorted()).toEqual(told.toSorted());
  expect(one?.log.status()).toMatchObject({ configuration: 2 });
  expect(Object.keys(one?.log.status().members ?? {})).not.toContain(id);
});

test('a removal is refused if it needs a member that stopped a moment ago', async () => {
  // The long timeout keeps the leader in place on a slow machine.
  const cluster = testMembers({
    timing: { heartbeat: 10, patience: { least: 100, most: 200 }, startup: 6 },
  });
  const members = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  await Promise.all(members.map(caughtUp));
  const { log } = await leaderOf(members);
  await expect.poll(() => log.status().ledger, { timeout: 30_000 }).toBeGreaterThan(2);
  const [stopped, healthy] = members.filter((member) => member.log !== log).map((member) => member.log);
  const [stoppedId, healthyId] = [stopped?.status().member ?? '', healthy?.status().member ?? ''];
  await stopped?.stop();
  await expect(log.changeMembers({ type: 'remove', id: healthyId })).rejects.toMatchObject({
    code: 'members',
    message: expect.stringContaining(`start or remove ${stoppedId} first`),
  });
  await expect(log.changeMembers({ type: 'remove', id: stoppedId })).resolves.toMatchObject({ number: 2 });
});

test('members that all crash after a change go on with everything, also with what is only in the log before', async () => {
  const cluster = testMembers();
  const members = await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  const leader = await leaderOf(members);
  await leader.log.propose('before');
  await leader.log.changeMembers({ type: 'remove', id: leader.log.status().member });
  const stay = members.filter((member) => member !== leader);
  await stay[0]?.log.propose('after');
  for (const { log } of stay) await log.stop();
  const again = await Promise.all(stay.map(({ log }) => cluster.start(log.status().member)));
  await Promise.all(again.map(caughtUp));
  expect(again.map(({ commands }) => commands)).toEqual([
    ['before', 'after'],
    ['before', 'after'],
  ]);
});
