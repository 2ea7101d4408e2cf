// `npm run conform`, `npm test`, `npm run synod -- …`: whatever a clone still lacks is installed and built first.
// Plain JavaScript without dependencies, because it runs before there are any.
import { spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beginBuild, isBuilt, isInstalled, rememberInstalled } from './stamps.mjs';
import { assemble } from './whole.mjs';

const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');
const bin = (name) => join(root, 'node_modules', '.bin', name);
const synod = join(root, 'tools/trace/dist/bundle/main.js');

const [asked = '', ...rest] = process.argv.slice(2);
/** Both npm and pnpm run `prepare` after an installation in the clone, and npm for whoever installs from a git URL. */
const command = asked === 'prepare' ? 'whole' : asked;
const commands = {
  conform: () => conform(),
  synod: () => follow(process.execPath, [synod, ...rest], process.env.INIT_CWD),
  page: () => run(process.execPath, [synod, 'page', ...rest], process.env.INIT_CWD),
  test: () => run(bin('vitest'), ['run', ...rest], root, { SYNOD_TESTS: namesLongFile ? 'all' : 'quick' }),
  'test:all': async () => {
    // Several tests install the package, and need not wait for each other.
    await assemble(root);
    return run(bin('vitest'), ['run', ...rest]);
  },
  trials: () => run(process.execPath, [join(root, 'tools/dev/setup/trials.mjs'), ...rest]),
  bench: () =>
    run(process.execPath, [join(root, 'tools/dev/bench/dist/bench-main.js'), ...rest], process.env.INIT_CWD),
  fuzz: () => fuzz('tla') || fuzz('conformance'),
  api: () => run(process.execPath, [join(root, 'tools/dev/setup/api.mjs'), ...rest]),
  build: () => 0,
  whole: async () => {
    await assemble(root);
    return 0;
  },
  lint: () => (rest.length > 0 ? run(bin('oxlint'), ['--type-aware', ...rest]) : lint()),
  format: () => run(bin('biome'), ['check', '--write', '.']),
};

/** `npm run conform` checks the models of up to so many states: of each specification in TypeScript there is one. `--all` checks the others too. */
const quickStates = 4000;

/** MCVoting is larger, but it is the main model of Voting. */
const isQuick = ({ name, distinct, byName }) => name === 'MCVoting' || (distinct <= quickStates && !byName);

/** Compares the specifications with what TLC found and with the TypeScript: the main job. */
function conform() {
  const options = rest.filter((argument) => argument !== '--all');
  const committed = readModels().filter((model) => model.committed);
  if (names(readModels()).some((name) => options.includes(name)))
    return run(process.execPath, [synod, 'check', ...options]);
  const wantsAll = options.length < rest.length;
  const taken = committed.filter((model) => wantsAll || isQuick(model));
  const others = committed.filter((model) => !taken.includes(model));
  const status = run(process.execPath, [synod, 'check', ...names(taken), ...options]);
  if (others.length > 0) {
    const left = `not checked: ${names(others).join(', ')}`;
    console.error(
      `synod: ${taken.length} of ${committed.length} models; ${left}. For all: npm run conform -- --all`,
    );
  }
  return status;
}

const names = (models) => models.map(({ name }) => name);

/** The bounded models, as `specs/models.json` lists them. */
function readModels() {
  return JSON.parse(readFileSync(join(root, 'specs/models.json'), 'utf8')).models;
}

/** All that can be said of the code without running it. Each finding is printed, whatever the others find. */
async function lint() {
  // Each of these uses one processor, for as long as the others take with several.
  const slow = [
    beside(bin('knip'), ['--no-progress']),
    beside(process.execPath, [join(root, 'tools/dev/setup/api.mjs'), '--check']),
  ];
  const found = [
    run(bin('oxlint'), ['--type-aware']),
    run(bin('biome'), ['check', '.']),
    run(bin('tsc'), ['-p', 'tsconfig.tests.json']),
  ];
  for (const { status, output } of await Promise.all(slow)) {
    process.stdout.write(output);
    found.push(status);
  }
  return Math.max(...found);
}

/** Tasks that need the program only, and not the tools of those who work on it. */
const needsProgram = new Set(['conform', 'synod', 'page', 'whole']);

/** Whoever names a long file wants it run. */
const namesLongFile = rest.some((argument) => argument.includes('.long.test'));

const fuzz = (name) => run(bin('tsx'), [join(root, `packages/checker/${name}/fuzz/fuzz.ts`), ...rest]);

process.exitCode = await main();

function main() {
  // In a clone, everything is built on demand, so pnpm need not build at the installation.
  if (asked === 'prepare' && process.env.npm_config_user_agent?.startsWith('pnpm')) return 0;
  if (!Object.hasOwn(commands, command)) {
    return fail(`unknown task ${JSON.stringify(command)}; there are ${Object.keys(commands).join(', ')}`);
  }
  const setUp = prepare(needsProgram.has(command) ? 'program' : 'all');
  return setUp === 0 ? commands[command]() : setUp;
}

