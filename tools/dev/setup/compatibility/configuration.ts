// The fields of the two configuration files: synod.json for a store, and the cluster file of `synod node`.
import { join } from 'node:path';
import { importPackage } from './clone.js';
import { fieldsOf } from './json-fields.js';
import { type Names, sortedSet } from './releases.js';

const cluster = {
  cluster: 'senate',
  nodes: [
    {
      id: 'n1',
      address: '127.0.0.1:7341',
      listen: '127.0.0.1:7341',
      roles: ['acceptor', 'proposer', 'learner'],
    },
  ],
  timing: { retry: 100, tries: 3, backoff: { least: 10, most: 100 } },
  tls: { ca: 'ca.pem', cert: '{id}.pem', key: '{id}.key' },
};

const variants = [
  { quorums: { type: 'majority' }, learning: { type: 'all' } },
  { quorums: { type: 'weighted', weights: { n1: 1 } }, learning: { type: 'distinguished', learner: 'n1' } },
  { quorums: { type: 'grid', rows: [['n1']] }, learning: { type: 'set', learners: ['n1'] } },
  { quorums: { type: 'explicit', quorums: [['n1']] } },
];

/** Parses files that use every field, and returns the fields of the results. The parsers reject unknown fields. */
export async function readConfigurationFields(root: string): Promise<Names> {
  const { readServerConfiguration } = await importPackage(root, 'services');
  const { parseConfiguration } = await importPackage(root, 'runtime');
  const clusters = variants.map((variant) =>
    parseConfiguration(JSON.stringify({ ...cluster, ...variant }), 'cluster.json'),
  );
  return {
    'synod.json': sortedSet(
      fieldsOf(readServerConfiguration(join(import.meta.dirname, 'inputs/synod.json'))),
    ),
    'cluster.json': sortedSet(clusters.flatMap((parsed) => fieldsOf(JSON.parse(JSON.stringify(parsed))))),
  };
}
