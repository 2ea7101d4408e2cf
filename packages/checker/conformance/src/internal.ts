// Exports for the other packages and tools in this repository. They may change without notice.

export { behaviourOf } from './behaviour/behaviour-of.js';
export { behaviourTrace } from './behaviour/behaviour-trace.js';
export { endOf } from './behaviour/reached.js';
export { shrinkCandidates } from './behaviour/shrink-candidates.js';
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
} from './check/certificate/certify-engine.js';
export {
  type CertifiedSource,
  type CertifyExportOptions,
  certifyExport,
} from './check/certificate/certify-export.js';
export {
  type ExplainContext,
  explainContext,
  explainDivergence,
  explainDivergences,
  lastState,
} from './check/explain-divergence.js';
export type { GuardTask } from './check/guards/deciding-guard.js';
export { decidingGuard } from './check/guards/deciding-guard.js';
export { pickByReads } from './check/operators/by-reads.js';
export { operatorColumn } from './check/operators/compiled-column.js';
export {
  type OperatorColumn,
  type OperatorTable,
  operatorTable,
  type Signature,
} from './check/operators/operator-table.js';
export { checkRefinement, type RefinementCheck, type View, viewsOf } from './check/refinement.js';
export { compareGraphs, type GraphComparison } from './check/sides/compare-sides.js';
export {
  type CheckOptions,
  check,
  compareFound,
  compareOperators,
  type Verdict,
} from './check/sides/compare-values.js';
export type { Found, FoundInCode, FoundInText } from './check/sides/look-at-code.js';
export { evaluateOperators, type LookOptions, lookAtCode, signatures } from './check/sides/look-at-code.js';
export { askedOperators, type LookAtTextOptions, lookAtText } from './check/sides/look-at-text.js';
export {
  buffersOf,
  type PackedCode,
  type PackedFound,
  type PackedText,
  packCode,
  packFound,
  packText,
  unpackCode,
  unpackFound,
  unpackText,
} from './check/sides/packed-sides.js';
export { variablesOf } from './check/transcription/common-operators.js';
export { compareWithTlc } from './check/transcription/tlc-graph.js';
export { rateText } from './coverage/thresholds.js';
export { type CoverageLimits, type TraceCoverage, traceCoverage } from './coverage/trace-coverage.js';
export { named, pathTo, stateValues } from './divergence.js';
export { openEngine, openModule, openModule as openForeignSpec } from './engine/open-engine.js';
export {
  graphOfEngine,
  type StepGraph as EngineGraph,
  type StepGraph,
  type StepGraphOptions,
  stepGraphOf,
} from './engine/step-graph.js';
export { covers } from './generate/goal.js';
export { observations } from './generate/trace-texts.js';
export { type Recognised, readGraphAs, recogniseGraph } from './graph/read-any-graph.js';
export { readPrintedTraces } from './graph/read-printed-traces.js';
export { type Numbering, numberStates } from './graph/state-numbering.js';
export { graphBytes, readConfig, standardInput } from './model/input-bytes.js';
export {
  divergenceOf,
  headOf,
  type Judgement,
  type Judging,
  judgedBy,
  judgementOf,
  refusal,
  strictReason,
  strictReasons,
} from './model/judge-trace.js';
export { headerConstants, refuseOtherConstants } from './model/model-config.js';
export { openModel } from './model/open-model.js';
export { specModel } from './model/open-specification.js';
export {
  admitted,
  compiledEngine,
  type OpenedEngine,
  type OpenedModule,
  type OpenedModule as ForeignSpec,
  openedModule,
} from './model/opened-module.js';
export { engineModel, modelOf, specSpace } from './model/spec-model.js';
export { didYouMean, nearest } from './nearest.js';
export { madeOnce } from './once.js';
export * from './public.js';
export {
  exportSource,
  readTlcExport,
  type TlcExport,
  type TlcExportSource,
} from './read-export.js';
export { withoutViolations } from './trace/check-invariants.js';
export { type EngineSpaceOptions, engineSpace } from './trace/engine-space.js';
export { beyondModel, damagedBefore, nearBound } from './trace/explain/beyond-model.js';
export { eventReport } from './trace/explain/explain-trace.js';
export { guardsOf, located, shownConjuncts } from './trace/explain/mismatch.js';
export { type GraphSpaceOptions, graphSpace } from './trace/graph-space.js';
export {
  uncheckedInvariants,
  withInvariants,
} from './trace/invariant-report.js';
export { streamMappedLog } from './trace/mapping/read-mapped-log.js';
export { modelSpace } from './trace/model-space.js';
export { type EventOrder, orderEvents } from './trace/order.js';
export { maximalAmong } from './trace/partial-search.js';
export { readTrace } from './trace/read/bytes/trace-bytes.js';
export { type Line, type LineSplitter, splitLines } from './trace/read/lines.js';
export { type LogPositions, logPositions } from './trace/read/log-positions.js';
export { recogniseExecution } from './trace/read/read-execution.js';
export { streamTrace, TraceLineReader, type TraceStream } from './trace/read/stream-trace.js';
export { tail } from './trace/read/tail.js';
export { traceSchema } from './trace/read/trace-schema.js';
export { explainWithTlc } from './trace/tlc/explain.js';
export type { TlcModel } from './trace/tlc/model.js';
export {
  cutOf,
  type Reached,
  readReached,
  type TlcMaximalCut,
  type TlcOutcome,
  tlcOutcome,
} from './trace/tlc/reached-cuts.js';
export {
  type OrderedTrace,
  type TraceModel,
  type TraceModule,
  traceModule,
} from './trace/tlc/trace-module.js';
export {
  type TlcRunner,
  type TlcTraceOutcome,
  validateEachWithTlc,
  validateWithTlc,
} from './trace/tlc/validate.js';
export { type EventLog, type Said } from './trace/trace.js';
export { asksForOperators, eventCount } from './trace/trace-events.js';
export { gapReason, gapText, isMidRun } from './trace/trace-gap.js';
export { type Following, followTrace, nextEvents, type SearchContext } from './trace/validate-trace.js';
