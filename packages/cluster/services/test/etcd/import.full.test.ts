import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer as createHttp2Server, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { connectStore, importEtcd } from '@synod/services';
import { freeAddress } from '@synod/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { EtcdClient } from '../../src/etcd/import/client.js';
import { copyStore } from '../../src/etcd/import/copy-store.js';
import type { Source } from '../../src/etcd/import/read-source.js';
import { eventually, type ServedMember, servedMembers } from './served-members.js';

const bytes = (text: string): Buffer => Buffer.from(text, 'latin1');
const all = { key: bytes('\0'), range_end: bytes('\0') };
const put = (member: ServedMember, key: string, value = '', lease = '0') =>
  member.call('Put', { key: bytes(key), value: bytes(value), lease });
const range = async (member: ServedMember, overrides = {}) =>
  (await member.call('Range', { ...all, ...overrides }))[0];

/** Synod's own etcd port is the source. `npm run trials -- etcd` imports from the real etcd. */
async function startSource() {
  const { initialMembers, dir, start } = await servedMembers('a1');
  const [source] = initialMembers;
  const target = { id: 'b1', cluster: 'new', data: join(dir, 'b1'), address: await freeAddress() };
  const success = Array.from({ length: 100 }, (_, i) => ({
    request_put: { key: bytes(`key/${i}`), value: bytes('v'.repeat(100)) },
  }));
  await source.call('Txn', { success });
  return { source, url: source.etcd ?? '', target, start };
}

/** A client that runs `interfere` before the second page of each attempt is read. */
function interferingClient(url: string, interfere: () => Promise<unknown>): Source {
  const client = openClient(url);
  return {
    url,
    async call(name, request) {
      if ('limit' in request && request.limit === 64) await interfere();
      return client.call(name, request);
    },
  };
}

function openClient(url: string, overrides = {}): EtcdClient {
  const client = new EtcdClient(url, { timeoutMs: 60_000, ...overrides });
  onTestFinished(() => client.close());
  return client;
}

describe('an imported store', () => {
  it("has the source's keys and leases on every member, and a higher revision than the source", async () => {
    const { source, url, target, start } = await startSource();
    const [large, unused] = ['9223372036854775807', '-5'];
    for (const ID of [large, unused]) await source.call('LeaseGrant', { ID, TTL: 600 });
    for (const key of ['\0', 'key/1\0', '\xff\xff', 'key/7', 'key/7']) await put(source, key, '\0\xff');
    await source.call('DeleteRange', { key: bytes('key/8') });
    await put(source, 'leased', 'x', large);
    const before = await range(source);
    const old = before.header.revision;

    const imported = await importEtcd(url, target);
    expect(imported).toMatchObject({
      sourceRevision: old,
      missedRevisions: 0,
      keys: 103,
      leases: 2,
      endedLeases: 0,
    });
    expect(await range(source)).toEqual(before);
    const members = { b1: target.address, b2: await freeAddress() };
    const b1 = await start('b1', { cluster: 'new', members });
    const joining = start('b2', { cluster: 'new', members });
    await eventually(() => b1.changeMembers({ type: 'add', id: 'b2', address: members.b2 }));
    const b2 = await joining;

    for (const member of [b1, b2]) {
      const after = await eventually(() => range(member));
      expect(after.kvs).toEqual(before.kvs);
      expect(after.header.revision).toBe(imported.revision);
      expect(imported.revision).toBeGreaterThan(old + 1_000_000_000);
      await expect(range(member, { revision: old })).rejects.toThrow('has been compacted');
    }
    const client = await connectStore([members.b1], { cluster: 'new' });
    onTestFinished(() => client.close());
    for (const revision of [old, old + 1, old + 1000]) {
      const watch = client.watch('leased', { revision });
      await expect(watch.next()).rejects.toMatchObject({ code: 'compacted' });
    }
    const [lease] = await b2.call('LeaseTimeToLive', { ID: large, keys: true });
    expect(lease).toMatchObject({ grantedTTL: 600, keys: [bytes('leased')] });
    expect((await b2.call('LeaseTimeToLive', { ID: unused }))[0].grantedTTL).toBe(600);
    await b2.call('LeaseRevoke', { ID: large });
    await put(b2, 'key/7');
    expect((await range(b1, { key: bytes('leased'), range_end: bytes('') })).count).toBe(0);
    expect((await range(b1, { key: bytes('key/7'), range_end: bytes('') })).kvs).toMatchObject([
      { create_revision: 2, mod_revision: imported.revision + 2, version: 4 },
    ]);
  });

  it('opens if the source has no leases', async () => {
    const { source, url, target, start } = await startSource();
    await importEtcd(url, target);
    const b1 = await start('b1', { cluster: 'new', members: { b1: target.address } });
    expect((await range(b1)).kvs).toEqual((await range(source)).kvs);
  });

  it('expires the keys of a lease that the source no longer lists', async () => {
    const { source, url, target, start } = await startSource();
    // The etcd port shows the keys attached to a native client's lease, but not the lease itself, as if it had just expired.
    const client = await connectStore(Object.values(source.status().addresses));
    onTestFinished(() => client.close());
    await client.put('leased', 'x', { lease: (await client.lease(600_000)).id });
    expect(await importEtcd(url, target)).toMatchObject({ keys: 101, leases: 1, endedLeases: 1 });
    const b1 = await start('b1', { cluster: 'new', members: { b1: target.address } });
    await eventually(async () => expect((await range(b1)).count).toBe(100));
  });
});

