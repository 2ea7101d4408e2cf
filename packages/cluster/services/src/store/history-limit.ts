import type { RetentionReply } from './commands-v2.js';
import { historyBytes, revisionWithin } from './history.js';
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
