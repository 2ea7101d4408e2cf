// Exports of earlier releases, kept for compatibility. `Ir` stands for the intermediate representation.

export {
  /** @deprecated Use `programs` of the result of `compileModel`. */
  emitProgram as emitValues,
} from './codegen/program.js';
export {
  /** @deprecated Engines no longer provide operator tables. Use `Engine.operator`. */
  type EngineTable,
  /** @deprecated Renamed to `OperatorRequest`. */
  type OperatorRequest as AskedOperator,
  /** @deprecated Engines no longer provide operator tables. Use `Engine.operator`. */
  type TableColumn,
  /** @deprecated Use `withSearchEngine`. */
  withSearchEngine as searching,
} from './engine.js';
export {
  /** @deprecated Use `FinishedRun`. */
  type FinishedRun as EndedRun,
} from './explain/evaluator.js';
export {
  /** @deprecated Use the `definition` of a `Formula`. */
  type Definition as IrDefinition,
  /** @deprecated Use `Formula`. */
  type Formula as Ir,
  /** @deprecated Use the `bounds` of a `Formula`. */
  type FormulaBound as IrBound,
} from './ir/formula.js';
export {
  /** @deprecated Use the `actions` of an `Engine`. */
  type ActionName as LoweredAction,
} from './ir/plan.js';
export {
  /** @deprecated Use the source text, `definition.body.span.text`. */
  printDefinition,
  /** @deprecated Use the source text, `formula.span.text`. */
  printIr,
  /** @deprecated Use the `code` of a `Program`, where each plan is compiled to nested loops. */
  printPlan,
} from './legacy/print-ir.js';
export {
  /** @deprecated Use `engine` of the result of `compileModel`. */
  loadProgram as loadValues,
} from './load-program.js';
export {
  /** @deprecated Use `QueryDiagnostics`. */
  type QueryDiagnostics as StepNotes,
  /** @deprecated Use `SuccessorQuery`. */
  type SuccessorQuery as AskedSteps,
  /** @deprecated Use `withSuccessorQuery`. */
  withSuccessorQuery as askFor,
} from './plan/query/operators.js';
export {
  /** @deprecated Use the `asked` option of `compileModel`. */
  specializeForQueries as askable,
} from './plan/query/specialize.js';
