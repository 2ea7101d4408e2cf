// Exports of earlier releases, kept for compatibility. They are re-exported from the files that define them,
// because internal.ts requires Node's type declarations.
// In these names, `Text` is the compiled TLA+ specification, `Code` is the TypeScript specification, `look` means
// explore, and `Found` is an exploration result.

export {
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  endOf,
} from './behaviour/behaviour.js';
export {
  /** @deprecated Use `assertDriven` from `@synod/conformance/fast-check`: it accepts labels as `examples`, and shrinks. */
  behaviourOf,
} from './behaviour/by-labels.js';
export {
  /** @deprecated Use `assertDriven` from `@synod/conformance/fast-check`: it accepts labels as `examples`, and shrinks. */
  shrinkCandidates,
} from './behaviour/shrink.js';
export {
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  behaviourTrace,
} from './behaviour/to-trace.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  Certifier,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certificateDifference,
  /** @deprecated Use `TranscriptionReport`. */
  type GraphCertificate,
  /** @deprecated Use `TranscriptionReport`. */
  type Tally,
} from './check/certificate/certificate.js';
export {
  /** @deprecated Use `TranscriptionOptions`. */
  type CertifyEngineOptions,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certifyEngine,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certifyGraph,
} from './check/certificate/from-compiled.js';
export {
  /** @deprecated Use `TranscriptionOptions`. */
  type CertifiedSource,
  /** @deprecated Use `TranscriptionOptions`. */
  type CertifyExportOptions,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certifyExport,
} from './check/certificate/from-tlc-export.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareGraphs,
  /** @deprecated Use `TranscriptionReport`. */
  type GraphComparison,
} from './check/compare-graphs.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareOperators,
} from './check/compare-operators.js';
export {
  /** @deprecated Use `TranscriptionOptions`. */
  type CheckOptions,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  check,
  // Compares the exploration results of the TypeScript specification, the compiled specification and TLC.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareResults as compareFound,
  /** @deprecated Use `TranscriptionReport`. */
  type Verdict,
} from './check/compare-with-tlc.js';
export {
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  pathTo,
} from './check/divergence.js';
export {
  /** @deprecated Use `TranscriptionReport`. */
  type ExplainContext,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  explainDivergence,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  lastState,
} from './check/explain/failing-conjuncts.js';
export {
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  decidingGuard,
  /** @deprecated Use `TranscriptionReport`. */
  type GuardTask,
} from './check/explain/failing-guard.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  evaluateOperators,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  signatures,
} from './check/operators/evaluate-typescript.js';
export {
  /** @deprecated Use `TranscriptionReport`. */
  type OperatorColumn,
  /** @deprecated Use `TranscriptionReport`. */
  type OperatorTable,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  operatorTable,
  /** @deprecated Use `TranscriptionReport`. */
  type Signature,
} from './check/operators/table.js';
export {
  // Filters states by a predicate that is memoized by read set.
  /** @deprecated Call `withInitialPredicate` from `@synod/spec` without its `filter` argument. */
  filterMemoized as pickByReads,
} from './check/read-tracking/memoize-by-reads.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  checkRefinement,
  /** @deprecated Use `TranscriptionReport`. */
  type RefinementCheck,
  // The states of a system under a refinement mapping.
  /** @deprecated Use `TranscriptionReport`. */
  type RefinementView as View,
  // Applies each refinement mapping to a list of states.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  refinementViews as viewsOf,
} from './check/refinement.js';
export {
  /** @deprecated Use `TranscriptionOptions`. */
  type ExploreCompiledOptions as LookAtTextOptions,
  // Explores the compiled TLA+ specification.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  exploreCompiled as lookAtText,
  // Pairs each operator with its argument tuples.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  withArgumentTuples as askedOperators,
} from './check/sides/compiled.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  buffersOf,
  /** @deprecated Use `TranscriptionReport`. */
  type PackedCompiledResult as PackedText,
  /** @deprecated Use `TranscriptionReport`. */
  type PackedSideResult as PackedFound,
  /** @deprecated Use `TranscriptionReport`. */
  type PackedTypeScriptResult as PackedCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packCompiledResult as packText,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packSideResult as packFound,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packTypeScriptResult as packCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackCompiledResult as unpackText,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackSideResult as unpackFound,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackTypeScriptResult as unpackCode,
} from './check/sides/pack.js';
export {
  /** @deprecated Use `TranscriptionReport`. */
  type CompiledResult as FoundInText,
  /** @deprecated Use `TranscriptionReport`. */
  type SideResult as Found,
  /** @deprecated Use `TranscriptionReport`. */
  type TypeScriptResult as FoundInCode,
} from './check/sides/result.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  readTlcExport,
  /** @deprecated Use `TranscriptionReport`. */
  type TlcExport,
} from './check/sides/tlc-export.js';
export {
  /** @deprecated Use `TranscriptionOptions`. */
  type ExploreTypeScriptOptions as LookOptions,
  // Explores the TypeScript specification.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  exploreTypeScript as lookAtCode,
} from './check/sides/typescript.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  variablesOf,
} from './check/transcription/common-operators.js';
export {
  /** @deprecated Use `CoverageSuiteOptions`. */
  type CoverageLimits,
  /** @deprecated Use `CoverageReport`. */
  type TraceCoverage,
  /** @deprecated Use `coverageSuite`, with one or more traces. */
  traceCoverage,
} from './coverage/per-trace.js';
export {
  /** @deprecated Use `missedThresholds`: its messages include the rates. */
  rateText,
} from './coverage/thresholds.js';
export {
  // The closest match for a misspelled word.
  /** @deprecated Use `distance` from the fastest-levenshtein package. */
  closestMatch as nearest,
  /** @deprecated Use `distance` from the fastest-levenshtein package. */
  didYouMean,
} from './did-you-mean.js';
export {
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  openEngine,
  // Loads a TLA+ module.
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  openModule as openForeignSpec,
} from './engine/open.js';
export {
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  graphOfEngine,
  /** @deprecated Use `Model`. */
  type StepGraph as EngineGraph,
} from './engine/state-graph.js';
export {
  /** @deprecated Renamed to `GeneratedSuite`. */
  type GeneratedSuite as Generated,
} from './generate/generate.js';
export {
  /** @deprecated Renamed to `CoverageCriterion`. */
  type CoverageCriterion as Cover,
  // The list of coverage criteria.
  /** @deprecated Pass the string literal to `generateBehaviours`. */
  coverageCriteria as covers,
  /** @deprecated Renamed to `UncoveredGoal`. */
  type UncoveredGoal as Uncovered,
} from './generate/goals.js';
export {
  /** @deprecated Renamed to `ObservationMode`. */
  type ObservationMode as Observe,
  // The list of observation modes.
  /** @deprecated Pass the string literal to `traceTexts`. */
  observationModes as observations,
} from './generate/write-traces.js';
export {
  /** @deprecated Use `ExportedGraph`. */
  type Numbering,
  /** @deprecated Use `ndjsonText` or `jsonText`: their output has the same state numbers. */
  numberStates,
} from './graph/numbering.js';
export {
  // A graph file and its detected format.
  /** @deprecated Use `ExportedGraph`. */
  type RecognisedGraph as Recognised,
  /** @deprecated Use `readGraph`: it detects the format. */
  readGraphAs,
  /** @deprecated Use `readGraph`: it detects the format. */
  recogniseGraph,
} from './graph/read/any-format.js';
export {
  /** @deprecated Use `readGraph`: it detects the format. */
  readPrintedTraces,
} from './graph/read/error-traces.js';
export {
  /** @deprecated Use `TranscriptionOptions`. */
  type TlcExportSource,
} from './graph/read/export-directory.js';
export {
  /** @deprecated Renamed to `CheckedTrace`. */
  type CheckedTrace as JudgedTrace,
  /** @deprecated Renamed to `checkTrace`. */
  checkTrace as judgeTrace,
} from './model/check-trace.js';
export {
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  assertConstantsMatch as refuseOtherConstants,
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  headerConstants,
} from './model/config.js';
export {
  /** @deprecated Use `openGraph`: it decompresses files, and reads standard input as `-`. */
  graphBytes,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  readConfig,
  /** @deprecated Use `openGraph`: it decompresses files, and reads standard input as `-`. */
  standardInput,
} from './model/files.js';
export {
  /** @deprecated Use `openSpecification` with `graph`. */
  openModel,
} from './model/from-graph.js';
export {
  /** @deprecated Use `openSpecification` with `model` and `constants`. */
  modelOf,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  specSpace,
} from './model/from-spec.js';
export {
  /** @deprecated Renamed to `generateTypes`. */
  generateTypes as vocabularyText,
} from './model/generate-types.js';
export {
  /** @deprecated Renamed to `ResultCache`. */
  type ResultCache as Keep,
} from './model/model.js';
export {
  // Checks a trace header against the model.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  checkHeader as admitted,
  /** @deprecated Use `Model`. */
  type OpenedEngine,
  // A loaded TLA+ module.
  /** @deprecated Use `Model`. */
  type OpenedModule as ForeignSpec,
} from './model/module.js';
export {
  /** @deprecated Use `openSpecification` with `spec`. */
  specModel,
} from './model/open-specification.js';
export {
  // Pairs values with their variable names.
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  namedValues as named,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  stateValues,
} from './state-values.js';
export {
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  eventCount,
  // Whether any event observes a derived operator.
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  observesOperators as asksForOperators,
} from './trace/events.js';
export {
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  eventReport,
} from './trace/explain/explain.js';
export {
  // Suggests a model bound as the cause of a divergence.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  boundHint as nearBound,
  // The message for a divergence that follows a corrupt line.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  corruptLineReason as damagedBefore,
  // The message for a value outside the bounds of the model.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  outOfBoundsReason as beyondModel,
} from './trace/explain/inconclusive.js';
export {
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  guardsOf,
} from './trace/explain/mismatch.js';
export {
  /** @deprecated Use `readMappedLog`. */
  streamMappedLog,
} from './trace/mapping/read-log.js';
export {
  /** @deprecated Use `Validation`. */
  type EventOrder,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  orderEvents,
} from './trace/order.js';
export {
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  traceSchema,
} from './trace/read/json-schema.js';
export {
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  readTrace,
} from './trace/read/parser.js';
export {
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  streamTrace,
  /** @deprecated Use `Trace`. */
  type TraceStream,
} from './trace/read/stream.js';
export {
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  maximalAmong,
} from './trace/search/partial-order.js';
export {
  /** @deprecated Use `SpecModelOptions`. */
  type EngineSpaceOptions,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  engineSpace,
} from './trace/space/compiled.js';
export {
  /** @deprecated Use `OpenModelOptions`. */
  type GraphSpaceOptions,
  /** @deprecated Use `openSpecification`: see the model's `space`. */
  graphSpace,
} from './trace/space/graph.js';
export {
  /** @deprecated Use `openSpecification`: see the model's `space`. */
  modelSpace,
} from './trace/space/typescript.js';
export {
  /** @deprecated Use `Validation`. */
  type OrderedTrace,
  /** @deprecated Use `Validation`. */
  type TraceModel,
  /** @deprecated Use `Validation`. */
  type TraceModule,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  traceModule,
} from './trace/tlc/generate-module.js';
export {
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  cutOf,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  parseReachedCut as readReached,
  // A trace prefix (cut) that TLC reached.
  /** @deprecated Use `Validation`. */
  type ReachedCut as Reached,
  /** @deprecated Use `Validation`. */
  type TlcMaximalCut,
  /** @deprecated Use `Validation`. */
  type TlcOutcome,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  tlcOutcome,
} from './trace/tlc/reached-cuts.js';
export {
  /** @deprecated Use `Trace`. */
  type EventLog,
  // The payload of an event: its action, parameters and observed values.
  /** @deprecated Use `Trace`. */
  type EventPayload as Said,
  /** @deprecated Renamed to `SkippedLines`. */
  type SkippedLines as LeftOut,
} from './trace/trace.js';
export {
  /** @deprecated Use `validateTrace` on the events recorded so far. */
  followTrace,
  // An incremental validator for a trace that is still being written.
  /** @deprecated Use `Validation`. */
  type IncrementalValidator as Following,
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  nextEvents,
  /** @deprecated Use `TraceReport`. */
  type SearchContext,
} from './trace/validate.js';