describe('copying the source', () => {
  it('reads one revision while the source changes, and reports how many revisions it missed', async () => {
    const { source, url } = await startSource();
    const client = interferingClient(url, async () => {
      await source.call('DeleteRange', { key: bytes('key/98') });
      await put(source, 'key/99', 'changed');
      await put(source, 'later');
    });
    const { machine, summary } = await copyStore(client, 1e9);
    expect(summary).toMatchObject({
      sourceRevision: 2,
      missedRevisions: 3,
      revision: expect.toSatisfy((revision: number) => revision >= 5 + 1e9),
      keys: 100,
    });
    expect(machine.query({ type: 'range', key: bytes('key/98'), rangeEnd: bytes('\0') })).toMatchObject({
      kvs: [{ modRevision: 2 }, { modRevision: 2 }],
    });
  });

  it('fails if the revision of every attempt is compacted', async () => {
    const { source, url } = await startSource();
    const client = interferingClient(url, async () => {
      const [{ header }] = await put(source, 'later');
      await source.call('Compact', { revision: header.revision });
    });
    await expect(copyStore(client, 1e9)).rejects.toMatchObject({
      code: 'compacted',
      message: expect.stringContaining('compacted revision 6 during the import'),
    });
  });

  it('requests fewer keys after a response that is too large', async () => {
    const { url } = await startSource();
    const { summary } = await copyStore(openClient(url, { maxResponseBytes: 1500 }), 1e9);
    expect(summary.keys).toBe(100);
    await expect(copyStore(openClient(url, { maxResponseBytes: 100 }), 1e9)).rejects.toThrow(
      'exceeds 100 bytes',
    );
  });

  it('fails if a key is missing from the paginated responses', async () => {
    const { url } = await startSource();
    const client = openClient(url);
    const call: Source['call'] = async (name, request) => {
      const response = await client.call(name, request);
      return 'kvs' in response && Array.isArray(response.kvs)
        ? { ...response, kvs: response.kvs.slice(1) }
        : response;
    };
    await expect(copyStore({ url, call }, 1e9)).rejects.toMatchObject({ code: 'etcd-inconsistent' });
  });
});

describe('a failed import', () => {
  it('reports the cause, and writes nothing', async () => {
    const { url, target } = await startSource();
    const cases = [
      [url, { quotaBytes: 10_000 }, 'no-space'],
      [url, { quotaBytes: -1 }, 'bad-option'],
      [url, { user: { name: 'root', password: 'secret' } }, 'etcd-rejected'],
      [url, { tls: { ca: 'ca.pem' } }, 'bad-option'],
      [url.replace('http://', ''), { tls: { ca: join(target.data, 'absent.pem') } }, 'bad-option'],
      [url.replace('http:', 'https:'), {}, 'etcd-unreachable'],
      [`${url},${url}`, {}, 'bad-address'],
      [await freeAddress(), {}, 'etcd-unreachable'],
      [url, { data: target.data.replace(/b1$/, 'a1') }, 'not-empty'],
    ] as const;
    for (const [endpoint, options, code] of cases)
      await expect(importEtcd(endpoint, { ...target, ...options }), code).rejects.toMatchObject({ code });
    expect(existsSync(target.data)).toBe(false);
  });

  const ok = { ':status': 200, 'grpc-status': '0' };
  it.each<[string, number, (stream: ServerHttp2Stream) => void]>([
    ['no response within 0.05 s', 50, () => {}],
    ['without a gRPC status', 60_000, (stream) => stream.respond({ ':status': 404 }, { endStream: true })],
    ['not one uncompressed gRPC message', 60_000, (stream) => stream.respond(ok, { endStream: true })],
  ])('reports "%s"', async (reason, timeoutMs, respond) => {
    const server = createHttp2Server().on('stream', (stream) => respond(stream.on('error', () => {})));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const client = openClient(`127.0.0.1:${(server.address() as AddressInfo).port}`, { timeoutMs });
    await expect(copyStore(client, 1e9)).rejects.toThrow(reason);
  });
});
