import { expect, it } from 'vitest';
import { blockCapacity } from './index-block.js';
import { addItem, keyOf, numericField } from './items.js';
import {
  addBlocks,
  countItems,
  createKeyIndex,
  deleteItem,
  deletionRevision,
  getItem,
  type KeyIndex,
  removeItems,
  removeLeased,
  setItem,
  snapshotItems,
  visitItems,
} from './key-index.js';
import { createSlabs, snapshotBuffers } from './slabs.js';

const slabs = createSlabs();

const itemOf = (key: string, mod: number): number =>
  addItem(slabs, { key, value: '', create: 1, mod, version: 1, lease: mod % 2 }, 0, 0);

const textOf = (ref: number, buffers: readonly Buffer[] = slabs.buffers): string =>
  `${keyOf(buffers, ref)} ${numericField(buffers, ref, 'mod')}`;

const keysIn = (keyIndex: KeyIndex, from: string, to: string, isDescending: boolean): string[] => {
  const keys: string[] = [];
  visitItems(keyIndex, { from, to }, (ref) => keys.push(keyOf(slabs.buffers, ref)) > 0, isDescending);
  return keys;
};

/** Each insertion order fills and splits blocks differently. */
it.each<[string, (i: number) => number]>([
  ['in ascending order', (i) => i],
  ['in descending order', (i) => 5000 - i],
  ['in scattered order', (i) => (i * 1867) % 5000],
  ['in the middle', (i) => (i % 2 === 0 ? i : 5000 - i)],
])('keeps 1,200 items sorted when they are inserted %s', (_, keyNumberAt) => {
  const keyIndex = createKeyIndex(slabs);
  const expected = new Map<string, number>();
  const keys = Array.from({ length: 1200 }, (_, i) => String(keyNumberAt(i)).padStart(4, '0'));
  const lost: string[] = [];
  const snapshots: [readonly Uint32Array[], readonly Buffer[], string[]][] = [];
  const inOrder = (): string[] => [...expected.values()].map((ref) => textOf(ref)).sort();
  const change = (key: string, mod: number): void => {
    // Every third change is a deletion, some of them of missing keys.
    if (mod % 3 === 0) {
      deleteItem(keyIndex, key);
      expected.delete(key);
      return;
    }
    const item = itemOf(key, mod);
    setItem(keyIndex, key, item);
    expected.set(key, item);
    if (getItem(keyIndex, key) !== item) lost.push(key);
  };
  keys.forEach((key, i) => {
    change(key, 1);
    change(keys[(i * 7) % (i + 1)] as string, i);
    if (i % 500 === 499) snapshots.push([snapshotItems(keyIndex), snapshotBuffers(slabs), inOrder()]);
  });
  expect(lost).toEqual([]);
  const all = inOrder().map((text) => text.slice(0, 4));
  expect(keyIndex.size).toBe(all.length);
  for (const [from, to] of [
    ['', '~'],
    ['1000', '1000'],
    ['2000', '1000'],
    ['0100', '4100'],
    ['2499', '2501'],
  ] as const) {
    const inRange = all.filter((key) => from <= key && key < to);
    expect(countItems(keyIndex, { from, to })).toBe(inRange.length);
    expect(keysIn(keyIndex, from, to, false)).toEqual(inRange);
    expect(keysIn(keyIndex, from, to, true)).toEqual(inRange.toReversed());
  }
  // Later changes do not affect a snapshot.
  for (const [snapshot, buffers, expectedAtSnapshot] of snapshots)
    expect(snapshot.flatMap((refs) => Array.from(refs, (ref) => textOf(ref, buffers)))).toEqual(
      expectedAtSnapshot,
    );
  for (const key of all) deleteItem(keyIndex, key);
  expect([keyIndex.size, keyIndex.blocks.length]).toEqual([0, 0]);
});

it('moves a key range that spans several blocks to the tombstone index, between existing tombstones', () => {
  const [live, tombstones] = [createKeyIndex(slabs), createKeyIndex(slabs)];
  const keys = Array.from({ length: 5 * blockCapacity }, (_, i) => `k${String(i).padStart(4, '0')}`);
  const [first, last] = [keys[3] as string, keys[4 * blockCapacity] as string];
  for (const key of keys) setItem(live, key, itemOf(key, 3));
  for (const key of ['a', 'k0002!', 'k9', 'z']) setItem(tombstones, key, itemOf(key, 2), 5);
  const removed = removeItems(live, { from: first, to: last });
  addBlocks(tombstones, removed, 9);
  const moved = keys.slice(3, 4 * blockCapacity);
  expect(keysIn(live, '', '~', false)).toEqual([...keys.slice(0, 3), ...keys.slice(4 * blockCapacity)]);
  expect(keysIn(tombstones, '', '~', false)).toEqual(['a', 'k0002!', ...moved, 'k9', 'z']);
  expect([
    live.size + tombstones.size,
    deletionRevision(tombstones, first),
    deletionRevision(tombstones, 'k9'),
  ]).toEqual([keys.length + 4, 9, 5]);
  expect(removed.reduce((sum, { totals }) => sum + totals.keys + totals.leased, 0)).toBe(6 * moved.length);
  // The moved items can be changed without affecting the blocks that `removeItems` returned.
  setItem(tombstones, `${first}!`, itemOf(`${first}!`, 4), 10);
  for (const key of moved) deleteItem(tombstones, key);
  expect(keysIn(tombstones, '', '~', false)).toEqual(['a', 'k0002!', `${first}!`, 'k9', 'z']);
  expect(
    removed.flatMap(({ refs, length }) =>
      Array.from(refs.subarray(0, length), (ref) => keyOf(slabs.buffers, ref)),
    ),
  ).toEqual(moved);
});

it.each([2, 7, 500])(
  "merges a lease's items into a tombstone index that already has one tombstone per %d keys",
  (keysPerTombstone) => {
    const [live, tombstones] = [createKeyIndex(slabs), createKeyIndex(slabs)];
    const keys = Array.from({ length: 3 * blockCapacity }, (_, i) => `k${String(i).padStart(4, '0')}`);
    // Items of even revisions have no lease, those of odd ones have lease 1.
    const isLeased = (i: number): boolean => (i >> 2) % 3 > 0;
    keys.forEach((key, i) => setItem(live, key, itemOf(key, isLeased(i) ? 3 : 2)));
    const existingTombstones = keys.filter((_, i) => i % keysPerTombstone === 0).map((key) => `${key}!`);
    for (const key of existingTombstones) setItem(tombstones, key, itemOf(key, 2), 5);
    const snapshot = snapshotItems(live);
    addBlocks(tombstones, removeLeased(live, 1), 9);
    const moved = keys.filter((_, i) => isLeased(i));
    expect(keysIn(live, '', '~', false)).toEqual(keys.filter((_, i) => !isLeased(i)));
    expect(keysIn(tombstones, '', '~', false)).toEqual([...moved, ...existingTombstones].sort());
    expect([live.size, tombstones.size]).toEqual([
      keys.length - moved.length,
      moved.length + existingTombstones.length,
    ]);
    expect(
      [...moved, ...existingTombstones].filter(
        (key) => deletionRevision(tombstones, key) !== (key.endsWith('!') ? 5 : 9),
      ),
    ).toEqual([]);
    expect(snapshot.flatMap((refs) => [...refs]).length).toBe(keys.length);
    for (const key of keys) deleteItem(live, key);
    expect(live.size).toBe(0);
  },
);
