// The supported public API. Nothing here is deprecated.

export type { Json } from '@synod/tla';
export { randomBehaviour } from './behaviour/behaviour-of.js';
export type { SpaceBehaviour } from './behaviour/reached.js';
export { checkTranscription } from './check/transcription/check-transcription.js';
export type {
  TranscriptionCounts,
  TranscriptionOptions,
  TranscriptionReport,
} from './check/transcription/transcription-report.js';
export type * from './coverage/coverage-report.js';
export {
  type CoverageSuite,
  type CoverageSuiteOptions,
  coverageSuite,
  type TraceOutcome,
} from './coverage/suite.js';
export { missedThresholds, type Thresholds } from './coverage/thresholds.js';
export type * from './divergence.js';
export type { Adapter, Awaitable, StepCall } from './drive/adapter.js';
export type { ConversationOptions } from './drive/conversation.js';
export { type DriveOptions, driveBehaviours } from './drive/drive.js';
export type { DriveFailure, DriveReport } from './drive/drive-report.js';
export { type ProcessAdapter, processAdapter } from './drive/process-adapter.js';
export type { EngineFiles } from './engine/open-engine.js';
export type { Generated, GeneratedBound, GenerateOptions } from './generate/generate.js';
export { generateBehaviours } from './generate/generate.js';
export type { Cover, Uncovered } from './generate/goal.js';
export { type Observe, type TraceTextOptions, traceTexts } from './generate/trace-texts.js';
export type * from './graph/exported-graph.js';
export { type Degree, type GraphStatistics, graphStatistics } from './graph/graph-statistics.js';
export { readGraph } from './graph/read-any-graph.js';
export type * from './graph/state-graph-format.js';
export { behaviourTo, dotText, itfText, jsonText, ndjsonText } from './graph/write-graph.js';
export { type JudgedTrace, judgeTrace, type ReportOptions, reportTrace } from './model/judge-trace.js';
export type { Keep, Model } from './model/model.js';
export type { ActionName, AnyVocabulary, Observed, Vocabulary } from './model/model-vocabulary.js';
export { type OpenGraphOptions, openGraph } from './model/open-graph.js';
export type { OpenModelOptions } from './model/open-model.js';
export {
  openSpecification,
  type SpecificationSource,
  type SpecModelOptions,
} from './model/open-specification.js';
export { vocabularyText } from './model/vocabulary-text.js';
export type { InvariantOptions } from './trace/check-invariants.js';
export { explainTrace } from './trace/explain/explain-trace.js';
export type { ExplainGuards, Guards } from './trace/explain/mismatch.js';
export { shrinkTrace } from './trace/explain/shrink.js';
export { suggestHidden } from './trace/explain/suggest.js';
export { readMappedLog } from './trace/mapping/read-mapped-log.js';
export { type Mapping, readMapping } from './trace/mapping/read-mapping.js';
export type { Difference, Pattern, PatternEntry } from './trace/pattern.js';
export { joinTraces } from './trace/read/join-traces.js';
export { readExecution } from './trace/read/read-execution.js';
export { readExecutionSync } from './trace/read/read-execution-sync.js';
export type { TraceSource } from './trace/read/stream-trace.js';
export type { Cut, MaximalCut, Outcome, SearchOptions, Walk } from './trace/search-options.js';
export type { ActionVocabulary, SpaceStep, StateInvariant, StateSpace, StepQuestion } from './trace/space.js';
export type * from './trace/trace.js';
export type * from './trace/trace-report.js';
export { type Validation, validateTrace } from './trace/validate-trace.js';
