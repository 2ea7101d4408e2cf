import { key } from '@synod/tla';
import { withSearchEngine } from './engine.js';
import type { FinishedRun } from './explain/evaluator.js';
import type { Definition, Formula, FormulaBound } from './ir/formula.js';
import { type ActionName, enclosingLabels, type Plan } from './ir/plan.js';
import { subformulas, subplans } from './ir/traverse.js';
import { type QueryDiagnostics, type SuccessorQuery, withSuccessorQuery } from './plan/query/operators.js';
import { withTimeLimit } from './search/deadline.js';
import type { ExploredGraph } from './search/state-graph.js';

// Exports that are kept for compatibility. Their replacements are named here or in `index.ts`.

// In each of these re-exports, the first name is the current one and the second is the deprecated one.
export { emitProgram as emitValues } from './codegen/program.js';
export { loadProgram as loadValues } from './load-program.js';
export { specializeForQueries as askable } from './plan/query/specialize.js';

/** @deprecated Use `withSearchEngine`. */
export const searching: typeof withSearchEngine = withSearchEngine;
/** @deprecated Use `withTimeLimit`. */
export const inTime: typeof withTimeLimit = withTimeLimit;
/** @deprecated Use `withSuccessorQuery`. */
export const askFor: typeof withSuccessorQuery = withSuccessorQuery;
/** @deprecated Use `SuccessorQuery`. */
export type AskedSteps = SuccessorQuery;
/** @deprecated Use `QueryDiagnostics`. */
export type StepNotes = QueryDiagnostics;
/** @deprecated Use `FinishedRun`. */
export type EndedRun = FinishedRun;
/** @deprecated Use `ExploredGraph`. */
export type FoundGraph = ExploredGraph;

// `Ir` stands for the compiler's intermediate representation.
export type Ir = Formula;
export type IrBound = FormulaBound;
export type IrDefinition = Definition;
export type LoweredAction = ActionName;

export type { EngineTable, TableColumn } from './engine.js';

export function printIr(formula: Formula, variables: readonly string[] = []): string {
  const parts = subformulas(formula).map((part) => printIr(part, variables));
  const name = nodeName(formula, variables);
  return parts.length === 0 ? name : `${name}(${parts.join(', ')})`;
}

function nodeName(formula: Formula, variables: readonly string[]): string {
  if (formula.op === 'constant') return key(formula.value);
  if (formula.op === 'variable') return variables[formula.index] ?? `v${formula.index}`;
  if (formula.op === 'local' || formula.op === 'operator') return formula.local.name;
  if (formula.op === 'call') return formula.definition.name;
  return formula.op === 'builtin' ? formula.name : formula.op;
}

export function printDefinition(definition: Definition, variables: readonly string[] = []): string {
  const { name, parameters, body } = definition;
  const formals = parameters.length === 0 ? '' : `(${parameters.map((local) => local.name).join(', ')})`;
  return `${name}${formals} == ${printIr(body, variables)}`;
}

export function printPlan(plan: Plan, variables: readonly string[] = []): string {
  const label = 'label' in plan ? enclosingLabels(plan.label)[0]?.action : undefined;
  const variable = 'variable' in plan ? variables[plan.variable] : undefined;
  const formulas = subformulas(plan).map((formula) => printIr(formula, variables));
  const line = [plan.step, variable, label, formulas.join(', ')].filter(Boolean).join(' ');
  const parts = subplans(plan).map((part) => printPlan(part, variables));
  const inner = parts.length === 1 ? parts : parts.map((part) => part.replaceAll(/^/gm, '  '));
  return [line, ...inner].join('\n');
}
