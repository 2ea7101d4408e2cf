import { LogError, type ReplicatedLog } from '@synod/log';
import { RuntimeError } from '@synod/runtime';
import { maxTimerMs, withTimeout } from '../util/async.js';

/** Limits how long requests wait for a member that stays behind, for example without room for the snapshot that it needs. */
export function withDeadlines(log: ReplicatedLog, timeoutMs: number = 30_000): ReplicatedLog {
  // A wait cannot be cancelled, so no new one starts while one is overdue.
  let overdue = 0;
  const reason = (): string => `${log.status().member} has not caught up within ${timeoutMs} ms.`;
  const inTime = <T>(start: () => Promise<T>): Promise<T> => {
    if (overdue > 0) return Promise.reject(new RuntimeError('time-out', reason()));
    const wait = start();
    return withTimeout(Math.min(timeoutMs, maxTimerMs), wait, () => {
      overdue += 1;
      void Promise.allSettled([wait]).then(() => (overdue -= 1));
      return new RuntimeError('time-out', reason());
    });
  };
  return {
    ...log,
    propose: (entry) =>
      overdue > 0 ? Promise.reject(new LogError('not-executed', reason())) : log.propose(entry),
    barrier: () => inTime(() => log.barrier()),
    applied: (index) => inTime(() => log.applied(index)),
  };
}
