import { expect, test } from 'vitest';
import { createVersionTracker } from './versions.js';

test('new features stay disabled while a member that never reported its version may return', () => {
  const versions = createVersionTracker(['a2', 'a3'], () => {});
  versions.receive('a2', { type: 'versions', wire: 2, ledger: 2, isFull: false });
  const members = [
    { id: 'a2', isReachable: true },
    { id: 'a3', isReachable: false },
  ];
  expect(versions.commonRecordVersion(members, 1)).toBe(1);
  // Any member of a later configuration supports version 2.
  expect(versions.commonRecordVersion(members, 2)).toBe(2);
  versions.receive('a3', { type: 'versions', wire: 2, ledger: 2, isFull: false });
  for (let tick = 0; tick < 100; tick += 1) versions.tick(false);
  versions.receive('a2', { type: 'versions', wire: 2, ledger: 2, isFull: false });
  expect(versions.commonRecordVersion(members, 1)).toBe(2);
});

test('an unreachable member blocks record version 3 in any configuration, even on a follower', () => {
  const versions = createVersionTracker(['a2', 'a3'], () => {});
  versions.receive('a2', { type: 'versions', wire: 2, ledger: 3, isFull: false });
  expect([1, 2].map((configuration) => versions.commonRecordVersion([], configuration))).toEqual([1, 2]);
  versions.receive('a3', { type: 'versions', wire: 2, ledger: 3, isFull: false });
  expect(versions.commonRecordVersion([], 2)).toBe(3);
  // An unreachable member may restart on an older release, whatever it reported before.
  expect(versions.commonRecordVersion([{ id: 'a3', isReachable: false }], 2)).toBe(2);
  for (let tick = 0; tick < 100; tick += 1) versions.tick(false);
  versions.receive('a2', { type: 'versions', wire: 2, ledger: 3, isFull: false });
  expect(versions.commonRecordVersion([], 1)).toBe(2);
});
