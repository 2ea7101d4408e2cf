import { TupleTable } from '@synod/spec/internal';

export interface DeduplicatorOptions {
  /** A state is closed (its transitions are emitted) after at least this many input lines without a transition from it. */
  readonly window: number;
  /** States whose transitions are far apart in the input. They stay open until the input ends. */
  readonly scattered: ReadonlySet<number>;
  /** Called once per distinct transition. */
  readonly onTransition: (from: number, label: number, to: number) => void;
}

// Bit flags of a state. A state is active if the current window contains a transition from it.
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
  #current = new TupleTable(3);
  /** Transitions of the states seen in the previous window. */
  #previous = new TupleTable(3);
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
    if (this.#previous.find(tuple) < 0) this.#current.add(tuple);
    if (++this.#lines === window) this.#rotate();
  }

  /** Emits the remaining transitions. */
  finish(): void {
    for (const steps of [this.#previous, this.#current, this.#scattered]) {
      for (let row = 0; row < steps.size; row++) this.#emit(steps, row);
    }
  }

  /** Closes the states that had no transition in this window. The other states may still get duplicates, so they stay open. */
  #rotate(): void {
    const [previous, current] = [this.#previous, this.#current];
    for (let row = 0; row < previous.size; row++) {
      const from = previous.at(row, 0);
      if (((this.#flags[from] as number) & active) !== 0) {
        current.add(this.#tupleOf(from, previous.at(row, 1), previous.at(row, 2)));
      } else {
        this.#flags[from] = closed;
        this.#emit(previous, row);
      }
    }
    // Every active state now has a transition in `current`, because those in `previous` were just moved there.
    for (let row = 0; row < current.size; row++) this.#flags[current.at(row, 0)] = 0;
    this.#previous = current;
    this.#current = new TupleTable(3);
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
