import { attempt, charge } from '../values/budget.js';
import { keyOf } from '../values/canonical.js';
import { changes, contains, same } from '../values/compare.js';
import { entry, newTable, put } from '../values/tables.js';
import { elements, type Operand, type SetValue, type Value } from '../values/values.js';
import type { Version } from '../values/versions.js';
import { type Instance, Watch } from './watches.js';

/** The watches are renewed after this many evaluations for each element, plus `minWear`. */
const wearPerElement = 6;
const minWear = 1000;

/** What a view keeps: the elements whose instance is true, the value of each instance, or the set of those values. */
export type Output = 'selection' | 'function' | 'image';

/**
 * The results of a loop's body for every element of a set. They are those for `#set` and the values in `#inputs`, and every
 * instance was evaluated without an error. A view thus belongs to no state, and nothing needs undoing when a step is dropped.
 * One whose update gives up must be discarded.
 */
export class LoopView {
  readonly #body: (element: Value, instance: Instance) => Value;
  readonly #output: Output;
  #set: SetValue | undefined;
  #inputs: (Watch | undefined)[] = [];
  /** By element. A selection omits the false ones. */
  #results = newTable([]);
  /** For an image: the number of elements with each result. */
  #counts = newTable([]);
  /** The evaluations since the watches were new. Each leaves records that may never be taken. */
  #wear = Infinity;

  constructor(body: (element: Value, instance: Instance) => Value, output: Output) {
    this.#body = body;
    this.#output = output;
  }

  /** Returns the function, or a table whose domain is the selection or the image. */
  update(set: SetValue, inputs: readonly (Operand | undefined)[]): Version<Value> {
    const affected =
      this.#wear < wearPerElement * set.size + minWear ? attempt(() => this.#affected(inputs)) : undefined;
    const changed = changes(this.#set ?? set, set);
    this.#set = set;
    if (affected === undefined) {
      this.#inputs = inputs.map((value) => (value === undefined ? undefined : new Watch(value)));
      this.#wear = 0;
    }
    for (const { argument, after } of changed)
      this.#record(argument, after === undefined ? undefined : this.#evaluate(argument), after !== undefined);
    for (const element of affected === undefined ? elements(set) : distinctIn(set, affected))
      this.#record(element, this.#evaluate(element), false);
    return this.#output === 'image' ? this.#counts : this.#results;
  }

  #evaluate(element: Value): Value | undefined {
    const result = this.#body(element, { element, inputs: this.#inputs });
    this.#wear += 1;
    if (this.#output !== 'selection') return result;
    return result === true ? element : undefined;
  }

  #affected(inputs: readonly (Operand | undefined)[]): Value[] {
    const stale: Value[] = [];
    for (let i = 0; i < inputs.length; i++) {
      const value = inputs[i];
      if (value !== undefined) (this.#inputs[i] ??= new Watch(value)).update(value, stale);
      else {
        this.#inputs[i]?.clear(stale);
        this.#inputs[i] = undefined;
      }
    }
    return stale;
  }

  #record(element: Value, result: Value | undefined, isNew: boolean): void {
    const old = isNew || this.#results.size === 0 ? undefined : entry(this.#results, element);
    if (old === undefined || result === undefined ? old === result : same(old, result)) return;
    this.#results = put(this.#results, element, result);
    if (this.#output !== 'image') return;
    if (old !== undefined) this.#count(old, -1);
    if (result !== undefined) this.#count(result, 1);
  }

  #count(result: Value, increment: number): void {
    const count = ((entry(this.#counts, result) ?? 0) as number) + increment;
    this.#counts = put(this.#counts, result, count === 0 ? undefined : count);
  }
}

/** Repetitions are free, because an earlier evaluation has paid for each of its reads. */
function distinctIn(set: SetValue, values: readonly Value[]): readonly Value[] {
  const unique =
    values.length < 2 ? values : [...new Map(values.map((value) => [keyOf(value), value])).values()];
  charge(unique.length);
  return unique.filter((value) => contains(set, value));
}
