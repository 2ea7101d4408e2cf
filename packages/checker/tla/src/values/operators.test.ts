import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { value } from '../../test/arbitrary.js';
import {
  at,
  difference,
  EvaluationError,
  equal,
  except,
  exists,
  filter,
  forAll,
  functionOn,
  implies,
  including,
  intersection,
  interval,
  isFunctionOn,
  isSubset,
  key,
  map,
  mapping,
  product,
  set,
  type TlaFunction,
  type TlaSet,
  type TlaValue,
  union,
} from '../index.js';

const elements = fc.array(value, { maxLength: 6 });
const keys = (s: TlaSet): string[] => s.elements.map(key);

function expectKeys(actual: TlaSet, expected: Iterable<string>): void {
  expect(new Set(keys(actual))).toEqual(new Set(expected));
}

describe('sets', () => {
  test('an interval includes both bounds', () => {
    expect(key(interval(1, 3))).toBe('{1, 2, 3}');
    expect(key(interval(2, 1))).toBe('{}');
  });

  test('set operators agree with JavaScript sets of keys', async () => {
    await fc.assert(
      fc.property(elements, elements, value, (a, b, x) => {
        const [left, right] = [set(a), set(b)];
        const [inLeft, inRight] = [new Set(a.map(key)), new Set(b.map(key))];
        expectKeys(union(left, right), [...inLeft, ...inRight]);
        expectKeys(
          intersection(left, right),
          [...inLeft].filter((k) => inRight.has(k)),
        );
        expectKeys(
          difference(left, right),
          [...inLeft].filter((k) => !inRight.has(k)),
        );
        expectKeys(including(left, x), [...inLeft, key(x)]);
        expect(left.has(x)).toBe(inLeft.has(key(x)));
        expect(a.every((element) => left.has(element))).toBe(true);
        expect(isSubset(left, right)).toBe([...inLeft].every((k) => inRight.has(k)));
        expect(left.size).toBe(inLeft.size);
        // Every operation must return its elements in canonical order.
        for (const s of [union(left, right), including(left, x), filter(left, (e) => e !== x)]) {
          expect(keys(s)).toEqual(keys(set(s.elements.toReversed())));
        }
      }),
    );
  });

  test('including returns the same set if the element is already in it', () => {
    const s = set([1, 2]);
    expect(including(s, 2)).toBe(s);
  });

  test('map and interval', () => {
    expect(key(map(interval(-2, 2), (n) => n * n))).toBe('{0, 1, 4}');
    expect(key(interval(2, 1))).toBe('{}');
    expect(() => interval(0, 1e9).elements).toThrow(EvaluationError);
  });
});

describe('functions', () => {
  test('applying a function outside its domain throws', () => {
    const f = mapping<TlaValue, TlaValue>([
      ['a', 1],
      [[1, 2], 2],
      ['a', 3],
    ]);
    expect(at(f, 'a')).toBe(1);
    expect(at(f, [1, 2])).toBe(2);
    expect(() => at(f, 'b')).toThrow('"b" is outside the domain of ("a" :> 1 @@ <<1, 2>> :> 2)');
  });

  test('EXCEPT changes one value, and is a no-op outside the domain', () => {
    const f = functionOn(set([1, 2]), (n) => n);
    expect(key(except(f, 2, 5))).toBe('<<1, 5>>');
    expect(except(f, 3, 5)).toBe(f);
    expect(equal(f, [1, 2])).toBe(true);
  });

  test('a tuple is accepted as a function on 1..n', () => {
    const f = ['a', 'b'] as unknown as TlaFunction<number, string>;
    expect([at(f, 1), at(f, 2)]).toEqual(['a', 'b']);
    for (const n of [0, 3]) expect(() => at(f, n)).toThrow(`${n} is outside the domain of <<"a", "b">>`);
    expect([except(f, 2, 'c'), except(f, 3, 'c')]).toEqual([['a', 'c'], f]);
    const isString = (value: TlaValue): boolean => typeof value === 'string';
    const on = (domain: readonly number[]): boolean => isFunctionOn(f, set(domain), isString);
    expect([on([1, 2]), on([1]), on([1, 2, 3]), on([0, 1])]).toEqual([true, false, false, false]);
    expect(isFunctionOn(f, set([1, 2]), (value) => value === 'a')).toBe(false);
  });
});

describe('logic', () => {
  test('quantifiers over empty and non-empty domains', () => {
    expect(exists([], () => true)).toBe(false);
    expect(forAll([], () => false)).toBe(true);
    expect([exists([1, 2], (n) => n === 2), forAll([1, 2], (n) => n === 2)]).toEqual([true, false]);
  });

  test('implies short-circuits', () => {
    expect(
      implies(false, () => {
        throw new Error('looked at');
      }),
    ).toBe(true);
    expect([implies(true, () => true), implies(true, () => false)]).toEqual([true, false]);
  });

  test('products', () => {
    expect([
      ...product<TlaValue>([
        [1, 2],
        ['a', 'b'],
      ]),
    ]).toEqual([
      [1, 'a'],
      [1, 'b'],
      [2, 'a'],
      [2, 'b'],
    ]);
    expect([...product([])]).toEqual([[]]);
    expect([...product([[1], []])]).toEqual([]);
  });
});
