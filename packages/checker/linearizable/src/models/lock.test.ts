import { expect, it } from 'vitest';
import { searchHistory } from '../check.js';
import { readHistory } from '../read/formats.js';
import { lock } from './lock.js';

const verdictOf = (text: string): string => searchHistory(readHistory(text).events, lock()).type;

const held = '1 :invoke :acquire nil\n1 :ok :acquire 5\n';

it.each([
  ['holds', 'holds'],
  ['release', 'holds'],
  ['holds', 'release'],
])('an expired lease (%s → false) is never held again (%s → true)', (first, second) => {
  const ended = `${held}1 :invoke :${first} 5\n1 :ok :${first} false\n`;
  expect(verdictOf(ended)).toBe('linearizable');
  expect(verdictOf(`${ended}1 :invoke :${second} 5\n1 :ok :${second} true`)).toBe('not-linearizable');
});

it('a token that no result reported must belong to an acquire of unknown outcome', () => {
  const holds = '2 :invoke :holds 7\n2 :ok :holds true\n';
  expect(verdictOf(`${held}${holds}`)).toBe('not-linearizable');
  const lost = `${held}3 :invoke :acquire nil\n3 :info :acquire nil\n`;
  expect(verdictOf(`${lost}${holds}`)).toBe('linearizable');
  // Once token 7 has held the lock, no lower token can hold it.
  expect(verdictOf(`${lost}${holds}1 :invoke :holds 5\n1 :ok :holds true`)).toBe('not-linearizable');
});

it('treats the string and number forms of a token as equal', () => {
  const text = '1 :invoke :acquire nil\n1 :ok :acquire "5"\n1 :invoke :holds 5\n1 :ok :holds true';
  expect(verdictOf(text)).toBe('linearizable');
});
