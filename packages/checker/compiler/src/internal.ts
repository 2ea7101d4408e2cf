/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export { filesRead } from './builtins/io.js';
export { assumptionEvaluator, falsePremises } from './checklist/assumptions.js';
export { findIgnoredInput, terminationOption, withTermination } from './checklist/ignored-input.js';
export { allowancesIn, checklistFor, type ModelChecks, type Policy } from './checklist/model.js';
export { compileLowered, newEngine } from './compile.js';
export { findConditions } from './conditions/find.js';
export { type Judgement, judgeAll } from './conditions/judge.js';
export { defineExpression } from './define-expression.js';
export { type OperatorRequest, withSearchEngine } from './engine.js';
export { type EngineHeap, internedValues } from './engine-heap.js';
export { heapOf } from './engine-internals.js';
export {
  type Call,
  type CallPath,
  callPaths,
  eventsOption,
  withCallPathLabels,
} from './events/call-paths.js';
export { type DroppedGuards, droppedGuards } from './events/dropped-guards.js';
export { namedSets, otherNames } from './events/named-sets.js';
export { type Naming, unnamedSteps, withEventLabels } from './events/naming.js';
export { eventRanges } from './events/ranges.js';
export type { ConfigWithEvents } from './events/signature.js';
export { widerRanges } from './events/wider-ranges.js';
export { explainDeadlock } from './explain/deadlock.js';
export { innermostConjuncts } from './explain/innermost-conjuncts.js';
export { formulaText } from './explain/one-line.js';
export { partsReadBy } from './explain/reads.js';
export { type StateAtLevel, type TraceLog, traceLogs } from './explain/trace-logs.js';
export { type ViolatingBehaviour, ViolationExplainer } from './explain/violation.js';
export type { Access } from './footprint/accesses.js';
export { type EntryAccesses, type Footprint, FootprintAnalysis } from './footprint/footprints.js';
export {
  type EncodedState,
  type InPlaceChecks,
  InPlaceEngine,
  type InPlaceOptions,
  InPlaceState,
} from './in-place/engine.js';
export type { JsonEvent } from './in-place/step.js';
export { contains, definitionsIn, reachable } from './ir/analysis.js';
export {
  builtin,
  call,
  constant,
  type FormulaBound,
  localUse,
  newDefinition,
  newLocal,
  splitBounds,
} from './ir/formula.js';
export { libraryCallsTo } from './ir/library-calls.js';
export { enclosingLabels } from './ir/plan.js';
export { expandUnchanged, inlineCall } from './ir/substitute.js';
export { labelsIn, subformulas, subplans } from './ir/traverse.js';
export { evaluatedFormulas, isRecordSource, usedBuiltins, usedConstants } from './ir/used-formulas.js';
export { loadEngine } from './load-program.js';
export { isPureLiveness } from './lower/liveness.js';
export { lower } from './lower/model.js';
export { type OpenModule, withOpenConstants } from './lower/open-constants.js';
export { type AbstractModule, lowerParametric, type ParametricModule } from './lower/parametric.js';
export { describeFormula, splitImplication } from './lower/specification.js';
export { stringsInTlcOrder } from './lower/string-order.js';
export { isUniverse, lowerTheory, type Theorem, type Theory } from './lower/theory.js';
export { isTlcGet, readsTlcGet } from './lower/tlc-get.js';
export { linesOf, parsedRange, placeOf, subexpressions, syntaxWarnings } from './parse/syntax.js';
export { buildPlan } from './plan/planner.js';
export {
  type KnownValue,
  type QueryDiagnostics,
  type SuccessorQuery,
  withSuccessorQuery,
} from './plan/query/operators.js';
export { maxTuples, type ParameterRange } from './ranges/enumerate.js';
export type { AbstractStep } from './refinement/abstract-step.js';
export type { Failure } from './refinement/failure.js';
export { followRefinements, type Refinements } from './refinement/follow.js';
export { type Guard, withoutGuards } from './refinement/guards.js';
export { type ModelWithInstance, withInstanceProperty } from './refinement/instance-property.js';
export type { StepValues } from './refinement/step-values.js';
export { link } from './resolve/link.js';
export { cachedParser, isImplementedModule, loadModulesWith } from './resolve/load-modules.js';
export { standardModules } from './resolve/standard-modules.js';
export type { SharedSearchOptions } from './search/beside-walks.js';
export { runTimeSliced } from './search/deadline.js';
export { checkAssumptions } from './search/failure.js';
export { heapLimit, machineMemory } from './search/memory.js';
export { defaultDepth, type TlcValues, takeWalks, type WalkOptions } from './search/simulate.js';
export { graphOfWalks } from './search/state-graph.js';
export { exclusionOf, forEachSuccessor } from './search/successors.js';
export { type EngineStates, engineStates, traverseStateSpace } from './search/traverse.js';
export { Turn } from './search/turns.js';
export {
  type ConstantOption,
  librariesOf,
  type SpecificationOptions,
  specificationOptionKinds,
  timeoutKind,
} from './specification-options.js';
export { type Claim, claimedInvariants } from './vacuity/claims.js';
export { obstacleTo } from './vacuity/evaluate.js';
export { unusedActions } from './vacuity/left-out.js';
export { decisiveSelfComparison } from './vacuity/never-false.js';
export { type Probe, tautologies, vacuityProbes } from './vacuity/probes.js';
export { asymmetricConstant, hiddenVariable, isWholeView, sampledChoice } from './vacuity/reductions.js';
export { misplacedInvariant } from './vacuity/state-predicates.js';
export { notSwitchedOff } from './vacuity/switched-off.js';
export { withContext } from './values/context.js';
export type { ConcreteValue } from './values/types.js';
export { findImpurity } from './walks/purity.js';
export { type Finding, replay, toFinding } from './walks/replay.js';
export { wideRandom } from './walks/wide-random.js';
