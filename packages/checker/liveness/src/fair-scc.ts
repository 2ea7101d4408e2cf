import { createSccFinder } from '@synod/spec/internal';
import type { GraphStructure, Predicate } from './predicates.js';
import { retain } from './retain.js';

/** An acceptance condition on a cycle. */
export interface AcceptanceCondition {
  /** The cycle must contain a state or a step that satisfies this. */
  readonly required: Predicate;
  /** For strong fairness: the condition applies only if the cycle contains a state that satisfies this. */
  readonly trigger?: Predicate | undefined;
}

/** For each state, the positive id of its fair SCC, or 0 if it is on no fair cycle. */
export type FairComponents = Int32Array;

/**
 * An SCC, as the index range [start, end) of `states`. Most SCCs have one state, so allocating a subarray for each
 * would be too slow.
 */
interface Component {
  readonly states: Int32Array;
  readonly start: number;
  readonly end: number;
}

/**
 * Finds the SCCs that contain a cycle satisfying all conditions. It suffices to test the cycle that covers every state
 * and step of an SCC, unless that cycle triggers a strong fairness condition without satisfying it. In that case the
 * triggering states are removed, and the rest is decomposed again. A single state is an SCC too, because a behaviour
 * may stutter in it.
 *
 * @param states the states that cycles may visit, without duplicates
 */
export function findFairComponents(
  graph: GraphStructure,
  states: Int32Array,
  allowed: (step: number, from: number) => boolean,
  conditions: readonly AcceptanceCondition[],
): FairComponents {
  // Each state has the id of the SCC or the pending subgraph that contains it, or 0 once it is ruled out.
  const ids = new Int32Array(graph.size);
  const findSccs = createSccFinder(graph, allowed);
  const pending = [states];
  let lastId = 0;
  const assignId = ({ states: members, start, end }: Component, id: number): void => {
    for (let i = start; i < end; i++) ids[members[i] as number] = id;
  };

  const checkComponent = (component: Component): void => {
    assignId(component, ++lastId);
    for (let i = 0; i < conditions.length; i++) {
      const condition = conditions[i] as AcceptanceCondition;
      if (canSatisfy(graph, component, ids, allowed, condition)) continue;
      assignId(component, 0);
      const { trigger } = condition;
      if (trigger === undefined || component.end - component.start === 1) return;
      const members = component.states.subarray(component.start, component.end);
      const untriggered = retain(members, (state) => !trigger.holds(state, -1));
      if (untriggered.length > 0) pending.push(untriggered);
      return;
    }
  };

  for (let subgraph = pending.pop(); subgraph !== undefined; subgraph = pending.pop()) {
    const id = ++lastId;
    assignId({ states: subgraph, start: 0, end: subgraph.length }, id);
    const { states: members, ends } = findSccs(subgraph, (state) => ids[state] === id);
    for (let i = 0, start = 0; i < ends.length; start = ends[i++] as number)
      checkComponent({ states: members, start, end: ends[i] as number });
  }
  return ids;
}

/** Whether a cycle that covers a component satisfies a condition. */
function canSatisfy(
  { offsets, targets }: GraphStructure,
  component: Component,
  ids: Int32Array,
  allowed: (step: number, from: number) => boolean,
  { required, trigger }: AcceptanceCondition,
): boolean {
  if (holdsInSomeState(component, required)) return true;
  if (trigger !== undefined && !holdsInSomeState(component, trigger)) return true;
  const { states, start, end } = component;
  if (!required.isAction || end - start === 1) return false;
  for (let i = start; i < end; i++) {
    const from = states[i] as number;
    for (let step = offsets[from] as number; step < (offsets[from + 1] as number); step++) {
      const to = targets[step] as number;
      if (to !== from && ids[to] === ids[from] && required.holds(from, step) && allowed(step, from))
        return true;
    }
  }
  return false;
}

function holdsInSomeState({ states, start, end }: Component, predicate: Predicate): boolean {
  for (let i = start; i < end; i++) if (predicate.holds(states[i] as number, -1)) return true;
  return false;
}
