// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `statesReachingGoal`. */
  statesReachingGoal as withinReach,
} from './dead-ends.js';
export {
  /** @deprecated Renamed to `evaluateOnLasso`. */
  evaluateOnLasso as trueAlong,
} from './evaluate-on-lasso.js';
export {
  /** @deprecated Renamed to `LabelPredicate`. */
  type LabelPredicate as IsOfAction,
} from './fairness.js';
export {
  /** @deprecated Renamed to `GraphStructure`. */
  type GraphStructure as Steps,
} from './predicates.js';
export {
  /** @deprecated Renamed to `maxDecisions`. */
  maxDecisions as mostDecisions,
} from './valence.js';
