import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Environment } from './environment.js';

/** A child process to run. */
export interface ProcessRequest {
  readonly command: string;
  readonly arguments: readonly string[];
  readonly cwd: string;
  readonly environment: Environment;
  /** `inherit`: the process uses this process's stdio. `pipe`: the lines of stdout and stderr go to `onLine`. */
  readonly stdio: 'inherit' | 'pipe';
  readonly onLine?: ((line: string) => void) | undefined;
  readonly onSpawn?: ((pid: number) => void) | undefined;
  /** Terminates the process. */
  readonly signal?: AbortSignal | undefined;
}

/** The time between SIGTERM and SIGKILL. */
const killGraceMs = 5000;

/**
 * Runs a child process until it exits.
 *
 * @returns its exit code or, as in a shell, 128 plus the number of the signal that terminated it
 * @throws Error from the operating system if it cannot be started
 */
export async function runProcess(request: ProcessRequest): Promise<number> {
  if (request.signal?.aborted === true) return 128 + constants.signals.SIGTERM;
  const child = spawn(request.command, [...request.arguments], {
    cwd: request.cwd,
    env: { ...request.environment },
    stdio: request.stdio === 'inherit' ? 'inherit' : ['ignore', 'pipe', 'pipe'],
  });
  let killTimer: NodeJS.Timeout | undefined;
  const terminate = (): void => {
    child.kill('SIGTERM');
    killTimer = setTimeout(() => child.kill('SIGKILL'), killGraceMs);
  };
  request.signal?.addEventListener('abort', terminate, { once: true });
  try {
    const exit = new Promise<number>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code, signal) =>
        resolve(code ?? 128 + (signal === null ? 0 : constants.signals[signal])),
      );
    });
    if (child.pid !== undefined) request.onSpawn?.(child.pid);
    const [code] = await Promise.all([
      exit,
      readLines(child.stdout, request.onLine),
      readLines(child.stderr, request.onLine),
    ]);
    return code;
  } finally {
    clearTimeout(killTimer);
    request.signal?.removeEventListener('abort', terminate);
  }
}

async function readLines(input: Readable | null, onLine: ProcessRequest['onLine']): Promise<void> {
  if (input === null) return;
  for await (const line of createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })) onLine?.(line);
}
