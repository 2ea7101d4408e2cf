import { mapping, modelValue, set } from '@synod/tla';
import { expect, it } from 'vitest';
import { hasDomain, isSequenceOf } from './operators.js';

it.each([
  [{ a: 1, b: 2 }, ['b', 'a'], true],
  [{ a: 1, b: 2 }, ['a'], false],
  [{ a: 1 }, ['a', 'b'], false],
  [{ a: 1, c: 2 }, ['a', 'b'], false],
  [{ a: 1, b: 2 }, ['a', 'a'], false],
  [{ 1: 'x' }, [1], false],
  [mapping([['a', 1]]), ['a'], true],
  [['x', 'y'], [1, 2], true],
  [['x', 'y'], [2, 1], true],
  [['x', 'y', 'z'], [1, 2], false],
  [['x', 'y'], [0, 1], false],
  [set([1, 2]), [1, 2], false],
  ['ab', [1, 2], false],
  [modelValue('None'), [], false],
])('hasDomain(%o, %j) is %s', (f, domain, expected) => {
  expect(hasDomain(f, ...domain)).toBe(expected);
});

it.each([
  [[], 0, true],
  [[], -1, true],
  [[], 1, false],
  [[1, 2], 2, true],
  [[1, 2], 1, false],
  [[1, -2], 2, false],
  [mapping([[1, 1]]), 1, true],
  [mapping([[2, 1]]), 1, false],
  ['a', 1, false],
])('isSequenceOf(%o, %i, positive) is %s', (f, length, expected) => {
  expect(isSequenceOf(f as number[], length, (n) => n > 0)).toBe(expected);
});
