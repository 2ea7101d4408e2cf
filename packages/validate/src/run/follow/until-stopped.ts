import type { ValidationContext } from '../../context.js';

/** Timers cannot wait longer than this. */
const maxDelayMs = 2 ** 31 - 1;

/** Runs `work` with a controller that is aborted by `signal`, or with the reason `timeout` at the deadline. */
export async function untilStopped<T>(
  { options: { signal }, search }: ValidationContext,
  work: (stop: AbortController) => Promise<T>,
): Promise<T> {
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  if (signal?.aborted === true) abort();
  signal?.addEventListener('abort', abort);
  const delayMs = Math.max(0, search.expired.at - performance.now());
  const timer = delayMs > maxDelayMs ? undefined : setTimeout(() => stop.abort('timeout'), delayMs);
  try {
    return await work(stop);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
    // Closes the files that are still being watched.
    abort();
  }
}
