import { expect, it } from 'vitest';
import { shelfConfig, shelfModule } from '../../../model-testing/test/shelf.js';
import { modelOfText } from '../../../trace-validation/test/text-model.js';
import './index.js';

const model = await modelOfText(shelfModule, `${shelfConfig}\n\\* synod: allow no-steps\n`);
const sequence = (...values: readonly unknown[]): ReadonlyMap<number, unknown> =>
  new Map(values.map((value, i) => [i + 1, value]));
const count = (value: unknown): object => ({ state: { stock: { count: value } } });

it.each([
  ['a Map', count(sequence(2, 3))],
  ['a Map of bigints', count(sequence(2n, 3n))],
  ['an empty Map', { state: { queue: new Map() } }],
  [
    'a Set in a Map',
    {
      state: {
        stock: new Map<string, unknown>([
          ['tags', new Set(['new'])],
          ['count', [2, 3]],
        ]),
      },
    },
  ],
  [
    'Sets in parameters and tuples',
    { action: 'Fill', params: [new Set([2, 1])], state: { last: [new Set([1, 2]), []] } },
  ],
  ['a Map of some variables', { state: new Map([['items', new Set()]]) }],
])('toConformTo accepts %s with the right content', (_, event) => {
  expect([event]).toConformTo(model);
});

it.each([
  ['a Map with a wrong value', count(sequence(2, 99))],
  ['a wrong bigint', count([2n, 2n ** 64n])],
  ['a Map that lacks an entry', count(sequence(2))],
  ['a Map that lacks a field', { state: { stock: new Map([['count', [2, 3]]]) } }],
  ['an empty Map', count(new Map())],
  ['a Map in a parameter', { action: 'Order', params: { r: new Map([['n', 2]]) } }],
  ['a Set with a wrong element', { state: { items: new Set([3]) } }],
  ['an empty Set', { state: { stock: { tags: new Set() } } }],
])('toConformTo and toCover reject %s', (_, event) => {
  expect([event]).not.toConformTo(model);
  expect(() => expect([[event]]).toCover(model, { actions: 0 })).toThrow(
    expect.objectContaining({ code: 'diverges' }),
  );
});

it('toConformTo compares a Map in the header', () => {
  const lines = (map: unknown): readonly object[] => [
    { trace: 1, spec: 'Shelf', init: { stock: { count: map } } },
    { action: 'Order' },
  ];
  expect(lines(sequence(2, 3))).toConformTo(model);
  expect(lines(sequence(2))).not.toConformTo(model);
});

it.each([
  ['a #map', { '#map': [...sequence(2, 3)] }, { '#map': [...sequence(2)] }],
  ['an object', { 1: 2, 2: 3 }, { 1: 2 }],
])('#exact detects a missing entry in %s', (_, complete, partial) => {
  expect([count(partial), count({ '#exact': complete })]).toConformTo(model);
  expect([count(partial), count({ '#exact': partial })]).not.toConformTo(model);
});

it('compares a Map exactly, even after a partial #map with the same entries', () => {
  expect([count({ '#map': [[1, 2]] }), count(sequence(2))]).not.toConformTo(model);
});

it('does not treat an unreadable object as a wildcard', () => {
  expect([{ ...count([2, 3]), meta: { cache: new WeakMap() } }]).toConformTo(model);
  expect(() => expect([count(new WeakMap())]).toConformTo(model)).toThrow('instance of WeakMap');
});
