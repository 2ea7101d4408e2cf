import { type ChildProcessByStdio, spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { onTestFinished } from 'vitest';
import type { Scope } from './scope.js';

export interface ProcessOptions {
  readonly cwd?: string;
  /** Variables to add to this process's environment. */
  readonly env?: NodeJS.ProcessEnv;
  readonly scope?: Scope | undefined;
}

export interface ProcessResult {
  /** The exit code. It is null if a signal ended the process, and negative if the process could not start. */
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface TestProcess {
  readonly child: ChildProcessByStdio<null, Readable, Readable>;
  /** Resolves to the first line of standard output, or to an empty string if there is none. */
  readonly firstLine: Promise<string>;
  /** Resolves when the process has exited, as have any descendants that inherited its output. */
  readonly exited: Promise<ProcessResult>;
  /** Sends a signal, by default SIGKILL, and waits for `exited`. */
  stop(signal?: NodeJS.Signals): Promise<ProcessResult>;
}

/** Starts a process with empty standard input, and kills it when the scope ends. */
export function startProcess(
  command: string,
  args: readonly string[],
  { cwd, env, scope = onTestFinished }: ProcessOptions = {},
): TestProcess {
  const child = spawn(command, args, {
    cwd,
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => {
      output[name] += text;
    });
  child.on('error', ({ message }) => {
    output.stderr += message;
  });
  const firstLine = new Promise<string>((resolve) => {
    child.once('close', () => resolve(''));
    child.stdout.on('data', (text: string) => {
      if (text.includes('\n')) resolve(output.stdout.slice(0, output.stdout.indexOf('\n')));
    });
  });
  const exited = new Promise<ProcessResult>((resolve) => {
    child.once('close', (status) => resolve({ status, ...output }));
  });
  const stop: TestProcess['stop'] = (signal = 'SIGKILL') => {
    if (child.pid !== undefined) child.kill(signal);
    return exited;
  };
  scope(async () => {
    await stop();
  });
  return { child, firstLine, exited, stop };
}
