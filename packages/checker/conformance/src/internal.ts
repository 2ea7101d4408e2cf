/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { endOf } from './behaviour/behaviour.js';
export { behaviourOf } from './behaviour/by-labels.js';
export { shrinkCandidates } from './behaviour/shrink.js';
export { behaviourTrace } from './behaviour/to-trace.js';
export {
  Certifier,
  certificateDifference,
  type GraphCertificate,
  type Tally,
} from './check/certificate/certificate.js';
export {
  type CertifyEngineOptions,
  certifyEngine,
  certifyGraph,
} from './check/certificate/from-compiled.js';
export {
  type CertifiedSource,
  type CertifyExportOptions,
  certifyExport,
} from './check/certificate/from-tlc-export.js';
export { checkModule } from './check/check-module.js';
export { checkPolicy, notComparedConclusion } from './check/checklist.js';
export { compareGraphs, type GraphComparison } from './check/compare-graphs.js';
export { compareOperators } from './check/compare-operators.js';
export {
  type CheckOptions,
  check,
  compareResults,
  compareWithTlc,
  type Verdict,
} from './check/compare-with-tlc.js';
export { pathTo } from './check/divergence.js';
export {
  type ExplainContext,
  explainContext,
  explainDivergence,
  explainDivergences,
  lastState,
} from './check/explain/failing-conjuncts.js';
export type { GuardTask } from './check/explain/failing-guard.js';
export { decidingGuard } from './check/explain/failing-guard.js';
export { operatorColumn } from './check/operators/evaluate-compiled.js';
export { evaluateOperators, signatures } from './check/operators/evaluate-typescript.js';
export {
  type OperatorColumn,
  type OperatorTable,
  operatorTable,
  type Signature,
} from './check/operators/table.js';
export { filterMemoized } from './check/read-tracking/memoize-by-reads.js';
export {
  checkRefinement,
  type RefinementCheck,
  type RefinementView,
  refinementViews,
} from './check/refinement.js';
export { type ExploreCompiledOptions, exploreCompiled, withArgumentTuples } from './check/sides/compiled.js';
export {
  buffersOf,
  type PackedCompiledResult,
  type PackedSideResult,
  type PackedTypeScriptResult,
  packCompiledResult,
  packSideResult,
  packTypeScriptResult,
  unpackCompiledResult,
  unpackSideResult,
  unpackTypeScriptResult,
} from './check/sides/pack.js';
export type { CompiledResult, SideResult, TypeScriptResult } from './check/sides/result.js';
export {
  readTlcExport,
  type TlcExport,
} from './check/sides/tlc-export.js';
export { type ExploreTypeScriptOptions, exploreTypeScript } from './check/sides/typescript.js';
export { concludeTranscription } from './check/transcription/check.js';
export { definesOperator, variablesOf } from './check/transcription/common-operators.js';
export { reportedVerdict } from './check/transcription/report.js';
export { shownConjuncts, withRelativePath } from './conjunct.js';
export { concludeCoverage } from './coverage/conclusion.js';
export { type CoverageLimits, type TraceCoverage, traceCoverage } from './coverage/per-trace.js';
export { rateText } from './coverage/thresholds.js';
export { closestMatch, didYouMean } from './did-you-mean.js';
export type { BehaviourChoice } from './drive/checklist.js';
export { type DriveResult, driveAll } from './drive/driver.js';
export { openEngine, openModule } from './engine/open.js';
export {
  graphOfEngine,
  type StepGraph,
  type StepGraphOptions,
  stepGraphOf,
} from './engine/state-graph.js';
export { coverageCriteria } from './generate/goals.js';
export { observationModes } from './generate/write-traces.js';
export { type Numbering, numberStates } from './graph/numbering.js';
export { type RecognisedGraph, readGraphAs, recogniseGraph } from './graph/read/any-format.js';
export { readPrintedTraces } from './graph/read/error-traces.js';
export {
  openExportDirectory,
  type TlcExportSource,
} from './graph/read/export-directory.js';
export { getOrCreate, once } from './memoize.js';
export {
  inconclusiveVerdict,
  type ModelValidation,
  type TraceValidator,
  traceReportFields,
  validateAgainstModel,
  validateAgainstSpace,
} from './model/check-trace.js';
export { engineChecklist, modelChecklist } from './model/checklist.js';
export {
  concludeTrace,
  type MatchReport,
  recordTrace,
  strictReasons,
  validatePolicy,
} from './model/conclude-trace.js';
export { assertConstantsMatch, headerConstants } from './model/config.js';
export { divergenceOf } from './model/divergence.js';
export { graphBytes, readConfig, standardInput } from './model/files.js';
export { openModel } from './model/from-graph.js';
export { engineModel, modelOf, specSpace } from './model/from-spec.js';
export { coveragePolicy, drivePolicy, waiveExcludedSteps } from './model/graph-policy.js';
export {
  checkHeader,
  compiledEngine,
  type OpenedEngine,
  type OpenedModule,
  openedModule,
} from './model/module.js';
export { specModel } from './model/open-specification.js';
export * from './public.js';
export { namedValues, stateValues } from './state-values.js';
export { eventCount, gapReason, gapText, isMidRun, observesOperators } from './trace/events.js';
export { eventReport } from './trace/explain/explain.js';
export { boundHint, corruptLineReason, outOfBoundsReason } from './trace/explain/inconclusive.js';
export { guardsOf } from './trace/explain/mismatch.js';
export {
  checkSafety,
  heldInvariants,
  type SafetyResult,
  uncheckedInvariants,
  withoutViolations,
} from './trace/invariants.js';
export { streamMappedLog } from './trace/mapping/read-log.js';
export { type EventOrder, orderEvents } from './trace/order.js';
export { detectTraceFormat } from './trace/read/any-format.js';
export { traceSchema } from './trace/read/json-schema.js';
export { readTrace } from './trace/read/parser.js';
export { createSequenceChecker, type SequenceChecker } from './trace/read/sequence-numbers.js';
export { type Line, type LineSplitter, splitLines } from './trace/read/split-lines.js';
export { streamTrace, TraceLineReader, type TraceStream } from './trace/read/stream.js';
export { tail } from './trace/read/tail.js';
export { type Deadline, deadlineAt, interruptible } from './trace/search/deadline.js';
export { maximalAmong } from './trace/search/partial-order.js';
export { type EngineSpaceOptions, engineSpace } from './trace/space/compiled.js';
export { type GraphSpaceOptions, graphSpace } from './trace/space/graph.js';
export { modelSpace } from './trace/space/typescript.js';
export { explainWithTlc } from './trace/tlc/explain.js';
export {
  type OrderedTrace,
  type TraceModel,
  type TraceModule,
  traceModule,
} from './trace/tlc/generate-module.js';
export type { TlcModel } from './trace/tlc/model.js';
export {
  cutOf,
  parseReachedCut,
  type ReachedCut,
  type TlcMaximalCut,
  type TlcOutcome,
  tlcOutcome,
} from './trace/tlc/reached-cuts.js';
export {
  type TlcRunner,
  type TlcTraceOutcome,
  validateEachWithTlc,
  validateWithTlc,
} from './trace/tlc/validate.js';
export { type EventLog, type EventPayload } from './trace/trace.js';
export { followTrace, type IncrementalValidator, nextEvents, type SearchContext } from './trace/validate.js';
