// Explores a program's own state graph breadth first, by sending every event in every state.
import { ensureCapacity, IntList } from '@synod/spec';
import type { NativeEvent } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { ProjectedGraph } from '../compare-graphs.js';
import { eventLines } from './native-text.js';
import type { EquivalenceOptions } from './program.js';
import type { Reference } from './reference.js';
import { type Observed, ProgramError, type ProgramRunner } from './runner.js';
import { ViewIndex } from './view-index.js';

/** The variants of a state can be factorially many, so by default they get about this many calls in all. */
const variantBudget = 200_000;

/** This many calls are made twice, to detect nondeterminism. After them, only those that find a new state are. */
const repeatedCalls = 20_000;

/** A growing log exhausts memory long before the state limit, so its growth is bounded too, in words per state. */
const growthPerState = 50;

export class ProgramSearch {
  /** The program's states, in order of discovery. */
  readonly states: unknown[] = [];
  readonly index: ViewIndex;
  /** Whether a variant of a state was left unexplored. */
  skippedVariants = false;
  /** The number of states with different contents. */
  distinct = 0;
  /** The error with which the program ended the search. An earlier difference may be its cause. */
  failure: InputError | undefined;

  readonly #reference: Reference;
  readonly #runner: ProgramRunner;
  readonly #limit: number;
  readonly #variantsPerState: number;
  #variantsLeft: number;
  #calls = 0;
  #growth = 0;
  /** The size of the first state with each view. */
  readonly #firstSizes: Float64Array;
  readonly #byExact = new DenseMap();
  /** The first state with each content, and by that state, the number of its variants if it has several. */
  readonly #byContent = new DenseMap();
  readonly #variants = new DenseMap();
  readonly #initial: number[] = [];
  /** The states that are not expanded yet, as they were read. */
  readonly #frontier = new Map<number, Observed>();
  // By state.
  readonly #views = new IntList();
  readonly #parents = new IntList();
  readonly #parentEvents = new IntList();
  readonly #offsets = new IntList();
  // By transition.
  readonly #stepLabels = new IntList();
  readonly #targets = new IntList();

  constructor(reference: Reference, runner: ProgramRunner, { limit, variants }: EquivalenceOptions) {
    const { size } = reference.graph;
    this.#reference = reference;
    this.#runner = runner;
    this.index = new ViewIndex(reference, runner.interner);
    this.#limit = limit ?? 100_000 + 10 * size;
    this.#variantsLeft =
      variants === undefined ? variantBudget / Math.max(10, reference.events.length) : Infinity;
    // A few states have most of the variants, so each may use several times its share, but not the whole budget.
    this.#variantsPerState = variants ?? 1 + Math.ceil((8 * this.#variantsLeft) / size);
    this.#firstSizes = new Float64Array(size);
  }

  /**
   * Explores until the end, the limit, a `failure`, or the first state that the model lacks.
   *
   * @throws InputError if the program is not pure, or has a state that cannot be read
   */
  run(): ProjectedGraph {
    try {
      for (const observed of this.#runner.initialStates())
        if (!this.index.isExcluded(undefined, observed.view)) this.#initial.push(this.#add(observed, -1, -1));
    } catch (error) {
      throw located(error, []);
    }
    let expanded = 0;
    while (expanded < this.states.length && !this.index.hasUnknown) {
      if (this.states.length > this.#limit || this.#growth > this.#limit * growthPerState) break;
      try {
        this.#expand(expanded);
      } catch (error) {
        if (!(error instanceof InputError) || error.code !== 'program-failed') throw error;
        this.failure = error;
        break;
      }
      expanded++;
    }
    return this.#projection(expanded);
  }

  /** The initial state and the events of a shortest path to a state. */
  pathTo(state: number): { readonly initial: number; readonly events: readonly NativeEvent[] } {
    const events: NativeEvent[] = [];
    let initial = state;
    for (; this.#parents.at(initial) >= 0; initial = this.#parents.at(initial))
      events.push(this.#reference.events[this.#parentEvents.at(initial)] as NativeEvent);
    return { initial, events: events.toReversed() };
  }

  /** Repeats a step that is about to be reported, because a random result would not be reproducible. */
  assertRepeatable(state: number, event: NativeEvent): void {
    try {
      this.#runner.enter(this.#runner.observe(this.states[state]));
      const successors = this.#runner.step(event);
      for (let i = 0; i < 50; i++) this.#runner.assertRepeatable(event, successors);
    } catch (error) {
      throw located(error, [...this.pathTo(state).events, event]);
    }
  }

  #expand(from: number): void {
    const { events } = this.#reference;
    this.#offsets.push(this.#targets.length);
    const current = this.#frontier.get(from) as Observed;
    this.#frontier.delete(from);
    let event: NativeEvent | undefined;
    try {
      this.#runner.enter(current);
      for (let label = 0; label < events.length; label++) {
        event = events[label] as NativeEvent;
        const known = this.states.length;
        const successors = this.#runner.step(event);
        // Most events are disabled, and a step that changes nothing need not be stored to be compared.
        if (successors.length !== 1 || successors[0]?.exact !== current.exact)
          this.#addSteps(from, label, successors);
        if (this.#calls++ < repeatedCalls || this.states.length > known)
          this.#runner.assertRepeatable(event, successors);
      }
    } catch (error) {
      throw located(error, [...this.pathTo(from).events, ...(event === undefined ? [] : [event])]);
    }
  }

  #addSteps(from: number, label: number, successors: readonly Observed[]): void {
    for (const observed of successors) {
      if (this.index.isExcluded({ from: this.#views.at(from), label }, observed.view)) continue;
      this.#stepLabels.push(label);
      this.#targets.push(this.#add(observed, from, label));
    }
  }

  #add(observed: Observed, parent: number, label: number): number {
    const { state, content, exact, root } = observed;
    const known = this.#byExact.get(exact);
    if (known !== undefined) return known;
    const id = this.states.length;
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
    const viewId = similar === undefined ? this.index.find(observed) : this.#views.at(similar);
    this.states.push(state);
    this.#byExact.set(exact, id);
    this.#frontier.set(id, observed);
    this.#views.push(viewId);
    this.#parents.push(parent);
    this.#parentEvents.push(label);
    const size = root?.size ?? 1;
    this.#growth += size - (this.#firstSizes[viewId] ||= size);
    return id;
  }

  #projection(expanded: number): ProjectedGraph {
    const { labels } = this.#reference;
    const size = this.states.length;
    const views = this.#views.toArray();
    const offsets = new Int32Array(size + 1).fill(this.#targets.length);
    offsets.set(this.#offsets.toArray());
    const graph = {
      size,
      initial: this.#initial,
      labels,
      offsets,
      stepLabels: this.#stepLabels.toArray(),
      targets: this.#targets.toArray(),
    };
    return { graph, expanded, views };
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

function located(error: unknown, events: readonly NativeEvent[]): unknown {
  if (!(error instanceof ProgramError)) return error;
  const message = [error.message, ...eventLines(events)].join('\n');
  return new InputError(error.code, message, {}, error.cause === undefined ? {} : { cause: error.cause });
}
