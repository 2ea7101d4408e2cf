export { trueAlong } from './along-lasso.js';
export {
  findDeadEnd,
  type PossibilityProblem,
  type PossibilityVerdict,
  withinReach,
} from './always-possible.js';
export { type TemporalClaim, type TemporalVerdict, temporalChecker } from './check-temporal.js';
export { findLasso, type LivenessVerdict } from './find-lasso.js';
export { isFairLasso } from './is-fair-lasso.js';
export {
  checkLiveness,
  consensusClaim,
  type LivenessClaim,
  type LivenessRow,
  multiPaxosClaim,
  type PaxosLiveModel,
  type Premise,
  paxosClaim,
} from './liveness-claims.js';
export type { Goal, LivenessProblem } from './liveness-problem.js';
export {
  type Fairness,
  type IsOfAction,
  type Lasso,
  never,
  strongFairness,
  type UnrolledLasso,
  unroll,
  weakFairness,
} from './liveness-problem.js';
export type { Steps } from './momentary.js';
export type { GraphAtoms, Temporal } from './temporal-formula.js';
export { mostDecisions, type Valence, type ValenceProblem, valenceOf } from './valence.js';
