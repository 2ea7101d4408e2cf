import { randomInt } from 'node:crypto';
import {
  type FileHandle,
  lstat,
  open,
  readdir,
  readFile,
  readlink,
  rename,
  unlink,
  writeFile,
} from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { RuntimeError } from '../error.js';

/** The suffix of a socket's name until its process is listening on it. */
const pendingSuffix = '.new';

/**
 * Locks a directory against other processes and against other callers in this one.
 *
 * A lock is a Unix socket in the directory, on which its process listens. If the socket refuses a connection, its
 * process has exited, so a killed process need not clean up. Process IDs would not work, because one container cannot
 * see another's processes. Each process first listens and then looks for other locks, so if two processes race, at most
 * one succeeds.
 *
 * @param listenAt lets tests simulate a file system without sockets
 * @returns a function that releases the lock
 * @throws RuntimeError `locked`
 */
export async function lockDataDirectory(
  dataDir: string,
  listenAt: typeof listen = listen,
): Promise<() => Promise<void>> {
  const { pid, startTime, namespace } = await thisProcess();
  // Older releases do not use sockets. They check whether the process in the lock's file name is running.
  const lockName = `lock.${pid}.${startTime}.${randomInt(2 ** 47)}`;
  const socketDir = await openSocketDirectory(resolve(dataDir), lockName + pendingSuffix);
  const lock = { dataDir, socketDir, lockName };
  const stopListening = await createLockSocket(lock, listenAt);
  // On a file system without sockets, the lock is a regular file that contains this process's PID namespace.
  if (stopListening === undefined)
    await writeFile(join(dataDir, lockName), namespace, { flag: 'wx', mode: 0o640 });
  const release = async (): Promise<void> => {
    await stopListening?.();
    await remove(join(dataDir, lockName));
    await socketDir.close();
  };
  try {
    for (const name of await readdir(dataDir))
      if (name !== lockName) await checkLock(dataDir, socketDir, name);
  } catch (error) {
    await release();
    throw error;
  }
  return release;
}

interface OwnLock {
  readonly dataDir: string;
  readonly socketDir: SocketDirectory;
  readonly lockName: string;
}

/**
 * Creates the socket. It gets its final name only once it is listening, because other processes remove a socket that
 * refuses connections.
 *
 * @returns a function that closes the socket, or undefined if the file system does not support sockets
 */
async function createLockSocket(
  { dataDir, socketDir, lockName }: OwnLock,
  listenAt: typeof listen,
): Promise<(() => Promise<void>) | undefined> {
  const stopListening = await listenAt(socketDir.path(lockName + pendingSuffix)).catch(() => undefined);
  if (stopListening === undefined) return undefined;
  try {
    await rename(join(dataDir, lockName + pendingSuffix), join(dataDir, lockName));
    return stopListening;
  } catch (error) {
    await stopListening();
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    const message =
      `${dataDir} is being opened concurrently by another process: ` +
      'two nodes must not share a data directory.';
    throw new RuntimeError('locked', message);
  }
}

/** Checks a directory entry: removes a stale lock, and throws if the lock's process is running. */
async function checkLock(dataDir: string, socketDir: SocketDirectory, name: string): Promise<void> {
  const [, pid, startTime, pendingMarker] = /^lock\.([1-9]\d*)\.([\w-]+)\.\d+(\.new)?$/.exec(name) ?? [];
  const stats = await lstat(join(dataDir, name)).catch(() => undefined);
  if (pid === undefined || startTime === undefined || stats === undefined) return;
  const process = { pid: Number(pid), startTime, namespace: '' };
  if (stats.isSocket()) {
    if (await isListening(socketDir.path(name))) {
      // The other process has not finished locking, and will find this lock.
      if (pendingMarker !== undefined) return;
      throw await lockedError(dataDir, process, 'Stop that process');
    }
  } else {
    const namespace = await readFile(join(dataDir, name), 'utf8').catch(() => '');
    const advice = `Stop that process (if it has exited or is not a node, remove ${name} from the directory)`;
    if (await isRunning({ ...process, namespace })) throw await lockedError(dataDir, process, advice);
  }
  await remove(join(dataDir, name));
}

async function lockedError(dataDir: string, process: RunningProcess, advice: string): Promise<RuntimeError> {
  const { pid } = process;
  const holder = (await isRunning(process)) ? `process ${pid}` : `process ${pid} in another container`;
  return new RuntimeError(
    'locked',
    `${dataDir} is in use by ${holder}: two nodes must not share a data directory. ` +
      `${advice}, or use another directory.`,
  );
}

