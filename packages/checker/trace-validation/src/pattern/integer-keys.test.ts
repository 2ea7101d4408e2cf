import { interpretations, matches } from '@synod/state-space/internal';
import { type Json, key, parseValue } from '@synod/tla';
import { expect, it } from 'vitest';
import { readPattern } from './read.js';

it.each<[Json, string, boolean]>([
  [{ 1: 5 }, '<<5, 6>>', true],
  [{ 1: 6 }, '<<5, 6>>', false],
  [{ 0: 5, '-1': 6 }, '(0 :> 5 @@ -1 :> 6)', true],
  [{ '01': 5 }, '<<5>>', false],
  [{ 1: 5 }, '("1" :> 5)', true],
  [[{ 0: 5, 1: 6 }], '<<(0 :> 5 @@ 1 :> 6)>>', true],
  [[{ 0: 5 }], '<<(0 :> 5 @@ 1 :> 6)>>', false],
  [{ '#set': [{ 1: { 2: 7 } }] }, '{<<(2 :> 7)>>}', true],
  [{ '#set': [{ 1: { 2: 7 } }] }, '{<<(2 :> 8)>>}', false],
])('%j against %s matches: %s', (json, text, expected) => {
  expect(matches(readPattern(json, 'x', {}), parseValue(text))).toBe(expected);
});

it('a numeric key in a parameter may denote either a string or an integer', () => {
  expect(interpretations({ 1: 5 })?.map(key)).toEqual([key({ 1: 5 }), key([5])]);
});
