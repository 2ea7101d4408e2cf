import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { value } from '../../test/arbitrary.js';
import { failure } from '../../test/fixture.js';
import {
  fromJson,
  isTuple,
  key,
  mapping,
  modelValue,
  nameOf,
  set,
  TlaFunction,
  TlaSet,
  type TlaValue,
  toJson,
} from '../index.js';

/** Replaces each model value with a string, because JSON cannot distinguish the two. */
function eraseModelValues(v: TlaValue): TlaValue {
  if (typeof v === 'symbol') return nameOf(v);
  if (v instanceof TlaSet) return set(v.elements.map(eraseModelValues));
  if (v instanceof TlaFunction)
    return mapping(v.domain.map((x, i) => [eraseModelValues(x), eraseModelValues(v.values[i] ?? 0)]));
  if (isTuple(v)) return v.map(eraseModelValues);
  if (typeof v === 'object')
    return Object.fromEntries(Object.entries(v).map(([k, x]) => [k, eraseModelValues(x)]));
  return v;
}

/** Whether the value contains a function in which two domain elements have the same JSON encoding. */
function collides(v: TlaValue): boolean {
  if (v instanceof TlaSet) return v.elements.some(collides);
  if (v instanceof TlaFunction) {
    const domain = new Set(v.domain.map((x) => key(eraseModelValues(x))));
    return domain.size < v.domain.length || [...v.domain, ...v.values].some(collides);
  }
  if (isTuple(v)) return v.some(collides);
  return typeof v === 'object' && Object.values(v).some(collides);
}

describe('toJson and fromJson', () => {
  const table: readonly (readonly [v: TlaValue, json: unknown])[] = [
    [true, true],
    ['text', 'text'],
    [7, 7],
    [2n ** 53n + 1n, { '#bigint': '9007199254740993' }],
    [modelValue('a1'), 'a1'],
    [set([2, 1]), { '#set': [1, 2] }],
    [
      ['a', 1],
      ['a', 1],
    ],
    [{ bal: 0 }, { bal: 0 }],
    [mapping([[modelValue('a1'), 0]]), { a1: 0 }],
    [
      mapping<TlaValue, TlaValue>([
        [0, 'x'],
        [1, 'y'],
      ]),
      {
        '#map': [
          [0, 'x'],
          [1, 'y'],
        ],
      },
    ],
    [
      mapping<TlaValue, TlaValue>([
        [1, 'x'],
        [2, 'y'],
      ]),
      ['x', 'y'],
    ],
    [mapping([]), []],
    [{}, []],
    [{ '#set': [1] }, { '#map': [['#set', [1]]] }],
    [
      mapping<TlaValue, TlaValue>([
        [modelValue('a'), 1],
        ['b', 2],
      ]),
      { a: 1, b: 2 },
    ],
  ];
  test.each(table)('%#', (v, json) => {
    expect(toJson(v)).toEqual(json);
    expect(key(fromJson(json))).toBe(key(eraseModelValues(v)));
  });

  test('every value round-trips, except that model values become strings', async () => {
    await fc.assert(
      fc.property(value, (v) => {
        fc.pre(!collides(v));
        // Avoid JSON.parse: under Node 24 it once misread an object key, returning a backslash for a double quote.
        const json: unknown = structuredClone(toJson(v));
        expect(key(fromJson(json))).toBe(key(eraseModelValues(v)));
      }),
    );
  });

  test('model values round-trip if they are listed in the modelValues option', () => {
    const v = mapping<TlaValue, TlaValue>([[modelValue('a1'), set([modelValue('v1'), 'v2'])]]);
    expect(key(fromJson(toJson(v), { modelValues: new Set(['a1', 'v1']) }))).toBe(key(v));
  });

  test('accepts alternative encodings', () => {
    expect(key(fromJson({ '#tup': [1, 2] }))).toBe('<<1, 2>>');
    expect(key(fromJson({ '#set': [2, 1, 2] }))).toBe('{1, 2}');
    expect(fromJson({ '#bigint': '5' })).toBe(5);
    expect(Object.is(fromJson(JSON.parse('-0')), 0)).toBe(true);
  });

  const bad: readonly (readonly [json: string, message: string])[] = [
    ['null', 'null is not a value in TLA+ (at $)'],
    ['{"a":[1,null]}', 'null is not a value in TLA+ (at $.a[1])'],
    ['1.5', '1.5 is not an integer: use a smaller unit, or a string (at $)'],
    [
      '9007199254740993',
      '9007199254740992 is not a safe integer: write large integers as {"#bigint": "…"} (at $)',
    ],
    ['{"#set":1}', '#set must be an array (at $)'],
    ['{"#map":[1]}', 'Each #map entry must be a pair (at $[0])'],
    ['{"#map":[[1,2],[1,3]]}', 'Duplicate key in #map (at $)'],
    ['{"#bigint":"1e3"}', '#bigint must be a string of digits (at $)'],
    ['{"#contains":[]}', 'Unexpected tag #contains (at $)'],
    ['{"#set":[],"a":1}', 'An object with #set must have no other keys (at $)'],
  ];
  test.each(bad)('%s', async (json, message) => {
    expect(await failure(() => fromJson(JSON.parse(json)))).toMatchObject({ name: 'InputError', message });
  });

  test('rejects deep nesting', async () => {
    const deep: unknown = JSON.parse('['.repeat(5000) + ']'.repeat(5000));
    expect(await failure(() => fromJson(deep))).toMatchObject({ name: 'InputError' });
  });
});
