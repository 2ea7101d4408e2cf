import { readFileSync } from 'node:fs';

/** The interval at which the event loop is sampled. Shorter stalls are ignored. */
const sampleIntervalMs = 5;

/**
 * Prints a line for each event loop stall of this process: its start time, its duration, and the CPU time that the thread
 * used meanwhile, in milliseconds. The rest of a stall is spent waiting for a CPU core, another thread or file I/O.
 */
export function reportStalls(): void {
  let [last, lastCpuMs] = [performance.now(), threadCpuMs()];
  setInterval(() => {
    const [now, cpuMs] = [performance.now(), threadCpuMs()];
    const stallMs = now - last - sampleIntervalMs;
    if (stallMs > sampleIntervalMs) {
      const busyMs = Math.min(stallMs, cpuMs - lastCpuMs);
      console.log(`stall ${Date.now() - stallMs} ${stallMs.toFixed(1)} ${busyMs.toFixed(1)}`);
    }
    [last, lastCpuMs] = [now, cpuMs];
  }, sampleIntervalMs).unref();
}

/** The main thread's CPU time on Linux. Elsewhere, returns wall-clock time, so a whole stall counts as CPU time. */
function threadCpuMs(): number {
  try {
    return Number(readFileSync('/proc/self/schedstat', 'latin1').split(' ')[0]) / 1e6;
  } catch {
    return performance.now();
  }
}
