/**
 * Low-level API. Parses, evaluates and compiles TLA+. To model-check a file, use `synod/explorer`.
 *
 * @packageDocumentation
 */

export type {
  Atoms,
  Behaviour,
  BoundOperator,
  Emit,
  EngineOperator,
  EngineProperty,
  StatePredicate,
  StepPredicate,
  Temporal,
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
export {
  type CheckViolation,
  type CompiledModel,
  type CompileOptions,
  compileModel,
  type Ending,
  type Engine,
  type EngineExploration,
  type EngineExploreOptions,
  type ExplorationProgress,
  type ExploredGraph,
  exploreEngine,
  type GoalReached,
  type Lowered,
  loadModules,
  type MemoryLimit,
  type ModelPrograms,
  type Module,
  type Modules,
  type PathState,
  type Program,
  type ReadModule,
  type Simulation,
  type SimulationOptions,
  simulateEngine,
  type ThreadOptions,
  type Unchecked,
} from './explore.js';
export type { Reads, StaticAnalysis } from './ir/analysis.js';
export type { Definition as FormulaDefinition, Formula, FormulaBound, Local } from './ir/formula.js';
export type { LoweredOperator, Named, Property } from './ir/model.js';
export type { Plan, PlanLabel, SharedPlan } from './ir/plan.js';
export type { Name } from './ir/traverse.js';
export type { Environment, Lowering } from './lower/environment.js';
export type { BitLayout } from './memo/bit-fields.js';
export type { SharedEncoding } from './memo/shared-values.js';
export { parseModule } from './parse/module.js';
export type {
  Application,
  Arm,
  Bound,
  Constants,
  Definition,
  Expression,
  Field,
  Instance,
  Opaque,
  Parameter,
  Sequent,
  Span,
  Statement,
  TranslationStatus,
  Unit,
  Update,
  Variables,
} from './parse/syntax.js';
export {
  type Occurrence,
  type SpecificationNames,
  type StepFormulas,
  stepFormulas,
} from './print/step-formulas.js';
export type { Overrides } from './resolve/override.js';
export type { Context, DefinitionEntity, Entity, InstanceContext, Scope } from './resolve/scope.js';
export type { StandardOperator } from './resolve/standard-modules.js';
