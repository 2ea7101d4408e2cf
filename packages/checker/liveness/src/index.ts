/**
 * Low-level API. Finds fair cycles in a finite state graph, and states from which a goal is unreachable. To check the
 * liveness of a `.tla` file, use `synod/explorer`.
 *
 * @packageDocumentation
 */

export { type TemporalClaim, type TemporalVerdict, temporalChecker } from './check-temporal.js';
export {
  checkLiveness,
  consensusClaim,
  type LivenessClaim,
  type LivenessRow,
  multiPaxosClaim,
  type PaxosLiveModel,
  type Premise,
  paxosClaim,
} from './claims.js';
export { findDeadEnd, type PossibilityProblem, type PossibilityVerdict } from './dead-ends.js';
export { evaluateOnLasso } from './evaluate-on-lasso.js';
export { type Fairness, type LabelPredicate, never, strongFairness, weakFairness } from './fairness.js';
export { findLasso, type LivenessVerdict } from './find-lasso.js';
export { isFairLasso } from './is-fair-lasso.js';
export { type Lasso, type UnrolledLasso, unroll } from './lasso.js';
export type { GraphStructure } from './predicates.js';
export type { Goal, LivenessProblem } from './problem.js';
export type { GraphAtoms, Temporal } from './temporal-formula.js';
export { type Valence, type ValenceProblem, valenceOf } from './valence.js';
