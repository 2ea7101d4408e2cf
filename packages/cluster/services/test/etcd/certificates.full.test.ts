// Follows "Certificate rotation" in docs/store/operations.md, and the lockout in SECURITY.md.
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect as connectSecurely } from 'node:tls';
import type { TlsFiles } from '@synod/runtime';
import { reloadCertificates } from '@synod/runtime/internal';
import { connectStore, getMemberStatuses, importEtcd, type StoreClient } from '@synod/services';
import { freeAddress, settled, temporaryDir } from '@synod/testing';
import { expect, onTestFinished, test } from 'vitest';
import { type Authority, authority } from '../../../runtime/test/certificates.js';
import { frameMessage } from '../../src/etcd/wire/grpc.js';
import { http1Post, openSession, startCall, statusOf, untilClosed } from './raw-clients.js';
import { eventually, servedMembers } from './served-members.js';

const key = Buffer.from('k');
const reload = (): void => reloadCertificates(() => {});
const contentsOf = (files: TlsFiles) => ({
  ca: readFileSync(files.ca),
  cert: readFileSync(files.cert),
  key: readFileSync(files.key),
});

/** The certificate files of one member or client. */
function machine(name: string, issuer: Authority, ...trusted: readonly Authority[]) {
  const dir = temporaryDir();
  const tls = { ca: join(dir, 'ca.pem'), cert: join(dir, 'own.pem'), key: join(dir, 'own.key') };
  const trust = (...all: readonly Authority[]): void =>
    writeFileSync(tls.ca, Buffer.concat(all.map((ca) => readFileSync(ca.files(name).ca))));
  const renew = (ca: Authority): void => {
    for (const file of ['cert', 'key'] as const) copyFileSync(ca.files(name)[file], tls[file]);
  };
  trust(issuer, ...trusted);
  renew(issuer);
  return { name, tls, trust, renew };
}

async function startCluster(machines: readonly ReturnType<typeof machine>[]) {
  const { members, start } = await servedMembers();
  for (const { name } of machines) members[name] = await freeAddress();
  const events: string[] = [];
  const served = await Promise.all(
    machines.map(({ name, tls }) =>
      start(name, { tls, electionTimeoutMs: 3000 }, ({ event, fields }) => {
        events.push(`${name} ${event} ${fields['node'] ?? ''}`.trim());
      }),
    ),
  );
  const leader = await settled(served);
  const connect = async (tls: TlsFiles): Promise<StoreClient> => {
    const client = await connectStore(Object.values(members), { tls, timeout: 120_000, ttl: 120_000 });
    onTestFinished(() => client.close());
    return client;
  };
  return { members, served, leader, events, connect };
}

/** The values that a native watch has received so far, and the error that ended it. */
function watchValues(client: StoreClient): readonly string[] {
  const values: string[] = [];
  const collect = async (): Promise<void> => {
    for await (const { events } of client.watch('k', { revision: 1 }))
      values.push(...events.map(({ kv }) => String(kv.value)));
  };
  collect().catch((error: { readonly code: string }) => values.push(error.code));
  return values;
}

async function watchThroughEtcd(url: string, tls: TlsFiles) {
  const session = openSession(url, contentsOf(tls));
  const call = startCall(session, 'Watch', frameMessage('WatchRequest', { create_request: { key } }));
  let received = '';
  await once(
    call.stream.on('data', (bytes) => (received += String(bytes))),
    'data',
  );
  return { session, status: call.status, received: () => received };
}

const authorities = () => [authority(temporaryDir()), authority(temporaryDir())] as const;

test.each(['a reload', 'the next connection'])(
  'after the CA is replaced, %s ends the connections and watches of its clients on every port',
  async (trigger) => {
    const [oldCa, newCa] = authorities();
    const a1 = machine('a1', oldCa, newCa);
    const { members, leader, connect, events } = await startCluster([a1]);
    const url = leader.etcd ?? '';
    const [banned, allowed] = [machine('client', oldCa, newCa).tls, machine('client', newCa, oldCa).tls];
    const native = await connect(banned);
    const values = watchValues(native);
    const [grpc, allowedGrpc] = [await watchThroughEtcd(url, banned), await watchThroughEtcd(url, allowed)];
    const gateway = connectSecurely({ host: '127.0.0.1', port: +new URL(url).port, ...contentsOf(banned) });
    gateway.on('error', () => {}).write(http1Post('watch', { create_request: { key: btoa('k') } }));
    await once(gateway, 'data');
    const gatewayClosed = untilClosed(gateway);
    await leader.execute({ type: 'put', key, value: Buffer.from('before') });
    await eventually(async () => expect(values).toEqual(['before']));

    a1.renew(newCa);
    a1.trust(newCa);
    if (trigger === 'a reload') reload();
    else await getMemberStatuses(Object.values(members), { tls: allowed, timeout: 120_000 });
    expect(events).toContain('a1 connections-closed');
    await leader.execute({ type: 'put', key, value: Buffer.from('secret') });
    native.put('k', 'banned').catch(() => {});
    await eventually(async () => expect(events).toContain('a1 refused'));
    expect(await grpc.status).toMatch(/^reset/);
    expect(await gatewayClosed).not.toContain(btoa('secret'));
    await eventually(async () => expect(allowedGrpc.received()).toContain('secret'));
    expect(`${grpc.received()} ${values.join()}`).not.toContain('secret');
    expect(String((await (await connect(allowed)).get('k'))?.value)).toBe('secret');
    await expect(connect(banned)).rejects.toMatchObject({ code: 'certificate' });
  },
);

