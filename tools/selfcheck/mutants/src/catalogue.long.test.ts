import { readFileSync } from 'node:fs';
import { parse } from 'acorn';
import { describe, expect, it } from 'vitest';
import { catalogue } from './catalogue.js';
import { packageDir } from './compiled-source.js';
import { applyMutation } from './tree.js';

const mutants = await catalogue();

describe('the mutant catalogue', () => {
  it('always produces different, valid code with the same line numbers', () => {
    const invalid = mutants.filter((mutant) => {
      const text = readFileSync(`${packageDir(mutant.transcription)}/dist/${mutant.file}`, 'utf8');
      const mutated = applyMutation(text, mutant);
      parse(mutated, { ecmaVersion: 2023, sourceType: 'module' });
      const lines = (source: string): number =>
        source.split('\n//# sourceMappingURL')[0]?.split('\n').length ?? 0;
      const imports = mutated.split('import {').length - text.split('import {').length;
      return mutated === text || lines(mutated) !== lines(text) + imports;
    });
    expect(invalid.map(({ id }) => id)).toEqual([]);
  });
});
