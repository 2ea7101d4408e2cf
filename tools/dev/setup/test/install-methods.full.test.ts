// The other ways in which docs/start/install.md lets a project use Synod.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { suiteScope, temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { bin, root, run } from './run.js';
import { packRootPackage } from './tarballs.js';
import { countConforming, npmExec, projectWith, runWithEmptyHome } from './user-projects.js';

const dir = temporaryDir(suiteScope());
const slow = { timeout: 900_000 };
const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim();
const url = `git+${pathToFileURL(root).href}#${commit}`;
const guide = readFileSync(join(root, 'docs/start/install.md'), 'utf8');
const allowBuilds = String(/^allowBuilds:\n[^`]*/m.exec(guide)).replace(/git\+https:.*#COMMIT/, url);

const methods: [string, (tarball: string) => string[], Record<string, string>][] = [
  ['pnpm-tarball', (tarball) => npmExec(packageManager, 'add', tarball), {}],
  [
    'npm-git',
    () => ['exec', '--yes', '--package=npm@12', '--', 'npm', 'install', url],
    { '.npmrc': 'allow-git=root' },
  ],
  ['pnpm-git', () => npmExec(packageManager, 'add', url), { 'pnpm-workspace.yaml': allowBuilds }],
];
// `pnpm trials` sets this.
if (process.env['SYNOD_INSTALL'] === 'all')
  methods.push(['yarn-tarball', (tarball) => npmExec('yarn', 'add', tarball), {}]);

it.each(methods)('%s: the models conform', slow, async (name, args, files) => {
  const project = await projectWith(join(dir, name), 'npm', args(await packRootPackage(dir)), files);
  const synod = join(project, 'node_modules/.bin/synod');
  const { status, output } = await runWithEmptyHome(
    synod,
    ['conform', 'MCPaxosOne', 'MCMultiPaxosOne'],
    project,
  );
  expect(countConforming(output), output).toBe(2);
  expect(status).toBe(0);
  expect(readFileSync(join(project, 'node_modules/synod/dist/api-docs/explorer.md'), 'utf8')).toContain(
    'function checkModel(',
  );
  const size = await run('du', ['-sm', join(project, 'node_modules')]);
  // Z3 or the development tools would exceed this.
  expect(Number.parseInt(size.output, 10)).toBeLessThan(80);
  expect(existsSync(join(project, 'node_modules/@synod'))).toBe(false);
});

it('linked workspace packages compile and run, without a registry', slow, async () => {
  const links = (guide.match(/link:\.\.\/synod\S+/g) ?? []).map((link) => link.replace('../synod', root));
  const main = `
    import { Init, Paxos, Phase1a } from '@synod/paxos';
    import { single } from '@synod/spec';
    const k = Paxos.constants({ Value: ['v'], Acceptor: ['a'], Quorum: [['a']], Ballot: [0], None: 'none' });
    console.log(single(Phase1a(single(Init(k)), 0)).msgs.size);`;
  const add = npmExec(packageManager, 'add', '--offline', ...links);
  const project = await projectWith(join(dir, 'linked'), 'npm', add, { 'main.ts': main });
  const options = ['--strict', '--module', 'nodenext', '--target', 'es2025'];
  expect(await run(bin('tsc'), [...options, 'main.ts'], project)).toEqual({ status: 0, output: '' });
  expect(await run(process.execPath, ['main.js'], project)).toEqual({ status: 0, output: '1\n' });
});
