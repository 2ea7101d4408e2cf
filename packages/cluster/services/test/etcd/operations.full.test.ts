// Follows the procedures of docs/store/operations.md that have no commands to run.
import { connectStore } from '@synod/services';
import { settled } from '@synod/testing';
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
