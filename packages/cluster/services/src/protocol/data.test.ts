import { expect, test } from 'vitest';
import { decodeData, encodeData } from './data.js';

test('round-trips plain data and omits undefined properties', () => {
  const bytes = Uint8Array.of(1, 2);
  const data = { text: 'ö', list: [1.5, -1, null, true], bytes, at: new Date(7), gone: undefined };
  const { gone: _, ...rest } = data;
  expect(decodeData(encodeData(data))).toEqual(rest);
});

test.each([
  ['Map', new Map([[1, 2]])],
  ['Set', new Set([1])],
  ['function', { f: () => 1 }],
  ['bigint', [1n]],
  ['Float64Array', new Float64Array(2)],
  [
    'Point',
    new (class Point {
      readonly x = 1;
    })(),
  ],
])('rejects a %s and names the type, because MessagePack would not preserve it', (name, value) => {
  expect(() => encodeData(value)).toThrow(`type ${name} cannot be serialized`);
});
