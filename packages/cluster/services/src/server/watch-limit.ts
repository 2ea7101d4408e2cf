import type { NodeLog } from '@synod/runtime';
import { logSparingly } from '@synod/runtime/internal';

/** Counts a member's watches on all ports, including those that wait for a slow client. */
export interface WatchLimit {
  readonly limit: number;
  /** The watches that were refused since the member started. */
  readonly rejected: number;
  /** Counts a new watch. @returns the reason to refuse it instead, if the limit is reached */
  acquire(): string | undefined;
  release(): void;
}

/** An idle watch takes up to 3 KB. */
const defaultMaxWatches = 200_000;

export function watchLimit(limit: number = defaultMaxWatches, log: NodeLog = () => {}): WatchLimit {
  const sparingly = logSparingly(log);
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
      sparingly('watch', { level: 'warn', event: 'watch-refused', fields: { limit }, message });
      return reason;
    },
    release(): void {
      open -= 1;
    },
  };
  return watches;
}
