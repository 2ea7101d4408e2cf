/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Reads and validates traces, and formats the reports. Nothing reachable from here imports a Node module.
 *
 * @packageDocumentation
 */

export { type Logs, passHeader, passOf } from './causal/passes.js';
export { ProcessLogs } from './causal/process-logs.js';
export { findUnheard } from './causal/unheard.js';
export { combinePasses } from './causal/validator.js';
export {
  eventCount,
  gapReason,
  gapText,
  isMidRun,
  observationJson,
  parametersJson,
  payloadJson,
} from './events.js';
export { eventReport, explainTrace } from './explain/explain.js';
export { corruptLineReason } from './explain/inconclusive.js';
export { shrinkTrace } from './explain/shrink.js';
export { suggestHidden } from './explain/suggest.js';
export { explainViolation } from './explain/violation.js';
export { LineOrderChecker, lineOrderReason } from './line-order.js';
export { loggedActions, loggedEvents } from './logged-events.js';
export type { LogSource } from './mapping/map-log.js';
export { readMappedLog, streamMappedBatches } from './mapping/read-log.js';
export {
  type EventOrder,
  nextEvents,
  orderEvents,
  orderWarnings,
  partitionPoint,
  refuseCausal,
} from './order.js';
export { type InstanceTrace, splitInstances } from './partition/instances.js';
export { SharedSearch } from './partition/shared-search.js';
export { InstanceValidator } from './partition/validator.js';
export { keepingAnyJson } from './pattern/any-json.js';
export { emptyObjectWarningText, exactChecks, hasWildcard } from './pattern/empty-objects.js';
export {
  createPatternReader,
  type ParameterOptions,
  type PatternReader,
  rawPattern,
  readPattern,
} from './pattern/read.js';
export { detectTraceFormat, readExecution, UnrecognizedFormatError } from './read/any-format.js';
export { inBatches } from './read/batches.js';
export { counterexampleLines, type SavedViolation, savedViolationOf } from './read/counterexample.js';
export { longNumberText } from './read/exact-numbers.js';
export { describeValue, firstViolation, formatFieldPath } from './read/field-errors.js';
export { assertJoinable, joinLogs, joinParts, joinTraces, mixedOrderWarning } from './read/join.js';
export { tryParse } from './read/json-values.js';
export { TraceLineReader } from './read/line-reader.js';
export { mergeLogs, type OpenLog } from './read/merge.js';
export { readTrace } from './read/parser.js';
export { FileSpan, isJoinable, possibleRuns, unjoinedParts } from './read/possible-runs.js';
export { mayRepeatKeys } from './read/repeated-keys.js';
export { byLabel, hasGap, isArchive, type LogPart, logPartOf } from './read/rotation.js';
export { createSequenceChecker } from './read/sequence-numbers.js';
export { isSilentLog, SilentLogError, silentLogWarning } from './read/silent-log.js';
export { type Line, splitLines } from './read/split-lines.js';
export {
  type BatchedStream,
  streamBatches,
  type TraceSource,
  type TraceStream,
} from './read/stream.js';
export {
  concludeTrace,
  type MatchReport,
  recordTrace,
  reportedVerdicts,
  skippedReasons,
  validatePolicy,
} from './report/conclude-trace.js';
export { watchDecisions, withUncheckedDecisions } from './report/decisions.js';
export { divergenceOf } from './report/divergence.js';
export { doubtsOf } from './report/doubts.js';
export { droppedChecks } from './report/dropped-values.js';
export type { PaxosStep, PaxosView } from './report/paxos-view.js';
export { type RecordCounts, sumRecords, unusedReason, unusedWarnings } from './report/record-counts.js';
export type {
  BehaviourStep,
  CausalReport,
  CoveredRange,
  DivergenceReport,
  EventReport,
  InstanceKey,
  InstanceReport,
  InstancesReport,
  InvariantReport,
  LaneReport,
  MismatchReport,
  NearestReport,
  PrefixReport,
  ReadReport,
  RecordCoverage,
  RuleReport,
  ShrunkReport,
  StateReport,
  SuggestionReport,
  TraceReport,
  ViolationReport,
} from './report/report.js';
export { applyRemarks, hingesOnRemarks, settleReport } from './report/settle-report.js';
export { Activity } from './run/activity.js';
export { createRunValidator } from './run/by-order.js';
export {
  type CheckedTrace,
  checkTrace,
  decideTrace,
  reportInMemory,
  reportTrace,
} from './run/check-trace.js';
export { planRun } from './run/plan.js';
export {
  inconclusiveVerdict,
  type ModelValidation,
  type ReportOptions,
  reorderedAt,
  type TraceValidator,
  traceReportFields,
  validateAgainstModel,
  validateAgainstSpace,
} from './run/report-run.js';
export type { RunValidation, SearchContext, Validation } from './run/validate.js';
export { validateTrace } from './run/validate-trace.js';
export {
  checkSafety,
  heldInvariants,
  type InvariantOptions,
  type SafetyResult,
  uncheckedInvariants,
} from './safety/invariants.js';
export { type MonitoredSpace, withMonitors } from './safety/monitored-space.js';
export { type Failure as SafetyFailure, SafetyEvaluator } from './safety/safety-evaluator.js';
export {
  Binder,
  type Check,
  describeUnlabelled,
  type EventKind,
  labelledExportAdvice,
  satisfiesChecks,
  spaceName,
} from './search/bind.js';
export { anyStep, Matcher } from './search/matcher.js';
export { searchOptionKinds } from './search/options.js';
export { commutativity } from './search/partial/commutativity.js';
export { maximalCuts } from './search/partial/partial-order.js';
export type { Cut, MaximalCut, Outcome, SearchOptions, Walk } from './search/search.js';
export { timeoutError } from './search/search.js';
export { clockSum, hasClocks } from './stamps.js';
export type { EventArchive } from './stream/history.js';
export type { StreamValidator } from './stream/run-validator.js';
export { maxKeptEvents, maxWholeEvents } from './stream/sizes.js';
export * from './text-internal.js';
export type {
  EventLog,
  EventParameters,
  EventPayload,
  ExactTimes,
  SkippedLines,
  Trace,
  TraceEvent,
} from './trace.js';