/** A process on this machine. Process IDs are reused, so `startTime` distinguishes processes where it is available. */
export interface RunningProcess {
  readonly pid: number;
  /** The start time in clock ticks since boot, followed by a prefix of the boot ID. `unknown` if there is no `/proc`. */
  readonly startTime: string;
  /** The PID namespace, which differs between containers. Empty if it is unknown. */
  readonly namespace: string;
}

const unknownStartTime = 'unknown';

export async function thisProcess(): Promise<RunningProcess> {
  const { pid } = process;
  const namespace = await readlink('/proc/self/ns/pid').catch(() => '');
  return { pid, startTime: (await readProcessStat(pid))?.startTime ?? unknownStartTime, namespace };
}

/** Whether a process is running. If that cannot be determined, it counts as running. */
async function isRunning({ pid, startTime, namespace }: RunningProcess): Promise<boolean> {
  const self = await thisProcess();
  if (namespace !== '' && namespace !== self.namespace)
    return bootIdOf(startTime) === bootIdOf(self.startTime);
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM means that the process exists, but belongs to another user.
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  const stat = await readProcessStat(pid);
  if (stat === undefined || startTime === unknownStartTime) return true;
  return stat.startTime === startTime && !stat.isZombie;
}

/** The boot ID within `startTime`. */
function bootIdOf(startTime: string): string {
  return startTime.slice(startTime.lastIndexOf('-') + 1);
}

interface ProcessStat {
  readonly startTime: string;
  /** Whether the process is a zombie. */
  readonly isZombie: boolean;
}

async function readProcessStat(pid: number): Promise<ProcessStat | undefined> {
  try {
    const boot = await readFile('/proc/sys/kernel/random/boot_id', 'utf8');
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
    // The second field is the command name in parentheses, which may contain any character. The third is the state,
    // and the 22nd is the start time.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state = '', ticks = ''] = [fields[0], fields[19]];
    return { startTime: `${ticks}-${boot.slice(0, 8)}`, isZombie: state === 'Z' || state === 'X' };
  } catch {
    return undefined;
  }
}

/** The longest socket path that every system allows. Node truncates a longer one, and creates the socket elsewhere. */
const maxSocketPathBytes = 100;

/** An alias of a directory that is short enough for socket paths. */
export interface SocketDirectory {
  path(name: string): string;
  close(): Promise<void>;
}

/** @param longestName the longest socket name that will be used */
async function openSocketDirectory(dataDir: string, longestName: string): Promise<SocketDirectory> {
  if (Buffer.byteLength(join(dataDir, longestName)) <= maxSocketPathBytes) {
    return { path: (name) => join(dataDir, name), close: async () => {} };
  }
  const handle: FileHandle = await open(dataDir, 'r');
  return { path: (name) => `/proc/self/fd/${handle.fd}/${name}`, close: () => handle.close() };
}

/**
 * Listens on a Unix socket for the lifetime of this process. Once the process exits, for whatever reason, the socket
 * refuses connections.
 *
 * @returns a function that stops listening
 * @throws the system error if the socket cannot be created
 */
export function listen(path: string): Promise<() => Promise<void>> {
  const server = createServer((connection) => connection.destroy());
  return new Promise((done, reject) => {
    server.once('error', reject);
    // Nodes in containers may run as other users, and all of them must be able to connect.
    server.listen({ path, exclusive: true, readableAll: true, writableAll: true }, () => {
      server.off('error', reject).on('error', () => {});
      server.unref();
      done(() => new Promise((closed) => void server.close(() => closed())));
    });
  });
}

/** Whether a process in any container listens on a socket. If that cannot be determined, it counts as listening. */
function isListening(path: string): Promise<boolean> {
  return new Promise((done) => {
    const connection = connect(path);
    connection.once('connect', () => {
      connection.destroy();
      done(true);
    });
    connection.once('error', ({ code }: NodeJS.ErrnoException) => {
      done(code !== 'ECONNREFUSED' && code !== 'ENOENT');
    });
  });
}

// rm() would stat the socket, after which Node before 26.9 may stop resolving the symlinks to modules.
async function remove(file: string): Promise<void> {
  try {
    await unlink(file);
  } catch (error) {
    // ENOENT means that another process has already removed the file.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
