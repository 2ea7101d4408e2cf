import { execFile } from 'node:child_process';
import { constants, mkdirSync, statSync, write } from 'node:fs';
import {
  type FileHandle,
  open as openFile,
  readdir,
  realpath,
  rename,
  rm,
  rmdir,
  stat,
  statfs,
} from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { RuntimeError } from '../runtime-error.js';
import type { DiskFile, DiskReader, LogDisk } from './disk-files.js';
import { longestLedger } from './ledger-records.js';
import { lockFolder } from './lock-folder.js';

/** The file system of this machine. */
export const nodeDisk: LogDisk = {
  makeFolder: makeDurably,
  read: (file) => ifThere(() => read(file)),
  open: async (file) => diskFile(file, await open(file, 'r+')),
  create: async (file) => diskFile(file, await open(file, 'w')),
  rename,
  syncFolder,
  lock: (folder) => withDescriptor(folder, () => lockFolder(folder)),
  list: async (folder) => (await ifThere(() => withDescriptor(folder, () => readdir(folder)))) ?? [],
  remove: (file) => rm(file, { force: true }),
  openToRead,
  free: async (folder) => (await spaceOn(folder)).free,
};

/** How often an operation is retried while no file descriptor is free, and after how many retries a warning is emitted. */
const retryIntervalMs = 20;
const retriesBeforeWarning = 50;

/** Runs an operation that needs a file descriptor, and waits until one is free: the disk is not at fault, and nothing was written. */
async function withDescriptor<T>(path: string, operation: () => Promise<T>): Promise<T> {
  for (let retries = 0; ; retries += 1) {
    try {
      return await operation();
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'EMFILE' && code !== 'ENFILE') throw error;
      if (retries === retriesBeforeWarning) {
        const message = `Waiting for a free file descriptor to open ${path} (${code}). Raise the limit on open files.`;
        process.emitWarning(message, { type: 'SynodWarning', code: 'no-file-descriptor' });
      }
    }
    await sleep(retryIntervalMs);
  }
}

function open(path: string, flags: string | number): Promise<FileHandle> {
  return withDescriptor(path, () => openFile(path, flags));
}

async function diskFile(file: string, handle: FileHandle): Promise<DiskFile> {
  const opened: DiskFile = {
    write: async (bytes, position) => (await handle.write(bytes, 0, bytes.length, position)).bytesWritten,
    truncate: (length) => handle.truncate(length),
    sync: () => handle.datasync(),
    close: () => handle.close(),
  };
  // Only on Linux does O_DSYNC guarantee as much as a sync.
  if (process.platform !== 'linux') return opened;
  // One call instead of two takes two thirds of the time, and of the processor's, for a small write.
  const through = await open(file, constants.O_WRONLY | constants.O_DSYNC).catch(async (error: unknown) => {
    await handle.close();
    throw error;
  });
  return {
    ...opened,
    writeThrough: (bytes, position) =>
      new Promise((done, failed) => {
        write(through.fd, bytes, 0, bytes.length, position, (error, written) => {
          if (error === null) done(written);
          else failed(error);
        });
      }),
    async close() {
      await through.close();
      await handle.close();
    },
  };
}

async function makeDurably(folder: string): Promise<void> {
  const path = resolve(folder);
  const made: string[] = [];
  try {
    makeFolders(path, made);
    await syncNames(await realpath(path));
  } catch (error) {
    // The next attempt must make them anew: a second sync of their names would succeed without writing
    // anything.
    for (const one of made.toReversed()) await rmdir(one).catch(() => {});
    throw error;
  }
}

/**
 * Makes the names durable that lead to a folder, as far as they are on its file system. The folder may be
 * old: the process that made it may have crashed before this step.
 */
