import { describe, expect, it } from 'vitest';
import { type Definition, type Expression, type Module, parseModule } from '../index.js';
import { subexpressions } from './syntax.js';

const read = (lines: readonly string[], end = '\n'): Promise<Module> =>
  parseModule(['---- MODULE M ----', ...lines, '===='].join(end), 'M.tla');

/** Summarizes an expression by its lists, operators and leaves. */
function shape(expression: Expression): string {
  const within = subexpressions(expression).map(shape).join(' ');
  if (expression.type === 'conjunction') return `and(${within})`;
  if (expression.type === 'disjunction') return `or(${within})`;
  return within === ''
    ? expression.span.text
    : `${expression.type === 'apply' ? expression.name : '…'}(${within})`;
}

const bodyOf = ({ units: [unit] }: Module): Expression => (unit as Definition).body;

describe('column alignment of bulleted lists', () => {
  // The expected meanings are those of TLC 2.18.
  it.each([
    ['has tab stops every 8 columns', ['Low  == /\\ a', '\t/\\ b => c', '\t/\\ d'], 'and(a =>(b c) d)'],
    [
      'advances to a tab stop from any column',
      ['D == \t/\\ a', '   \t/\\ b', ' \t \t /\\ c'],
      'and(a and(b c))',
    ],
    [
      'counts tabs after text and inside comments',
      ['D == (*\t*)\t/\\ a', '\t\t/\\ b => c', '\t\t/\\ d'],
      'and(a =>(b c) d)',
    ],
    [
      'counts tabs inside strings',
      ['D == "\t" = a \\/ /\\ b', '\t\t /\\ c => d', '\t\t /\\ e'],
      'or(=("\t" a) and(b =>(c d) e))',
    ],
    [
      'counts a surrogate pair as two columns',
      ['D == "\u{1d54f}" \\/ /\\ a', '             /\\ b => c'],
      'or("\u{1d54f}" and(a =>(b c)))',
    ],
  ])('%s', async (_, lines, expected) => {
    expect(shape(bodyOf(await read(lines)))).toBe(expected);
  });

  it.each(['\r', '\r\n', '\n'])('restarts after a line that ends in %j', async (end) => {
    const module = await read(['D == /\\ a', '     /\\ b => c', '     /\\ d', 'E == (', ')'], end).catch(
      (error: unknown) => error,
    );
    expect(module).toMatchObject({ place: { line: 6 } });
    expect(shape(bodyOf(await read(['D == /\\ a', '     /\\ b => c', '     /\\ d'], end)))).toBe(
      'and(a =>(b c) d)',
    );
  });

  it('does not affect source locations, in which a tab is one column', async () => {
    const module = await read(['D ==\t/\\ a', '\t/\\ "\t" \\* \t', '\t/\\\tlast']);
    const items = subexpressions(bodyOf(module)).map(({ span }) => [
      span.line,
      span.column,
      span.endColumn,
      span.text,
    ]);
    expect(items).toEqual([
      [2, 9, 10, 'a'],
      [3, 5, 8, '"\t"'],
      [4, 5, 9, 'last'],
    ]);
    expect(module.lines[2]).toBe('\t/\\ "\t" \\* \t');
  });
});

describe('lookalike characters', () => {
  it.each([
    ['D ==\u00a0x', 'found a no-break space (U+00A0): use an ordinary space', 5],
    ['D == x\f', 'found a form feed (U+000C): use an ordinary space', 7],
    ['D == \u201ca\u201d', 'found a curly quotation mark, \u201c (U+201C): use "', 6],
    ['D == 3 \u2212 1', 'found a dash, \u2212 (U+2212): use -', 8],
    ['D == \u00e9', 'the character \u00e9 (U+00E9) is allowed only in strings and comments', 6],
    ['D == \u0001', 'the character U+0001 is allowed only in strings and comments', 6],
  ])('are named in the error: %j', async (line, message, column) => {
    await expect(read([line])).rejects.toMatchObject({
      code: 'tla-syntax',
      message,
      place: { line: 2, column },
    });
  });

  it('are allowed in strings and comments, and Unicode operators are accepted as in TLC', async () => {
    const module = await read([
      '\\* \u00a0 \f \u2028 \u201c',
      'D \u225c "\u201c\u00a0" \u2208 x (* \u00e9 *)',
    ]);
    expect(shape(bodyOf(module))).toBe('\\in("\u201c\u00a0" x)');
  });
});
