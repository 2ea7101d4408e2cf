import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { forceNewCluster } from '@synod/log/internal';
import { frameHeaderLength, frameInPlace } from '@synod/roles/internal';
import { backUp, connectStore } from '@synod/services';
import { settled } from '@synod/testing';
import { expect, type MockInstance, onTestFinished, test, vi } from 'vitest';
import { SnapshotManager } from '../../../log/dist/snapshots/manager.js';
import { createDialer, createMemberConnection } from '../../src/client/member-connection.js';
import { decodeMessage } from '../../src/etcd/wire/protobuf.js';
import { encodeData } from '../../src/protocol/data.js';
import { encodeEntry } from '../../src/protocol/entry.js';
import { openSession, startCall } from './raw-clients.js';
import { eventually, type ServedMember, servedMembers } from './served-members.js';

const ids = ['a1', 'a2', 'a3'];
const key = Buffer.from('balance');
const corrupt = '15: etcdserver: corrupt cluster';

/** Changes the snapshots of a stopped member as a memory fault before them would have: their checksums stay valid. */
function corruptSnapshots(dataDir: string): void {
  for (const name of readdirSync(dataDir).filter((file) => /^snapshot\.\d+$/.test(file))) {
    const text = readFileSync(join(dataDir, name), 'latin1');
    const bytes = Buffer.from(text.replaceAll('amount=100', 'amount=900'), 'latin1');
    for (let offset = 0; offset + frameHeaderLength < bytes.length;)
      offset = frameInPlace(bytes, offset, bytes.readUInt32LE(offset));
    writeFileSync(join(dataDir, name), bytes);
  }
}

const until = (condition: () => unknown) => eventually(async () => expect(condition()).toBeTruthy());

/** A store whose member a1 holds a wrong balance. No member has noticed yet. */
async function storeWithFault() {
  const { dir, members, start, initialMembers } = await servedMembers(...ids);
  const running = new Map<string, ServedMember>(initialMembers.map((served, i) => [ids[i] ?? '', served]));
  const member = (id: string) => running.get(id) as ServedMember;
  const leader = () => settled([...running.values()]);
  const stop = async (id: string): Promise<void> => {
    if (running.size > 1) await leader();
    await member(id).stop();
    running.delete(id);
  };
  const restart = async (id: string, overrides = {}): Promise<void> => {
    if (running.has(id)) await stop(id);
    running.set(id, await start(id, overrides));
    // Two members may not settle, because a quarantined one sends no snapshot.
    if (running.size === ids.length) await leader();
  };
  const snapshot = async (id: string): Promise<void> => {
    const { slot } = member(id).status();
    await until(() => {
      member(id).takeSnapshot();
      return member(id).status().snapshot >= slot;
    });
  };
  const balance = async (id: string) => String((await member(id).call('Range', { key }))[0].kvs[0].value);
  await member('a1').call('Put', { key, value: Buffer.from('amount=100') });
  const file = join(dir, 'nightly.backup');
  await backUp(Object.values(members), file);
  await snapshot('a1');
  await stop('a1');
  corruptSnapshots(join(dir, 'a1'));
  await restart('a1');
  expect(await balance('a1')).toBe('amount=900');
  return {
    dir,
    members,
    running,
    member,
    leader,
    stop,
    restart,
    snapshot,
    balance,
    backedUp: () => readFileSync(file, 'latin1').match(/amount=\d+/g),
    /** A backup compares the states first. */
    backUp: () => backUp(Object.values(members), file),
    async moveLeader(to: string): Promise<unknown> {
      const [{ header }] = await member(to).call('Status');
      return (await leader()).call('MoveLeader', { targetID: header.member_id });
    },
    /** Replaces a member by an empty one, which receives a snapshot. */
    async replace(id: string): Promise<void> {
      await stop(id);
      rmSync(join(dir, id), { recursive: true });
      const started = restart(id);
      await eventually(async () => (await leader()).changeMembers({ type: 'replace', id }));
      await started;
    },
  };
}

async function nativeConnection(address = '') {
  const connection = createMemberConnection(await createDialer({})(address));
  onTestFinished(() => connection.close());
  return connection;
}

