import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { EtcdImport } from '@synod/services';
import { makeCertificates } from '../cluster/certificates.js';
import { ApiServer, collect, configMaps, events, leasedEvent, secrets } from './api-server.js';
import type { Harness, Output } from './harness.js';
import { allKeys, base64, gateway, largePrefix, SynodCluster, startEtcd } from './stores.js';

/** Imports from a real etcd: under load, and with TLS and authentication. */
export async function testEtcdImport(harness: Harness): Promise<void> {
  const { url, tlsUrl } = await startEtcd(harness, makeCertificates(harness.dir));
  await fill(url);
  await harness.step('import under load', async () => {
    const cluster = await SynodCluster.configure(harness, 'loaded');
    const done = new AbortController();
    const importRun = cluster.importFrom(url).finally(() => done.abort());
    for (let i = 0; !done.signal.aborted; i += 1)
      await gateway(url, 'kv/put', { key: base64(`small/${(i * 7919) % 20_000}`), value: base64(String(i)) });
    const imported = resultOf(await importRun);
    assert(imported.missedRevisions > 0, 'no write was concurrent with the import');
    await cluster.startAll(true);
    const summary = await compareStores(url, cluster, imported);
    await cluster.stopAll();
    return `${summary}; ${imported.missedRevisions} revisions reported as missed by the import`;
  });
  await harness.step('TLS and authentication', async () => {
    const cluster = await SynodCluster.configure(harness, 'secured');
    const { length } = await allKeys(url);
    await gateway(url, 'auth/user/add', { name: 'root', password: 'secret' });
    await gateway(url, 'auth/role/add', { name: 'root' });
    await gateway(url, 'auth/user/grant', { user: 'root', role: 'root' });
    await gateway(url, 'auth/enable');
    const tls = ['ca', 'cert', 'key'].map((name) => `--tls-${name}=${join(harness.dir, `${name}.pem`)}`);
    const rejected = [
      [tls.slice(1), 'secret', /certificate/],
      [tls.slice(0, 1), 'secret', /cannot read from/],
      [tls, 'wrong', /authentication failed/],
    ] as const;
    const run = (options: readonly string[], password: string): Promise<Output> =>
      cluster.importFrom(tlsUrl, [...options, '--user=root'], { ETCDCTL_PASSWORD: password });
    for (const [options, password, reason] of rejected) {
      const { status, stderr } = await run(options, password);
      assert.equal(status, 2);
      assert.match(stderr, reason);
    }
    assert.equal(resultOf(await run(tls, 'secret')).keys, length);
    return 'imported with the right credentials, and rejected without the CA, the certificate or the password';
  });
}

function put(key: string, value: string, lease = '0'): object {
  return { key: base64(key), value: base64(value), lease };
}

/** Writes small, large, binary, leased, overwritten and deleted keys. */
async function fill(url: string): Promise<void> {
  for (let start = 0; start < 20_000; start += 125) {
    const success = Array.from({ length: 125 }, (_, i) => ({
      request_put: put(`small/${start + i}`, 'x'.repeat(i)),
    }));
    await gateway(url, 'kv/txn', { success });
  }
  for (let i = 0; i < 20; i += 1)
    await gateway(url, 'kv/put', put(`${largePrefix}${i}`, String(i % 10).repeat(1_000_000)));
  for (const key of ['\0', '\xff\xff', 'small/1\0', 'small/1', 'small/1'])
    await gateway(url, 'kv/put', put(key, '\0\xff'));
  for (const [i, ID] of ['1', '9223372036854775807', '-5'].entries()) {
    await gateway(url, 'lease/grant', { ID, TTL: 3600 + i });
    await gateway(url, 'kv/put', put(`leased/${ID}`, '', ID));
  }
  await gateway(url, 'kv/deleterange', { key: base64('small/2') });
}

function resultOf({ status, stdout, stderr }: Output): EtcdImport {
  assert.equal(status, 0, stderr);
  return JSON.parse(stdout) as EtcdImport;
}

/** Compares each member with etcd as it was at the revision of the import. */
async function compareStores(
  etcd: string,
  cluster: SynodCluster,
  { sourceRevision }: EtcdImport,
): Promise<string> {
  const expected = await allKeys(etcd, sourceRevision);
  const leases = new Set(expected.flatMap(({ lease }) => lease ?? []));
  assert(leases.size > 0, 'no key has a lease');
  const latest = Number((await gateway(etcd, 'maintenance/status')).header.revision);
  for (const url of cluster.urls) {
    const actual = await allKeys(url);
    assert.equal(actual.length, expected.length);
    for (const [i, kv] of actual.entries()) assert.deepEqual(kv, expected[i]);
    for (const ID of leases) {
      const [synodLease, etcdLease] = await Promise.all(
        [url, etcd].map((store) => gateway(store, 'lease/timetolive', { ID })),
      );
      assert.equal(synodLease?.grantedTTL, etcdLease?.grantedTTL ?? 'a TTL');
    }
    assert(Number((await gateway(url, 'maintenance/status')).header.revision) > latest);
    await assert.rejects(allKeys(url, latest), /compacted/);
  }
  return `three members have etcd's ${expected.length} keys and ${leases.size} leases`;
}

/** Moves the data of `kube-apiserver` from etcd to Synod, as docs/store/etcd.md describes. */
export async function testKubernetesMigration(harness: Harness): Promise<void> {
  const certificates = makeCertificates(harness.dir);
  const { url } = await startEtcd(harness, certificates);
  const cluster = await SynodCluster.configure(harness, 'migrated');
  const api = new ApiServer(harness, certificates);
  await api.start([url]);
  const created = await Promise.all(
    [configMaps, secrets].map(async (collection) => ({
      collection,
      object: await api.expect(201, 'POST', collection, { metadata: { name: 'a' }, data: { key: 'b25l' } }),
    })),
  );
  const event = await api.expect(201, 'POST', events, leasedEvent);
  await api.stop();
  await harness.step('import', async () => {
    const imported = resultOf(await cluster.importFrom(url));
    await cluster.startAll(true);
    return compareStores(url, cluster, imported);
  });
  await harness.stop('etcd');
  await harness.step('kube-apiserver on the imported data', async () => {
    await api.start(cluster.urls);
    assert.deepEqual(await api.expect(200, 'GET', `${events}/leased`), event);
    for (const { collection, object } of created) {
      assert.deepEqual(await api.expect(200, 'GET', `${collection}/a`), object);
      const [first] = await collect(api.watch(collection, object.metadata.resourceVersion), () => true);
      assert.equal(first?.object.code, 410);
      const { resourceVersion } = (await api.expect(200, 'GET', collection)).metadata;
      const updated = await api.expect(200, 'PUT', `${collection}/a`, { ...object, data: { key: 'dHdv' } });
      const received = await collect(api.watch(collection, resourceVersion), () => true);
      assert.deepEqual(received, [{ type: 'MODIFIED', object: updated }]);
    }
    return 'objects are unchanged, old watches get 410 Gone, and updates and new watches work';
  });
  await api.stop();
  await harness.step('trace validation', () => cluster.stopAndValidate());
}
