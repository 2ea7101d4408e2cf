import { expect, it } from 'vitest';
import { SharedTable } from './shared-table.js';

it('two views of a table agree on every id while it grows', () => {
  const first = new SharedTable(3);
  const tables = [first, new SharedTable(first.memory)] as const;
  // Some sequences are prefixes of others.
  const sequences = Array.from({ length: 30_000 }, (_, i) =>
    Int32Array.of(i >> 1, 7, -1).slice(0, 2 + (i & 1)),
  );
  const internAll = (offset: number): readonly unknown[] =>
    sequences.map((words, i) => tables[(i + offset) % 2]?.intern(words, words.length));
  const expected = sequences.map((_, i) => 3 + i);
  expect(internAll(0)).toEqual(expected);
  expect(internAll(1)).toEqual(expected);
  expect(first.read(30_002)).toEqual([14_999, 7, -1]);
});

it('an append is ignored if the caller has a stale element count', () => {
  const first = new SharedTable(3);
  const second = new SharedTable(first.memory);
  first.appendElement(0, 1, 10);
  second.appendElement(0, 2, 20);
  expect([second.elementCount, second.element(0)]).toEqual([1, [1, 10]]);
});
