import { isMainThread } from 'node:worker_threads';

/** `timeout` signals both a process and its group, and `npm run` forwards what it gets, so one signal can arrive several times. */
export const duplicateWindowMs = 500;

/** The event of `process` by which the main thread passes a stop request to the command thread. */
export const stopEvent = 'stop-request';

/**
 * Calls `stop` on the first SIGINT or SIGTERM, and ignores its duplicates. A later SIGINT terminates the process, even
 * in the middle of an evaluation.
 *
 * @returns a function that stops listening. Duplicates are still ignored, because the result may not be written yet.
 */
export function onStopRequest(stop: () => void): () => void {
  if (!isMainThread) {
    process.on(stopEvent, stop);
    return () => void process.off(stopEvent, stop);
  }
  let isStopping = false;
  const onSignal = (): void => {
    if (isStopping) return;
    isStopping = true;
    setTimeout(() => process.off('SIGINT', onSignal), duplicateWindowMs).unref();
    stop();
  };
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  return () => {
    if (!isStopping) process.off('SIGINT', onSignal).off('SIGTERM', onSignal);
  };
}
