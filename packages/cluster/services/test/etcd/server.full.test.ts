import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connectStore, restoreBackup, store } from '@synod/services';
import { freeAddress, settled } from '@synod/testing';
import { expect, it, onTestFinished } from 'vitest';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import { eventually, grpcClient, type ServedMember, servedMembers } from './served-members.js';

const b = (text: string) => Buffer.from(text);
const all = { key: Buffer.of(0), range_end: Buffer.of(0) };

async function singleMember() {
  const served = await servedMembers('a1');
  return { ...served, ...served.initialMembers[0] };
}

it('keeps a lease alive through any member and across a full restart, and expires one that is not renewed', async () => {
  const { initialMembers, start } = await servedMembers('a1', 'a2', 'a3');
  const ID = '-7587869134694332167';
  await initialMembers[0].call('LeaseGrant', { ID, TTL: 3000 });
  await initialMembers[1]?.call('Put', { key: b('a'), lease: ID });
  expect(await initialMembers[2]?.call('LeaseKeepAlive', { ID })).toMatchObject([{ ID, TTL: 3000 }]);
  await initialMembers[0].call('Defragment');
  await settled(initialMembers);
  await Promise.all(initialMembers.map((member) => member.stop()));
  const restarted = await Promise.all(['a1', 'a2', 'a3'].map((id) => start(id)));
  for (const { call } of restarted) {
    // Not even the first read may see the store before its log is replayed.
    expect(await call('Range', { ...all, serializable: true })).toMatchObject([{ kvs: [{ lease: ID }] }]);
    expect(await eventually(() => call('LeaseTimeToLive', { ID, keys: true }))).toMatchObject([
      { grantedTTL: 3000, keys: [b('a')] },
    ]);
  }
  const { call } = restarted[0] as ServedMember;
  await call('LeaseGrant', { ID: '5', TTL: 1 });
  await eventually(async () => expect(await call('LeaseLeases')).toMatchObject([{ leases: [{ ID }] }]));
});

it('without a leader, immediately fails requests that require one, and still serves serializable reads', async () => {
  const { initialMembers } = await servedMembers('a1', 'a2');
  const { call, etcd } = initialMembers[0];
  const headers = { hasleader: 'true' };
  await call('Put', { key: b('a') });
  const watching = call('Watch', { create_request: all }, { headers }).catch(String);
  await initialMembers[1]?.stop();
  expect(await watching).toBe('Error: 14: etcdserver: no leader');
  await expect(call('Put', { key: b('b') }, { headers })).rejects.toThrow('14: etcdserver: no leader');
  expect(await call('Range', { ...all, serializable: true })).toMatchObject([{ count: 1 }]);
  const health = await fetch(`${etcd}/health`);
  expect([health.status, await health.json()]).toEqual([503, { health: 'false', reason: 'RAFT NO LEADER' }]);
});

it("returns responses beyond the state machine's size limit, and a snapshot of all keys", async () => {
  const { call, dir } = await singleMember();
  for (let i = 0; i < 10; i += 1) await call('Put', { key: b(`k${i}`), value: Buffer.alloc(1_000_000, i) });
  const lastBytes = (kvs: { value: Buffer }[]) => kvs.map(({ value }) => value[999_999]).join('');
  const [{ kvs }] = await call('Range', all);
  const [{ responses }] = await call('Txn', { success: [{ request_range: all }] });
  const file = Buffer.concat((await call('Snapshot')).map(({ blob }) => blob));
  const [{ prev_kvs: deleted }] = await call('DeleteRange', { ...all, prev_kv: true });
  expect([kvs, responses[0].response_range.kvs, deleted].map(lastBytes)).toEqual(Array(3).fill('0123456789'));

  expect([file.length % 512, file.subarray(-32)]).toEqual([
    32,
    createHash('sha256').update(file.subarray(0, -32)).digest(),
  ]);
  writeFileSync(join(dir, 'backup'), file);
  const other = await servedMembers();
  other.members['b1'] = await freeAddress();
  const restoreOptions = {
    id: 'b1',
    cluster: 'test',
    data: join(other.dir, 'b1'),
    address: other.members['b1'],
  };
  await restoreBackup(store as never, join(dir, 'backup'), restoreOptions);
  const [restored] = await (await other.start('b1')).call('Range', all);
  expect(lastBytes(restored.kvs)).toBe('0123456789');
});

