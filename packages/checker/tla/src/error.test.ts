import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, test } from 'vitest';
import { describeFileError, isOutOfMemory } from './error.js';

/** Returns the error that `act` throws. */
function thrownBy(act: () => unknown): unknown {
  try {
    return act();
  } catch (error) {
    return error;
  }
}

describe('isOutOfMemory', () => {
  it.each<readonly [string, () => unknown]>([
    ['a string would be too long', () => 'ab'.repeat(2 ** 29)],
    ['an array would be too long', () => (Array.from<number>({ length: 1 }).length = 2 ** 33)],
    ['an array cannot be allocated', () => new Float64Array(2 ** 40)],
  ])('is true if %s', (_, act) => {
    expect(isOutOfMemory(thrownBy(act))).toBe(true);
  });

  it('is false for a stack overflow and for other range errors', () => {
    const deep = (): number => deep() + 1;
    expect(isOutOfMemory(thrownBy(deep))).toBe(false);
    expect(isOutOfMemory(thrownBy(() => ' '.repeat(-1)))).toBe(false);
  });
});

function readFailure(path: string): string {
  try {
    readFileSync(path);
  } catch (cause) {
    return describeFileError(cause);
  }
  return 'it can be read';
}

test.each([
  ['none.tla', 'no such file'],
  ['.', 'it is a directory'],
  ['index.ts/none.tla', 'no such file'],
  ['index.ts', 'it can be read'],
])('describes an attempt to read %s: %s', (name, reason) => {
  expect(readFailure(join(import.meta.dirname, name))).toBe(reason);
});

test('describeFileError passes unknown errors through', () => {
  expect(describeFileError(new Error('the disk is on fire'))).toBe('the disk is on fire');
  expect(describeFileError('a string')).toBe('a string');
});
