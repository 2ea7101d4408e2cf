import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, test } from 'vitest';
import { whyUnreadable } from './error.js';
import { isOutOfMemory } from './index.js';

/** The error that is thrown. */
function thrownBy(act: () => unknown): unknown {
  try {
    return act();
  } catch (error) {
    return error;
  }
}

describe('memory has run out where', () => {
  it.each<readonly [string, () => unknown]>([
    ['a string would be too long', () => 'ab'.repeat(2 ** 29)],
    ['an array would be too long', () => (Array.from<number>({ length: 1 }).length = 2 ** 33)],
    ['there is no room for an array', () => new Float64Array(2 ** 40)],
    ['a buffer cannot be one string', () => Buffer.alloc(2 ** 29 + 2 ** 20).toString('latin1')],
  ])('%s', (_, act) => {
    expect(isOutOfMemory(thrownBy(act))).toBe(true);
  });

  it('a recursion is no such thing, nor is a wrong number', () => {
    const deep = (): number => deep() + 1;
    expect(isOutOfMemory(thrownBy(deep))).toBe(false);
    expect(isOutOfMemory(thrownBy(() => ' '.repeat(-1)))).toBe(false);
  });
});

function whyNot(path: string): string {
  try {
    readFileSync(path);
  } catch (cause) {
    return whyUnreadable(cause);
  }
  return 'it can be read';
}

test.each([
  ['none.tla', 'there is no such file'],
  ['.', 'it is a folder, not a file'],
  ['index.ts/none.tla', 'there is no such file'],
  ['index.ts', 'it can be read'],
])('%s: %s', (name, why) => {
  expect(whyNot(join(import.meta.dirname, name))).toBe(why);
});

test('what is not known is told as it was thrown', () => {
  expect(whyUnreadable(new Error('the disk is on fire'))).toBe('the disk is on fire');
  expect(whyUnreadable('a text')).toBe('a text');
});
