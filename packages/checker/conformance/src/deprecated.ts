// Former public exports, kept for compatibility. The tools in this repository import them from internal.ts.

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
  /** @deprecated Use `judgeTrace`: it checks the constants and detects out-of-bounds values. */
  admitted,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  askedOperators,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  asksForOperators,
  /** @deprecated Use `assertDriven` from `@synod/conformance/fast-check`: it accepts labels as `examples`, and shrinks. */
  behaviourOf,
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  behaviourTrace,
  /** @deprecated Use `judgeTrace`: it checks the constants and detects out-of-bounds values. */
  beyondModel,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  buffersOf,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  Certifier,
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
  compareFound,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareGraphs,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  compareOperators,
  /** @deprecated Pass the string literal to `generateBehaviours`. */
  covers,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  cutOf,
  /** @deprecated Use `judgeTrace`: it checks the constants and detects out-of-bounds values. */
  damagedBefore,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  decidingGuard,
  /** @deprecated Use `distance` from the fastest-levenshtein package. */
  didYouMean,
  /** @deprecated Use `traceTexts`: its events have the labels and the states of a behaviour. */
  endOf,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  engineSpace,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  evaluateOperators,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  eventCount,
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  eventReport,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  explainDivergence,
  /** @deprecated Use `validateTrace` on the events recorded so far. */
  followTrace,
  /** @deprecated Use `openGraph`: it decompresses files, and reads standard input as `-`. */
  graphBytes,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  graphOfEngine,
  /** @deprecated Use `openSpecification`: see the model's `space`. */
  graphSpace,
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  guardsOf,
  /** @deprecated Use `judgeTrace`: it checks the constants and detects out-of-bounds values. */
  headerConstants,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  lastState,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  lookAtCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  lookAtText,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  maximalAmong,
  /** @deprecated Use `openSpecification` with `model` and `constants`. */
  modelOf,
  /** @deprecated Use `openSpecification`: see the model's `space`. */
  modelSpace,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  named,
  /** @deprecated Use `judgeTrace`: it checks the constants and detects out-of-bounds values. */
  nearBound,
  /** @deprecated Use `distance` from the fastest-levenshtein package. */
  nearest,
  /** @deprecated Use `explainTrace`: its report lists the enabled steps and the failing conjunct. */
  nextEvents,
  /** @deprecated Use `ndjsonText` or `jsonText`: their states have these numbers. */
  numberStates,
  /** @deprecated Pass the string literal to `traceTexts`. */
  observations,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  openEngine,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  openForeignSpec,
  /** @deprecated Use `openSpecification` with `graph`. */
  openModel,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  operatorTable,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  orderEvents,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packFound,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  packText,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  pathTo,
  /** @deprecated Use `startWhere` from `@synod/spec` without this argument. */
  pickByReads,
  /** @deprecated Use `missedThresholds`: its messages include the rates. */
  rateText,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  readConfig,
  /** @deprecated Use `readGraph`: it detects the format. */
  readGraphAs,
  /** @deprecated Use `readGraph`: it detects the format. */
  readPrintedTraces,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  readReached,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  readTlcExport,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  readTrace,
  /** @deprecated Use `readGraph`: it detects the format. */
  recogniseGraph,
  /** @deprecated Use `judgeTrace`: it checks the constants and detects out-of-bounds values. */
  refuseOtherConstants,
  /** @deprecated Use `assertDriven` from `@synod/conformance/fast-check`: it accepts labels as `examples`, and shrinks. */
  shrinkCandidates,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  signatures,
  /** @deprecated Use `openSpecification` with `spec`. */
  specModel,
  /** @deprecated Use `openSpecification`: the model's `graph()` and `space` have the states and transitions. */
  specSpace,
  /** @deprecated Use `openGraph`: it decompresses files, and reads standard input as `-`. */
  standardInput,
  /** @deprecated Use `checkTranscription`: each of its `differences` has the path and the failing conjuncts. */
  stateValues,
  /** @deprecated Use `readMappedLog`. */
  streamMappedLog,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  streamTrace,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  tlcOutcome,
  /** @deprecated Use `coverageSuite`, with one trace or many. */
  traceCoverage,
  /** @deprecated Use `validateTrace`: it orders the events itself, and needs no TLC. */
  traceModule,
  /** @deprecated Use `readExecution`: it reads every trace format and reports invalid input. */
  traceSchema,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackCode,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackFound,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  unpackText,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  variablesOf,
  /** @deprecated Use `checkTranscription`: it runs the entire comparison and locates each difference. */
  viewsOf,
} from './internal.js';
