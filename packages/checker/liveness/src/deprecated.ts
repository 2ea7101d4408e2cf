// Exports of earlier releases, kept for compatibility.

export {
  /** @deprecated Renamed to `evaluateOnLasso`. */
  evaluateOnLasso as trueAlong,
} from './evaluate-on-lasso.js';
export {
  /** @deprecated Renamed to `maxDecisions`. */
  maxDecisions as mostDecisions,
} from './valence.js';
