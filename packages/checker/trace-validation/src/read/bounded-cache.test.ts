import { randomNumbers } from '@synod/spec/internal';
import { expect, it } from 'vitest';
import { BoundedCache, entryOverhead } from './bounded-cache.js';

function lookUp(keyAt: (index: number) => number): { hits: number; misses: number } {
  const cache = new BoundedCache(() => new Set<number>(), { capacity: 2_000_000, minReuse: 4 });
  const counts = { hits: 0, misses: 0 };
  for (let index = 0; index < 100_000; index++) {
    const keys = cache.use();
    if (keys === undefined) continue;
    const key = keyAt(index);
    counts[keys.has(key) ? 'hits' : 'misses'] += 1;
    cache.record(50, keys.has(key) ? 0 : 75 + entryOverhead);
    keys.add(key);
  }
  return counts;
}

it('is hardly used if nothing repeats', () => {
  expect(lookUp((index) => index).misses).toBeLessThan(2000);
});

it('notices repeats that are random, periodic or late', () => {
  const random = randomNumbers(1);
  expect(lookUp(() => Math.floor(random() * 5000)).hits).toBeGreaterThan(90_000);
  expect(lookUp((index) => index % 5000).hits).toBeGreaterThan(85_000);
  expect(lookUp((index) => (index < 10_000 ? index : -(index % 50))).hits).toBeGreaterThan(70_000);
});
