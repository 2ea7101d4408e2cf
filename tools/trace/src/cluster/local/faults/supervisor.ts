import { readdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { makeFolder } from '@synod/runtime/internal';
import { InputError } from '@synod/tla';
import { type Child, type Exit, stopChildren } from '../processes.js';

/** Child processes that can be started, killed and restarted, keyed by node id. */
export interface Processes<Options> {
  /** Starts or restarts a process. Resolves when it accepts connections. */
  readonly start: (id: string, options?: Options) => Promise<void>;
  /** Sends SIGKILL, or the given signal, and resolves when the process has exited. */
  readonly end: (id: string, signal?: 'SIGTERM') => Promise<void>;
  readonly signal: (id: string, signal: NodeJS.Signals) => void;
  /** Writes a line of JSON to a process's standard input. */
  readonly tell: (id: string, message: unknown) => void;
  /** Waits for a process to exit, and does not count the exit as a failure. `lastWords` is its last stderr output. */
  readonly untilEnded: (id: string) => Promise<Exit & { readonly lastWords: string }>;
  readonly pid: (id: string) => number | undefined;
  readonly stop: () => Promise<void>;
  /** One message for each process that exited unexpectedly. */
  readonly failures: readonly string[];
}

export function superviseProcesses<Options>(
  spawn: (id: string, options?: Options) => Child,
): Processes<Options> {
  const running = new Map<string, Child>();
  const expectedExits = new Set<Child | undefined>();
  const failures: string[] = [];
  const watch = async (child: Child): Promise<void> => {
    const { code, signal } = await child.exited;
    // Ctrl-C in a terminal also reaches the children.
    if (running.get(child.id) !== child || expectedExits.has(child) || code === 0 || signal === 'SIGINT')
      return;
    failures.push(`${child.id} exited${signal === null ? '' : ` with ${signal}`}: ${lastError(child)}`);
  };
  return {
    failures,
    start(id, options) {
      const child = spawn(id, options);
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
      expectedExits.add(child);
      const exit = (await child?.exited) ?? { code: null, signal: null };
      return { ...exit, lastWords: child === undefined ? '' : lastError(child) };
    },
    pid: (id) => running.get(id)?.pid,
    async stop() {
      const children = [...running.values()];
      running.clear();
      await stopChildren(children);
    },
  };
}

function lastError(child: Child): string {
  return child.lastWords().replace(/^synod: /, '');
}

/**
 * Polls until `poll` returns a value.
 *
 * @returns undefined on timeout
 */
export async function eventually<T>(
  poll: () => Promise<T | undefined>,
  timeoutMs: number,
  intervalMs: number = 20,
): Promise<T | undefined> {
  const deadline = performance.now() + timeoutMs;
  while (performance.now() < deadline) {
    const value = await poll();
    if (value !== undefined) return value;
    await delay(intervalMs);
  }
  return undefined;
}

/**
 * Creates a directory if needed, and checks that it is empty, so that no existing files are overwritten.
 *
 * @throws InputError if the directory is not empty
 */
export function ensureEmptyDirectory(dir: string): void {
  makeFolder(dir);
  const [firstEntry] = readdirSync(dir);
  if (firstEntry === undefined) return;
  const message = `the test needs a new or empty directory, but ${dir} contains ${firstEntry}. Choose another with --data.`;
  throw new InputError('folder', message);
}
