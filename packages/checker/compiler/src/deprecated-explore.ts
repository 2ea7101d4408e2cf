// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `CheckViolation`. */
  type CheckViolation as Complaint,
  /** @deprecated Renamed to `GoalReached`. */
  type GoalReached as Reached,
} from './search/checks.js';
export {
  /** @deprecated Renamed to `TimeLimitedRunner`. */
  type TimeLimitedRunner as InTime,
  /** @deprecated Renamed to `withTimeLimit`. */
  withTimeLimit as inTime,
} from './search/deadline.js';
export {
  /** @deprecated Renamed to `ExploredGraph`. */
  type ExploredGraph as FoundGraph,
} from './search/state-graph.js';
