import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { clusterOf } from '../cluster.js';
import { node } from '../node.js';
import type { StoredEntry } from './records.js';
import { compactEntries } from './rewrite.js';

const entry: fc.Arbitrary<StoredEntry> = fc.record({
  instance: fc.constantFrom('one', 'two'),
  record: fc.oneof(
    fc.record({ type: fc.constant('promise' as const), bal: fc.nat(9) }),
    fc.record({ type: fc.constant('vote' as const), bal: fc.nat(9), val: fc.constantFrom('A', 'K') }),
    fc.record({ type: fc.constant('ballot' as const), bal: fc.nat(9) }),
  ),
});

test('a compacted WAL restores the same state', async () => {
  const role = node('a', clusterOf(['a', 'b', 'c']));
  const state = (entries: readonly StoredEntry[], instanceName: string): unknown =>
    entries
      .filter(({ instance }) => instance === instanceName)
      .reduce((before, { record }) => role.restore(before, record), role.initial);
  await fc.assert(
    fc.property(fc.array(entry, { maxLength: 60 }).map(monotonic), (entries) => {
      const compacted = compactEntries(entries);
      for (const instance of ['one', 'two']) {
        expect(state(compacted, instance)).toEqual(state(entries, instance));
        expect(compacted.filter((entry) => entry.instance === instance).length).toBeLessThanOrEqual(3);
      }
      expect(compactEntries(compacted)).toEqual(compacted);
    }),
  );
});

/** Drops the entries that no role would write, because ballots only increase. */
function monotonic(entries: readonly StoredEntry[]): readonly StoredEntry[] {
  const highest = new Map<string, number>();
  return entries.filter(({ instance, record: { type, bal } }) => {
    const key = `${instance} ${type === 'ballot' ? type : 'acceptor'}`;
    const before = highest.get(key) ?? -1;
    if (bal <= before && !(type === 'vote' && bal === before)) return false;
    highest.set(key, bal);
    return true;
  });
}
