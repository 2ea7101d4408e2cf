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
import { RuntimeError } from '../runtime-error.js';

/** The ending of a socket's name until its process listens there. */
const unready = '.new';

/**
 * Locks a folder against every other process, and against everybody else in this one.
 *
 * A lock is a socket in the folder, at which its process listens. If the socket refuses a connection, its
 * process has ended; so a killed process need not clean up. Process ids would not do, because a container
 * does not see those of another. Each process first listens, and then looks for the locks of others: if two
 * come at once, at most one goes on.
 *
 * @param listenAt lets tests play a file system without sockets
 * @returns a function that takes the lock away
 * @throws RuntimeError `locked`
 */
export async function lockFolder(
  folder: string,
  listenAt: typeof listen = listen,
): Promise<() => Promise<void>> {
  const { pid, started, namespace } = await thisProcess();
  // Older programs know no sockets. They look for the process that the name tells.
  const own = `lock.${pid}.${started}.${randomInt(2 ** 47)}`;
  const near = await nearby(resolve(folder), own + unready);
  const place = { folder, near, own };
  const end = await listenUnder(place, listenAt);
  // On a file system without sockets, a plain file holds the namespace of the process id in its name.
  if (end === undefined) await writeFile(join(folder, own), namespace, { flag: 'wx' });
  const release = async (): Promise<void> => {
    await end?.();
    await remove(join(folder, own));
    await near.close();
  };
  try {
    for (const name of await readdir(folder)) if (name !== own) await pass(folder, near, name);
  } catch (error) {
    await release();
    throw error;
  }
  return release;
}

interface OwnLock {
  readonly folder: string;
  readonly near: Nearby;
  readonly own: string;
}

/**
 * Makes the socket. It gets its name only once the process listens, because others may remove a silent one.
 *
 * @returns a function that ends the lock; undefined if the file system has no sockets
 */
async function listenUnder(
  { folder, near, own }: OwnLock,
  listenAt: typeof listen,
): Promise<(() => Promise<void>) | undefined> {
  const end = await listenAt(near.path(own + unready)).catch(() => undefined);
  if (end === undefined) return undefined;
  try {
    await rename(join(folder, own + unready), join(folder, own));
    return end;
  } catch (error) {
    await end();
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    const message = `${folder} is opened by another process at the same moment: two nodes must not share a ledger.`;
    throw new RuntimeError('locked', message);
  }
}

/**
 * Checks a file of the folder: removes a lock whose process has ended, and refuses if the process is running.
 */
async function pass(folder: string, near: Nearby, name: string): Promise<void> {
  const [, pid, started, isNew] = /^lock\.([1-9]\d*)\.([\w-]+)\.\d+(\.new)?$/.exec(name) ?? [];
  const found = await lstat(join(folder, name)).catch(() => undefined);
  if (pid === undefined || started === undefined || found === undefined) return;
  const process = { pid: Number(pid), started, namespace: '' };
  if (found.isSocket()) {
    if (await isListening(near.path(name))) {
      // The other process has not finished its lock. It will find this one.
      if (isNew !== undefined) return;
      throw await locked(folder, process, 'Stop that one');
    }
  } else {
    const namespace = await readFile(join(folder, name), 'utf8').catch(() => '');
    const advice = `Stop that one, or, if it has ended or is not a node, remove ${name} there`;
    if (await isRunning({ ...process, namespace })) throw await locked(folder, process, advice);
  }
  await remove(join(folder, name));
}

async function locked(folder: string, process: RunningProcess, advice: string): Promise<RuntimeError> {
  const { pid } = process;
  const who = (await isRunning(process)) ? `process ${pid}` : `a process of another container (${pid} there)`;
  return new RuntimeError(
    'locked',
    `${folder} is in use by ${who}: two nodes must not share a ledger. ${advice}, or take another folder.`,
  );
}

/**
 * A process of this machine. The system reuses process ids; `started` tells the processes apart, if the
 * system gives it.
 */
export interface RunningProcess {
  readonly pid: number;
  /**
   * The start of the process, in ticks since the machine started, and the start of the machine; `unknown` if
   * there is no `/proc`.
   */
  readonly started: string;
  /** The namespace of the process id: each container has its own. Empty if it is not known. */
  readonly namespace: string;
}

const unknown = 'unknown';

export async function thisProcess(): Promise<RunningProcess> {
  const { pid } = process;
  const namespace = await readlink('/proc/self/ns/pid').catch(() => '');
  return { pid, started: (await look(pid))?.started ?? unknown, namespace };
}

/** Whether a process is running. If it cannot be told, the answer is yes. */
async function isRunning({ pid, started, namespace }: RunningProcess): Promise<boolean> {
  const own = await thisProcess();
  if (namespace !== '' && namespace !== own.namespace) return bootOf(started) === bootOf(own.started);
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM means that the process exists, but belongs to another user.
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false;
  }
  const seen = await look(pid);
  if (seen === undefined || started === unknown) return true;
  return seen.started === started && !seen.ended;
}

/** The part that names the start of the machine. */
function bootOf(started: string): string {
  return started.slice(started.lastIndexOf('-') + 1);
}

interface Seen {
  readonly started: string;
  /** Whether the process has ended, and only its parent has not yet asked for the result. */
  readonly ended: boolean;
}

async function look(pid: number): Promise<Seen | undefined> {
  try {
    const boot = await readFile('/proc/sys/kernel/random/boot_id', 'utf8');
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
    // The second field is a name in brackets, which may contain anything. The third is the state; the 22nd is
    // the time.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state = '', ticks = ''] = [fields[0], fields[19]];
    return { started: `${ticks}-${boot.slice(0, 8)}`, ended: state === 'Z' || state === 'X' };
  } catch {
    return undefined;
  }
}

/**
 * The longest path of a socket, in bytes, that every system allows. Node cuts a longer one off, and makes the
 * socket somewhere else.
 */
const longestPath = 100;

/** A folder under a name so short that its sockets have a valid path. */
export interface Nearby {
  path(name: string): string;
  close(): Promise<void>;
}

/** @param longest the longest name that will be asked for */
async function nearby(folder: string, longest: string): Promise<Nearby> {
  if (Buffer.byteLength(join(folder, longest)) <= longestPath) {
    return { path: (name) => join(folder, name), close: async () => {} };
  }
  const handle: FileHandle = await open(folder, 'r');
  return { path: (name) => `/proc/self/fd/${handle.fd}/${name}`, close: () => handle.close() };
}

/**
 * Listens at a socket that is a file, as long as this process lives. When the process ends, however it ends,
 * the file refuses connections.
 *
 * @returns a function that stops listening; callers get no data
 * @throws the error of the system if there can be no socket
 */
export function listen(path: string): Promise<() => Promise<void>> {
  const server = createServer((connection) => connection.destroy());
  return new Promise((done, reject) => {
    server.once('error', reject);
    // Nodes in containers may run as other users, and all of them may ask.
    server.listen({ path, exclusive: true, readableAll: true, writableAll: true }, () => {
      server.off('error', reject).on('error', () => {});
      server.unref();
      done(() => new Promise((closed) => void server.close(() => closed())));
    });
  });
}

/** Whether a process listens at a socket, in whichever container. If it cannot be told, the answer is yes. */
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

// After rm() of Node 20, which does the same, a test process loaded packages again through their symbolic links.
async function remove(file: string): Promise<void> {
  try {
    await unlink(file);
  } catch (error) {
    // Another process has removed the file.
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}
