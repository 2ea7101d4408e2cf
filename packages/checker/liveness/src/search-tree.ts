import type { GraphStructure } from './predicates.js';

/** The queue and the spanning tree of a breadth-first search. A parent or a step of -1 means none. */
export class SearchTree {
  // Parents and steps are offset by 1, so that 0 means none. Zero-filled pages use no memory until they are written.
  readonly #parents: Int32Array;
  readonly #parentSteps: Int32Array;
  readonly #isVisited: Uint8Array;
  readonly #queue: Int32Array;
  #head = 0;
  #end = 0;

  /** @param size the number of nodes */
  constructor(size: number) {
    this.#parents = new Int32Array(size);
    this.#parentSteps = new Int32Array(size);
    this.#isVisited = new Uint8Array(size);
    this.#queue = new Int32Array(size);
  }

  /** Enqueues a node. Returns false if it has already been visited. */
  add(node: number, parent: number, step: number): boolean {
    if (this.#isVisited[node] === 1) return false;
    this.#isVisited[node] = 1;
    this.#parents[node] = parent + 1;
    this.#parentSteps[node] = step + 1;
    this.#queue[this.#end++] = node;
    return true;
  }

  /** Dequeues a node, or returns -1 if the queue is empty. */
  next(): number {
    return this.#head < this.#end ? (this.#queue[this.#head++] as number) : -1;
  }

  visited(): Int32Array {
    return this.#queue.subarray(0, this.#end);
  }

  path(node: number): { readonly root: number; readonly steps: readonly number[] } {
    const steps: number[] = [];
    let root = node;
    for (; this.#parents[root] !== 0; root = (this.#parents[root] as number) - 1) {
      const step = (this.#parentSteps[root] as number) - 1;
      if (step >= 0) steps.push(step);
    }
    return { root, steps: steps.toReversed() };
  }

  /** Resets the tree, so that another search can reuse its memory. */
  clear(): void {
    for (let i = 0; i < this.#end; i++) this.#isVisited[this.#queue[i] as number] = 0;
    this.#head = 0;
    this.#end = 0;
  }
}

/**
 * Finds a shortest non-empty path that starts at `from` and ends with a target step. Self-loops are ignored.
 *
 * @param tree an empty search tree with one node per state
 * @param isTarget is called for each allowed step, with the states that it connects
 * @returns the path's step indices, or undefined if there is no such path
 */
export function shortestPath(
  graph: GraphStructure,
  tree: SearchTree,
  from: number,
  isAllowed: (step: number, from: number) => boolean,
  isTarget: (step: number, to: number, from: number) => boolean,
): readonly number[] | undefined {
  tree.add(from, -1, -1);
  for (let state = tree.next(); state !== -1; state = tree.next()) {
    for (let step = graph.offsets[state] as number; step < (graph.offsets[state + 1] as number); step++) {
      const to = graph.targets[step] as number;
      if (to === state || !isAllowed(step, state)) continue;
      if (isTarget(step, to, state)) return [...tree.path(state).steps, step];
      tree.add(to, state, step);
    }
  }
  return undefined;
}
