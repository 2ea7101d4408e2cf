import { describe, expect, test } from 'vitest';
import { type ValueReader, valueReader } from './value-reader.js';

/** Whether a text is remembered: then it gives the same object again. */
function remembers(read: ValueReader, text: string): boolean {
  return read(text) === read(text);
}

describe('a reader of values', () => {
  test('gives the same object for the same text', () => {
    const read = valueReader();
    expect(read('<<1, x>>')).toEqual({ value: [1, Symbol.for('x')], key: '<<1, x>>' });
    expect(remembers(read, '<<1, x>>')).toBe(true);
    expect(read('<<1,x>>')).not.toBe(read('<<1, x>>'));
  });

  test('forgets when it is full', () => {
    const read = valueReader(1000);
    const first = read('first');
    const long = read('x'.repeat(900));
    expect(read('x'.repeat(900))).toBe(long);
    expect(read('first')).not.toBe(first);
  });

  test('stops remembering when hardly any text comes again', () => {
    const read = valueReader();
    const kept = read('kept');
    for (let i = 0; i < 4094; i++) read(`${i}`);
    expect(read('kept')).toBe(kept);
    expect(remembers(read, 'kept')).toBe(false);
  });

  test('goes on when enough do', () => {
    const read = valueReader();
    const kept = read('kept');
    for (let i = 0; i < 20_000; i++) read(i % 10 === 0 ? 'kept' : `${i}`);
    expect(read('kept')).toBe(kept);
  });
});
