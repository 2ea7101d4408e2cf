import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { transcribedPackages } from '@synod/models/internal';
import { describe, expect, it } from 'vitest';

const root = resolve(import.meta.dirname, '../../../..');

/** The files that git has in the tree, and those that it would add. */
const files = spawnSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: root,
  encoding: 'utf8',
})
  .stdout.split('\n')
  .filter((file) => file !== '');

describe('the house style', () => {
  it('has files to look at', () => {
    expect(files.filter((file) => file.endsWith('.ts')).length).toBeGreaterThan(100);
  });

  it('names no registry host and no path of a machine', () => {
    const forbidden =
      /\/wor[k]\/|\/roo[t]\/|https?:\/\/[a-z0-9.-]*(?:npm|maven|pypi|debian)[a-z0-9-]*\.(?:org|com|net)/;
    const found = files.filter(
      (file) => !file.endsWith('.gz') && forbidden.test(readFileSync(join(root, file), 'utf8')),
    );
    expect(found).toEqual([]);
  });

  it('names things in its doc comments: none begins with "What"', () => {
    const found = files
      .filter((file) => /\.m?[jt]s$/.test(file) && existsSync(join(root, file)))
      .filter((file) => /\/\*\*[\s*]*What\b/.test(readFileSync(join(root, file), 'utf8')));
    expect(found).toEqual([]);
  });

  it('has no two source files of one name, but for those that are left', () => {
    const named = new Map<string, number>();
    for (const file of files.filter((one) => /\/src\/.*(?<!\.test)\.ts$/.test(one)))
      named.set(basename(file), (named.get(basename(file)) ?? 0) + 1);
    const shared = [...named].filter(([name, count]) => count > 1 && name !== 'index.ts');
    const left = JSON.parse(readFileSync(join(import.meta.dirname, 'shared-names.json'), 'utf8')) as Readonly<
      Record<string, number>
    >;
    // The list only becomes shorter: give a new file a name of its own, and take out what is no longer shared.
    expect(Object.fromEntries(shared.toSorted())).toEqual(left);
  });

  it('holds no binaries but the exports, and pictures for the docs', () => {
    const binary = files.filter((file) => readFileSync(join(root, file)).subarray(0, 8000).includes(0));
    expect(
      binary.filter((file) => !/^traces\/tlc\/.*\.gz$|^packages\/tla\/fixtures\/|^docs\/.*\.png$/.test(file)),
    ).toEqual([]);
  });
});

describe('the rooms', () => {
  const packages = ['packages', 'tools'].flatMap((folder) =>
    readdirSync(join(root, folder)).map((name) => ({ name, folder: join(root, folder, name) })),
  );

  it.each([
    ['tla', []],
    ['spec', ['tla']],
    ['consensus', ['tla', 'spec']],
    ['voting', ['tla', 'spec', 'consensus']],
    ['paxos', ['tla', 'spec', 'voting']],
    ['liveness', ['tla', 'spec']],
    ['compiler', ['tla', 'spec']],
    ['conformance', ['tla', 'spec', 'compiler']],
    ['explorer', ['tla', 'spec', 'compiler', 'conformance', 'liveness', 'options']],
    ['options', []],
    ['roles', []],
    ['recorder', ['options']],
    ['multipaxos', ['tla', 'spec', 'voting']],
    ['replica', ['roles']],
    ['simulator', ['options', 'roles', 'replica']],
    ['runtime', ['options', 'roles', 'recorder']],
    ['log', ['roles', 'recorder', 'replica', 'runtime']],
    ['services', ['log', 'runtime']],
    ['linearizable', ['options']],
    ['models', ['tla', 'spec', 'conformance', 'consensus', 'voting', 'paxos', 'multipaxos']],
    ['signals', []],
    ['tlc', ['tla', 'spec', 'signals']],
    ['specrefs', ['tla', 'compiler']],
  ])('%s depends on nothing but %j', (name, allowed) => {
    const folder = packages.find((candidate) => candidate.name === name)?.folder ?? '';
    const { dependencies = {} } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as {
      dependencies?: Record<string, string>;
    };
    const own = Object.keys(dependencies).filter((dependency) => dependency.startsWith('@synod/'));
    expect(own.filter((dependency) => !allowed.includes(dependency.replace('@synod/', '')))).toEqual([]);
  });

  const sources = files.filter((file) => /^(?:packages|tools)\/[^/]+\/src\/.*\.ts$/.test(file));

  it('import only what their package.json names, and no inner file of a sibling', () => {
    const entryPoints = new Set([
      '@synod/tla/node',
      '@synod/compiler/explore',
      '@synod/conformance/internal',
      '@synod/explorer/internal',
      '@synod/runtime/internal',
      '@synod/conformance/browser',
      '@synod/conformance/judge',
      '@synod/models/internal',
      '@synod/signals/internal',
      '@synod/tlc/internal',
      '@synod/conformance/text',
      '@synod/conformance/vitest',
      '@synod/conformance/fast-check',
    ]);
    const wrong: string[] = [];
    for (const file of sources.filter((source) => !source.endsWith('.test.ts'))) {
      const [top = '', name = ''] = file.split('/');
      const manifest = JSON.parse(readFileSync(join(root, top, name, 'package.json'), 'utf8')) as {
        dependencies?: Record<string, string>;
      };
      for (const [, from = ''] of readFileSync(join(root, file), 'utf8').matchAll(
        /from '(@synod\/[^']+)'/g,
      )) {
        const [scope, dependency, ...inner] = from.split('/');
        const named = `${scope}/${dependency}` in (manifest.dependencies ?? {});
        if (!named || (inner.length > 0 && !entryPoints.has(from))) wrong.push(`${file}: ${from}`);
      }
    }
    expect(wrong).toEqual([]);
  });

  it('that hold the specifications and the roles use nothing of Node, no clock and no chance', () => {
    const names = ['spec', ...transcribedPackages, 'roles', 'replica'].join('|');
    const pure = new RegExp(`^packages/(?:tla/src/(?!node/)|(?:${names})/src/)`);
    const impure = /from 'node:|\bDate\b|performance\.now|Math\.random|setTimeout|process\./;
    const wrong = sources
      .filter((file) => pure.test(file) && !file.endsWith('.test.ts'))
      .filter((file) => impure.test(readFileSync(join(root, file), 'utf8')));
    expect(wrong).toEqual([]);
  });

  it('each have a README that says more than a title', () => {
    const wrong = packages
      .filter(({ folder }) => {
        const text = readFileSync(join(folder, 'README.md'), 'utf8');
        return text.length < 500;
      })
      .map(({ name }) => name);
    expect(wrong).toEqual([]);
  });
});
