// @module-tag tlc
import { findTlc } from '@synod/tlc';
import { describe, expect, it } from 'vitest';
import { selfcheck } from './selfcheck.js';

const hasTlc = await findTlc({ offline: true }).then(
  () => true,
  () => false,
);

describe('with disjoint quorums', () => {
  it('the explorer finds two chosen values after exactly eight steps', {
    timeout: 60_000,
  }, async () => {
    const { status, stdout } = await selfcheck(['disagreement', '--no-tlc']);
    expect(status).toBe(0);
    expect(stdout).toMatch(/^Synod found two chosen values after 8 steps:/);
    expect(stdout).toMatch(/8\. Phase2b\(a\d\)/);
    expect(stdout).toMatch(/type \|-> "2b", val \|-> v1\]/);
    expect(stdout).toMatch(/type \|-> "2b", val \|-> v2\]/);
  });

  it.skipIf(!hasTlc)('TLC finds a counterexample of the same length', async () => {
    const { status, stdout } = await selfcheck(['disagreement']);
    expect(status).toBe(0);
    expect(stdout).toMatch(/TLC found two chosen values after 8 steps:/);
    expect(stdout).toMatch(/the two counterexamples have the same length\n$/);
  });
});
