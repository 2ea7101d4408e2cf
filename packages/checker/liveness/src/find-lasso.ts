import { temporalChecker } from './check-temporal.js';
import type { Lasso } from './lasso.js';
import { Predicate } from './predicates.js';
import type { LivenessProblem } from './problem.js';
import { exploreProduct } from './product-graph.js';
import type { GraphAtoms, Temporal } from './temporal-formula.js';

/** Whether every fair behaviour satisfies the goal and, if not, a counterexample. */
export type LivenessVerdict = {
  /** The number of reachable states. */
  readonly states: number;
  /** The number of states that a behaviour can reach while it has yet to satisfy the goal. */
  readonly avoiding: number;
} & ({ readonly holds: true } | { readonly holds: false; readonly lasso: Lasso });

/**
 * Searches a finite graph for a fair behaviour that violates the goal. Time and memory are proportional to the size of
 * the graph times the number of fairness conditions. Each strong fairness condition can require another SCC
 * decomposition.
 *
 * @returns a verdict that the goal holds, or a lasso with a shortest prefix. The result is deterministic.
 */
export function findLasso(problem: LivenessProblem): LivenessVerdict {
  const { graph, fairness, allowed, goal } = problem;
  const [triggerAtom, goalAtom, allowedAtom] = [0, 1, fairness.length];
  const atoms: GraphAtoms = {
    state: (atom, state) =>
      goal.type === 'eventually'
        ? goal.holds(state)
        : atom === triggerAtom
          ? goal.from(state)
          : goal.to(state),
    // A negative step index means stuttering.
    step: (atom, _from, _to, step) =>
      atom === allowedAtom
        ? step < 0 || allowed?.(step) !== false
        : step >= 0 && fairness[atom]?.isStep(step) === true,
    enabled: (atom, state) => fairness[atom]?.enabled(state) === true,
  };
  const eventuallyGoal: Temporal = { type: 'eventually', of: { type: 'state', atom: goalAtom } };
  const notTriggered: Temporal = { type: 'not', of: { type: 'state', atom: triggerAtom } };
  const verdict = temporalChecker(
    graph,
    atoms,
  )({
    given: [
      ...(allowed === undefined ? [] : [always({ type: 'step', atom: allowedAtom })]),
      ...fairness.map(({ kind }, atom): Temporal => ({ type: 'fair', kind, atom })),
    ],
    property:
      goal.type === 'eventually'
        ? eventuallyGoal
        : always({ type: 'or', items: [notTriggered, eventuallyGoal] }),
    shortest: 'prefix',
  });
  const counts = { states: countReachable(problem), avoiding: verdict.suspects };
  return verdict.holds ? { ...counts, holds: true } : { ...counts, holds: false, lasso: verdict.lasso };
}

function always(of: Temporal): Temporal {
  return { type: 'always', of };
}

/** The number of states that are reachable by allowed steps. */
function countReachable({ graph, allowed = () => true }: Pick<LivenessProblem, 'graph' | 'allowed'>): number {
  const anyState = new Predicate(graph, 'state', () => true);
  const invariant = new Predicate(graph, 'compound action', (_, step) => step < 0 || allowed(step));
  return exploreProduct(graph, [{ invariant, transitions: [] }], 1, anyState).statesIn(0).length;
}