/**
 * Installs and builds what is not yet installed and built.
 *
 * @param extent `program`: what `synod` needs; `all`: the tools too, and types are checked
 */
function prepare(extent) {
  if (!isInstalled(root, extent)) {
    console.error('synod: installing what the project depends on …');
    const chosen = extent === 'all' ? [] : ['--filter', '@synod/trace...'];
    const install = ['install', '--frozen-lockfile', '--prefer-offline', '--ignore-scripts', ...chosen];
    // npm may have been here first, and its folders are no use to pnpm.
    install.push('--config.confirmModulesPurge=false');
    const status = quietly(pnpm(install), 'the installation');
    if (status !== 0) return status;
    rememberInstalled(root, extent);
  }
  if (!isBuilt(root, extent)) {
    console.error('synod: building …');
    // Once the tools are there, every build checks the types.
    const checked = isInstalled(root, 'all');
    const remember = beginBuild(root, checked ? 'all' : 'program');
    const status = build(checked);
    if (status !== 0) return status;
    remember();
  }
  return 0;
}

/**
 * Builds all packages by one run of the compiler, which rebuilds what a change touches, and then what is made of its output.
 * `turbo run build` gives the same, but starts pnpm and the compiler anew for each package, which takes several times as long.
 */
function build(checked) {
  const steps = [
    ...(checked
      ? [[bin('tsc'), ['-b']]]
      : [
          // Whoever edits the specifications is told what the compiler says of them, a forgotten variable say.
          [bin('tsc'), ['-b', 'packages/paxos']],
          [bin('tsc'), ['-b', '--noCheck', 'tools/trace']],
        ]),
    [process.execPath, [join(root, 'packages/checker/compiler/embed-library.mjs')]],
    [process.execPath, [join(root, 'tools/page/build.mjs')]],
    [process.execPath, [join(root, 'tools/trace/bundle.mjs')]],
  ];
  for (const step of steps) {
    const status = quietly(step, 'the build');
    if (status !== 0) return status;
  }
  return 0;
}

/** The command line that runs the pinned pnpm; npm fetches it where it is not there. */
function pnpm(args) {
  const { packageManager } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  return ['npm', ['exec', '--yes', `--package=${packageManager}`, '--', 'pnpm', ...args]];
}

/** Runs a command whose output is of interest only when it fails. */
function quietly([program, args], what) {
  const result = spawnSync(program, args, {
    cwd: root,
    env: environment(),
    encoding: 'utf8',
    maxBuffer: 1 << 28,
  });
  if (result.status === 0) return 0;
  process.stderr.write([result.stdout, result.stderr].join(''));
  return fail(`${what} failed${result.error ? `: ${result.error.message}` : ''}; its output is above`);
}

function run(program, args, cwd = root, more = {}) {
  const result = spawnSync(program, args, { cwd, env: { ...environment(), ...more }, stdio: 'inherit' });
  if (result.error) return fail(`${program} could not be run: ${result.error.message}`);
  return result.status ?? endedBy(result.signal);
}

/** Runs a program that may go on for years: whoever ends this process ends that one. */
function follow(program, args, cwd = root) {
  const child = spawn(program, args, { cwd, env: environment(), stdio: 'inherit' });
  for (const signal of ['SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal));
  // Ctrl-C reaches both. Whoever sends it to this process alone must send SIGTERM.
  process.on('SIGINT', () => {});
  return new Promise((done) => {
    child.once('error', (error) => done(fail(`${program} could not be run: ${error.message}`)));
    child.once('exit', (status, signal) => done(status ?? endedBy(signal)));
  });
}

/** The exit code of a program that a signal has ended: 128 and its number, as shells have it. */
function endedBy(signal) {
  return 128 + (constants.signals[signal] ?? 0);
}

/** Runs a program while others run, and answers with its exit code and all that it printed. */
function beside(program, args) {
  const child = spawn(program, args, { cwd: root, env: environment(), stdio: ['ignore', 'pipe', 'pipe'] });
  const parts = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => parts.push(part));
  return new Promise((done) => {
    child.once('error', (error) =>
      done({ status: fail(`${program} could not be run: ${error.message}`), output: '' }),
    );
    child.once('close', (status) => done({ status: status ?? 1, output: Buffer.concat(parts) }));
  });
}

/** The environment without what npm adds for its scripts, which would change how npm and pnpm run below it. */
function environment() {
  const kept = Object.entries(process.env).filter(([name]) => !name.toLowerCase().startsWith('npm_'));
  return { ...Object.fromEntries(kept), TURBO_TELEMETRY_DISABLED: '1', DO_NOT_TRACK: '1' };
}

function fail(message) {
  console.error(`synod: ${message}`);
  return 2;
}
