// Follows "A full store" and "Full disks" in docs/store/operations.md.
import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { nodeDisk } from '@synod/runtime/internal';
import { backUp, connectStore, restoreBackup, store } from '@synod/services';
import { freeAddress, settled } from '@synod/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { eventually, type ServedMember, servedMembers } from './served-members.js';

const b = (text: string): Buffer => Buffer.from(text);
const until = (condition: () => unknown) => eventually(async () => expect(condition()).toBeTruthy());
const events = { key: b('event/'), range_end: b('event0') };

async function startCluster(ids: readonly string[], settings: object) {
  const cluster = await servedMembers();
  for (const id of ids) cluster.members[id] = await freeAddress();
  const served = await Promise.all(ids.map((id) => cluster.start(id, settings)));
  const leader = await settled(served);
  await Promise.all(served.map(({ call }) => call('MemberList', { linearizable: true })));
  await until(() => served.every((member) => member.status().ledger === 6));
  const client = await connectStore(Object.values(cluster.members), { timeout: 120_000, ttl: 120_000 });
  onTestFinished(() => client.close());
  return { ...cluster, served, leader, client };
}

/** Puts keys until the store is full. @returns their number */
async function fill(put: (key: Buffer) => Promise<unknown>): Promise<number> {
  for (let count = 0; ; count += 1) {
    const error = await put(b(`event/${count}`)).then(() => undefined, String);
    if (error === undefined) continue;
    expect(error).toMatch(/database space exceeded|the store is full/);
    return count;
  }
}

async function disarm({ call }: ServedMember): Promise<void> {
  const [{ alarms }] = await call('Alarm');
  for (const alarm of alarms) await call('Alarm', { ...alarm, action: 'DEACTIVATE' });
}

const sizeOf = (dir: string): number =>
  readdirSync(dir).reduce((sum, name) => sum + statSync(join(dir, name)).size, 0);

test.each([
  [{ autoCompaction: false, quotaBytes: 2_000_000 }, 100_000],
  // The deletion of a small key takes more space than the key did.
  [{ autoCompaction: false, quotaBytes: 5000 }, 1],
  [{ historyBytes: 10_000_000, quotaBytes: 2_000_000 }, 100_000],
  [{ quotaBytes: 2_000_000 }, 100_000],
])('delete, compact, defrag and disarm empty a store with %j', async (settings, valueBytes) => {
  const { leader, dir } = await startCluster(['a1'], settings);
  const put = (key: Buffer) => leader.call('Put', { key, value: Buffer.alloc(valueBytes) });
  const count = await fill(put);
  for (let round = 0; round < 2; round += 1) {
    const [{ header }] = await leader.call('DeleteRange', events);
    await leader.call('Compact', { revision: header.revision, physical: true });
    await leader.call('Defragment');
    expect(sizeOf(join(dir, 'a1'))).toBeLessThan(20_000);
    expect((await leader.call('Status'))[0].dbSize).toBeLessThan(20_000);
    await disarm(leader);
    expect(await fill(put)).toBe(count);
  }
});

test('a deletion that the history limit compacts by itself frees its space', async () => {
  const { leader } = await startCluster(['a1'], { historyBytes: 10_000, quotaBytes: 500_000 });
  const put = (key: Buffer) => leader.call('Put', { key, value: Buffer.alloc(100_000) });
  const count = await fill(put);
  await leader.call('DeleteRange', events);
  await disarm(leader);
  expect(await fill(put)).toBe(count);
});

test('a native client empties a store, and restarts, backups and watches agree with the result', async () => {
  const settings = { autoCompaction: false, quotaBytes: 500_000 };
  const { served, leader, client, start, members, dir } = await startCluster(['a1', 'a2', 'a3'], settings);
  const put = (key: Buffer) => client.put(key, Buffer.alloc(100_000));
  const count = await fill(put);
  const { revision } = await client.delete({ prefix: 'event/' });
  await client.compact(revision);
  expect(await fill(put)).toBe(count);
  await client.delete('event/0');

  const follower = served.find((member) => member !== leader) as ServedMember;
  await follower.call('Defragment');
  await follower.stop();
  const restarted = await start(follower.status().member, settings);
  const running = served.map((member) => (member === follower ? restarted : member));
  await settled(running);
  for (const address of Object.values(members)) {
    const direct = await connectStore([address], { timeout: 120_000 });
    onTestFinished(() => direct.close());
    const seen: unknown[] = [];
    for await (const reply of direct.watch('event/0', { revision, prevKv: true })) {
      seen.push(...reply.events.map(({ type, prevKv }) => [type, prevKv?.value.length]));
      if (seen.length >= 3) break;
    }
    expect(seen).toEqual([
      ['delete', undefined],
      ['put', undefined],
      ['delete', 100_000],
    ]);
  }
  // A backup compares the states first.
  const [file, address] = [join(dir, 'backup'), await freeAddress()];
  await backUp(Object.values(members), file);
  expect(running.flatMap((member) => member.status().alarms)).toEqual([]);
  await restoreBackup(store, file, { id: 'b1', data: join(dir, 'b1'), address, cluster: 'test' });
  const restored = await start('b1', { ...settings, members: { b1: address } });
  const { bytes, history } = await client.quota();
  expect(await eventually(() => restored.read({ type: 'status' }))).toMatchObject({ bytes, history });
});

