import { type NodeLog, RuntimeError } from '@synod/runtime';
import { connectionLimiter, createRateLimitedLog, formatValue } from '@synod/runtime/internal';

/** @throws RuntimeError `bad-option` unless the limit is an integer from 1 to `max` */
export function checkLimit(name: string, limit: number, max: number): void {
  if (Number.isInteger(limit) && limit >= 1 && limit <= max) return;
  const message = `${name} must be an integer from 1 to ${max}, got ${formatValue(limit)}.`;
  throw new RuntimeError('bad-option', message);
}

/**
 * Applies `maxConnections` to this process.
 *
 * @returns a function that restores the previous limit
 */
export function limitConnections(maxConnections: number | undefined, log: NodeLog): () => void {
  if (maxConnections === undefined) return () => {};
  checkLimit('maxConnections', maxConnections, 1_000_000);
  const restore = connectionLimiter.override(maxConnections);
  const { limit } = connectionLimiter;
  // Only warn, because the same configuration runs on machines with different limits.
  if (limit < maxConnections) {
    const message = `maxConnections is ${maxConnections}, but this process can accept only ${limit}. Raise its file descriptor limit (ulimit -n, or LimitNOFILE in systemd).`;
    log({ level: 'warn', event: 'connection-limit-lowered', fields: { maxConnections, limit }, message });
  }
  return restore;
}

/** Counts a member's watches on all ports, including those that wait for a slow client. */
export interface WatchLimit {
  readonly limit: number;
  /** The number of watches rejected since the member started. */
  readonly rejected: number;
  /** Reserves capacity for a new watch. If the limit has been reached, returns the rejection message instead. */
  acquire(): string | undefined;
  release(): void;
}

/** An idle watch takes up to 3 KB. */
const defaultMaxWatches = 200_000;

export function createWatchLimit(limit: number = defaultMaxWatches, log: NodeLog = () => {}): WatchLimit {
  const rateLimitedLog = createRateLimitedLog(log);
  const reason = `too many watches on this member (maxWatches is ${limit})`;
  let open = 0;
  const watches = {
    limit,
    rejected: 0,
    acquire(): string | undefined {
      if (open < limit) {
        open += 1;
        return undefined;
      }
      watches.rejected += 1;
      const message = `refused a watch: ${reason}`;
      rateLimitedLog('watch', { level: 'warn', event: 'watch-refused', fields: { limit }, message });
      return reason;
    },
    release(): void {
      open -= 1;
    },
  };
  return watches;
}
