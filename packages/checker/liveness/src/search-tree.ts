import type { Steps } from './predicates.js';

/** The queue and the spanning tree of a breadth-first search. */
export interface SearchTree {
  /** Enqueues a node. Returns false if it has been visited. */
  add(node: number, parent: number, step: number): boolean;
  /** Dequeues a node, or returns -1 if the queue is empty. */
  next(): number;
  visited(): Int32Array;
  path(node: number): { readonly root: number; readonly steps: readonly number[] };
  /** Resets the tree, so that another search can reuse its memory. */
  clear(): void;
}

/** Creates a search tree for this many nodes. A parent or a step of -1 means none. */
export function createSearchTree(size: number): SearchTree {
  // Values are stored plus one, so that the arrays start as zeros, which take no memory until they are touched.
  const parents = new Int32Array(size);
  const arrivals = new Int32Array(size);
  const isVisited = new Uint8Array(size);
  const queue = new Int32Array(size);
  let [head, end] = [0, 0];
  return {
    add(node, parent, step) {
      if (isVisited[node] === 1) return false;
      isVisited[node] = 1;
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
      for (let i = 0; i < end; i++) isVisited[queue[i] as number] = 0;
      [head, end] = [0, 0];
    },
  };
}

/**
 * A shortest non-empty path from a state that ends with a target step.
 *
 * @param tree an empty tree for the states of the graph
 * @param isTarget is called for each allowed step, with the states that it connects
 * @returns the indices of its steps, or undefined if there is no such path
 */
export function shortestPath(
  graph: Steps,
  tree: SearchTree,
  from: number,
  mayTake: (step: number, from: number) => boolean,
  isTarget: (step: number, to: number, from: number) => boolean,
): readonly number[] | undefined {
  tree.add(from, -1, -1);
  for (let state = tree.next(); state !== -1; state = tree.next()) {
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const to = graph.targets[step] as number;
      if (to === state || !mayTake(step, state)) continue;
      if (isTarget(step, to, state)) return [...tree.path(state).steps, step];
      tree.add(to, state, step);
    }
  }
  return undefined;
}
