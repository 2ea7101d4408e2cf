import { expect, it } from 'vitest';
import { seededRandom } from './random.js';

const numbers = (seed: number): readonly number[] => {
  const random = seededRandom(seed);
  return draw(5, () => random.next());
};

const draw = <T>(count: number, next: () => T): readonly T[] => Array.from({ length: count }, next);

it('is deterministic for a seed, and differs between seeds', () => {
  const first = numbers(1);
  expect(first).toEqual(numbers(1));
  expect(first).toEqual([393288148, 2174103013, 3814759091, 2092745082, 1865176206]);
  expect(numbers(2)).not.toEqual(first);
  expect(numbers(2 ** 32 + 1)).not.toEqual(first);
});

it('below(n) returns every integer in [0, n) and no other', () => {
  const random = seededRandom(3);
  const drawn = draw(2000, () => random.below(7));
  expect([...new Set(drawn)].toSorted()).toEqual([0, 1, 2, 3, 4, 5, 6]);
});

it('bernoulli() has the given probability', () => {
  const random = seededRandom(4);
  expect(draw(500, () => random.bernoulli(0))).not.toContain(true);
  expect(draw(500, () => random.bernoulli(1024))).not.toContain(false);
  const half = draw(4000, () => random.bernoulli(512)).filter(Boolean).length;
  expect(Math.abs(half - 2000)).toBeLessThan(200);
});

it('exponential() returns integers with the given mean and a long tail', () => {
  const random = seededRandom(5);
  const waits = draw(4000, () => random.exponential(100));
  const mean = waits.reduce((total, wait) => total + wait, 0) / waits.length;
  expect(waits.every(Number.isSafeInteger)).toBe(true);
  expect(Math.abs(mean - 100)).toBeLessThan(10);
  expect(Math.max(...waits)).toBeGreaterThan(400);
});
