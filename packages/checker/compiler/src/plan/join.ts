import { getOrComputeRecursive } from '../cache.js';
import { constant, type Definition, type Formula, type Local, localUse, newLocal } from '../ir/formula.js';
import type { Plan, SharedPlan } from '../ir/plan.js';
import { subformulas } from '../ir/traverse.js';
import type { Span } from '../parse/syntax.js';
import type { Continuation, Planner, PlanPath } from './path.js';

/** An exit of a join (a point where branches merge). Branches that assign the same variables share one exit. */
interface Exit extends Omit<SharedPlan, 'rest'> {
  readonly path: PlanPath;
}

/**
 * Plans branches that share a continuation, which is planned only once. A branch that changes the action label gets
 * its own copy of the continuation, because the label refers to names that are bound in that branch.
 */
export function planJoin(
  planner: Planner,
  entry: PlanPath,
  then: Continuation,
  span: Span,
  build: (then: Continuation) => Plan,
): Plan {
  const { lowering, joins, terminals } = planner;
  if (planner.replaceCall !== undefined) return build(then);
  const enclosing = joins.get(then);
  // Nested branches use the enclosing join.
  if (enclosing !== undefined && enclosing.entry.label === entry.label) return build(then);
  const exits = new Map<string, Exit>();
  const next: Continuation = (end) => {
    if (end.label !== entry.label || terminals.has(then)) return then(end);
    // Flags that were bound inside the branch are out of scope after it.
    const flagged = [...end.flags.keys()].filter((index) => end.flags.get(index) !== entry.flags.get(index));
    const { id } = exits.getOrInsertComputed(
      [[...end.assigned], [...end.flags.keys()], flagged].join(' '),
      () => ({
        id: lowering.nextId(),
        ...withFlags(planner, end, flagged, span),
      }),
    );
    return { step: 'goto', id, arguments: flagsOf(end, flagged, span), span };
  };
  const sharedPlans = new Map<string, SharedPlan>();
  joins.set(next, { entry, sharedPlans });
  if (terminals.has(then)) terminals.add(next);
  const body = build(next);
  // A shared plan is declared before the plans that jump to it.
  const shared = [...planExits(planner, entry, [...exits.values()], then, span), ...sharedPlans.values()];
  return shared.reduceRight<Plan>((inner, target) => ({ step: 'join', ...target, body: inner, span }), body);
}

/**
 * Plans the continuation of a join. If its exits assign different variables, run-time flags record which variables
 * are assigned. Copying the continuation for each exit instead would need 2^n copies for n consecutive IFs.
 */
function planExits(
  planner: Planner,
  entry: PlanPath,
  exits: readonly Exit[],
  then: Continuation,
  span: Span,
): readonly SharedPlan[] {
  const [first, second] = exits;
  if (first === undefined) return [];
  if (second === undefined) return [{ id: first.id, parameters: first.parameters, rest: then(first.path) }];
  const paths = exits.map(({ path }) => path);
  const assigned = new Set(
    [...first.path.assigned].filter((index) => paths.every((path) => path.assigned.has(index))),
  );
  const differs = (index: number): boolean =>
    paths.some((path) => path.assigned.has(index) || path.flags.get(index) !== entry.flags.get(index));
  const possiblyAssigned = new Set(paths.flatMap((path) => [...path.assigned, ...path.flags.keys()]));
  const flagged = [...possiblyAssigned].filter((index) => !assigned.has(index) && differs(index));
  const merged = withFlags(planner, { ...first.path, assigned, flags: entry.flags }, flagged, span);
  const id = planner.lowering.nextId();
  return [
    { id, parameters: merged.parameters, rest: then(merged.path) },
    ...exits.map(
      ({ path, ...exit }): SharedPlan => ({
        ...exit,
        rest: { step: 'goto', id, arguments: flagsOf(path, flagged, span), span },
      }),
    ),
  ];
}

const sizes = new WeakMap<Definition, number>();

/** The number of nodes in the plan of a formula if every call is inlined. */
export function inlinedSize(formula: Formula, effects: Planner['effects']): number {
  const size = subformulas(formula).reduce((sum, part) => sum + inlinedSize(part, effects), 1);
  if (formula.op !== 'call' || effects(formula).size === 0) return size;
  return (
    size +
    getOrComputeRecursive(sizes, formula.definition, () => inlinedSize(formula.definition.body, effects), 0)
  );
}

/**
 * Plans a call in one of several branches that share a continuation. In a large plan, the branches share one copy of
 * the callee: twenty levels of definitions that each call the next twice would otherwise expand to a million paths.
 *
 * @param plan inlines a call
 */
export function planSharedCall(
  { lowering: { facts: analysis, nextId }, isLarge, joins, effects, primed }: Planner,
  formula: Formula<'call'>,
  path: PlanPath,
  then: Continuation,
  plan: (formula: Formula<'call'>) => Plan,
): Plan {
  const { definition, arguments: operands, span } = formula;
  const enclosing = joins.get(then);
  if (!isLarge || enclosing === undefined) return plan(formula);
  if (enclosing.entry.label !== path.label || enclosing.entry.flags !== path.flags) return plan(formula);
  // The callee may assign a variable that is passed to it.
  const variableNames = operands.map((operand) => operand.op === 'variable' && `x${operand.index}`);
  const isValue = (operand: Formula, index: number): boolean =>
    operand.op !== 'lambda' &&
    effects(operand).size === 0 &&
    !analysis.isPrimed(definition.parameters[index] as Local) &&
    [...analysis.reads(operand)[primed ? 'next' : 'now']].every((variable) => path.assigned.has(variable));
  if (!operands.every((operand, index) => variableNames[index] || isValue(operand, index)))
    return plan(formula);
  const { id } = enclosing.sharedPlans.getOrInsertComputed(
    [definition.id, path.labelDepth, path.isInChoice, [...path.assigned], variableNames].join(' '),
    () => {
      const parameters = definition.parameters.map(({ name }) => newLocal({ nextId }, name));
      const actuals = operands.map((operand, index) =>
        variableNames[index] ? operand : localUse(parameters[index] as Local, span),
      );
      return { id: nextId(), parameters, rest: plan({ ...formula, arguments: actuals }) };
    },
  );
  return { step: 'goto', id, arguments: operands, span };
}

/** Whether each variable has a value, as Booleans to pass to a shared plan. */
export function flagsOf(
  { assigned, flags }: PlanPath,
  variables: readonly number[],
  span: Span,
): readonly Formula[] {
  return variables.map((variable) => flags.get(variable) ?? constant(assigned.has(variable), span));
}

/** The path into a shared plan, and the plan's parameters: one `isAssigned` flag per variable. */
export function withFlags(
  { lowering }: Planner,
  path: PlanPath,
  variables: readonly number[],
  span: Span,
): { readonly path: PlanPath; readonly parameters: readonly Local[] } {
  const locals = variables.map((variable) => [variable, newLocal(lowering, 'isAssigned')] as const);
  const retained = [...path.flags].filter(([variable]) => !path.assigned.has(variable));
  const flags = new Map([
    ...retained,
    ...locals.map(([variable, local]) => [variable, localUse(local, span)] as const),
  ]);
  const isSame = locals.length === 0 && retained.length === path.flags.size;
  return { path: isSame ? path : { ...path, flags }, parameters: locals.map(([, local]) => local) };
}
