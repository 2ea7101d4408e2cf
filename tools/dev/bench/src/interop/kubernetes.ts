import assert from 'node:assert/strict';
import { makeCertificates } from '../cluster/certificates.js';
import {
  ApiServer,
  collect,
  configMaps,
  events,
  leasedEvent,
  type Resource,
  secrets,
  type WatchEvent,
} from './api-server.js';
import type { Harness } from './harness.js';
import { SynodCluster } from './stores.js';

/** Runs `kube-apiserver` against a three-member Synod cluster, and then validates the members' traces. */
export async function testKubernetes(harness: Harness): Promise<void> {
  const cluster = await SynodCluster.configure(harness, 'kubernetes');
  const api = new ApiServer(harness, makeCertificates(harness.dir));
  await harness.step('start', async () => {
    await cluster.startAll();
    // The compaction interval is much longer than a failover, so that watches never resume at a compacted revision.
    await api.start(cluster.urls, '--event-ttl=5s', '--etcd-compaction-interval=30s');
    return 'kube-apiserver is ready, backed by three members';
  });
  const { resourceVersion: firstVersion } = (await api.expect(200, 'GET', configMaps)).metadata;
  await harness.step('objects and watches', () => checkObjects(api, configMaps));
  await harness.step('objects and watches, through the watch cache', () => checkObjects(api, secrets));
  await harness.step('pagination', () => checkPagination(api));
  await harness.step('leader kill', () => checkLeaderKill(harness, api, cluster));
  await harness.step('leases', async () => {
    await api.expect(201, 'POST', events, leasedEvent);
    await harness.eventually(() => api.expect(404, 'GET', `${events}/leased`));
    return 'an Event expired with its lease';
  });
  await harness.step('compaction', async () => {
    const oldList = `${configMaps}?resourceVersion=${firstVersion}&resourceVersionMatch=Exact`;
    await harness.eventually(() => api.expect(410, 'GET', oldList));
    const [event] = await collect(api.watch(configMaps, firstVersion), () => true);
    assert.equal(event?.object.code, 410);
    return 'a list and a watch at a compacted resource version got 410 Gone';
  });
  await api.stop();
  await harness.step('trace validation', () => cluster.stopAndValidate());
}

const nameOf = ({ metadata }: Resource): string => metadata.name;
const versionOf = ({ metadata }: Resource): number => Number(metadata.resourceVersion);
const describe = ({ type, object }: WatchEvent): string =>
  `${type} ${nameOf(object)} ${object.metadata.resourceVersion}`;

async function checkObjects(api: ApiServer, collection: string): Promise<string> {
  const path = `${collection}/a`;
  const original = { metadata: { name: 'a' }, data: { key: 'b25l' } };
  const { resourceVersion } = (await api.expect(200, 'GET', collection)).metadata;
  const created = await api.expect(201, 'POST', collection, original);
  await api.expect(409, 'POST', collection, original);
  const updated = await api.expect(200, 'PUT', path, { ...created, data: { key: 'dHdv' } });
  await api.expect(409, 'PUT', path, { ...created, data: { key: 'b2xk' } });
  assert.deepEqual(await api.expect(200, 'GET', path), updated);
  await api.expect(200, 'DELETE', path);
  await api.expect(404, 'GET', path);
  const received = await collect(api.watch(collection, resourceVersion), ({ type }) => type === 'DELETED');
  assert.deepEqual(received.slice(0, -1), [
    { type: 'ADDED', object: created },
    { type: 'MODIFIED', object: updated },
  ]);
  assert.deepEqual(received.at(-1)?.object.data, updated.data);
  return 'create, update and delete produced three watch events, and conflicting writes were rejected';
}

