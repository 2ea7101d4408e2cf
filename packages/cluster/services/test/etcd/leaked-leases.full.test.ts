import { join } from 'node:path';
import { backUp, connectStore } from '@synod/services';
import { settled } from '@synod/testing';
import { expect, onTestFinished, test } from 'vitest';
import { eventually, servedMembers } from './served-members.js';

test('leaked leases fill the quota on both ports, and an operator can recover the store', async () => {
  const { initialMembers, members, dir, start } = await servedMembers('a1', 'a2');
  const addresses = Object.values(members);
  const [a1] = initialMembers;
  await a1.execute({ type: 'quota', bytes: 32_768 });
  await a1.call('Put', { key: Buffer.from('k'), value: Buffer.from('v') });
  const grants = await Promise.allSettled(
    Array.from({ length: 40 }, (_, i) => a1.call('LeaseGrant', { ID: String(i + 1), TTL: 86_400 })),
  );
  const errors = grants.flatMap((grant) => (grant.status === 'rejected' ? [String(grant.reason)] : []));
  expect(errors).toEqual(Array(15).fill('Error: 8: etcdserver: mvcc: database space exceeded'));
  const [{ dbSizeInUse }] = await a1.call('Status');
  expect(dbSizeInUse).toBeGreaterThan(32_000);

  // The store is now far over its quota, as after an upgrade. It must still open whole.
  await a1.execute({ type: 'quota', bytes: 1000 });
  await a1.call('Defragment');
  await settled(initialMembers);
  await a1.stop();
  const restarted = await start('a1');
  const client = await connectStore(addresses, { timeout: 120_000 });
  onTestFinished(() => client.close());
  const leases = await client.grants();
  expect(leases).toHaveLength(25);
  for (const grow of [
    () => client.lease(5000),
    () => client.grant(5000),
    () => client.put('new', ''),
    () => client.lock('lock'),
  ])
    await expect(grow()).rejects.toMatchObject({ code: 'no-space' });
  await backUp(addresses, join(dir, 'backup'));
  await client.delete('k');
  for (const ID of leases) await eventually(() => restarted.call('LeaseRevoke', { ID }));
  const [{ alarms }] = await restarted.call('Alarm');
  expect(alarms).toMatchObject([{ alarm: 'NOSPACE' }]);
  await restarted.call('Alarm', { ...alarms[0], action: 'DEACTIVATE' });
  await restarted.call('Put', { key: Buffer.from('k'), value: Buffer.from('v') });
  expect(await client.quota({ bytes: 32_768 })).not.toHaveProperty('sessionBytes');
  await restarted.call('LeaseGrant', { TTL: 60 });
});
