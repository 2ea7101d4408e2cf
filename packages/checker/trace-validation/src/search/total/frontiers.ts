import { limitError } from '@synod/state-space/core/internal';
import type { Matcher } from '../matcher.js';
import { defaultMaxFrontier, type SearchOptions } from '../search.js';

/** The ID of the frontier before any event. */
export const initialFrontier = 0;

/** Stands for the empty frontier: no behaviour matches the events. */
export const noFrontier = -1;

/** Larger frontiers are not deduplicated. */
const maxInternedSize = 10_000;

/**
 * Numbers the frontiers (the sets of possible states) that totally ordered events lead to, and memoizes the transitions
 * between them. The same frontiers recur often, within a run and across the runs of a partitioned log.
 */
export class Frontiers {
  /** The number of states that hidden steps have reached. */
  hiddenStates = 0;
  readonly #matcher: Matcher;
  readonly #maxSize: number;
  readonly #states: (readonly number[])[];
  readonly #ids: Map<string, number>;
  /** For each event kind, the successor of each frontier. */
  readonly #next: Map<number, number>[] = [];

  constructor(matcher: Matcher, starts: readonly number[], { maxFrontier }: SearchOptions) {
    this.#matcher = matcher;
    this.#maxSize = maxFrontier ?? defaultMaxFrontier;
    this.#states = [starts];
    this.#ids = new Map([[starts.join(), initialFrontier]]);
  }

  states(frontier: number): readonly number[] {
    return this.#states[frontier] as readonly number[];
  }

  /** The frontier after an event, if it has been computed. */
  cached(frontier: number, kind: number): number | undefined {
    return this.#next[kind]?.get(frontier);
  }

  /**
   * Computes the frontier after an event.
   *
   * @returns undefined if hidden steps reach more than `maxHiddenStates` states
   * @throws InputError `limit`, without a location
   */
  compute(frontier: number, kind: number, maxHiddenStates: number): number | undefined {
    const reached = this.after(this.states(frontier), kind, maxHiddenStates);
    if (reached === undefined) return undefined;
    const next = reached.length === 0 ? noFrontier : this.intern(reached);
    (this.#next[kind] ??= new Map<number, number>()).set(frontier, next);
    return next;
  }

  /** Like `compute`, but stores nothing, for events that do not repeat. */
  after(states: readonly number[], kind: number, maxHiddenStates: number): readonly number[] | undefined {
    const reached = this.#successors(states, kind, maxHiddenStates);
    if (reached === undefined || reached.length <= this.#maxSize) return reached;
    const message = `more than ${this.#maxSize} states match the trace after this event. Increase --max-frontier, or log more actions or state.`;
    throw limitError(message, undefined);
  }

  #successors(
    states: readonly number[],
    kind: number,
    maxHiddenStates: number,
  ): readonly number[] | undefined {
    if (this.#matcher.hides) {
      const result = this.#matcher.afterAny(kind, states, maxHiddenStates);
      this.hiddenStates += result?.looked ?? 0;
      return result && [...result.after];
    }
    // The frontier's own transition is memoized, so that of its only state need not be.
    if (states.length === 1) return [...this.#matcher.directly(kind, states[0] as number)];
    const reached = new Set<number>();
    for (const state of states) {
      for (const next of this.#matcher.after(kind, state)) reached.add(next);
      if (reached.size > this.#maxSize) break;
    }
    return [...reached];
  }

  intern(states: readonly number[]): number {
    const text = states.join();
    const cached = this.#ids.get(text);
    if (cached !== undefined) return cached;
    // Large frontiers rarely repeat, and their keys would take more memory than the frontiers themselves.
    if (states.length <= maxInternedSize) this.#ids.set(text, this.#states.length);
    return this.#states.push(states) - 1;
  }
}
