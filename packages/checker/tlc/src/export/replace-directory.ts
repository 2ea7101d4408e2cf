import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';

/** Two temporary directories on the same file system as the target. */
export interface Staging {
  /** The directory that will replace the target. */
  readonly result: string;
  /** A scratch directory. */
  readonly work: string;
}

/**
 * Replaces a directory: builds the new content in a sibling directory, and then renames it into place. On failure, the
 * old directory is kept and the temporary files are removed.
 */
export async function replaceDirectory<T>(
  dir: string,
  populate: (staging: Staging) => Promise<T>,
): Promise<T> {
  const parent = dirname(dir);
  await mkdir(parent, { recursive: true });
  const scratch = await mkdtemp(join(parent, `.${basename(dir)}-`));
  try {
    const staging: Staging = { result: join(scratch, 'result'), work: join(scratch, 'work') };
    await mkdir(staging.result);
    await mkdir(staging.work);
    const value = await populate(staging);
    const backup = join(scratch, 'before');
    const existed = await renameIfExists(dir, backup);
    try {
      await rename(staging.result, dir);
    } catch (error) {
      if (existed) await rename(backup, dir);
      throw error;
    }
    return value;
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

async function renameIfExists(from: string, to: string): Promise<boolean> {
  try {
    await rename(from, to);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw error;
  }
}
