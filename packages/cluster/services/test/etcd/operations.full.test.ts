// Follows the procedures of docs/store/operations.md that have no commands to run.
import { join } from 'node:path';
import { connectStore, replicate, store } from '@synod/services';
import { freeAddress, settled, temporaryDir } from '@synod/testing';
import { expect, onTestFinished, test } from 'vitest';
import { eventually, servedMembers } from './served-members.js';

test('a rolling restart raises the election timeout, and the cluster accepts writes throughout', async () => {
  const { initialMembers: running, members, start } = await servedMembers('a1', 'a2', 'a3');
  const client = await connectStore(Object.values(members), { timeout: 120_000, ttl: 120_000 });
  onTestFinished(() => client.close());
  for (const [i, id] of Object.keys(members).entries()) {
    await running[i]?.stop();
    await client.put(id, '');
    running[i] = await start(id, { electionTimeoutMs: 1500 });
    await settled(running);
  }
  expect(running.map((member) => member.status().electionTimeoutMs)).toEqual([1500, 1500, 1500]);
  expect((await client.range({ prefix: 'a' })).count).toBe(3);
});

test('once the client that leaks leases has stopped, they expire, and a disarm ends NOSPACE', async () => {
  const [a1] = (await servedMembers('a1')).initialMembers;
  await a1.execute({ type: 'quota', bytes: 5000 });
  const leak = async (): Promise<never> => {
    for (;;) await a1.call('LeaseGrant', { TTL: 2 });
  };
  await expect(leak()).rejects.toThrow('database space exceeded');
  await eventually(async () => expect(await a1.call('LeaseLeases')).toMatchObject([{ leases: [] }]));
  const [{ alarms }] = await a1.call('Alarm');
  await a1.call('Alarm', { ...alarms[0], action: 'DEACTIVATE' });
  await a1.call('LeaseGrant', { TTL: 60 });
});

test('members of `replicate` move to new addresses, which the leader then stores', async () => {
  const dir = temporaryDir();
  const startAtNewAddresses = async (...ids: readonly string[]) => {
    const members: Record<string, string> = {};
    for (const id of ids) members[id] = await freeAddress();
    const running = await Promise.all(
      ids.map((id) => replicate(store, { id, members, data: join(dir, id), log: () => {} })),
    );
    const stop = async () => void (await Promise.allSettled(running.map((member) => member.stop())));
    onTestFinished(stop);
    return { members, running, leader: await settled(running), stop };
  };
  const before = await startAtNewAddresses('a1', 'a2', 'a3', 'a4');
  await before.leader.execute({ type: 'put', key: Buffer.from('k'), value: Buffer.from('kept') });
  // The first membership change stores the addresses.
  await eventually(async () => (await settled(before.running)).changeMembers({ type: 'remove', id: 'a4' }));
  await settled(before.running.slice(0, 3));
  await before.stop();

  const { members, running, leader } = await startAtNewAddresses('a1', 'a2', 'a3');
  expect(leader.status().addresses).not.toEqual(members);
  for (const [id, address] of Object.entries(members))
    await eventually(async () => (await settled(running)).changeMembers({ type: 'replace', id, address }));
  for (const member of running)
    await eventually(async () => expect(member.status().addresses).toEqual(members));
  const client = await connectStore(Object.values(members), { timeout: 120_000, ttl: 120_000 });
  onTestFinished(() => client.close());
  expect(String((await client.get('k'))?.value)).toBe('kept');
});

test('defrag needs no quorum', async () => {
  const [a1, ...others] = (await servedMembers('a1', 'a2', 'a3')).initialMembers;
  await a1.call('Put', { key: Buffer.from('k') });
  await Promise.all(others.map((member) => member.stop()));
  const { snapshot } = a1.status();
  await a1.call('Defragment');
  expect(a1.status().snapshot).toBeGreaterThan(snapshot);
});
