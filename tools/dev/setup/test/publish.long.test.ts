import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { publint } from 'publint';
import { formatMessage } from 'publint/utils';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packageDir, packageDirs, publishedPackages } from '../packages.mjs';
import { bin, root, run } from './run.js';
import { packAll, tarballs } from './tarballs.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-publish-'));
const packed = tarballs(dir);
const slow = { timeout: 300_000 };
/** `pnpm trials` sets `SYNOD_INSTALL=all`, which installs the packages with npm and checks the types of each. */
const isFullRun = process.env['SYNOD_INSTALL'] === 'all';

beforeAll(async () => {
  const { status, output } = await packAll(dir);
  if (status !== 0) throw new Error(output);
}, 300_000);
afterAll(() => rmSync(dir, { recursive: true, force: true }));

describe('the published packages', () => {
  const published = publishedPackages(root);

  it('depend on no unpublished package', () => {
    const names = new Set(published.map(({ manifest }) => manifest.name));
    const missing = published.flatMap(({ manifest: { name, dependencies = {} } }) =>
      Object.keys(dependencies)
        .filter((dependency) => dependency.startsWith('@synod/') && !names.has(dependency))
        .map((dependency) => `${name} needs ${dependency}`),
    );
    expect(missing).toEqual([]);
    expect(names).toContain('@synod/paxos');
    expect(names).not.toContain('@synod/setup');
  });

  it.each(packed)('$name contains the required files and no tests', slow, async ({ file }) => {
    const { output } = await run('tar', ['tzf', file]);
    const files = output.trimEnd().split('\n');
    const manifest = await run('tar', ['xzOf', file, 'package/package.json']);
    const { exports } = JSON.parse(manifest.output);
    const entry = basename((exports['.'] ?? exports['./internal']).default, '.js');
    for (const required of [
      'LICENSE',
      'README.md',
      `dist/${entry}.js`,
      `dist/${entry}.d.ts`,
      `src/${entry}.ts`,
    ]) {
      expect(files).toContain(`package/${required}`);
    }
    const forbidden = /\.test\.|tsbuildinfo|tsconfig|\/(?:test|fuzz|fixtures|node_modules)\//;
    expect(files.filter((name) => forbidden.test(name))).toEqual([]);
    expect(manifest.output).not.toContain('workspace:');
    expect(JSON.parse(manifest.output)).toMatchObject({ license: 'MIT', type: 'module', engines: {} });
  });

  it.each(packed)('$name passes publint', slow, async ({ file }) => {
    const bytes = readFileSync(file);
    const tarball = bytes.buffer.slice(bytes.byteOffset, bytes.byteOffset + bytes.byteLength);
    const { messages, pkg } = await publint({ pack: { tarball }, strict: true });
    expect(messages.map((message) => formatMessage(message, pkg))).toEqual([]);
  });

  // The other packages have one entry point each, all declared in the same way.
  const multiEntryPackages = new Set(
    published.flatMap(({ manifest: { name, exports } }) => (Object.keys(exports).length > 2 ? [name] : [])),
  );
  const typed = packed.filter(({ name }) => isFullRun || multiEntryPackages.has(name));
  it.each(typed)('$name has types under every module resolution', slow, async ({ file }) => {
    const analysis = await checkPackage(createPackageFromTarballData(readFileSync(file)));
    if (!analysis.types) throw new Error(`${file} has no types`);
    // The packages are ESM-only and need a resolver that reads "exports".
    const problems = analysis.problems.filter(
      (problem) =>
        !('resolutionKind' in problem) || !['node10', 'node16-cjs'].includes(problem.resolutionKind),
    );
    expect(problems).toEqual([]);
  });
});

