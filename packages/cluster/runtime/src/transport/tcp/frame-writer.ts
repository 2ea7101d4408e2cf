import type { Socket } from 'node:net';

/** Batches the frames of one tick into a single write, because per-write overhead dominates for small frames. */
export interface FrameWriter {
  add(frame: Buffer): void;
  /** The number of bytes not yet passed to the operating system. The socket's buffer counts only under backpressure. */
  readonly unsent: number;
  /** Writes all queued frames to the socket, ignoring backpressure. */
  flush(): void;
  /** Drops the frames that have not been written to the socket. */
  clear(): void;
}

/** The socket reports only completed writes. Writing in slices of this size makes a slow reader's progress visible. */
const sliceBytes = 1_048_576;

/** @param onWritten called when `unsent` may have decreased */
export function frameWriter(socket: Socket, onWritten: () => void): FrameWriter {
  let batch: Buffer[] = [];
  let backlog: Buffer[] = [];
  let next = 0;
  let queued = 0;
  const write = (isForced: boolean): void => {
    if (batch.length > 0) backlog.push(batch.length === 1 ? (batch[0] as Buffer) : Buffer.concat(batch));
    batch = [];
    while (next < backlog.length && socket.writable) {
      if (socket.writableNeedDrain && !isForced) break;
      const bytes = backlog[next] as Buffer;
      const isLast = bytes.length <= sliceBytes;
      backlog[next] = isLast ? empty : bytes.subarray(sliceBytes);
      if (isLast) next += 1;
      queued -= Math.min(bytes.length, sliceBytes);
      socket.write(isLast ? bytes : bytes.subarray(0, sliceBytes));
    }
    if (next > 0 && 2 * next >= backlog.length) {
      backlog = backlog.slice(next);
      next = 0;
    }
    onWritten();
  };
  const writeUntilCongested = (): void => write(false);
  socket.on('drain', writeUntilCongested);
  return {
    add(frame) {
      // The continuations of all promises settled by one callback run before the next tick, so their frames share a
      // write.
      if (batch.length === 0) process.nextTick(writeUntilCongested);
      batch.push(frame);
      queued += frame.length;
    },
    get unsent() {
      return queued + (socket.writableNeedDrain ? socket.writableLength : 0);
    },
    flush: () => write(true),
    clear() {
      [batch, backlog, next, queued] = [[], [], 0, 0];
    },
  };
}

const empty = Buffer.alloc(0);
