import { expect, it } from 'vitest';
import { longestBlock } from './blocks.js';
import { addItem, keyOf, numberOf } from './items.js';
import { copyArrays, noSlabs } from './slabs.js';
import {
  addBlocks,
  copyItems,
  countItems,
  deleteItem,
  endOf,
  getItem,
  noItems,
  type SortedItems,
  setItem,
  takeItems,
  takeLeased,
  visitItems,
} from './sorted-items.js';

const slabs = noSlabs();

const itemOf = (key: string, mod: number): number =>
  addItem(slabs, { key, value: '', create: 1, mod, version: 1, lease: mod % 2 }, 0, 0);

const textOf = (place: number, arrays: readonly Buffer[] = slabs.arrays): string =>
  `${keyOf(arrays, place)} ${numberOf(arrays, place, 'mod')}`;

const found = (sorted: SortedItems, from: string, to: string, isDescending: boolean): string[] => {
  const keys: string[] = [];
  visitItems(sorted, { from, to }, (place) => keys.push(keyOf(slabs.arrays, place)) > 0, isDescending);
  return keys;
};

/** Ways in which keys may come: each fills and splits blocks differently. */
it.each<[string, (at: number) => number]>([
  ['in their order', (at) => at],
  ['in the opposite order', (at) => 5000 - at],
  ['here and there', (at) => (at * 1867) % 5000],
  ['in the middle', (at) => (at % 2 === 0 ? at : 5000 - at)],
])('keeps 1,200 items in order that come %s', (_, numberOf) => {
  const sorted = noItems(slabs);
  const expected = new Map<string, number>();
  const keys = Array.from({ length: 1200 }, (_, at) => String(numberOf(at)).padStart(4, '0'));
  const lost: string[] = [];
  const copies: [readonly Uint32Array[], readonly Buffer[], string[]][] = [];
  const inOrder = (): string[] => [...expected.values()].map((place) => textOf(place)).sort();
  const change = (key: string, mod: number): void => {
    // Every third change is a deletion, some of them of keys that are not there.
    if (mod % 3 === 0) {
      deleteItem(sorted, key);
      expected.delete(key);
      return;
    }
    const item = itemOf(key, mod);
    setItem(sorted, key, item);
    expected.set(key, item);
    if (getItem(sorted, key) !== item) lost.push(key);
  };
  keys.forEach((key, at) => {
    change(key, 1);
    change(keys[(at * 7) % (at + 1)] as string, at);
    if (at % 500 === 499) copies.push([copyItems(sorted), copyArrays(slabs), inOrder()]);
  });
  expect(lost).toEqual([]);
  const all = inOrder().map((text) => text.slice(0, 4));
  expect(sorted.size).toBe(all.length);
  for (const [from, to] of [
    ['', '~'],
    ['1000', '1000'],
    ['2000', '1000'],
    ['0100', '4100'],
    ['2499', '2501'],
  ] as const) {
    const wanted = all.filter((key) => from <= key && key < to);
    expect(countItems(sorted, { from, to })).toBe(wanted.length);
    expect(found(sorted, from, to, false)).toEqual(wanted);
    expect(found(sorted, from, to, true)).toEqual(wanted.toReversed());
  }
  // A copy has what was there when it was made.
  for (const [copy, arrays, then] of copies)
    expect(copy.flatMap((places) => Array.from(places, (place) => textOf(place, arrays)))).toEqual(then);
  for (const key of all) deleteItem(sorted, key);
  expect([sorted.size, sorted.blocks.length]).toEqual([0, 0]);
});

it('moves spans of whole blocks between those that are there already', () => {
  const [live, gone] = [noItems(slabs), noItems(slabs)];
  const keys = Array.from({ length: 5 * longestBlock }, (_, at) => `k${String(at).padStart(4, '0')}`);
  const [first, last] = [keys[3] as string, keys[4 * longestBlock] as string];
  for (const key of keys) setItem(live, key, itemOf(key, 3));
  for (const key of ['a', 'k0002!', 'k9', 'z']) setItem(gone, key, itemOf(key, 2), 5);
  const taken = takeItems(live, { from: first, to: last });
  addBlocks(gone, taken, 9);
  const moved = keys.slice(3, 4 * longestBlock);
  expect(found(live, '', '~', false)).toEqual([...keys.slice(0, 3), ...keys.slice(4 * longestBlock)]);
  expect(found(gone, '', '~', false)).toEqual(['a', 'k0002!', ...moved, 'k9', 'z']);
  expect([live.size + gone.size, endOf(gone, first), endOf(gone, 'k9')]).toEqual([keys.length + 4, 9, 5]);
  expect(taken.reduce((sum, { sums }) => sum + sums.keys + sums.leased, 0)).toBe(6 * moved.length);
  // What was moved can change, and what was taken stays.
  setItem(gone, `${first}!`, itemOf(`${first}!`, 4), 10);
  for (const key of moved) deleteItem(gone, key);
  expect(found(gone, '', '~', false)).toEqual(['a', 'k0002!', `${first}!`, 'k9', 'z']);
  expect(
    taken.flatMap(({ places, length }) =>
      Array.from(places.subarray(0, length), (place) => keyOf(slabs.arrays, place)),
    ),
  ).toEqual(moved);
});

it.each([2, 7, 500])('moves the items of a lease between others, of which there is one of %d', (rarity) => {
  const [live, gone] = [noItems(slabs), noItems(slabs)];
  const keys = Array.from({ length: 3 * longestBlock }, (_, at) => `k${String(at).padStart(4, '0')}`);
  // Items of even revisions have no lease, those of odd ones have lease 1.
  const isLeased = (at: number): boolean => (at >> 2) % 3 > 0;
  keys.forEach((key, at) => setItem(live, key, itemOf(key, isLeased(at) ? 3 : 2)));
  const before = keys.filter((_, at) => at % rarity === 0).map((key) => `${key}!`);
  for (const key of before) setItem(gone, key, itemOf(key, 2), 5);
  const copy = copyItems(live);
  addBlocks(gone, takeLeased(live, 1), 9);
  const moved = keys.filter((_, at) => isLeased(at));
  expect(found(live, '', '~', false)).toEqual(keys.filter((_, at) => !isLeased(at)));
  expect(found(gone, '', '~', false)).toEqual([...moved, ...before].sort());
  expect([live.size, gone.size]).toEqual([keys.length - moved.length, moved.length + before.length]);
  expect([...moved, ...before].filter((key) => endOf(gone, key) !== (key.endsWith('!') ? 5 : 9))).toEqual([]);
  expect(copy.flatMap((places) => [...places]).length).toBe(keys.length);
  for (const key of keys) deleteItem(live, key);
  expect(live.size).toBe(0);
});
