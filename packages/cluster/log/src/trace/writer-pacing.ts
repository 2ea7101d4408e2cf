/** Waking the writer costs more than recording an event, so on average it reads at most once in this time. */
const intervalMs = 100;

/** The number of reads that may exceed that rate. Under light load, each event is therefore written at once. */
const maxBurst = 1000;

/** The operating system buffers only a few hundred small writes, and a crash loses what the member has to queue itself. */
const targetReadBytes = 12_288;

/** @returns a function that takes the size and time of a read, and returns how long to let events accumulate after it */
export function createPacer(): (bytes: number, nowMs: number) => number {
  let credit = maxBurst;
  let lastMs = 0;
  return (bytes, nowMs) => {
    const elapsedMs = nowMs - lastMs;
    lastMs = nowMs;
    credit = Math.max(0, Math.min(maxBurst, credit + elapsedMs / intervalMs) - 1);
    return credit >= 1 ? 0 : Math.min(intervalMs, (elapsedMs * targetReadBytes) / bytes);
  };
}
