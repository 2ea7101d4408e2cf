/** The gap that needs no clock. It covers a day at more than 10,000 commands per second. */
const fixedRecoveryGap = 1_000_000_000;

/** Changing these would put later recoveries below earlier ones. */
const epochMs: number = Date.UTC(2025, 0);
const numbersPerMs = 100;

/** Indexes and revisions are stored in 48 bits. The clock reaches half of that in 2069. */
const maxFromClock: number = 2 ** 47;

/**
 * What a recovered cluster adds to a counter, so that it reuses no number of the clusters before it. A backup or a
 * survivor knows nothing of other recoveries, so only the clock can order them: the counter jumps to a value that grows
 * faster than a cluster counts. A minimum gap would carry it past the clock, and the next recovery would repeat it.
 */
export function recoveryGap(counter: number, now: number = Date.now()): number {
  const fromClock = (now - epochMs) * numbersPerMs;
  if (counter < fromClock && fromClock <= maxFromClock) return fromClock - counter;
  // The clock is wrong, or once was, so nothing orders the recoveries. It still tells two of one state apart. Without the
  // modulo, that would either exhaust the 48 bits or leave less room between the two than a cluster uses.
  return fixedRecoveryGap + ((Math.abs(now) * numbersPerMs) % fixedRecoveryGap);
}
