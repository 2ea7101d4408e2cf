import { builtin, type Formula } from '../ir/formula.js';
import { bindInstanceVariables } from '../ir/instance-variables.js';
import type { Plan } from '../ir/plan.js';
import { componentsOf } from '../ir/substitute.js';
import { subplans, withSubplans } from '../ir/traverse.js';
import { buildPlan } from '../plan/planner.js';
import { readSetCode } from './memo.js';
import { type Constants, type PlanContext, writeLeaves } from './plan.js';
import type { CodeWriter } from './writer.js';

// An atom is a state or action predicate inside a temporal formula. This file generates the code that splits an atom into
// disjuncts, which `memo/atoms.ts` memoizes separately.

/** The code of a state predicate, as a single disjunct. Undefined if the predicate cannot be memoized. */
export function predicateDisjunctsCode(
  w: CodeWriter,
  predicate: Formula,
  constants: Constants,
): string | undefined {
  if (w.analysis.hasEffects(predicate)) return undefined;
  return w.function(['add'], (inner) => {
    const holds = inner.stateFunction((out) => out.boolean(predicate));
    inner.push(`add(${holds}, ${readSetCode(inner, predicate, constants)});`);
  });
}

/**
 * The variables in the subscript v of `<<A>>_v`. Undefined unless v consists only of variables, none of which belongs
 * to an instantiated module.
 */
export function subscriptVariables(
  w: CodeWriter,
  subscript: Formula,
): readonly Formula<'variable'>[] | undefined {
  const components = componentsOf(subscript, withoutSizeLimit(w));
  const { variables } = bindInstanceVariables(subscript, w.variables.length, withoutSizeLimit(w));
  return variables.length === 0 && components.every((part) => part.op === 'variable')
    ? components
    : undefined;
}

/**
 * The code of `ENABLED <<A>>_v`, with one disjunct for each leaf (sub-action) of A. The whole formula reads every
 * variable in v, but a leaf reads only the values needed to compute its successors and compare them with the current
 * state. Undefined if the formula cannot be memoized.
 */
export function enabledDisjunctsCode(
  w: CodeWriter,
  formula: Formula,
  subscript: readonly Formula<'variable'>[],
  constants: Constants,
): string | undefined {
  if (w.analysis.hasEffects(formula)) return undefined;
  const lowering = withoutSizeLimit(w);
  const { action, variables } = bindInstanceVariables(formula, w.variables.length, lowering);
  if (variables.length > 0) return undefined;
  const plan = buildPlan(action, { lowering, variables: w.variables }, 'ENABLED', true, true);
  if (mayLeaveUnassigned(plan)) return undefined;
  const { span } = formula;
  const isChanged = builtin(
    '~',
    [{ op: 'unchanged', of: { op: 'tuple', elements: subscript, span }, span }],
    span,
  );
  const onState: PlanContext['onState'] = (out) => out.push(`if (${out.boolean(isChanged)}) return true;`);
  const readsCode = (inner: CodeWriter, leaf: Plan, bound: Constants): string =>
    readSetCode(inner, withSubscriptReads(leaf, subscript), bound);
  return w.function(['add'], (inner) => {
    writeLeaves(inner, plan, { onState }, readsCode, constants);
  });
}

/**
 * A lowering context that does not count toward the specification's size limit, because the action has already been
 * counted.
 */
function withoutSizeLimit({ lowering }: CodeWriter): CodeWriter['lowering'] {
  return { ...lowering, count: () => undefined };
}

function mayLeaveUnassigned(plan: Plan): boolean {
  return (plan.step === 'incomplete' && plan.variables.length > 0) || subplans(plan).some(mayLeaveUnassigned);
}

/**
 * After each assignment to a subscript variable, inserts a read of its old value. The resulting plan is used only for
 * read-set analysis.
 */
function withSubscriptReads(original: Plan, subscript: readonly Formula<'variable'>[]): Plan {
  const plan = withSubplans(original, (inner) => withSubscriptReads(inner, subscript));
  if (plan.step !== 'assign') return plan;
  const { value, next, span } = plan;
  const variable = subscript.find(({ index }) => index === plan.variable);
  const elements = variable === undefined ? [] : overwrittenParts(variable, value);
  if (elements.length === 0) return plan;
  return { ...plan, next: { step: 'when', condition: { op: 'tuple', elements, span }, next, span } };
}

/** The parts of a variable that may differ from the value that is assigned to it. */
function overwrittenParts(variable: Formula<'variable'>, value: Formula): readonly Formula[] {
  const isVariable = (formula: Formula): boolean =>
    formula.op === 'variable' && formula.index === variable.index;
  if (isVariable(value)) return [];
  if (value.op === 'if')
    return [value.consequent, value.alternative].flatMap((branch) => overwrittenParts(variable, branch));
  if (value.op !== 'except' || !isVariable(value.function)) return [variable];
  const { updates, span } = value;
  return updates.map(({ path: [argument] }) => ({
    op: 'apply',
    function: variable,
    argument: argument as Formula,
    span,
  }));
}
