import type { StateGraph } from './state-graph.js';

/**
 * Strongly connected components (SCCs), concatenated: component `i` is `states[ends[i - 1]]` up to, but excluding,
 * `states[ends[i]]`.
 */
export interface Components {
  readonly states: Int32Array;
  readonly ends: Int32Array;
}

/**
 * An SCC finder: partitions a subgraph into its strongly connected components.
 *
 * @param states the states of the subgraph, without duplicates
 * @param belongs tests membership in `states`
 */
export type Splitter = (states: Int32Array, belongs: (state: number) => boolean) => Components;

/**
 * Creates an SCC finder that uses Tarjan's algorithm (Depth-first search and linear graph algorithms, 1972). It keeps
 * an explicit stack, because a path can be far longer than the call stack allows.
 *
 * @param allowed selects the transitions to follow, given a transition's index and source state
 */
export function splitter(
  graph: Pick<StateGraph, 'size' | 'offsets' | 'targets'>,
  allowed: (step: number, from: number) => boolean,
): Splitter {
  const { offsets, targets, size } = graph;
  // DFS preorder index, from 1. It is 0 for an unvisited state.
  const preorder = new Int32Array(size);
  // Tarjan's lowlink. It is reset to 0 once the state has been assigned to a component.
  const lowlink = new Int32Array(size);
  const nextStep = new Int32Array(size);
  const path = new Int32Array(size);
  const stack = new Int32Array(size);

  return (states, belongs) => {
    for (let i = 0; i < states.length; i++) preorder[states[i] as number] = 0;
    const result = new Int32Array(states.length);
    const ends = new Int32Array(states.length);
    let [count, depth, stackSize, assigned, components] = [0, 0, 0, 0, 0];

    const enter = (state: number): void => {
      preorder[state] = ++count;
      lowlink[state] = count;
      nextStep[state] = offsets[state] as number;
      path[depth++] = state;
      stack[stackSize++] = state;
    };
    const popComponent = (state: number): void => {
      let member: number;
      do {
        member = stack[--stackSize] as number;
        lowlink[member] = 0;
        result[assigned++] = member;
      } while (member !== state);
      ends[components++] = assigned;
    };

    for (let i = 0; i < states.length; i++) {
      const root = states[i] as number;
      if (preorder[root] !== 0) continue;
      enter(root);
      while (depth > 0) {
        const state = path[depth - 1] as number;
        const step = nextStep[state] as number;
        if (step < (offsets[state + 1] as number)) {
          nextStep[state] = step + 1;
          const to = targets[step] as number;
          if (!belongs(to) || !allowed(step, state)) continue;
          if (preorder[to] === 0) enter(to);
          else updateLowlink(lowlink, state, lowlink[to] as number);
          continue;
        }
        depth--;
        const lowest = lowlink[state] as number;
        if (lowest === preorder[state]) popComponent(state);
        else updateLowlink(lowlink, path[depth - 1] as number, lowest);
      }
    }
    return { states: result, ends: ends.subarray(0, components) };
  };
}

function updateLowlink(lowlink: Int32Array, state: number, candidate: number): void {
  if (candidate !== 0 && candidate < (lowlink[state] as number)) lowlink[state] = candidate;
}

/** Counts the strongly connected components of a graph. A state that is on no cycle is a component by itself. */
export function countComponents(graph: StateGraph): number {
  const states = Int32Array.from({ length: graph.size }, (_, state) => state);
  return splitter(graph, () => true)(states, () => true).ends.length;
}