test('a member closes its connections from and to a peer that it no longer trusts', async () => {
  const [oldCa, newCa] = authorities();
  const machines = [machine('a1', newCa, oldCa), machine('a2', newCa, oldCa), machine('a3', oldCa, newCa)];
  const { events } = await startCluster(machines);
  const connections = () => new Set(events.filter((event) => event.includes(' connected ')));
  await eventually(async () => expect(connections().size).toBe(6));
  events.length = 0;
  machines[0]?.trust(newCa);
  reload();
  const disconnected = () => events.filter((event) => event.includes('disconnected')).sort();
  await eventually(async () => expect(disconnected()).toEqual(['a1 disconnected a3', 'a3 disconnected a1']));
});

test('the rotation with both CAs interrupts no write, watch, lock or leader', async () => {
  const [oldCa, newCa] = authorities();
  const [client, ...machines] = ['client', 'a1', 'a2', 'a3'].map((name) => machine(name, oldCa));
  if (client === undefined) return;
  const { served, leader, connect, events } = await startCluster(machines);
  const { ballot } = leader.status();
  const native = await connect(client.tls);
  const values = watchValues(native);
  const lock = await native.lock('lock', { ttl: 120_000 });
  const written: string[] = [];
  /** Changes one machine at a time, each during a write and a read. */
  const everywhere = async (change: (each: typeof client) => void): Promise<void> => {
    for (const each of [client, ...machines]) {
      written.push(`value ${written.length};`);
      const requests = Promise.all([native.put('k', written.at(-1) ?? ''), native.get('k')]);
      change(each);
      reload();
      await requests;
    }
  };
  const early = await watchThroughEtcd(leader.etcd ?? '', client.tls);

  await everywhere((each) => each.trust(oldCa, newCa));
  await everywhere((each) => each.renew(newCa));
  await eventually(async () => expect(early.received()).toContain(written.at(-1)));
  expect(events.filter((event) => /disconnected|connections-closed/.test(event))).toEqual([]);
  const reconnected = await watchThroughEtcd(leader.etcd ?? '', client.tls);
  await everywhere((each) => each.trust(newCa));

  await eventually(async () => expect(values).toEqual(written));
  await eventually(async () => expect(reconnected.received()).toContain(written.at(-1)));
  expect(await statusOf(reconnected.session, 'Put', { key })).toBe('0');
  expect(lock.lost.aborted).toBe(false);
  expect((await settled(served)).status().ballot).toBe(ballot);
});

test('a member refuses a CA file with only an intermediate CA, which an import accepts', async () => {
  const root = authority(temporaryDir());
  mkdirSync(join(root.dir, 'issuing'));
  root.run(`echo 'basicConstraints=critical,CA:TRUE' > issuing.ext
    openssl req -new -key a3.key -subj /CN=issuing |
      openssl x509 -req -CA ca.pem -CAkey ca.key -days 30 -out issuing/ca.pem -extfile issuing.ext
    cp a3.key issuing/ca.key
    cd issuing
    issue a1 serverAuth,clientAuth DNS:a1,IP:127.0.0.1
    issue client clientAuth DNS:client`);
  const issuing = { ...root, files: (name: string) => root.files(`issuing/${name}`) };
  const ca = join(root.dir, 'issuing/ca.pem');
  const a1 = machine('a1', issuing);
  copyFileSync(ca, a1.tls.ca);
  await expect(startCluster([a1])).rejects.toThrow('lacks the self-signed root');

  writeFileSync(a1.tls.ca, Buffer.concat([readFileSync(ca), readFileSync(root.files('a1').ca)]));
  const { leader, connect } = await startCluster([a1]);
  await (await connect({ ...issuing.files('client'), ca: a1.tls.ca })).put('greeting', 'hello');
  const target = { id: 'b1', cluster: 'test', address: await freeAddress(), data: temporaryDir() };
  const tls = { ...issuing.files('client'), ca };
  expect(await importEtcd(leader.etcd ?? '', { ...target, tls })).toMatchObject({ keys: 1 });
});
