import { expect, it } from 'vitest';
import { reduce, without } from './shrink.js';

const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, i) => i);

it('without() removes a range', () => {
  expect(without([1, 2, 3, 4], 1, 2)).toEqual([1, 4]);
});

it.each([[[0]], [[99]], [[3, 50, 51]], [[0, 25, 50, 75, 99]], [[]]])(
  'reduce keeps exactly the required items: %j',
  (needed) => {
    let attempts = 0;
    const result = reduce(numbers(100), (candidate) => {
      attempts += 1;
      return needed.every((item) => candidate.includes(item)) ? candidate : undefined;
    });
    expect(result).toEqual(needed);
    expect(attempts).toBeLessThan(400);
  },
);

it('reduce returns a 1-minimal list, even if items can only be removed in pairs', () => {
  const even = (items: readonly number[]): boolean => items.length % 2 === 0 && items.includes(7);
  const result = reduce(numbers(40), (candidate) => (even(candidate) ? candidate : undefined));
  for (const i of result.keys()) expect(even(without(result, i, 1))).toBe(false);
});

it('reduce continues from the list that its callback returns', () => {
  const result = reduce(numbers(20), (candidate) =>
    candidate.includes(5) ? candidate.filter((item) => item <= 5) : undefined,
  );
  expect(result).toEqual([5]);
});
