import { once } from 'node:events';
import { suiteScope } from '@synod/testing';
import { Etcd3, EtcdLeaseInvalidError, EtcdLockFailedError, type IKeyValue } from 'etcd3';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { startEtcdCluster, type TestCluster, waitOptions } from './cluster.js';

/** A TTL in seconds that outlasts any test. */
const longTtlSeconds = 3600;

let members: TestCluster;
/** Clients of different members, so at least one is connected to a follower. */
let ada: Etcd3;
let bob: Etcd3;

const scope = suiteScope();
beforeAll(async () => {
  members = await startEtcdCluster(3, { scope });
  [ada, bob] = members.initial.slice(0, 2).map(({ etcd }) => new Etcd3({ hosts: etcd })) as [Etcd3, Etcd3];
});

afterAll(async () => {
  for (const client of [ada, bob]) client?.close();
  await members?.stop();
});

it('puts, reads and deletes keys', async () => {
  const { header } = await ada.put('keys/a').value('1');
  await ada.put('keys/b').value(Buffer.from([0, 255]));
  expect(String((await ada.put('keys/a').value('2').getPrevious()).value)).toBe('1');
  expect(await bob.get('keys/a').number()).toBe(2);
  expect(await bob.get('keys/a').revision(header.revision).string()).toBe('1');
  expect(await bob.get('keys/b').buffer()).toEqual(Buffer.from([0, 255]));
  expect(await bob.getAll().prefix('keys/').sort('Key', 'Descend').keys()).toEqual(['keys/b', 'keys/a']);
  const swap = () => bob.if('keys/a', 'Value', '==', '2').then(bob.put('keys/a').value('3')).commit();
  expect([(await swap()).succeeded, (await swap()).succeeded]).toEqual([true, false]);
  expect((await bob.delete().prefix('keys/')).deleted).toBe('2');
  expect(await ada.getAll().prefix('keys/').count()).toBe(0);
});

it('watches past and future changes', async () => {
  const { header } = await ada.put('watched/a').value('1');
  const events: string[] = [];
  const record = (type: string) => (kv: IKeyValue, before?: IKeyValue) =>
    events.push(`${type} ${String(kv.key)}: ${String(before?.value ?? '')} > ${String(kv.value)}`);
  const watcher = bob.watch().prefix('watched/').withPreviousKV().startRevision(header.revision).watcher();
  await once(watcher.on('put', record('put')).on('delete', record('delete')), 'connected');
  await ada.put('watched/a').value('2');
  await ada.delete().key('watched/a');
  await vi.waitFor(() => expect(events).toHaveLength(3), waitOptions);
  expect(events).toEqual(['put watched/a:  > 1', 'put watched/a: 1 > 2', 'delete watched/a: 2 > ']);
  await watcher.cancel();
});

it('keeps a lease alive, and deletes its keys when it is revoked', async () => {
  const lease = ada.lease(longTtlSeconds, { autoKeepAlive: false });
  await lease.put('leased').value('1');
  expect(await lease.keepaliveOnce()).toMatchObject({ ID: await lease.grant(), TTL: String(longTtlSeconds) });
  expect((await bob.get('leased').exec()).kvs).toMatchObject([{ lease: await lease.grant() }]);
  await lease.revoke();
  expect(await bob.get('leased').exists()).toBe(false);
  await expect(
    bob
      .put('leased')
      .value('2')
      .lease(await lease.grant())
      .exec(),
  ).rejects.toThrow(EtcdLeaseInvalidError);
});

it('grants a lock to one client at a time', async () => {
  const held = await ada.lock('door').ttl(longTtlSeconds).acquire();
  await expect(bob.lock('door').ttl(longTtlSeconds).acquire()).rejects.toThrow(EtcdLockFailedError);
  await held.release();
  expect(
    await bob
      .lock('door')
      .ttl(longTtlSeconds)
      .do(() => 'inside'),
  ).toBe('inside');
});

it('elects the next candidate when the leader resigns', async () => {
  const first = ada.election('vote', longTtlSeconds).campaign('ada');
  await first.wait();
  const election = bob.election('vote', longTtlSeconds);
  const second = election.campaign('bob');
  const elected = second.wait();
  const observer = await election.observe();
  await vi.waitFor(() => expect(observer.leader()).toBe('ada'), waitOptions);
  await first.proclaim('ada again');
  await vi.waitFor(() => expect(observer.leader()).toBe('ada again'), waitOptions);
  await first.resign();
  await elected;
  await vi.waitFor(() => expect(observer.leader()).toBe('bob'), waitOptions);
  await observer.cancel();
  await second.resign();
});

it('loses no update in conflicting transactions', async () => {
  const increment = (client: Etcd3) =>
    client
      .stm({ retries: 100 })
      .transact(async (stm) => stm.put('count').value(((await stm.get('count').number()) ?? 0) + 1));
  await Promise.all([ada, bob].flatMap((client) => Array.from({ length: 5 }, () => increment(client))));
  expect(await ada.get('count').number()).toBe(10);
});

it('isolates a namespace', async () => {
  const shop = ada.namespace('shop/');
  await shop.put('pears').value('3');
  await bob.put('shop0').value('beside it');
  expect(await shop.getAll().strings()).toEqual({ pears: '3' });
  expect(await bob.get('shop/pears').string()).toBe('3');
  expect((await shop.delete().all()).deleted).toBe('1');
});
