// The settings files of a deployment: synod.json for a store, and the cluster file of `synod node`.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { importPackage, withScratch } from './clone.js';

/** Settings files that a release accepted, and what it read from them. */
export interface SettingsSample {
  readonly files: { readonly store: object; readonly clusters: readonly object[] };
  readonly settings: { readonly store: object; readonly clusters: readonly object[] };
}

const tls = { ca: 'ca.pem', cert: '{id}.pem', key: '{id}.key' };

const requiredFields = { cluster: 'shop', members: { a1: '127.0.0.1:7501' }, data: 'data/{id}' };

/** Add each new field of synod.json here. */
const optionalFields = {
  tls,
  listen: '127.0.0.1:7501',
  http: '127.0.0.1:7601',
  etcd: '127.0.0.1:2379',
  etcdProgress: 5,
  maxConnections: 1000,
  maxWatches: 1000,
  maxRangeMemoryBytes: 2 ** 27,
  trace: 'traces/{id}',
  traceMaxBytes: 2 ** 27,
  quotaBytes: 2 ** 29,
  historyBytes: 2 ** 27,
  historyRetentionSeconds: 300,
  autoCompaction: true,
  maxRequestBytes: 2 ** 21,
  maxTxnOps: 256,
  heartbeatIntervalMs: 100,
  electionTimeoutMs: 1000,
};

const address = '127.0.0.1:7341';
const cluster = {
  cluster: 'senate',
  nodes: [{ id: 'n1', address, listen: address, roles: ['acceptor', 'proposer', 'learner'] }],
  timing: { retry: 100, tries: 3, backoff: { least: 10, most: 100 } },
  tls,
};

const clusterVariants = [
  { quorums: { type: 'majority' }, learning: { type: 'all' } },
  { quorums: { type: 'weighted', weights: { n1: 1 } }, learning: { type: 'distinguished', learner: 'n1' } },
  { quorums: { type: 'grid', rows: [['n1']] }, learning: { type: 'set', learners: ['n1'] } },
  { quorums: { type: 'explicit', quorums: [['n1']] } },
];

export async function writeSettingsSample(root: string): Promise<SettingsSample> {
  const files = {
    store: { ...requiredFields, ...optionalFields },
    clusters: clusterVariants.map((variant) => ({ ...cluster, ...variant })),
  };
  return { files, settings: await readSettings(root, files) };
}

export function readSettings(
  root: string,
  files: SettingsSample['files'],
): Promise<SettingsSample['settings']> {
  return withScratch(async ({ dir }) => {
    const { readServerConfiguration } = await importPackage(root, 'services');
    const { parseConfiguration } = await importPackage(root, 'runtime');
    const storeFile = join(dir, 'synod.json');
    writeFileSync(storeFile, JSON.stringify(files.store));
    const store = readServerConfiguration(storeFile);
    const clusters = files.clusters.map((file) =>
      parseConfiguration(JSON.stringify(file), join(dir, 'cluster.json')),
    );
    // Paths are resolved against the directory, which differs in each run.
    return JSON.parse(JSON.stringify({ store, clusters }).replaceAll(dir, 'DIR'));
  });
}
