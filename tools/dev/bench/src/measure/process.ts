import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';

/** A command to run to completion. */
export interface RunCommand {
  readonly command: string;
  readonly arguments: readonly string[];
  readonly cwd: string;
  /** Variables to add to the environment. */
  readonly env?: Readonly<Record<string, string>>;
}

/** A command to measure. */
export interface MeasuredCommand extends RunCommand {
  /** The output must match this pattern, which ensures that the commands being compared do the same work. */
  readonly expectedOutput: RegExp;
  /** The expected exit code. Defaults to 0. */
  readonly exitCode?: number;
}

/** The time and memory of one run. */
export interface Measurement {
  /** Wall-clock time, including process startup. */
  readonly seconds: number;
  /** User and system time of all threads. Undefined if the system does not report it. */
  readonly cpuSeconds?: number | undefined;
  /** Peak RSS. Undefined if the system does not report it. */
  readonly peakBytes: number | undefined;
  readonly output: string;
}

/** Options that end a run early. */
export interface Limits {
  readonly signal?: AbortSignal | undefined;
  /** In seconds. */
  readonly timeout?: number | undefined;
}

/** A finished run, whether or not it succeeded. */
export interface Run extends Omit<Measurement, 'output' | 'cpuSeconds'> {
  /** The exit code, or undefined after a timeout. */
  readonly code: number | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

const pollIntervalMs = 20;

/**
 * Runs a command and measures it. The CPU time includes that of any other child process that ends meanwhile.
 *
 * @throws Error if it cannot be started, or if its exit code or output is unexpected
 */
export async function measure(request: MeasuredCommand, signal?: AbortSignal): Promise<Measurement> {
  const cpuBefore = childCpuSeconds() ?? 0;
  const { code, stdout, stderr, ...measured } = await run(request, { signal });
  const output = stdout + stderr;
  checkResult(request, code, output);
  const cpuAfter = childCpuSeconds();
  return { ...measured, output, cpuSeconds: cpuAfter && cpuAfter - cpuBefore };
}

/** The CPU time of the child processes that have ended. Available only on Linux. */
export function childCpuSeconds(): number | undefined {
  if (!existsSync('/proc/self/stat')) return undefined;
  // cutime and cstime in proc(5), in hundredths of a second.
  const [user, system] = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /, '')
    .split(' ')
    .slice(13);
  return (Number(user) + Number(system)) / 100;
}

/**
 * Runs a command without checking its result.
 *
 * @throws Error if it cannot be started
 */
export async function run(request: RunCommand, { signal, timeout }: Limits): Promise<Run> {
  const start = performance.now();
  const child = spawn(request.command, [...request.arguments], {
    cwd: request.cwd,
    env: { ...process.env, LC_ALL: 'C.UTF-8', ...request.env },
    stdio: ['ignore', 'pipe', 'pipe'],
    signal,
    ...(timeout === undefined ? {} : { timeout: timeout * 1000 }),
    // A hung process may ignore SIGTERM.
    killSignal: timeout === undefined ? 'SIGTERM' : 'SIGKILL',
  });
  let stdout = '';
  let stderr = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  let peakBytes: number | undefined;
  const poll = setInterval(() => {
    const bytes = highWaterMark(child.pid);
    if (bytes !== undefined) peakBytes = Math.max(bytes, peakBytes ?? 0);
  }, pollIntervalMs);
  try {
    const exitCode = await new Promise<number>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code, killedBy) =>
        resolve(code ?? 128 + (killedBy ? constants.signals[killedBy] : 0)),
      );
    });
    const seconds = (performance.now() - start) / 1000;
    return { code: child.killed ? undefined : exitCode, seconds, peakBytes, stdout, stderr };
  } finally {
    clearInterval(poll);
  }
}

/** The sum of the peak RSS so far of a process and its descendants, in bytes. Available only on Linux. */
function highWaterMark(pid: number | undefined): number | undefined {
  try {
    const [, kilobytes] = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? [];
    if (kilobytes === undefined) return undefined;
    const file = `/proc/${pid}/task/${pid}/children`;
    const children = (existsSync(file) && readFileSync(file, 'utf8').match(/\d+/g)) || [];
    return children.reduce(
      (sum, child) => sum + (highWaterMark(Number(child)) ?? 0),
      Number(kilobytes) * 1024,
    );
  } catch {
    return undefined;
  }
}

function checkResult(
  { command, arguments: args, expectedOutput, exitCode = 0 }: MeasuredCommand,
  code: number | undefined,
  output: string,
): void {
  const commandLine = [command, ...args].join(' ');
  const outputTail = output.trim().split('\n').slice(-12).join('\n');
  if (code !== exitCode)
    throw new Error(`expected exit code ${exitCode}, got ${code}: ${commandLine}\n${outputTail}`);
  if (!expectedOutput.test(output))
    throw new Error(`the output does not match ${expectedOutput}: ${commandLine}\n${outputTail}`);
}
