import type { Socket } from 'node:net';
import { defaultLimits } from '../limits.js';

/** The frames queued for one node. They survive the loss of a connection. */
interface Outbox {
  /**
   * Queues a frame.
   *
   * @returns the number of frames dropped, oldest first, because the queue was full
   */
  push(bytes: Buffer): number;
  /** Switches to this socket, or detaches if it is undefined. Frames written to the previous socket may be lost. */
  attach(socket: Socket | undefined): void;
  /** Writes the queued frames now. */
  flush(): void;
  /** Schedules a write of the `preamble` frame and the queued frames for the next tick. */
  wake(): void;
  clear(): void;
}

/**
 * Coalesces the frames queued in one tick into one write, and writes nothing while the socket is congested.
 *
 * @param limit the maximum bytes in the queue
 * @param onWrite called with the number of frames written
 * @param preamble returns a frame that must precede the others, if any
 */
export function createOutbox(
  limit: number,
  onWrite: (frames: number) => void,
  preamble: () => Buffer | undefined = () => undefined,
): Outbox {
  let queued: Buffer[] = [];
  let size = 0;
  let socket: Socket | undefined;
  let isScheduled = false;

  const flush = (): void => {
    isScheduled = false;
    if (!socket?.writable || socket.writableNeedDrain) return;
    const prefix = preamble();
    if (prefix === undefined && queued.length === 0) return;
    socket.write(Buffer.concat(prefix === undefined ? queued : [prefix, ...queued]));
    if (queued.length > 0) onWrite(queued.length);
    clear();
  };
  const clear = (): void => {
    queued = [];
    size = 0;
  };
  const wake = (): void => {
    if (socket === undefined || isScheduled) return;
    isScheduled = true;
    process.nextTick(flush);
  };
  return {
    push(bytes) {
      queued.push(bytes);
      size += bytes.length;
      let dropped = 0;
      // A smaller limit applies while disconnected: after a long disconnection, the peer has to catch up anyway.
      const maxBytes = socket === undefined ? Math.min(limit, defaultLimits.queue) : limit;
      while (size > maxBytes && queued.length > dropped) {
        size -= queued[dropped]?.length ?? 0;
        dropped += 1;
      }
      if (dropped > 0) queued = queued.slice(dropped);
      wake();
      return dropped;
    },
    attach(to) {
      socket?.off('drain', flush);
      socket = to;
      socket?.on('drain', flush);
      flush();
    },
    flush,
    wake,
    clear,
  };
}
