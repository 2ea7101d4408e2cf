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
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, vi } from 'vitest';
import { packageFolder } from '../../dev/setup/packages.mjs';

export const root: string = resolve(import.meta.dirname, '../../..');

export interface Run {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface RunOptions {
  /** The content of standard input. Only a process of its own reads it. */
  readonly input?: string | Uint8Array;
  /** Variables to set, and, being undefined, to take away. */
  readonly env?: NodeJS.ProcessEnv;
  readonly cwd?: string;
  readonly main?: string;
}

/** The program that users run. */
export const main: string = join(root, 'tools/trace/dist/bundle/main.js');

/** The environment of the command: without colours, and not that of a CI job, wherever the tests run. */
export const baseEnv: NodeJS.ProcessEnv = {
  GITHUB_ACTIONS: undefined,
  CI: undefined,
  FORCE_COLOR: undefined,
};

/** One line on standard error, exit code 2, and nothing that looks like a stack. */
export function expectOneLine(run: Run, ...says: readonly RegExp[]): void {
  expect(run.status, run.stderr).toBe(2);
  expect(run.stderr.trimEnd().split('\n'), run.stderr).toHaveLength(1);
  expect(run.stderr).not.toMatch(/\n\s+at /);
  for (const text of says) expect(run.stderr).toMatch(text);
}

let last: Promise<unknown> = Promise.resolve();

/**
 * Runs the command line: what users run, but in this process, where it is loaded once for all tests of a file. What it prints,
 * and its exit code, are those that its own process would have. One run waits for another.
 */
export function synod(args: readonly string[], options: RunOptions = {}): Promise<Run> {
  if (options.input !== undefined) return Promise.resolve(spawnSynod(args, options));
  const run = last.then(() => runHere(args, options));
  last = run.catch(() => undefined);
  return run;
}

/** Runs the command line in a process of its own. */
export function spawnSynod(args: readonly string[], options: RunOptions = {}): Run {
  const { status, stdout, stderr } = spawnSync(process.execPath, [options.main ?? main, ...args], {
    cwd: options.cwd ?? root,
    encoding: 'utf8',
    env: { ...process.env, ...baseEnv, ...options.env },
    ...(options.input === undefined ? {} : { input: options.input }),
  });
  return { status, stdout, stderr };
}

const exitCodeNow = (): number => Number(process.exitCode ?? 0);

async function runHere(args: readonly string[], options: RunOptions): Promise<Run> {
  const { argv, exitCode, stdout, stderr } = process;
  const [folder, environment, ownConsole] = [process.cwd(), { ...process.env }, globalThis.console];
  const listeners = stdout.listeners('error');
  const [out, restoreOut] = captured(stdout);
  const [errors, restoreErrors] = captured(stderr);
  globalThis.console = new Console({ stdout, stderr });
  process.chdir(options.cwd ?? root);
  setEnvironment({ ...environment, ...baseEnv, ...options.env });
  process.argv = [process.execPath, options.main ?? main, ...args];
  process.exitCode = undefined;
  try {
    // main.js would begin a thread for some commands, whose output could not be read here.
    const { run } = await import(new URL('run.js', pathToFileURL(options.main ?? main)).href);
    await run();
    return { status: exitCodeNow(), stdout: out.join(''), stderr: errors.join('') };
  } finally {
    restoreOut();
    restoreErrors();
    for (const listener of stdout.listeners('error')) {
      if (!listeners.includes(listener)) stdout.off('error', listener as () => void);
    }
    globalThis.console = ownConsole;
    setEnvironment(environment);
    process.chdir(folder);
    process.argv = argv;
    process.exitCode = exitCode;
  }
}

/** Collects what is written to a stream, until it is restored. */
function captured(stream: NodeJS.WriteStream): readonly [readonly string[], () => void] {
  const texts: string[] = [];
  const write = (chunk: string | Uint8Array, ...more: readonly unknown[]): boolean => {
    texts.push(typeof chunk === 'string' ? chunk : Buffer.from(chunk).toString());
    const done = more.at(-1);
    if (typeof done === 'function') process.nextTick(done as () => void);
    return true;
  };
  const spy = vi.spyOn(stream, 'write').mockImplementation(write);
  return [texts, () => spy.mockRestore()];
}

function setEnvironment(wanted: NodeJS.ProcessEnv): void {
  for (const name of Object.keys(process.env)) if (wanted[name] === undefined) delete process.env[name];
  for (const [name, value] of Object.entries(wanted)) if (value !== undefined) process.env[name] = value;
}

/** A copy of specs/ and traces/ that can be damaged, gone when the work is done. */
export function withProject(work: (project: string) => void | Promise<void>): Promise<void> {
  return withFolder((project) => {
    cpSync(join(root, 'specs'), join(project, 'specs'), { recursive: true });
    cpSync(join(root, 'traces'), join(project, 'traces'), { recursive: true });
    return work(project);
  });
}

/** Runs the command line, unbundled, with one compiled file of a package changed, in a tree of its own. */
export async function synodWith(
  change: { readonly package: string; readonly file: string; readonly from: string; readonly to: string },
  args: readonly string[],
): Promise<Run> {
  let run: Run | undefined;
  await withFolder(async (tree) => {
    const copy = (folder: string): void => {
      // Of the specifications, the program names lines of the sources. Of the tools it needs compiled files, and not those bundled.
      const isTool = folder.startsWith('tools/');
      const needless = isTool ? /\.d\.ts$|\.map$|\/dist\/bundle$/ : /\.d\.ts(?:\.map)?$/;
      for (const part of ['dist', ...(isTool ? [] : ['src']), 'package.json']) {
        const filter = (file: string): boolean => !needless.test(file);
        cpSync(join(root, folder, part), join(tree, folder, part), { recursive: true, filter });
      }
    };
    // A package that is not copied would find the unchanged one.
    const reader = ['compiler', 'conformance'].includes(change.package) ? ['compiler', 'conformance'] : [];
    const changed = ['consensus', 'voting', 'paxos', 'models', ...reader];
    copy('tools/trace');
    for (const name of changed) copy(packageFolder(root, name));
    const modules = join(tree, 'node_modules');
    for (const folder of ['tools/trace', ...reader.map((name) => packageFolder(root, name))]) {
      link(join(root, folder, 'node_modules'), modules, (name) => !changed.includes(name));
    }
    for (const name of changed) link1(join(tree, packageFolder(root, name)), join(modules, '@synod', name));

    const file = join(tree, packageFolder(root, change.package), 'dist', change.file);
    const text = readFileSync(file, 'utf8');
    if (!text.includes(change.from)) throw new Error(`${change.file} has no ${change.from}`);
    writeFileSync(file, text.replace(change.from, change.to));
    run = await synod(['--project', root, ...args], { main: join(tree, 'tools/trace/dist/main.js') });
  });
  return run as Run;
}

function link(from: string, to: string, wanted: (name: string) => boolean): void {
  for (const name of readdirSync(from)) {
    if (name.startsWith('.')) continue;
    if (name.startsWith('@')) link(join(from, name), join(to, name), wanted);
    else if (wanted(name)) link1(realpathSync(join(from, name)), join(to, name));
  }
}

function link1(target: string, place: string): void {
  mkdirSync(dirname(place), { recursive: true });
  if (!existsSync(place)) symlinkSync(target, place, 'dir');
}

export async function withFolder(work: (folder: string) => void | Promise<void>): Promise<void> {
  const folder = mkdtempSync(join(realpathSync(tmpdir()), 'synod-test-'));
  try {
    await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
