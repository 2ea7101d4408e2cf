import { canonical, type Model } from '../history-model.js';

/** An operation as the search sees it. Equal operations have the same number. */
export interface Kind {
  readonly f: string;
  readonly args: unknown;
  /** Undefined if nobody knows the outcome. */
  readonly answer: unknown;
  readonly reads: boolean;
}

/** The states of a model, each kept once and known by its place in a list, with the steps that were tried between them. */
export class States {
  readonly #model: Model;
  readonly #states: unknown[] = [];
  readonly #places = new Map<string, number>();
  readonly #kinds: Kind[] = [];
  readonly #kindPlaces = new Map<string, number>();
  readonly #steps: Map<number, number>[] = [];
  #characters = 0;
  readonly #outcomes = new Map<string, readonly number[]>();

  constructor(model: Model) {
    this.#model = model;
  }

  /** All states that were met. */
  get all(): readonly unknown[] {
    return this.#states;
  }

  /** The number of an operation. */
  kind(f: string, args: unknown, answer: unknown): number {
    const text = `${f} ${canonical(args)} ${answer === undefined ? '' : canonical(answer)}`;
    const known = this.#kindPlaces.get(text);
    if (known !== undefined) return known;
    const place = this.#kinds.length;
    this.#kinds.push({ f, args, answer, reads: this.#model.reads?.(f, args, answer) ?? false });
    this.#kindPlaces.set(text, place);
    return place;
  }

  reads(kind: number): boolean {
    return (this.#kinds[kind] as Kind).reads;
  }

  /** The state after an operation; -1 if it is not possible. */
  step(state: number, kind: number): number {
    const steps = this.#steps[state] as Map<number, number>;
    const known = steps.get(kind);
    if (known !== undefined) return known;
    const { f, args, answer } = this.#kinds[kind] as Kind;
    const next = this.#model.step(this.#states[state], f, args, answer);
    const place = next === undefined ? -1 : this.find(next);
    steps.set(kind, place);
    return place;
  }

  /** The other states to which an operation can lead, if it takes effect. There can be many if nobody knows its answer. */
  outcomes(state: number, kind: number): readonly number[] {
    const place = `${state} ${kind}`;
    let found = this.#outcomes.get(place);
    if (found === undefined) {
      const { f, args, answer } = this.#kinds[kind] as Kind;
      const next = answer === undefined ? this.#model.outcomes?.(this.#states[state], f, args) : undefined;
      found = (next?.map((one) => this.find(one)) ?? [this.step(state, kind)]).filter(
        (one) => one >= 0 && one !== state,
      );
      this.#outcomes.set(place, found);
    }
    return found;
  }

  /** How much memory the states need: in configurations, which take as much as some hundred characters of a state. */
  get weight(): number {
    return this.#characters / 100;
  }

  /** The place of a state. */
  find(state: unknown): number {
    const text = this.#model.key?.(state) ?? canonical(state);
    const known = this.#places.get(text);
    if (known !== undefined) return known;
    const place = this.#states.length;
    this.#states.push(state);
    this.#steps.push(new Map());
    this.#places.set(text, place);
    this.#characters += text.length;
    return place;
  }
}

/**
 * Collections of small numbers, in which a number can stand more than once. Each is kept once and known by its place in a
 * list: so two of them are compared in no time, and what was added once is found again.
 */
export class Bags {
  /** The collection without a member. */
  readonly empty: number = 0;
  readonly #members: (readonly number[])[] = [[]];
  readonly #places = new Map<string, number>([['', 0]]);
  readonly #more = new Map<number, number>();
  readonly #width: number;

  /** @param width more than any member */
  constructor(width: number) {
    this.#width = width;
  }

  members(bag: number): readonly number[] {
    return this.#members[bag] as readonly number[];
  }

  size(bag: number): number {
    return this.members(bag).length;
  }

  has(bag: number, member: number): boolean {
    return this.members(bag).includes(member);
  }

  count(bag: number, member: number): number {
    let count = 0;
    for (const one of this.members(bag)) if (one === member) count++;
    return count;
  }

  with(bag: number, member: number): number {
    const step = bag * this.#width + member;
    const known = this.#more.get(step);
    if (known !== undefined) return known;
    const next = this.#find([...this.members(bag), member].sort((one, other) => one - other));
    this.#more.set(step, next);
    return next;
  }

  without(bag: number, member: number): number {
    return this.#find(this.members(bag).filter((one) => one !== member));
  }

  /** Whether the other collection has all members of this one, each as often. */
  isWithin(bag: number, other: number): boolean {
    if (bag === other || bag === this.empty) return true;
    const larger = this.members(other);
    let at = 0;
    for (const member of this.members(bag)) {
      while (at < larger.length && (larger[at] as number) < member) at++;
      if (larger[at] !== member) return false;
      at++;
    }
    return true;
  }

  #find(members: readonly number[]): number {
    const text = members.join();
    const known = this.#places.get(text);
    if (known !== undefined) return known;
    const place = this.#members.length;
    this.#members.push(members);
    this.#places.set(text, place);
    return place;
  }
}
