import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { firstDifference } from './difference.js';
import { joinTokens, type Token, tokensOfLine } from './tokens.js';

const tokens = (...lines: readonly string[]): readonly Token[] =>
  lines.flatMap((line, index) => tokensOfLine(line, index + 1));

/** Formats the first difference as `spec | code`. */
function differenceText(spec: string, code: string): string | undefined {
  const difference = firstDifference(tokens(spec), tokens(code));
  return difference && `${difference.spec.text} | ${difference.code.text}`;
}

describe('tokensOfLine', () => {
  it.each([
    ['m.bal>=maxBal[a]', 'm . bal >= maxBal [ a ]'],
    ["maxBal' = [f EXCEPT ![a] = b]", "maxBal ' = [ f EXCEPT ! [ a ] = b ]"],
    ['{<<b, v>>} \\cup V!S(Q)', '{ << b , v >> } \\cup V ! S ( Q )'],
    ['[type |-> "1a \\" //"]', '[ type |-> "1a \\" //" ]'],
    ['\\/ -1..(b-1) # {}=>c /\\ d', '\\/ - 1 .. ( b - 1 ) # { } => c /\\ d'],
    ['S \\ {a}', 'S \\ { a }'],
  ])('tokenizes %s', (text, words) => {
    expect(
      tokens(text)
        .map((token) => token.text)
        .join(' '),
    ).toBe(words);
  });

  it('records lines and columns', () => {
    expect(tokens('a', '  b c').map(({ line, column }) => [line, column])).toEqual([
      [1, 1],
      [2, 3],
      [2, 5],
    ]);
  });
});

describe('firstDifference', () => {
  it.each([
    ['a changed conjunct', '/\\ a /\\ b > c /\\ d', '/\\ a /\\ b >= c /\\ d', 'b > c | b >= c'],
    ['a missing conjunct', '/\\ a /\\ b /\\ c', '/\\ a /\\ c', 'b | c'],
    ['a missing last conjunct', '/\\ a /\\ b', '/\\ a', '/\\ b | '],
    ['an extra conjunct', '/\\ a', '/\\ a /\\ b', ' | /\\ b'],
    ['extra tokens in the last conjunct', '/\\ a', '/\\ a + 1', 'a | a + 1'],
    ['extra tokens in an earlier conjunct', '/\\ a /\\ b', '/\\ a + 1 /\\ b', 'a | a + 1'],
    ['a different bullet', '/\\ a /\\ b', '/\\ a \\/ b', '/\\ b | \\/ b'],
    ['an extra bullet', '/\\ \\/ a \\/ b', '/\\ a \\/ b', '\\/ a | a'],
    ['merged tokens', 'a b', 'ab', 'a b | ab'],
    ['a different string', '"1a"', '"1 a"', '"1a" | "1 a"'],
    ['empty text', 'a', '', 'a | '],
  ])('reports %s', (_, spec, code, expected) => {
    expect(differenceText(spec, code)).toBe(expected);
  });

  it('reports the line in each text', () => {
    const difference = firstDifference(tokens('/\\ a', '/\\ b', '/\\ c'), tokens('/\\ a /\\', 'd'));
    expect(difference).toMatchObject({ spec: { line: 2 }, code: { line: 2 } });
  });

  const word = fc.constantFrom('/\\', '\\/', 'a', 'b', '>=', '>', '(', ')', '"1a"', '\\in', "'", '..');
  const words = fc.array(word, { minLength: 1, maxLength: 30 });

  it('ignores whitespace and line breaks', async () => {
    await fc.assert(
      fc.property(words, fc.array(fc.constantFrom(' ', '   ', '\n', '\n  ')), (text, blanks) => {
        const spaced = text.map((token, index) => `${blanks[index] ?? ' '}${token}`).join('');
        expect(firstDifference(tokens(text.join(' ')), tokens(...spaced.split('\n')))).toBeUndefined();
      }),
    );
  });

  it('finds any replaced token, and reports its conjunct', async () => {
    await fc.assert(
      fc.property(words, fc.nat(), (text, chosen) => {
        const other = (text as readonly string[]).with(chosen % text.length, 'other');
        const difference = firstDifference(tokens(text.join(' ')), tokens(other.join(' ')));
        expect(difference?.code.text).toContain('other');
      }),
    );
  });

  it('finds any deleted token', async () => {
    await fc.assert(
      fc.property(words, fc.nat(), (text, chosen) => {
        const shortened = text.toSpliced(chosen % text.length, 1);
        expect(firstDifference(tokens(text.join(' ')), tokens(shortened.join(' ')))).toBeDefined();
      }),
    );
  });

  it('reconstructs a conjunct from its tokens', () => {
    const text = "/\\ maxBal' = [maxBal EXCEPT ![a] = m.bal]";
    expect(joinTokens(tokens(text))).toBe(text);
  });
});
