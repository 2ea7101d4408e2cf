// The states that a breadth-first search of a program has found. How a state is reached and expanded is up to the caller.
import { ensureCapacity, IntList } from '@synod/spec/internal';
import type { Identity } from './state-interner.js';

/** The variants of a state can be factorially many, so by default they get about this many calls in all. */
const variantBudget = 200_000;

/** A growing log exhausts memory long before the state limit, so its growth is bounded too, in words per state. */
const growthPerState = 50;

export interface ProgramStatesOptions<State> {
  /** The numbers of states and events of the model. The default limits depend on them. */
  readonly modelStates: number;
  readonly events: number;
  /** The maximum number of states. Default: 100,000 plus ten for each state of the model. */
  readonly limit?: number | undefined;
  /** How many variants of each state to explore. Default: as many as the budget allows. */
  readonly variants?: number | undefined;
  /** Returns the ID of a state's view in the model. It is called once for each content, which must determine it. */
  readonly viewOf: (state: State) => number;
}

/** States are numbered in order of discovery, and expanded in that order. */
export class ProgramStates<State extends Identity> {
  /** The number of states with different contents. */
  distinct: number = 0;
  /** Whether a variant of a state was left unexplored. */
  skippedVariants: boolean = false;

  readonly #viewOf: (state: State) => number;
  readonly #limit: number;
  readonly #variantsPerState: number;
  #variantsLeft: number;
  #growth = 0;
  /** The size of the first state with each view. */
  readonly #firstSizes = new Map<number, number>();
  readonly #byExact = new DenseMap();
  /** The first state with each content, and by that state, the number of its variants if it has several. */
  readonly #byContent = new DenseMap();
  readonly #variants = new DenseMap();
  /** The states that are not expanded yet, as they were read. */
  readonly #frontier = new Map<number, State>();
  // By state.
  readonly #views = new IntList();
  readonly #parents = new IntList();
  readonly #parentLabels = new IntList();

  constructor({ modelStates, events, limit, variants, viewOf }: ProgramStatesOptions<State>) {
    this.#viewOf = viewOf;
    this.#limit = limit ?? 100_000 + 10 * modelStates;
    this.#variantsLeft = variants === undefined ? variantBudget / Math.max(10, events) : Infinity;
    // A few states have most of the variants, so each may use several times its share, but not the whole budget.
    this.#variantsPerState = variants ?? 1 + Math.ceil((8 * this.#variantsLeft) / modelStates);
  }

  get size(): number {
    return this.#views.length;
  }

  /**
   * Returns the ID of a state, and queues the state if it is new. A skipped variant gets the ID of the first one.
   *
   * @param parent the state whose step with `label` leads to it. Both are omitted for an initial state
   */
  add(state: State, parent: number = -1, label: number = -1): number {
    const { content, exact, root } = state;
    const known = this.#byExact.get(exact);
    if (known !== undefined) return known;
    const id = this.size;
    const similar = this.#byContent.get(content);
    const variants = similar === undefined ? 0 : (this.#variants.get(similar) ?? 1);
    if (similar === undefined) {
      this.#byContent.set(content, id);
      this.distinct++;
    } else if (variants < this.#variantsPerState && this.#variantsLeft > 0) {
      this.#variants.set(similar, variants + 1);
      this.#variantsLeft--;
    } else {
      this.skippedVariants = true;
      return similar;
    }
    const view = similar === undefined ? this.#viewOf(state) : this.#views.at(similar);
    this.#byExact.set(exact, id);
    this.#frontier.set(id, state);
    this.#views.push(view);
    this.#parents.push(parent);
    this.#parentLabels.push(label);
    const size = root?.size ?? 1;
    this.#growth += size - this.#firstSizes.getOrInsertComputed(view, () => size);
    return id;
  }

  /** Takes the next state to expand. Undefined at the end, and at a limit, where fewer than `size` have been taken. */
  dequeue(): { readonly id: number; readonly state: State } | undefined {
    if (this.size > this.#limit || this.#growth > this.#limit * growthPerState) return undefined;
    const id = this.size - this.#frontier.size;
    const state = this.#frontier.get(id);
    this.#frontier.delete(id);
    return state && { id, state };
  }

  viewAt(state: number): number {
    return this.#views.at(state);
  }

  /** The ID of the view, by state. */
  views(): Int32Array {
    return this.#views.toArray();
  }

  /** The initial state and the labels of a shortest path to a state. */
  pathTo(state: number): { readonly initial: number; readonly labels: readonly number[] } {
    const labels: number[] = [];
    let initial = state;
    for (; this.#parents.at(initial) >= 0; initial = this.#parents.at(initial))
      labels.push(this.#parentLabels.at(initial));
    return { initial, labels: labels.toReversed() };
  }
}

/** A map between small natural numbers. It is looked up for every transition, where a Map is several times slower. */
class DenseMap {
  #values: Int32Array = new Int32Array(1024);

  get(key: number): number | undefined {
    const stored = this.#values[key] ?? 0;
    return stored === 0 ? undefined : stored - 1;
  }

  set(key: number, value: number): void {
    this.#values = ensureCapacity(this.#values, key + 1);
    this.#values[key] = value + 1;
  }
}
