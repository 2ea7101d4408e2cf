import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { refuseUnknown } from '@synod/runtime/internal';
import type { SnapshotWriter } from '../log-store.js';

/** The state of a program, in pieces. Texts are written as UTF-8. */
export type Chunks = Iterable<Uint8Array | string> | AsyncIterable<Uint8Array | string>;

/** After so many milliseconds of work there is a pause as long as that, but not longer than the second number. */
const work = 4;
const longest = 20;

export interface PacedOptions {
  /**
   * Whether whoever asks for the next piece has copied the last one. Then that is handed back to the program, which may use its
   * memory again (default: no).
   */
  readonly areCopied?: boolean;
  /** While it returns true, there are no pauses: other work only gets one turn of the event loop after each time slice. */
  readonly isUrgent?: () => boolean;
}

/**
 * Goes through the pieces of a state, and leaves half of the time to others: the more there is to do on the machine, the
 * longer it takes.
 */
export async function* paced(
  chunks: Chunks,
  options: PacedOptions = {},
): AsyncGenerator<Uint8Array | string, void, undefined> {
  const { areCopied = false, isUrgent = () => false } = options;
  refuseUnknown(
    options,
    { areCopied: true, isUrgent: true } satisfies Record<keyof PacedOptions, true>,
    'paced',
  );
  const iterator =
    Symbol.asyncIterator in chunks ? chunks[Symbol.asyncIterator]() : chunks[Symbol.iterator]();
  let begun = performance.now();
  try {
    let next = await iterator.next();
    for (; next.done !== true; next = await iterator.next(areCopied ? next.value : undefined)) {
      yield next.value;
      const took = performance.now() - begun;
      if (took < (isUrgent() ? longest : work)) continue;
      await (isUrgent() ? nextTurn() : sleep(Math.min(took, longest)));
      begun = performance.now();
    }
  } finally {
    await iterator.return?.();
  }
}

/**
 * Writes a state down, and gives the snapshot up if that fails.
 *
 * @param isOver whether nobody wants it any more
 * @returns the number of its bytes
 */
export async function writeChunks(
  writer: SnapshotWriter,
  chunks: Chunks,
  isOver: () => boolean = () => false,
): Promise<number> {
  let size = 0;
  try {
    for await (const chunk of chunks) {
      if (isOver()) break;
      const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
      size += bytes.length;
      await writer.write(bytes);
    }
  } catch (error) {
    await writer.discard();
    throw error;
  }
  return size;
}
