import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { validateCluster } from '@synod/roles';
import { parse } from 'acorn';
import { describe, expect, it } from 'vitest';
import { packageDir } from '../compiled-source.js';
import { parseBugs } from './bug.js';
import { seededBugs, undetectableBugs } from './catalogue.js';
import { applyPatch } from './patch.js';
import { packageUnderTest } from './scenario.js';

const all = [...seededBugs, ...undetectableBugs];

describe('the catalogue of seeded bugs', () => {
  it('has at least 30 detectable bugs in the roles, 20 in the log and 15 in the services', () => {
    const countFor = (name: string): number =>
      seededBugs.filter(({ scenario }) => packageUnderTest(scenario) === name).length;
    expect(countFor('roles')).toBeGreaterThanOrEqual(30);
    expect(countFor('replica')).toBeGreaterThanOrEqual(20);
    expect(countFor('services')).toBeGreaterThanOrEqual(15);
  });

  it('has unique ids and unique patches', () => {
    expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
    expect(new Set(all.map(({ patches }) => JSON.stringify(patches))).size).toBe(all.length);
  });

  it('has a description of each bug', () => {
    for (const { id, mistake } of all) expect(mistake, id).toMatch(/^[A-Z].*\.$/);
    for (const { id, proof } of undetectableBugs) expect(proof, id).toMatch(/^[A-Z].*\.$/);
  });

  it.each(all)(
    '$id applies to the built code and yields valid JavaScript',
    async ({ id, patches, scenario }) => {
      const built = join(packageDir(packageUnderTest(scenario)), 'dist');
      const texts = new Map<string, string>();
      for (const patch of patches) {
        // The compiled file may be left over from an earlier build.
        expect(existsSync(join(built, '../src', patch.file.replace(/js$/, 'ts')))).toBe(true);
        const before = texts.get(patch.file) ?? (await readFile(join(built, patch.file), 'utf8'));
        texts.set(patch.file, applyPatch(before, patch, id));
      }
      for (const text of texts.values()) {
        expect(() => parse(text, { ecmaVersion: 2023, sourceType: 'module' })).not.toThrow();
      }
    },
  );

  it('rejects a bug with an unknown scenario', () => {
    expect(() => parseBugs('role/wrong (two nodes): Wrong.\n@ role.js\n- a\n+ b')).toThrow(
      'role/wrong (two nodes)',
    );
  });

  it('uses only valid cluster configurations', () => {
    for (const { id, scenario } of all) expect(validateCluster(scenario.cluster), id).toEqual([]);
  });
});

describe('applyPatch', () => {
  const patch = { file: 'vote.js', find: 'bal', replace: 'b' };

  it('replaces text that occurs once', () => {
    expect(applyPatch('if (bal)', patch, 'm')).toBe('if (b)');
    expect(applyPatch('$&bal', { ...patch, replace: '$&' }, 'm')).toBe('$&$&');
  });

  it('ignores indentation and line breaks, but does not join words', () => {
    const guard = { ...patch, find: '  if (a[0])\n    return b;', replace: ';' };
    expect(applyPatch('// c\nif (a[0]) return b;', guard, 'm')).toBe('// c\n;');
    expect(applyPatch('\tif (a[0])\r\n\t\treturn b;', guard, 'm')).toBe('\t;');
    expect(() => applyPatch('if (a[0]) returnb;', guard, 'm')).toThrow('does not occur');
  });

  it('replaces text only within the named function', () => {
    const text = 'function a() {\n  bal;\n}\nfunction b() {\n  bal;\n}\n';
    expect(applyPatch(text, { ...patch, in: 'b' }, 'm')).toBe(
      'function a() {\n  bal;\n}\nfunction b() {\n  b;\n}\n',
    );
    expect(() => applyPatch(text, { ...patch, in: 'c' }, 'm')).toThrow(/"bal" does not occur/);
  });

  it('reports text that is missing or ambiguous', () => {
    expect(() => applyPatch('if (ballot < 0 || bal)', patch, 'acceptor/m')).toThrow(
      '"bal" occurs 2 times; update the patch of the mutant acceptor/m',
    );
    expect(() => applyPatch('none', patch, 'acceptor/m')).toThrow(/"bal" does not occur/);
  });
});
