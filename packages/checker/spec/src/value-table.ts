import { equalSets, key, TlaSet, type TlaValue } from '@synod/tla';

/** Capacity of each variable's identity cache. */
const maxCachedObjects = 1_000_000;

/** Interns the values of one variable, and numbers them from 0 in insertion order. */
export class ValueTable {
  readonly values: TlaValue[] = [];
  readonly #ids = new Map<string, number>();
  readonly #sets = new SetIndex(this.values);
  /** Caches ids by object identity, because most steps leave most variables unchanged. */
  #identityCache = new Map<TlaValue, number>();

  /** Adds a value if it is new, and returns its id. */
  add(value: TlaValue): number {
    const cached = this.#identityCache.get(value);
    if (cached !== undefined) return cached;
    const known = this.find(value);
    const id = known < 0 ? this.#append(value) : known;
    if (this.#identityCache.size >= maxCachedObjects) this.#identityCache.clear();
    // For a set, cache only the interned object, because too many equal copies are created. Other values, such as
    // functions updated with EXCEPT, have few copies, and the same objects recur.
    this.#identityCache.set(value instanceof TlaSet ? (this.values[id] as TlaValue) : value, id);
    return id;
  }

  find(value: TlaValue): number {
    return value instanceof TlaSet ? this.#sets.find(value) : (this.#ids.get(key(value)) ?? -1);
  }

  /** The id of the value with this canonical text (see `key`), or -1. Does not find sets. */
  findKey(text: string): number {
    return this.#ids.get(text) ?? -1;
  }

  /** Releases the identity cache, which only speeds up `add`. */
  finish(): void {
    this.#identityCache = new Map();
  }

  #append(value: TlaValue): number {
    const id = this.values.push(value) - 1;
    if (value instanceof TlaSet) this.#sets.add(value, id);
    else this.#ids.set(key(value), id);
    return id;
  }
}

/** Indexes sets by hash, because their keys can be thousands of characters long. */
class SetIndex {
  readonly #values: readonly TlaValue[];
  readonly #first = new Map<number, number>();
  /** Collision chains: for each id, the previous id with the same hash, or -1. */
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
