import { type ChildProcess, type IOType, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import type { Task } from './checker/check/task.js';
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
  snapshot?: Extract<SupervisorMessage, { type: 'snapshot' }> | undefined;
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
 */
export async function supervise(options: Pick<ChildOptions, 'entry' | 'task' | 'abandon'>): Promise<number> {
  // A repeated signal must not end this process while it reports the child's death.
  const release = holdSignals();
  try {
    const end = await runChild({ ...options, argv: process.argv.slice(1) });
    const { exitCode, crashLog } = end.state;
    if (options.abandon?.aborted === true) return 130;
    if (exitCode === undefined) return await reportDeath(end);
    if (crashLog !== '') process.stderr.write(crashLog);
    return exitCode;
  } catch (error) {
    return (await import('./report-failure.js')).reportFailure(error, false);
  } finally {
    release();
  }
}

interface ChildOptions {
  readonly entry?: string | undefined;
  readonly argv: readonly string[];
  readonly task?: Task;
  /** Ends the command without a result. */
  readonly abandon?: AbortSignal | undefined;
  /** For a command with several jobs: its standard input, the name of the current job, and the receiver of each result. */
  readonly input?: string;
  readonly subject?: () => string | undefined;
  readonly onResult?: (value: unknown) => void;
}

export interface ChildEnd {
  readonly state: ChildState;
  readonly signal: NodeJS.Signals | null;
  readonly isInterrupted: boolean;
  readonly isOutOfMemory: boolean;
}

const runsScript = (word = ''): boolean => /^(?:-e|-p|-pe|--eval|--print|--input-type)$/.test(word);

/** With `node -e`, the child would run the caller's script instead of its entry, and so start another child, without end. */
function nodeOptions(): readonly string[] {
  return process.execArgv.filter(
    (word, index, all) => !runsScript(word.split('=', 1)[0]) && !runsScript(all[index - 1]),
  );
}

export async function runChild(options: ChildOptions): Promise<ChildEnd> {
  const { entry = fileURLToPath(new URL('./supervised-process.js', import.meta.url)) } = options;
  const { argv, task = null, abandon, input, subject, onResult } = options;
  const args = [...nodeOptions(), entry, String(process.pid), JSON.stringify(task), ...argv];
  const child = spawn(process.execPath, args, {
    stdio: childStdio(input === undefined ? 'inherit' : 'pipe'),
  });
  child.stdin?.on('error', () => undefined).end(input);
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
    else if (message.type === 'stopping') state.hasSignal = true;
    else {
      state.snapshot = undefined;
      state.status = 'no states yet';
      onResult?.(message.value);
      if (stopper.wasStopped()) terminate(child);
    }
  });
  const log = logProgress();
  const timer = setInterval(
    () => process.stderr.isTTY || log([subject?.() ?? [], state.status].flat().join(': ')),
    1000,
  );
  try {
    const signal = await new Promise<NodeJS.Signals | null>((resolve, reject) => {
      child.once('error', reject).once('close', (_, killedBy) => resolve(killedBy));
    });
    if (state.tlc !== undefined) await removeTlc(state.tlc);
    return {
      state,
      signal,
      isInterrupted: stopper.wasStopped() || signal === 'SIGINT' || signal === 'SIGHUP',
      isOutOfMemory: signal === 'SIGKILL' || outOfMemoryPattern.test(state.crashLog),
    };
  } finally {
    clearInterval(timer);
    stopper.remove();
  }
}

/** A descriptor that an argument names keeps its number, so that the name means the same file in the child. */
function childStdio(stdin: IOType): (IOType | number)[] {
  const { stderr, messages } = supervisedFds();
  const stdio: (IOType | number | undefined)[] = [stdin, 'inherit', 'pipe'];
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
  return { wasStopped: () => stoppedAt !== undefined, remove: holdSignals(onSignal) };
}

/** Keeps the terminating signals from ending this process, until the result is called. */
export function holdSignals(onSignal: (signal: NodeJS.Signals) => void = () => undefined): () => void {
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, onSignal);
  return () => {
    for (const signal of signals) process.off(signal, onSignal);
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

/** What the child would have printed for this cause of its death. */
export function lastOutput({
  state,
  signal,
  isInterrupted,
  isOutOfMemory,
}: ChildEnd): FinalOutput | undefined {
  const snapshot = state.isPrinting ? undefined : state.snapshot;
  if (isInterrupted) return snapshot?.interrupt;
  return isOutOfMemory ? snapshot?.memory[limitOf(signal)] : undefined;
}

async function reportDeath(end: ChildEnd): Promise<number> {
  const { signal, isInterrupted, isOutOfMemory } = end;
  const { isPrinting, crashLog } = end.state;
  clearStatusLine();
  // A reader that has closed its pipe does not change the exit code.
  process.stdout.on('error', () => undefined);
  const output = lastOutput(end);
  const { reportEnd, reportFailure } = await import('./report-failure.js');
  if (isInterrupted) {
    if (output !== undefined) return print(output);
    const message = isPrinting ? 'interrupted while printing the result' : 'interrupted; nothing was checked';
    return reportEnd(message, { exitCode: 130, hasPrintedJson: isPrinting });
  }
  if (signal === 'SIGKILL')
    console.error('synod: the search was killed with SIGKILL, as the system does when it runs out of memory');
  if (output !== undefined) return print(output);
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
