import { IntList } from '@synod/spec';
import type { Engine } from '../engine.js';
import type { SeenSet } from './seen-set.js';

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
 * The states and steps that some random walks took. It is a subgraph of the model's state graph, so each of its cycles is a cycle
 * of the model.
 */
export function graphOfWalks(engine: Engine, walks: readonly (readonly Int32Array[])[]): FoundGraph {
  const numbers = new Map<string, number>();
  const states: Int32Array[] = [];
  const successors: Set<number>[] = [];
  const initial = new Set<number>();
  for (const walk of walks) {
    let from: number | undefined;
    for (const words of walk) {
      const key = words.join();
      let to = numbers.get(key);
      if (to === undefined) {
        to = states.push(words) - 1;
        numbers.set(key, to);
        successors.push(new Set());
      }
      if (from === undefined) initial.add(to);
      else if (from !== to) successors[from]?.add(to);
      from = to;
    }
  }
  let end = 0;
  return {
    size: states.length,
    initial: [...initial],
    offsets: Int32Array.from([0, ...successors.map(({ size }) => (end += size))]),
    targets: Int32Array.from(successors.flatMap((targets) => [...targets])),
    engine,
    words: (state) => states[state] as Int32Array,
    at: () => 0,
    isCut: () => false,
  };
}
