import { type ReplaceStep, replaceSteps } from '@synod/roles/internal';
import { type Disk, type DiskFile, withDiskErrors } from './disk.js';
import { writeChunkBytes } from './ledger.js';
import { totalLength } from './write-queue.js';

/** The paths for replacing a file atomically. */
export interface AtomicFilePaths {
  readonly disk: Disk;
  readonly dir: string;
  readonly file: string;
  /** The temporary file, which is written first and then renamed. */
  readonly tempFile: string;
}

/**
 * Writes all chunks, continuing after short writes, and waits until they are durable.
 *
 * @param maxWriteBytes the maximum bytes per system call. Each call takes a turn of the event loop
 */
export async function writeDurably(
  file: DiskFile,
  chunks: readonly Uint8Array[],
  position: number,
  path: string,
  maxWriteBytes: number = writeChunkBytes,
): Promise<void> {
  const { writeThrough } = file;
  // Data that fits in one write-through call needs no separate sync.
  if (writeThrough !== undefined && totalLength(chunks) <= maxWriteBytes)
    return await writeAll({ write: writeThrough }, chunks, position, path, maxWriteBytes);
  await writeAll(file, chunks, position, path, maxWriteBytes);
  await withDiskErrors(path, 'synced', () => file.sync());
}

function writeAll(
  file: Pick<DiskFile, 'write'>,
  chunks: readonly Uint8Array[],
  position: number,
  path: string,
  maxWriteBytes: number = writeChunkBytes,
): Promise<void> {
  let offset = position;
  return withDiskErrors(path, 'written', async () => {
    for (const bytes of coalesce(chunks)) {
      for (let done = 0; done < bytes.length;) {
        const written = await file.write(bytes.subarray(done, done + maxWriteBytes), offset);
        if (written === 0) throw new Error('zero bytes were written');
        done += written;
        offset += written;
      }
    }
  });
}

/** Coalesces small chunks into larger ones. */
function* coalesce(chunks: readonly Uint8Array[]): Iterable<Uint8Array> {
  let batch: Uint8Array[] = [];
  let length = 0;
  for (const chunk of chunks) {
    if (length > 0 && length + chunk.length > writeChunkBytes) {
      yield Buffer.concat(batch);
      batch = [];
      length = 0;
    }
    batch.push(chunk);
    length += chunk.length;
  }
  // A single chunk may be an entire WAL, so it is not copied.
  if (length > 0) yield batch.length === 1 && batch[0] !== undefined ? batch[0] : Buffer.concat(batch);
}

/**
 * Creates or replaces a file atomically, with the same steps as the simulator. A crash at any point leaves either the
 * old or the new file intact.
 *
 * @returns the new file, open for writing, with durable contents
 */
export async function replaceFile(
  { disk, dir, file, tempFile }: AtomicFilePaths,
  chunks: readonly Uint8Array[],
): Promise<DiskFile> {
  const created = await withDiskErrors(tempFile, 'created', () => disk.create(tempFile));
  let mayBeRenamed = false;
  const steps: Readonly<Record<ReplaceStep, () => Promise<void>>> = {
    write: () => writeAll(created, chunks, 0, tempFile),
    sync: () => withDiskErrors(tempFile, 'synced', () => created.sync()),
    rename: () => withDiskErrors(file, 'replaced', () => disk.rename(tempFile, file)),
    'sync-folder': () => withDiskErrors(dir, 'synced', () => disk.syncFolder(dir)),
  };
  try {
    for (const step of replaceSteps) {
      mayBeRenamed ||= step === 'rename';
      await steps[step]();
    }
    return created;
  } catch (error) {
    // Free the space, in case the disk is full.
    if (!mayBeRenamed) await created.truncate(0).catch(() => {});
    await created.close().catch(() => {});
    throw error;
  }
}
