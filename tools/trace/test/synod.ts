import { spawnSync } from 'node:child_process';
import { Console } from 'node:console';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { url as inspectorUrl } from 'node:inspector';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, vi } from 'vitest';
import { packageDir } from '../../dev/setup/packages.mjs';

export const root: string = resolve(import.meta.dirname, '../../..');

export interface Run {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  /** The content of standard input. Setting it runs the command in a child process. */
  readonly input?: string | Uint8Array;
  /** Environment variables to set. A value of undefined removes the variable. */
  readonly env?: NodeJS.ProcessEnv;
  readonly cwd?: string;
  /** The CLI entry point. Defaults to the bundle. */
  readonly main?: string;
}

/** The bundled CLI, as users run it. A debugger gets the unbundled one, which has source maps. */
export const main: string = join(
  root,
  'tools/trace/dist',
  inspectorUrl() === undefined ? 'bundle' : '',
  'main.js',
);

/** Environment overrides that disable colours and CI detection, wherever the tests run. */
export const baseEnv: NodeJS.ProcessEnv = {
  GITHUB_ACTIONS: undefined,
  CI: undefined,
  FORCE_COLOR: undefined,
};

/** Asserts exit code 2 and a single line on standard error, without a stack trace. */
export function expectOneLine(run: Run, ...patterns: readonly RegExp[]): void {
  expect(run.status, run.stderr).toBe(2);
  expect(withoutExcerpt(run.stderr).trimEnd().split('\n'), run.stderr).toHaveLength(1);
  expect(run.stderr).not.toMatch(/\n\s+at /);
  for (const text of patterns) expect(run.stderr).toMatch(text);
}

let previousRun: Promise<unknown> = Promise.resolve();

/**
 * Runs the bundled CLI in this process, so that it is loaded only once per test file. The output and the exit code are
 * the same as in a separate process. Concurrent calls run one after another.
 */
export function synod(args: readonly string[], options: RunOptions = {}): Promise<Run> {
  if (options.input !== undefined) return Promise.resolve(spawnSynod(args, options));
  const run = previousRun.then(() => runInProcess(args, options));
  previousRun = run.catch(() => undefined);
  return run;
}

/** Runs the CLI in a child process. */
export function spawnSynod(args: readonly string[], options: RunOptions = {}): Run {
  const { status, stdout, stderr } = spawnSync(process.execPath, [options.main ?? main, ...args], {
    cwd: options.cwd ?? root,
    encoding: 'utf8',
    env: { ...process.env, ...baseEnv, ...options.env },
    ...(options.input === undefined ? {} : { input: options.input }),
  });
  return { status, stdout, stderr };
}

const currentExitCode = (): number => Number(process.exitCode ?? 0);

async function runInProcess(args: readonly string[], options: RunOptions): Promise<Run> {
  const { argv, exitCode, stdout, stderr } = process;
  const [dir, environment, originalConsole] = [process.cwd(), { ...process.env }, globalThis.console];
  const listeners = stdout.listeners('error');
  const [out, restoreOut] = capture(stdout);
  const [errors, restoreErrors] = capture(stderr);
  globalThis.console = new Console({ stdout, stderr });
  process.chdir(options.cwd ?? root);
  setEnvironment({ ...environment, ...baseEnv, ...options.env });
  process.argv = [process.execPath, options.main ?? main, ...args];
  process.exitCode = undefined;
  try {
    // Bypass main.js, which runs some commands in a worker thread whose output cannot be captured here.
    const { run } = await import(new URL('run.js', pathToFileURL(options.main ?? main)).href);
    await run();
    return { status: currentExitCode(), stdout: out.join(''), stderr: errors.join('') };
  } finally {
    restoreOut();
    restoreErrors();
    for (const listener of stdout.listeners('error')) {
      if (!listeners.includes(listener)) stdout.off('error', listener as () => void);
    }
    globalThis.console = originalConsole;
    setEnvironment(environment);
    process.chdir(dir);
    process.argv = argv;
    process.exitCode = exitCode;
  }
}

/** Captures writes to a stream. Returns the chunks and a function that restores the stream. */
function capture(stream: NodeJS.WriteStream): readonly [readonly string[], () => void] {
  const chunks: string[] = [];
  const write = (chunk: string | Uint8Array, ...rest: readonly unknown[]): boolean => {
    chunks.push(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString());
    const done = rest.at(-1);
    if (typeof done === 'function') process.nextTick(done as () => void);
    return true;
  };
  const spy = vi.spyOn(stream, 'write').mockImplementation(write);
  return [chunks, () => spy.mockRestore()];
}

