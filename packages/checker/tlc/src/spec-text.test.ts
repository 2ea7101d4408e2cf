import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { identifiers, withoutComments } from './spec-text.js';

const lengths = (text: string): number[] => text.split('\n').map((line) => line.length);

describe('withoutComments', () => {
  it.each([
    ['a \\* b', 'a     '],
    ['a (* b *) c', 'a         c'],
    ['a (* b (* c *) d *) e', 'a                   e'],
    ['(* a \\* *) b', '           b'],
    ['\\* (* a\nb', '       \nb'],
    ['"(* a" b', '"(* a" b'],
    ['"\\"(*" b', '"\\"(*" b'],
    ['a (* never closed', 'a                '],
  ])('%j', (text, expected) => {
    expect(withoutComments(text)).toBe(expected);
  });

  it('optionally blanks strings too', () => {
    expect(withoutComments('a "EXTENDS b" c', { strings: 'blank' })).toBe('a             c');
  });

  it('preserves line lengths', async () => {
    const token = fc.constantFrom('(*', '*)', '\\*', '"', '\n', 'a', ' ', '\\');
    await fc.assert(
      fc.property(fc.array(token), (tokens) => {
        const text = tokens.join('');
        expect(lengths(withoutComments(text, { strings: 'blank' }))).toEqual(lengths(text));
      }),
    );
  });
});

describe('identifiers', () => {
  it('returns the words outside comments and strings, except numbers', () => {
    expect([...identifiers('Phase1a_0 == "str" /\\ 0..12 \\* word\n1b')]).toEqual(['Phase1a_0', '1b']);
  });
});
