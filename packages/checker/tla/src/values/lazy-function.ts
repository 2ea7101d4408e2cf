import { elementOf, show } from './lazy-set.js';
import { lazy } from './memo.js';
import { fail } from './scalars.js';
import { key, TlaFunction, type TlaSet, type TlaValue } from './value.js';

/** A function that computes each value when it is first needed, so its domain may be infinite. */
export class LazyFunction<K extends TlaValue = TlaValue, V extends TlaValue = TlaValue> extends TlaFunction<
  K,
  V
> {
  readonly #domain: TlaSet<K>;
  readonly #compute: (argument: K, f: TlaFunction<K, V>) => V;
  readonly #known = new Map<string, V>();

  static {
    // As for a lazy set.
    LazyFunction.prototype.constructor = TlaFunction;
  }

  constructor(domain: TlaSet<K>, compute: (argument: K, f: TlaFunction<K, V>) => V) {
    super([], []);
    this.#domain = domain;
    this.#compute = compute;
    Object.defineProperties(this, {
      domain: { get: () => domain.elements },
      values: { get: lazy(() => domain.elements.map((argument) => this.at(argument))) },
    });
  }

  get domainSet(): TlaSet<K> {
    return this.#domain;
  }

  at(argument: TlaValue): V {
    const text = key(argument);
    // A callback of `getOrInsertComputed` would take two more stack frames for each level of recursion.
    let value = this.#known.get(text);
    if (value !== undefined) return value;
    if (!this.#domain.has(argument))
      fail(`${text} is outside the domain of a function on ${show(this.#domain)}`);
    value = this.#compute(elementOf(this.#domain, argument), this);
    this.#known.set(text, value);
    return value;
  }
}
