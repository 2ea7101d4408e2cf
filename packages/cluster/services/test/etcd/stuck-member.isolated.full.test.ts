import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { eventually, type ServedMember, servedMembers } from './served-members.js';

test('every etcd request ends on a member without room for the snapshot that it needs', async () => {
  const { dir, start, initialMembers } = await servedMembers('a1', 'a2', 'a3');
  const [a1, a2, a3] = initialMembers as [ServedMember, ServedMember, ServedMember];
  const key = Buffer.from('k');
  await a3.stop();
  const value = Buffer.alloc(900_000);
  for (const name of 'abcd') await eventually(() => a1.call('Put', { key: Buffer.from(name), value }));
  await a1.call('Defragment');
  await Promise.all([a1.stop(), a2.stop()]);
  const { statfs } = fs.promises;
  const spy = vi.spyOn(fs.promises, 'statfs').mockImplementation(async (path) => {
    const real = await statfs(path);
    const isFull = String(path).startsWith(join(dir, 'a3'));
    return isFull ? Object.assign(real, { bavail: Math.floor(2 ** 21 / real.bsize) }) : real;
  });
  syncBuiltinESMExports();
  const restore = (): void => {
    spy.mockRestore();
    syncBuiltinESMExports();
  };
  onTestFinished(restore);
  // Without a leader, the member serves what it has, so later calls reach their handlers.
  const stuck = await start('a3');
  await eventually(() => stuck.call('Range', { key, serializable: true }));
  const leader = await start('a1');
  await eventually(() => leader.call('Range', { key }));
  await eventually(async () => expect((await stuck.call('Status'))[0].errors).toEqual([]));
  const requests = {
    Range: { key },
    Txn: { success: [{ request_range: { key } }] },
    Put: { key },
    DeleteRange: { key },
    LeaseGrant: { TTL: 10 },
    LeaseTimeToLive: { ID: '1' },
    MemberList: { linearizable: true },
    Snapshot: {},
  };
  const signal = AbortSignal.timeout(25_000);
  const defragmented = stuck.call('Defragment', {}, { signal }).catch(() => {});
  const failing = Object.entries(requests).map(([name, request]) =>
    expect(stuck.call(name, request, { signal }), name).rejects.toThrow(/timed.+out/),
  );
  await Promise.all([...failing, defragmented]);
  expect(signal.aborted).toBe(false);
  restore();
  await eventually(() => stuck.call('Range', { key }));
});