it('raises an alarm when keys and history fill the quota, which blocks only etcd clients', async () => {
  const { call, members } = await singleMember();
  const client = await connectStore(Object.values(members));
  onTestFinished(() => client.close());
  await client.quota({ bytes: 10_000, history: 1_000_000 });
  const put = () => call('Put', { key: b('a'), value: Buffer.alloc(3000) });
  for (let count = 0; count < 3; count += 1) await put();
  await expect(put()).rejects.toThrow('8: etcdserver: mvcc: database space exceeded');
  await client.compact((await client.put('b', '1')).revision);
  await expect(put()).rejects.toThrow('space exceeded');
  const [{ alarms }] = await call('Alarm');
  await call('Alarm', { action: 'DEACTIVATE', ...alarms[0] });
  expect(await put()).toHaveLength(1);
});

it('passes a lock to the next client that is still waiting', async () => {
  const { call } = await singleMember();
  const waitForKeyCount = (count: number) =>
    eventually(async () => expect(await call('Range', all)).toMatchObject([{ count }]));
  const lock = async (ID: string, options = {}) => {
    await call('LeaseGrant', { ID, TTL: 3000 });
    return (await call('Lock', { name: b('door'), lease: ID }, options))[0].key;
  };
  const key = await lock('1');
  const abortController = new AbortController();
  const second = lock('2', { signal: abortController.signal }).catch(() => 'left');
  await waitForKeyCount(2);
  const third = lock('3').catch(String);
  await waitForKeyCount(3);
  let holder = 'unchanged';
  const fourth = lock('255').then((key) => (holder = String(key)));
  await waitForKeyCount(4);
  abortController.abort();
  await waitForKeyCount(3);
  await call('LeaseRevoke', { ID: '3' });
  await waitForKeyCount(2);
  expect(holder).toBe('unchanged');
  await call('Unlock', { key });
  expect(await Promise.all([second, third, fourth])).toEqual([
    'left',
    'Error: 2: mutex: session is expired',
    'door/ff',
  ]);
});

it('responds in order to more concurrent keep-alives than a session can queue', async () => {
  const { call } = await singleMember();
  await call('LeaseGrant', { ID: '7', TTL: 3000 });
  const ids = Array.from({ length: 18_000 }, (_, i) => String(1 + (i % 10)));
  const responses = await call('LeaseKeepAlive', [
    Buffer.concat(ids.map((ID) => frameMessage('Lease', { ID }))),
  ]);
  expect(responses.map(({ ID, TTL }) => `${ID} ${TTL}`)).toEqual(
    ids.map((id) => `${id} ${id === '7' ? 3000 : 0}`),
  );
});

it('tolerates malformed metadata entries (notes) written by a native client', async () => {
  const { call, initialMembers } = await singleMember();
  const notes = [
    ['alarm NOSPACE Infinity', ''],
    ['member 1e999', '{"peerURLs": [7], "isLearner": true}'],
    ['member 3', 'null'],
  ];
  for (const [name, text] of notes) await initialMembers[0].execute({ type: 'note', name, text } as never);
  expect(await call('Alarm')).toMatchObject([{ alarms: [{ memberID: '0' }] }]);
  expect((await call('MemberList'))[0].members).toHaveLength(2);
});

it('keeps all 64 bits of the member ID in an alarm', async () => {
  const { call } = await singleMember();
  const alarm = { memberID: '18446744073709551615', alarm: 'NOSPACE' };
  await call('Alarm', { action: 'ACTIVATE', ...alarm });
  expect(await call('Alarm')).toMatchObject([{ alarms: [alarm] }]);
  expect(await call('Alarm', { action: 'DEACTIVATE', ...alarm })).toMatchObject([{ alarms: [alarm] }]);
});

it('rejects a membership change that would lose the quorum, even just after a member has stopped', async () => {
  const { initialMembers } = await servedMembers('a1', 'a2', 'a3');
  const { call } = initialMembers[0];
  const [{ members }] = await call('MemberList');
  const { ID } = members.find(({ name }: { name: string }) => name === 'a2');
  await settled(initialMembers);
  await initialMembers[2]?.stop();
  const peerURLs = [`http://${await freeAddress()}`];
  for (const [name, request] of [
    ['MemberRemove', { ID }],
    ['MemberAdd', { peerURLs }],
  ] as const)
    await eventually(() => expect(call(name, request)).rejects.toThrow('14: etcdserver: unhealthy cluster'));
  expect((await call('MemberList'))[0].members).toHaveLength(3);
});

