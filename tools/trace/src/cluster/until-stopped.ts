import { Socket } from 'node:net';
import type { RunningNode } from '@synod/runtime';
import { onStopRequest } from '../terminal/stop-request.js';

const exit = (): never => process.exit(0);

/**
 * Waits for a node to start, which can take a long time if it is waiting to join a cluster. A stop request during
 * that time exits the process immediately, because there is nothing to shut down yet.
 *
 * @param exitWithParent whether to exit when standard input closes, which means that the parent process has exited
 */
export async function untilStarted<T>(start: Promise<T>, exitWithParent: boolean): Promise<T> {
  process.on('SIGTERM', exit).on('SIGINT', exit);
  if (exitWithParent) process.stdin.once('end', exit).once('error', exit).resume();
  try {
    return await start;
  } catch (error) {
    if (exitWithParent) releaseStdin();
    throw error;
  } finally {
    process.off('SIGTERM', exit).off('SIGINT', exit);
    if (exitWithParent) process.stdin.off('end', exit).off('error', exit);
  }
}

/**
 * Waits for a node to stop, and stops it on SIGTERM, on SIGINT or, if `exitWithParent` is set, when standard input closes.
 * A second Ctrl-C during the shutdown exits immediately, which is safe because only durable state has been acknowledged.
 *
 * @throws the error that made the node fail
 */
export async function untilStopped(
  node: Pick<RunningNode, 'stop' | 'stopped'>,
  exitWithParent: boolean,
): Promise<void> {
  // A failure surfaces through `node.stopped` below.
  const stop = (): void => void node.stop().catch(() => {});
  const removeHandler = onStopRequest(stop);
  if (exitWithParent) process.stdin.once('end', stop).once('error', stop).resume();
  try {
    await node.stopped;
  } finally {
    removeHandler();
    if (exitWithParent) {
      process.stdin.off('end', stop);
      releaseStdin();
    }
  }
}

/** An open pipe would keep the process alive, and the parent would wait for it forever. */
function releaseStdin(): void {
  const stdin = process.stdin.pause();
  // A file, such as /dev/null, has no `unref`.
  if (stdin instanceof Socket) stdin.unref();
}
