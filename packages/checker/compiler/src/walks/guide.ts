/** A walk restarts at the rarest of this many values. */
const draws = 32;
/** A variable with more values, such as a bag of messages, no longer guides: nearly all of them are rare. */
const maxValues = 4096;

/** The last state of a behaviour. Behaviours share their prefixes. */
interface Trail {
  readonly state: Int32Array;
  readonly previous: Trail | undefined;
  readonly length: number;
  /** The values and the saved trails that refer to this one. It is saved while there is any. */
  references: number;
}

interface Value {
  visits: number;
  /** The shortest known behaviour that ends with this value. */
  trail: Trail;
}

interface Variable {
  readonly index: number;
  readonly values: Value[];
  byWord: Map<number, Value>;
}

/** Counts how often each variable takes each value, and remembers a way there. A variable is one word of a state. */
export class Guide {
  readonly #saved = new Set<Trail>();
  #variables: readonly Variable[];
  #current: Trail | undefined;

  constructor(width: number) {
    this.#variables = Array.from({ length: width }, (_, index) => ({ index, values: [], byWord: new Map() }));
  }

  get size(): number {
    return this.#saved.size;
  }

  get states(): readonly Int32Array[] {
    return Array.from(this.#saved, ({ state }) => state);
  }

  /** Must follow a translation of the states to another engine. */
  reindex(): void {
    for (const variable of this.#variables) {
      const { index, values } = variable;
      variable.byWord = new Map(values.map((value) => [value.trail.state[index] as number, value]));
    }
  }

  /** Records the next state of the current walk, or with `length` 1, the start of a new one. */
  visit(state: Int32Array, length: number): void {
    const previous = length === 1 ? undefined : this.#current;
    const trail = { state, previous, length, references: 0 };
    this.#current = trail;
    if (previous === undefined) return;
    for (const variable of this.#variables)
      if (state[variable.index] !== previous.state[variable.index]) this.#count(variable, trail);
  }

  /** Makes a behaviour that ends with a rare value the current walk. Empty if none is known. */
  restart(random: () => number): Int32Array[] {
    const variables = this.#variables.filter(({ values }) => values.length > 0);
    if (variables.length === 0) return [];
    const any = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)] as Item;
    let rarest = any(any(variables).values);
    for (let i = 1; i < draws; i++) {
      const value = any(any(variables).values);
      if (value.visits < rarest.visits) rarest = value;
    }
    rarest.visits++;
    this.#current = rarest.trail;
    const states: Int32Array[] = [];
    for (let at: Trail | undefined = rarest.trail; at; at = at.previous) states.push(at.state);
    return states.toReversed();
  }

  #count(variable: Variable, trail: Trail): void {
    const { index, values, byWord } = variable;
    const word = trail.state[index] as number;
    const known = byWord.get(word);
    if (known !== undefined) {
      known.visits++;
      if (trail.length >= known.trail.length) return;
      this.#retain(trail);
      this.#release(known.trail);
      known.trail = trail;
    } else if (values.length < maxValues) {
      const value = { visits: 1, trail };
      this.#retain(trail);
      values.push(value);
      byWord.set(word, value);
    } else {
      for (const value of values) this.#release(value.trail);
      this.#variables = this.#variables.filter((other) => other !== variable);
    }
  }

  #retain(trail: Trail | undefined): void {
    for (let at = trail; at && ++at.references === 1; at = at.previous) this.#saved.add(at);
  }

  #release(trail: Trail | undefined): void {
    for (let at = trail; at && --at.references === 0; at = at.previous) this.#saved.delete(at);
  }
}
