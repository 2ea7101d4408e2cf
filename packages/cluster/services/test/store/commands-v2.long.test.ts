import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { CommandRejectedError, type RangeOptions, type RangeReply, store } from '../../src/index.js';
import { encodeEntry } from '../../src/protocol/entry.js';
import type { AnyRange } from '../../src/store/commands-v2.js';
import { readWholeRange, withRevisionFilters } from '../../src/store/pagination.js';
import { storeV2 } from '../../src/store/state-machine.js';
import { memoryService, storeClientOf } from '../memory-service.js';

/** Two clients of a store that has been upgraded to accept version 2 commands, and the service itself. */
function clients() {
  const service = memoryService(store);
  service.machine.apply(0, encodeEntry({ type: 'upgrade' }));
  const both = [storeClientOf(service), storeClientOf(service)] as const;
  onTestFinished(async () => void (await Promise.all(both.map((client) => client.close()))));
  return [...both, service] as const;
}

it('a detached lease outlives its client, and any client can renew and revoke it', async () => {
  const [one, other, { machine }] = clients();
  const id = await one.grant(5000, { id: '-77' });
  await expect(other.grant(1, { id })).rejects.toMatchObject({ code: 'lease-exists' });
  await one.put('a', '1', { leaseId: id });
  await one.close();
  await other.put('a', '2', { keepLease: true });
  await other.put('a', '', { keepValue: true, leaseId: id });
  const { lease = 0, value, leaseId } = (await other.get('a')) ?? {};
  expect([String(value), leaseId]).toEqual(['2', '-77']);
  const before = machine.sessions.get(lease)?.activity ?? Infinity;
  await other.renew(id);
  expect(machine.sessions.get(lease)?.activity).toBeGreaterThan(before);
  expect(await other.timeToLive(id)).toEqual({ ttl: 5000, left: 5000, keys: [Buffer.from('a')] });
  expect(await other.grants()).toEqual([id]);
  await other.revoke(id);
  expect([await other.get('a'), machine.sessions.has(lease)]).toEqual([undefined, false]);
  expect(await other.get('a', { revision: 2 })).toMatchObject({ leaseId: '-77' });
  await expect(other.renew(id)).rejects.toMatchObject({ code: 'lease-not-found' });
});

it('does not confuse lease ids with session ids', async () => {
  const [client] = clients();
  const { id } = await client.lease(60_000);
  await expect(client.put('a', '1', { leaseId: String(id) })).rejects.toMatchObject({
    code: 'lease-not-found',
  });
  await expect(client.revoke(String(id))).rejects.toMatchObject({ code: 'lease-not-found' });
  for (const wrong of ['0', '07', '1e3', '9223372036854775808', 'keep'])
    await expect(client.grant(1000, { id: wrong })).rejects.toThrow('must be a lease ID');
  await expect(client.put('a', '1', { leaseId: 'keep' })).rejects.toMatchObject({ code: 'bad-request' });
  await expect(client.put('a', '1', { lease: id, keepLease: true })).rejects.toThrow('one of lease');
  await expect(client.put('a', '1', { keepValue: true })).rejects.toThrow('an empty value');
});

it('runs nested transactions, whose comparisons see the state from before the outermost transaction', async () => {
  const [client] = clients();
  await client.put('old', '1');
  const inner = {
    type: 'txn',
    compare: [{ key: 'new', target: 'version', result: '=', value: 0 }],
    success: [{ type: 'range', keys: { prefix: '' }, minModRevision: 3 }],
  } as const;
  expect(await client.txn({ success: [{ type: 'put', key: 'new', value: '2' }, inner] })).toMatchObject({
    responses: [
      { type: 'put' },
      { succeeded: true, responses: [{ kvs: [{ key: Buffer.from('new') }], count: 2 }] },
    ],
  });
  let deep: object = inner;
  for (let level = 0; level < 32; level += 1) deep = { type: 'txn', success: [deep] };
  await expect(client.txn({ success: [deep as never] })).rejects.toThrow('32 levels of nesting');
});

it('rejects nested transactions that would scan too many keys', async () => {
  const [client] = clients();
  for (let part = 0; part < 5; part += 1)
    await client.txn({
      success: Array.from({ length: 100 }, (_, i) => ({ type: 'put', key: `k${part}/${i}`, value: '' })),
    });
  const condition = {
    key: 'k',
    rangeEnd: Buffer.from('l'),
    target: 'version',
    result: '=',
    value: 1,
  } as const;
  const inner = { type: 'txn', compare: Array.from({ length: 64 }, () => condition) } as const;
  const txn = (length: number) => client.txn({ success: Array.from({ length }, () => inner) });
  expect((await txn(62)).succeeded).toBe(true);
  await expect(txn(63)).rejects.toMatchObject({ code: 'too-much-work' });
});

it('reads a range of any size', async () => {
  const [client] = clients();
  for (let i = 10; i < 22; i += 1) await client.put(`k${i}`, Buffer.alloc(1_000_000, i));
  const { kvs, more, count } = await client.range(
    { prefix: 'k' },
    { sort: 'mod', descending: true, limit: 11 },
  );
  expect([kvs.map(({ value }) => value[999_999]), more, count]).toEqual([
    [21, 20, 19, 18, 17, 16, 15, 14, 13, 12, 11],
    true,
    12,
  ]);
});

it('assembles the same result from pages as a single read returns, despite concurrent writes', async () => {
  const options = fc.record<RangeOptions>({
    sort: fc.constantFrom('key', 'value', 'version', 'create', 'mod'),
    descending: fc.boolean(),
    keysOnly: fc.boolean(),
    limit: fc.nat(12),
    minModRevision: fc.nat(8),
  });
  const puts = fc.array(fc.tuple(fc.nat(11), fc.nat(2)), { minLength: 10, maxLength: 30 });
  await fc.assert(
    fc.property(puts, options, async (all, rangeOptions) => {
      const kvStore = storeV2();
      const put = ([key, value]: readonly [number, number]) =>
        kvStore.apply(
          { type: 'put', key: Buffer.of(key), value: Buffer.of(value) },
          { index: 1, session: 1, isOpen: () => true },
        );
      for (const one of all) put(one);
      const range = withRevisionFilters({
        type: 'range',
        key: Buffer.of(0),
        rangeEnd: Buffer.of(0),
        ...rangeOptions,
      });
      const expected = kvStore.query(range);
      const read = async (query: AnyRange) => {
        const reply = kvStore.query(query) as RangeReply;
        if (reply.kvs.length > 2) throw new CommandRejectedError('too-large', '');
        put([5, 9]);
        return reply;
      };
      expect(await readWholeRange(read, range)).toEqual(expected);
    }),
  );
});