test('a diverged leader gives up leadership permanently, and serves nothing on either protocol', async () => {
  const store = await storeWithFault();
  const { member, members } = store;
  await eventually(() => store.moveLeader('a1'));
  const client = await connectStore([members['a1'] ?? '']);
  onTestFinished(() => client.close());
  expect(String((await client.get('balance'))?.value)).toBe('amount=900');
  const watch = member('a1').call('Watch', { create_request: { key } }).catch(String);
  // The result of this command differs on a1, which the periodic check finds.
  await member('a2').call('Put', { key, prev_kv: true, ignore_value: true });
  await until(() => member('a1').status().quarantined?.includes('a1'));
  expect(await watch).toContain('14: etcdserver: corrupt cluster');
  await until(() => ['a2', 'a3'].includes(member('a1').status().leader ?? ''));
  expect(String((await client.get('balance'))?.value)).toBe('amount=100');
  expect(String((await client.get('balance', { stale: true }))?.value)).toBe('amount=100');
  await expect(store.moveLeader('a1')).rejects.toThrow('bad leader transferee');

  const query = { type: 'range', key } as const;
  const connection = await nativeConnection(members['a1']);
  for (const type of ['read', 'stale-read', 'unconfirmed-read'] as const)
    expect(await connection.request(type, encodeData(query))).toMatchObject({ type: 'unavailable' });
  expect(await connection.request('send', encodeEntry({ type: 'open', ttl: 1000 }))).toMatchObject({
    outcome: { type: 'not-executed' },
  });
  for (const method of ['Range', 'Txn', 'LeaseLeases', 'LeaseTimeToLive', 'Snapshot', 'Leader'])
    await expect(member('a1').call(method, { key, serializable: true })).rejects.toThrow(corrupt);
  await expect(member('a1').read(query)).rejects.toThrow('a1 is quarantined');
  expect(() => member('a1').readStale(query)).toThrow('a1 is quarantined');
  expect(() => member('a1').timeToLive(1)).toThrow('a1 is quarantined');
  expect(await member('a1').call('Check')).toMatchObject([{ status: 'NOT_SERVING' }]);

  // It still votes, so the cluster survives the loss of its leader.
  const lost = (await store.leader()).status().member;
  await store.stop(lost);
  await client.put('after', 'yes');
  expect((await store.leader()).status().member).toBe(lost === 'a2' ? 'a3' : 'a2');
});

/** The statuses that a watch of the gRPC health service has received so far. */
function watchHealth({ etcd = '' }: ServedMember, service = ''): () => unknown[] {
  const messages: unknown[] = [];
  let rest = Buffer.alloc(0);
  startCall(openSession(etcd), 'WatchHealth', { service }).stream.on('data', (bytes: Buffer) => {
    // Each message is a prefix of five bytes and a status of two.
    for (rest = Buffer.concat([rest, bytes]); rest.length >= 7; rest = rest.subarray(7))
      messages.push(decodeMessage('HealthResponse', rest.subarray(5, 7)));
  });
  return () => messages.map((message) => Object(message).status);
}

test('a watch of the health service reports the start and the end of a quarantine', async () => {
  const { member, backUp: compareStates } = await storeWithFault();
  const watches = [watchHealth(member('a1')), watchHealth(member('a2')), watchHealth(member('a1'), 'other')];
  const received = () => watches.map((statuses) => statuses());
  await until(() => received().flat().length >= 3);
  await compareStates();
  await until(() => received().flat().length > 3);
  // Once the wrong value is compacted, the states agree again.
  await eventually(() => member('a2').call('Put', { key }));
  const [{ header }] = await eventually(() => member('a2').call('Put', { key }));
  await member('a2').call('Compact', { revision: header.revision });
  await until(() => received().flat().length > 4);
  expect(received()).toEqual([['SERVING', 'NOT_SERVING', 'SERVING'], ['SERVING'], ['SERVICE_UNKNOWN']]);
});

test('a backup never comes from a diverged member, even before the periodic check has found it', async () => {
  const store = await storeWithFault();
  await eventually(() => store.moveLeader('a2'));
  expect(store.member('a1').status().different).toBeUndefined();
  expect((await store.backUp()).member).not.toBe('a1');
  expect(store.backedUp()).toEqual(['amount=100']);
  expect(store.member('a1').status().quarantined).toEqual(['a1']);
});

test('a quarantine survives restarts and membership changes, and ends when the member is replaced', async () => {
  const store = await storeWithFault();
  const { member } = store;
  await store.backUp();
  await until(() => member('a1').status().quarantined);
  await store.snapshot('a1');
  for (const id of ids) await store.stop(id);
  // Alone, it has only its own disk to learn from.
  await store.restart('a1');
  await until(() => member('a1').status().quarantined);
  await store.restart('a2');
  await store.restart('a3');
  await expect(store.balance('a1')).rejects.toThrow(corrupt);

  await store.replace('a3');
  expect(await store.balance('a3')).toBe('amount=100');
  await store.backUp();
  const [{ header }] = await member('a1').call('Status');
  for (const id of ids) {
    expect(member(id).status()).toMatchObject({ quarantined: ['a1'], different: { members: ['a1'] } });
    const [{ alarms }] = await member(id).call('Alarm', { action: 'GET' });
    expect(alarms).toEqual([{ alarm: 'CORRUPT', memberID: String(header.member_id) }]);
  }

  await store.replace('a1');
  await store.backUp();
  for (const id of ids) {
    expect(await eventually(() => store.balance(id))).toBe('amount=100');
    await until(() => member(id).status().alarms?.length === 0);
  }
});

