import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type StoreClient, type StoredKeyValue, store } from '../../src/index.js';
import { list } from '../../src/store/client/connect.js';
import type { ReadRange } from '../../src/store/pagination.js';
import { memoryService, runTimers, storeClientOf } from '../memory-service.js';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('a client of the store', () => {
  const texts = (kvs: readonly { readonly key: Buffer }[]): string =>
    kvs.map(({ key }) => String(key)).join('');

  it('reads and deletes nothing for an empty range end', async () => {
    const client = storeClientOf(memoryService(store));
    for (const key of 'abc') await runTimers(client.put(key, ''));
    expect(await runTimers(client.delete({ from: 'b', to: '' }))).toMatchObject({ deleted: 0 });
    expect((await runTimers(client.range({ from: '', to: '' }))).count).toBe(0);
    // As in etcd, a range end of '\0' means no upper bound. `prefixEnd` uses the same convention.
    expect(texts((await runTimers(client.range({ from: 'b', to: '\0' }))).kvs)).toBe('bc');
  });

  it('shows the invalid value that was passed as a key, a value or a TTL', async () => {
    const client = storeClientOf(memoryService(store));
    const rejectionOf = (work: Promise<unknown>): Promise<unknown> =>
      runTimers(work).catch(({ code, message }) => `${code}: ${message}`);
    const { from: none, ...wrong }: Record<string, unknown> = { from: undefined, to: 'b' };
    const rejections = [
      client.delete({ prefix: none as string }),
      client.range(wrong as unknown as string),
      client.get(null as unknown as string),
      client.put('a', 5 as unknown as string),
      client.lease('5' as unknown as number),
      client.lock(none as string),
      client.locks(null as unknown as string),
      Promise.resolve().then(() => client.election(none as string)),
      Promise.resolve().then(() => client.variable(none as string)),
    ];
    expect(await Promise.all(rejections.map(rejectionOf))).toEqual([
      'bad-request: expected a string or a Uint8Array, got undefined.',
      "bad-request: expected a key, { prefix } or { from, to }, got { to: 'b' }.",
      'bad-request: expected a key, { prefix } or { from, to }, got null.',
      'bad-request: expected a string or a Uint8Array, got 5.',
      "bad-request: ttl must be a number of milliseconds from 0 to 281474976710655, got '5'.",
      'bad-request: the name of a lock must be a string, got undefined.',
      'bad-request: the name of a lock must be a string, got null.',
      'bad-request: the name of a lock must be a string, got undefined.',
      'bad-request: the name of a variable must be a string, got undefined.',
    ]);
  });

  it('rejects unknown fields by name, because a misspelt condition would become an unconditional write', async () => {
    const service = memoryService(store);
    const client = storeClientOf(service) as unknown as Record<
      string,
      (...args: readonly unknown[]) => unknown
    >;
    const put = { type: 'put', key: 'a', value: '' };
    const compare = [{ key: 'a', target: 'value', result: '=', value: '' }];
    const wrong: readonly [string, readonly unknown[], string][] = [
      ['put', ['a', '', { laese: 5 }], 'put has no option "laese"'],
      ['put', ['a', '', { lease: '5' }], `"lease" for put must be a number (the "id" of a lease), got '5'`],
      [
        'put',
        ['a', '', 60],
        'put expects an options object (lease, leaseId, keepLease, keepValue, prevKv), got 60',
      ],
      ['get', ['a', { limit: 1 }], 'get has no option "limit"'],
      ['range', ['a', { sorted: 'mod' }], 'range has no option "sorted"'],
      ['delete', [{ from: 'a', too: 'b' }], 'a range has no option "too"'],
      ['delete', [{ prefix: 'a', from: 'b' }], 'a prefix range has no option "from"'],
      ['delete', ['a', { prevKV: true }], 'delete has no option "prevKV"'],
      ['txn', [{ comapre: compare, success: [put] }], 'a transaction has no option "comapre"'],
      ['txn', [{ compare: compare[0], success: [put] }], '"compare" for a transaction must be an array'],
      ['txn', [[put]], 'a transaction expects an options object'],
      ['txn', [null], 'a transaction must be an object'],
      [
        'txn',
        [{ compare: [{ ...compare[0], resutl: '=' }] }],
        'compare[0]: a condition has no option "resutl"',
      ],
      [
        'txn',
        [{ compare: [{ ...compare[0], value: 3 }] }],
        'compare[0]: expected a string or a Uint8Array, got 3',
      ],
      ['txn', [{ success: [put, { ...put, laese: 5 }] }], 'success[1]: put has no option "laese"'],
      [
        'txn',
        [{ success: [{ type: 'put', key: 'a' }] }],
        'success[0]: expected a string or a Uint8Array, got undefined',
      ],
      ['txn', [{ failure: [{ type: 'delete', key: 'a' }] }], 'failure[0]: delete has no option "key"'],
      ['txn', [{ failure: [null] }], 'failure[0]: the operation type must be put, delete, range or txn'],
      ['quota', [{ byte: 5 }], 'quota has no option "byte"'],
    ];
    for (const [call, args, message] of wrong)
      await expect(client[call]?.(...args), message).rejects.toMatchObject({
        code: 'bad-request',
        message: expect.stringContaining(message),
      });
    const consume = async (call: string, options: object): Promise<void> => {
      for await (const _ of (client[call] as StoreClient['list'])('a', options));
    };
    await expect(consume('list', { limit: 'all' })).rejects.toThrow(
      '"limit" for list must be a non-negative number',
    );
    await expect(consume('watch', { revison: 5 })).rejects.toThrow('watch has no option "revison"');
    expect(service.entries).toEqual([]);
  });

  it('lists all pages at one revision, even when asked for the latest', async () => {
    const revisions: unknown[] = [];
    const kvs = [{ key: Buffer.from('k') } as StoredKeyValue];
    const range: ReadRange<StoredKeyValue> = async ({ revision }) => {
      revisions.push(revision);
      return { revision: 7, kvs, more: revisions.length < 3, count: 3 };
    };
    for await (const _ of list(() => range, { prefix: 'k' }, { revision: 0 }));
    expect(revisions).toEqual([0, 7, 7]);
  });

  it('reports that the revisions before the oldest one are compacted, not the oldest itself', async () => {
    const client = storeClientOf(memoryService(store));
    await runTimers(client.put('a', 'old'));
    await runTimers(client.put('a', 'new'));
    await runTimers(client.compact(2));
    await expect(runTimers(client.compact(2))).rejects.toMatchObject({
      code: 'compacted',
      message: 'the history before revision 2 has already been compacted.',
    });
    expect(String((await runTimers(client.get('a', { revision: 2 })))?.value)).toBe('old');
    await expect(runTimers(client.compact(9))).rejects.toMatchObject({ code: 'future-revision' });
  });

  it('reports no remaining TTL for a revoked lease, and grants no lease after the client is closed', async () => {
    const client = storeClientOf(memoryService(store));
    const lease = await runTimers(client.lease(60_000));
    expect((await runTimers(lease.timeToLive())).left).toBeGreaterThan(50_000);
    await runTimers(lease.revoke());
    expect(await runTimers(lease.timeToLive())).toEqual({ left: 0, keys: [] });
    await runTimers(client.close());
    await expect(runTimers(client.lease(1000))).rejects.toThrow('the client is closed');
  });
});
