import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DiskReader } from '@synod/runtime';
import type { LogDisk } from '@synod/runtime/internal';
import { createSerialQueue } from '@synod/runtime/internal';
import { type LogDirectory, type LogFiles, listLogFiles } from './recover.js';

/**
 * A large file is truncated in steps, with a pause between them. Some disks block all writes until they have reclaimed
 * a deleted file's space, which would delay votes.
 */
const truncateStepBytes = 4 * 1024 ** 2;

const truncatePauseMs = 10;

/**
 * The time limit for gradual removal. After it, the remaining obsolete files are unlinked immediately, because a busy
 * log could otherwise create them faster than they are removed.
 */
const maxPurgeMs = 5000;

/**
 * Removes a file, gradually if it is large. It is renamed to a temporary name first, because a crash may leave it
 * partly truncated.
 *
 * @param isUrgent whether to unlink it without truncation, either because it is still being read or because the
 * removal must finish immediately
 */
export async function removeFile(
  { disk, folder }: LogDirectory,
  name: string,
  isUrgent: () => boolean = () => false,
): Promise<void> {
  const path = join(folder, name);
  const { size } = await statFile(disk, path);
  if (size <= truncateStepBytes || isUrgent()) return disk.remove(path);
  const renamed = name.endsWith('.new') ? path : `${path}.new`;
  if (renamed !== path) await disk.rename(path, renamed);
  // If truncation fails, unlink it anyway: a leftover temporary file would stay until the next startup.
  await truncateGradually(disk, renamed, isUrgent).catch(() => {});
  await disk.remove(renamed);
}

async function statFile(disk: LogDisk, path: string): Promise<Pick<DiskReader, 'size' | 'isShared'>> {
  const reader = await disk.openToRead(path);
  await reader?.close();
  return reader ?? { size: 0 };
}

async function truncateGradually(disk: LogDisk, path: string, isUrgent: () => boolean): Promise<void> {
  // Give any process that opened the file under its old name time to start reading.
  await sleep(truncatePauseMs);
  const { size, isShared = false } = await statFile(disk, path);
  // Do not truncate a file that has other hard links or may have another reader: a copy of the directory would be corrupted.
  if (isShared) return;
  const file = await disk.open(path);
  try {
    for (let length = size - truncateStepBytes; length > 0 && !isUrgent(); length -= truncateStepBytes) {
      await file.truncate(length);
      await sleep(truncatePauseMs);
    }
  } finally {
    await file.close();
  }
}

/** The pending removals of all logs. A process usually runs one member, and `LogStore` has no way to ask for its own. */
const removals = new Set<Promise<void>>();

/** Resolves when the removals that have been requested so far are done. */
export async function purged(): Promise<void> {
  await Promise.all(removals);
}

/**
 * Removes obsolete files in the background. A failed removal is retried on the next call; a failing disk is detected by
 * the next write.
 */
export function createPurger(logDir: LogDirectory): {
  readonly remove: (select: (files: LogFiles) => readonly string[]) => void;
  /** Waits for the pending removals, which from now on unlink files without truncating them. */
  readonly close: () => Promise<void>;
} {
  const queue = createSerialQueue();
  let isClosing = false;
  const run = async (select: (files: LogFiles) => readonly string[], deadline: number): Promise<void> => {
    const isUrgent = (): boolean => isClosing || performance.now() > deadline;
    try {
      for (const name of select(await listLogFiles(logDir))) await removeFile(logDir, name, isUrgent);
    } catch {
      // The next call or the next startup retries.
    }
  };
  return {
    remove(select) {
      const deadline = performance.now() + maxPurgeMs;
      const removal = queue.run(() => run(select, deadline));
      removals.add(removal);
      void removal.then(() => removals.delete(removal));
    },
    close() {
      isClosing = true;
      return queue.run(async () => {});
    },
  };
}
