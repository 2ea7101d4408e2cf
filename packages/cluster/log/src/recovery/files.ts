import { copyFile, link, open, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { RuntimeError } from '@synod/runtime';
import { type LogDisk, nodeDisk, withDiskErrors } from '@synod/runtime/internal';
import { bytesOf } from '../bytes.js';
import type { Chunks } from '../snapshots/chunks.js';
import { listConfigurations, logDirectoryOf } from '../storage/member-disk.js';
import { listLogFiles, snapshotName } from '../storage/recover.js';
import { createSnapshotFile, openSnapshotFile, type SnapshotHeader } from '../storage/snapshot-file.js';

/** A file in the format of a snapshot. */
export interface SnapshotRef extends SnapshotHeader {
  readonly path: string;
  readonly size: number;
}

const chunkBytes = 262_144;

export const recoveryDirectoryName = 'recovery';

/** Replaces the remedy for a corrupt snapshot, because the log does not need the files of a recovery point. */
export function corruptionError(path: string, cause: unknown): unknown {
  if (!(cause instanceof RuntimeError && cause.code === 'damaged-snapshot')) return cause;
  const remedy = `Delete ${dirname(path)}, and start the code that last ran: the member then replays its log.`;
  return new RuntimeError('damaged-snapshot', `${path} is missing or corrupt. ${remedy}`, { cause });
}

/** Verifies the checksums of a recovery point. A running member may remove its files meanwhile. */
export async function verifyRecoveryPoint(dataDir: string, disk: LogDisk): Promise<void> {
  const folder = join(dataDir, recoveryDirectoryName);
  const verify = async (path: string): Promise<void> => {
    const file = await openSnapshotFile(disk, path);
    if (file === undefined) return;
    try {
      for (let from = 0; from < file.size; from += chunkBytes) await file.read(from, chunkBytes);
    } finally {
      await file.close();
    }
  };
  for (const name of await withDiskErrors(folder, 'read', () => disk.list(folder))) {
    const path = join(folder, name);
    if (!isRecoveryFile(name) || name.endsWith('.new')) continue;
    await verify(path).catch((cause: unknown) => {
      throw corruptionError(path, cause);
    });
  }
}

/** A program may have files of its own in a directory of this name. */
export function isRecoveryFile(name: string): boolean {
  return /^(?:journal|state\.\d+)(?:\.new)?$/.test(name);
}

/** The snapshots in the directory of a recovery point. */
export async function listStates(
  folder: string,
): Promise<readonly { readonly name: string; readonly path: string; readonly size: number }[]> {
  const names = (await nodeDisk.list(folder)).filter((name) => /^state\.\d+$/.test(name));
  return Promise.all(
    names.map(async (name) => {
      const path = join(folder, name);
      return { name, path, size: (await stat(path)).size };
    }),
  );
}

export async function findSnapshot(path: string): Promise<SnapshotRef | undefined> {
  const file = await openSnapshotFile(nodeDisk, path);
  await file?.close();
  return file && { ...file.header, path, size: file.size };
}

/** The snapshot from which the member's log starts. */
export async function findLogSnapshot(dataDir: string): Promise<SnapshotRef | undefined> {
  for (const configuration of (await listConfigurations(dataDir, nodeDisk)).toReversed()) {
    const folder = logDirectoryOf(dataDir, configuration);
    const number = (await listLogFiles({ disk: nodeDisk, folder })).snapshots.at(-1);
    if (number !== undefined) return findSnapshot(join(folder, snapshotName(number)));
  }
  return undefined;
}

export async function* readChunks(path: string): AsyncGenerator<Uint8Array, void, undefined> {
  const file = await openSnapshotFile(nodeDisk, path);
  if (file === undefined) throw new RuntimeError('damaged-snapshot', `${path} is missing.`);
  try {
    for (let from = 0; from < file.size; from += chunkBytes) yield await file.read(from, chunkBytes);
  } finally {
    await file.close();
  }
}

/** Creates or replaces a file, atomically and durably. */
async function publish(folder: string, name: string, create: (path: string) => Promise<void>): Promise<void> {
  const [path, temporary] = [join(folder, name), join(folder, `${name}.new`)];
  await withDiskErrors(folder, 'created', () => nodeDisk.makeFolder(folder));
  // A leftover may be a hard link, and writing through it would destroy the original.
  await rm(temporary, { force: true });
  try {
    await create(temporary);
    await withDiskErrors(path, 'renamed into place', () => nodeDisk.rename(temporary, path));
  } finally {
    await rm(temporary, { force: true });
  }
  await withDiskErrors(folder, 'synced', () => nodeDisk.syncFolder(folder));
}

export function writeSnapshot(
  folder: string,
  name: string,
  header: SnapshotHeader,
  chunks: Chunks,
): Promise<void> {
  return publish(folder, name, async (path) => {
    const file = await createSnapshotFile(nodeDisk, path, header);
    try {
      for await (const chunk of chunks) await file.write(bytesOf(chunk, 'A snapshot chunk'), true);
      await file.end();
    } finally {
      await file.close();
    }
  });
}

/** Keeps a file that the log will delete. It is copied only if the file system has no hard links. */
export function retainFile(source: string, folder: string, name: string): Promise<void> {
  const copy = async (path: string): Promise<void> => {
    await copyFile(source, path);
    const handle = await open(path, 'r+');
    await handle.sync().finally(() => handle.close());
  };
  return publish(folder, name, (path) =>
    withDiskErrors(path, 'created', () => link(source, path).catch(() => copy(path))),
  );
}
