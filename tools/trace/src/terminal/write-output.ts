import { type FileHandle, open, realpath, rename, rm, stat } from 'node:fs/promises';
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
  try {
    const target = await resolveTarget(file);
    if (target.isSpecialFile) await writeAll(await open(target.path, 'w'), chunks);
    else await replaceAtomically(target.path, chunks);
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
    const stats = await stat(file);
    return { path: await realpath(file), isSpecialFile: !stats.isFile() };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return { path: file, isSpecialFile: false };
    throw error;
  }
}

async function replaceAtomically(path: string, chunks: Iterable<string>): Promise<void> {
  const temporary = `${path}.${process.pid}.tmp`;
  await untilInterrupted(async (signal) => {
    try {
      await writeAll(await open(temporary, 'wx'), chunks, signal);
      await rename(temporary, path);
    } catch (error) {
      await rm(temporary, { force: true });
      throw error;
    }
  });
}

async function writeAll(handle: FileHandle, chunks: Iterable<string>, signal?: AbortSignal): Promise<void> {
  try {
    for (const text of batches(chunks)) {
      signal?.throwIfAborted();
      await handle.write(text);
    }
  } finally {
    await handle.close();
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
