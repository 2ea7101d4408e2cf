import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from './synod.js';

const folder = join(root, 'tools/trace/dist/bundle');

/** All that a file of the bundle loads before it does anything. */
function loadedWith(file: string): ReadonlySet<string> {
  const found = new Set<string>();
  const visit = (name: string): void => {
    if (found.has(name)) return;
    found.add(name);
    if (!name.startsWith('./')) return;
    const text = readFileSync(join(folder, name), 'utf8');
    for (const [, from = ''] of text.matchAll(/^(?:import|export|\})[^;]*? ?["']([^"']+)["'];$/gm))
      visit(from);
  };
  visit(`./${file}`);
  return found;
}

/** The bundle file that contains a compiled file. esbuild marks each with a comment. */
const containing = (file: string): string =>
  readdirSync(folder).find((name) =>
    readFileSync(join(folder, name), 'utf8').includes(`// tools/trace/dist/${file}.js\n`),
  ) ?? `no ${file}`;

describe('the command line in few files', () => {
  it('loads no more than a command needs', () => {
    for (const name of [
      'paxos/check/handler',
      'paxos/check/worker',
      'checker/validate/handler',
      'run',
      'command-thread',
    ].map(containing)) {
      const loaded = loadedWith(name);
      expect(loaded).toContain('node:fs');
      expect([...loaded].filter((from) => /^(?:zod|acorn|pino|@synod\/)/.test(from))).toEqual([]);
    }
    expect(loadedWith(containing('selfcheck/mutants/handler'))).not.toContain('acorn');
  });

  it('does not load the transcribed specifications to validate a trace', () => {
    const chunks = [...loadedWith(containing('checker/validate/handler'))].filter((name) =>
      name.startsWith('./'),
    );
    const text = chunks.map((name) => readFileSync(join(folder, name), 'utf8')).join('');
    const modules = text.match(/^\/\/ packages\/.*/gm);
    expect(modules).toContain('// packages/models/dist/project.js');
    expect(modules?.filter((line) => /packages\/(?:consensus|voting|paxos|multipaxos)\//.test(line))).toEqual(
      [],
    );
  });

  it('names no place on the machine that it was made on', () => {
    for (const name of readdirSync(folder)) {
      expect(readFileSync(join(folder, name), 'utf8').includes(root), name).toBe(false);
    }
  });
});
