import { temporalChecker } from './check-temporal.js';
import type { Lasso, LivenessProblem } from './liveness-problem.js';
import { reach } from './reach.js';
import type { GraphAtoms, Temporal } from './temporal-formula.js';

/** Whether every fair behaviour does what it should, or one that does not. */
export type LivenessVerdict = {
  /** How many states behaviours can be in. */
  readonly states: number;
  /** In how many of them they can be with the goal owed and not reached. */
  readonly avoiding: number;
} & ({ readonly holds: true } | { readonly holds: false; readonly lasso: Lasso });

/**
 * Searches a finite graph for a fair behaviour that never does what it should. Time and memory grow linearly with
 * states and steps, times the number of constraints; strong ones can ask for that many rounds.
 *
 * @returns that all do, or a lasso whose prefix is as short as any has; the same one each time
 */
export function findLasso(problem: LivenessProblem): LivenessVerdict {
  const { graph, fairness, allowed, goal } = problem;
  const [from, reached, stepAllowed] = [0, 1, fairness.length];
  const atoms: GraphAtoms = {
    state: (atom, state) =>
      goal.type === 'eventually' ? goal.holds(state) : atom === from ? goal.from(state) : goal.to(state),
    step: (atom, _from, _to, step) =>
      atom === stepAllowed
        ? step < 0 || allowed?.(step) !== false
        : step >= 0 && fairness[atom]?.isStep(step) === true,
    enabled: (atom, state) => fairness[atom]?.enabled(state) === true,
  };
  const done: Temporal = { type: 'eventually', of: { type: 'state', atom: reached } };
  const owed: Temporal = { type: 'not', of: { type: 'state', atom: from } };
  const verdict = temporalChecker(
    graph,
    atoms,
  )({
    given: [
      ...(allowed === undefined ? [] : [always({ type: 'step', atom: stepAllowed })]),
      ...fairness.map(({ kind }, atom): Temporal => ({ type: 'fair', kind, atom })),
    ],
    property: goal.type === 'eventually' ? done : always({ type: 'or', items: [owed, done] }),
    shortest: 'prefix',
  });
  const figures = { states: countReachable(problem), avoiding: verdict.suspects };
  return verdict.holds ? { ...figures, holds: true } : { ...figures, holds: false, lasso: verdict.lasso };
}

function always(of: Temporal): Temporal {
  return { type: 'always', of };
}

/** How many states behaviours of allowed steps can be in, whatever the goal. */
function countReachable({ graph, allowed = () => true }: Pick<LivenessProblem, 'graph' | 'allowed'>): number {
  const any = { ofSteps: false, holds: () => true };
  const stay = { ofSteps: true, holds: (_: number, step: number) => step < 0 || allowed(step) };
  return reach(graph, [{ stay, moves: [] }], 1, any).within(0).length;
}
