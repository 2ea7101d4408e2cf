import { createHash, randomBytes } from 'node:crypto';
import { basename, dirname, join } from 'node:path';
import { writtenLength } from '@synod/roles';
import { type DiskReader, type LogDisk, nodeDisk, RuntimeError } from '@synod/runtime';
import type { SnapshotWriter, StoredSnapshot } from '../log-store.js';
import type { LogOwner } from './segment.js';
import { createSnapshotFile, openSnapshotFile, snapshotVersion } from './snapshot-file.js';

/** The state that a backup has, and the member that gave it. */
export interface BackupHead extends Pick<LogOwner, 'cluster' | 'node' | 'configuration'> {
  /** The last command that the state has. */
  readonly index: number;
  /** The time at which it was taken, in ISO 8601. */
  readonly taken?: string;
}

export interface Backup extends BackupHead, Pick<StoredSnapshot, 'size' | 'read' | 'close'> {
  /** The number of bytes of the file. */
  readonly length: number;
}

/**
 * Begins a backup: a snapshot in a file of its own, which stands for no slot of any log. The file has another name until it
 * is whole and durable, so whatever has its name already stays until then.
 *
 * @throws RuntimeError `disk-full` or `disk-failed`, as all calls of the writer do
 */
export async function createBackup(
  file: string,
  head: BackupHead,
  disk: LogDisk = nodeDisk,
): Promise<SnapshotWriter> {
  // Somebody else may write a backup to the same file at the same time: two in one would be none.
  const fresh = `${file}.${randomBytes(4).toString('hex')}.new`;
  const tell = <T>(work: () => Promise<T>): Promise<T> => inWords(file, work);
  await removeLeft(file, disk).catch(() => {});
  const writer = await tell(() =>
    createSnapshotFile(disk, fresh, { snapshot: snapshotVersion, members: '', slot: 0, ...head }),
  );
  return {
    write: (chunk) => tell(() => writer.write(chunk)),
    commit: () =>
      tell(async () => {
        await writer.end();
        await writer.close();
        await disk.rename(fresh, file);
        await disk.syncFolder(dirname(file));
      }),
    async discard() {
      // The reason for which it is given up counts more than a failure of this.
      await writer.close().catch(() => {});
      await disk.remove(fresh).catch(() => {});
    },
  };
}

/** etcd's tools take a file whose length is a multiple of this, and then a SHA-256. */
const sector = 512;
const digestLength = 32;

/**
 * Gives the bytes of a backup's file to somebody else. After them come zeros and a SHA-256 of all before it, as etcd's tools want
 * them: `openBackup` passes over both.
 *
 * @param write takes the next bytes, which it must not keep
 */
export async function streamBackup(
  head: BackupHead,
  write: (bytes: Uint8Array) => Promise<void>,
): Promise<Pick<SnapshotWriter, 'write' | 'commit'>> {
  const hash = createHash('sha256');
  let length = 0;
  const file = {
    async write(bytes: Uint8Array) {
      hash.update(bytes);
      length += bytes.length;
      await write(bytes);
      return bytes.length;
    },
    truncate: nothing,
    sync: nothing,
    close: nothing,
  };
  const place = { snapshot: snapshotVersion, members: '', slot: 0, ...head };
  const writer = await createSnapshotFile({ create: async () => file }, 'the backup', place);
  return {
    write: (chunk) => writer.write(chunk),
    async commit() {
      await writer.end();
      await file.write(new Uint8Array(sector - (length % sector)));
      await write(hash.digest());
    },
  };
}

async function nothing(): Promise<void> {}

/** A file without the end that `streamBackup` adds. A last record never ends with a zero, nor has one where this looks. */
async function withoutDigest(reader: DiskReader | undefined): Promise<DiskReader | undefined> {
  if (reader === undefined || reader.size % sector !== digestLength || reader.size < sector) return reader;
  const from = reader.size - digestLength - sector;
  const last = await reader.read(from, sector);
  if (last.at(-1) !== 0) return reader;
  return {
    size: from + writtenLength(last),
    read: (...place) => reader.read(...place),
    close: () => reader.close(),
  };
}

/** A backup to which nothing was written for so many milliseconds is none any more: its process has ended. */
const longestPause = 86_400_000;

/** Removes what crashes have left of earlier backups with the same name: each may be as large as a whole one. */
async function removeLeft(file: string, disk: LogDisk): Promise<void> {
  const folder = dirname(file);
  const own = `${basename(file)}.`;
  for (const name of await disk.list(folder)) {
    if (!name.startsWith(own) || !/^[\da-f]{8}\.new$/.test(name.slice(own.length))) continue;
    const path = join(folder, name);
    const reader = await disk.openToRead(path);
    await reader?.close();
    if ((reader?.written ?? Infinity) < Date.now() - longestPause) await disk.remove(path);
  }
}

/**
 * Opens a backup. Its parts are checked when they are read.
 *
 * @throws RuntimeError `no-file`, `not-a-backup`, `damaged-snapshot`, `other-version`, `disk-failed`
 */
export async function openBackup(file: string, disk: LogDisk = nodeDisk): Promise<Backup> {
  const openToRead = async (): Promise<DiskReader | undefined> => withoutDigest(await disk.openToRead(file));
  const found = await openSnapshotFile({ openToRead }, file).catch(async (error: unknown) => {
    if (await isSnapshot(disk, file)) return inWordsOfBackup(error);
    throw new RuntimeError('not-a-backup', `${file} is no backup: it does not begin as one does.`);
  });
  if (found === undefined) throw new RuntimeError('no-file', `there is no file ${file}.`);
  const { snapshot: _, slot: __, members: ___, ...head } = found.head;
  return {
    ...head,
    size: found.size,
    length: found.length,
    read: (from, length) => found.read(from, length).catch(inWordsOfBackup),
    close: () => found.close(),
  };
}

/** Whether a file that can't be opened is a snapshot nevertheless: a wrong byte in its head leaves the rest of that. */
async function isSnapshot(disk: LogDisk, file: string): Promise<boolean> {
  const reader = await disk.openToRead(file).catch(() => undefined);
  const head = Buffer.from((await reader?.read(0, longestHead).catch(() => undefined)) ?? []).toString();
  await reader?.close();
  return ['"snapshot"', '"cluster"', '"slot"'].filter((field) => head.includes(field)).length > 1;
}

const longestHead = 1024;

/** Says of damage what it means for a backup, and not for a member. */
function inWordsOfBackup(error: unknown): never {
  if (!(error instanceof RuntimeError) || error.code !== 'damaged-snapshot') throw error;
  const [what = ''] = error.message.split('. ');
  throw new RuntimeError(error.code, `${what}. It cannot be restored: use another backup.`);
}

/** Does something with the file of a backup, and describes a failure in one sentence. */
async function inWords<T>(file: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const cause = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    const { code = cause.message } = cause;
    const isFull = code === 'ENOSPC' || code === 'EDQUOT';
    const [reason, help] = isFull
      ? ['the disk is full', 'make room, or give a file on another disk']
      : code === 'ENOENT'
        ? [`there is no folder ${dirname(file)}`, 'make it, or give another one']
        : [code, 'give a file that can be written'];
    const message = `the backup could not be written to ${file} (${reason}): ${help}.`;
    throw new RuntimeError(isFull ? 'disk-full' : 'disk-failed', message, { cause });
  }
}
