import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { clusterProblems } from '@synod/roles';
import { parse } from 'acorn';
import { describe, expect, it } from 'vitest';
import { packageFolder } from '../compiled-source.js';
import { patched } from './load-copy.js';
import { mistakesIn } from './mistake.js';
import { hiddenMistakes, mistakes } from './mistake-catalogue.js';
import { packageIn } from './scenario.js';

const all = [...mistakes, ...hiddenMistakes];

describe('the catalogue of protocol mistakes', () => {
  it('has at least thirty that are caught, twenty in a log, and fifteen of the services', () => {
    const of = (name: string): number =>
      mistakes.filter(({ scenario }) => packageIn(scenario) === name).length;
    expect(of('roles')).toBeGreaterThanOrEqual(30);
    expect(of('replica')).toBeGreaterThanOrEqual(20);
    expect(of('services')).toBeGreaterThanOrEqual(15);
  });

  it('names each mistake once, and no two are the same', () => {
    expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
    expect(new Set(all.map(({ patches }) => JSON.stringify(patches))).size).toBe(all.length);
  });

  it('says of each what it is in a sentence', () => {
    for (const { id, mistake } of all) expect(mistake, id).toMatch(/^[A-Z].*\.$/);
    for (const { id, proof } of hiddenMistakes) expect(proof, id).toMatch(/^[A-Z].*\.$/);
  });

  it.each(all)('$id fits the code as it is built, and is JavaScript', async ({ id, patches, scenario }) => {
    const built = join(packageFolder(packageIn(scenario)), 'dist');
    const texts = new Map<string, string>();
    for (const patch of patches) {
      // An earlier build may have left the file there.
      expect(existsSync(join(built, '../src', patch.file.replace(/js$/, 'ts')))).toBe(true);
      const before = texts.get(patch.file) ?? (await readFile(join(built, patch.file), 'utf8'));
      texts.set(patch.file, patched(before, patch, id));
    }
    for (const text of texts.values()) {
      expect(() => parse(text, { ecmaVersion: 2023, sourceType: 'module' })).not.toThrow();
    }
  });

  it('refuses a mistake in a scenario that nobody knows', () => {
    expect(() => mistakesIn('role/wrong (two nodes): Wrong.\n@ role.js\n- a\n+ b')).toThrow(
      'role/wrong (two nodes)',
    );
  });

  it('has no cluster that would be refused', () => {
    for (const { id, scenario } of all) expect(clusterProblems(scenario.cluster), id).toEqual([]);
  });
});

describe('a patch', () => {
  const patch = { file: 'vote.js', find: 'bal', replace: 'b' };

  it('replaces what stands there once', () => {
    expect(patched('if (bal)', patch, 'm')).toBe('if (b)');
    expect(patched('$&bal', { ...patch, replace: '$&' }, 'm')).toBe('$&$&');
  });

  it('replaces it in one function, where others have the same text', () => {
    const text = 'function a() {\n  bal;\n}\nfunction b() {\n  bal;\n}\n';
    expect(patched(text, { ...patch, in: 'b' }, 'm')).toBe(
      'function a() {\n  bal;\n}\nfunction b() {\n  b;\n}\n',
    );
    expect(() => patched(text, { ...patch, in: 'c' }, 'm')).toThrow(/"bal" is not there/);
  });

  it('whose text is gone, or is there twice, is named', () => {
    expect(() => patched('if (ballot < 0 || bal)', patch, 'acceptor/m')).toThrow(
      'the source has changed: "bal" is there 2 times, and the mutant acceptor/m replaces it; write the mutant anew',
    );
    expect(() => patched('none', patch, 'acceptor/m')).toThrow(/"bal" is not there/);
  });
});
