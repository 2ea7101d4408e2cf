import { expect, it } from 'vitest';
import { random } from '../../../tla/fuzz/random.js';
import { internString, tupleOf } from './intern-table.js';
import { keyOf, maxKeys, ResultCache } from './result-cache.js';
import { infiniteSet } from './types.js';

type Keys = [number, ...number[]];

const lazySet = () => infiniteSet(() => 'S', Boolean);

/** Looks up each key, stores it after a miss, and returns the share of hits. */
function hitRate(
  cache: ResultCache,
  count: number,
  keyAt: (index: number) => number,
  result = (key: number) => key,
): number {
  let hits = 0;
  for (let i = 0; i < count; i++) {
    if (cache.get(keyAt(i)) === undefined) cache.set(result(keyAt(i)), keyAt(i));
    else hits += 1;
  }
  return hits / count;
}

it.each(Array.from({ length: maxKeys }, (_, index) => index + 1))(
  'returns only the result that was stored for all %i keys',
  (count) => {
    const rng = random(45, count);
    const cache = new ResultCache(count);
    const base = Math.round(5000 ** (1 / count));
    const found = { right: 0, wrong: 0 };
    for (let i = 0; i < 100_000; i++) {
      const keys = Array.from({ length: count }, () => rng.below(base)) as Keys;
      const result = keys.reduce((sum, key) => sum * base + key, 0);
      const cached = cache.get(...(keys as [number]));
      if (cached === undefined) cache.set(result, ...(keys as [number]));
      else found[cached === result ? 'right' : 'wrong'] += 1;
    }
    expect(found.wrong).toBe(0);
    expect(found.right).toBeGreaterThan(1000);
  },
);

it('gives different values different keys', () => {
  const values = [
    false,
    true,
    0,
    1,
    -1,
    -2,
    2 ** 30,
    -(2 ** 31),
    internString('a'),
    tupleOf([]),
    lazySet(),
    lazySet(),
  ];
  expect(new Set([...values, undefined].map(keyOf)).size).toBe(values.length + 1);
  expect(values.map(keyOf)).toEqual(values.map(keyOf));
});

it('never stores a result that depends on a thunk or an unassigned variable', () => {
  for (let position = 0; position < maxKeys; position++) {
    for (const operand of [() => 1, undefined]) {
      const cache = new ResultCache(maxKeys);
      const keys = Array.from({ length: maxKeys }, () => 1).with(position, keyOf(operand)) as [number];
      for (let i = 0; i < 10; i++) cache.set(true, ...keys);
      expect(cache.get(...keys)).toBeUndefined();
    }
  }
});

it('grows to hold a working set, unless its results are lazy', () => {
  expect(hitRate(new ResultCache(1), 100_000, (i) => i % 1000)).toBeGreaterThan(0.7);
  expect(hitRate(new ResultCache(1), 100_000, (i) => i % 1000, lazySet as never)).toBeLessThan(0.2);
});

it('disables itself temporarily after a long run of misses', () => {
  const cache = new ResultCache(1);
  hitRate(cache, 50_000, (i) => i);
  expect(hitRate(cache, 50_000, () => 1)).toBe(0);
  expect(hitRate(cache, 200_000, () => 1)).toBeGreaterThan(0.4);
});
