import { describe, expect, it } from 'vitest';
import { readSource } from './typescript-source.js';

const text = `import { x } from 'y'; // not in anything
/** One. @spec M!f */
export function* f<T>(k: K, { a }: { a: string }, b = 2): Iterable<T> { // opens
  // on its own
  const url = 'http://' + \`//\${'//'} \`; /* // in a block */ // trails
  for (const m of k) yield m as T;
} // closes

/**
 * Several lines.
 *
 * @spec M!g
 */
export const g = (s: S): boolean => s.ok; // g's own

/** @spec M!T */
export type T = U & {
  /** @spec M!field */
  readonly field: string;
};
export { h, i as j } from './h.js';
export type { K } from './k.js';
`;

describe('readSource', () => {
  const { declarations, tags, reexports } = readSource(text, 'f.ts');
  const trailing = (name: string): readonly string[] =>
    declarations.find((declaration) => declaration.name === name)?.trailing.map((comment) => comment.text) ??
    [];

  it('lists the exported functions, types and fields', () => {
    expect(declarations.map(({ kind, name, line }) => [kind, name, line])).toEqual([
      ['function', 'f', 3],
      ['function', 'g', 14],
      ['type', 'T', 17],
      ['field', 'field', 19],
    ]);
    expect(declarations[0]?.parameters).toEqual(['k', '…', 'b']);
  });

  it('collects trailing comments, but not strings or other comments', () => {
    expect(trailing('f')).toEqual([' opens', ' trails', ' closes']);
    expect(trailing('g')).toEqual([" g's own"]);
  });

  it('links each @spec tag to the declaration that it documents', () => {
    expect(tags.map(({ reference, line, declaration }) => [reference, line, declaration?.name])).toEqual([
      ['M!f', 2, 'f'],
      ['M!g', 12, 'g'],
      ['M!T', 16, 'T'],
      ['M!field', 18, 'field'],
    ]);
  });

  it('lists re-exported names', () => {
    expect(reexports).toEqual(['h', 'j', 'K']);
  });

  it('rejects a syntax error with its line', () => {
    expect(() => readSource('const a = 1;\nexport function (', 'bad.ts')).toThrow(
      expect.objectContaining({ code: 'typescript-syntax', place: { file: 'bad.ts', line: 2 } }),
    );
  });
});
