import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packageDir, packageDirs, publishedPackages } from '../packages.mjs';
import { attwProblems, publintProblems } from './package-linters.js';
import { bin, root, run } from './run.js';
import { packAll, tarballs } from './tarballs.js';

const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-publish-'));
const packed = tarballs(dir);
const slow = { timeout: 300_000 };
/** `pnpm trials` sets `SYNOD_INSTALL=all`, because users get the single package instead of these. */
const isFullRun = process.env['SYNOD_INSTALL'] === 'all';

beforeAll(async () => {
  if (!isFullRun) return;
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
});

describe.runIf(isFullRun)('packed separately,', () => {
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

  it.each(packed)('$name passes publint and attw', slow, async ({ file }) => {
    expect(await publintProblems(file)).toEqual([]);
    expect(await attwProblems(file)).toEqual([]);
  });
});

describe.runIf(isFullRun)('packed separately, in an empty project', () => {
  const project = join(dir, 'project');
  const program = join(project, 'node_modules/@synod/trace/dist/bundle/synod.cjs');
  const synod = (...args: string[]) => run(process.execPath, [program, ...args], project);

  beforeAll(async () => {
    cpSync(join(root, 'tools/dev/setup/consumer'), project, { recursive: true });
    await installWithNpm(project);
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
