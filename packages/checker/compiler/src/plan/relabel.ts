import type { Local } from '../ir/formula.js';
import type { Plan, PlanLabel } from '../ir/plan.js';
import { subplans, withSubplans } from '../ir/traverse.js';

/** The end of a path through a plan. */
export interface PlanStep {
  readonly label: PlanLabel;
  /** The names that loops have bound on the way, outermost first. */
  readonly scope: readonly Local[];
  /** False if the path ends in an error instead of a state. */
  readonly isComplete: boolean;
}

/** Gives each step of a plan a new label, and removes the steps that get none, with the code that leads only to them. */
export function relabel(plan: Plan, labelOf: (step: PlanStep) => PlanLabel | undefined): Plan {
  /** @param dead the jump targets that lead to no remaining step */
  const slice = (node: Plan, scope: readonly Local[], dead: ReadonlySet<number>): Plan | undefined => {
    if (node.step === 'successor' || node.step === 'incomplete') {
      const label =
        node.label && labelOf({ label: node.label, scope, isComplete: node.step === 'successor' });
      return label && { ...node, label };
    }
    if (node.step === 'procedure') {
      // Its body ends no step: it returns to the first call.
      const next = slice(node.next, scope, dead);
      return next && { ...node, next };
    }
    if (node.step === 'goto') return dead.has(node.id) ? undefined : node;
    const rest = sharedRest(node);
    const slicedRest = rest && slice(rest, scope, dead);
    const deadInside = rest && !slicedRest && 'id' in node ? new Set([...dead, node.id]) : dead;
    const parts = new Map(
      subplans(node).map((part) => [
        part,
        part === rest ? slicedRest : slice(part, scopeInside(node, scope), deadInside),
      ]),
    );
    const hasSteps = [...parts.values()].some((part) => part !== undefined);
    return hasSteps ? withSubplans(node, (part) => parts.get(part) ?? emptyPlan(part)) : undefined;
  };
  return slice(plan, [], new Set()) ?? emptyPlan(plan);
}

/** The paths of a plan that generate a state, in source order. */
export function stepsIn(plan: Plan, scope: readonly Local[] = []): readonly PlanStep[] {
  if (plan.step === 'successor') return plan.label ? [{ label: plan.label, scope, isComplete: true }] : [];
  return subplans(plan).flatMap((part) => stepsIn(part, scopeInside(plan, scope)));
}

/** The plan at which the `goto` steps with this step's id continue. */
export function sharedRest(plan: Plan): Plan | undefined {
  return plan.step === 'join' ? plan.rest : plan.step === 'every' ? plan.next : undefined;
}

export function scopeInside(plan: Plan, scope: readonly Local[]): readonly Local[] {
  return plan.step === 'each' ? [...scope, ...plan.bound.locals] : scope;
}

function emptyPlan({ span }: Plan): Plan {
  return { step: 'either', branches: [], span };
}
