import type { Lowered } from '../ir/model.js';
import { enclosingLabels, type Plan } from '../ir/plan.js';
import { labelsIn, withSubplans } from '../ir/traverse.js';

/**
 * Labels each step with the event that a program would receive for it: the innermost action that Next chooses, and not
 * a helper that this action calls. In `Approve(u) == u \in Admin /\ Set("approved")`, only Approve has the user.
 *
 * @returns its argument if no label changes
 */
export function withEventLabels(lowered: Lowered): Lowered {
  if (lowered.next === undefined || !labelsIn(lowered.next).some(({ isHelper }) => isHelper === true))
    return lowered;
  const next = relabel(lowered.next);
  const actions = labelsIn(next).map(({ action, formals }) => [action, { name: action, formals }] as const);
  return { ...lowered, next, actions: [...new Map(actions).values()] };
}

function relabel(plan: Plan): Plan {
  if (!('label' in plan)) return withSubplans(plan, relabel);
  return { ...plan, label: enclosingLabels(plan.label).find(({ isHelper }) => isHelper !== true) };
}