async function syncNames(path: string): Promise<void> {
  const { dev } = await stat(path);
  for (let above = dirname(path), at = path; above !== at; at = above, above = dirname(at)) {
    if ((await stat(above)).dev !== dev) return;
    try {
      await syncFolder(above);
    } catch (error) {
      // The folder above belongs to another user, who made this one.
      if (!['EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }
}

/**
 * Opens a file so that reading it leaves no trace: what a node reads itself must not look as if somebody copied it. Not every
 * system knows the flag, and not every user may use it.
 */
function openQuietly(file: string): Promise<FileHandle> {
  return open(file, constants.O_RDONLY | constants.O_NOATIME).catch(() => open(file, 'r'));
}

/** Undefined if there is no such file or folder. */
async function ifThere<T>(work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

async function read(file: string): Promise<Uint8Array> {
  const found = await stat(file);
  // Opening a pipe could wait for ever.
  if (!found.isFile()) throw new RuntimeError('damaged-ledger', `${file} is not a file: is it a ledger?`);
  const { size } = found;
  if (size > longestLedger) {
    const message = `${file} has ${size} bytes, and ${longestLedger} are read at most: is it a ledger?`;
    throw new RuntimeError('damaged-ledger', message);
  }
  const handle = await openQuietly(file);
  try {
    return await handle.readFile();
  } finally {
    await handle.close();
  }
}

async function openToRead(file: string): Promise<DiskReader | undefined> {
  const handle = await ifThere(() => openQuietly(file));
  if (handle === undefined) return undefined;
  const { size, nlink, atimeMs, mtimeMs } = await handle.stat();
  return {
    size,
    isShared: nlink > 1 || atimeMs > mtimeMs,
    written: mtimeMs,
    async read(position, length) {
      const bytes = Buffer.allocUnsafe(length);
      let done = 0;
      for (let got = -1; got !== 0 && done < length; done += got) {
        got = (await handle.read(bytes, done, length - done, position + done)).bytesRead;
      }
      return bytes.subarray(0, done);
    },
    close: () => handle.close(),
  };
}

async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}

/** The room on a disk, in bytes. */
export interface Space {
  readonly free: number;
  readonly total: number;
}

/** How a file system counts. Node 26 and later give `frsize`. */
export interface Counts {
  readonly bavail: number;
  readonly blocks: number;
  readonly bsize: number;
  readonly frsize?: number;
}

/** The units of the file systems that were asked, by folder. They never change. */
const units = new Map<string, Promise<number | undefined>>();

/**
 * The room on the disk of a folder. Blocks are counted in units of `frsize`. In some containers `bsize` is 256 times as much: it is
 * only the best size of a write.
 *
 * @param unitOf asks the system for that unit, where Node does not give it
 */
export async function spaceOn(
  folder: string,
  count: (folder: string) => Promise<Counts> = statfs,
  unitOf: (folder: string) => Promise<number | undefined> = unitOnLinux,
): Promise<Space> {
  const { bavail, blocks, bsize, frsize } = await count(folder);
  const unit = frsize ?? (await unitOf(resolve(folder))) ?? bsize;
  return { free: bavail * unit, total: blocks * unit };
}

/** Elsewhere the two are the same for Node. So they count as the same where there is no program `stat`. */
function unitOnLinux(folder: string): Promise<number | undefined> {
  if (process.platform !== 'linux') return Promise.resolve(undefined);
  const known =
    units.get(folder) ??
    promisify(execFile)('stat', ['-f', '-c', '%S', folder], { timeout: 5000 }).then(
      ({ stdout }) => Number(stdout) || undefined,
      () => {
        // It may be a moment without memory for a process: the next one who asks tries again.
        units.delete(folder);
        return undefined;
      },
    );
  units.set(folder, known);
  return known;
}

/**
 * Makes a folder, and all missing folders above it. It does not use the option `recursive`: if a folder
 * accepts no names, as /proc, Node would try for ever.
 *
 * @throws the error of the system
 */
export function makeFolder(folder: string): void {
  makeFolders(resolve(folder), []);
}

/**
 * @param made gets the folders that were missing
 * @param isLast whether the folder above exists, so that nothing else is left to try
 */
function makeFolders(path: string, made: string[], isLast = false): void {
  try {
    mkdirSync(path);
    made.push(path);
  } catch (error) {
    if (isFolder(path)) return;
    const above = dirname(path);
    if (isLast || (error as NodeJS.ErrnoException).code !== 'ENOENT' || above === path) throw error;
    // Nodes start together, so another one may be making the same folder.
    if (!isFolder(above)) makeFolders(above, made);
    makeFolders(path, made, true);
  }
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}
