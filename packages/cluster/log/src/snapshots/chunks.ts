import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { rejectUnknownOptions } from '@synod/runtime/internal';
import { bytesOf } from '../bytes.js';
import type { SnapshotWriter } from '../store.js';

/** The application's serialized state, in chunks. Strings are written as UTF-8. */
export type Chunks = Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;

/** After a time slice of work, there is an equally long pause, up to `maxPauseMs`. */
const timeSliceMs = 4;
const maxPauseMs = 20;

/** The options of `throttleChunks`. Exported under its released name, `PacedOptions`. */
export interface ThrottleOptions {
  /**
   * Whether the consumer has copied a chunk by the time it requests the next one. If so, the chunk is passed back to the
   * producer, which may reuse its memory (default: false).
   */
  readonly areCopied?: boolean;
  /** While it returns true, there are no pauses: other work only gets one turn of the event loop after each time slice. */
  readonly isUrgent?: () => boolean;
}

/**
 * Throttles iteration over a snapshot's chunks, so that half of the event loop's time is left for other work. The
 * iteration takes longer on a busy machine.
 */
export async function* throttleChunks(
  chunks: Chunks,
  options: ThrottleOptions = {},
): AsyncGenerator<Uint8Array | string, void, undefined> {
  const { areCopied = false, isUrgent = () => false } = options;
  rejectUnknownOptions(
    options,
    { areCopied: true, isUrgent: true } satisfies Record<keyof ThrottleOptions, true>,
    'throttleChunks',
  );
  const iterator =
    Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  let sliceStart = performance.now();
  try {
    let next = await iterator.next();
    for (; next.done !== true; next = await iterator.next(areCopied ? next.value : undefined)) {
      yield next.value;
      const elapsedMs = performance.now() - sliceStart;
      if (elapsedMs < (isUrgent() ? maxPauseMs : timeSliceMs)) continue;
      await (isUrgent() ? nextTurn() : sleep(Math.min(elapsedMs, maxPauseMs)));
      sliceStart = performance.now();
    }
  } finally {
    await iterator.return?.();
  }
}

/**
 * Writes chunks to a snapshot, and discards the snapshot on failure.
 *
 * @param isCancelled whether the snapshot is no longer needed
 * @returns the number of bytes written
 */
export async function writeChunks(
  writer: SnapshotWriter,
  chunks: Chunks,
  isCancelled: () => boolean = () => false,
): Promise<number> {
  let size = 0;
  try {
    for await (const chunk of chunks) {
      if (isCancelled()) break;
      const bytes = bytesOf(chunk, 'A snapshot chunk');
      size += bytes.length;
      await writer.write(bytes);
    }
  } catch (error) {
    await writer.discard();
    throw error;
  }
  return size;
}
