import type { StateGraph } from './state-graph.js';

/** A shortest-path tree over a state graph. */
export interface Paths {
  /** Each state's distance from the nearest initial state, or -1 if it is unreachable. */
  readonly distances: Int32Array;
  /** The reachable states, in order of distance. */
  readonly order: Int32Array;
  /** The initial state of the shortest path to `state`. */
  start(state: number): number;
  /** The indices of the transitions on the shortest path to `state`. */
  to(state: number): readonly number[];
}

/** Computes the shortest paths from the initial states by breadth-first search. */
export function shortestPaths(graph: StateGraph): Paths {
  const distances = new Int32Array(graph.size).fill(-1);
  const parents = new Int32Array(graph.size).fill(-1);
  const parentSteps = new Int32Array(graph.size).fill(-1);
  const order = new Int32Array(graph.size);
  let end = 0;
  for (const state of graph.initial) {
    distances[state] = 0;
    order[end++] = state;
  }
  for (let i = 0; i < end; i++) {
    const from = order[i] as number;
    for (let step = graph.offsets[from] as number; step < (graph.offsets[from + 1] as number); step++) {
      const to = graph.targets[step] as number;
      if (distances[to] !== -1) continue;
      distances[to] = (distances[from] as number) + 1;
      parents[to] = from;
      parentSteps[to] = step;
      order[end++] = to;
    }
  }
  return {
    distances,
    order: order.subarray(0, end),
    start(state) {
      let first = state;
      while ((parents[first] as number) >= 0) first = parents[first] as number;
      return first;
    },
    to(state) {
      const steps: number[] = [];
      for (let s = state; (parents[s] as number) >= 0; s = parents[s] as number)
        steps.push(parentSteps[s] as number);
      return steps.toReversed();
    },
  };
}

/** The depth as TLC reports it: the number of BFS levels, counting the initial states as level 1. */
export function depth(paths: Paths): number {
  const last = paths.order.at(-1);
  return last === undefined ? 0 : (paths.distances[last] as number) + 1;
}
