import { expect, test } from 'vitest';
import { majorityDigest } from './witnesses.js';

/** Parses `DIGEST` or `DIGEST<ORIGIN` for replicas 1, 2, …; `-` is a member that has not reported. */
const witnesses = (text: string) =>
  text.split(' ').map((word, i) => {
    const [digest, ...origins] = word.split('<');
    return {
      replica: i + 1,
      origins: origins.map(Number),
      digest: digest === '-' ? undefined : Number(digest),
    };
  });

test.each([
  ['two of three', '9 7 7', 7],
  ['one against one', '9 7 -', undefined],
  ['a single member', '7', undefined],
  ['three different states', '7 8 9', undefined],
  ['two of five, with two down', '9 7 7 - -', undefined],
  ['a member and its copy', '9 7 9<1', undefined],
  ['two copies of a removed member', '9<8 7 9<8', undefined],
  ['a chain of copies', '9 7 9<1 9<3', undefined],
  ['a copy of unknown origin', '9 7 9<0', undefined],
  ['two members against a member and its two copies', '9 7 7 9<1 9<1', 7],
  ['a copy and another member against the origin', '9 7 7<1', 7],
  ['two copies that each agree with the origin of the other', '9 7 7<1 9<2', undefined],
])('the clear majority of %s', (_, text, expected) => {
  expect(majorityDigest(witnesses(text))).toBe(expected);
});