function setEnvironment(env: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env)) if (env[name] === undefined) delete process.env[name];
  for (const [name, value] of Object.entries(env)) if (value !== undefined) process.env[name] = value;
}

/** Runs a callback on a temporary copy of specs/ and traces/, which it may modify. */
export function withProject(action: (project: string) => void | Promise<void>): Promise<void> {
  return withFolder((project) => {
    cpSync(join(root, 'specs'), join(project, 'specs'), { recursive: true });
    cpSync(join(root, 'traces'), join(project, 'traces'), { recursive: true });
    return action(project);
  });
}

/**
 * Runs the unbundled CLI from a temporary tree in which one compiled file of a package is patched.
 *
 * @param tool the directory of another program to run instead, which builds on the CLI
 */
export async function synodWith(
  change: { readonly package: string; readonly file: string; readonly from: string; readonly to: string },
  args: readonly string[],
  tool = 'tools/trace',
): Promise<Run> {
  let run: Run | undefined;
  await withFolder(async (tree) => {
    const copy = (dir: string): void => {
      // Library packages need their sources, because the CLI cites source lines. The tools need only their unbundled
      // compiled files.
      const isTool = dir.startsWith('tools/');
      const excluded = isTool ? /\.d\.ts$|\.map$|\/dist\/bundle$/ : /\.d\.ts(?:\.map)?$/;
      for (const part of ['dist', ...(isTool ? [] : ['src']), 'package.json']) {
        const filter = (file: string): boolean => !excluded.test(file);
        cpSync(join(root, dir, part), join(tree, dir, part), { recursive: true, filter });
      }
    };
    // Copy the dependent packages too, or they would resolve the unpatched one.
    const checker = [
      'compiler',
      'state-space',
      'tlc-comparison',
      'trace-validation',
      'model-testing',
      'conformance',
    ];
    const checkerPackages = checker.includes(change.package) ? checker : [];
    const copied = [
      'consensus',
      'voting',
      'paxos',
      'multipaxos',
      'models',
      'formula-comparison',
      'quotes',
      ...checkerPackages,
    ];
    const tools = new Set(['tools/trace', tool]);
    for (const dir of tools) copy(dir);
    for (const name of copied) copy(packageDir(root, name));
    const modules = join(tree, 'node_modules');
    linkDir(join(tree, 'tools/trace'), join(modules, '@synod/trace'));
    for (const dir of [...tools, ...checkerPackages.map((name) => packageDir(root, name))]) {
      linkPackages(join(root, dir, 'node_modules'), modules, (name) => !copied.includes(name));
    }
    for (const name of copied) linkDir(join(tree, packageDir(root, name)), join(modules, '@synod', name));

    const file = join(tree, packageDir(root, change.package), 'dist', change.file);
    const text = readFileSync(file, 'utf8');
    if (!text.includes(change.from)) throw new Error(`${change.file} has no ${change.from}`);
    writeFileSync(file, text.replace(change.from, change.to));
    // Reports quote the source.
    const source = join(tree, packageDir(root, change.package), 'src', change.file.replace(/js$/, 'ts'));
    if (existsSync(source))
      writeFileSync(source, readFileSync(source, 'utf8').replace(change.from, change.to));
    for (const dir of ['specs', 'traces']) linkDir(join(root, dir), join(tree, dir));
    run = await synod(['--project', tree, ...args], {
      main: join(tree, tool, 'dist/main.js'),
      cwd: tree,
    });
  });
  return run as Run;
}

function linkPackages(from: string, to: string, include: (name: string) => boolean): void {
  for (const name of readdirSync(from)) {
    if (name.startsWith('.')) continue;
    if (name.startsWith('@')) linkPackages(join(from, name), join(to, name), include);
    else if (include(name)) linkDir(realpathSync(join(from, name)), join(to, name));
  }
}

function linkDir(target: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  if (!existsSync(path)) symlinkSync(target, path, 'dir');
}

export async function withFolder(action: (dir: string) => void | Promise<void>): Promise<void> {
  const dir = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
  try {
    await action(dir);
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

/** Removes the source line and the caret that follow an error in a module or a cfg file. */
export function withoutExcerpt(stderr: string): string {
  return stderr.replace(/\n +\d+ \| .*\n +\|\s+\^/, '');
}
