import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { unknownSpan } from './errors.js';
import {
  enterTable,
  InternTable,
  internString,
  internUpdate,
  pairOf,
  positionIn,
  shapeOn,
  tupleOf,
} from './intern-table.js';
import { setOf } from './primitives.js';
import type { ConcreteValue } from './types.js';

/** Runs a test with an empty intern table. */
async function inNewTable(test: () => unknown) {
  const previous = enterTable(new InternTable());
  try {
    await test();
  } finally {
    enterTable(previous);
  }
}

const atom = fc.oneof(fc.integer(), fc.nat(3), fc.boolean(), fc.constantFrom('a', 'b', 'c'));
const valueOf = (item: number | boolean | string): ConcreteValue =>
  typeof item === 'string' ? internString(item) : item;
const runs = { seed: 1, numRuns: 2000 };

it('interns an updated function as the same object as one that is built whole', async () => {
  const update = fc.property(fc.array(atom, { minLength: 1 }), fc.nat(), atom, (atoms, at, item) => {
    const [items, index] = [atoms.map(valueOf), at % atoms.length];
    const updated = internUpdate(tupleOf(items), index, valueOf(item));
    expect(updated).toBe(tupleOf(items.with(index, valueOf(item))));
    expect(internUpdate(updated, index, items[index] as ConcreteValue)).toBe(tupleOf(items));
  });
  await inNewTable(() => fc.assert(update, runs));
});

it('interns a pair as the same object as a tuple of two items', async () => {
  const pair = fc.property(atom, atom, (first, second) => {
    expect(pairOf(valueOf(first), valueOf(second))).toBe(tupleOf([valueOf(first), valueOf(second)]));
  });
  await inNewTable(() => fc.assert(pair, runs));
});

it('finds the position of an argument whether its id is small or large', async () => {
  await inNewTable(() => {
    const names = Array.from({ length: 3000 }, (_, index) => internString(`name${index}`));
    for (const domain of [names.slice(3, 6), names.slice(2040, 2050), names.slice(-3)]) {
      const shape = shapeOn(setOf(domain, unknownSpan));
      const candidates = [...names, 0, 1, true];
      expect(candidates.map((item) => positionIn(shape, item))).toEqual(
        candidates.map((item) => shape.domain.indexOf(item)),
      );
    }
  });
});
