import { readdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { makeFolder } from '@synod/runtime';
import { InputError } from '@synod/tla';
import type { Child, Exit, TrialHost } from './trial-host.js';

/** Processes that are started, ended and started again, by the names of their nodes. */
export interface Processes<Options> {
  /** Starts one, again if it has ended. Resolves when it can be reached. */
  readonly start: (id: string, options?: Options) => Promise<void>;
  /** Ends one, as `kill -9` does unless there is another signal. Resolves when it is gone. */
  readonly end: (id: string, signal?: 'SIGTERM') => Promise<void>;
  readonly signal: (id: string, signal: NodeJS.Signals) => void;
  /** Writes a line of JSON to its standard input. */
  readonly tell: (id: string, message: unknown) => void;
  /** Resolves when one has ended, by itself or not. This is no failure then. */
  readonly untilEnded: (id: string) => Promise<Exit & { readonly lastWords: string }>;
  readonly pid: (id: string) => number | undefined;
  readonly stop: () => Promise<void>;
  /** The sentences with which processes have ended by themselves. */
  readonly failures: readonly string[];
}

export function watchedProcesses<Options>(
  { stopChildren }: Pick<TrialHost, 'stopChildren'>,
  begin: (id: string, options?: Options) => Child,
): Processes<Options> {
  const running = new Map<string, Child>();
  const awaited = new Set<Child | undefined>();
  const failures: string[] = [];
  const watch = async (child: Child): Promise<void> => {
    const { code, signal } = await child.exited;
    // A terminal tells them, too, to stop.
    if (running.get(child.id) !== child || awaited.has(child) || code === 0 || signal === 'SIGINT') return;
    failures.push(`${child.id} ended${signal === null ? '' : ` with ${signal}`}: ${wordsOf(child)}`);
  };
  return {
    failures,
    start(id, options) {
      const child = begin(id, options);
      running.set(id, child);
      void watch(child);
      return child.ready;
    },
    async end(id, signal) {
      const child = running.get(id);
      running.delete(id);
      child?.signal(signal ?? 'SIGKILL');
      await child?.exited;
    },
    signal: (id, signal) => running.get(id)?.signal(signal),
    tell: (id, message) => running.get(id)?.tell(message),
    async untilEnded(id) {
      const child = running.get(id);
      awaited.add(child);
      const exit = (await child?.exited) ?? { code: null, signal: null };
      return { ...exit, lastWords: child === undefined ? '' : wordsOf(child) };
    },
    pid: (id) => running.get(id)?.pid,
    async stop() {
      const children = [...running.values()];
      running.clear();
      await stopChildren(children);
    },
  };
}

function wordsOf(child: Child): string {
  return child.lastWords().replace(/^synod: /, '');
}

/** Asks again and again until there is an answer. @returns undefined if there is none after so many milliseconds */
export async function eventually<T>(
  ask: () => Promise<T | undefined>,
  patience: number,
  pause: number = 20,
): Promise<T | undefined> {
  const until = performance.now() + patience;
  while (performance.now() < until) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    await delay(pause);
  }
  return undefined;
}

/** Makes a folder. Nothing of somebody else is overwritten. @throws InputError if there is something in it */
export function emptyFolder(folder: string): void {
  makeFolder(folder);
  const [found] = readdirSync(folder);
  if (found === undefined) return;
  const message = `a test needs a folder that is new or empty, and ${found} is in ${folder}: give another one with --data.`;
  throw new InputError('folder', message);
}
