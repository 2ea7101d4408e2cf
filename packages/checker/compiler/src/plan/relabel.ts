import type { FormulaBound } from '../ir/formula.js';
import type { Plan, PlanLabel } from '../ir/plan.js';
import { subplans, withSubplans } from '../ir/traverse.js';

export type Loop = Plan<'each'>;

/** The end of a path through a plan. */
export interface PlanStep {
  readonly label: PlanLabel;
  /** The loops around it, outermost first. */
  readonly loops: readonly Loop[];
  /** False if the path ends in an error instead of a state. */
  readonly isComplete: boolean;
}

/** A step's new label. The step is repeated for each value of the names in `over`, which the label may use. */
export interface NewLabel extends PlanLabel {
  readonly over?: readonly FormulaBound[];
}

/** Gives each step of a plan a new label, and removes the steps that get none, with the code that leads only to them. */
export function relabel(plan: Plan, labelOf: (step: PlanStep) => NewLabel | undefined): Plan {
  /** @param dead the jump targets that lead to no remaining step */
  const slice = (node: Plan, loops: readonly Loop[], dead: ReadonlySet<number>): Plan | undefined => {
    if (node.step === 'successor' || node.step === 'incomplete') {
      const found =
        node.label && labelOf({ label: node.label, loops, isComplete: node.step === 'successor' });
      if (found === undefined) return undefined;
      const { over = [], ...label } = found;
      const { span } = node;
      return over.reduce<Plan>((next, bound) => ({ step: 'each', bound, next, span }), { ...node, label });
    }
    if (node.step === 'procedure') {
      // Its body ends no step: it returns to the first call.
      const next = slice(node.next, loops, dead);
      return next && { ...node, next };
    }
    if (node.step === 'goto') return dead.has(node.id) ? undefined : node;
    const rest = sharedRest(node);
    const slicedRest = rest && slice(rest, loops, dead);
    const deadInside = rest && !slicedRest && 'id' in node ? new Set([...dead, node.id]) : dead;
    const parts = new Map(
      subplans(node).map((part) => [
        part,
        part === rest ? slicedRest : slice(part, loopsInside(node, loops), deadInside),
      ]),
    );
    const hasSteps = [...parts.values()].some((part) => part !== undefined);
    return hasSteps ? withSubplans(node, (part) => parts.get(part) ?? emptyPlan(part)) : undefined;
  };
  return slice(plan, [], new Set()) ?? emptyPlan(plan);
}

/** The paths of a plan that generate a state, in source order. */
export function stepsIn(plan: Plan, loops: readonly Loop[] = []): readonly PlanStep[] {
  if (plan.step === 'successor') return plan.label ? [{ label: plan.label, loops, isComplete: true }] : [];
  return subplans(plan).flatMap((part) => stepsIn(part, loopsInside(plan, loops)));
}

/** The plan at which the `goto` steps with this step's id continue. */
export function sharedRest(plan: Plan): Plan | undefined {
  return plan.step === 'join' ? plan.rest : plan.step === 'every' ? plan.next : undefined;
}

export function loopsInside(plan: Plan, loops: readonly Loop[]): readonly Loop[] {
  return plan.step === 'each' ? [...loops, plan] : loops;
}

function emptyPlan({ span }: Plan): Plan {
  return { step: 'either', branches: [], span };
}
