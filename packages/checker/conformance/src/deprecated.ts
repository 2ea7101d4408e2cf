// Parts that were exported once, and stay for those who use them. The tools of this repository have them from internal.ts.

export type {
  /** @deprecated Use `TranscriptionOptions`. */
  CertifiedSource,
  /** @deprecated Use `TranscriptionOptions`. */
  CertifyEngineOptions,
  /** @deprecated Use `TranscriptionOptions`. */
  CertifyExportOptions,
  /** @deprecated Use `TranscriptionOptions`. */
  CheckOptions,
  /** @deprecated Use `CoverageSuiteOptions`. */
  CoverageLimits,
  /** @deprecated Use `Model`. */
  EngineGraph,
  /** @deprecated Use `SpecModelOptions`. */
  EngineSpaceOptions,
  /** @deprecated Use `Trace`. */
  EventLog,
  /** @deprecated Use `Validation`. */
  EventOrder,
  /** @deprecated Use `TranscriptionReport`. */
  ExplainContext,
  /** @deprecated Use `Validation`. */
  Following,
  /** @deprecated Use `Model`. */
  ForeignSpec,
  /** @deprecated Use `TranscriptionReport`. */
  Found,
  /** @deprecated Use `TranscriptionReport`. */
  FoundInCode,
  /** @deprecated Use `TranscriptionReport`. */
  FoundInText,
  /** @deprecated Use `TranscriptionReport`. */
  GraphCertificate,
  /** @deprecated Use `TranscriptionReport`. */
  GraphComparison,
  /** @deprecated Use `OpenModelOptions`. */
  GraphSpaceOptions,
  /** @deprecated Use `TranscriptionReport`. */
  GuardTask,
  /** @deprecated Use `TranscriptionOptions`. */
  LookAtTextOptions,
  /** @deprecated Use `TranscriptionOptions`. */
  LookOptions,
  /** @deprecated Use `ExportedGraph`. */
  Numbering,
  /** @deprecated Use `Model`. */
  OpenedEngine,
  /** @deprecated Use `TranscriptionReport`. */
  OperatorColumn,
  /** @deprecated Use `TranscriptionReport`. */
  OperatorTable,
  /** @deprecated Use `Validation`. */
  OrderedTrace,
  /** @deprecated Use `TranscriptionReport`. */
  PackedCode,
  /** @deprecated Use `TranscriptionReport`. */
  PackedFound,
  /** @deprecated Use `TranscriptionReport`. */
  PackedText,
  /** @deprecated Use `Validation`. */
  Reached,
  /** @deprecated Use `ExportedGraph`. */
  Recognised,
  /** @deprecated Use `TranscriptionReport`. */
  RefinementCheck,
  /** @deprecated Use `Trace`. */
  Said,
  /** @deprecated Use `TraceReport`. */
  SearchContext,
  /** @deprecated Use `TranscriptionReport`. */
  Signature,
  /** @deprecated Use `TranscriptionReport`. */
  Tally,
  /** @deprecated Use `TranscriptionReport`. */
  TlcExport,
  /** @deprecated Use `TranscriptionOptions`. */
  TlcExportSource,
  /** @deprecated Use `Validation`. */
  TlcMaximalCut,
  /** @deprecated Use `Validation`. */
  TlcOutcome,
  /** @deprecated Use `CoverageReport`. */
  TraceCoverage,
  /** @deprecated Use `Validation`. */
  TraceModel,
  /** @deprecated Use `Validation`. */
  TraceModule,
  /** @deprecated Use `Trace`. */
  TraceStream,
  /** @deprecated Use `TranscriptionReport`. */
  Verdict,
  /** @deprecated Use `TranscriptionReport`. */
  View,
} from './internal.js';
export {
  /** @deprecated Use `judgeTrace`: it compares the constants and says what goes beyond the model. */
  admitted,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  askedOperators,
  /** @deprecated Use `readExecution`: it reads traces in every format, and says what is wrong with one. */
  asksForOperators,
  /** @deprecated Use `assertDriven` of `@synod/conformance/fast-check`: it takes labels as `examples`, and shrinks. */
  behaviourOf,
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  behaviourTrace,
  /** @deprecated Use `judgeTrace`: it compares the constants and says what goes beyond the model. */
  beyondModel,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  buffersOf,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  Certifier,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  certificateDifference,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  certifyEngine,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  certifyExport,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  certifyGraph,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  check,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  checkRefinement,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  compareFound,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  compareGraphs,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  compareOperators,
  /** @deprecated Give `generateBehaviours` the word itself. */
  covers,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  cutOf,
  /** @deprecated Use `judgeTrace`: it compares the constants and says what goes beyond the model. */
  damagedBefore,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the conjuncts that decide. */
  decidingGuard,
  /** @deprecated Use `distance` of the package fastest-levenshtein. */
  didYouMean,
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  endOf,
  /** @deprecated Use `openSpecification`: `graph()` and `space` of the model have the states and steps. */
  engineSpace,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  evaluateOperators,
  /** @deprecated Use `readExecution`: it reads traces in every format, and says what is wrong with one. */
  eventCount,
  /** @deprecated Use `explainTrace`: its report has what is possible next, and which conjunct is false. */
  eventReport,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the conjuncts that decide. */
  explainDivergence,
  /** @deprecated Use `validateTrace` with what has been written so far. */
  followTrace,
  /** @deprecated Use `openGraph`: it unpacks files, and reads standard input as `-`. */
  graphBytes,
  /** @deprecated Use `openSpecification`: `graph()` and `space` of the model have the states and steps. */
  graphOfEngine,
  /** @deprecated Use `openSpecification`: the model has it as `space`. */
  graphSpace,
  /** @deprecated Use `explainTrace`: its report has what is possible next, and which conjunct is false. */
  guardsOf,
  /** @deprecated Use `judgeTrace`: it compares the constants and says what goes beyond the model. */
  headerConstants,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the conjuncts that decide. */
  lastState,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  lookAtCode,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  lookAtText,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  maximalAmong,
  /** @deprecated Use `openSpecification` with `model` and `constants`. */
  modelOf,
  /** @deprecated Use `openSpecification`: the model has it as `space`. */
  modelSpace,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the conjuncts that decide. */
  named,
  /** @deprecated Use `judgeTrace`: it compares the constants and says what goes beyond the model. */
  nearBound,
  /** @deprecated Use `distance` of the package fastest-levenshtein. */
  nearest,
  /** @deprecated Use `explainTrace`: its report has what is possible next, and which conjunct is false. */
  nextEvents,
  /** @deprecated Use `ndjsonText` or `jsonText`: their states have these numbers. */
  numberStates,
  /** @deprecated Give `traceTexts` the word itself. */
  observations,
  /** @deprecated Use `openSpecification`: `graph()` and `space` of the model have the states and steps. */
  openEngine,
  /** @deprecated Use `openSpecification`: `graph()` and `space` of the model have the states and steps. */
  openForeignSpec,
  /** @deprecated Use `openSpecification` with `graph`. */
  openModel,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  operatorTable,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  orderEvents,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  packCode,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  packFound,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  packText,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the conjuncts that decide. */
  pathTo,
  /** @deprecated Use `startWhere` of `@synod/spec` without it. */
  pickByReads,
  /** @deprecated Use `missedThresholds`: its sentences have the rates. */
  rateText,
  /** @deprecated Use `openSpecification`: `graph()` and `space` of the model have the states and steps. */
  readConfig,
  /** @deprecated Use `readGraph`: it recognises the format. */
  readGraphAs,
  /** @deprecated Use `readGraph`: it recognises the format. */
  readPrintedTraces,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  readReached,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  readTlcExport,
  /** @deprecated Use `readExecution`: it reads traces in every format, and says what is wrong with one. */
  readTrace,
  /** @deprecated Use `readGraph`: it recognises the format. */
  recogniseGraph,
  /** @deprecated Use `judgeTrace`: it compares the constants and says what goes beyond the model. */
  refuseOtherConstants,
  /** @deprecated Use `assertDriven` of `@synod/conformance/fast-check`: it takes labels as `examples`, and shrinks. */
  shrinkCandidates,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  signatures,
  /** @deprecated Use `openSpecification` with `spec`. */
  specModel,
  /** @deprecated Use `openSpecification`: `graph()` and `space` of the model have the states and steps. */
  specSpace,
  /** @deprecated Use `openGraph`: it unpacks files, and reads standard input as `-`. */
  standardInput,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the conjuncts that decide. */
  stateValues,
  /** @deprecated Use `readMappedLog`. */
  streamMappedLog,
  /** @deprecated Use `readExecution`: it reads traces in every format, and says what is wrong with one. */
  streamTrace,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  tlcOutcome,
  /** @deprecated Use `coverageSuite`, with one trace or many. */
  traceCoverage,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  traceModule,
  /** @deprecated Use `readExecution`: it reads traces in every format, and says what is wrong with one. */
  traceSchema,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  unpackCode,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  unpackFound,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  unpackText,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  variablesOf,
  /** @deprecated Use `checkTranscription`: it compares all of it, and says where a difference is. */
  viewsOf,
} from './internal.js';
