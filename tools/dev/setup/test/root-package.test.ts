import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { parse } from 'acorn';
import { describe, expect, it } from 'vitest';
import { publishedPackages, rootManifest } from '../packages.mjs';
import { root } from './run.js';

const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  version: string;
  exports: unknown;
  dependencies: unknown;
  devDependencies?: unknown;
  scripts: object;
  engines: { node: string };
};

describe('the root package', () => {
  it('has the version, entry points and dependencies of all packages (update with "npm run api")', () => {
    const { version, exports, dependencies } = manifest;
    expect({ version, exports, dependencies }).toEqual(rootManifest(root));
  });

  it('has a released version, with a section in the changelog', () => {
    expect(manifest.version).toMatch(/^[1-9]\d*\.\d+\.\d+$/);
    expect(readFileSync(join(root, 'CHANGELOG.md'), 'utf8')).toContain(`\n## ${manifest.version}\n`);
  });

  it('contains only what the CLI and the main entry point depend on, because installation from a git URL builds no others', () => {
    const packages = new Map(publishedPackages(root).map((pkg) => [pkg.manifest.name, pkg.manifest]));
    const built = new Set(['@synod/trace', '@synod/main']);
    // Iterating a set also visits the elements added meanwhile.
    for (const name of built) {
      for (const dependency of Object.keys(packages.get(name)?.dependencies ?? {})) built.add(dependency);
    }
    expect([...packages.keys()].filter((name) => !built.has(name))).toEqual([]);
  });

  it('has no script that npm would run, or warn about, when it installs the tarball', () => {
    const installScripts = ['preinstall', 'install', 'postinstall', 'prepare'];
    expect(installScripts.filter((name) => name in manifest.scripts)).toEqual([]);
  });

  it('has no devDependencies, which npm would install for users of a git URL', () => {
    expect(manifest.devDependencies).toBeUndefined();
  });
});

describe.each(['tools/trace/synod.cjs', 'tools/dev/setup/run.cjs'])('%s', (file) => {
  const text = readFileSync(join(root, file), 'utf8');
  const needed = manifest.engines.node.replace('>=', '');

  it('can be parsed by an old Node', () => {
    expect(() => parse(text, { ecmaVersion: 2020, sourceType: 'script', allowHashBang: true })).not.toThrow();
  });

  it.each(['12.22.12', '24.16.0', '25.9.0', '26.0.0'])(
    'reports in one line that Node %s is too old',
    (node) => {
      const errors: string[] = [];
      const process: { versions: object; exitCode?: number } = { versions: { node } };
      runInNewContext(text, { process, console: { error: (line: string) => errors.push(line) } });
      expect(errors).toEqual([`synod: Node ${node} is too old; install Node ${needed} or newer`]);
      expect(process.exitCode).toBe(2);
    },
  );
});

describe('the launcher', () => {
  const launch = (versions: object) => {
    const printed: string[] = [];
    const loaded: string[] = [];
    const process = { versions: { node: '26.1.0', ...versions }, exitCode: 0, once: () => undefined };
    runInNewContext(readFileSync(join(root, 'tools/trace/synod.cjs'), 'utf8'), {
      process,
      console: { error: (line: string) => printed.push(line) },
      require: async (file: string) => loaded.push(file),
    });
    return { printed, loaded, exitCode: process.exitCode };
  };

  it.each([
    ['Bun', { bun: '1.3.0' }],
    ['Deno', { deno: '2.5.0' }],
  ])('refuses %s in one line', (name, versions) => {
    const printed = [`synod: ${name} is not supported; run the command with Node 26.1 or newer`];
    expect(launch(versions)).toEqual({ printed, loaded: [], exitCode: 2 });
  });

  it('starts the command under Node', () => {
    expect(launch({})).toEqual({ printed: [], loaded: ['./dist/bundle/main.cjs'], exitCode: 0 });
  });
});

it.each(['deploy/Containerfile', '.github/workflows/ci.yml', 'examples/ci/conformance.yml', 'action.yml'])(
  '%s asks for the Node that the package needs',
  (file) => {
    const majors = readFileSync(join(root, file), 'utf8').match(/(?<=FROM node:|node-version: | node@)\d+/g);
    expect(new Set(majors)).toEqual(new Set(manifest.engines.node.match(/\d+/)));
  },
);
