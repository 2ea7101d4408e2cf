// The supported public API. Nothing here is deprecated.
// In `A as B`, `A` is the descriptive name, and `B` is the released name, kept for compatibility.

export type { Json } from '@synod/tla';
export type { SpaceBehaviour } from './behaviour/behaviour.js';
export { randomBehaviour } from './behaviour/random.js';
export type * from './check/divergence.js';
export { checkTranscription } from './check/transcription/check.js';
export type {
  TranscriptionCounts,
  TranscriptionOptions,
  TranscriptionReport,
} from './check/transcription/report.js';
export type { Conjunct } from './conjunct.js';
export type * from './coverage/report.js';
export {
  type CoverageSuite,
  type CoverageSuiteOptions,
  coverageSuite,
  type TraceOutcome,
} from './coverage/suite.js';
export { missedThresholds, type Thresholds } from './coverage/thresholds.js';
export type { Adapter, Awaitable, NativeAdapter, StepCall } from './drive/adapter.js';
export { assertConforms } from './drive/assert-conforms.js';
export { driveBehaviours } from './drive/drive.js';
export type { ProcessAdapterOptions as ConversationOptions } from './drive/line-protocol.js';
export { type ProcessAdapter, processAdapter } from './drive/process-adapter.js';
export type { DriveFailure, DriveOptions, DriveReport } from './drive/report.js';
export type { EngineFiles } from './engine/open.js';
export type { GeneratedBound, GeneratedSuite, GenerateOptions } from './generate/generate.js';
export { generateBehaviours } from './generate/generate.js';
export type { CoverageCriterion, UncoveredGoal } from './generate/goals.js';
export { type ObservationMode, type TraceTextOptions, traceTexts } from './generate/write-traces.js';
export type {
  Behaviour,
  ExportedGraph,
  GraphKind,
  GraphKnowledge,
  GraphSource,
  ParsedLabel as LabelMeaning,
  RunCounts,
} from './graph/exported-graph.js';
export type * from './graph/format.js';
export { readGraph } from './graph/read/any-format.js';
export { type Degree, type GraphStatistics, graphStatistics } from './graph/statistics.js';
export { behaviourTo, dotText, itfText, jsonText, ndjsonText } from './graph/write.js';
export { type CheckedTrace, checkTrace, type ReportOptions, reportTrace } from './model/check-trace.js';
export type { OpenModelOptions } from './model/from-graph.js';
export { generateTypes } from './model/generate-types.js';
export type { Model, ResultCache } from './model/model.js';
export { type OpenGraphOptions, openGraph } from './model/open-graph.js';
export {
  openSpecification,
  type SpecificationSource,
  type SpecModelOptions,
} from './model/open-specification.js';
export type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  Observed,
  ObservedState,
  Vocabulary,
} from './model/vocabulary.js';
export type * from './state-values.js';
export { explainTrace } from './trace/explain/explain.js';
export type { ExplainGuards, Guards } from './trace/explain/mismatch.js';
export { shrinkTrace } from './trace/explain/shrink.js';
export { suggestHidden } from './trace/explain/suggest.js';
export type { InvariantOptions } from './trace/invariants.js';
export { type Mapping, readMapping } from './trace/mapping/compile.js';
export { readMappedLog } from './trace/mapping/read-log.js';
export type { Difference, Pattern, PatternEntry } from './trace/pattern/pattern.js';
export { readExecution } from './trace/read/any-format.js';
export { readExecutionSync } from './trace/read/any-format-sync.js';
export { joinTraces } from './trace/read/join.js';
export type { TraceSource } from './trace/read/stream.js';
export type * from './trace/report.js';
export type { Cut, MaximalCut, Outcome, SearchOptions, Walk } from './trace/search/search.js';
export type {
  ActionSignature as ActionVocabulary,
  SpaceStep,
  StateInvariant,
  StateSpace,
  StepQuery as StepQuestion,
} from './trace/space/state-space.js';
export type {
  EventParameters,
  ExactTimes,
  Observation,
  SkippedLines,
  Trace,
  TraceEvent,
  TraceHeader,
  TraceOrder,
} from './trace/trace.js';
export { type Validation, validateTrace } from './trace/validate.js';
