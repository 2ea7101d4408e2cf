/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { concludeReports, uncheckedOf } from './conclude.js';
export { searchOptions } from './context.js';
export { type Execution, readOptionFile } from './executions.js';
export { hasObservedTrace } from './observed-runs.js';
export { checkRun } from './paxos/check-run.js';
export { stepChecker } from './paxos/from-steps.js';
export { paxosAcceptors, signatures } from './paxos/lines.js';
export { loadObservedPaxos } from './paxos/slot-model.js';
export type { SkippedFile } from './result.js';
export { eachRun, groupByDirectory } from './runs.js';
export { selectTraces } from './select-traces.js';
export { filesOfShard } from './shard.js';
export { skippedByName, type TraceFiles, traceFiles } from './trace-files.js';
export { type ConcludedTraces, concludeTraces } from './validate-traces.js';
export { isCompanionFile, walkFiles } from './walk-files.js';
