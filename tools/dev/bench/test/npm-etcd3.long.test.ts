import { once } from 'node:events';
import { Etcd3, EtcdLeaseInvalidError, EtcdLockFailedError, type IKeyValue } from 'etcd3';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { type EtcdMembers, etcdMembers, leaderAmong, patience } from './etcd-members.js';

/** No lease of so many seconds ends during a test. */
const hour = 3600;

let members: EtcdMembers;
/** Clients of different members: one of them does not talk to the leader. */
let ada: Etcd3;
let bob: Etcd3;

beforeAll(async () => {
  members = await etcdMembers(3);
  await leaderAmong(members.places);
  [ada, bob] = members.places.slice(0, 2).map(({ etcd }) => new Etcd3({ hosts: etcd })) as [Etcd3, Etcd3];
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

it('watches old and new changes', async () => {
  const { header } = await ada.put('watched/a').value('1');
  const heard: string[] = [];
  const hear = (type: string) => (kv: IKeyValue, before?: IKeyValue) =>
    heard.push(`${type} ${String(kv.key)}: ${String(before?.value ?? '')} > ${String(kv.value)}`);
  const watcher = bob.watch().prefix('watched/').withPreviousKV().startRevision(header.revision).watcher();
  await once(watcher.on('put', hear('put')).on('delete', hear('delete')), 'connected');
  await ada.put('watched/a').value('2');
  await ada.delete().key('watched/a');
  await vi.waitFor(() => expect(heard).toHaveLength(3), patience);
  expect(heard).toEqual(['put watched/a:  > 1', 'put watched/a: 1 > 2', 'delete watched/a: 2 > ']);
  await watcher.cancel();
});

it('keeps a lease alive, and ends its keys with it', async () => {
  const lease = ada.lease(hour, { autoKeepAlive: false });
  await lease.put('leased').value('1');
  expect(await lease.keepaliveOnce()).toMatchObject({ ID: await lease.grant(), TTL: String(hour) });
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

it('gives a lock to one at a time', async () => {
  const held = await ada.lock('door').ttl(hour).acquire();
  await expect(bob.lock('door').ttl(hour).acquire()).rejects.toThrow(EtcdLockFailedError);
  await held.release();
  expect(
    await bob
      .lock('door')
      .ttl(hour)
      .do(() => 'inside'),
  ).toBe('inside');
});

it('elects the next one when the leader resigns', async () => {
  const first = ada.election('vote', hour).campaign('ada');
  await first.wait();
  const election = bob.election('vote', hour);
  const second = election.campaign('bob');
  const elected = second.wait();
  const observer = await election.observe();
  await vi.waitFor(() => expect(observer.leader()).toBe('ada'), patience);
  await first.proclaim('ada again');
  await vi.waitFor(() => expect(observer.leader()).toBe('ada again'), patience);
  await first.resign();
  await elected;
  await vi.waitFor(() => expect(observer.leader()).toBe('bob'), patience);
  await observer.cancel();
  await second.resign();
});

it('loses no change in transactions that meet', async () => {
  const count = (client: Etcd3) =>
    client
      .stm({ retries: 100 })
      .transact(async (stm) => stm.put('count').value(((await stm.get('count').number()) ?? 0) + 1));
  await Promise.all([ada, bob].flatMap((client) => Array.from({ length: 5 }, () => count(client))));
  expect(await ada.get('count').number()).toBe(10);
});

it('keeps a namespace apart', async () => {
  const shop = ada.namespace('shop/');
  await shop.put('pears').value('3');
  await bob.put('shop0').value('beside it');
  expect(await shop.getAll().strings()).toEqual({ pears: '3' });
  expect(await bob.get('shop/pears').string()).toBe('3');
  expect((await shop.delete().all()).deleted).toBe('1');
});
