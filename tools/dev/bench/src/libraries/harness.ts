// Builds and runs an example's harness, in a copy of its directory.
import { spawnSync } from 'node:child_process';
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { cacheDirectory } from '@synod/tlc/internal';
import { type Run, run } from '../measure/process.js';
import type { Edit, Library } from './manifest.js';

/** A built harness. */
export interface Harness {
  readonly library: Library;
  readonly directory: string;
  /** The directory of the edited dependency, or '' if it is unmodified. */
  readonly dependency: string;
  readonly signal: AbortSignal;
}

/** What a run of a harness reports, besides its trace. */
export interface HarnessOutput {
  /** The end of its output, if it crashed or hung. */
  readonly failure: string | undefined;
  readonly counters: Readonly<Record<string, number>>;
}

/** The installers of Go and Rust may not have added them to PATH. */
const PATH = [process.env['PATH'], '/usr/local/go/bin', join(homedir(), '.cargo/bin')].join(delimiter);

/** A seeded bug can make a library loop. */
const runTimeoutSeconds = 300;

export const missingPrograms = ({ requires }: Library): string[] =>
  requires.filter((name) => spawnSync('sh', ['-c', 'command -v "$0"', name], { env: { PATH } }).status !== 0);

/** Builds the harness with the pinned dependency. */
export async function buildHarness(
  library: Library,
  directory: string,
  signal: AbortSignal,
): Promise<Harness> {
  return build({ library, directory, dependency: '', signal }, library.build);
}

/** Builds the harness with an edited copy of the dependency. */
export async function buildSeeded(
  original: Harness,
  edits: readonly Edit[],
  parent: string,
): Promise<Harness> {
  const { library } = original;
  const dependency = join(parent, 'dependency');
  const SOURCE = (await succeed(original, library.source)).trim();
  if (SOURCE === '') throw new Error(`"${library.source}" printed no directory`);
  await mkdir(dependency, { recursive: true });
  // Go's module cache is read-only.
  await succeed(
    { ...original, dependency },
    'cp -RL "$SOURCE/." "$DEPENDENCY" && chmod -R u+w "$DEPENDENCY"',
    {
      SOURCE,
    },
  );
  for (const edit of edits) {
    const file = join(dependency, edit.file);
    await writeFile(file, applyEdit(await readFile(file, 'utf8'), edit));
  }
  const seeded = { ...original, directory: join(parent, 'harness'), dependency };
  return build(seeded, library.buildSeeded ?? library.build);
}

/** @throws Error unless the pattern occurs exactly once */
export function applyEdit(source: string, { file, find, replace }: Edit): string {
  const parts = source.split(find);
  if (parts.length !== 2)
    throw new Error(`expected ${JSON.stringify(find)} once in ${file}, found it ${parts.length - 1} times`);
  return parts.join(replace);
}

export async function runHarness(
  harness: Harness,
  scenario: string,
  seed: number,
  trace: string,
): Promise<HarnessOutput> {
  const variables = { SCENARIO: scenario, SEED: String(seed), OUT: trace };
  // With exec, a timeout kills the harness rather than the shell.
  const result = await shell(harness, `exec env ${harness.library.run}`, variables, runTimeoutSeconds);
  const lastLine = result.stdout.trimEnd().split('\n').at(-1) ?? '';
  return {
    failure: result.code === 0 ? undefined : failureOf(result),
    counters:
      result.code === 0 && lastLine.startsWith('{') ? (JSON.parse(lastLine) as Record<string, number>) : {},
  };
}

async function build(harness: Harness, command: string): Promise<Harness> {
  await cp(harness.library.directory, harness.directory, { recursive: true, filter: isSource });
  await mkdir(cacheOf(harness.library), { recursive: true });
  await succeed(harness, command);
  return harness;
}

/** Someone may have built the example in place. */
const isSource = (path: string): boolean => !['target', 'node_modules'].includes(basename(path));

const cacheOf = ({ id }: Library): string => join(cacheDirectory(process.env), 'libraries', id);

async function succeed(harness: Harness, command: string, variables = {}): Promise<string> {
  const result = await shell(harness, command, variables);
  if (result.code !== 0) throw new Error(`${command}: ${failureOf(result)}`);
  return result.stdout;
}

function shell(
  { library, directory, dependency, signal }: Harness,
  command: string,
  variables: Readonly<Record<string, string>>,
  timeout?: number,
): Promise<Run> {
  const env = { PATH, CACHE: cacheOf(library), DEPENDENCY: dependency, ...variables };
  return run({ command: 'sh', arguments: ['-c', command], cwd: directory, env }, { signal, timeout });
}

const failureOf = ({ code, stdout, stderr }: Run): string =>
  `${code === undefined ? 'timed out' : `exit code ${code}`}\n${(stdout + stderr).trim().slice(-2000)}`;
