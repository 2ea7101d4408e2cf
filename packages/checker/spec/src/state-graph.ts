import { equalSets, key, TlaSet, type TlaValue } from '@synod/tla';
import { type Label, labelKey } from './specification-types.js';
import { IntList, TupleTable } from './tuple-table.js';

/**
 * A state graph: the reachable states of a bounded model and the labelled steps between them. States and labels
 * are numbered from 0. A step stands once, however many ways there are to take it.
 */
export interface StateGraph {
  readonly name: string;
  readonly variables: readonly string[];
  /** How many states there are. */
  readonly size: number;
  readonly initial: readonly number[];
  readonly labels: readonly Label[];
  /** The steps from state `s` are those at the indices from `offsets[s]` up to `offsets[s + 1]`. */
  readonly offsets: Int32Array;
  /** The label of each step. */
  readonly stepLabels: Int32Array;
  /** The state that each step leads to. */
  readonly targets: Int32Array;
  /** Initial states and steps, each as often as it was found. TLC counts more: it also splits on \E within guards. */
  readonly generated: number;
  /** The values of the variables in a state, in the order of the variables. */
  values(state: number): readonly TlaValue[];
  /** The number of the state with these values, or -1. */
  find(values: readonly TlaValue[]): number;
}

/** Puts a state graph together from states and steps in any order. */
export class GraphBuilder {
  readonly #name: string;
  readonly variables: readonly string[];
  readonly #components: readonly Components[];
  readonly #states: TupleTable;
  readonly #tuple: Int32Array;
  readonly #initial: number[] = [];
  /** By state, 1 for an initial one. */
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
    this.#components = variables.map(() => new Components());
    this.#states = new TupleTable(variables.length);
    this.#tuple = new Int32Array(variables.length);
  }

  /** How many states there are so far. */
  get size(): number {
    return this.#states.size;
  }

  /** The number of the state with these values; a new state gets the next number. */
  state(values: readonly TlaValue[]): number {
    for (let i = 0; i < this.#tuple.length; i++) {
      this.#tuple[i] = (this.#components[i] as Components).add(values[i] as TlaValue);
    }
    return this.#states.add(this.#tuple);
  }

  /** The values of a state: of equal ones always the same object. */
  values(state: number): readonly TlaValue[] {
    return this.#components.map((component, i) => component.values[this.#states.at(state, i)] as TlaValue);
  }

  /** The number of a value among those that a variable takes, or -1. */
  component(variable: number, value: TlaValue): number {
    return (this.#components[variable] as Components).find(value);
  }

  /** The same for a value that is given as its key; -1 also if it is a set, which is not found by its key. */
  componentOfKey(variable: number, text: string): number {
    return (this.#components[variable] as Components).findKey(text);
  }

  /** The number of the state whose variables have the values with these numbers, or -1. */
  find(components: ArrayLike<number>): number {
    return this.#states.find(components);
  }

  /** Says that a state is an initial one. */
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

  /** The number of a label. */
  label(action: string, parameters: readonly TlaValue[]): number {
    const k = labelKey(action, parameters);
    const known = this.#labelIds.get(k);
    if (known !== undefined) return known;
    this.#labelIds.set(k, this.#labels.length);
    return this.#labels.push({ action, parameters, key: k }) - 1;
  }

  /** Adds a step; adding it again counts as generated only. */
  step(from: number, label: number, to: number): void {
    this.#from.push(from);
    this.#label.push(label);
    this.#to.push(to);
  }

  build(): StateGraph {
    const components = this.#components;
    const states = this.#states;
    const tuple = new Int32Array(states.width);
    for (const component of components) component.finish();
    return {
      name: this.#name,
      variables: this.variables,
      size: states.size,
      initial: this.#initial.slice(),
      labels: this.#labels,
      generated: this.#initialGenerated + this.#from.length,
      ...this.#sortedSteps(),
      values: (state) => components.map((component, i) => component.values[states.at(state, i)] as TlaValue),
      find(values) {
        for (let i = 0; i < tuple.length; i++) {
          tuple[i] = (components[i] as Components).find(values[i] as TlaValue);
        }
        return states.find(tuple);
      },
    };
  }

  /** The steps by the state they come from, each once: a counting sort, then a small sort within each state. */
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
      const place = next[from] as number;
      order[place] = i;
      next[from] = place + 1;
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
      for (let place = first; place < last; place++) {
        const i = order[place] as number;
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

/** How many objects are remembered for a variable. */
const mostObjects = 1_000_000;

/** The distinct values that one variable takes, numbered from 0 in the order in which they are first seen. */
export class Components {
  readonly values: TlaValue[] = [];
  readonly #ids = new Map<string, number>();
  readonly #sets = new SetNumbers(this.values);
  /** The numbers of objects met before: most variables of most steps are unchanged. */
  #objects = new Map<TlaValue, number>();

  /** The number of a value, which is given one if it has none. */
  add(value: TlaValue): number {
    const met = this.#objects.get(value);
    if (met !== undefined) return met;
    const known = this.find(value);
    const id = known < 0 ? this.#append(value) : known;
    if (this.#objects.size >= mostObjects) this.#objects.clear();
    // Of sets there are too many; of what functions become, few, and the same objects again and again.
    this.#objects.set(value instanceof TlaSet ? (this.values[id] as TlaValue) : value, id);
    return id;
  }

  find(value: TlaValue): number {
    return value instanceof TlaSet ? this.#sets.find(value) : (this.#ids.get(key(value)) ?? -1);
  }

  /** The number of the value with this key, or -1. Sets are not found. */
  findKey(text: string): number {
    return this.#ids.get(text) ?? -1;
  }

  /** Lets go of what only speeds up adding. */
  finish(): void {
    this.#objects = new Map();
  }

  #append(value: TlaValue): number {
    const id = this.values.push(value) - 1;
    if (value instanceof TlaSet) this.#sets.add(value, id);
    else this.#ids.set(key(value), id);
    return id;
  }
}

/** Sets by their hash: their keys would be texts of thousands of characters. */
class SetNumbers {
  readonly #values: readonly TlaValue[];
  readonly #first = new Map<number, number>();
  /** For each value, the one before it with the same hash, or -1. */
  readonly #previous: number[] = [];

  constructor(values: readonly TlaValue[]) {
    this.#values = values;
  }

  find(value: TlaSet): number {
    let id = this.#first.get(value.hash) ?? -1;
    while (id >= 0 && !equalSets(this.#values[id] as TlaSet, value)) id = this.#previous[id] as number;
    return id;
  }

  add(value: TlaSet, id: number): void {
    this.#previous[id] = this.#first.get(value.hash) ?? -1;
    this.#first.set(value.hash, id);
  }
}
