import { builtin, constant, type Formula, type Local, localUse } from '../ir/formula.js';
import type { Plan } from '../ir/plan.js';
import { computeReadSet, type ReadSetContext } from './read-set.js';

/** Each element costs a test in every state, whether or not the variable contains it. */
const maxRangeSize = 16;

/**
 * Rewrites each disjunct `\E p \in active : A(f[p])` of Next, where `active` is a variable, to range over the constant
 * domain that Init gives f. Each p then has its own read set, with one entry of f instead of all. The successors keep
 * their order, and the original disjunct serves any state in which `active` has other elements.
 */
export function withConstantRanges(plan: Plan, init: Plan, context: ReadSetContext): Plan {
  if (plan.step === 'either')
    return { ...plan, branches: plan.branches.map((branch) => withConstantRanges(branch, init, context)) };
  if (plan.step !== 'each') return plan;
  const { bound, next, span } = plan;
  if (bound.set.op !== 'variable' || bound.tuple || bound.locals.length > 1) return plan;
  const local = bound.locals[0] as Local;
  const { facts: analysis } = context.lowering;
  const domain = computeReadSet(next, context, new Set([local]))
    .applied.filter(({ argumentSet }) => isSingletonOf(argumentSet, local))
    .map(({ variable }) => initialDomain(init, variable))
    .find((set) => set !== undefined && analysis.isConstant(set) && analysis.free(set).size === 0);
  if (domain === undefined) return plan;
  const when = (condition: Formula, rest: Plan): Plan => ({ step: 'when', condition, next: rest, span });
  const isSmall = builtin('<=', [builtin('Cardinality', [domain], span), constant(maxRangeSize, span)], span);
  const isWithin = builtin('isWithin', [bound.set, domain], span);
  // `\in` could fail, because not every two elements of a set are comparable.
  const singleton: Formula = { op: 'set', elements: [localUse(local, span)], span };
  const isActive = builtin('isWithin', [singleton, bound.set], span);
  const rewritten = { ...plan, bound: { ...bound, set: domain }, next: when(isWithin, when(isActive, next)) };
  const otherwise = builtin('~', [{ op: 'and', items: [isSmall, isWithin], span }], span);
  return { step: 'either', branches: [when(isSmall, rewritten), when(otherwise, plan)], span };
}

function isSingletonOf(set: Formula, local: Local): boolean {
  return set.op === 'set' && set.elements.some((item) => item.op === 'local' && item.local === local);
}

/** S, if every path through Init has `f = [x \in S |-> e]`. Evaluating S again therefore cannot fail. */
function initialDomain(plan: Plan, variable: number): Formula | undefined {
  if (plan.step === 'assign' && plan.variable === variable)
    return plan.value.op === 'function' && plan.value.bounds.length === 1
      ? plan.value.bounds[0]?.set
      : undefined;
  const isSequential = plan.step === 'assign' || plan.step === 'when' || plan.step === 'each';
  return isSequential ? initialDomain(plan.next, variable) : undefined;
}
