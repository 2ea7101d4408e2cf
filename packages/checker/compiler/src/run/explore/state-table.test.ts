import { describe, expect, it } from 'vitest';
import { Parents } from './found-steps.js';
import { hashOf, StateTable } from './state-table.js';

const layout = { keyWidth: 2, stateAt: 0, stride: 2 };

function add(table: StateTable, state: readonly number[]): number {
  const words = Int32Array.from(state);
  return table.add(words, 0, hashOf(words, 0, layout.keyWidth));
}

function find(table: StateTable, state: readonly number[]): number {
  const words = Int32Array.from(state);
  return table.find(words, 0, hashOf(words, 0, layout.keyWidth));
}

describe('the table of states', () => {
  it('knows each state by the row that it got first, also when it has grown', () => {
    const table = new StateTable(layout);
    const before = table.room;
    for (let i = 0; i < before; i++) add(table, [i * 7, -i]);
    expect([table.rows, add(table, [7, -1]), find(table, [7, 1]) < 0]).toEqual([before, ~1, true]);
    table.grow();
    expect(table.room).toBeGreaterThan(before);
    const wrong = Array.from({ length: before }, (_, i) => i).filter((i) => find(table, [i * 7, -i]) !== i);
    expect(wrong).toEqual([]);
    expect(add(table, [7, 1])).toBe(before);
  });

  it('tells states apart whose hashes are the same', () => {
    const table = new StateTable(layout);
    const words = Int32Array.of(1, 2, 3, 4);
    expect([table.add(words, 0, 5), table.add(words, 2, 5), table.add(words, 0, 5)]).toEqual([0, 1, ~0]);
  });

  it('shows another thread what was added, and after growing what it attaches to', () => {
    const table = new StateTable(layout);
    const other = new StateTable(layout, table.memory);
    add(table, [3, 4]);
    expect([find(other, [3, 4]), find(other, [4, 3]) < 0]).toEqual([0, true]);
    table.grow();
    add(table, [5, 6]);
    expect([find(other, [3, 4]), find(other, [5, 6]) < 0]).toEqual([0, true]);
    other.attach(table.memory);
    expect([find(other, [3, 4]), find(other, [5, 6])]).toEqual([0, 1]);
  });
});

it('a few bits for each state are enough to find the way to it', () => {
  const parents = new Parents();
  const given = [-1, -1, 0, 0, 1, 3, 3, 90_000, 90_000, 90_001];
  for (const parent of given) parents.add(parent);
  const ways = given.slice(0, 7).map((_, row) => parents.pathTo(row));
  expect(ways).toEqual([[0], [1], [0, 2], [0, 3], [1, 4], [0, 3, 5], [0, 3, 6]]);
  expect(parents.pathTo(-1)).toEqual([]);
  expect(parents.bytes).toBeLessThan(12_000);
});
