import { splitter } from '@synod/spec';
import type { Predicate, Steps } from './predicates.js';

/** An acceptance condition on a cycle. */
export interface AcceptanceCondition {
  /** The cycle must contain a state or a step that satisfies this. */
  readonly required: Predicate;
  /** For strong fairness: the condition applies only if the cycle contains a state that satisfies this. */
  readonly trigger?: Predicate | undefined;
}

/** For each state, the positive id of its fair SCC, or 0 if it is on no fair cycle. */
export type FairComponents = Int32Array;

/** A set of states that is being analysed, and the id that marks them. */
interface Region {
  readonly states: Int32Array;
  readonly id: number;
}

/**
 * Finds the SCCs that contain a cycle satisfying all conditions. A cycle can cover every state and step of an SCC,
 * which is optimal except for a strong fairness condition that is triggered but not satisfied there. Then the
 * triggering states are removed, and the rest is decomposed again. A single state is an SCC too, because a behaviour
 * may stutter in it.
 *
 * @param states the states that cycles may visit, without duplicates
 */
export function findFairComponents(
  graph: Steps,
  states: Int32Array,
  allowed: (step: number, from: number) => boolean,
  conditions: readonly AcceptanceCondition[],
): FairComponents {
  const region = new Int32Array(graph.size);
  const fair = new Int32Array(graph.size);
  const split = splitter(graph, allowed);
  let ids = 0;
  const mark = (members: Int32Array): Region => {
    ids++;
    for (const state of members) region[state] = ids;
    return { states: members, id: ids };
  };

  const work = [mark(states)];
  for (let next = work.pop(); next !== undefined; next = work.pop()) {
    const { id } = next;
    const components = split(next.states, (state) => region[state] === id);
    let start = 0;
    for (const end of components.ends) {
      const component = mark(components.states.subarray(start, end));
      start = end;
      const unsatisfied = conditions.find(
        (condition) => !canSatisfy(graph, component, region, allowed, condition),
      );
      if (unsatisfied === undefined) {
        for (const state of component.states) fair[state] = component.id;
      } else if (unsatisfied.trigger !== undefined) {
        const { trigger } = unsatisfied;
        for (const state of component.states) if (trigger.holds(state, -1)) region[state] = 0;
        const rest = component.states.filter((state) => region[state] !== 0);
        if (rest.length > 0) work.push(mark(rest));
      }
    }
  }
  return fair;
}

/** Whether a cycle that covers a component satisfies a condition. */
function canSatisfy(
  { offsets, targets }: Steps,
  { states, id }: Region,
  region: Int32Array,
  allowed: (step: number, from: number) => boolean,
  { required, trigger }: AcceptanceCondition,
): boolean {
  if (states.some((state) => required.holds(state, -1))) return true;
  if (trigger !== undefined && !states.some((state) => trigger.holds(state, -1))) return true;
  if (!required.isAction) return false;
  return states.some((from) => {
    const end = offsets[from + 1] as number;
    for (let step = offsets[from] as number; step < end; step++) {
      const to = targets[step] as number;
      if (to !== from && region[to] === id && required.holds(from, step) && allowed(step, from)) return true;
    }
    return false;
  });
}
