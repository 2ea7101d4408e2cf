import type { StateGraph } from '@synod/spec';
import type { Fairness } from './fairness.js';
import type { Lasso } from './lasso.js';
import type { LivenessProblem } from './problem.js';

/**
 * Whether a lasso is a fair behaviour of the graph that violates the goal. It is checked directly from the definitions,
 * and shares no code with the search.
 */
export function isFairLasso(problem: LivenessProblem, lasso: Lasso): boolean {
  const { graph, fairness, allowed = () => true } = problem;
  const steps = [...lasso.prefix, ...lasso.cycle];
  const states = [lasso.start, ...steps.map((step) => graph.targets[step] as number)];
  if (!graph.initial.includes(lasso.start)) return false;
  for (const [i, step] of steps.entries()) {
    const from = states[i] as number;
    if (!(step >= (graph.offsets[from] as number) && step < (graph.offsets[from + 1] as number)))
      return false;
    if (states[i + 1] !== from && !allowed(step)) return false;
  }
  // The states of the cycle, with the first repeated at the end.
  const cycle = states.slice(lasso.prefix.length);
  if (cycle.at(-1) !== cycle[0]) return false;
  return (
    violatesGoal(problem, states, lasso.prefix.length) &&
    fairness.every((constraint) => isFair(graph, constraint, cycle))
  );
}

/** Whether a behaviour violates the goal. Its states from `cycleStart` on repeat forever. */
function violatesGoal({ goal }: LivenessProblem, states: readonly number[], cycleStart: number): boolean {
  if (goal.type === 'eventually') return !states.some(goal.holds);
  if (states.slice(cycleStart).some(goal.to)) return false;
  // `P ~> Q` is violated if P holds after the last state that satisfies Q.
  return states.slice(states.findLastIndex(goal.to) + 1).some(goal.from);
}

/** Whether repeating a cycle is fair. Its last state equals its first, and a single state means stuttering. */
function isFair(graph: StateGraph, { kind, enabled, isStep }: Fairness, cycle: readonly number[]): boolean {
  const isTaken = cycle.slice(1).some((to, i) => hasStepBetween(graph, cycle[i] as number, to, isStep));
  if (kind === 'weak') return isTaken || !cycle.every(enabled);
  return isTaken || !cycle.some(enabled);
}

function hasStepBetween(
  graph: StateGraph,
  from: number,
  to: number,
  isStep: (step: number) => boolean,
): boolean {
  if (from === to) return false;
  const outgoing = Array.from(
    { length: (graph.offsets[from + 1] as number) - (graph.offsets[from] as number) },
    (_, i) => (graph.offsets[from] as number) + i,
  );
  return outgoing.some((step) => graph.targets[step] === to && isStep(step));
}
