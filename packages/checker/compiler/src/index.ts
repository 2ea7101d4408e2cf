/**
 * Low-level API. Parses, evaluates and compiles TLA+. To model-check a file, use `synod/explorer`.
 *
 * @packageDocumentation
 */

export type { EmitOptions } from './codegen/program.js';
export type { Atoms, Behaviour, Temporal } from './engine.js';
export {
  type BoundOperator,
  type Emit,
  type EngineOperator,
  type EngineProperty,
  type OperatorRequest,
  type StatePredicate,
  type StepPredicate,
  withSearchEngine,
} from './engine.js';
export {
  type Assumption,
  type Evaluator,
  evaluator,
  type FinishedRun,
  type State,
  type TraceSpecification,
  type UnmatchedExplanation,
} from './explain/evaluator.js';
export type {
  Conjunct,
  EventExplanation,
  GuardExplanation,
  Side,
  StepExplanation,
  ValueExplanation,
} from './explain/explainers.js';
// oxlint-disable-next-line import/no-cycle -- Only the declarations form a cycle.
export * from './explore.js';
export type { Reads, StaticAnalysis } from './ir/analysis.js';
export type { Formula, Local } from './ir/formula.js';
export type { LoweredOperator, Named, Property } from './ir/model.js';
export type { Plan, PlanLabel, SharedPlan } from './ir/plan.js';
export type { Name } from './ir/traverse.js';
export { loadEngine } from './load-program.js';
export type { Environment, Lowering } from './lower/environment.js';
export { lower } from './lower/model.js';
export type { BitLayout } from './memo/bit-fields.js';
export type { SharedEncoding } from './memo/shared-values.js';
export { parseModule } from './parse/module.js';
export type {
  Arm,
  Constants,
  Field,
  Instance,
  Opaque,
  Sequent,
  Statement,
  TranslationStatus,
  Unit,
  Update,
  Variables,
} from './parse/syntax.js';
export {
  type Application,
  type Bound,
  type Bullet,
  bulletsOf,
  type Definition,
  type Expression,
  linesOf,
  type Parameter,
  placeOf,
  type SourceLine,
  type Span,
  subexpressions,
} from './parse/syntax.js';
export {
  type KnownValue,
  type QueryDiagnostics,
  type SuccessorQuery,
  withSuccessorQuery,
} from './plan/query/operators.js';
export * from './print/step-formulas.js';
export type { Overrides } from './resolve/override.js';
export type { Context, DefinitionEntity, Entity, InstanceContext, Scope } from './resolve/scope.js';
export { type StandardOperator, standardModules } from './resolve/standard-modules.js';
