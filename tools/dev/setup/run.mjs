// The tasks behind `./synod` and the root scripts that must work in a fresh clone with nothing but Node and npm.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { delimiter, join } from 'node:path';
import { isatty } from 'node:tty';
import { assemble } from './assemble.mjs';
import { BootstrapError, build, install, installSolver, root } from './bootstrap.mjs';
import { removeStaleOutputs } from './stale-outputs.mjs';

const cli = 'tools/trace/dist/bundle/main.js';

const tasks = {
  turbo(args) {
    install('workspace');
    removeStaleOutputs(root);
    // Turborepo starts each task with pnpm, which someone who uses npm may not have.
    const PATH = [join(import.meta.dirname, 'node_modules/.bin'), process.env.PATH].join(delimiter);
    return runScript('node_modules/turbo/bin/turbo', args, root, { PATH });
  },
  install: () => install('workspace'),
  build: () => build('workspace'),
  async assemble() {
    await build('cli');
    return assemble(root);
  },
  // To install from a git URL, npm runs a plain `npm install` in a clone, which ends with `postprepare`. `prepare` would do
  // too, but npm warns about that in a tarball. pnpm runs it after every installation, when nothing needs building yet.
  prepare: () => (process.env.npm_config_user_agent?.startsWith('pnpm') ? 0 : tasks.assemble()),
  async synod(args) {
    await build('cli');
    return runScript(cli, args, process.env.INIT_CWD, needsSolver(args) ? installSolver() : {});
  },
  async bench(args) {
    await build('workspace');
    return runScript('tools/dev/bench/dist/bench-main.js', args, process.env.INIT_CWD);
  },
  async selfcheck(args) {
    await build('workspace');
    return runScript('tools/selfcheck/commands/dist/main.js', args, process.env.INIT_CWD);
  },
  conform,
};

/** Whether the arguments run `synod prove`. `--project` is the only global option that takes a value. */
function needsSolver(args) {
  const command = args.find(
    (argument, index) => !argument.startsWith('-') && args[index - 1] !== '--project',
  );
  return command === 'prove' && !args.includes('--help') && !args.includes('-h');
}

/**
 * Runs `synod conform` on the named models. The default is the quick ones; `--all` selects every model with a committed TLC
 * export. Here every formula must also be the same as its TLA+, whether or not a model confirms a difference.
 */
async function conform(args) {
  await build('cli');
  const { models } = JSON.parse(readFileSync(join(root, 'specs/models.json'), 'utf8'));
  const options = args.filter((argument) => argument !== '--all');
  if (models.some(({ name }) => options.includes(name))) return runScript(cli, ['conform', ...options]);
  const committed = models.filter((model) => model.committed);
  const selected = committed.filter((model) => args.includes('--all') || model.quick);
  if (selected.length < committed.length)
    console.error(
      `synod: checking ${selected.length} of ${committed.length} models. To check all, run: npm run conform -- --all`,
    );
  return runScript(cli, ['conform', ...selected.map(({ name }) => name), ...options]);
}

/** A descriptor that an argument names, such as `/dev/fd/3`, would otherwise be one of Node's own in the child. */
function inheritedStdio(args) {
  const stdio = [0, 1, 2];
  for (const argument of args) {
    const fd = /(?:^|=)\/(?:dev|proc\/self)\/fd\/(\d+)/.exec(argument)?.[1];
    if (fd !== undefined && existsSync(`/dev/fd/${fd}`)) stdio[fd] = Number(fd);
  }
  return Array.from(stdio, (_, fd) => (fd in stdio ? fd : 'ignore'));
}

/** Runs a script with Node and resolves to its exit code. Signals are forwarded, so stopping `./synod serve` stops the server. */
function runScript(script, args, cwd = root, extraEnv = {}) {
  const env = { ...process.env, ...extraEnv };
  const child = spawn(process.execPath, [join(root, script), ...args], {
    cwd,
    env,
    stdio: inheritedStdio(args),
  });
  for (const signal of ['SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal));
  // A terminal sends Ctrl-C to both processes.
  process.on('SIGINT', () => [0, 1, 2].some((fd) => isatty(fd)) || child.kill('SIGINT'));
  return new Promise((resolve, reject) => {
    child.once('error', (error) => reject(new BootstrapError(`cannot run ${script}: ${error.message}`)));
    child.once('exit', (status, signal) => resolve(status ?? 128 + constants.signals[signal]));
  });
}

try {
  const [task = '', ...args] = process.argv.slice(2);
  if (!Object.hasOwn(tasks, task))
    throw new BootstrapError(`unknown task "${task}"; expected one of ${Object.keys(tasks).join(', ')}`);
  process.exitCode = (await tasks[task](args)) ?? 0;
} catch (error) {
  if (!(error instanceof BootstrapError)) throw error;
  console.error(`synod: ${error.message}`);
  process.exitCode = 2;
}