describe('in an empty project', () => {
  const project = join(dir, 'project');
  const program = join(project, 'node_modules/@synod/trace/dist/bundle/synod.cjs');
  const synod = (...args: string[]) => run(process.execPath, [program, ...args], project);

  beforeAll(async () => {
    cpSync(join(root, 'tools/dev/setup/consumer'), project, { recursive: true });
    await (isFullRun ? installWithNpm(project) : install(project));
  }, 300_000);

  it(
    "the packages compile in strict mode, and the platform-independent ones also without Node's types",
    slow,
    async () => {
      for (const config of ['tsconfig.portable.json', 'tsconfig.json', 'tsconfig.tests.json']) {
        const { status, output } = await run(bin('tsc'), ['-p', config], project);
        expect(status, output).toBe(0);
      }
    },
  );

  it('each package works', slow, async () => {
    const { status, output } = await run(process.execPath, ['dist/main.js'], project);
    expect(output.trimEnd().split('\n')).toEqual([
      'tla: [acc |-> {1, 2}, bal |-> 0]; assumption',
      'tla/node: 2 states; error: Invariant Inv is violated.',
      'paxos: 25 states, 81 transitions, depth 9',
      'voting: {v1}',
      'liveness: holds, refuted',
      "compiler: x' = 1 - x; 3 states generated, 2 distinct",
      'explorer: liveness Passes, 400 states, 2 workers',
      'prover: proved',
      'conformance: true, step step',
      'roles: persist, action, send',
      'simulator: 1 value chosen, 0 violations',
      'recorder: {"process":"a1","seq":0,"clock":{"a1":1},"action":"Open"}',
      'runtime: olives',
      'tlc: an invariant is violated',
      'specrefs: true',
      'mutants: true',
      'trace: synod',
    ]);
    expect(status).toBe(0);
  });

  it('the vitest matchers work', slow, async () => {
    const { status, output } = await run(
      bin('vitest'),
      ['run', '--root', project, 'conforms.test.ts'],
      project,
    );
    expect(output).toMatch(/Tests\s+2 passed/);
    expect(status, output).toBe(0);
  });

  it('synod prints its help, and checks the project named with --project', slow, async () => {
    const help = await synod('--help');
    expect(help.output).toMatch(/^Usage: synod /);
    expect(help.status).toBe(0);
    const checked = await synod('--project', root, 'check', 'MCPaxosOne');
    expect(checked.output).toMatch(/^MCPaxosOne .* conforms$/m);
    expect(checked.status).toBe(0);
  });

  it('synod prove finds the solver', slow, async () => {
    const { status, output } = await synod('prove', join(root, 'specs/Consensus.tla'));
    expect(status, output).toBe(0);
  });

  it('synod reports in one line that it needs --project', slow, async () => {
    const { status, output } = await synod('check');
    expect(output).toMatch(/^synod: [^\n]*--project[^\n]*\n$/);
    expect(status).toBe(2);
  });
});

/** The development dependencies of the consumer project. */
const tools = ['@types/node', 'fast-check', 'vitest', 'z3-solver'];

/** Imitates npm: unpacks the tarballs into node_modules, and links the external dependencies that they declare. */
async function install(project: string): Promise<void> {
  const modules = join(project, 'node_modules');
  writeFileSync(join(project, 'package.json'), '{ "private": true, "type": "module" }\n');
  for (const { name, file } of packed) {
    mkdirSync(join(modules, name), { recursive: true });
    const { status, output } = await run('tar', [
      'xzf',
      file,
      '--strip-components=1',
      '-C',
      join(modules, name),
    ]);
    if (status !== 0) throw new Error(output);
  }
  const needed = new Map(tools.map((name) => [name, join(root, 'node_modules', name)]));
  for (const { dir: packageDir, manifest } of publishedPackages(root)) {
    for (const name of Object.keys(manifest.dependencies ?? {})) {
      if (!name.startsWith('@synod/')) needed.set(name, join(root, packageDir, 'node_modules', name));
    }
  }
  for (const [name, location] of needed) {
    mkdirSync(dirname(join(modules, name)), { recursive: true });
    symlinkSync(realpathSync(location), join(modules, name), 'dir');
  }
}

async function installWithNpm(project: string): Promise<void> {
  const tarballSpecs = Object.fromEntries(packed.map(({ name, file }) => [name, `file:${file}`]));
  const versions = Object.assign({}, ...['setup', 'trace'].map(devDependenciesOf));
  const manifest = {
    private: true,
    type: 'module',
    dependencies: tarballSpecs,
    devDependencies: Object.fromEntries(tools.map((name) => [name, versions[name]])),
    // Dependencies between the packages must come from the tarballs too.
    overrides: Object.fromEntries(packed.map(({ name }) => [name, `$${name}`])),
  };
  writeFileSync(join(project, 'package.json'), JSON.stringify(manifest));
  // Install scripts are enabled, so a script that needs any tool besides npm fails here.
  const { status, output } = await run(
    'npm',
    ['install', '--prefer-offline', '--no-audit', '--no-fund'],
    project,
  );
  if (status !== 0) throw new Error(output);
}

function devDependenciesOf(name: string): Record<string, string> {
  return JSON.parse(readFileSync(join(root, packageDir(root, name), 'package.json'), 'utf8')).devDependencies;
}

describe('the next release', () => {
  it('gives all packages one version', slow, async () => {
    const copy = join(dir, 'release');
    const manifests = packageDirs(root).map((name) => join(name, 'package.json'));
    for (const file of ['package.json', 'pnpm-workspace.yaml', '.changeset', ...manifests]) {
      mkdirSync(dirname(join(copy, file)), { recursive: true });
      cpSync(join(root, file), join(copy, file), { recursive: true });
    }
    const added = "---\n'@synod/tla': minor\n---\n\nA change that this test makes.\n";
    writeFileSync(join(copy, '.changeset', 'test.md'), added);
    const { status, output } = await run(bin('changeset'), ['version'], copy);
    expect(status, output).toBe(0);
    const released = publishedPackages(copy).map(({ manifest }) => manifest.version);
    expect(new Set(released).size).toBe(1);
    expect(released[0]).not.toBe(publishedPackages(root)[0]?.manifest.version);
  });
});
