/**
 * Internal API: for Synod's own packages. It can change in any release.
 * Models, state spaces and state graphs. Nothing reachable from here imports a Node module.
 *
 * @packageDocumentation
 */

export { type AssertionFailure, divergenceError, withEvents } from './assertion-error.js';
export { type Conjunct, shownConjuncts, withRelativePath } from './conjunct.js';
export * from './core-internal.js';
export { assertNoViewOrSymmetry, type StepGraph, stepGraphOf } from './engine/state-graph.js';
export type {
  Behaviour,
  ExportedGraph,
  GraphKind,
  GraphKnowledge,
  GraphSource,
} from './graph/exported-graph.js';
export { type Numbering, numberStates } from './graph/numbering.js';
export { readGraph } from './graph/read/any-format.js';
export { readDotGraph } from './graph/read/dot.js';
export { readPrintedTraces } from './graph/read/error-traces.js';
export { createLabelReader } from './graph/read/labels.js';
export { type Degree, type GraphStatistics, graphStatistics } from './graph/statistics.js';
export { behaviourTo, dotText, itfText, jsonText, ndjsonText } from './graph/write.js';
export { interruptible } from './interrupt.js';
export { assertPremises, engineAssumptions } from './model/assumptions.js';
export type { CheckedSpace } from './model/checklist.js';
export { conjunctChecks, engineChecklist, ignoredConjunctReason, modelChecklist } from './model/checklist.js';
export { infinityIn, stateLimitError } from './model/enumeration.js';
export {
  type LoggedActions,
  listDroppedGuards,
  listUnnamedSteps,
  listUnsentValues,
  type OutsideEvents,
  outsideEvents,
  outsideRangeText,
  wasLogged,
} from './model/event-checks.js';
export { eventsFlagText, eventsOptionText, inBothForms } from './model/event-facts.js';
export { growthOf, type ModelOfOptions, modelOf, modulesModel, specSpace } from './model/from-spec.js';
export type { Model, ResultCache } from './model/model.js';
export {
  checkHeader,
  extendedModules,
  type OpenedEngine,
  type OpenedModule,
  writesRegisters,
} from './model/module.js';
export {
  isCompiledModel,
  isolatesRuns,
  onDemandOf,
  withStableStateIds,
} from './model/on-demand.js';
export { eventLabelsOfNext } from './model/parameter-ranges.js';
export {
  otherEventsText,
  suggestEvents,
  type Trial,
  type TrialStep,
  trialEvent,
} from './model/suggest-events.js';
export type { Observation, Partition, TraceHeader, TraceOrder } from './model/trace-header.js';
export type {
  ActionName,
  AnyVocabulary,
  EncodedState,
  Observed,
  ObservedState,
  TraceValue,
  Vocabulary,
} from './model/vocabulary.js';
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
export { type ExplainGuards, type Guards, guardsOf, type StatePart } from './space/guards.js';
export { engineProperties } from './space/properties.js';
export { matchesQuery } from './space/query.js';
export type {
  ActionSignature,
  CoarseLabels,
  ExtendedSpace,
  LabelledStates,
  NextLabels,
  NoStepReason,
  OutsideLabel,
  SpaceProperty,
  SpaceStep,
  StateInvariant,
  StateSpace,
  StepQuery,
} from './space/state-space.js';
export { modelSpace } from './space/typescript.js';
export { explainCheck } from './space/violations.js';
export { namedValues, type StateValues, stateValues } from './state-values.js';
export * from './text-internal.js';
export { type NativeEvent, nativeEvents, ValueLayout } from './value-layout.js';
