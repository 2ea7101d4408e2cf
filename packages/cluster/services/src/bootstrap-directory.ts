import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Configuration, logDirectoryOf } from '@synod/log';
import { nodeDisk, RuntimeError } from '@synod/runtime';
import { withDiskErrors } from '@synod/runtime/internal';

/** @throws RuntimeError if the directory contains a node's data */
export async function checkEmpty(data: string): Promise<void> {
  const files = await readdir(data).catch(() => []);
  const existing = files.find((name) => /^(?:ledger|(?:segment|snapshot|configuration)\.\d+)$/.test(name));
  if (existing === undefined) return;
  const message =
    `${data} already contains member data (${existing}). ` +
    'Use an empty directory, or move the existing data away first.';
  throw new RuntimeError('not-empty', message);
}

/**
 * Bootstraps a log in a temporary directory and renames it into place when complete, so that a crash cannot leave a
 * member with a partially initialized log.
 */
export async function bootstrapAtomically(
  data: string,
  bootstrap: (dir: string) => Promise<Configuration>,
): Promise<Configuration> {
  await withDiskErrors(data, 'created', () => nodeDisk.makeFolder(data));
  const release = await withDiskErrors(data, 'locked', () => nodeDisk.lock(data));
  const tempDir = join(data, 'restoring');
  try {
    await checkEmpty(data);
    await rm(tempDir, { recursive: true, force: true });
    const configuration = await bootstrap(tempDir);
    const { number } = configuration;
    const dir = logDirectoryOf(data, number);
    await withDiskErrors(dir, 'renamed into place', () =>
      nodeDisk.rename(logDirectoryOf(tempDir, number), dir),
    );
    await withDiskErrors(data, 'synced', () => nodeDisk.syncFolder(data));
    return configuration;
  } finally {
    await rm(tempDir, { recursive: true, force: true });
    await release();
  }
}
