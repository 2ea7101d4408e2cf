/** Wraps a task so that calls are skipped while it is still running. */
export function skipWhileRunning(work: () => Promise<void>): () => void {
  let isRunning = false;
  return () => {
    if (isRunning) return;
    isRunning = true;
    void work().finally(() => {
      isRunning = false;
    });
  };
}

/** The longest timer delay. A longer one overflows and fires immediately. */
export const maxTimerMs: number = 2 ** 31 - 1;

/**
 * Rejects if the work does not finish in time. The work itself is not cancelled.
 *
 * @param timeoutError creates the error to reject with
 */
export function withTimeout<T>(timeoutMs: number, work: Promise<T>, timeoutError: () => unknown): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(timeoutError()), timeoutMs);
    // This is on the path of every command, so avoid the extra promise of `finally`.
    const end = (settle: () => void): void => {
      clearTimeout(timer);
      settle();
    };
    work.then(
      (value) => end(() => resolve(value)),
      (error: unknown) => end(() => reject(error)),
    );
  });
}

/** Rejects with the signal's reason as soon as it is aborted. The work itself is not cancelled. */
export function unlessAborted<T>(signal: AbortSignal | undefined, work: Promise<T>): Promise<T> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const stop = (): void => reject(signal.reason);
    if (signal.aborted) stop();
    signal.addEventListener('abort', stop, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', stop));
  });
}

/** Limits the number of concurrent tasks. The others wait in FIFO order. */
export function semaphore(maxConcurrent: number): <T>(work: () => Promise<T>) => Promise<T> {
  const waiters: (() => void)[] = [];
  let running = 0;
  return async (work) => {
    if (running < maxConcurrent) running += 1;
    else await new Promise<void>((resolve) => void waiters.push(resolve));
    try {
      return await work();
    } finally {
      const next = waiters.shift();
      if (next === undefined) running -= 1;
      else next();
    }
  };
}

const minBackoffMs = 10;
const maxBackoffMs = 500;

/**
 * Sleeps with exponential backoff and jitter, so that many clients do not retry at the same moment.
 *
 * @param keepsProcessAlive whether the timer keeps the process alive. Most callers already have a timeout that does so
 */
export function backoffWithJitter(attempt: number, keepsProcessAlive = false): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, backoffMs(attempt));
    if (!keepsProcessAlive) timer.unref();
  });
}

export function backoffMs(attempt: number): number {
  return Math.min(maxBackoffMs, minBackoffMs * 2 ** attempt) * (0.5 + Math.random() / 2);
}
