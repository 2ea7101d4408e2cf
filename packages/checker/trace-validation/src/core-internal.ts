/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Reads a trace, searches a state space for it and explains the result. Importing it does not load the compiler.
 *
 * @packageDocumentation
 */

export { eventCount, gapReason, gapText, isMidRun, observesOperators } from './events.js';
export { eventReport, explainTrace } from './explain/explain.js';
export { boundHint, corruptLineReason, outOfBoundsReason } from './explain/inconclusive.js';
export { shrinkTrace } from './explain/shrink.js';
export { suggestHidden } from './explain/suggest.js';
export { nextEvents } from './order.js';
export { detectTraceFormat, readExecution } from './read/any-format.js';
export { joinTraces } from './read/join.js';
export type { PaxosStep, PaxosView } from './report/paxos-view.js';
export {
  followTrace,
  type IncrementalValidator,
  type RunValidation,
  type SearchContext,
  type Validation,
  validateTrace,
} from './run/validate.js';
