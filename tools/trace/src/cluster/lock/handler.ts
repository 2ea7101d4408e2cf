import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lock } from '@synod/services';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { type StoreOptions, withStore } from '../client/connect.js';
import { signalProbe } from '../lock/signal-probe.js';
import { allProcesses, mark, type Process, processesOf } from './processes.js';

export interface LockCommandOptions extends StoreOptions {
  readonly ttl: number;
  readonly wait?: number;
  readonly holder?: string;
}

/** The exit code of a command that Ctrl-C has ended. */
const interrupted = 128 + constants.signals.SIGINT;

/** `synod lock NAME -- COMMAND`: runs a command while it holds a lock. @returns the exit code of the command */
export async function lockCommand(
  name: string,
  command: readonly string[],
  options: LockCommandOptions,
): Promise<number> {
  const { ttl, wait, holder } = options;
  const exitCode = await withStore(options, async (store) => {
    const wanted = { ttl: ttl * 1000, wait: wait && wait * 1000, holder };
    // Who is interrupted gives up its place: the next in the queue need not wait for it.
    const lock: Lock = await untilInterrupted((signal) => store.lock(name, { ...wanted, signal }));
    try {
      return await runUnder(lock, name, command);
    } finally {
      await lock.release();
    }
  });
  // A shell ends its loop or script only if Ctrl-C has ended this program, too.
  if (exitCode === interrupted) process.kill(process.pid, 'SIGINT');
  return exitCode;
}

/** The signals that ask a program to end, or that end it if it does not expect them. */
const passed: readonly NodeJS.Signals[] = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT', 'SIGUSR2'];

/** The time that a command has to end when the lock is lost, in milliseconds. */
const patience = 5000;

/** The time between two looks at what is left of a command, in milliseconds. */
const between = 100;

/** A command with everything that it has begun. */
interface Running {
  /** Resolves to the exit code of its first process when all have ended. */
  readonly ended: Promise<number>;
  /** Sends a signal to each process once, or only to those in other process groups than this program. */
  tell(signal: NodeJS.Signals, isForOthers?: boolean): void;
}

/**
 * Runs a command while a lock is held. It stays in the process group of this program: so it can read from the terminal, and
 * Ctrl-C, Ctrl-Z and pipes do what they always do.
 *
 * @returns its exit code, or 2 if the lock was lost; but not before all processes have ended that it has begun
 */
export async function runUnder(
  lock: Pick<Lock, 'token' | 'lost'>,
  name: string,
  words: readonly string[],
): Promise<number> {
  const probes = [signalProbe(false), signalProbe(true)] as const;
  const command = start(words, lock.token, (left) => {
    if (lock.lost.aborted) return;
    const still = `${left.length === 1 ? 'process' : 'processes'} ${left.join(', ')}`;
    console.error(
      `synod: the command has ended, but not all that it has begun: the lock ${name} is kept for ${still}`,
    );
  });
  const pass = async (signal: NodeJS.Signals): Promise<void> => {
    const [isForGroup, isForAll] = await Promise.all(probes.map((probe) => probe.hasSeen()));
    if (isForAll !== true) command.tell(signal, isForGroup);
  };
  let timer: NodeJS.Timeout | undefined;
  const kill = (): void => {
    command.tell('SIGKILL');
    timer = setTimeout(kill, between);
  };
  const lose = (): void => {
    console.error(`synod: the lock ${name} is lost: the command is told to end`);
    command.tell('SIGTERM');
    timer = setTimeout(kill, patience);
  };
  const onSignal = (signal: NodeJS.Signals): void => void pass(signal);
  for (const signal of passed) process.on(signal, onSignal);
  // This process may have been paused since it got the lock: then the signal says nothing any more.
  const { lost } = lock;
  if (lost.aborted) lose();
  else lost.addEventListener('abort', lose);
  try {
    const exitCode = await command.ended;
    lost.removeEventListener('abort', lose);
    return lock.lost.aborted ? 2 : exitCode;
  } finally {
    clearTimeout(timer);
    lost.removeEventListener('abort', lose);
    for (const signal of passed) process.off(signal, onSignal);
    for (const probe of probes) probe.end();
  }
}

/** @param onLeft is told once which processes are left when the first one has ended */
function start(
  [program = '', ...words]: readonly string[],
  token: number,
  onLeft: (left: readonly number[]) => void,
): Running {
  const before = allProcesses();
  const env = { ...process.env, SYNOD_LOCK_TOKEN: String(token), [mark]: String(process.pid) };
  const child = spawn(program, words, { stdio: 'inherit', env });
  const left = (): readonly Process[] =>
    processesOf(child.exitCode === null && child.signalCode === null ? child.pid : undefined, before);
  return {
    ended: endOfAll(endOf(child, program), left, onLeft),
    tell(signal, isForOthers = false) {
      const told = new Set<number>();
      // While it is told, a process may begin another one.
      for (const _ of ['all', 'new']) {
        for (const { pid, isApart } of left()) {
          if (told.has(pid) || (isForOthers && !isApart)) continue;
          told.add(pid);
          send(pid, signal);
        }
      }
      // There is no list of processes on Windows.
      if (process.platform === 'win32') child.kill(signal);
    },
  };
}

async function endOfAll(
  first: Promise<number>,
  left: () => readonly Process[],
  onLeft: (left: readonly number[]) => void,
): Promise<number> {
  const exitCode = await first;
  for (let looks = 0; ; looks += 1) {
    let others = left();
    if (others.length === 0) {
      // While a process begins another program, Linux shows no environment of it: nobody would know whose it is.
      await sleep(20);
      others = left();
    }
    if (others.length === 0) return exitCode;
    if (looks === 10) onLeft(others.map(({ pid }) => pid));
    // It may take hours, and each look goes through all processes of the machine.
    await sleep(looks < 10 ? between : 10 * between);
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such program',
  EACCES: 'it is no program, or may not be run: try it behind "sh"',
};

function endOf(child: ChildProcess, program: string): Promise<number> {
  return new Promise((resolve, reject) => {
    child.once('exit', (code, signal) => resolve(code ?? 128 + constants.signals[signal as NodeJS.Signals]));
    child.once('error', (cause: NodeJS.ErrnoException) => {
      const why = reasons[cause.code ?? ''] ?? cause.message;
      reject(new InputError('command', `${program} cannot be run: ${why}.`, undefined, { cause }));
    });
  });
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // It has ended, or belongs to somebody else, as what sudo runs.
  }
}
