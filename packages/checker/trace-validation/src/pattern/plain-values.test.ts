import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { observationJson } from '../events.js';
import { LazyParameters, LazyPatterns } from './plain-values.js';
import { createPatternReader } from './read.js';

const tag = fc.constantFrom('#set', '#tup', '#map', '#contains', '#exact', '#bigint', '#other');
const name = fc.constantFrom('a', 'b', '1', '', '__proto__', 'constructor');
const scalar = fc.constantFrom(1, 2, '1', 'a', true, 'TRUE');
const oddity = fc.constantFrom(null, 0.5, -0, 2 ** 53, {});

function values(levels: number): fc.Arbitrary<unknown> {
  const leaf = fc.oneof({ arbitrary: scalar, weight: 10 }, oddity);
  if (levels === 0) return leaf;
  const part = values(levels - 1);
  const list = fc.array(part, { maxLength: 3 });
  return fc.oneof(
    { arbitrary: leaf, weight: 3 },
    list,
    fc.array(fc.tuple(fc.oneof(name, name, tag), part), { maxLength: 2 }).map(Object.fromEntries),
    fc.tuple(tag, fc.oneof(list, part)).map((field) => Object.fromEntries([field])),
    fc.array(fc.tuple(part, part), { maxLength: 3 }).map((pairs) => ({ '#map': pairs })),
  );
}

/** An error that is put off is not caught. */
function outcome(x: unknown, isLazy: boolean): unknown {
  let patterns: Iterable<unknown>;
  try {
    patterns = createPatternReader({ isLazy }).observation({ x }, 'derived', { line: 2 });
  } catch (error) {
    return error;
  }
  return [...patterns];
}

it('reads the same patterns lazily, and reports the same errors at once', async () => {
  const equalKeys = [
    [[1], { '#tup': [1] }],
    [{ '#set': [1, 2] }, { '#set': [2, 1] }],
    [0, -0],
  ];
  const maps = equalKeys.map((keys) => ({ '#map': keys.map((key) => [key, 1]) }));
  const deep: unknown = JSON.parse('['.repeat(600) + ']'.repeat(600));
  for (const x of [deep, ...maps, ...(await fc.sample(values(3), { numRuns: 3000, seed: 1 }))])
    expect(outcome(x, true)).toEqual(outcome(x, false));
});

it.each([
  '[]',
  '[1,{"a":"b"}]',
  '{"#set":[{"#tup":[1,2]}]}',
  '{"#map":[[[1,2],{"#contains":[{"a":1}]}],[3,4]]}',
  '{"a":{"#exact":{"b":true}}}',
])('puts off reading %s', (text) => {
  const reader = createPatternReader({ isLazy: true });
  const x: unknown = JSON.parse(text);
  expect(reader.parameters([x], {})).toBeInstanceOf(LazyParameters);
  expect(reader.observation({ x }, 'derived', {})).toBeInstanceOf(LazyPatterns);
});

it('builds no pattern for the size or the JSON', () => {
  const read = vi.fn<() => never>();
  const patterns = new LazyPatterns({ x: 1 }, read);
  expect([patterns.size, observationJson(patterns)]).toEqual([1, { x: 1 }]);
  expect(read).not.toHaveBeenCalled();
});
