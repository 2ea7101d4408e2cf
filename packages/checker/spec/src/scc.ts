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
 * @param isMember tests membership in `states`
 */
export type SccFinder = (states: Int32Array, isMember: (state: number) => boolean) => Components;

/**
 * Creates an SCC finder that uses Tarjan's algorithm (Depth-first search and linear graph algorithms, 1972). It keeps
 * an explicit stack, because a path can be far longer than the call stack allows.
 *
 * @param allowed selects the transitions to follow, given a transition's index and source state
 */
export function createSccFinder(
  graph: Pick<StateGraph, 'size' | 'offsets' | 'targets'>,
  allowed: (step: number, from: number) => boolean,
): SccFinder {
  const { offsets, targets, size } = graph;
  // DFS preorder index, from 1. It is 0 for an unvisited state, and `finishedIndex` once the state has been assigned to a component.
  const preorder = new Int32Array(size);
  // The frames of the DFS are indexed by depth and not by state, because cache misses dominate the cost.
  const path = new Int32Array(size);
  const nextSteps = new Int32Array(size);
  const lowlinks = new Int32Array(size);
  const stack = new Int32Array(size);

  return (states, isMember) => {
    for (let i = 0; i < states.length; i++) preorder[states[i] as number] = 0;
    const result = new Int32Array(states.length);
    const ends = new Int32Array(states.length);
    let [count, depth, stackSize, assigned, components] = [0, -1, 0, 0, 0];

    const enter = (state: number): void => {
      path[++depth] = state;
      nextSteps[depth] = offsets[state] as number;
      lowlinks[depth] = preorder[state] = ++count;
      stack[stackSize++] = state;
    };
    const popComponent = (state: number): void => {
      let member: number;
      do {
        member = stack[--stackSize] as number;
        preorder[member] = finishedIndex;
        result[assigned++] = member;
      } while (member !== state);
      ends[components++] = assigned;
    };
    const isSearching = (): boolean => depth >= 0;
    /** Follows the transitions of the state on top of the DFS path until one leads to an unvisited state, or else backtracks. */
    const advance = (): void => {
      const state = path[depth] as number;
      const end = offsets[state + 1] as number;
      let lowlink = lowlinks[depth] as number;
      for (let step = nextSteps[depth] as number; step < end; step++) {
        const to = targets[step] as number;
        if (!isMember(to) || !allowed(step, state)) continue;
        if (preorder[to] === 0) {
          nextSteps[depth] = step + 1;
          lowlinks[depth] = lowlink;
          return enter(to);
        }
        lowlink = Math.min(lowlink, preorder[to] as number);
      }
      depth--;
      if (lowlink === preorder[state]) popComponent(state);
      else lowlinks[depth] = Math.min(lowlinks[depth] as number, lowlink);
    };

    for (let i = 0; i < states.length; i++) {
      if (preorder[states[i] as number] === 0) enter(states[i] as number);
      while (isSearching()) advance();
    }
    return { states: result, ends: ends.subarray(0, components) };
  };
}

/** Greater than every preorder index, so that a transition into a finished component does not affect a lowlink. */
const finishedIndex = 2 ** 31 - 1;

/** Counts the strongly connected components of a graph. A state that is on no cycle is a component by itself. */
export function countComponents(graph: StateGraph): number {
  const states = Int32Array.from({ length: graph.size }, (_, state) => state);
  return createSccFinder(graph, () => true)(states, () => true).ends.length;
}
