import type { Socket } from 'node:net';

/**
 * Handles a chunk from a client, now or in later turns of the event loop. The socket is paused meanwhile.
 *
 * @param handle handles up to `max` more frames of the chunk, and returns how many it handled; fewer than `max` means
 * that the chunk is finished
 */
export type InputPacer = (socket: Socket, chunkBytes: number, handle: (max: number) => number) => void;

/** Node accepts only one connection per event loop turn, so turns must stay short. */
const maxFramesPerTurn = 1000;

/** A chunk this small has few frames, and need not wait behind a flood of requests from other clients. */
const smallChunkBytes = 1024;

/**
 * Limits the client frames that a port handles in one turn of the event loop. Node reads up to 2 MiB from every socket before
 * it runs a timer, so a flood of small requests would delay heartbeats for seconds.
 */
export function inputPacer(): InputPacer {
  const waiting: (() => void)[] = [];
  let frames = 0;
  let isScheduled = false;
  const nextTurn = (): void => {
    frames = 0;
    while (waiting.length > 0) {
      if (frames >= maxFramesPerTurn) break;
      waiting.shift()?.();
    }
    isScheduled = frames >= maxFramesPerTurn;
    if (isScheduled) setImmediate(nextTurn);
  };
  /** @returns whether the whole chunk is handled */
  const advance = (socket: Socket, handle: (max: number) => number): boolean => {
    if (frames < maxFramesPerTurn) frames += handle(maxFramesPerTurn - frames);
    if (frames < maxFramesPerTurn) return true;
    waiting.push(() => {
      if (advance(socket, handle)) socket.resume();
    });
    return false;
  };
  return (socket, chunkBytes, handle) => {
    if (chunkBytes <= smallChunkBytes) frames += handle(chunkBytes);
    else if (!advance(socket, handle)) socket.pause();
    // Schedule a reset of the frame count at a quarter of the limit, so that ordinary load never reaches the limit.
    // Resetting it in every turn would add overhead.
    if (isScheduled || frames < maxFramesPerTurn / 4) return;
    isScheduled = true;
    setImmediate(nextTurn);
  };
}
