/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { concludeReports, uncheckedOf } from './conclude.js';
export { searchOptions } from './context.js';
export { type Execution, eachExecution, readOptionFile } from './executions.js';
export { hasObservedTrace } from './observed-runs.js';
export type { SkippedFile } from './result.js';
export { skippedByName, type TraceFiles, traceFiles } from './trace-files.js';
export { type ConcludedTraces, concludeTraces } from './validate-traces.js';
