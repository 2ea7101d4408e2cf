import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { connectLog } from '@synod/log';
import { connectStore, replicate, type StoreClient, store } from '@synod/services';
import type { StoreMember } from '@synod/services/internal';
import { freePorts, settled } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { synod } from '../synod.js';

const dir = mkdtempSync(join(tmpdir(), 'synod-backup-'));

/** Starts a store member that stops when the test ends. */
async function start(id: string, members: Record<string, string>, data: string): Promise<StoreMember> {
  const member = await replicate(store, {
    id,
    members,
    data: join(dir, data, id),
    cluster: 'shop',
    check: false,
    log: () => {},
  });
  onTestFinished(() => member.stop().catch(() => {}));
  return member;
}

/** Repeatedly writes an increasing number to two keys in one transaction. */
async function writeCounter(
  client: StoreClient,
  index: number,
  load: { isStopped: boolean },
  acknowledged: number[],
): Promise<void> {
  const value = 'x'.repeat(1000);
  for (let number = 1; !load.isStopped; number += 1) {
    const put = (key: string) =>
      ({ type: 'put', key: `${key}/${index}`, value: `${number} ${value}` }) as const;
    await client.txn({ success: [put('one'), put('other')] });
    acknowledged[index] = number;
  }
}

it('backs up a store under load, and restores the backup as a new cluster', async () => {
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const ports = await freePorts(3);
  const members = Object.fromEntries(ports.map((port, index) => [`a${index + 1}`, `127.0.0.1:${port}`]));
  const [address = '', secondAddress = ''] = Object.values(members);
  const all = await Promise.all(Object.keys(members).map((id) => start(id, members, 'old')));
  await settled(all);
  const client = await connectStore(Object.values(members));
  onTestFinished(() => client.close());
  const held = await client.lock('door');
  const load = { isStopped: false };
  const acknowledged = Array.from({ length: 8 }, () => 0);
  const writing = acknowledged.map((_, index) => writeCounter(client, index, load, acknowledged));
  while (Math.min(...acknowledged) < 3) await new Promise((resolve) => setTimeout(resolve, 5));

  const before = [...acknowledged];
  const file = join(dir, 'shop.backup');
  const endpoints = ['--endpoints', address];
  expect(await synod(['backup', file, ...endpoints])).toMatchObject({ status: 0, stderr: '' });
  const unverified = ['--unverified-from', 'a1', ...endpoints];
  expect(await synod(['backup', file, ...unverified])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('replaces no file'),
  });
  expect((await synod(['backup', `${file}.a1`, ...unverified])).stdout).toContain('from a1 (unverified)');
  expect((await synod(['ledger', `${file}.a1`])).stdout).toContain('unverified: ');
  const after = [...acknowledged];
  load.isStopped = true;
  await Promise.all(writing);
  expect(after).not.toEqual(before);
  expect(await synod(['ledger', file])).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/backup of shop.*\n.*\nintact: /),
  });

  // The first progress event shows that the watch has started. Before that, it would time out like any read.
  const watch = client.watch('one/1', { progress: true });
  await watch.next();
  const watching = Readable.from(watch).toArray();
  watching.catch(() => undefined);

  // Stop the old cluster. The new one reuses its addresses.
  await Promise.all(all.map((member) => member.stop()));
  const config = join(dir, 'synod.json');
  writeFileSync(config, JSON.stringify({ cluster: 'shop', members, data: 'new/{id}' }));
  const restored = await synod(['restore', file, '--config', config, '--id', 'a1']);
  expect(restored).toMatchObject({ status: 0, stdout: expect.stringContaining('synod member add a2') });
  const first = await start('a1', members, 'new');
  const newClient = await connectStore([address]);
  onTestFinished(() => newClient.close());
  const numbers = async (name: string): Promise<readonly number[]> =>
    Promise.all(
      acknowledged.map(async (_, index) =>
        Number.parseInt(String((await newClient.get(`${name}/${index}`))?.value), 10),
      ),
    );
  const restoredValues = await numbers('one');
  expect(await numbers('other')).toEqual(restoredValues);
  expect(restoredValues.filter((number, index) => number < (before[index] ?? 0))).toEqual([]);
  expect((await newClient.lock('door')).token).toBeGreaterThan(held.token);

  // A client of the old cluster detects the new one and continues.
  expect(String((await client.get('one/1'))?.value)).toMatch(`${restoredValues[1]} x`);
  await expect(watching).rejects.toMatchObject({ code: 'new-cluster' });
  expect(held.lost.aborted).toBe(true);
  await expect(client.put('one/1', '')).rejects.toMatchObject({ code: 'new-cluster' });
  await client.put('one/1', '');

  // A second member joins, with a different data directory from the one it had in the old cluster.
  const joining = start('a2', members, 'new');
  const log = await connectLog(address, { cluster: 'shop' });
  await expect
    .poll(
      () => log.changeMembers({ type: 'add', id: 'a2', address: secondAddress }).then(() => 'added', String),
      {
        timeout: 20_000,
      },
    )
    .toBe('added');
  await log.close();
  expect((await joining).status().identity).toBe(first.status().identity);

  await first.stop();
  const corrupt = join(dir, 'corrupt.backup');
  writeFileSync(corrupt, readFileSync(file).with(10_000, 1));
  expect(await synod(['ledger', corrupt])).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/corrupt: .* is corrupt at byte \d+: .*cannot be restored/),
  });
  expect(await synod(['ledger', join(dir, 'new/a1'), '--verify'])).toMatchObject({ status: 0 });
});
