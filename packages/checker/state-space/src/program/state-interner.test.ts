import { inspect } from 'node:util';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { StateInterner } from './state-interner.js';

it('gives two values the same IDs exactly if they print alike, with and without sorting', async () => {
  const name = fc.constantFrom('a', 'b', 'c');
  const { value } = fc.letrec((tie) => {
    const items = fc.array(tie('value'), { maxLength: 3 });
    const entries = fc.array(fc.tuple(name, tie('value')), { maxLength: 3 });
    const primitive = fc.constantFrom<unknown>(0, 1, 1n, '1', 'a', null, undefined, Number.NaN);
    const collections = [
      items,
      items.map((list) => new Set(list)),
      entries.map((list) => new Map(list)),
      entries.map(Object.fromEntries),
    ];
    return { value: fc.oneof({ maxDepth: 2 }, primitive, ...collections) };
  });
  const interner = new StateInterner();
  const values = await fc.sample(value, { numRuns: 3000, seed: 1 });
  const counts = (['content', 'exact'] as const).map((field) => {
    const ids = values.map((item) => interner.identify(item)[field]);
    const texts = values.map((item) =>
      inspect(item, { sorted: field === 'content', depth: null, compact: true, breakLength: Infinity }),
    );
    expect(ids.map((id) => ids.indexOf(id))).toEqual(texts.map((text) => texts.indexOf(text)));
    return new Set(ids).size;
  });
  expect(counts[0]).toBeLessThan(counts[1] as number);
});
