import { expect, it } from 'vitest';
import { random } from '../../../../tla/fuzz/random.js';
import { Budget, enterBudget } from './budget.js';
import { pathFrom, Table, Version } from './versions.js';

it('every version keeps its entries, whichever others are read or updated', () => {
  enterBudget(new Budget(Infinity));
  const rng = random(135, 0);
  const kept = Array.from({ length: 5 }, () => [new Version<number>(new Table(), 0), new Map()]) as [
    Version<number>,
    Map<number, number>,
  ][];
  const tables = new Set();
  for (let step = 0; step < 5000; step++) {
    const slot = rng.below(5);
    const [version, entries] = kept[rng.below(50) === 0 ? rng.below(5) : slot] as (typeof kept)[number];
    const [key, value] = [rng.below(8), rng.pick([1, 2, undefined])];
    expect([version.size, version.get(key)]).toEqual([entries.size, entries.get(key)]);
    const next = new Map(entries);
    if (value === undefined) next.delete(key);
    else next.set(key, value);
    kept[slot] = [version.with(key, key, value), next];
    tables.add(kept[slot][0].table);
  }
  expect(tables.size).toBeGreaterThan(5);
});

it('an old version that is never read keeps few later ones alive', () => {
  enterBudget(new Budget(Infinity));
  const first = new Version<number>(new Table(), 0);
  let last = first;
  for (let step = 0; step < 50_000; step++) last = last.with(step % 10, step % 10, step);
  expect(pathFrom(first).length).toBeLessThan(3000);
});
