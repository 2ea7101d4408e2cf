import { setMaxListeners } from 'node:events';
import { mkdtemp, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { InputError } from '@synod/tla';
import { untilInterrupted } from '@synod/tlc/internal';

/** Linux's file system type for tmpfs. */
const tmpfs = 0x01021994;

/** Like `withTempDir`, but rejects an in-memory file system, where fsync costs nothing. */
export async function withDurableTempDir<T>(
  parent: string,
  measure: (dir: string, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { type } = await statfs(parent);
  if (type === tmpfs)
    throw new InputError(
      'folder',
      `${parent} is on an in-memory file system: use --folder to select a directory on a disk`,
    );
  return withTempDir(parent, measure);
}

/** Runs a measurement in a temporary directory, which is removed afterwards. The signal is aborted on Ctrl-C. */
export async function withTempDir<T>(
  parent: string,
  measure: (dir: string, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const dir = await mkdtemp(join(parent, 'synod-bench-'));
  try {
    return await untilInterrupted((signal) => {
      // Every server and load generator listens to this signal.
      setMaxListeners(0, signal);
      return measure(dir, signal);
    });
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}
