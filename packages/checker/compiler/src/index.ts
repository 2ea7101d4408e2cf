/**
 * Low-level API. Parses, evaluates and compiles TLA+. To model-check a file, use `synod/explorer`.
 *
 * @packageDocumentation
 */

export type { EmitOptions } from './codegen/program.js';
export * from './deprecated.js';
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
export * from './explore.js';
export type { Formula, Local } from './ir/formula.js';
export type { LoweredOperator, Named, Property } from './ir/model.js';
export type { Plan, PlanLabel } from './ir/plan.js';
export { loadEngine } from './load-program.js';
export { lower } from './lower/model.js';
export { parseModule } from './parse/module.js';
export type { Constants, Instance, Statement, Unit, Variables } from './parse/syntax.js';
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
export { standardModules } from './resolve/standard-modules.js';
