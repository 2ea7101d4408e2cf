import { expect, it, onTestFinished } from 'vitest';
import { PagedArray, Pager } from './pager.js';

it.each([100, 20_000])('agrees with a map on %i pages, in memory or beyond it', (pages) => {
  const pager = new Pager();
  onTestFinished(() => pager.close());
  const texts = new PagedArray(pager);
  const text = 'é€'.repeat(2000);
  const end = texts.write(text, 4090);
  const numbers = new PagedArray(pager);
  const plain = new Map<number, number>();
  const wrong: number[] = [];
  for (let i = 0; i < 5 * pages; i++) {
    const index = 1024 * ((7919 * i) % pages) + 1023 * (i % 2);
    if (numbers.get(index) !== (plain.get(index) ?? 0)) wrong.push(index);
    if (i % 3 === 0) continue;
    numbers.set(index, -i);
    plain.set(index, -i);
  }
  expect(wrong).toEqual([]);
  expect(texts.read(4090, end)).toBe(text);
});
