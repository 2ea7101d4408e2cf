import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from './synod.js';

const dir = join(root, 'tools/trace/dist/bundle');

/** The transitive static imports of a bundle file. */
function staticImports(file: string): ReadonlySet<string> {
  const visited = new Set<string>();
  const visit = (name: string): void => {
    if (visited.has(name)) return;
    visited.add(name);
    if (!name.endsWith('.js')) return;
    const text = readFileSync(join(dir, name), 'utf8');
    for (const [, from = ''] of text.matchAll(/^const .* = await \$import\("(.*)"\);$/gm)) visit(from);
  };
  visit(`./${file}`);
  return visited;
}

/** The chunk that contains a compiled module. esbuild precedes each module with a comment that gives its path. */
const chunkContaining = (file: string): string =>
  readdirSync(dir).find((name) =>
    readFileSync(join(dir, name), 'utf8').includes(`// tools/trace/dist/${file}.js\n`),
  ) ?? `no ${file}`;

describe('the CLI bundle', () => {
  it('loads only what a command needs', () => {
    for (const name of [
      'paxos/check/handler',
      'paxos/check/worker',
      'checker/validate/handler',
      'run',
      'command-thread',
    ].map(chunkContaining)) {
      const loaded = staticImports(name);
      expect(loaded).toContain('node:fs');
      expect([...loaded].filter((from) => /^(?:zod|re2js|acorn|pino|@synod\/)/.test(from))).toEqual([]);
    }
  });

  it('does not load the TypeScript specifications or the liveness checker to validate a trace', () => {
    const chunks = [...staticImports(chunkContaining('checker/validate/handler'))].filter((name) =>
      name.endsWith('.js'),
    );
    const text = chunks.map((name) => readFileSync(join(dir, name), 'utf8')).join('');
    const modules = text.match(/^\/\/ packages\/.*/gm);
    expect(modules).toContain('// packages/models/dist/project.js');
    expect(
      modules?.filter((line) =>
        /packages\/(?:consensus|voting|paxos|multipaxos|checker\/liveness)\//.test(line),
      ),
    ).toEqual([]);
  });

  it('loads the prover only for synod prove', () => {
    const loadsProver = (file: string): boolean =>
      [...staticImports(chunkContaining(file))].some(
        (name) =>
          name.endsWith('.js') &&
          readFileSync(join(dir, name), 'utf8').includes('// packages/checker/prover/'),
      );
    const files = ['run', 'checker/explore/handler', 'checker/prove/command', 'checker/prove/handler'];
    expect(files.filter(loadsProver)).toEqual(['checker/prove/handler']);
  });

  it('contains no path of the build machine', () => {
    for (const name of readdirSync(dir)) {
      expect(readFileSync(join(dir, name), 'utf8').includes(root), name).toBe(false);
    }
  });
});
