import { expect, it } from 'vitest';
import { majorities } from './majorities.js';

it.each([
  ['a', ['a']],
  ['ab', ['ab']],
  ['abc', ['ab', 'ac', 'bc']],
  ['abcd', ['abc', 'abd', 'acd', 'bcd']],
])('the majorities of %s have more than half of the members', (members, expected) => {
  expect(majorities(members.split('')).map((majority) => majority.join(''))).toEqual(expected);
});
