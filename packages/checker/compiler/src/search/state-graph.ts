import { ensureCapacity } from '@synod/spec/internal';
import type { Engine } from '../engine.js';
import type { SeenSet } from './seen-set.js';

/**
 * The state graph that a search found, for later analyses such as liveness checking. States are numbered from 0 in the
 * order in which they were found. States and steps that violate a constraint are omitted.
 */
export interface ExploredGraph {
  readonly size: number;
  readonly initial: readonly number[];
  /** The successors of a state are `targets` from index `offsets[state]` up to `offsets[state + 1]`. */
  readonly offsets: Int32Array;
  readonly targets: Int32Array;
  /** The engine that can decode the states. It may differ from the one that the search started with. */
  readonly engine: Engine;
  /** The array that holds the encoded state, starting at index `at(state)`. */
  words(state: number): Int32Array;
  at(state: number): number;
  /** Whether a constraint excluded a step from this state. */
  isCut(state: number): boolean;
}

/** Records transitions in the order in which a search finds them, omitting duplicates and stuttering steps. */
export class GraphRecorder {
  #targets: Int32Array = new Int32Array(1024);
  #steps = 0;
  #offsets: Int32Array = new Int32Array(1024);
  /** The number of states whose offset is set: all states up to the source of the last recorded step. */
  #sources = 0;
  /** For each state, its most recent predecessor plus one, which identifies a duplicate step in constant time. */
  #lastSources: Int32Array = new Int32Array(1024);
  /** One bit per state, set if a constraint excluded a step from that state. */
  #constrained: Int32Array = new Int32Array(0);
  #initial = 0;

  /** `from` is -1 for an initial state, and `to` is -1 for a state that a constraint excludes. */
  add(from: number, to: number): void {
    if (from < 0) this.#initial = Math.max(this.#initial, to + 1);
    else if (to < 0) this.#markConstrained(from);
    else if (to !== from) this.#addStep(from, to);
  }

  #markConstrained(state: number): void {
    const word = state >>> 5;
    this.#constrained = ensureCapacity(this.#constrained, word + 1);
    this.#constrained[word] = (this.#constrained[word] as number) | (1 << (state & 31));
  }

  #addStep(from: number, to: number): void {
    this.#lastSources = ensureCapacity(this.#lastSources, to + 1);
    if (this.#lastSources[to] === from + 1) return;
    this.#lastSources[to] = from + 1;
    this.#offsets = ensureCapacity(this.#offsets, from + 1);
    while (this.#sources <= from) this.#offsets[this.#sources++] = this.#steps;
    this.#targets = ensureCapacity(this.#targets, this.#steps + 1);
    this.#targets[this.#steps++] = to;
  }

  /** The graph so far. Steps are only ever appended, so the graph shares its `targets` array with the recorder. */
  graph(engine: Engine, seen: SeenSet): ExploredGraph {
    const offsets = new Int32Array(seen.rows + 1).fill(this.#steps, this.#sources);
    offsets.set(this.#offsets.subarray(0, this.#sources));
    const constrained = this.#constrained;
    return {
      size: seen.rows,
      initial: Array.from({ length: this.#initial }, (_, state) => state),
      offsets,
      targets: this.#targets.subarray(0, this.#steps),
      engine,
      words: (state) => seen.segment(state),
      at: (state) => seen.start(state) + seen.layout.stateAt,
      isCut: (state) => ((constrained[state >>> 5] ?? 0) & (1 << (state & 31))) !== 0,
    };
  }
}

/**
 * The states and steps that some random walks took. It is a subgraph of the model's state graph, so each of its cycles is a cycle
 * of the model.
 */
export function graphOfWalks(engine: Engine, walks: readonly (readonly Int32Array[])[]): ExploredGraph {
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
