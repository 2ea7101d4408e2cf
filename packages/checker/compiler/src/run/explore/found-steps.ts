import { IntList, withRoom } from '@synod/spec';
import type { Engine } from '../engine.js';
import type { SeenSet } from './state-table.js';

/**
 * The state graph that a search found, for later analyses such as liveness checking. States are numbered from 0 in the
 * order in which they were found. States and steps that violate a constraint are omitted.
 */
export interface FoundGraph {
  readonly size: number;
  readonly initial: readonly number[];
  /** The successors of a state are `targets` from index `offsets[state]` up to `offsets[state + 1]`. */
  readonly offsets: Int32Array;
  readonly targets: Int32Array;
  /** The engine that can decode the states. It may differ from the one that the search started with. */
  readonly engine: Engine;
  /** The array that holds a state's words, starting at index `at(state)`. */
  words(state: number): Int32Array;
  at(state: number): number;
  /** Whether a constraint excluded a step from this state. */
  isCut(state: number): boolean;
}

/** Records transitions in the order in which a search finds them, without duplicates and stuttering steps. */
export class GraphRecorder {
  readonly #targets = new IntList();
  readonly #offsets = new IntList();
  readonly #cut = new Set<number>();
  #initial = 0;

  /** `from` is -1 for an initial state, and `to` is -1 for a state that a constraint excludes. */
  add(from: number, to: number): void {
    if (from < 0) {
      this.#initial = Math.max(this.#initial, to + 1);
      return;
    }
    while (this.#offsets.length <= from) this.#offsets.push(this.#targets.length);
    if (to < 0) this.#cut.add(from);
    else if (!this.#isKnown(from, to)) this.#targets.push(to);
  }

  #isKnown(from: number, to: number): boolean {
    for (let i = this.#offsets.at(from); i < this.#targets.length; i++) {
      if (this.#targets.at(i) === to) return true;
    }
    return from === to;
  }

  graph(engine: Engine, seen: SeenSet): FoundGraph {
    const offsets = new Int32Array(seen.rows + 1).fill(this.#targets.length);
    offsets.set(this.#offsets.toArray());
    return {
      size: seen.rows,
      initial: Array.from({ length: this.#initial }, (_, state) => state),
      offsets,
      targets: this.#targets.toArray(),
      engine,
      words: (state) => seen.segment(state),
      at: (state) => seen.start(state) + seen.layout.stateAt,
      isCut: (state) => this.#cut.has(state),
    };
  }
}

/**
 * The parent of each state, for reconstructing counterexamples. In breadth-first order parents never decrease, so they
 * are stored as unary-coded deltas: a 0 bit for each row that the parent advances, then a 1 bit for the state.
 */
export class ParentLinks {
  #bits: Int32Array = new Int32Array(1024);
  #end = 0;
  #rows = 0;
  #parent = -1;

  get bytes(): number {
    return this.#end / 8;
  }

  /** Records the parent of the next row. @param parent -1 for an initial state; never less than the previous parent */
  add(parent: number): void {
    this.#end += parent - this.#parent;
    this.#parent = parent;
    this.#bits = withRoom(this.#bits, (this.#end >>> 5) + 1);
    this.#bits[this.#end >>> 5] = (this.#bits[this.#end >>> 5] as number) | (1 << (this.#end & 31));
    this.#end++;
    this.#rows++;
  }

  /** The rows of a shortest path from an initial state to this row. Empty for row -1. */
  pathTo(row: number): readonly number[] {
    const path: number[] = [];
    let [target, last, parent] = [row, this.#rows - 1, this.#parent];
    for (let bit = this.#end - 1; target >= 0; bit--) {
      if (((this.#bits[bit >>> 5] as number) & (1 << (bit & 31))) === 0) parent--;
      else if (last-- === target) {
        path.push(target);
        target = parent;
      }
    }
    return path.toReversed();
  }
}
