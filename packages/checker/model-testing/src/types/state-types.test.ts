import type { Json } from '@synod/tla';
import { expect, it } from 'vitest';
import { addValue, emptyShape, shapeType } from './state-types.js';

const times = (length: number, value: (i: number) => Json): Json[] =>
  Array.from({ length }, (_, i) => value(i));
const nested = (depth: number): Json => (depth === 0 ? 1 : [nested(depth - 1)]);

it.each<readonly [string, readonly Json[], string]>([
  ['many numbers and a placeholder', [...times(100, (i) => i), 'None'], 'number | string'],
  ['a large integer', [1, { '#bigint': '9007199254740993' }], '1 | bigint'],
  ['an optional record', ['None', { bal: 1 }], "'None' | { readonly bal: 1 }"],
  ['a long sequence', [times(50, (i) => i % 2)], 'ReadonlyArray<0 | 1>'],
  ['a sequence that stays empty', [[]], 'ReadonlyArray<unknown>'],
  [
    'a function whose domain varies widely',
    times(100, (i) => ({ first: true, [`key${i}`]: true })),
    'Readonly<Partial<Record<string, true>>>',
  ],
  ['a deeply nested value', [nested(400)], `${'ReadonlyArray<'.repeat(8)}unknown${'>'.repeat(8)}`],
])('infers the type of %s', (_, values, type) => {
  const shape = emptyShape();
  for (const value of values) addValue(shape, value);
  expect(shapeType([shape])).toBe(type);
});