test('the store keeps the rules of 1.4.0 until every member is known to support the new ones', async () => {
  const settings = { autoCompaction: false, quotaBytes: 500_000 };
  const { served, leader, client, start } = await startCluster(['a1', 'a2', 'a3'], settings);
  const put = (key: Buffer) => client.put(key, Buffer.alloc(100_000));
  const count = await fill(put);
  // A stopped member may come back with any release.
  const follower = served.find((member) => member !== leader) as ServedMember;
  await follower.stop();
  await until(() => served.every((member) => member === follower || (member.status().ledger ?? 1) < 6));
  await client.compact((await client.delete({ prefix: 'event/' })).revision);
  expect(await fill(put)).toBe(0);
  await start(follower.status().member, settings);
  await eventually(async () => expect((await client.quota()).history).toBe(0));
  expect(await fill(put)).toBe(count);
});

test('a store with room keeps the format that 1.4.0 reads', async () => {
  const { client } = await startCluster(['a1'], { autoCompaction: false });
  await client.put('k', Buffer.alloc(100_000));
  await client.compact((await client.delete('k')).revision);
  await client.put('next', '');
  expect((await client.quota()).history).toBeGreaterThan(100_000);
});

test('a higher quota and a disarm end NOSPACE', async () => {
  const { leader, client } = await startCluster(['a1'], { quotaBytes: 500_000 });
  const put = (key: Buffer) => leader.call('Put', { key, value: Buffer.alloc(100_000) });
  const count = await fill(put);
  await client.quota({ bytes: 1_000_000 });
  await disarm(leader);
  expect(await fill(put)).toBeGreaterThan(count);
});

test('an oversized put reaches no log and raises no alarm, on either port', async () => {
  const { leader, client, dir } = await startCluster(['a1'], {
    autoCompaction: false,
    quotaBytes: 1_000_000,
  });
  const value = Buffer.alloc(1_800_000);
  await expect(leader.call('Put', { key: b('k'), value })).rejects.toThrow('request is too large');
  await expect(client.put('k', value)).rejects.toMatchObject({ code: 'too-large' });
  await leader.call('Put', { key: b('k') });
  expect(sizeOf(join(dir, 'a1'))).toBeLessThan(100_000);
});

test('defrag returns when the large files that its snapshot replaces are gone', async () => {
  const { leader, client, dir } = await startCluster(['a1'], {});
  for (let i = 0; i < 20; i += 1) await client.put(`event/${i}`, Buffer.alloc(1_000_000));
  await leader.call('Defragment');
  await client.delete({ prefix: 'event/' });
  await client.compact((await client.put('k', '')).revision);
  await Promise.all([leader.call('Defragment'), leader.call('Defragment')]);
  expect(sizeOf(join(dir, 'a1'))).toBeLessThan(20_000);
  // Nothing has changed since, so no snapshot follows.
  await leader.call('Defragment');
});

/** Lets a test set the free space that each member measures. */
function fakeFreeSpace(freeBytes: (id: string, dir: string) => number): void {
  vi.spyOn(nodeDisk as Required<typeof nodeDisk>, 'free').mockImplementation(async (dir) =>
    freeBytes(basename(dir), dir),
  );
}

test('a member with a full disk steps aside and rejoins; with all disks full, only deletions run', async () => {
  let fullDisks: readonly string[] = [];
  fakeFreeSpace((id) => (fullDisks.includes(id) ? 200 * 1024 ** 2 : 1024 ** 4));
  const { served, leader, client } = await startCluster(['a1', 'a2', 'a3'], {});
  fullDisks = [leader.status().member];
  await until(() => leader.status().full && leader.status().paused && leader.status().role !== 'leading');
  await client.put('k', '1');

  fullDisks = ['a1', 'a2', 'a3'];
  await eventually(() => expect(client.put('other', '')).rejects.toMatchObject({ code: 'no-room' }));
  expect(String((await client.get('k'))?.value)).toBe('1');
  await client.compact((await client.delete('k')).revision);
  await client.quota({ bytes: 1_000_000 });

  fullDisks = [];
  await eventually(() => client.put('k', '2'));
  await settled(served);
});

test('a deletion and a compaction free a full disk', async () => {
  let capacityBytes = 1024 ** 4;
  fakeFreeSpace((_, dir) => capacityBytes - sizeOf(dir));
  const { client } = await startCluster(['a1'], {});
  for (let i = 0; i < 40; i += 1) await client.put(`event/${i}`, Buffer.alloc(1_000_000));
  // The reserve, and the margin with which a member resumes, need 320 MiB.
  capacityBytes = 322 * 1024 ** 2;
  await eventually(() => expect(client.put('k', '')).rejects.toMatchObject({ code: 'no-room' }));
  for (let i = 0; i < 40; i += 1) await client.delete(`event/${i}`);
  await client.compact((await client.quota()).revision);
  await eventually(() => client.put('k', ''));
});
