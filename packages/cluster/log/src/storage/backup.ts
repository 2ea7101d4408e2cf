import { createHash, randomBytes } from 'node:crypto';
import { basename, dirname, join } from 'node:path';
import { lengthWithoutTrailingZeros } from '@synod/roles/internal';
import { type DiskReader, RuntimeError } from '@synod/runtime';
import { createOwnerOnlyFile, type LogDisk, nodeDisk } from '@synod/runtime/internal';
import type { SnapshotWriter, StoredSnapshot } from '../store.js';
import type { LogOwner } from './segment.js';
import { createSnapshotFile, openSnapshotFile, snapshotVersion } from './snapshot-file.js';

/** The header of a backup: its last command index, and the member that it was taken from. */
export interface BackupHeader extends Pick<LogOwner, 'cluster' | 'node' | 'configuration'> {
  /** The index of the last command that the state includes. */
  readonly index: number;
  /** The identity of the cluster. Backups of releases up to 1.6.0 may lack it. */
  readonly identity?: string;
  /** When the backup was taken, in ISO 8601. */
  readonly taken?: string;
  /** Set if the state was not compared with that of the other members, and so may be wrong or out of date. */
  readonly isUnverified?: true;
  /** Set if the member's state was unconfirmed: a deployment may have damaged it. */
  readonly isUnconfirmed?: true;
}

export interface Backup extends BackupHeader, Pick<StoredSnapshot, 'size' | 'read' | 'close'> {
  /** The file size in bytes. */
  readonly length: number;
}

/**
 * Starts writing a backup: a standalone snapshot file, not tied to a log slot. It is written under a
 * temporary name and renamed once it is durable, so an existing file stays intact until then.
 *
 * @throws RuntimeError `disk-full` or `disk-failed`, as do all methods of the writer
 */
export async function createBackup(
  file: string,
  metadata: BackupHeader,
  disk: LogDisk = { ...nodeDisk, create: (path) => createOwnerOnlyFile(path, file) },
): Promise<SnapshotWriter> {
  // A unique name, because another process may be writing a backup to the same file.
  const tempFile = `${file}.${randomBytes(4).toString('hex')}.new`;
  const guarded = <T>(work: () => Promise<T>): Promise<T> => withBackupErrors(file, work);
  await removeAbandoned(file, disk).catch(() => {});
  const writer = await guarded(() =>
    createSnapshotFile(disk, tempFile, { snapshot: snapshotVersion, members: '', slot: 0, ...metadata }),
  );
  return {
    write: (chunk) => guarded(() => writer.write(chunk)),
    commit: () =>
      guarded(async () => {
        await writer.end();
        await writer.close();
        await disk.rename(tempFile, file);
        await disk.syncFolder(dirname(file));
      }),
    async discard() {
      // The error that caused the discard matters more than a failure here.
      await writer.close().catch(() => {});
      await disk.remove(tempFile).catch(() => {});
    },
  };
}

/** etcd's tools expect a file padded to a multiple of this size, followed by a SHA-256. */
const sectorBytes = 512;
const digestLength = 32;

/**
 * Streams the bytes of a backup file to a callback. Appends zero padding and a SHA-256 digest of all preceding bytes,
 * as etcd's tools expect. `openBackup` ignores the padding and the digest.
 *
 * @param write receives the next bytes, and must not retain them
 */
export async function streamBackup(
  metadata: BackupHeader,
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
    truncate: noop,
    sync: noop,
    close: noop,
  };
  const header = { snapshot: snapshotVersion, members: '', slot: 0, ...metadata };
  const writer = await createSnapshotFile({ create: async () => file }, 'the backup', header);
  return {
    write: (chunk) => writer.write(chunk),
    async commit() {
      await writer.end();
      await file.write(new Uint8Array(sectorBytes - (length % sectorBytes)));
      await write(hash.digest());
    },
  };
}

async function noop(): Promise<void> {}

/**
 * Hides the padding and SHA-256 that `streamBackup` appends. They are detected by the zero byte before the digest: an
 * unpadded backup never has a zero at that offset.
 */
