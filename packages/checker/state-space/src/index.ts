/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Models, state spaces and state graphs. Nothing reachable from here imports a Node module.
 *
 * @packageDocumentation
 */

export { type Conjunct, shownConjuncts, withRelativePath } from './conjunct.js';
export { type Deadline, deadlineAt, interruptible, limitError, timeoutMessage } from './deadline.js';
export { closestMatch, didYouMean } from './did-you-mean.js';
export { assertNoViewOrSymmetry, type StepGraph, stepGraphOf } from './engine/state-graph.js';
export type {
  Behaviour,
  ExportedGraph,
  GraphKind,
  GraphKnowledge,
  GraphSource,
  ParsedLabel,
  RunCounts,
} from './graph/exported-graph.js';
export type { GraphDocument, GraphHeader, GraphStateLine, GraphStepLine } from './graph/format.js';
export { type Numbering, numberStates } from './graph/numbering.js';
export { type PackedGraph, packGraph, unpackGraph } from './graph/pack.js';
export { type RecognisedGraph, readGraph, readGraphAs, recogniseGraph } from './graph/read/any-format.js';
export { readDotGraph } from './graph/read/dot.js';
export { readPrintedTraces } from './graph/read/error-traces.js';
export { createLabelReader } from './graph/read/labels.js';
export { type Degree, type GraphStatistics, graphStatistics } from './graph/statistics.js';
export { behaviourTo, dotText, itfText, jsonText, ndjsonText } from './graph/write.js';
export { isArray } from './is-array.js';
export { lookAhead, lookaheadLength } from './look-ahead.js';
export { getOrCreate, memoize, once } from './memoize.js';
export { engineAssumptions } from './model/assumptions.js';
export type { CheckedSpace } from './model/checklist.js';
export { conjunctChecks, engineChecklist, ignoredConjunctReason, modelChecklist } from './model/checklist.js';
export { assertConstantsMatch, constraintNames, headerConstants } from './model/config.js';
export { headerCheckOf, isCompiledModel, onDemandOf, withDeprecatedFields } from './model/fields.js';
export { type ModelOfOptions, modelOf, modulesModel, specSpace, stateLimitError } from './model/from-spec.js';
export type { Model, ResultCache } from './model/model.js';
export { checkHeader, extendedModules, type OpenedEngine, type OpenedModule } from './model/module.js';
export type { Observation, TraceHeader, TraceOrder } from './model/trace-header.js';
export type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  Observed,
  ObservedState,
  TraceValue,
  Vocabulary,
} from './model/vocabulary.js';
export { oneOf } from './one-of.js';
export { parseAppliedName, resolveAppliedOperator } from './operators/applied-name.js';
export {
  compiledColumns,
  type OperatorRequest,
  operatorColumn,
  packStates,
} from './operators/evaluate-compiled.js';
export {
  createTruthSetBuilder,
  identityIds,
  lookUpAll,
  type OperatorColumn,
  type OperatorTable,
  operatorTable,
  type Signature,
} from './operators/table.js';
export { type EngineSpaceOptions, engineSpace } from './space/compiled.js';
export { type GraphSpaceOptions, graphSpace, matchingLabelMask } from './space/graph.js';
export { type ExplainGuards, type Guards, guardsOf } from './space/guards.js';
export { countAmbiguous, interpretations } from './space/interpretations.js';
export {
  countEmptyObjects,
  countIntegerKeyed,
  type Difference,
  differences,
  entriesOf,
  exactPattern,
  integerKey,
  isEmptyObject,
  matches,
  type Pattern,
  type PatternEntry,
  traceKey,
  typedPattern,
  withIntegerKeys,
  withoutType,
} from './space/pattern.js';
export type {
  ActionSignature,
  CoarseLabels,
  ExtendedSpace,
  SpaceProperty,
  SpaceStep,
  StateInvariant,
  StateSpace,
  StepQuery,
} from './space/state-space.js';
export { modelSpace } from './space/typescript.js';
export { type Colours, changesText, conjunctText, noColours, stateText } from './state-text.js';
export { namedValues, type StateValues, stateValues } from './state-values.js';
