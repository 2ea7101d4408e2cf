import type { LivenessProblem } from '../src/problem.js';

/**
 * The length of the shortest prefix of a fair lasso that never reaches the goal. This oracle tries all closed walks
 * from each state, and tracks which fairness conditions each walk satisfies. It shares no code with `findLasso`, and
 * is practical only for a few states and conditions.
 *
 * @returns -1 if there is no such lasso
 */
export function shortestPrefixByBruteForce(problem: LivenessProblem): number {
  const distances = distancesWithGoalPending(problem);
  const lengths = [...distances]
    .filter(([state]) => hasFairCycle(problem, state))
    .map(([, distance]) => distance);
  return lengths.length === 0 ? -1 : Math.min(...lengths);
}

/** All allowed, non-stuttering steps, as pairs of states. */
function allowedSteps({
  graph,
  allowed = () => true,
}: LivenessProblem): readonly { from: number; to: number; step: number }[] {
  const all = [];
  for (let from = 0; from < graph.size; from++) {
    const first = graph.offsets.at(from) ?? 0;
    for (const [i, to] of graph.targets.slice(first, graph.offsets.at(from + 1)).entries()) {
      if (to !== from && allowed(first + i)) all.push({ from, to, step: first + i });
    }
  }
  return all;
}

/** The distance to each state in which the goal can be pending, by relaxing edges until nothing changes. */
function distancesWithGoalPending(problem: LivenessProblem): ReadonlyMap<number, number> {
  const { goal, graph } = problem;
  const start = Object.fromEntries(graph.initial.map((state) => [state, 0]));
  if (goal.type === 'eventually') return relax(problem, start, (state) => !goal.holds(state));
  const reachable = relax(problem, start, () => true);
  const triggered = [...reachable].filter(([state]) => goal.from(state) && !goal.to(state));
  return relax(problem, Object.fromEntries(triggered), (state) => !goal.to(state));
}

function relax(
  problem: LivenessProblem,
  start: { readonly [state: string]: number },
  isAllowed: (state: number) => boolean,
): ReadonlyMap<number, number> {
  const distances = new Map<number, number>();
  for (const [state, distance] of Object.entries(start))
    if (isAllowed(Number(state))) distances.set(Number(state), distance);
  for (let changed = true; changed;) {
    changed = false;
    for (const { from, to } of allowedSteps(problem)) {
      const distance = (distances.get(from) ?? Number.POSITIVE_INFINITY) + 1;
      if (!isAllowed(to) || distance >= (distances.get(to) ?? Number.POSITIVE_INFINITY)) continue;
      distances.set(to, distance);
      changed = true;
    }
  }
  return distances;
}

/** Whether some fair walk from a state returns to it, or stutters in it, without reaching the goal. */
function hasFairCycle(problem: LivenessProblem, start: number): boolean {
  const { fairness, goal } = problem;
  const reached = goal.type === 'eventually' ? goal.holds : goal.to;
  const all = allowedSteps(problem).filter(({ to }) => !reached(to));
  // Two bits for each condition: its action was taken; it was enabled somewhere (strong) or disabled somewhere (weak).
  const seenAt = (state: number): number =>
    fairness.reduce(
      (bits, { kind, enabled }, i) => bits | (enabled(state) === (kind === 'strong') ? 2 << (2 * i) : 0),
      0,
    );
  const takenBy = (step: number): number =>
    fairness.reduce((bits, { isStep }, i) => bits | (isStep(step) ? 1 << (2 * i) : 0), 0);
  const isFair = (bits: number): boolean =>
    fairness.every(({ kind }, i) => {
      const [taken, seen] = [(bits & (1 << (2 * i))) !== 0, (bits & (2 << (2 * i))) !== 0];
      return taken || seen === (kind === 'weak');
    });

  const visited = new Set<string>();
  const queue = [{ state: start, bits: seenAt(start) }];
  for (const { state, bits } of queue) {
    if (visited.has(`${state} ${bits}`)) continue;
    visited.add(`${state} ${bits}`);
    if (state === start && isFair(bits)) return true;
    for (const { from, to, step } of all) {
      if (from === state) queue.push({ state: to, bits: bits | takenBy(step) | seenAt(to) });
    }
  }
  return false;
}
