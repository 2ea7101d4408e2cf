/** The CPU times of one round of a parallel search, in milliseconds. */
export interface RoundTimes {
  /** In the order in which the chunks were claimed. */
  readonly chunks: readonly number[];
  /** The main thread's time for numbering the new states. */
  readonly commitMs: number;
}

/** What `programs/meter-search.ts` prints. */
export interface MeteredSearch {
  readonly generated: number;
  readonly usedLearnedDeltas: boolean;
  /** The main thread's CPU time in the search, outside chunks and commits. */
  readonly serialMs: number;
  readonly rounds: readonly RoundTimes[];
}

/**
 * How long a round takes if each thread has a core, and the first free thread claims the next chunk. The main thread
 * commits while the others expand, except for the last chunk of each thread.
 */
export function roundMs({ chunks, commitMs }: RoundTimes, threads: number): number {
  const lateMs = commitMs * Math.min(1, threads / Math.max(1, chunks.length));
  const busyUntil = Array.from({ length: threads }, (_, thread) => (thread === 0 ? commitMs - lateMs : 0));
  for (const ms of chunks) {
    const earliest = Math.min(...busyUntil);
    busyUntil[busyUntil.indexOf(earliest)] = earliest + ms;
  }
  return Math.max(...busyUntil) + lateMs;
}

export function criticalPathMs({ serialMs, rounds }: MeteredSearch, threads: number): number {
  return rounds.reduce((sum, round) => sum + roundMs(round, threads), serialMs);
}
