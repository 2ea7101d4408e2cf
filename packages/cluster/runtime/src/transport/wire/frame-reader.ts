import { headerLength } from './codec.js';

/** Splits the byte stream of a connection into frames. */
export interface FrameReader {
  /**
   * Yields the complete frames, without their length prefixes. Use a frame's bytes before requesting the next. If a
   * frame exceeds the limit, the last item is `too-large`, and nothing more can be read.
   *
   * @param limit returns the maximum frame size in bytes, and is called for each frame
   */
  read(chunk: Buffer, limit: () => number): Generator<Buffer | 'too-large'>;
  /** Whether an incomplete frame is buffered. */
  readonly hasPartialFrame: boolean;
  /** The bytes allocated for the incomplete frame. */
  readonly allocatedBytes: number;
}

/** Creates a frame reader. It never allocates more than twice the bytes received, whatever length a frame claims. */
export function frameReader(): FrameReader {
  let buffer: Buffer = Buffer.alloc(0);
  let size = 0;

  /** Copies from the chunk until `length` bytes are buffered, and returns the chunk offset at which to continue. */
  const fill = (chunk: Buffer, offset: number, length: number): number => {
    const end = Math.min(chunk.length, offset + length - size);
    const needed = size + end - offset;
    if (needed > buffer.length) {
      const grown = Buffer.allocUnsafe(Math.max(needed, Math.min(length, 2 * buffer.length)));
      buffer.copy(grown, 0, 0, size);
      buffer = grown;
    }
    chunk.copy(buffer, size, offset, end);
    size = needed;
    return end;
  };

  return {
    *read(chunk, limit) {
      let offset = 0;
      while (offset < chunk.length) {
        if (size < headerLength) offset = fill(chunk, offset, headerLength);
        if (size < headerLength) return;
        const length = buffer.readUInt32BE(0);
        if (length > limit()) {
          yield 'too-large';
          return;
        }
        const frameBytes = headerLength + length;
        if (size === headerLength && chunk.length - offset >= length) {
          // The whole frame is in this chunk, so it need not be copied.
          size = 0;
          yield chunk.subarray(offset, offset + length);
          offset += length;
          continue;
        }
        offset = fill(chunk, offset, frameBytes);
        if (size < frameBytes) return;
        const frame = buffer.subarray(headerLength, frameBytes);
        buffer = Buffer.alloc(0);
        size = 0;
        yield frame;
      }
    },
    get hasPartialFrame() {
      return size > 0;
    },
    get allocatedBytes() {
      return size > 0 ? buffer.length : 0;
    },
  };
}
