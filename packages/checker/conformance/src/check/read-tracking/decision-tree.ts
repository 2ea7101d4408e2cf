import type { StateRead } from './state-read.js';

/** A decision tree: inner nodes are reads, edges are their results, and leaves are outcomes. */
export interface DecisionTree {
  /** Returns the outcome for states whose reads give the same results as this one's, or -1. */
  find(state: number): number;
  /** Records the reads of one evaluation. Returns false if equal results previously led to a different read. */
  add(state: number, reads: readonly StateRead[], outcome: number): boolean;
}

/** Reads with more distinct results than this store their children in a map, because an array would be mostly empty. */
const maxDenseChildren = 64;

/**
 * Creates an empty tree. A child is encoded as a positive node ID, a negative outcome (`-outcome - 1`), or 0 for none.
 */
export function createDecisionTree(stateCount: number): DecisionTree {
  // Node 0 is a sentinel whose only child is the root.
  const nodeReads: (StateRead | undefined)[] = [undefined];
  /** The offset of each node's children in `children`, or -1 if they are in `sparseChildren`. */
  const starts: number[] = [0];
  let children = new Int32Array(1024);
  let used = 1;
  const sparseChildren = new Map<number, number>();
  /** Maps each value ID of the first variable read to the node that follows all leading reads of that variable. */
  let shortcut: Int32Array | undefined;

  return {
    find(state) {
      let node = children[0] as number;
      if (shortcut !== undefined) {
        const number = (nodeReads[node] as StateRead).values[state] as number;
        node =
          (shortcut[number] as number) || (shortcut[number] = skipVariable(nodeReads, next, node, state));
      }
      // This is the hottest loop of operator evaluation, so it avoids function calls.
      while (node > 0) {
        const read = nodeReads[node] as StateRead;
        let result = read.results[read.values[state] as number] as number;
        if (result === -1) result = resultOf(read, state);
        const start = starts[node] as number;
        node = start >= 0 ? (children[start + result] as number) : next(node, result);
      }
      return -node - 1;
    },
    add(state, reads, outcome) {
      let [node, result] = [0, 0];
      for (const read of reads) {
        const known = next(node, result);
        if (known !== 0 && nodeReads[known] !== read) return false;
        const child = known === 0 ? newNode(read) : known;
        setChild(node, result, child);
        [node, result] = [child, resultOf(read, state)];
      }
      if (next(node, result) !== 0) return false;
      setChild(node, result, -outcome - 1);
      const [first] = reads;
      if (first !== undefined && first.valueCount * 4 <= stateCount)
        shortcut ??= new Int32Array(first.valueCount);
      return true;
    },
  };

  function next(node: number, result: number): number {
    const start = starts[node] as number;
    return start >= 0
      ? (children[start + result] as number)
      : (sparseChildren.get(node * 2 ** 26 + result) ?? 0);
  }

  function setChild(node: number, result: number, value: number): void {
    const start = starts[node] as number;
    if (start >= 0) children[start + result] = value;
    else sparseChildren.set(node * 2 ** 26 + result, value);
  }

  function newNode(read: StateRead): number {
    const isDense = read.resultCount <= maxDenseChildren;
    starts.push(isDense ? used : -1);
    if (isDense) used += read.resultCount;
    if (used > children.length) children = grow(children, used * 2);
    return nodeReads.push(read) - 1;
  }
}

function resultOf({ values, results, compute }: StateRead, state: number): number {
  const known = results[values[state] as number] as number;
  return known === -1 && compute !== undefined ? compute(state) : known;
}

function grow(numbers: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(length);
  larger.set(numbers);
  return larger;
}

/** Follows this read and all consecutive reads of the same variable. */
function skipVariable(
  nodeReads: readonly (StateRead | undefined)[],
  next: (node: number, result: number) => number,
  first: number,
  state: number,
): number {
  let node = first;
  while (node > 0 && nodeReads[node]?.values === nodeReads[first]?.values)
    node = next(node, resultOf(nodeReads[node] as StateRead, state));
  return node;
}
