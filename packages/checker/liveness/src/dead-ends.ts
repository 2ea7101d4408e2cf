import { type StateGraph, shortestPaths } from '@synod/spec';

/** A goal that must remain reachable from every reachable state (`AG EF goal` in CTL). */
export interface PossibilityProblem {
  readonly graph: StateGraph;
  /** Whether a state satisfies the goal. */
  readonly goal: (state: number) => boolean;
  /**
   * Whether the path to the goal may take the step with this index. The default allows all. States that are reachable
   * only by disallowed steps are still checked.
   */
  readonly allowed?: ((step: number) => boolean) | undefined;
}

/** Whether the goal is reachable from every state and, if not, a shortest path to a state from which it is not. */
export type PossibilityVerdict =
  | { readonly holds: true }
  | {
      readonly holds: false;
      /** The number of states from which the goal is unreachable. */
      readonly deadEnds: number;
      /** The initial state of the path to the nearest dead end. `steps` holds the path's step indices. */
      readonly start: number;
      readonly steps: readonly number[];
    };

/**
 * Searches a finite graph for states from which a goal is unreachable. No fairness assumption is needed. TLA+ cannot
 * express this property: `<>P` also fails if some behaviour avoids P forever although P stays reachable.
 */
export function findDeadEnd(problem: PossibilityProblem): PossibilityVerdict {
  const canReach = statesReachingGoal(problem);
  const { graph } = problem;
  const paths = shortestPaths(graph);
  const deadEnds = paths.order.filter((state) => canReach[state] === 0);
  const [first] = deadEnds;
  if (first === undefined) return { holds: true };
  return { holds: false, deadEnds: deadEnds.length, start: paths.start(first), steps: paths.to(first) };
}

/** For each state, 1 if the goal holds in it or is reachable from it, and 0 otherwise. */
export function statesReachingGoal({ graph, goal, allowed }: PossibilityProblem): Uint8Array {
  const { offsets, sources } = predecessorsOf(graph, allowed);
  const canReach = new Uint8Array(graph.size);
  const queue = new Int32Array(graph.size);
  let end = 0;
  for (let state = 0; state < graph.size; state++) {
    if (!goal(state)) continue;
    canReach[state] = 1;
    queue[end++] = state;
  }
  for (let next = 0; next < end; next++) {
    const state = queue[next] as number;
    for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
      const source = sources[step] as number;
      if (canReach[source] === 1) continue;
      canReach[source] = 1;
      queue[end++] = source;
    }
  }
  return canReach;
}

/** The reversed graph: the predecessors of each state. */
interface Predecessors {
  readonly offsets: Int32Array;
  readonly sources: Int32Array;
}

function predecessorsOf(graph: StateGraph, allowed: (step: number) => boolean = () => true): Predecessors {
  const { size, targets } = graph;
  const offsets = new Int32Array(size + 1);
  const add = (index: number, count: number): void => {
    offsets[index] = (offsets[index] as number) + count;
  };
  for (const [step, to] of targets.entries()) if (allowed(step)) add(to + 1, 1);
  for (let state = 0; state < size; state++) add(state + 1, offsets[state] as number);
  const sources = new Int32Array(offsets[size] as number);
  const next = offsets.slice();
  for (let from = 0; from < size; from++) {
    for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
      const to = targets[step] as number;
      if (!allowed(step)) continue;
      const index = next[to] as number;
      sources[index] = from;
      next[to] = index + 1;
    }
  }
  return { offsets, sources };
}
