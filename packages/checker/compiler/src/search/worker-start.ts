import { nodeProcess } from '../platform.js';

/** The approximate time that a worker takes to load the model. */
const loadMs = 250;
/** The minimum time between two decisions, because reading the CPU time takes a system call. */
const intervalMs = 20;

/**
 * Decides when to start worker threads. Each worker has to repeat the main thread's warm-up: V8 optimizes its code again, and it
 * fills its own memo tables. On a machine with few cores that slows down the main thread, so workers pay off
 * only if the rest of the search takes longer than the warm-up.
 *
 * @returns a function that takes the number of threads and an estimator of the remaining time, and returns whether to start the workers
 */
export function workerStartTimer(): (threads: number, remainingMs: (elapsedMs: number) => number) => boolean {
  const startedAt = performance.now();
  const startUsage = nodeProcess?.cpuUsage();
  let checkedAt = startedAt;
  return (threads, remainingMs) => {
    const now = performance.now();
    if (nodeProcess === undefined || now - checkedAt < intervalMs) return false;
    checkedAt = now;
    const elapsedMs = now - startedAt;
    // CPU time beyond the elapsed time was spent in V8's compiler threads. A worker would run unoptimized code for
    // about the same amount of time.
    const compileMs = Math.max(0, nodeProcess.cpuUsage(startUsage).user / 1000 - elapsedMs);
    // The first estimates come from code that is not optimized yet, and are far too high.
    return (
      elapsedMs >= loadMs &&
      remainingMs(elapsedMs) > loadMs + (1.5 * loadMs + 2.5 * compileMs) / (threads - 1)
    );
  };
}
