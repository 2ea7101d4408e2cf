// Installs dependencies and builds a fresh clone, using only Node and npm. Each step is skipped when it is up to date.
// Plain JavaScript without dependencies, because it runs before any are installed.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { withLock } from './lock.mjs';
import { removeStaleOutputs } from './stale-outputs.mjs';
import { beginBuild, changedPackages, isBuilt, isInstalled, markInstalled } from './stamps.mjs';

export const root = resolve(import.meta.dirname, '../../..');

// On Windows, the commands `tsc` and `npm` are `.cmd` files, which need a shell. Node can run their scripts directly.
const tsc = [process.execPath, join(root, 'node_modules/typescript/bin/tsc')];
const npm = process.platform === 'win32' ? [process.execPath, npmScriptOnWindows()] : ['npm'];

/** The npm that started this process, or else the one that comes with Node. */
function npmScriptOnWindows() {
  const caller = process.env.npm_execpath;
  if (caller?.endsWith('npm-cli.js')) return caller;
  return join(dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js');
}

/** A step of the bootstrap failed. Its output has been printed. */
export class BootstrapError extends Error {}

/** @param {import('./stamps.mjs').Scope} scope */
export function install(scope) {
  if (isInstalled(root, scope)) return;
  console.error('synod: installing dependencies …');
  const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const pnpm = ['exec', '--yes', `--package=${packageManager}`, '--', 'pnpm'];
  const options = ['--frozen-lockfile', '--prefer-offline', '--ignore-scripts'];
  // npm may have created node_modules first, as it does when it installs from a git URL.
  options.push('--config.confirmModulesPurge=false');
  if (scope === 'cli') options.push('--filter', '@synod/trace...', '--filter', '@synod/main...');
  // Deleting this file makes pnpm restore the links that npm has removed.
  rmSync(join(root, 'node_modules/.pnpm/lock.yaml'), { force: true });
  runQuietly('the installation', [...npm, ...pnpm, 'install', ...options]);
  markInstalled(root);
}

/**
 * Installs Z3 for `synod prove`, unless the whole workspace is installed. Z3 is too large for a CLI-only installation, and pnpm cannot
 * add a single dependency to a filtered installation, so it gets a separate directory.
 *
 * @returns the environment variables that let the prover find Z3
 */
export function installSolver() {
  if (existsSync(join(root, 'node_modules/z3-solver'))) return {};
  const manifest = JSON.parse(readFileSync(join(root, 'tools/dev/setup/package.json'), 'utf8'));
  const version = manifest.devDependencies['z3-solver'];
  const dir = join(root, 'node_modules/.synod', `z3-solver-${version}`);
  // npm writes its hidden lockfile last, so an interrupted installation is repeated.
  if (!existsSync(join(dir, 'node_modules/.package-lock.json'))) {
    console.error('synod: installing the Z3 solver …');
    const options = ['--prefix', dir, '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund'];
    runQuietly('the installation of Z3', [...npm, 'install', ...options, `z3-solver@${version}`]);
  }
  return { NODE_PATH: join(dir, 'node_modules') };
}

/**
 * Brings every `dist` up to date. After an edit, this takes a fraction of Turborepo's time, because it starts one
 * compiler, which skips a package's dependents unless its declarations have changed.
 *
 * @param {import('./stamps.mjs').Scope} scope
 */
export async function build(scope) {
  install(scope);
  if (isBuilt(root, scope)) return;
  await withLock(root, 'build', () => {
    if (!isBuilt(root, scope)) rebuild(isInstalled(root, 'workspace') ? 'workspace' : 'cli');
  });
}

function rebuild(scope) {
  console.error('synod: building …');
  const changed = changedPackages(root);
  const markBuilt = beginBuild(root, scope);
  removeStaleOutputs(root, changed);
  for (const args of compilations[scope]) runQuietly('the build', [...tsc, '-b', ...args]);
  for (const script of buildScripts) runQuietly('the build', [process.execPath, script]);
  markBuilt();
}

const compilations = {
  workspace: [['.']],
  // Only the TypeScript specifications are type-checked, because users edit them. No command imports `schedules`, but the
  // tarball needs it.
  cli: [['packages/paxos'], ['--noCheck', 'tools/trace', 'packages/main']],
};

/** The scripts that the packages' `build` tasks run after the compiler, in dependency order. */
const buildScripts = [
  'packages/checker/compiler/embed-library.mjs',
  'packages/cluster/log/embed-writer.mjs',
  'packages/course/embed-content.mjs',
  'tools/page/build.mjs',
  'tools/trace/bundle.mjs',
];

/** Runs a command, and prints its output only if it fails. */
function runQuietly(step, [command, ...args]) {
  // npm exports its configuration to scripts, which would change the behaviour of a nested npm or pnpm.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  const result = spawnSync(command, args, { cwd: root, env, encoding: 'utf8', maxBuffer: 1 << 28 });
  if (result.status === 0) return;
  process.stderr.write([result.stdout, result.stderr].join(''));
  throw new BootstrapError(`${step} failed: ${result.error?.message ?? 'see its output above'}`);
}
