// Exports of earlier releases, kept for compatibility. They do not come from internal.ts, because that requires
// Node's type declarations.
// In these names, `Text` is the compiled TLA+ specification, `Code` is the TypeScript specification, `look` means
// explore, and `Found` is an exploration result.

// Parts of the results above, which a user's declaration files must be able to name.
export type {
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  Call,
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  CallPath,
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  ConfigWithEvents,
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  DroppedGuards,
  /** @deprecated Part of the result of the deprecated `graphOfEngine`. */
  EngineStates,
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  LostGuard,
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  NamedEvent,
} from '@synod/compiler/internal';
export {
  /** @deprecated Use `assertDriven` from `@synod/conformance/fast-check`: it accepts labels as `examples`, and shrinks. */
  behaviourOf,
  /** @deprecated Renamed to `CoverageCriterion`. */
  type CoverageCriterion as Cover,
  /** @deprecated Use `CoverageSuiteOptions`. */
  type CoverageLimits,
  // The list of coverage criteria.
  /** @deprecated Pass the string literal to `generateBehaviours`. */
  coverageCriteria as covers,
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  endOf,
  /** @deprecated Renamed to `GeneratedSuite`. */
  type GeneratedSuite as Generated,
  /** @deprecated Renamed to `generateTypes`. */
  generateTypes as vocabularyText,
  /** @deprecated Renamed to `ObservationMode`. */
  type ObservationMode as Observe,
  // The list of observation modes.
  /** @deprecated Pass the string literal to `traceTexts`. */
  observationModes as observations,
  /** @deprecated Renamed to `ProcessAdapterOptions`. */
  type ProcessAdapterOptions as ConversationOptions,
  /** @deprecated Use `missedThresholds`: its messages include the rates. */
  rateText,
  /** @deprecated Use `assertDriven` from `@synod/conformance/fast-check`: it accepts labels as `examples`, and shrinks. */
  shrinkCandidates,
  /** @deprecated Use `CoverageReport`. */
  type TraceCoverage,
  /** @deprecated Use `coverageSuite`, with one or more traces. */
  traceCoverage,
  /** @deprecated Renamed to `UncoveredGoal`. */
  type UncoveredGoal as Uncovered,
} from '@synod/model-testing/internal';
export type {
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  DefaultNaming,
  /** @deprecated Part of the result of the deprecated `openForeignSpec`. */
  EventFacts,
} from '@synod/state-space/internal';
export {
  /** @deprecated Renamed to `ActionSignature`. */
  type ActionSignature as ActionVocabulary,
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  assertConstantsMatch as refuseOtherConstants,
  // Checks a trace header against the model.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  checkHeader as admitted,
  // The closest match for a misspelled word.
  /** @deprecated Use `distance` from the fastest-levenshtein package. */
  closestMatch as nearest,
  /** @deprecated Use `distance` from the fastest-levenshtein package. */
  didYouMean,
  /** @deprecated Use `SpecModelOptions`. */
  type EngineSpaceOptions,
  /** @deprecated Use `OpenModelOptions`. */
  type GraphSpaceOptions,
  /** @deprecated Use `openSpecification`: see the model's `space`. */
  graphSpace,
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  guardsOf,
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  headerConstants,
  /** @deprecated Use `openSpecification` with `model` and `constants`. */
  modelOf,
  /** @deprecated Use `openSpecification`: see the model's `space`. */
  modelSpace,
  /** @deprecated Use `ExportedGraph`. */
  type Numbering,
  // Pairs values with their variable names.
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  namedValues as named,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  type namedValues,
  /** @deprecated Use `ndjsonText` or `jsonText`: their output has the same state numbers. */
  numberStates,
  /** @deprecated Use `Model`. */
  type OpenedEngine,
  // A loaded TLA+ module.
  /** @deprecated Use `Model`. */
  type OpenedModule as ForeignSpec,
  /** @deprecated Use `TranscriptionReport`. */
  type OperatorColumn,
  /** @deprecated Use `TranscriptionReport`. */
  type OperatorTable,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  operatorTable,
  /** @deprecated Renamed to `ParsedLabel`. */
  type ParsedLabel as LabelMeaning,
  // A graph file and its detected format.
  /** @deprecated Use `ExportedGraph`. */
  type RecognisedGraph as Recognised,
  /** @deprecated Renamed to `ResultCache`. */
  type ResultCache as Keep,
  /** @deprecated Use `readGraph`: it detects the format. */
  readGraphAs,
  /** @deprecated Use `readGraph`: it detects the format. */
  readPrintedTraces,
  /** @deprecated Use `readGraph`: it detects the format. */
  recogniseGraph,
  /** @deprecated Use `TranscriptionReport`. */
  type Signature,
  /** @deprecated Use `Model`. */
  type StepGraph as EngineGraph,
  /** @deprecated Renamed to `StepQuery`. */
  type StepQuery as StepQuestion,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  specSpace,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  stateValues,
} from '@synod/state-space/internal';
export {
  /** @deprecated Use `openGraph`: it decompresses files, and reads standard input as `-`. */
  graphBytes,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  openEngine,
  // Loads a TLA+ module.
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  openModule as openForeignSpec,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  readConfig,
  /** @deprecated Use `openGraph`: it decompresses files, and reads standard input as `-`. */
  standardInput,
  /** @deprecated Use `TranscriptionOptions`. */
  type TlcExportSource,
} from '@synod/state-space/node/internal';
export type {
  /** @deprecated Part of the result of the deprecated `viewsOf`. */
  ForAllStates,
  /** @deprecated Part of the result of the deprecated `viewsOf`. */
  Outcomes,
} from '@synod/tlc-comparison/internal';
export {
  /** @deprecated Use `TranscriptionOptions`. */
  type CertifiedSource,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  Certifier,
  /** @deprecated Use `TranscriptionOptions`. */
  type CertifyEngineOptions,
  /** @deprecated Use `TranscriptionOptions`. */
  type CertifyExportOptions,
  /** @deprecated Use `TranscriptionOptions`. */
  type CheckOptions,
  /** @deprecated Use `TranscriptionReport`. */
  type CompiledResult as FoundInText,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certificateDifference,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certifyEngine,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certifyExport,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  certifyGraph,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  check,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  checkRefinement,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareGraphs,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareOperators,
  // Compares the exploration results of the TypeScript specification, the compiled specification and TLC.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareResults as compareFound,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  decidingGuard,
  /** @deprecated Use `TranscriptionReport`. */
  type ExplainContext,
  /** @deprecated Use `TranscriptionOptions`. */
  type ExploreCompiledOptions as LookAtTextOptions,
  /** @deprecated Use `TranscriptionOptions`. */
  type ExploreTypeScriptOptions as LookOptions,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  evaluateOperators,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  explainDivergence,
  // Explores the compiled TLA+ specification.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  exploreCompiled as lookAtText,
  // Explores the TypeScript specification.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  exploreTypeScript as lookAtCode,
  /** @deprecated Use `TranscriptionReport`. */
  type GraphCertificate,
  /** @deprecated Use `TranscriptionReport`. */
  type GraphComparison,
  /** @deprecated Use `TranscriptionReport`. */
  type GuardTask,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  lastState,
  /** @deprecated Use `TranscriptionReport`. */
  type PackedCompiledResult as PackedText,
  /** @deprecated Use `TranscriptionReport`. */
  type PackedSideResult as PackedFound,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packCompiledResult as packText,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packSideResult as packFound,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  pathTo,
  /** @deprecated Use `TranscriptionReport`. */
  type RefinementCheck,
  // The states of a system under a refinement mapping.
  /** @deprecated Use `TranscriptionReport`. */
  type RefinementView as View,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  readTlcExport,
  // Applies each refinement mapping to a list of states.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  refinementViews as viewsOf,
  /** @deprecated Use `TranscriptionReport`. */
  type SideResult as Found,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  signatures,
  /** @deprecated Use `TranscriptionReport`. */
  type Tally,
  /** @deprecated Use `TranscriptionReport`. */
  type TlcExport,
  /** @deprecated Use `TranscriptionReport`. */
  type TypeScriptResult as FoundInCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackCompiledResult as unpackText,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackSideResult as unpackFound,
  /** @deprecated Use `TranscriptionReport`. */
  type Verdict,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  variablesOf,
  // Pairs each operator with its argument tuples.
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  withArgumentTuples as askedOperators,
} from '@synod/tlc-comparison/internal';
export {
  // Suggests a model bound as the cause of a divergence.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  boundHint as nearBound,
  /** @deprecated Renamed to `CheckedTrace`. */
  type CheckedTrace as JudgedTrace,
  /** @deprecated Renamed to `checkTrace`. */
  checkTrace as judgeTrace,
  // The message for a divergence that follows a corrupt line.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  corruptLineReason as damagedBefore,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  cutOf,
  /** @deprecated Use `Trace`. */
  type EventLog,
  /** @deprecated Use `Validation`. */
  type EventOrder,
  // The payload of an event: its action, parameters and observed values.
  /** @deprecated Use `Trace`. */
  type EventPayload as Said,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  eventCount,
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  eventReport,
  /** @deprecated Use `validateTrace` on the events recorded so far. */
  followTrace,
  // An incremental validator for a trace that is still being written.
  /** @deprecated Use `Validation`. */
  type IncrementalValidator as Following,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  maximalAmong,
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  nextEvents,
  /** @deprecated Use `Validation`. */
  type OrderedTrace,
  // Whether any event observes a derived operator.
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  observesOperators as asksForOperators,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  orderEvents,
  // The message for a value outside the bounds of the model.
  /** @deprecated Use `checkTrace`: it checks the constants and detects out-of-bounds values. */
  outOfBoundsReason as beyondModel,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  parseReachedCut as readReached,
  // A trace prefix (cut) that TLC reached.
  /** @deprecated Use `Validation`. */
  type ReachedCut as Reached,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  readTrace,
  /** @deprecated Use `TraceReport`. */
  type SearchContext,
  /** @deprecated Renamed to `SkippedLines`. */
  type SkippedLines as LeftOut,
  /** @deprecated Use `readMappedLog`. */
  streamMappedLog,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  streamTrace,
  /** @deprecated Use `Validation`. */
  type TlcMaximalCut,
  /** @deprecated Use `Validation`. */
  type TlcOutcome,
  /** @deprecated Use `Validation`. */
  type TraceModel,
  /** @deprecated Use `Validation`. */
  type TraceModule,
  /** @deprecated Use `Trace`. */
  type TraceStream,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  tlcOutcome,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  traceModule,
} from '@synod/trace-validation/internal';
export {
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  traceSchema,
} from '@synod/trace-validation/schemas/internal';
export {
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  behaviourTrace,
} from './legacy/behaviour-trace.js';
export {
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  engineSpace,
} from './legacy/engine-space.js';
export {
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  graphOfEngine,
} from './legacy/graph-of-engine.js';
export {
  /** @deprecated Use `openSpecification` with `graph`. */
  openModel,
  /** @deprecated Use `openSpecification` with `spec`. */
  specModel,
} from './legacy/open-model.js';
export {
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  buffersOf,
  /** @deprecated Use `TranscriptionReport`. */
  type PackedTypeScriptResult as PackedCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packTypeScriptResult as packCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackTypeScriptResult as unpackCode,
} from './legacy/packed-results.js';
export {
  /** @deprecated Call `withInitialPredicate` from `@synod/spec` without its `filter` argument. */
  pickByReads,
} from './legacy/pick-by-reads.js';
