import { join } from 'node:path';
import { memoryNetwork } from '@synod/log';
import { memoryLogDisk } from '@synod/log/internal';
import { backUp, connectStore, replicate, restoreBackup, store } from '@synod/services';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { listApplication } from './applications.js';
import { eventually, servedMembers } from './etcd/served-members.js';

afterEach(() => void vi.restoreAllMocks());

const base64 = (text: string) => Buffer.from(text).toString('base64');
const receipt = '0'.repeat(20_000);

/** Makes the store's allocation for `receipt` fail, once. */
function failAllocation(onFailure: () => void): void {
  const allocate = Buffer.allocUnsafeSlow.bind(Buffer);
  const spy = vi.spyOn(Buffer, 'allocUnsafeSlow').mockImplementation((size) => {
    if (size < 20_000 || size > 21_000 || !new Error('where').stack?.includes('addSlab'))
      return allocate(size);
    spy.mockRestore();
    onFailure();
    throw new RangeError('Array buffer allocation failed');
  });
}

test('a member that fails inside a transaction answers nothing more, and applies it after a restart', async () => {
  const { start, members, initialMembers } = await servedMembers('a1');
  const [a1] = initialMembers;
  const post = async (path: string, body: object) =>
    fetch(`${a1.etcd}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
  const client = await connectStore([members['a1'] ?? ''], { timeout: 60_000 });
  onTestFinished(() => client.close());
  await client.put('from', '100');
  await client.put('to', '0');
  const watch = await post('watch', { create_request: { key: base64('from'), progress_notify: true } });
  const from = { type: 'range', key: Buffer.from('from') } as const;
  const attempts: Promise<unknown>[] = [];
  const remoteReads: Promise<string | undefined>[] = [];
  failAllocation(() =>
    // This is the first code that runs after the failure.
    queueMicrotask(() => {
      attempts.push(Promise.allSettled([(async () => a1.readStale(from))(), a1.read(from)]));
      for (const stale of [true, false])
        remoteReads.push(client.get('to', { stale }).then((kv) => kv?.value.toString()));
    }),
  );
  const success = Object.entries({ from: '50', receipt, to: '50' }).map(([key, value]) => ({
    request_put: { key: base64(key), value: base64(value) },
  }));
  expect(await (await post('kv/txn', { success })).json()).toMatchObject({ code: 14 });
  await expect(a1.stopped).rejects.toMatchObject({
    code: 'apply-failed',
    message: expect.stringMatching(/^log entry \d+ could not be applied \(RangeError: Array buffer.*Restart/),
  });
  expect(await attempts[0]).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }]);
  expect(await watch.text()).not.toContain('events');

  await start('a1');
  // Only the restarted member answers. A stale read may come before it has replayed its log.
  expect((await Promise.all(remoteReads))[1]).toBe('50');
  expect((await client.get('from'))?.value.toString()).toBe('50');
});

test("a native client's command survives the failure of its member, and is applied once", async () => {
  const { start, members, initialMembers } = await servedMembers('a1');
  const [a1] = initialMembers;
  const client = await connectStore([members['a1'] ?? ''], { timeout: 60_000, ttl: 60_000 });
  onTestFinished(() => client.close());
  failAllocation(() => {});
  const written = client.put('receipt', receipt);
  await expect(a1.stopped).rejects.toMatchObject({ code: 'apply-failed' });
  await start('a1');
  await written;
  expect((await client.get('receipt'))?.version).toBe(1);
});

test.each(['more memory', 'a backup'])(
  'a member that stops at the same entry again recovers with %s',
  async (remedy) => {
    const { dir, start, members, initialMembers } = await servedMembers('a1');
    const [a1] = initialMembers;
    const address = members['a1'] ?? '';
    const put = (key: string, value: string) =>
      a1.call('Put', { key: Buffer.from(key), value: Buffer.from(value) });
    const file = join(dir, 'nightly.backup');
    await put('from', '100');
    await backUp([address], file);
    failAllocation(() => {});
    await expect(put('receipt', receipt)).rejects.toThrow('14: ');
    const failure = await a1.stopped.catch((error: Error) => error.message);
    failAllocation(() => {});
    await expect(start('a1').then(({ stopped }) => stopped)).rejects.toThrow(String(failure));

    const isRestored = remedy === 'a backup';
    const data = join(dir, isRestored ? 'restored' : 'a1');
    if (isRestored) {
      failAllocation(() => {});
      await restoreBackup(store, file, { id: 'a1', cluster: 'test', data, address });
    }
    const recovered = await start('a1', { data });
    const [{ kvs }] = await eventually(() =>
      recovered.call('Range', { key: Buffer.from('a'), range_end: Buffer.from('z') }),
    );
    expect(kvs.map(({ value }: { value: Buffer }) => String(value))).toEqual(
      isRestored ? ['100'] : ['100', receipt],
    );
  },
);

test('with stopOnError, the outcome is unknown, and the command is replayed once the bug is fixed', async () => {
  const data = memoryLogDisk();
  const events: string[] = [];
  const start = async (hasBug: boolean) => {
    const create = () => {
      const list = listApplication();
      return listApplication({
        ...list,
        apply(text, context) {
          list.apply(text, context);
          if (hasBug) throw new TypeError('a bug');
          return list.apply('done', context);
        },
      });
    };
    const transport = memoryNetwork(['a1']).transport('a1');
    const log = ({ event }: { readonly event: string }) => void events.push(event);
    const member = await replicate(create, {
      id: 'a1',
      members: ['a1'],
      transport,
      data,
      log,
      stopOnError: true,
      check: true,
    });
    onTestFinished(() => member.stop().catch(() => {}));
    return member;
  };
  const buggy = await start(true);
  await expect(buggy.execute('begun')).rejects.toMatchObject({ code: 'outcome-unknown' });
  expect(() => buggy.readStale('')).toThrow('a bug');
  await expect(buggy.stopped).rejects.toThrow('a bug');
  await expect((await start(true)).stopped).rejects.toThrow('a bug');
  expect(await (await start(false)).read('')).toBe('begun done');
  expect(events).not.toContain('different');
});
