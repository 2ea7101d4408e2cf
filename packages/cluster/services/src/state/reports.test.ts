import { expect, test } from 'vitest';
import { comparableResults, type Report } from './reports.js';

test('members agree if either kind of digest is equal, so that earlier releases can take part', () => {
  const all = [
    { results: 1, unordered: { recent: 7 } },
    { results: 2, unordered: { recent: 7 } },
    { results: 1 },
    { results: 3, unordered: { recent: 8 } },
  ] as Report[];
  expect(all.map((report) => comparableResults(report, all))).toEqual([1, 1, 1, 3]);
});
