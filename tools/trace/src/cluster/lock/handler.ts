import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Lock } from '@synod/services';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';
import { type StoreOptions, withStore } from '../client/connect.js';
import { commandProcesses, listPids, markerVariable, type Process } from './processes.js';
import { startSignalProbe } from './signal-probe.js';

export interface LockCommandOptions extends StoreOptions {
  readonly ttl: number;
  readonly wait?: number;
  readonly holder?: string;
}

/** The exit code of a command terminated by Ctrl-C. */
const sigintExitCode = 128 + constants.signals.SIGINT;

/** Runs `synod lock NAME -- COMMAND`, which holds a lock while a command runs. @returns the command's exit code */
export async function lockCommand(
  name: string,
  command: readonly string[],
  options: LockCommandOptions,
): Promise<number> {
  const { ttl, wait, holder } = options;
  const exitCode = await withStore(options, async (store) => {
    const lockOptions = { ttl: ttl * 1000, wait: wait && wait * 1000, holder };
    // On an interrupt, leave the queue, so that the next waiter is not blocked.
    const lock: Lock = await untilInterrupted((signal) => store.lock(name, { ...lockOptions, signal }));
    try {
      return await runUnderLock(lock, name, command);
    } finally {
      await lock.release();
    }
  });
  // A shell aborts its loop or script only if this process also dies from SIGINT.
  if (exitCode === sigintExitCode) process.kill(process.pid, 'SIGINT');
  return exitCode;
}

/** The signals that request termination, or that terminate a process by default. */
const forwardedSignals: readonly NodeJS.Signals[] = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT', 'SIGUSR2'];

/** How long a command gets to exit after the lock is lost. */
const killTimeoutMs = 5000;

/** The interval between polls for a command's remaining processes. */
const pollIntervalMs = 100;

/** A running command and its descendants. */
interface RunningCommand {
  /** Resolves to the exit code of the command's root process, once its descendants have exited too. */
  readonly exited: Promise<number>;
  /** Sends a signal once to each process, or only to those outside synod's process group. */
  kill(signal: NodeJS.Signals, otherGroupsOnly?: boolean): void;
}

/**
 * Runs a command while a lock is held. The command stays in synod's process group, so that it can read from the
 * terminal, and Ctrl-C, Ctrl-Z and pipes work as usual.
 *
 * @returns the command's exit code, or 2 if the lock was lost, once all its descendants have exited
 */
export async function runUnderLock(
  lock: Pick<Lock, 'token' | 'lost'>,
  name: string,
  args: readonly string[],
): Promise<number> {
  // One probe process inside synod's process group and one outside it show whether the command already got a signal.
  const probes = [startSignalProbe(false), startSignalProbe(true)] as const;
  const command = start(args, lock.token, (pids) => {
    if (lock.lost.aborted) return;
    const stragglers = `${pids.length === 1 ? 'process' : 'processes'} ${pids.join(', ')}`;
    console.error(
      `synod: the command exited but left processes running; holding lock ${name} for ${stragglers}`,
    );
  });
  const forward = async (signal: NodeJS.Signals): Promise<void> => {
    const [groupReceived, allReceived] = await Promise.all(probes.map((probe) => probe.wasSignalled()));
    if (allReceived !== true) command.kill(signal, groupReceived);
  };
  let timer: NodeJS.Timeout | undefined;
  const forceKill = (): void => {
    command.kill('SIGKILL');
    timer = setTimeout(forceKill, pollIntervalMs);
  };
  const onLockLost = (): void => {
    console.error(`synod: lost lock ${name}; terminating the command`);
    command.kill('SIGTERM');
    timer = setTimeout(forceKill, killTimeoutMs);
  };
  const onSignal = (signal: NodeJS.Signals): void => void forward(signal);
  for (const signal of forwardedSignals) process.on(signal, onSignal);
  // This process may have been paused since it acquired the lock, in which case the abort event has already fired.
  const { lost } = lock;
  if (lost.aborted) onLockLost();
  else lost.addEventListener('abort', onLockLost);
  try {
    const exitCode = await command.exited;
    lost.removeEventListener('abort', onLockLost);
    return lock.lost.aborted ? 2 : exitCode;
  } finally {
    clearTimeout(timer);
    lost.removeEventListener('abort', onLockLost);
    for (const signal of forwardedSignals) process.off(signal, onSignal);
    for (const probe of probes) probe.close();
  }
}

/** @param onStragglers called once with the processes that outlive the command's root process */
function start(
  [program = '', ...args]: readonly string[],
  token: number,
  onStragglers: (remaining: readonly number[]) => void,
): RunningCommand {
  const preexisting = listPids();
  const env = { ...process.env, SYNOD_LOCK_TOKEN: String(token), [markerVariable]: String(process.pid) };
  const child = spawn(program, args, { stdio: 'inherit', env });
  const remaining = (): readonly Process[] =>
    commandProcesses(
      child.exitCode === null && child.signalCode === null ? child.pid : undefined,
      preexisting,
    );
  return {
    exited: waitForAll(waitForExit(child, program), remaining, onStragglers),
    kill(signal, otherGroupsOnly = false) {
      const signalled = new Set<number>();
      // Make a second pass, because a process may spawn another during the first.
      for (const _ of ['all', 'new']) {
        for (const { pid, isInOtherGroup } of remaining()) {
          if (signalled.has(pid) || (otherGroupsOnly && !isInOtherGroup)) continue;
          signalled.add(pid);
          tryKill(pid, signal);
        }
      }
      // Processes cannot be listed on Windows.
      if (process.platform === 'win32') child.kill(signal);
    },
  };
}

async function waitForAll(
  rootExited: Promise<number>,
  remaining: () => readonly Process[],
  onStragglers: (remaining: readonly number[]) => void,
): Promise<number> {
  const exitCode = await rootExited;
  for (let polls = 0; ; polls += 1) {
    let stragglers = remaining();
    if (stragglers.length === 0) {
      // Linux shows an empty environment during an exec, which hides the marker variable, so check again.
      await sleep(20);
      stragglers = remaining();
    }
    if (stragglers.length === 0) return exitCode;
    if (polls === 10) onStragglers(stragglers.map(({ pid }) => pid));
    // Back off, because the wait may take hours and each poll scans all processes on the machine.
    await sleep(polls < 10 ? pollIntervalMs : 10 * pollIntervalMs);
  }
}

const spawnErrors: Readonly<Record<string, string>> = {
  ENOENT: 'command not found',
  EACCES: 'not executable, or permission denied; if it is a script, run it with "sh"',
};

function waitForExit(child: ChildProcess, program: string): Promise<number> {
  return new Promise((resolve, reject) => {
    child.once('exit', (code, signal) => resolve(code ?? 128 + constants.signals[signal as NodeJS.Signals]));
    child.once('error', (cause: NodeJS.ErrnoException) => {
      const reason = spawnErrors[cause.code ?? ''] ?? cause.message;
      reject(new InputError('command', `cannot run ${program}: ${reason}.`, undefined, { cause }));
    });
  });
}

function tryKill(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has exited, or belongs to another user, as under sudo.
  }
}
