import type { LogRecord } from '@synod/replica';
import { RuntimeError } from '@synod/runtime';
import type { SnapshotWriter } from '../store.js';

/** The part of the free space that a snapshot leaves to the write-ahead log, whose writes must not fail. */
export function marginOf(freeBytes: number): number {
  return Math.min(freeBytes / 8, 67_108_864);
}

export function commandBytesOf(records: readonly LogRecord[]): number {
  const commands = records.flatMap((record) => (record.type === 'promise' ? [] : record.batch.commands));
  return commands.reduce((sum, { length }) => sum + length, 0);
}

/** Other programs use the disk too, so it is measured again after this many bytes. */
const measureEveryBytes = 1_048_576;

/**
 * Ends a snapshot with the error `disk-full` before it fills the disk. No estimate of its size would do, because the
 * snapshot that frees space is much smaller than the previous one.
 *
 * @param onSize receives the number of bytes that the snapshot is known to need
 */
export function limitToFreeSpace(
  opening: Promise<SnapshotWriter>,
  freeBytes: () => Promise<number>,
  onSize: (bytes: number) => void,
): SnapshotWriter {
  const initiallyFree = freeBytes();
  let size = 0;
  let measuredAt = 0;
  // The first write reports a failure, so that the source of the chunks is closed.
  opening.catch(() => {});
  return {
    async write(chunk, isUrgent) {
      const initial = await initiallyFree;
      size += chunk.length;
      onSize(size);
      let left = initial - size;
      if (size - measuredAt >= measureEveryBytes) {
        measuredAt = size;
        left = Math.min(left, (await freeBytes()) - chunk.length);
      }
      if (left < marginOf(initial)) throw noSpaceError();
      await (await opening).write(chunk, isUrgent);
    },
    commit: async () => (await opening).commit(),
    discard: async () => (await opening.catch(() => undefined))?.discard(),
  };
}

export function noSpaceError(): RuntimeError {
  const message = 'the disk has no space for a snapshot. Delete data, or remove other files from the disk.';
  return new RuntimeError('disk-full', message);
}
