import type { Steps } from './momentary.js';

/** A breadth-first search, as far as it has come. */
export interface SearchTree {
  /** Puts a node at the end of the queue; false if it has been there already. */
  add(node: number, parent: number, step: number): boolean;
  /** Takes the next node from the queue; -1 if there is none. */
  next(): number;
  visited(): Int32Array;
  path(node: number): { readonly root: number; readonly steps: readonly number[] };
  /** Forgets all: another search can use the same memory. */
  clear(): void;
}

/** A queue in which each node is once, and the tree of how each was come by. A step of -1 is none. */
export function searchTree(size: number): SearchTree {
  // Each one more than it is: memory that is all 0 is not there before it is used.
  const parents = new Int32Array(size);
  const arrivals = new Int32Array(size);
  const known = new Uint8Array(size);
  const queue = new Int32Array(size);
  let [head, end] = [0, 0];
  return {
    add(node, parent, step) {
      if (known[node] === 1) return false;
      known[node] = 1;
      parents[node] = parent + 1;
      arrivals[node] = step + 1;
      queue[end++] = node;
      return true;
    },
    next: () => (head < end ? (queue[head++] as number) : -1),
    visited: () => queue.subarray(0, end),
    path(node) {
      const steps: number[] = [];
      let root = node;
      for (; parents[root] !== 0; root = (parents[root] as number) - 1) {
        if (arrivals[root] !== 0) steps.push((arrivals[root] as number) - 1);
      }
      return { root, steps: steps.toReversed() };
    },
    clear() {
      for (let at = 0; at < end; at++) known[queue[at] as number] = 0;
      [head, end] = [0, 0];
    },
  };
}

/**
 * The shortest way from a state to a step that is wanted, over steps that may be taken; at least one step long.
 *
 * @param tree an empty one, for the states of the graph
 * @param wanted is asked about each step that may be taken, with the states that it joins
 * @returns the indices of its steps, or undefined if there is no way
 */
export function shortestWay(
  graph: Steps,
  tree: SearchTree,
  from: number,
  mayTake: (step: number, from: number) => boolean,
  wanted: (step: number, to: number, from: number) => boolean,
): readonly number[] | undefined {
  tree.add(from, -1, -1);
  for (let state = tree.next(); state !== -1; state = tree.next()) {
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const to = graph.targets[step] as number;
      if (to === state || !mayTake(step, state)) continue;
      if (wanted(step, to, state)) return [...tree.path(state).steps, step];
      tree.add(to, state, step);
    }
  }
  return undefined;
}