async function checkPagination(api: ApiServer): Promise<string> {
  const names = Array.from({ length: 100 }, (_, i) => `page-${100 + i}`);
  await Promise.all(names.map((name) => api.expect(201, 'POST', configMaps, { metadata: { name } })));
  let page = await api.expect(200, 'GET', `${configMaps}?limit=30`);
  // Later pages must not reflect these changes.
  await api.expect(200, 'DELETE', `${configMaps}/page-190`);
  await api.expect(201, 'POST', configMaps, { metadata: { name: 'page-999' } });
  const pages = [page];
  while (page.metadata.continue !== undefined) {
    page = await api.expect(200, 'GET', `${configMaps}?limit=30&continue=${page.metadata.continue}`);
    pages.push(page);
  }
  assert.deepEqual(
    pages.flatMap(({ items = [] }) => items.map(nameOf)),
    names,
  );
  assert.equal(pages.length, 4);
  return '100 objects in 4 pages, unaffected by concurrent changes';
}

const writerCount = 4;
const writesPerPhase = 50;

/** Kills the leader under load. No acknowledged write may be lost, and each watch must see every object once, in order. */
async function checkLeaderKill(harness: Harness, api: ApiServer, cluster: SynodCluster): Promise<string> {
  const loads = await Promise.all(
    [configMaps, secrets].map((collection) => startLoad(harness, api, collection)),
  );
  const waitForWrites = async (): Promise<void> => {
    for (const { acknowledged } of loads) {
      const target = acknowledged.length + writesPerPhase;
      await harness.eventually(async () => assert(acknowledged.length >= target, 'writes make no progress'));
    }
  };
  try {
    await waitForWrites();
    const leader = await cluster.leader();
    await harness.stop(leader);
    await waitForWrites();
    cluster.start(leader);
    await cluster.waitUntilReady();
    await waitForWrites();
  } finally {
    for (const load of loads) load.stop();
  }
  for (const load of loads) await load.verify();
  const total = loads.reduce((sum, { acknowledged }) => sum + acknowledged.length, 0);
  return `none of ${total} acknowledged writes was lost, and the watches saw each once, in order`;
}

interface Load {
  readonly acknowledged: readonly Resource[];
  stop(): void;
  verify(): Promise<void>;
}

/** Starts concurrent writers that create objects in a collection, and a watch on that collection. */
async function startLoad(harness: Harness, api: ApiServer, collection: string): Promise<Load> {
  const { resourceVersion } = (await api.expect(200, 'GET', collection)).metadata;
  const watched = collect(
    api.watch(collection, resourceVersion),
    ({ object }) => nameOf(object) === 'load-end',
  );
  // Avoid an unhandled rejection: `verify` awaits this promise and reports any failure.
  watched.catch(() => {});
  const acknowledged: Resource[] = [];
  const stopController = new AbortController();
  let count = 0;
  const write = async (): Promise<void> => {
    while (!stopController.signal.aborted) {
      // A write that fails during the failover may or may not have been applied.
      const object = { metadata: { name: `load-${count++}` } };
      const created = await api.expect(201, 'POST', collection, object).catch(() => undefined);
      if (created !== undefined) acknowledged.push(created);
    }
  };
  const writers = Promise.all(Array.from({ length: writerCount }, write));
  return {
    acknowledged,
    stop: () => stopController.abort(),
    async verify() {
      await writers;
      await api.expect(201, 'POST', collection, { metadata: { name: 'load-end' } });
      const received = await watched;
      const { items = [] } = await harness.eventually(() => api.expect(200, 'GET', collection));
      const stored = items
        .filter((item) => nameOf(item).startsWith('load-'))
        .toSorted((a, b) => versionOf(a) - versionOf(b));
      const added = (object: Resource): string => describe({ type: 'ADDED', object });
      const expected = stored.map(added);
      const present = new Set(expected);
      assert.deepEqual(
        acknowledged.map(added).filter((event) => !present.has(event)),
        [],
      );
      assert.deepEqual(
        received.map(describe),
        expected.slice(0, stored.findIndex((item) => nameOf(item) === 'load-end') + 1),
      );
    },
  };
}
