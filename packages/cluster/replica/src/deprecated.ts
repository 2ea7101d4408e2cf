// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Use `batchId`. */
  batchId as batchName,
} from './message.js';
export {
  /** @deprecated Use `RecoveredState`. */
  type RecoveredState as Recovered,
} from './options.js';
export {
  /** @deprecated Use `requiresLogVoter`. */
  requiresLogVoter as asksToTakePartInLog,
} from './replica.js';
export {
  /** @deprecated Use `createTraceSummary`. */
  createTraceSummary as newLogTrail,
  /** @deprecated Use `ReplicaTraceSummary`. */
  type ReplicaTraceSummary as LogTrail,
  /** @deprecated Use `untracedActions`. */
  untracedActions as swallowedActions,
  /** @deprecated Use `updateTraceSummary`. */
  updateTraceSummary as followLogTrail,
} from './trace-summary.js';
