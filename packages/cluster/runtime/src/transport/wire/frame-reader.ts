import { headerLength } from './codec.js';

/** Cuts the bytes of a connection into frames. */
export interface FrameReader {
  /**
   * Returns the frames that are complete, without their lengths. Use the bytes of a frame before asking for
   * the next. If the length of a frame is above the limit, the last item is `too-large`, and nothing more can
   * be read.
   *
   * @param limit returns the longest length of a frame in bytes; asked before each
   */
  read(chunk: Buffer, limit: () => number): Generator<Buffer | 'too-large'>;
  /** Whether a frame has begun that is not complete. */
  readonly partial: boolean;
  /** The memory that the incomplete frame occupies. */
  readonly heldBytes: number;
}

/**
 * Collects the bytes of a frame. It never makes room for more than twice the bytes that have come, whatever
 * length the frame claims.
 */
export function frameReader(): FrameReader {
  let held: Buffer = Buffer.alloc(0);
  let size = 0;

  /** Takes bytes of the chunk until `length` are held. @returns the place in the chunk to go on from */
  const take = (chunk: Buffer, at: number, length: number): number => {
    const end = Math.min(chunk.length, at + length - size);
    const needed = size + end - at;
    if (needed > held.length) {
      const grown = Buffer.allocUnsafe(Math.max(needed, Math.min(length, 2 * held.length)));
      held.copy(grown, 0, 0, size);
      held = grown;
    }
    chunk.copy(held, size, at, end);
    size = needed;
    return end;
  };

  return {
    *read(chunk, limit) {
      let at = 0;
      while (at < chunk.length) {
        if (size < headerLength) at = take(chunk, at, headerLength);
        if (size < headerLength) return;
        const length = held.readUInt32BE(0);
        if (length > limit()) {
          yield 'too-large';
          return;
        }
        const whole = headerLength + length;
        if (size === headerLength && chunk.length - at >= length) {
          // The whole frame is in this chunk, so it need not be copied.
          size = 0;
          yield chunk.subarray(at, at + length);
          at += length;
          continue;
        }
        at = take(chunk, at, whole);
        if (size < whole) return;
        const frame = held.subarray(headerLength, whole);
        held = Buffer.alloc(0);
        size = 0;
        yield frame;
      }
    },
    get partial() {
      return size > 0;
    },
    get heldBytes() {
      return size > 0 ? held.length : 0;
    },
  };
}
