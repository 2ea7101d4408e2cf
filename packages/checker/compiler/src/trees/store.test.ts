import { expect, it } from 'vitest';
import { bindInternTable } from '../codegen/run.js';
import { copierFrom } from '../values/copy.js';
import { InternTable, integersFrom, tupleOf } from '../values/intern-table.js';
import type { Tree } from '../values/types.js';
import { TreeStore } from './store.js';
import { treeAppend, treeConcat, treeSubsequence } from './updates.js';

const newTable = (): InternTable => new InternTable([], true, new TreeStore());

it('distinguishes values with the same hash', () => {
  // The Thue-Morse sequence and its complement collide under every polynomial hash modulo a power of two.
  const bits = integersFrom(0, 1024).map((index) => index.toString(2).replaceAll('0', '').length % 2);
  bindInternTable(newTable())(() => {
    const [a, b] = [tupleOf(bits), tupleOf(bits.map((bit) => 1 - bit))];
    expect(a.rank).toBe(b.rank);
    expect(a.id).not.toBe(b.id);
    expect(tupleOf(bits).id).toBe(a.id);
  });
});

it('interns a sequence once, however it is built', () => {
  bindInternTable(newTable())(() => {
    const whole = tupleOf(integersFrom(0, 3000));
    for (let cut = 0; cut <= 3000; cut += 25) {
      const rest = treeSubsequence(whole.tree as Tree, cut, 3000);
      expect(treeConcat(tupleOf(integersFrom(0, cut)), rest).id).toBe(whole.id);
    }
  });
});

it('keeps the sharing between versions that are copied to another table', () => {
  const [source, target] = [newTable(), newTable()];
  const versions = bindInternTable(source)(() => {
    let value = tupleOf(integersFrom(0, 20_000));
    return integersFrom(0, 100).map((item) => (value = treeAppend(value.tree as Tree, item)));
  });
  bindInternTable(target)(() => versions.map(copierFrom(source)));
  expect(target.bytes).toBeLessThanOrEqual(source.bytes);
});