it('adds a learner before it starts, and keeps its id when it is promoted', async () => {
  const { call, members, start } = await singleMember();
  await call('Put', { key: b('a') });
  const [peerAddress, etcd] = [await freeAddress(), await freeAddress()];
  const [{ member }] = await call('MemberAdd', { peerURLs: [`http://${peerAddress}`], isLearner: true });
  const { ID } = member;
  await expect(call('MemberPromote', { ID })).rejects.toThrow('in sync with leader');
  members['a2'] = peerAddress;
  const pendingStart = start('a2', { etcd });
  const listed = async () =>
    (await call('MemberList'))[0].members.find((one: { ID: number }) => one.ID === ID);
  await eventually(async () => expect(await listed()).toMatchObject({ name: 'a2', isLearner: true }));
  const learner = grpcClient(`http://${etcd}`);
  expect(await learner('Range', { ...all, serializable: true })).toMatchObject([{ count: 1 }]);
  await expect(learner('Put', { key: b('b') })).rejects.toThrow(
    '9: etcdserver: rpc not supported for learner',
  );
  await eventually(() => call('MemberPromote', { ID }));
  await pendingStart;
  expect(await eventually(() => learner('Range', all))).toMatchObject([
    { header: { member_id: ID }, count: 1 },
  ]);
  await eventually(async () =>
    expect(await listed()).toMatchObject({ isLearner: false, clientURLs: [`http://${etcd}`] }),
  );
});

it('accepts a request in arbitrary fragments, and rejects malformed ones with specific errors', async () => {
  const { call, etcd } = await singleMember();
  const bytes = [...frameMessage('PutRequest', { key: b('a'), value: b('1') })];
  expect(
    await call(
      'Put',
      bytes.map((byte) => Buffer.of(byte)),
    ),
  ).toMatchObject([{ header: { revision: 2 } }]);
  const malformed: [string, string, string][] = [
    ['Put', '', '13: grpc: the call has no request'],
    ['Put', '00000000020a05', '13: grpc: failed to decode the request'],
    ['Put', '0100000000', '12: synod does not support compressed messages'],
    ['Put', '00ffffffff', '8: grpc: received message larger than max'],
    ['/etcdserverpb.Auth/UserAdd', '0000000000', '12: synod does not support users and roles'],
    ['/etcdserverpb.KV/Other', '0000000000', '12: synod does not implement /etcdserverpb.KV/Other'],
  ];
  for (const [name, hex, message] of malformed)
    await expect(call(name, [Buffer.from(hex, 'hex')])).rejects.toThrow(message);

  const post = async (text: string, headers = {}, encoding: 'utf8' | 'utf16le' = 'utf8') => {
    const body = Uint8Array.from(Buffer.from(text, encoding));
    const response = await fetch(`${etcd}/v3/kv/range`, { method: 'POST', body, headers });
    return `${response.status} ${await response.text()}`;
  };
  const body = '{\r\n\t"key": "YQ==", "note": "}\\"}"\r\n}\r\n';
  expect(await post(`\uFEFF${body}`)).toMatch(/^200 .*"count":"1"/);
  expect(await post(`\uFEFF${body}`, {}, 'utf16le')).toMatch(/^400 .*UTF-16/);
  expect(await post('{"key": "a b"}')).toMatch(/^400 .*key must be base64/);
  expect(await post('{"key": ')).toMatch(/^400 .*failed to decode/);
  expect(await post(body, { origin: 'https://elsewhere.example' })).toMatch(/^403 .*web pages/);
  // The reference lists these as differences from etcd.
  expect(await post('{"key": "eHh4\\neHh4"}')).toMatch(/^400 .*key must be base64/);
  expect((await fetch(`${etcd}//v3/kv/range`, { method: 'POST', body })).status).toBe(404);
});

it('reports an address or option that it cannot use', async () => {
  const { start, etcd = '' } = await singleMember();
  await expect(start('a1', { etcd: new URL(etcd).host })).rejects.toThrow('already in use');
  await expect(start('a1', { etcd })).rejects.toThrow('expected HOST:PORT');
  await expect(start('a1', { etcdProgress: 0 })).rejects.toThrow('etcdProgress must be');
});
