import { InputError, type TlaValue } from '@synod/tla';
import { type Label, labelKey } from './specification.js';
import { IntList, TupleTable } from './tuple-table.js';
import { ValueTable } from './value-table.js';

/**
 * The reachable states of a bounded model and the labelled transitions between them, in compressed sparse row form.
 * States and labels are numbered from 0. Duplicate transitions are stored once.
 */
export interface StateGraph {
  readonly name: string;
  readonly variables: readonly string[];
  /** The number of states. */
  readonly size: number;
  readonly initial: readonly number[];
  readonly labels: readonly Label[];
  /** The transitions from state `s` have the indices `offsets[s]` (inclusive) to `offsets[s + 1]` (exclusive). */
  readonly offsets: Int32Array;
  /** The label number of each transition. */
  readonly stepLabels: Int32Array;
  /** The target state of each transition. */
  readonly targets: Int32Array;
  /**
   * The number of generated states: initial states plus transitions, including duplicates. TLC's count can be higher, because it also branches
   * on `\E` inside guards.
   */
  readonly generated: number;
  /** The values of a state, in the order of `variables`. */
  values(state: number): readonly TlaValue[];
  /** The number of the state with these values, or -1. */
  find(values: readonly TlaValue[]): number;
}

/** Builds a state graph from states and transitions that are added in any order. */
export class GraphBuilder {
  readonly #name: string;
  readonly variables: readonly string[];
  readonly #valueTables: readonly ValueTable[];
  readonly #states: TupleTable;
  readonly #tuple: Int32Array;
  readonly #initial: number[] = [];
  /** Indexed by state: 1 if the state is initial. */
  #isInitial = new Uint8Array(1024);
  readonly #labels: Label[] = [];
  readonly #labelIds = new Map<string, number>();
  readonly #from = new IntList();
  readonly #label = new IntList();
  readonly #to = new IntList();
  #initialGenerated = 0;

  constructor(name: string, variables: readonly string[]) {
    this.#name = name;
    this.variables = variables;
    this.#valueTables = variables.map(() => new ValueTable());
    this.#states = new TupleTable(variables.length);
    this.#tuple = new Int32Array(variables.length);
  }

  /** The number of states added so far. */
  get size(): number {
    return this.#states.size;
  }

  /** Adds a state if it is new, and returns its number. */
  state(values: readonly TlaValue[]): number {
    for (let i = 0; i < this.#tuple.length; i++) {
      try {
        this.#tuple[i] = (this.#valueTables[i] as ValueTable).add(values[i] as TlaValue);
      } catch (cause) {
        if (!(cause instanceof InputError)) throw cause;
        throw new InputError(
          cause.code,
          `in the variable ${this.variables[i]}, ${cause.message}`,
          {},
          { cause },
        );
      }
    }
    return this.#states.add(this.#tuple);
  }

  /** The values of a state. They are interned: equal values are the same object. */
  values(state: number): readonly TlaValue[] {
    return this.#valueTables.map((table, i) => table.values[this.#states.at(state, i)] as TlaValue);
  }

  /** The id of a value of the given variable, or -1 if no state has that value. */
  component(variable: number, value: TlaValue): number {
    return (this.#valueTables[variable] as ValueTable).find(value);
  }

  /** Like `component`, but looks the value up by its key (canonical text). Returns -1 for a set, because sets are not indexed by key. */
  componentOfKey(variable: number, text: string): number {
    return (this.#valueTables[variable] as ValueTable).findKey(text);
  }

  /** The number of the state with these value ids (see `component`), or -1. */
  find(components: ArrayLike<number>): number {
    return this.#states.find(components);
  }

  /** Marks a state as initial. */
  initial(state: number): void {
    this.#initialGenerated++;
    if (state >= this.#isInitial.length) {
      const larger = new Uint8Array(Math.max(state + 1, this.#isInitial.length * 2));
      larger.set(this.#isInitial);
      this.#isInitial = larger;
    }
    if (this.#isInitial[state] === 1) return;
    this.#isInitial[state] = 1;
    this.#initial.push(state);
  }

  /** Adds a label if it is new, and returns its number. */
  label(action: string, parameters: readonly TlaValue[]): number {
    const k = labelKey(action, parameters);
    const known = this.#labelIds.get(k);
    if (known !== undefined) return known;
    this.#labelIds.set(k, this.#labels.length);
    return this.#labels.push({ action, parameters, key: k }) - 1;
  }

  /** Adds a transition. A duplicate only increments `generated`. */
  step(from: number, label: number, to: number): void {
    this.#from.push(from);
    this.#label.push(label);
    this.#to.push(to);
  }

  build(): StateGraph {
    const valueTables = this.#valueTables;
    const states = this.#states;
    const tuple = new Int32Array(states.width);
    for (const table of valueTables) table.finish();
    return {
      name: this.#name,
      variables: this.variables,
      size: states.size,
      initial: this.#initial.slice(),
      labels: this.#labels,
      generated: this.#initialGenerated + this.#from.length,
      ...this.#sortedSteps(),
      values: (state) => valueTables.map((table, i) => table.values[states.at(state, i)] as TlaValue),
      find(values) {
        for (let i = 0; i < tuple.length; i++) {
          tuple[i] = (valueTables[i] as ValueTable).find(values[i] as TlaValue);
        }
        return states.find(tuple);
      },
    };
  }

  /** Sorts and deduplicates the transitions: a counting sort by source state, then a small sort within each state. */
  #sortedSteps(): Pick<StateGraph, 'offsets' | 'stepLabels' | 'targets'> {
    const count = this.#from.length;
    const starts = new Int32Array(this.size + 1);
    for (let i = 0; i < count; i++) {
      starts[this.#from.at(i) + 1] = (starts[this.#from.at(i) + 1] as number) + 1;
    }
    for (let s = 0; s < this.size; s++) starts[s + 1] = (starts[s + 1] as number) + (starts[s] as number);
    const order = new Int32Array(count);
    const next = starts.slice();
    for (let i = 0; i < count; i++) {
      const from = this.#from.at(i);
      const position = next[from] as number;
      order[position] = i;
      next[from] = position + 1;
    }

    const offsets = new Int32Array(this.size + 1);
    const stepLabels = new Int32Array(count);
    const targets = new Int32Array(count);
    let end = 0;
    for (let s = 0; s < this.size; s++) {
      const [first, last] = [starts[s] as number, starts[s + 1] as number];
      if (last - first > 1) {
        order
          .subarray(first, last)
          .sort((x, y) => this.#label.at(x) - this.#label.at(y) || this.#to.at(x) - this.#to.at(y));
      }
      const start = end;
      for (let position = first; position < last; position++) {
        const i = order[position] as number;
        const [label, to] = [this.#label.at(i), this.#to.at(i)];
        if (end > start && stepLabels[end - 1] === label && targets[end - 1] === to) continue;
        stepLabels[end] = label;
        targets[end++] = to;
      }
      offsets[s + 1] = end;
    }
    return { offsets, stepLabels: stepLabels.slice(0, end), targets: targets.slice(0, end) };
  }
}
