import { ensureCapacity } from '@synod/spec';
import type { StateRead } from './state-read.js';

/** Reads with more distinct results than this store their children in a map, because an array would be mostly empty. */
const maxDenseChildren = 64;

/**
 * A decision tree that memoizes a function of the state. Inner nodes are the function's reads of state variables, edges
 * are the results of those reads, and leaves are the function's outcomes. A child is encoded as a positive node ID, a
 * negative outcome (`-outcome - 1`), or 0 for none.
 */
export class DecisionTree {
  readonly #stateCount: number;
  /** Node 0 is a sentinel whose only child is the root. */
  readonly #reads: (StateRead | undefined)[] = [undefined];
  /** The offset of each node's children in `#children`, or -1 if they are in `#sparseChildren`. */
  readonly #starts: number[] = [0];
  #children: Int32Array = new Int32Array(256);
  #used = 1;
  readonly #sparseChildren = new Map<number, number>();
  /**
   * A cache that skips the consecutive reads of one variable at the root. It maps each value ID of that variable to the
   * first node after those reads.
   */
  #shortcut: Int32Array | undefined;

  constructor(stateCount: number) {
    this.#stateCount = stateCount;
  }

  /** Returns the outcome recorded for a state with the same read results as `state`, or -1. */
  find(state: number): number {
    let node = this.#children[0] as number;
    const shortcut = this.#shortcut;
    if (shortcut !== undefined) {
      const valueId = (this.#reads[node] as StateRead).values[state] as number;
      node = (shortcut[valueId] as number) || (shortcut[valueId] = this.#skipVariable(node, state));
    }
    while (node > 0) node = this.#next(node, resultOf(this.#reads[node] as StateRead, state));
    return -node - 1;
  }

  /**
   * Records the reads and the outcome of one evaluation. Returns false if they conflict with an earlier evaluation that
   * had the same read results.
   */
  add(state: number, reads: readonly StateRead[], outcome: number): boolean {
    let node = 0;
    let result = 0;
    for (const read of reads) {
      const known = this.#next(node, result);
      if (known !== 0 && this.#reads[known] !== read) return false;
      const child = known === 0 ? this.#newNode(read) : known;
      this.#setChild(node, result, child);
      node = child;
      result = resultOf(read, state);
    }
    if (this.#next(node, result) !== 0) return false;
    this.#setChild(node, result, -outcome - 1);
    const first = reads[0];
    if (first !== undefined && first.valueCount * 4 <= this.#stateCount)
      this.#shortcut ??= new Int32Array(first.valueCount);
    return true;
  }

  #next(node: number, result: number): number {
    const start = this.#starts[node] as number;
    return start >= 0
      ? (this.#children[start + result] as number)
      : (this.#sparseChildren.get(node * 2 ** 26 + result) ?? 0);
  }

  #setChild(node: number, result: number, value: number): void {
    const start = this.#starts[node] as number;
    if (start >= 0) this.#children[start + result] = value;
    else this.#sparseChildren.set(node * 2 ** 26 + result, value);
  }

  #newNode(read: StateRead): number {
    const isDense = read.resultCount <= maxDenseChildren;
    this.#starts.push(isDense ? this.#used : -1);
    if (isDense) this.#used += read.resultCount;
    this.#children = ensureCapacity(this.#children, this.#used);
    return this.#reads.push(read) - 1;
  }

  /** Descends from node `first` past all consecutive reads of the same variable. */
  #skipVariable(first: number, state: number): number {
    const reads = this.#reads;
    let node = first;
    while (node > 0 && reads[node]?.values === reads[first]?.values)
      node = this.#next(node, resultOf(reads[node] as StateRead, state));
    return node;
  }
}

function resultOf(read: StateRead, state: number): number {
  const known = read.results[read.values[state] as number] as number;
  return known === -1 && read.compute !== undefined ? read.compute(state) : known;
}
