import { type ChildProcess, type IOType, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { reportRequest } from './checker/reports/request.js';
import { clearStatusLine, logProgress } from './terminal/progress.js';
import { duplicateWindowMs } from './terminal/stop-request.js';
import { type FinalOutput, namedFds, type SupervisorMessage, supervisedFds } from './terminal/supervisor.js';

/** A terminal sends Ctrl-C to both processes, and a second SIGINT would kill the child. This gives it time to say that it has one. */
const forwardDelayMs = 250;
/** GitHub Actions waits 7.5 s after its first signal, and `docker stop` 10 s. */
const stopTimeoutMs = 5000;

/** What V8 and Node print when an allocation fails or exceeds a built-in maximum. */
const outOfMemoryPattern = /out.of.memory|allocation failed|invalid (?:size|array length)|bad_alloc/i;

/** What the supervisor knows of its child. */
interface ChildState {
  status: string;
  snapshot?: Extract<SupervisorMessage, { type: 'snapshot' }>;
  tlc?: Extract<SupervisorMessage, { type: 'tlc' }>['running'];
  hasSignal: boolean;
  isPrinting: boolean;
  exitCode?: number;
  /** What the runtime wrote to the child's own standard error. */
  crashLog: string;
}

/**
 * Runs the command in a child process, so that there is a result however it ends. A worker thread is not enough: one
 * large allocation makes V8 abort the whole process, and the kernel may kill it. The command sends the output that it
 * would print if it were stopped, and the supervisor prints the last one if the child dies. The supervisor also logs
 * progress, which the command cannot do during a long evaluation.
 *
 * @param argv the command's script and arguments
 * @param abandon ends the command without a result
 */
export async function supervise(
  entry: string = fileURLToPath(new URL('./supervised-process.js', import.meta.url)),
  argv: readonly string[] = process.argv.slice(1),
  abandon?: AbortSignal,
): Promise<number> {
  const args = [...process.execArgv, entry, String(process.pid), ...argv];
  const child = spawn(process.execPath, args, { stdio: childStdio() });
  const state: ChildState = {
    status: 'no states yet',
    hasSignal: false,
    isPrinting: false,
    crashLog: '',
  };
  abandon?.addEventListener('abort', () => terminate(child));
  const stopper = signalHandler(child, state);
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (state.crashLog += text));
  onLines(child.stdio[supervisedFds().messages] as Readable, (line) => {
    const message = JSON.parse(line) as SupervisorMessage;
    if (message.type === 'progress') state.status = message.status;
    else if (message.type === 'snapshot') state.snapshot = message;
    else if (message.type === 'tlc') state.tlc = message.running;
    else if (message.type === 'printing') state.isPrinting = true;
    else if (message.type === 'exit') state.exitCode = message.exitCode;
    else state.hasSignal = true;
  });
  const log = logProgress();
  const timer = setInterval(() => process.stderr.isTTY || log(state.status), 1000);
  try {
    const signal = await new Promise<NodeJS.Signals | null>((resolve, reject) => {
      child.once('error', reject).once('close', (_, killedBy) => resolve(killedBy));
    });
    if (state.tlc !== undefined) await removeTlc(state.tlc);
    if (abandon?.aborted === true) return 130;
    if (state.exitCode === undefined) return await reportDeath(state, signal, stopper.wasStopped());
    if (state.crashLog !== '') process.stderr.write(state.crashLog);
    return state.exitCode;
  } catch (error) {
    return (await import('./report-failure.js')).reportFailure(error, state.isPrinting);
  } finally {
    clearInterval(timer);
    stopper.remove();
  }
}

/** A descriptor that an argument names keeps its number, so that the name means the same file in the child. */
function childStdio(): (IOType | number)[] {
  const { stderr, messages } = supervisedFds();
  const stdio: (IOType | number | undefined)[] = ['inherit', 'inherit', 'pipe'];
  for (const fd of namedFds()) if (fd > 2 && existsSync(`/dev/fd/${fd}`)) stdio[fd] = fd;
  stdio[stderr] = 2;
  stdio[messages] = 'pipe';
  return Array.from(stdio, (entry) => entry ?? 'ignore');
}

