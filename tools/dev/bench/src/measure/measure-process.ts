import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';

/** A program that is run as a whole, from its start to its end. */
export interface RunCommand {
  readonly command: string;
  readonly arguments: readonly string[];
  readonly cwd: string;
}

/** A program that is run and measured. */
export interface MeasuredCommand extends RunCommand {
  /** The text that the output must have. It makes sure that every side does the same work. */
  readonly shows: RegExp;
  /** The exit code that is expected; 0 unless given. */
  readonly exitCode?: number;
}

/** The time and memory that one run took. */
export interface Measurement {
  /** From before the program is started until it has ended. */
  readonly seconds: number;
  /** The most memory that it had resident, in bytes; undefined where the system does not tell. */
  readonly peakBytes: number | undefined;
  readonly output: string;
}

/** The end of a run that does not end by itself. */
export interface Limits {
  readonly signal?: AbortSignal | undefined;
  /** In seconds. */
  readonly timeout?: number | undefined;
}

/** A run, whatever its end was. */
export interface Run extends Omit<Measurement, 'output'> {
  /** The exit code; undefined if its time was over. */
  readonly code: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

const pollMilliseconds = 20;

/**
 * Runs a program and measures it.
 *
 * @throws Error if it cannot be started, ends with another exit code, or does not show what it must
 */
export async function measure(request: MeasuredCommand, signal?: AbortSignal): Promise<Measurement> {
  const { code, stdout, stderr, ...measured } = await run(request, { signal });
  const output = stdout + stderr;
  refuseOther(request, code, output);
  return { ...measured, output };
}

/**
 * Runs a program, whatever its end will be.
 *
 * @throws Error if it cannot be started
 */
export async function run(request: RunCommand, { signal, timeout }: Limits): Promise<Run> {
  const start = performance.now();
  const child = spawn(request.command, [...request.arguments], {
    cwd: request.cwd,
    env: { ...process.env, LC_ALL: 'C.UTF-8' },
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
    ...(timeout === undefined ? {} : { timeout: timeout * 1000 }),
    // One that hangs may not hear that it is to end.
    killSignal: timeout === undefined ? 'SIGTERM' : 'SIGKILL',
  });
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  let peakBytes: number | undefined;
  const poll = setInterval(() => {
    peakBytes = highWaterMark(child.pid) ?? peakBytes;
  }, pollMilliseconds);
  try {
    const ended = await new Promise<number>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (exit, killed) => resolve(exit ?? 128 + (killed ? constants.signals[killed] : 0)));
    });
    const seconds = (performance.now() - start) / 1000;
    return { code: child.killed ? undefined : ended, seconds, peakBytes, stdout, stderr };
  } finally {
    clearInterval(poll);
  }
}

/** The most memory that a process has had resident so far, in bytes: Linux keeps it. */
function highWaterMark(pid: number | undefined): number | undefined {
  try {
    const [, kilobytes] = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
    return kilobytes === undefined ? undefined : Number(kilobytes) * 1024;
  } catch {
    return undefined;
  }
}

function refuseOther(
  { command, arguments: given, shows, exitCode = 0 }: MeasuredCommand,
  code: number | undefined,
  output: string,
): void {
  const line = [command, ...given].join(' ');
  const end = output.trim().split('\n').slice(-12).join('\n');
  if (code !== exitCode) throw new Error(`exit code ${code}, not ${exitCode}: ${line}\n${end}`);
  if (!shows.test(output)) throw new Error(`the output does not show ${shows}: ${line}\n${end}`);
}

/** The summary of several runs: their middle, and their spread. */
export interface Summary {
  readonly median: number;
  readonly least: number;
  readonly most: number;
  readonly runs: number;
}

/** The median of an even number of values lies halfway between the middle two. There must be at least one. */
export function summary(values: readonly number[]): Summary {
  const sorted = values.toSorted((one, other) => one - other);
  const middle = sorted.length / 2;
  const low = sorted[Math.ceil(middle) - 1];
  const high = sorted[Math.floor(middle)];
  const [least] = sorted;
  const most = sorted.at(-1);
  if (low === undefined || high === undefined || least === undefined || most === undefined) {
    throw new RangeError('nothing was measured');
  }
  return { median: (low + high) / 2, least, most, runs: sorted.length };
}
