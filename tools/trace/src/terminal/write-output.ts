import { access, constants, type FileHandle, open, realpath, rename, rm, stat } from 'node:fs/promises';
import { untilInterrupted } from '@synod/signals/internal';
import { InputError } from '@synod/tla';

/** Chunks are coalesced into writes of at least this many characters. */
const batchLength = 65_536;

/**
 * Writes text to standard output, respecting backpressure.
 *
 * @param chunks consumed lazily, as the stream drains
 */
export async function writeToStandardOutput(chunks: Iterable<string>): Promise<void> {
  for (const text of batches(chunks)) {
    // `run` handles the stream's errors, and only a closed pipe lets the command continue.
    const isWritten = await new Promise((resolve) => {
      process.stdout.write(text, (error) => resolve(error === undefined || error === null));
    });
    if (isWritten !== true) return;
  }
}

/**
 * Writes text to a file atomically, through a temporary file and a rename. A special file, such as a device, is written
 * directly.
 *
 * @throws InputError if the file cannot be written
 */
export async function writeToFile(file: string, chunks: Iterable<string>): Promise<void> {
  await withWriteErrors(file, async () => {
    const target = await resolveTarget(file);
    if (!target.isSpecialFile)
      return replaceAtomically(target.path, (handle, signal) => writeAll(handle, chunks, signal));
    const handle = await open(target.path, 'w');
    await writeAll(handle, chunks).finally(() => handle.close());
  });
}

/**
 * Replaces the content of a user's file atomically. Its permissions, its owner and the symlinks to it stay.
 *
 * @throws InputError if the file cannot be written, or is read-only
 */
export async function editFile(file: string, content: Uint8Array): Promise<void> {
  await withWriteErrors(file, async () => {
    await access(file, constants.W_OK);
    const { mode, uid, gid } = await stat(file);
    await replaceAtomically(await realpath(file), async (handle) => {
      // Only root may give a file away.
      await handle.chown(uid, gid).catch(() => undefined);
      await handle.chmod(mode);
      await handle.writeFile(content);
      await handle.sync();
    });
  });
}

async function withWriteErrors(file: string, write: () => Promise<void>): Promise<void> {
  try {
    await write();
  } catch (cause) {
    if (!(cause instanceof Error) || !('syscall' in cause)) throw cause;
    throw new InputError('cannot-write', `Cannot write the file: ${cause.message}.`, { file }, { cause });
  }
}

/** Resolves symlinks, and detects special files such as devices, which cannot be replaced by a rename. */
async function resolveTarget(
  file: string,
): Promise<{ readonly path: string; readonly isSpecialFile: boolean }> {
  try {
    const isSpecialFile = !(await stat(file)).isFile();
    // An anonymous pipe, such as /dev/fd/63, has no real path.
    return { path: isSpecialFile ? file : await realpath(file), isSpecialFile };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return { path: file, isSpecialFile: false };
    throw error;
  }
}

async function replaceAtomically(
  path: string,
  write: (handle: FileHandle, signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const temporary = `${path}.${process.pid}.tmp`;
  await untilInterrupted(async (signal) => {
    try {
      const handle = await open(temporary, 'wx');
      await write(handle, signal).finally(() => handle.close());
      await rename(temporary, path);
    } catch (error) {
      await rm(temporary, { force: true });
      throw error;
    }
  });
}

async function writeAll(handle: FileHandle, chunks: Iterable<string>, signal?: AbortSignal): Promise<void> {
  for (const text of batches(chunks)) {
    signal?.throwIfAborted();
    await handle.write(text);
  }
}

function* batches(chunks: Iterable<string>): Iterable<string> {
  let text = '';
  for (const chunk of chunks) {
    text += chunk;
    if (text.length < batchLength) continue;
    yield text;
    text = '';
  }
  if (text !== '') yield text;
}