/** A last line without a newline was cut off by the child's death, and is dropped. */
function onLines(stream: Readable, onLine: (line: string) => void): void {
  let rest = '';
  stream.setEncoding('utf8').on('data', (text: string) => {
    const lines = text.split('\n');
    lines[0] = rest + (lines[0] ?? '');
    rest = lines.pop() ?? '';
    for (const line of lines) onLine(line);
  });
}

/** Unlike SIGKILL, SIGHUP lets the child end a TLC that it started. */
function terminate(child: ChildProcess): void {
  child.kill(process.platform === 'win32' ? 'SIGKILL' : 'SIGHUP');
}

/** The first signal asks the child for its result. A later SIGINT, a SIGHUP or the timeout terminates it. */
function signalHandler(child: ChildProcess, state: ChildState): { wasStopped(): boolean; remove(): void } {
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  let stoppedAt: number | undefined;
  const onSignal = (signal: NodeJS.Signals): void => {
    const isFirst = stoppedAt === undefined;
    const now = performance.now();
    stoppedAt ??= now;
    if (signal === 'SIGHUP' || (signal === 'SIGINT' && now - stoppedAt >= duplicateWindowMs))
      terminate(child);
    if (!isFirst) return;
    // The child acts on SIGTERM only once, so it does not matter whether it already has one.
    if (signal === 'SIGTERM') child.kill(signal);
    else setTimeout(() => state.hasSignal || child.kill('SIGINT'), forwardDelayMs).unref();
    setTimeout(() => terminate(child), stopTimeoutMs).unref();
  };
  for (const signal of signals) process.on(signal, onSignal);
  return {
    wasStopped: () => stoppedAt !== undefined,
    remove: () => {
      for (const signal of signals) process.off(signal, onSignal);
    },
  };
}

async function removeTlc({ pid, scratch }: NonNullable<ChildState['tlc']>): Promise<void> {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It got the same signal as the child.
  }
  // The result matters more than a directory that cannot be removed.
  await rm(scratch, { recursive: true, force: true, maxRetries: 3 }).catch(() => undefined);
}

async function reportDeath(
  { snapshot, isPrinting, crashLog }: ChildState,
  signal: NodeJS.Signals | null,
  wasStopped: boolean,
): Promise<number> {
  clearStatusLine();
  // A reader that has closed its pipe does not change the exit code.
  process.stdout.on('error', () => undefined);
  const usable = isPrinting ? undefined : snapshot;
  const { reportEnd, reportFailure } = await import('./report-failure.js');
  if (wasStopped || signal === 'SIGINT' || signal === 'SIGHUP') {
    if (usable !== undefined) return print(usable.interrupt);
    const message = isPrinting ? 'interrupted while printing the result' : 'interrupted; nothing was checked';
    return reportEnd(message, { exitCode: 130, hasPrintedJson: isPrinting });
  }
  if (signal === 'SIGKILL')
    console.error('synod: the search was killed with SIGKILL, as the system does when it runs out of memory');
  const isOutOfMemory = signal === 'SIGKILL' || outOfMemoryPattern.test(crashLog);
  if (isOutOfMemory && usable !== undefined) return print(usable.memory[limitOf(signal)]);
  return reportFailure(
    isOutOfMemory
      ? { code: 'ERR_WORKER_OUT_OF_MEMORY' }
      : new Error(`the command ended without a result${signal === null ? '' : ` (${signal})`}\n${crashLog}`),
    isPrinting,
  );
}

/** V8 traps if an object exceeds its maximum size. A full heap aborts the process, or ends the command's thread. */
function limitOf(signal: NodeJS.Signals | null): 'heap' | 'machine' | 'allocation' {
  if (signal === 'SIGKILL') return 'machine';
  return signal === 'SIGTRAP' || signal === 'SIGILL' ? 'allocation' : 'heap';
}

async function print({ stdout, stderr, exitCode }: FinalOutput): Promise<number> {
  if (stdout !== '') console.log(stdout);
  if (stderr !== '') console.error(stderr);
  const request = reportRequest(process.argv.slice(2));
  if (request === undefined) return exitCode;
  const { reportNoResult } = await import('./checker/reports/no-result.js');
  reportNoResult(request, stripVTControlCharacters(`${stderr}\n${stdout}`).trim(), {}, exitCode === 1);
  return exitCode;
}
