import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { type ProcessRequest, runProcess } from './child-process.js';
import type { Tlc } from './find.js';

/** The options for one run of TLC. */
export interface RunTlcRequest {
  readonly tlc: Pick<Tlc, 'jar' | 'java'>;
  /** Additional JVM options. */
  readonly java?: readonly string[];
  /** Directories and jars in which TLC looks for modules and their Java overrides, after its own jar. */
  readonly libraries?: readonly string[];
  /** TLC's arguments: options and the module name. */
  readonly arguments: readonly string[];
  readonly cwd: string;
  readonly stdio: 'inherit' | 'pipe';
  /** With `pipe`, receives each line of TLC's output, without the newline. */
  readonly onLine?: (line: string) => void;
  /** Terminates TLC. */
  readonly signal?: AbortSignal | undefined;
}

/** The JVM options for every run. They are constant, so they can be recorded in a manifest. */
export const javaOptions: readonly string[] = ['-XX:+UseParallelGC'];
export const mainClass = 'tlc2.TLC';

/**
 * Runs TLC until it exits. TLC's working files, which it normally leaves in `states/` next to the specification, go to
 * a temporary directory that is removed afterwards, unless the arguments include `-metadir`, `-checkpoint` or
 * `-recover`. On a termination signal, TLC is stopped and the directory is removed before this process exits.
 *
 * @returns TLC's exit code (see {@link exitMeaning}), or 128 plus the number of the signal that terminated it
 */
export async function runTlc(request: RunTlcRequest): Promise<number> {
  return untilInterrupted((signal) => runTlcWithSignal({ ...request, signal }), request.signal);
}

/**
 * Runs TLC with its arguments, output and exit code passed through. No option that could change the output is added. In
 * particular, `-workers auto` would make the order of dumps nondeterministic, and counterexamples might not be the
 * shortest.
 *
 * @returns TLC's exit code
 */
export async function passThrough(
  tlc: Pick<Tlc, 'jar' | 'java'>,
  tlcArguments: readonly string[],
  cwd: string = process.cwd(),
): Promise<number> {
  return runTlc({ tlc, arguments: tlcArguments, cwd, stdio: 'inherit' });
}

const metadirOptions = new Set(['-metadir', '-checkpoint', '-recover']);

/** {@link runTlc} for a caller that handles termination signals itself. */
export function runTlcWithSignal(request: RunTlcRequest & Pick<ProcessRequest, 'onSpawn'>): Promise<number> {
  const keepsMetadir = request.arguments.some((argument) => metadirOptions.has(argument));
  return runJava(request, async (scratch) => [
    mainClass,
    ...(keepsMetadir ? [] : ['-metadir', join(scratch, 'states')]),
  ]);
}

/**
 * Runs Java with TLC on its class path.
 *
 * @param prepare receives a temporary directory, and returns what stands between the class path and the request's arguments
 */
export async function runJava(
  request: RunTlcRequest & Pick<ProcessRequest, 'onSpawn'>,
  prepare: (scratch: string) => Promise<readonly string[]>,
): Promise<number> {
  const classPath = [request.tlc.jar, ...(request.libraries ?? []).map(classPathEntry)].join(delimiter);
  const scratch = await mkdtemp(join(tmpdir(), 'synod-tlc-'));
  try {
    // TLC extracts the standard modules to Java's temporary directory, so concurrent runs must not share it.
    const temporary = join(scratch, 'java');
    await mkdir(temporary);
    const options = [...javaOptions, ...(request.java ?? [])];
    const java = [...options, `-Djava.io.tmpdir=${temporary}`, '-cp', classPath];
    return await runProcess({
      command: request.tlc.java,
      arguments: [...java, ...(await prepare(scratch)), ...request.arguments],
      cwd: request.cwd,
      // TLC writes in the platform's encoding.
      environment: { ...process.env, LC_ALL: 'C.UTF-8' },
      stdio: request.stdio,
      onLine: request.onLine,
      onSpawn: request.onSpawn,
      signal: request.signal,
    });
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** The size of the heap that Java gives TLC. Undefined if this Java does not report it. */
export async function javaHeapBytes(tlc: RunTlcRequest['tlc']): Promise<number | undefined> {
  const lines: string[] = [];
  const request = { tlc, arguments: ['-version'], cwd: process.cwd(), stdio: 'pipe' } as const;
  await runJava({ ...request, onLine: (line) => lines.push(line) }, async () => ['-XX:+PrintFlagsFinal']);
  const bytes = /\bMaxHeapSize\s+:?= (\d+)/.exec(lines.join('\n'))?.[1];
  return bytes === undefined ? undefined : Number(bytes);
}

/** @throws InputError `library` if Java would silently ignore the entry */
function classPathEntry(library: string): string {
  const path = resolve(library);
  if (!existsSync(path))
    throw new InputError('library', 'no such module directory or archive', { file: library });
  if (path.includes(delimiter))
    throw new InputError('library', `Java cannot use a path that contains "${delimiter}"`, { file: library });
  return path;
}

const exitCodeDescriptions: { readonly [code: number]: string } = {
  0: 'no error was found',
  1: 'TLC rejected its arguments, or failed to start',
  10: 'an ASSUME is false',
  11: 'a deadlock was reached',
  12: 'an invariant is violated',
  13: 'a temporal or action property is violated',
  14: 'an Assert failed',
  75: 'the specification could not be evaluated',
  76: 'an invariant could not be evaluated',
  77: 'a temporal property could not be evaluated',
  150: 'the specification could not be parsed',
  151: 'the cfg file refers to a name that the specification does not define',
  152: 'the state space is too large',
  153: 'TLC encountered a system error',
  255: 'the cfg file is missing or malformed, or TLC itself failed',
};

/** Describes TLC's exit code in a short clause. */
export function exitMeaning(code: number): string {
  return (
    exitCodeDescriptions[code] ??
    (code > 128 && code < 150 ? 'TLC was terminated by a signal' : `exit code ${code}`)
  );
}

/** Whether the exit code reports a violation, as opposed to success or a failure to check the model. */
export function isViolation(code: number): boolean {
  return code >= 10 && code <= 14;
}
