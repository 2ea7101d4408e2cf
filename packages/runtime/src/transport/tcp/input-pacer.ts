import type { Socket } from 'node:net';

/**
 * Handles a chunk from a client, now or in a later turn of the event loop. The socket is paused meanwhile.
 *
 * @param handle takes the next part of the chunk, and returns the number of frames in it
 */
export type InputPacer = (socket: Socket, chunk: Buffer, handle: (chunk: Buffer) => number) => void;

/** About 10 ms of work. Node accepts only one connection per turn, so turns must stay short. */
const maxFramesPerTurn = 1000;

/** A chunk of 64 KiB can have thousands of frames, so it is handled in slices. */
const sliceBytes = 8192;

/** A chunk this small has few frames, and need not wait behind a flood. */
const smallChunkBytes = 1024;

/**
 * Limits the client frames that a port handles in one turn of the event loop. Node reads up to 2 MiB from every socket before
 * it runs a timer, so a flood of small requests would delay heartbeats for seconds.
 */
export function inputPacer(): InputPacer {
  const waiting = new Set<() => void>();
  let frames = 0;
  let isScheduled = false;
  const nextTurn = (): void => {
    frames = 0;
    for (const work of waiting) {
      if (frames >= maxFramesPerTurn) break;
      waiting.delete(work);
      work();
    }
    isScheduled = frames >= maxFramesPerTurn;
    if (isScheduled) setImmediate(nextTurn);
  };
  /** @returns whether the whole chunk is handled */
  const advance = (...[socket, chunk, handle]: Parameters<InputPacer>): boolean => {
    let at = 0;
    for (; at < chunk.length && frames < maxFramesPerTurn; at += sliceBytes)
      frames += handle(chunk.subarray(at, at + sliceBytes));
    if (at >= chunk.length) return true;
    waiting.add(() => {
      if (advance(socket, chunk.subarray(at), handle)) socket.resume();
    });
    return false;
  };
  return (socket, chunk, handle) => {
    if (chunk.length <= smallChunkBytes) frames += handle(chunk);
    else if (!advance(socket, chunk, handle)) socket.pause();
    if (isScheduled || frames < maxFramesPerTurn) return;
    isScheduled = true;
    setImmediate(nextTurn);
  };
}
