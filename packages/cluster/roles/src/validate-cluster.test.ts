import { describe, expect, it } from 'vitest';
import { type Cluster, clusterOf, defaultTiming } from './cluster.js';
import type { Quorums } from './quorums.js';
import { validateCluster } from './validate-cluster.js';

const threeAcceptors = ['a', 'b', 'c'];

describe('a configuration is valid', () => {
  it.each<[string, Partial<Cluster>]>([
    ['by default', {}],
    ['with a distinguished learner', { learning: { type: 'distinguished', learner: 'b' } }],
    ['with a set of learners', { learning: { type: 'set', learners: ['a', 'c'] } }],
    ['with weights', { quorums: { type: 'weighted', weights: { a: 0, b: 1, c: 2 } } }],
    ['with a grid', { quorums: { type: 'grid', rows: [['a'], ['b'], ['c']] } }],
    ['with one proposer', { proposers: ['p'], learners: ['p'] }],
  ])('%s', (_, options) => {
    expect(validateCluster(clusterOf(threeAcceptors, options))).toEqual([]);
  });
});

describe('an invalid configuration is reported', () => {
  it.each<[string, Partial<Cluster>]>([
    ['there are no proposers.', { proposers: [] }],
    ['there are no learners.', { proposers: ['a'], learners: [] }],
    ['b is listed twice in proposers.', { proposers: ['a', 'b', 'b'] }],
    ['a is listed twice in acceptors.', { acceptors: ['a', 'a', 'b', 'c'] }],
    ['proposer p must also be a learner, so that it stops once a value is chosen.', { proposers: ['p'] }],
    [
      'l is configured to receive votes, but is not a learner.',
      { learning: { type: 'distinguished', learner: 'l' } },
    ],
    [
      'l is configured to receive votes, but is not a learner.',
      { learning: { type: 'set', learners: ['a', 'l'] } },
    ],
    ['no learner is configured to receive votes.', { learning: { type: 'set', learners: [] } }],
    [
      'at most 16 acceptors are supported, because a trace header lists every quorum.',
      { acceptors: Array.from({ length: 17 }, (_, i) => `a${i}`) },
    ],
    ['timing: retry must be a positive number.', { timing: { ...defaultTiming, retry: Number.NaN } }],
    ['timing: tries must be a positive number.', { timing: { ...defaultTiming, tries: 0 } }],
    [
      'timing: least must be a positive number.',
      { timing: { ...defaultTiming, backoff: { least: 0, most: 5 } } },
    ],
    [
      'timing: the maximum backoff is less than the minimum.',
      { timing: { ...defaultTiming, backoff: { least: 10, most: 5 } } },
    ],
  ])('%s', (message, options) => {
    expect(validateCluster(clusterOf(threeAcceptors, options))).toContain(message);
  });

  it.each<[string, Quorums]>([
    ['d has a weight, but is not an acceptor.', { type: 'weighted', weights: { a: 1, b: 1, c: 1, d: 1 } }],
    ['the weight of c must be a non-negative integer.', { type: 'weighted', weights: { a: 1, b: 1 } }],
    ['the weight of b must be a non-negative integer.', { type: 'weighted', weights: { a: 1, b: -1, c: 1 } }],
    // In floating point, 0.1 + 0.2 is more than 0.3.
    [
      'the weight of a must be a non-negative integer.',
      { type: 'weighted', weights: { a: 0.1, b: 0.2, c: 0.3 } },
    ],
    ['the sum of the weights is too large.', { type: 'weighted', weights: { a: 2 ** 52, b: 1, c: 1 } }],
    [
      'at least one acceptor must have a positive weight.',
      { type: 'weighted', weights: { a: 0, b: 0, c: 0 } },
    ],
    ['all grid rows must have the same length.', { type: 'grid', rows: [['a', 'b'], ['c']] }],
    ['d is in the grid, but is not an acceptor.', { type: 'grid', rows: [['a', 'b', 'c', 'd']] }],
    ['c must appear in the grid exactly once.', { type: 'grid', rows: [['a', 'b']] }],
    [
      'a must appear in the grid exactly once.',
      {
        type: 'grid',
        rows: [
          ['a', 'b'],
          ['c', 'a'],
        ],
      },
    ],
    ['a must appear in the grid exactly once.', { type: 'grid', rows: [] }],
    ['there are no quorums.', { type: 'explicit', quorums: [] }],
    ['d is in a quorum, but is not an acceptor.', { type: 'explicit', quorums: [['a', 'd']] }],
    [
      'quorums {a, b} and {c} do not intersect, so they could choose different values.',
      { type: 'explicit', quorums: [['a', 'b'], ['b', 'c'], ['c']] },
    ],
    [
      'quorums {} and {} do not intersect, so they could choose different values.',
      { type: 'explicit', quorums: [[]] },
    ],
  ])('%s', (message, quorums) => {
    expect(validateCluster(clusterOf(threeAcceptors, { quorums }))).toEqual([message]);
  });

  it('for an empty cluster', () => {
    expect(validateCluster(clusterOf([]))).toEqual([
      'there are no acceptors.',
      'there are no proposers.',
      'there are no learners.',
    ]);
  });
});