/** Makes members with the correct balance ignore requests for a snapshot, so that a new member must copy the wrong one. */
function offerOnlyCorruptSnapshots(): MockInstance {
  const offerIfCorrupt = async (manager: SnapshotManager, to: string): Promise<void> => {
    const stored = await manager.open();
    if (stored === undefined) return;
    const bytes = Buffer.from(await stored.read(0, stored.size));
    await stored.close();
    if (bytes.includes('amount=900')) manager.transfers.offer(to);
  };
  return vi.spyOn(SnapshotManager.prototype, 'offer').mockImplementation(function (
    this: SnapshotManager,
    to,
  ) {
    void offerIfCorrupt(this, to);
  });
}

test('if the wrong state was copied before anyone noticed, nobody is blamed and the last backup is kept', async () => {
  const store = await storeWithFault();
  const { member } = store;
  const offers = offerOnlyCorruptSnapshots();
  await store.replace('a3');
  await until(
    () => member('a2').status().quarantined ?? member('a2').status().different?.members.length === 3,
  );
  expect(member('a2').status().quarantined).toBeUndefined();
  offers.mockRestore();
  await store.restart('a3');
  for (const id of ids) {
    await until(() => member(id).status().different?.isDisputed);
    expect(member(id).status().quarantined).toBeUndefined();
  }
  const [{ alarms }] = await member('a2').call('Alarm', { action: 'GET' });
  expect(alarms).toEqual([{ alarm: 'CORRUPT', memberID: '0' }]);
  await expect(store.backUp()).rejects.toMatchObject({ code: 'no-backup' });
  await expect(member('a1').call('Snapshot')).rejects.toThrow('no clear majority');
  expect(store.backedUp()).toEqual(['amount=100']);

  // The operator examines each state, and decides.
  const examined = [];
  for (const id of ids) {
    const file = join(store.dir, `${id}.backup`);
    await backUp(Object.values(store.members), file, { unverifiedFrom: id });
    const [{ hash }] = await member(id).call('HashKV');
    await eventually(() => store.moveLeader(id));
    const client = await connectStore(Object.values(store.members));
    const read = await client.get('balance').finally(() => client.close());
    examined.push({
      hash,
      read: String(read?.value),
      backedUp: readFileSync(file, 'latin1').match(/amount=\d+/g),
    });
  }
  expect(examined).toMatchObject(
    [900, 100, 900].map((n) => ({ read: `amount=${n}`, backedUp: [`amount=${n}`] })),
  );
  expect(examined.map(({ hash }) => hash === examined[0]?.hash)).toEqual([true, false, true]);
  for (const id of ['a1', 'a3']) {
    await eventually(() => store.moveLeader('a2'));
    await eventually(() => member('a2').changeMembers({ type: 'remove', id }));
    await member(id)
      .stop()
      .catch(() => {});
    store.running.delete(id);
  }
  expect(await eventually(() => store.balance('a2'))).toBe('amount=100');
  for (const id of ['a1', 'a3']) {
    rmSync(join(store.dir, id), { recursive: true });
    const started = store.restart(id);
    await eventually(() => store.moveLeader('a2'));
    await eventually(() => member('a2').changeMembers({ type: 'add', id, address: store.members[id] ?? '' }));
    await started;
  }
  await eventually(store.backUp);
  for (const id of ids) expect(await eventually(() => store.balance(id))).toBe('amount=100');
});

test('a member that was down decides a dispute', async () => {
  const store = await storeWithFault();
  const { member, dir } = store;
  await store.stop('a3');
  await expect(store.backUp()).rejects.toMatchObject({ code: 'no-backup' });
  await until(() => member('a2').status().different?.isDisputed);
  cpSync(join(dir, 'a3'), join(dir, 'a3.copy'), { recursive: true });
  await store.restart('a3');
  for (const id of ids) await until(() => member(id).status().quarantined?.join() === 'a1');
  for (const id of ['a2', 'a3']) expect(await eventually(() => store.balance(id))).toBe('amount=100');
});

test('a cluster can be forced from a quarantined member, if it holds the last copy', async () => {
  const store = await storeWithFault();
  await store.backUp();
  await until(() => store.member('a1').status().quarantined);
  await store.snapshot('a1');
  for (const id of ids) await store.stop(id);
  const address = store.members['a1'] ?? '';
  await forceNewCluster({ folder: join(store.dir, 'a1'), node: 'a1', cluster: 'test', address });
  await store.restart('a1');
  expect(await eventually(() => store.balance('a1'))).toBe('amount=900');
});
