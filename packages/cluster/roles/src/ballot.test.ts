import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nextBallot } from './ballot.js';
import { clusterOf } from './cluster.js';

const cluster = clusterOf(['a', 'b', 'c']);

describe('nextBallot', () => {
  it.each([
    ['a', -1, 0],
    ['b', -1, 1],
    ['c', -1, 2],
    ['a', 0, 3],
    ['b', 0, 1],
    ['b', 1, 4],
    ['c', 3, 5],
    ['a', 9, 12],
  ])('for %s above %i is %i', (proposer, above, ballot) => {
    expect(nextBallot(cluster, proposer, above)).toBe(ballot);
  });

  it("is the proposer's lowest ballot above the given one", async () => {
    const cases = fc.record({
      count: fc.integer({ min: 1, max: 9 }),
      offset: fc.nat(8),
      above: fc.integer({ min: -1, max: 1e9 }),
    });
    await fc.assert(
      fc.property(cases, ({ count, offset, above }) => {
        const proposers = Array.from({ length: count }, (_, i) => `p${i}`);
        const proposerIndex = offset % count;
        const ballot = nextBallot(clusterOf(proposers), `p${proposerIndex}`, above) ?? -1;
        expect(ballot % count).toBe(proposerIndex);
        expect(ballot).toBeGreaterThan(above);
        expect(ballot - count).toBeLessThanOrEqual(above);
      }),
    );
  });

  it("is undefined above the cluster's maximum ballot, and for an unknown proposer", () => {
    const bounded = { ...cluster, lastBallot: 3 };
    expect(nextBallot(bounded, 'a', 0)).toBe(3);
    expect(nextBallot(bounded, 'a', 3)).toBeUndefined();
    expect(nextBallot(cluster, 'd', -1)).toBeUndefined();
    expect(nextBallot(cluster, 'a', 2 ** 53 - 3)).toBe(2 ** 53 - 2);
    expect(nextBallot(cluster, 'a', 2 ** 53 - 2)).toBeUndefined();
  });
});
