/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { type CheckRun, runCheck } from './check-model.js';
export { toFalseConditions } from './counterexample.js';
export { findAction } from './find-action.js';
export type { Job } from './job.js';
export { describeMemoryLimit } from './memory-limit.js';
export type { Host, OptionName } from './options.js';
export { type PhaseResults, type Phases, runPhases } from './phases.js';
export { explorePolicy } from './policy.js';
export { possibilityOf } from './possibilities.js';
export { checkLoadedModel, type LoadedRun } from './run.js';
export { analyzeValence, type ValenceOutcome, type ValenceReport } from './valence/analyze.js';
export type { BallotBound } from './valence/ballot-bound.js';
export type { CriticalState } from './valence/critical-state.js';
export { findValence, type ValenceGraph, type ValenceOptions } from './valence/graph.js';
export type { Path } from './valence/paths.js';
export { replayWithSlowProcess, type SlowProcessRun } from './valence/slow-process.js';
export { otherWarnings } from './verdict.js';
