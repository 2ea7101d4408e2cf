// A mixture takes its parts from several reachable states. It keeps their types, but not the relations between them.
import { randomNumbers } from '@synod/spec';
import { unknownSpan } from '../values/errors.js';
import { internFunction } from '../values/intern-table.js';
import { setOf } from '../values/primitives.js';
import {
  type ConcreteValue,
  type InternedValue,
  isEnumerated,
  isFunction,
  isModelValue,
  isString,
  isTuple,
} from '../values/types.js';

type State = readonly ConcreteValue[];

const kindOf = (value: ConcreteValue | undefined): number | string =>
  typeof value === 'object' ? value.kind : typeof value;

/** Draws the same sequence of mixtures in every run. */
export class Mixer {
  /** The number of values visited, which measures work without a clock. */
  cost = 0;
  readonly #random = randomNumbers(1);
  /** How often a part comes from the second value. A low rate keeps a rare premise true. */
  #rate = 0;
  /** The strings to try in the variable that is being mixed. */
  #strings: State = [];

  /**
   * @param strings for each variable, values that are too rare to count on in the states
   * @throws EvaluationError if a set would get elements that cannot be compared
   */
  next(states: readonly (() => State)[], strings: readonly State[]): State {
    this.#rate = this.#pick([0.15, 0.5]);
    // Many invariants are about the end of a behaviour, with which the sample starts.
    let state = this.#pick(this.#random() < 0.2 ? states.slice(0, 3) : states)();
    for (let rounds = this.#pick([1, 2, 4]); rounds > 0; rounds--) {
      const other = this.#pick(states)();
      state = state.map((value, index) => {
        this.#strings = strings[index] ?? [];
        return this.#mix(value, other[index] ?? value);
      });
    }
    return state;
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.#random() * items.length)] as Item;
  }

  #mix(a: ConcreteValue, b: ConcreteValue): ConcreteValue {
    this.cost++;
    if (isFunction(a) && isFunction(b)) {
      const isAligned = a.shape === b.shape || (isTuple(a) && isTuple(b) && this.#random() < 0.5);
      if (isAligned) return this.#mixFunctions(a, b);
    }
    if (this.#random() >= this.#rate) return a;
    if (typeof a === 'boolean') return !a;
    if (isString(a) && this.#strings.length > 0 && this.#random() < 0.3) return this.#pick(this.#strings);
    return isEnumerated(a) && isEnumerated(b) && this.#random() < 0.75 ? this.#mixSets(a, b) : b;
  }

  #mixFunctions({ shape, items }: InternedValue, { items: others }: InternedValue): ConcreteValue {
    const isUniform = shape.kind !== 'record' && items.every((item) => kindOf(item) === kindOf(items[0]));
    // A premise about all processes is seldom true by chance.
    if (isUniform && this.#random() < 0.1) {
      const item = this.#pick(items);
      return internFunction(
        shape,
        items.map(() => item),
      );
    }
    // With SYMMETRY, the stored states may always give a role to the same process.
    const permutes = isModelValue(shape.domain[0]) && this.#random() < 0.3;
    const mixed = items.map((item, i) =>
      this.#mix(item, permutes ? this.#pick(others) : (others[i] ?? item)),
    );
    return internFunction(shape, mixed);
  }

  #mixSets(a: InternedValue, b: InternedValue): ConcreteValue {
    const union = [...new Set([...a.items, ...b.items])];
    this.cost += union.length;
    const share = this.#pick([0.6, 1]);
    const kept = union.filter(() => this.#random() < share);
    const crossed = union.length === 0 ? [] : [this.#mix(this.#pick(union), this.#pick(union))];
    return setOf([...kept, ...crossed], unknownSpan);
  }
}
