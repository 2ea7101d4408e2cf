import { mkdir, mkdtemp, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';

/** A file to write. `name` is relative to the output directory. */
export interface NewFile {
  readonly name: string;
  readonly text: string;
}

/**
 * Checks that the output directory is missing or empty.
 *
 * @returns whether it exists
 * @throws InputError if the path is a file or a non-empty directory
 */
export async function assertEmptyOrMissing(dir: string): Promise<boolean> {
  try {
    if (!(await stat(dir)).isDirectory()) {
      throw new InputError('out', '--out must be a directory, but this is a file', { file: dir });
    }
    const [firstEntry] = await readdir(dir);
    if (firstEntry === undefined) return true;
    const message = `the directory must be new or empty, but it contains ${firstEntry}; remove it, or choose another with --out`;
    throw new InputError('out', message, { file: dir });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false;
    throw toWriteError(error, dir);
  }
}

/**
 * Writes files into a new or empty directory, all or nothing: they are staged, then moved into place.
 *
 * @param files consumed lazily, one file at a time
 * @throws InputError if the directory cannot be written
 */
export async function writeNewDirectory(dir: string, files: Iterable<NewFile>): Promise<void> {
  const target = resolve(dir);
  const exists = await assertEmptyOrMissing(dir);
  await untilInterrupted(async (signal) => {
    let scratch: string | undefined;
    const moved: string[] = [];
    try {
      const parent = exists ? target : dirname(target);
      // Imported lazily, because this command needs nothing else from the large runtime package.
      if (!exists) (await import('@synod/runtime/internal')).makeFolder(parent, 0o777);
      scratch = await mkdtemp(join(parent, `.${basename(target)}-`));
      const staging = join(scratch, 'result');
      await mkdir(staging);
      const names: string[] = [];
      for (const { name, text } of files) {
        signal.throwIfAborted();
        await writeFile(join(staging, name), text, { flag: 'wx' });
        names.push(name);
      }
      if (!exists) await rename(staging, target);
      else {
        for (const name of names) {
          signal.throwIfAborted();
          await rename(join(staging, name), join(target, name));
          moved.push(name);
        }
      }
    } catch (error) {
      for (const name of moved) await rm(join(target, name), { force: true });
      throw toWriteError(error, dir);
    } finally {
      if (scratch !== undefined) await rm(scratch, { recursive: true, force: true });
    }
  });
}

/** Converts a file system error to an InputError. Other errors are returned unchanged. */
function toWriteError(error: unknown, dir: string): unknown {
  if (!(error instanceof Error) || !('syscall' in error)) return error;
  const message = `Cannot write to the directory: ${error.message}.`;
  return new InputError('cannot-write', message, { file: dir }, { cause: error });
}
