/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { filesOfPossibleRuns } from './conclude/both-readings.js';
export { concludeReports, uncheckedOf } from './conclude/conclude.js';
export { type CommandModels, searchOptions } from './context.js';
export { eachRun, groupByDirectory } from './find/runs.js';
export { selectTraces } from './find/select-traces.js';
export { filesOfShard } from './find/shard.js';
export { mayBeTrace, skippedByName, type TraceFiles, traceFiles } from './find/trace-files.js';
export { isCompanionFile, walkFiles } from './find/walk-files.js';
export { checkRun } from './paxos/check-run.js';
export { stepChecker } from './paxos/from-steps.js';
export { signatures } from './paxos/lines.js';
export { loadObservedPaxos, observedPaxosLoader } from './paxos/slot-model.js';
export { paxosView } from './paxos/view.js';
export type { Shard, SkippedFile } from './result.js';
export { type Execution, loadMapping, readOptionFile } from './run/executions.js';
export { hasObservedTrace } from './run/observed-runs.js';
export { type ConcludedTraces, concludeTraces } from './validate-traces.js';
