import type { RunningNode } from '@synod/runtime';

const leave = (): never => process.exit(0);

/**
 * Waits until a node has started, which takes a member long that waits to be added. Told to stop before that, the process ends
 * at once: nothing has begun.
 */
export async function started<T>(start: Promise<T>, withParent: boolean): Promise<T> {
  process.on('SIGTERM', leave).on('SIGINT', leave);
  if (withParent) process.stdin.once('end', leave).once('error', leave).resume();
  try {
    return await start;
  } catch (error) {
    // An open pipe would keep the process alive, and the parent would wait for it forever.
    if (withParent) process.stdin.pause().unref();
    throw error;
  } finally {
    process.off('SIGTERM', leave).off('SIGINT', leave);
    if (withParent) process.stdin.off('end', leave).off('error', leave);
  }
}

/**
 * Waits until a node has stopped: told to by SIGTERM or SIGINT, or by the end of standard input. Interrupted a second
 * time, the process ends at once: what is not durable then was told to nobody.
 *
 * @throws what the node could not go on after
 */
export async function untilStopped(
  node: Pick<RunningNode, 'stop' | 'stopped'>,
  withParent: boolean,
): Promise<void> {
  let told = false;
  const stop = (signal: NodeJS.Signals): void => {
    // A terminal and a parent may both say it, and mean one thing.
    if (told && signal === 'SIGINT') process.exit(130);
    told = true;
    // A failure is thrown below.
    node.stop().catch(() => {});
  };
  process.on('SIGTERM', stop).on('SIGINT', stop);
  const parentGone = (): void => void node.stop().catch(() => {});
  if (withParent) process.stdin.once('end', parentGone).once('error', parentGone).resume();
  try {
    await node.stopped;
  } finally {
    process.off('SIGTERM', stop).off('SIGINT', stop);
    if (withParent) process.stdin.off('end', parentGone).pause().unref();
  }
}
