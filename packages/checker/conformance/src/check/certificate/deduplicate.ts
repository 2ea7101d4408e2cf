import { TupleTable } from '@synod/spec';

export interface DeduplicatorOptions {
  /** A state is closed (its transitions are emitted) after this many input lines without a transition from it. */
  readonly window: number;
  /** States whose transitions are far apart in the input. They stay open until the input ends. */
  readonly scattered: ReadonlySet<number>;
  /** Called once per distinct transition. */
  readonly onTransition: (from: number, label: number, to: number) => void;
}

const active = 1;
const closed = 2;

/**
 * Removes duplicate transitions from a stream in bounded memory. TLC writes the transitions of one state consecutively,
 * or close together if it runs several workers. That assumption is checked: a state that gets a transition after it was
 * closed is added to `reopened`.
 */
export class TransitionDeduplicator {
  /** If this is not empty, the output is invalid: read the input again with these states in `scattered`. */
  readonly reopened: Set<number> = new Set();
  readonly #options: DeduplicatorOptions;
  /** Transitions of the states seen in the current window. */
  #young = new TupleTable(3);
  /** Transitions of the states seen in the previous window. */
  #old = new TupleTable(3);
  readonly #scattered = new TupleTable(3);
  readonly #tuple = new Int32Array(3);
  #flags = new Uint8Array(1024);
  #lines = 0;

  constructor(options: DeduplicatorOptions) {
    this.#options = options;
  }

  /** Adds a transition, which may be a duplicate. */
  add(from: number, label: number, to: number): void {
    const flags = this.#flagsOf(from);
    if ((flags & closed) !== 0) {
      this.reopened.add(from);
      return;
    }
    const { window, scattered } = this.#options;
    const tuple = this.#tupleOf(from, label, to);
    if (scattered.has(from)) {
      this.#scattered.add(tuple);
      return;
    }
    this.#flags[from] = flags | active;
    if (this.#old.find(tuple) < 0) this.#young.add(tuple);
    if (++this.#lines === window) this.#rotate();
  }

  /** Emits the remaining transitions. */
  finish(): void {
    for (const steps of [this.#old, this.#young, this.#scattered]) {
      for (let row = 0; row < steps.size; row++) this.#emit(steps, row);
    }
  }

  /** Closes the states that were inactive in this window. Transitions of the others may still be repeated. */
  #rotate(): void {
    const [old, young] = [this.#old, this.#young];
    for (let row = 0; row < old.size; row++) {
      const from = old.at(row, 0);
      if (((this.#flags[from] as number) & active) !== 0) {
        young.add(this.#tupleOf(from, old.at(row, 1), old.at(row, 2)));
      } else {
        this.#flags[from] = closed;
        this.#emit(old, row);
      }
    }
    // Every active state now has a transition in `young`, because those in `old` were just moved there.
    for (let row = 0; row < young.size; row++) this.#flags[young.at(row, 0)] = 0;
    this.#old = young;
    this.#young = new TupleTable(3);
    this.#lines = 0;
  }

  #emit(steps: TupleTable, row: number): void {
    this.#options.onTransition(steps.at(row, 0), steps.at(row, 1), steps.at(row, 2));
  }

  #tupleOf(from: number, label: number, to: number): Int32Array {
    this.#tuple[0] = from;
    this.#tuple[1] = label;
    this.#tuple[2] = to;
    return this.#tuple;
  }

  #flagsOf(state: number): number {
    if (state >= this.#flags.length) {
      const larger = new Uint8Array(Math.max(state + 1, this.#flags.length * 2));
      larger.set(this.#flags);
      this.#flags = larger;
    }
    return this.#flags[state] as number;
  }
}
