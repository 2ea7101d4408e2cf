import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readdirSync, rmSync, statfsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { startProcess, type TestProcess, temporaryDir } from '@synod/testing';

export const mib: number = 2 ** 20;

const unshareFlags = ['--map-root-user', '--mount'];

export const mayMount: boolean =
  spawnSync('unshare', [...unshareFlags, 'mount', '-t', 'tmpfs', 'none', import.meta.dirname]).status === 0;

/** A small file system, and the Node process that keeps its data there. */
export interface Machine {
  /** The data directory, as the process sees it. */
  readonly data: string;
  start(args: readonly string[]): void;
  stop(signal: NodeJS.Signals): Promise<{ readonly status: number | null } | undefined>;
  /** What the process has logged since it last started. */
  readonly log: string;
  /** Whether the process has exited without a call of `stop`. */
  readonly hasFailed: boolean;
  /** Fills the disk with an unrelated file. */
  leaveFree(bytes: number): void;
  removeOtherFile(): void;
  /** The files in the data directory. */
  readonly files: () => readonly { readonly name: string; readonly size: number }[];
}

/** Mounts a tmpfs in a mount namespace of its own, which ends with the test. */
export async function createMachine(diskBytes: number): Promise<Machine> {
  const mountPoint = temporaryDir();
  const script = `mount -t tmpfs -o size=${diskBytes} none "$0" && echo mounted && exec sleep infinity`;
  const holder = startProcess('unshare', [...unshareFlags, 'sh', '-c', script, mountPoint]);
  if ((await holder.firstLine) !== 'mounted') throw new Error((await holder.exited).stderr);
  const enter = [`--target=${holder.child.pid}`, '--user', '--mount', '--preserve-credentials'];
  const disk = `/proc/${holder.child.pid}/root${mountPoint}`;
  const [data, otherFile] = [join(disk, 'data'), join(disk, 'other')];
  mkdirSync(data, { mode: 0o700 });
  let running: TestProcess | undefined;
  let log = '';
  return {
    data: join(mountPoint, 'data'),
    start(args) {
      log = '';
      running = startProcess('nsenter', [...enter, process.execPath, ...args]);
      running.child.stderr.on('data', (text: string) => (log += text));
    },
    async stop(signal) {
      if (this.hasFailed) throw new Error(`the member has exited:\n${log}`);
      const stopping = running;
      running = undefined;
      return stopping?.stop(signal);
    },
    get log() {
      return log;
    },
    get hasFailed() {
      return running !== undefined && (running.child.exitCode ?? running.child.signalCode) !== null;
    },
    leaveFree(bytes) {
      // A running member may take space meanwhile, so it is measured again after each piece.
      for (;;) {
        const { bavail, bsize } = statfsSync(disk);
        const excess = bavail * bsize - bytes;
        appendFileSync(otherFile, Buffer.alloc(Math.max(0, Math.min(excess, mib))));
        if (excess <= mib) return;
      }
    },
    removeOtherFile: () => rmSync(otherFile),
    files: () =>
      readdirSync(data, { recursive: true, encoding: 'utf8' }).flatMap((name) => {
        const stats = statSync(join(data, name), { throwIfNoEntry: false });
        return stats?.isFile() === true ? [{ name, size: stats.size }] : [];
      }),
  };
}

const waitLimitMs = 90_000;

/** Repeats `check` until it no longer throws. It fails at once if a member has exited. */
export async function eventually<T>(machines: readonly Machine[], check: () => T | Promise<T>): Promise<T> {
  for (const end = performance.now() + waitLimitMs; ; await delay(100)) {
    const failed = machines.find(({ hasFailed }) => hasFailed);
    if (failed !== undefined) throw new Error(`a member has exited:\n${failed.log.slice(-1200)}`);
    try {
      return await check();
    } catch (cause) {
      if (performance.now() < end) continue;
      const states = machines.map(({ log, files }) => `${log.slice(-1200)}${JSON.stringify(files())}`);
      throw new Error(`${String(cause)}\n\n${states.join('\n\n')}`, { cause });
    }
  }
}
