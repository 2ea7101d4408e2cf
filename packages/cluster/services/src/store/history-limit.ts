import type { RetentionReply } from './commands-v2.js';
import { bytesUpTo, historyBytes, revisionWithin } from './history.js';
import { defaultSettings } from './settings.js';
import type { State } from './state.js';

/** The value of `historyQuota` that disables compaction by the state machine, leaving it to the leader or the clients. */
export const noHistoryLimit: number = Number.MAX_SAFE_INTEGER;

/**
 * Whether `bytes` is one of the two limits that automatic retention sets. If an operator sets the same value, that must
 * be recorded in the replicated settings, because the value alone does not show who set it.
 */
export function isManagedLimit(bytes: number): boolean {
  return bytes === defaultSettings.historyBytes || bytes === noHistoryLimit;
}

/** The history limit that an operator has set, if any. */
function fixedHistoryLimit({ requestedHistory, historyQuota, settings }: State): number | undefined {
  if (requestedHistory !== undefined) return requestedHistory === 'auto' ? undefined : requestedHistory;
  return !isManagedLimit(historyQuota) || settings.historyBytes === historyQuota ? historyQuota : undefined;
}

/** The current size limit of the history, in bytes. */
export function effectiveHistoryLimit(state: State): number {
  const { historyQuota, quota, bytes, settings } = state;
  const fixed = fixedHistoryLimit(state);
  if (fixed !== undefined) return fixed;
  if (settings.autoCompaction === false) return Math.max(0, quota - bytes);
  return historyQuota === noHistoryLimit
    ? Math.max(defaultSettings.historyBytes, quota - bytes)
    : historyQuota;
}

/** More than the previous values of an ordinary write. */
const significantBytes = 4 * 1024 ** 2;

/**
 * Whether the store should set `dropsPrevious`. That rules out a downgrade, so it waits until the compaction revision
 * holds much space, or space that the next request may need.
 */
export function shouldDropPrevious(state: State, sessionBytes: number): boolean {
  const { history, compacted, settings } = state;
  const heldBytes = bytesUpTo(history, compacted) - history.compactedBytes;
  if (heldBytes === 0) return false;
  const countsHistory = settings.autoCompaction === false || fixedHistoryLimit(state) !== undefined;
  const usedBytes = state.bytes + sessionBytes + (countsHistory ? historyBytes(history) : heldBytes);
  const marginBytes = Math.max(significantBytes, settings.maxRequestBytes ?? 0);
  return heldBytes > significantBytes || usedBytes + marginBytes > state.quota;
}

/** @param keepBytes how much history to keep: `oldest` in the reply is the compaction revision that leaves this much */
export function queryRetention(state: State, keepBytes: number): RetentionReply {
  const { history, revision, compacted, historyQuota, settings } = state;
  return {
    revision,
    oldest:
      historyBytes(history) > keepBytes ? Math.min(revision, revisionWithin(history, keepBytes)) : compacted,
    limit: historyQuota,
    fixedLimit: fixedHistoryLimit(state),
    settings,
  };
}