async function withoutDigest(reader: DiskReader | undefined): Promise<DiskReader | undefined> {
  if (reader === undefined || reader.size % sectorBytes !== digestLength || reader.size < sectorBytes)
    return reader;
  const from = reader.size - digestLength - sectorBytes;
  const last = await reader.read(from, sectorBytes);
  if (last.at(-1) !== 0) return reader;
  return {
    size: from + lengthWithoutTrailingZeros(last),
    read: (...args) => reader.read(...args),
    close: () => reader.close(),
  };
}

/** A temporary file that has not been modified for this long was abandoned by its process. */
const abandonedAfterMs = 86_400_000;

/** Removes the temporary files left by interrupted backups to `file`, because each may be as large as a full backup. */
async function removeAbandoned(file: string, disk: LogDisk): Promise<void> {
  const dir = dirname(file);
  const prefix = `${basename(file)}.`;
  for (const name of await disk.list(dir)) {
    if (!name.startsWith(prefix) || !/^[\da-f]{8}\.new$/.test(name.slice(prefix.length))) continue;
    const path = join(dir, name);
    const reader = await disk.openToRead(path);
    await reader?.close();
    if ((reader?.written ?? Infinity) < Date.now() - abandonedAfterMs) await disk.remove(path);
  }
}

/**
 * Opens a backup. Its blocks are verified as they are read.
 *
 * @throws RuntimeError `no-file`, `not-a-backup`, `damaged-snapshot`, `other-version`, `disk-failed`
 */
export async function openBackup(file: string, disk: LogDisk = nodeDisk): Promise<Backup> {
  const openToRead = async (): Promise<DiskReader | undefined> => withoutDigest(await disk.openToRead(file));
  const snapshotFile = await openSnapshotFile({ openToRead }, file).catch(async (error: unknown) => {
    if (((error as Error).cause as NodeJS.ErrnoException | undefined)?.code === 'EACCES')
      throw new RuntimeError('disk-failed', `cannot read ${file}: permission denied. Run this as its owner.`);
    if (await looksLikeSnapshot(disk, file)) return rethrowForBackup(error);
    throw new RuntimeError('not-a-backup', `${file} is not a backup: it has no backup header.`);
  });
  if (snapshotFile === undefined) throw new RuntimeError('no-file', `${file} does not exist.`);
  const { snapshot: _, slot: __, members: ___, ...metadata } = snapshotFile.header;
  return {
    ...metadata,
    size: snapshotFile.size,
    length: snapshotFile.length,
    read: (from, length) => snapshotFile.read(from, length).catch(rethrowForBackup),
    close: () => snapshotFile.close(),
  };
}

/**
 * Whether a file that failed to open still looks like a snapshot. One corrupt byte leaves most of a header readable.
 */
async function looksLikeSnapshot(disk: LogDisk, file: string): Promise<boolean> {
  const reader = await disk.openToRead(file).catch(() => undefined);
  const prefix = Buffer.from((await reader?.read(0, maxHeaderBytes).catch(() => undefined)) ?? []).toString();
  await reader?.close();
  return ['"snapshot"', '"cluster"', '"slot"'].filter((field) => prefix.includes(field)).length > 1;
}

const maxHeaderBytes = 1024;

/**
 * Rethrows an error. In a corruption error, the advice about data directories is replaced with advice about backups.
 */
function rethrowForBackup(error: unknown): never {
  if (!(error instanceof RuntimeError) || error.code !== 'damaged-snapshot') throw error;
  const [problem = ''] = error.message.split('. ');
  throw new RuntimeError(error.code, `${problem}. This backup cannot be restored; use another one.`);
}

/** Runs an operation on a backup file, and converts a failure to a RuntimeError. */
async function withBackupErrors<T>(file: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof RuntimeError && error.code === 'unsupported-platform') throw error;
    const cause = ((error as Error).cause ?? error) as NodeJS.ErrnoException;
    const { code = cause.message } = cause;
    const isFull = code === 'ENOSPC' || code === 'EDQUOT';
    const [reason, advice] = isFull
      ? ['the disk is full', 'Free up space, or write to another disk']
      : code === 'ENOENT'
        ? [`directory ${dirname(file)} does not exist`, 'Create it, or choose another directory']
        : [code, 'Choose a writable path'];
    const message = `cannot write the backup to ${file}: ${reason}. ${advice}.`;
    throw new RuntimeError(isFull ? 'disk-full' : 'disk-failed', message, { cause });
  }
}
