import { expect, it } from 'vitest';
import { assignRank, type RankedEntry, rankedSetOf, set } from './constructors.js';
import { hashOfKey, key } from './value.js';

const entry = (value: number): RankedEntry => ({
  value,
  key: key(value),
  hash: hashOfKey(key(value)),
  rank: Number.NaN,
});

it('ranks follow set order, even when many values are inserted into the same gap', () => {
  const order: RankedEntry[] = [];
  // Each insertion halves the gap below the greatest value.
  const values = [1000, ...Array.from({ length: 200 }, (_, i) => i), -1];
  const entries = values.map((value) => assignRank(entry(value), order));
  const ranks = order.map(({ rank }) => rank);
  expect(ranks.filter((rank, i) => !(rank > (ranks[i - 1] ?? 0)))).toEqual([]);
  expect(key(rankedSetOf(entries.slice(-40)))).toBe(key(set(values.slice(-40))));
  expect(assignRank(entry(1000), order)).toBe(entries[0]);
});
