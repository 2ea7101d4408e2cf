import { type StateGraph, shortestPaths } from '@synod/spec';

/** A goal that should stay within reach, whatever has happened. */
export interface PossibilityProblem {
  readonly graph: StateGraph;
  /** Whether the goal is reached in a state. */
  readonly goal: (state: number) => boolean;
  /** Whether the way to the goal may take the step with an index; any step, unless given. All steps may have been taken before. */
  readonly allowed?: ((step: number) => boolean) | undefined;
}

/** Whether the goal can be reached from every state, or the shortest way to a state from which it cannot. */
export type PossibilityVerdict =
  | { readonly holds: true }
  | {
      readonly holds: false;
      /** From how many states the goal is out of reach. */
      readonly deadEnds: number;
      /** The first of them: the initial state from which it is reached, and the indices of the steps. */
      readonly start: number;
      readonly steps: readonly number[];
    };

/**
 * Searches a finite graph for states from which a goal can never be reached. No fairness is needed, and no formula of TLA+ says
 * it: `<>P` fails also where a behaviour merely may go on for ever.
 */
export function findDeadEnd(problem: PossibilityProblem): PossibilityVerdict {
  const within = withinReach(problem);
  const { graph } = problem;
  const paths = shortestPaths(graph);
  const deadEnds = paths.order.filter((state) => within[state] === 0);
  const [first] = deadEnds;
  if (first === undefined) return { holds: true };
  return { holds: false, deadEnds: deadEnds.length, start: paths.start(first), steps: paths.to(first) };
}

/** By state, 1 where the goal can be reached, or is. */
export function withinReach({ graph, goal, allowed }: PossibilityProblem): Uint8Array {
  const { offsets, sources } = stepsBack(graph, allowed);
  const within = new Uint8Array(graph.size);
  const queue = new Int32Array(graph.size);
  let end = 0;
  for (let state = 0; state < graph.size; state++) {
    if (!goal(state)) continue;
    within[state] = 1;
    queue[end++] = state;
  }
  for (let next = 0; next < end; next++) {
    const state = queue[next] as number;
    for (let step = offsets[state] as number; step < (offsets[state + 1] as number); step++) {
      const source = sources[step] as number;
      if (within[source] === 1) continue;
      within[source] = 1;
      queue[end++] = source;
    }
  }
  return within;
}

/** The steps of a graph by the states that they lead to. */
interface StepsBack {
  readonly offsets: Int32Array;
  readonly sources: Int32Array;
}

function stepsBack(graph: StateGraph, allowed: (step: number) => boolean = () => true): StepsBack {
  const { size, targets } = graph;
  const offsets = new Int32Array(size + 1);
  const add = (at: number, count: number): void => {
    offsets[at] = (offsets[at] as number) + count;
  };
  for (const [step, to] of targets.entries()) if (allowed(step)) add(to + 1, 1);
  for (let state = 0; state < size; state++) add(state + 1, offsets[state] as number);
  const sources = new Int32Array(offsets[size] as number);
  const next = offsets.slice();
  for (let from = 0; from < size; from++) {
    for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
      const to = targets[step] as number;
      if (!allowed(step)) continue;
      const place = next[to] as number;
      sources[place] = from;
      next[to] = place + 1;
    }
  }
  return { offsets, sources };
}
