import { describe, expect, test } from 'vitest';
import { type ValueReader, valueReader } from './value-reader.js';

/** Whether the reader caches this text, that is, returns the same object twice. */
function caches(read: ValueReader, text: string): boolean {
  return read(text) === read(text);
}

describe('valueReader', () => {
  test('returns the same object for the same text', () => {
    const read = valueReader();
    expect(read('<<1, x>>')).toEqual({ value: [1, Symbol.for('x')], key: '<<1, x>>' });
    expect(caches(read, '<<1, x>>')).toBe(true);
    expect(read('<<1,x>>')).not.toBe(read('<<1, x>>'));
  });

  test('clears its cache when it is full', () => {
    const read = valueReader(1000);
    const first = read('first');
    const long = read('x'.repeat(900));
    expect(read('x'.repeat(900))).toBe(long);
    expect(read('first')).not.toBe(first);
  });

  test('stops caching when the hit rate is too low', () => {
    const read = valueReader();
    const cached = read('kept');
    for (let i = 0; i < 4094; i++) read(`${i}`);
    expect(read('kept')).toBe(cached);
    expect(caches(read, 'kept')).toBe(false);
  });

  test('keeps caching when the hit rate is high enough', () => {
    const read = valueReader();
    const cached = read('kept');
    for (let i = 0; i < 20_000; i++) read(i % 10 === 0 ? 'kept' : `${i}`);
    expect(read('kept')).toBe(cached);
  });
});
