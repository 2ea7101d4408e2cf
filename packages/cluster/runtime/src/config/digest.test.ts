import { type Cluster, clusterOf } from '@synod/roles';
import { describe, expect, it } from 'vitest';
import { clusterDigest } from './digest.js';

const cluster = clusterOf(['n1', 'n2', 'n3']);

describe('the configuration digest', () => {
  it('is stable, because nodes of different releases must agree on it', () => {
    expect(clusterDigest(cluster)).toMatchInlineSnapshot(
      `"eb9f19c807705cb596c962818734ba751a629d3617443d1f32dbbdb9d567d6c9"`,
    );
  });

  it('ignores a field added by a later release if the field has its default value', () => {
    const newerCluster = { ...cluster, lastBallot: undefined, leases: false };
    expect(clusterDigest(newerCluster as unknown as Cluster)).toBe(clusterDigest(cluster));
  });

  it.each<[string, Partial<Cluster>]>([
    ['the name', { name: 'other' }],
    ['the order of the proposers', { proposers: ['n2', 'n1', 'n3'] }],
    ['an acceptor', { acceptors: ['n1', 'n2', 'n4'] }],
    ['a learner', { learners: ['n1', 'n2'] }],
    ['the quorums', { quorums: { type: 'weighted', weights: { n1: 1, n2: 1, n3: 1 } } }],
    ['the learning mode', { learning: { type: 'distinguished', learner: 'n1' } }],
    ['the maximum ballot', { lastBallot: 4 }],
  ])('changes with %s', (_, options) => {
    expect(clusterDigest({ ...cluster, ...options })).not.toBe(clusterDigest(cluster));
  });

  it('distinguishes single-decree nodes, log members, and each log configuration', () => {
    const digests = [undefined, 1, 2].map((log) => clusterDigest(cluster, log));
    expect(new Set(digests).size).toBe(3);
  });

  it('changes with the weights or the quorum sets', () => {
    const weighted = (n3: number): Cluster => ({
      ...cluster,
      quorums: { type: 'weighted', weights: { n1: 1, n2: 1, n3 } },
    });
    expect(clusterDigest(weighted(1))).not.toBe(clusterDigest(weighted(2)));
    const explicitQuorums = (last: string): Cluster => ({
      ...cluster,
      quorums: {
        type: 'explicit',
        quorums: [
          ['n1', 'n2'],
          ['n1', last],
        ],
      },
    });
    expect(clusterDigest(explicitQuorums('n2'))).not.toBe(clusterDigest(explicitQuorums('n3')));
  });

  it('ignores the timing, and the order of fields, acceptors and learners', () => {
    const { name, ...rest } = cluster;
    const other: Cluster = {
      ...rest,
      acceptors: ['n3', 'n1', 'n2'],
      learners: ['n2', 'n3', 'n1'],
      timing: { ...cluster.timing, retry: 5 },
      name,
    };
    expect(clusterDigest(other)).toBe(clusterDigest(cluster));
  });
});
