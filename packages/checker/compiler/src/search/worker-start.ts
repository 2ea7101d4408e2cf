import { nodeProcess } from '../platform.js';

/** The time in which a worker loads the model, roughly. */
const loadMs = 250;
/** Reading the CPU time takes a system call. */
const intervalMs = 20;

/**
 * Decides when workers pay off. Each worker has to repeat the main thread's warm-up: V8 optimizes its code anew, and it
 * fills its own memo tables. On a machine with few cores that takes time from the main thread, so the rest of the search
 * must outlast it.
 *
 * @returns a function that is given an estimate of the remaining time
 */
export function workerStartTimer(): (remainingMs: (elapsedMs: number) => number) => boolean {
  const startedAt = performance.now();
  const startUsage = nodeProcess?.cpuUsage();
  let askedAt = startedAt;
  return (remainingMs) => {
    const now = performance.now();
    if (nodeProcess === undefined || now - askedAt < intervalMs) return false;
    askedAt = now;
    const elapsedMs = now - startedAt;
    // CPU time beyond the elapsed time was spent in V8's compiler threads. Until they are done, the code runs slowly for
    // about as long again.
    const compileMs = Math.max(0, nodeProcess.cpuUsage(startUsage).user / 1000 - elapsedMs);
    // The first estimates come from code that is not optimized yet, and are far too high.
    return elapsedMs >= loadMs && remainingMs(elapsedMs) > 2.5 * (loadMs + compileMs);
  };
}
