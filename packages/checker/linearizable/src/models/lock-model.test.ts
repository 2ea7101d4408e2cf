import { expect, it } from 'vitest';
import { judge } from '../judge-history.js';
import { readHistory } from '../read/read-history.js';
import { lock } from './lock-model.js';

const verdictOn = (text: string): string => judge(readHistory(text).events, lock()).type;

const held = '1 :invoke :acquire nil\n1 :ok :acquire 5\n';

it.each([
  ['holds', 'holds'],
  ['release', 'holds'],
  ['holds', 'release'],
])('a lease that has ended (%s → false) does not come back (%s → true)', (first, second) => {
  const ended = `${held}1 :invoke :${first} 5\n1 :ok :${first} false\n`;
  expect(verdictOn(ended)).toBe('linearizable');
  expect(verdictOn(`${ended}1 :invoke :${second} 5\n1 :ok :${second} true`)).toBe('not-linearizable');
});

it('a token that nobody was told can only be that of a call without an answer', () => {
  const holds = '2 :invoke :holds 7\n2 :ok :holds true\n';
  expect(verdictOn(`${held}${holds}`)).toBe('not-linearizable');
  const lost = `${held}3 :invoke :acquire nil\n3 :info :acquire nil\n`;
  expect(verdictOn(`${lost}${holds}`)).toBe('linearizable');
  // After that, nobody holds the lock with a lower one.
  expect(verdictOn(`${lost}${holds}1 :invoke :holds 5\n1 :ok :holds true`)).toBe('not-linearizable');
});

it('a token is the same as text and as a number', () => {
  const text = '1 :invoke :acquire nil\n1 :ok :acquire "5"\n1 :invoke :holds 5\n1 :ok :holds true';
  expect(verdictOn(text)).toBe('linearizable');
});
