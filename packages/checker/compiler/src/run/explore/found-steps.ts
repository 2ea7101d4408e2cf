import { IntList, withRoom } from '@synod/spec';
import type { Engine } from '../engine.js';
import type { StateTable } from './state-table.js';

/**
 * The states and steps of a search that has ended, for searches that come after. States are numbered from 0, in the order in which
 * they were found. What constraints leave out is not there.
 */
export interface FoundGraph {
  readonly size: number;
  readonly initial: readonly number[];
  /** The steps from a state are those at the indices from `offsets[state]` up to `offsets[state + 1]`. */
  readonly offsets: Int32Array;
  readonly targets: Int32Array;
  /** The engine that the words of states are of: a search may have gone on with another one than it began with. */
  readonly engine: Engine;
  /** A state's words lie in this array, from the index `at(state)` on. */
  words(state: number): Int32Array;
  at(state: number): number;
  /** Whether constraints leave out a step from a state. */
  isCut(state: number): boolean;
}

/** Keeps steps to other states in the order in which a search finds them, each once. */
export class Steps {
  readonly #targets = new IntList();
  readonly #offsets = new IntList();
  readonly #cut = new Set<number>();
  #initial = 0;

  /** @param from -1 for an initial state, @param to -1 for a state that constraints leave out */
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

  graph(engine: Engine, table: StateTable): FoundGraph {
    const offsets = new Int32Array(table.rows + 1).fill(this.#targets.length);
    offsets.set(this.#offsets.toArray());
    return {
      size: table.rows,
      initial: Array.from({ length: this.#initial }, (_, state) => state),
      offsets,
      targets: this.#targets.toArray(),
      engine,
      words: (state) => table.segment(state),
      at: (state) => table.start(state) + table.layout.stateAt,
      isCut: (state) => this.#cut.has(state),
    };
  }
}

/**
 * The rows that states were first found from. A later state never has an earlier parent, so that a few bits are enough for each:
 * a 1 for each state, and before it a 0 for each row that is no parent any more.
 */
export class Parents {
  #bits: Int32Array = new Int32Array(1024);
  #end = 0;
  #rows = 0;
  #parent = -1;

  get bytes(): number {
    return this.#end / 8;
  }

  /** Of the next row. @param parent -1 for an initial state; never less than the one before */
  add(parent: number): void {
    this.#end += parent - this.#parent;
    this.#parent = parent;
    this.#bits = withRoom(this.#bits, (this.#end >>> 5) + 1);
    this.#bits[this.#end >>> 5] = (this.#bits[this.#end >>> 5] as number) | (1 << (this.#end & 31));
    this.#end++;
    this.#rows++;
  }

  /** The rows on the shortest way to one, from an initial state on: none for row -1. */
  pathTo(row: number): readonly number[] {
    const path: number[] = [];
    let [wanted, last, parent] = [row, this.#rows - 1, this.#parent];
    for (let bit = this.#end - 1; wanted >= 0; bit--) {
      if (((this.#bits[bit >>> 5] as number) & (1 << (bit & 31))) === 0) parent--;
      else if (last-- === wanted) {
        path.push(wanted);
        wanted = parent;
      }
    }
    return path.toReversed();
  }
}
