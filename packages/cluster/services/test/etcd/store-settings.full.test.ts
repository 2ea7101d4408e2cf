import { join } from 'node:path';
import { backUp, connectStore, restoreBackup, type StoreSettings, store } from '@synod/services';
import { freeAddress, settled } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { eventually, type ServedMember, servedMembers } from './served-members.js';

const b = (text: string): Buffer => Buffer.from(text);

/** Starts a cluster in which every member has these settings. */
async function startConfiguredCluster(ids: readonly string[], settings: StoreSettings) {
  const cluster = await servedMembers();
  for (const id of ids) cluster.members[id] = await freeAddress();
  const served = await Promise.all(ids.map((id) => cluster.start(id, settings)));
  const client = await connectStore(Object.values(cluster.members), {
    wait: 120_000,
    timeout: 120_000,
    ttl: 120_000,
  });
  onTestFinished(() => client.close());
  return { ...cluster, served: served as [ServedMember, ...ServedMember[]], client };
}

it('keeps more than 64 MiB of history by default', async () => {
  const { client } = await startConfiguredCluster(['a1'], {});
  await eventually(async () => expect((await client.quota()).historyQuota).toBeGreaterThan(64 * 1024 ** 2));
  const { revision } = await client.put('small', '1');
  for (let count = 0; count < 50; count += 1) await client.put('big', Buffer.alloc(1_500_000));
  expect(await client.get('small', { revision })).toBeDefined();
});

it('raises NOSPACE for live data only, unless compaction is left to clients', async () => {
  const { served, start } = await startConfiguredCluster(['a1'], { quotaBytes: 10_000 });
  const put = ({ call }: ServedMember, key: string) =>
    call('Put', { key: b(key), value: Buffer.alloc(3000) });
  const [member] = served;
  for (const key of 'abcabcabc') await put(member, key);
  await expect(put(member, 'd')).rejects.toThrow('database space exceeded');
  const [{ alarms }] = await member.call('Alarm');
  expect(alarms).toMatchObject([{ alarm: 'NOSPACE' }]);
  await member.call('Alarm', { action: 'DEACTIVATE', ...alarms[0] });
  await put(member, 'a');
  await member.stop();
  const restarted = await start('a1', { quotaBytes: 10_000, autoCompaction: false });
  await expect(put(restarted, 'a')).rejects.toThrow('database space exceeded');
});

it('rejects an oversized request as etcd does, on the leader and on a follower', async () => {
  const limits = { maxRequestBytes: 1024 };
  const { served, client } = await startConfiguredCluster(['a1', 'a2'], limits);
  await eventually(async () => expect((await client.quota()).settings).toEqual(limits));
  const key = Buffer.alloc(2000, 'k');
  for (const { call } of served) {
    await eventually(() => call('Put', { key: b('a request') }));
    const requests = [
      () => call('Put', { key }),
      () => call('DeleteRange', { key }),
      () => call('Txn', { success: [{ request_put: { key } }] }),
      () => call('Txn', { success: [{ request_range: { key } }] }),
    ];
    for (const request of requests) await expect(request()).rejects.toThrow('request is too large');
  }
});

it('accepts requests up to the raised limits through every API, and keeps the limits in snapshots and backups', async () => {
  const limits = { maxRequestBytes: 10_485_760, maxTxnOps: 1024 };
  const { served, client, dir, members, start } = await startConfiguredCluster(['a1', 'a2', 'a3'], limits);
  await eventually(async () => expect((await client.quota()).settings).toEqual(limits));
  const leader = await settled(served);
  const follower = served.find((member) => member !== leader) as ServedMember;
  const value = Buffer.alloc(10_000_000, 'x');
  // The etcd port times out a request after seven seconds, which an overloaded machine can exceed.
  await eventually(() => follower.call('Put', { key: b('big'), value }));
  const body = JSON.stringify({ key: btoa('big'), value: value.toString('base64') });
  const post = () => fetch(`${follower.etcd}/v3/kv/put`, { method: 'POST', body });
  await eventually(async () => expect((await post()).status).toBe(200));
  const { revision, prevKv } = await client.put('big', value, { prevKv: true });
  expect(prevKv?.value.length).toBe(value.length);
  const tooLarge = client.put('big', Buffer.alloc(limits.maxRequestBytes));
  await expect(tooLarge).rejects.toMatchObject({ code: 'too-large' });
  const success = Array.from({ length: 1024 }, (_, i) => ({ request_put: { key: b(`k${i}`) } }));
  await eventually(() => follower.call('Txn', { success }));
  for await (const { events } of client.watch('big', { revision, prevKv: true })) {
    expect([events[0]?.kv.value.length, events[0]?.prevKv?.value.length]).toEqual([
      value.length,
      value.length,
    ]);
    break;
  }
  expect((await client.range({ prefix: '' })).kvs).toHaveLength(1025);

  await eventually(async () => expect(follower.status().snapshot).toBeGreaterThan(0));
  await settled(served);
  await follower.stop();
  const restarted = await start(follower.status().member, limits);
  const [{ kvs }] = await eventually(() => restarted.call('Range', { key: b('big'), range_end: b('z') }));
  expect([kvs.length, value.equals(kvs[0].value)]).toEqual([1025, true]);

  const [file, address] = [join(dir, 'backup'), await freeAddress()];
  await backUp(Object.values(members), file);
  await restoreBackup(store, file, { id: 'b1', data: join(dir, 'b1'), address, cluster: 'test' });
  const restored = await start('b1', { ...limits, members: { b1: address } });
  const [{ prev_kv: previous }] = await eventually(() =>
    restored.call('Put', { key: b('big'), value, prev_kv: true }),
  );
  expect(value.equals(previous.value)).toBe(true);
});
