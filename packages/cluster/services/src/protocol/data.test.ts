import { runInNewContext } from 'node:vm';
import * as standard from '@msgpack/msgpack';
import { expect, test } from 'vitest';
import { toBytes } from '../store/client/arguments.js';
import { copyData, decodeData, encodeData, encodeRequest } from './data.js';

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

class Zoned extends Date {
  readonly zone = 'CET';
}
class Page extends Array {
  readonly cursor = 1;
}
class Bits extends Uint8Array {
  readonly used = 3;
}
class Bare {
  readonly x = 1;
}
Object.setPrototypeOf(Bare.prototype, null);

test.each([Zoned, Page, Bits, Bare])('rejects a $name in a request, but encodes it in a result', (type) => {
  const value = [Reflect.construct(type, [])];
  expect(() => encodeRequest(value)).toThrow(`type ${type.name} cannot be serialized`);
  expect(encodeData(value)).toEqual(standard.encode(value));
});

test('accepts plain data from another realm, and objects without a prototype', () => {
  const value: unknown = runInNewContext('[{ a: [1] }, Object.create(null), { constructor: 1 }]');
  expect(decodeData(encodeRequest(value))).toEqual<unknown>([{ a: [1] }, {}, { constructor: 1 }]);
});

test.each(['x', '€', '\uFEFF'])('a leading U+FEFF survives before any number of %j', (character) => {
  for (let count = 0; count < 300; count += 1) {
    const text = `\uFEFF${character.repeat(count)}`;
    expect(decodeData(encodeRequest({ [text]: text }))).toEqual({ [text]: text });
    expect(copyData({ [text]: text })).toEqual({ [text]: text });
  }
});

test.each([
  ['an invalid Date', new Date(Number.NaN)],
  ['the key "__proto__"', JSON.parse('{"__proto__":1}')],
])('rejects a request with %s', (name, value) => {
  expect(() => encodeRequest({ value })).toThrow(
    expect.objectContaining({ code: 'bad-data', message: expect.stringContaining(name) }),
  );
});

test.each([40, 80, 400])('accepts text that is cut within an emoji, at length %d', (length) => {
  const text = `!${'🎉'.repeat(200)}`.slice(0, length);
  expect(decodeData(encodeRequest(text))).toBe(length > 50 ? `${text.slice(0, -1)}\uFFFD` : text);
  // Two keys of the store must not become one.
  expect(() => toBytes(text)).toThrow('unpaired surrogate');
});

test('a reply keeps an invalid Date, and fails with a code for the key __proto__', () => {
  const times = [Number.NaN, 0, -1, 8.64e15];
  expect((copyData(times.map((time) => new Date(time))) as Date[]).map(Number)).toEqual(times);
  expect(() => copyData(JSON.parse('{"__proto__":1}'))).toThrow(
    expect.objectContaining({ code: 'bad-answer' }),
  );
});

test('members encode results and decode commands as release 1.0.0 does', () => {
  const values = ['\uFEFF'.padEnd(300), new Date(Number.NaN), '\uD800'.padEnd(51)];
  expect(encodeData(values)).toEqual(standard.encode(values));
  expect(decodeData(standard.encode(values))).toEqual([' '.repeat(299), new Date(0), '\uFFFD'.padEnd(51)]);
});

test('a stored command keeps the keys constructor and prototype, and a short text its unpaired surrogate', () => {
  const stored = Uint8Array.fromHex('82ab636f6e7374727563746f7201a970726f746f74797065a3eda080');
  expect(decodeData(stored)).toEqual({ constructor: 1, prototype: '\uD800' });
});
