import { mapping, set, type TlaSet, type TlaValue } from '@synod/tla';
import { describe, expect, it } from 'vitest';
import { ValueTable } from './value-table.js';

describe('ValueTable', () => {
  it('numbers values in insertion order, regardless of their representation', () => {
    const table = new ValueTable();
    const f = mapping([
      [1, 'a'],
      [2, 'b'],
    ]);
    const values: readonly TlaValue[] = [
      set([1, 2]),
      f,
      { x: 1 },
      1,
      '1',
      set([2, 1]),
      ['a', 'b'],
      { x: 1 },
      1,
    ];
    expect(values.map((value) => table.add(value))).toEqual([0, 1, 2, 3, 4, 0, 1, 2, 3]);
    expect(values.map((value) => table.find(value))).toEqual([0, 1, 2, 3, 4, 0, 1, 2, 3]);
    expect(table.values).toHaveLength(5);
    expect([table.find(set([1])), table.find(2)]).toEqual([-1, -1]);
  });

  it('distinguishes sets whose hashes collide', () => {
    const byHash = new Map<number, TlaSet<number>>();
    let colliding: readonly TlaSet<number>[] = [];
    for (let i = 0; colliding.length === 0; i++) {
      const candidate = set([i]);
      const other = byHash.get(candidate.hash);
      if (other !== undefined) colliding = [other, candidate];
      byHash.set(candidate.hash, candidate);
    }
    const table = new ValueTable();
    expect(colliding.map((value) => table.add(value))).toEqual([0, 1]);
    expect(colliding.map((value) => table.find(value))).toEqual([0, 1]);
  });

  it('still finds values after finish() has released the identity cache', () => {
    const table = new ValueTable();
    const value = set([1]);
    table.add(value);
    table.finish();
    expect([table.add(value), table.add(set([1])), table.find(value)]).toEqual([0, 0, 0]);
  });
});
