import { withTimeLimit } from '@synod/compiler/explore/internal';
import type { ProveOptions } from './options.js';

/** Ends a run when its time is up, or when the caller aborts it. */
export interface Deadline {
  readonly signal: AbortSignal;
  /** When the time is up, on the clock of `performance.now()`. */
  readonly at: number | undefined;
  /**
   * Runs synchronous work, which no timer can interrupt. Interrupted work may leave caches inconsistent, so nothing runs after it.
   *
   * @throws the signal's reason if the run has ended
   */
  readonly run: <Result>(work: () => Result) => Result;
  readonly hasTimedOut: () => boolean;
}

export function createDeadline({
  timeoutMs,
  signal: outer,
}: Pick<ProveOptions, 'timeoutMs' | 'signal'>): Deadline {
  const expiry = new AbortController();
  if (timeoutMs !== undefined) setTimeout(() => expiry.abort(), Math.ceil(timeoutMs)).unref();
  const signal = AbortSignal.any([expiry.signal, ...(outer ? [outer] : [])]);
  const at = timeoutMs === undefined ? undefined : performance.now() + timeoutMs;
  const runLimited = withTimeLimit({ deadline: at });
  return {
    signal,
    at,
    run: (work) => {
      signal.throwIfAborted();
      const result = runLimited(work);
      if (result !== undefined) return result.value;
      expiry.abort();
      throw signal.reason;
    },
    hasTimedOut: () => expiry.signal.aborted,
  };
}
