import { expect, it, vi } from 'vitest';
import { createApplicationCache } from './application-cache.js';

const operator = () => true;
const constants = {};

/** Counts the trie nodes that `work` adds. */
function countInsertions(work: () => void): number {
  const set = vi.spyOn(Map.prototype, 'set');
  try {
    work();
    return set.mock.calls.length;
  } finally {
    set.mockRestore();
  }
}

it('stops growing when it is full, and still finds its entries', () => {
  const cache = createApplicationCache((_operator, _constants, args) => args[0]);
  const find = (argument: number) => cache.find(operator, constants, [argument]);
  expect(countInsertions(() => find(0))).toBeGreaterThan(0);
  for (let i = 1; i < 10_000; i++) find(i);
  expect(countInsertions(() => find(10_000))).toBe(0);
  expect([find(0), find(9999), find(10_000)]).toEqual([0, 9999, undefined]);
});

it('stores nothing for an application with an argument that cannot be a key', () => {
  const cache = createApplicationCache(() => 'entry');
  const find = () => cache.find(operator, constants, [1, {}]);
  expect(countInsertions(find)).toBe(0);
  expect(find()).toBeUndefined();
});
