import { IntList } from '@synod/spec/internal';
import type { TraceEvent } from '../../trace.js';
import type { Matcher } from '../matcher.js';
import {
  defaultStrategyThreshold,
  type SearchOptions,
  timeoutError,
  type Walk,
  withLimitLocation,
} from '../search.js';
import { BestFirstSearch } from './best-first.js';
import { Frontiers, initialFrontier, noFrontier } from './frontiers.js';

/**
 * Matches a totally ordered trace event by event, tracking the set of possible states (the frontier). Earlier frontiers
 * are stored so that a behaviour can be reconstructed. If hidden steps (steps that the trace does not record) reach too
 * many states, the search switches to best-first order.
 */
export class TotalOrderSearch {
  readonly #matcher: Matcher;
  readonly #options: SearchOptions;
  readonly #frontiers: Frontiers;
  /** The frontier ID at each position in the trace. */
  readonly #frontierIdByPosition = new IntList();
  /** The kind of each matched event. Events that place the same conditions on a step share a kind. */
  readonly #kinds = new IntList();
  #current = initialFrontier;
  #visited: number;
  #bestFirst: BestFirstSearch | undefined;

  constructor(matcher: Matcher, starts: readonly number[], options: SearchOptions = {}) {
    this.#matcher = matcher;
    this.#options = options;
    this.#frontiers = new Frontiers(matcher, starts, options);
    this.#frontierIdByPosition.push(initialFrontier);
    this.#visited = starts.length;
  }

  /** The number of events matched. */
  get matched(): number {
    return this.#frontierIdByPosition.length - 1 + (this.#bestFirst?.matched ?? 0);
  }

  /** The possible states after the matched events, before any hidden step. */
  get states(): readonly number[] {
    return this.#bestFirst?.states ?? this.#frontiers.states(this.#current);
  }

  /** The number of (position, state) pairs visited. */
  get visited(): number {
    return this.#visited + (this.#bestFirst?.visited ?? 0);
  }

  /**
   * Returns the states of one matching behaviour, one after each event.
   *
   * @param maxSteps limits the result to the last `maxSteps` steps
   * @param end its last state, which must be one of `states`
   */
  walk(maxSteps: number = this.matched, end?: number): Walk | undefined {
    const tail = this.#bestFirst?.walk(end);
    const states = (tail ?? []).slice(1).toReversed();
    let [state] = tail ?? (end === undefined ? this.states : [end]);
    for (
      let position = this.#frontierIdByPosition.length - 1;
      position > Math.max(0, this.matched - maxSteps);
      position--
    ) {
      if (state === undefined) return undefined;
      states.push(state);
      const target = state;
      const kind = this.#kinds.at(position - 1);
      const before = this.#frontiers.states(this.#frontierIdByPosition.at(position - 1));
      state = before.find((from) => this.#matcher.after(kind, from).includes(target));
    }
    if (state === undefined) return undefined;
    const steps = states.toReversed().map((reached) => ({ process: 0, state: reached }));
    const earlier = Math.max(0, steps.length - maxSteps);
    return { start: steps[earlier - 1]?.state ?? state, steps: steps.slice(earlier) };
  }

  /**
   * Matches one more event. Returns false if no behaviour matches it.
   *
   * @throws InputError `limit` if a limit is reached
   */
  push(kind: number, event: Pick<TraceEvent, 'place'>): boolean {
    if (this.#bestFirst !== undefined) return this.#pushBestFirst(this.#bestFirst, kind, event);
    const cached = this.#frontiers.cached(this.#current, kind);
    // The matcher checks the deadline while it takes hidden steps.
    if (
      (cached === undefined && !this.#matcher.hides) ||
      this.matched % deadlineCheckInterval === deadlineCheckInterval - 1
    )
      this.#checkTime(event);
    const next = cached ?? this.#computeNextFrontier(kind, event);
    if (next === undefined) {
      this.#bestFirst = new BestFirstSearch(this.#matcher, this.states, this.#options);
      return this.#pushBestFirst(this.#bestFirst, kind, event);
    }
    if (next === noFrontier) return false;
    this.#current = next;
    this.#frontierIdByPosition.push(next);
    this.#kinds.push(kind);
    this.#visited += this.states.length;
    return true;
  }

  #pushBestFirst(search: BestFirstSearch, kind: number, { place }: Pick<TraceEvent, 'place'>): boolean {
    return withLimitLocation(
      place,
      () => this.matched,
      () => search.push(kind),
    );
  }

  /** Returns the frontier after an event, or undefined if hidden steps reach too many states. */
  #computeNextFrontier(kind: number, { place }: Pick<TraceEvent, 'place'>): number | undefined {
    const { patience: strategyThreshold = defaultStrategyThreshold } = this.#options;
    const left = strategyThreshold * (1 + this.matched / 20) - this.#frontiers.hiddenStates;
    // A cheap start must not pay for an explosion at one event.
    const maxHiddenStates = Math.min(left, strategyThreshold);
    return withLimitLocation(
      place,
      () => this.matched,
      () => this.#frontiers.compute(this.#current, kind, maxHiddenStates),
    );
  }

  #checkTime(event: Pick<TraceEvent, 'place'>): void {
    if (this.#options.expired?.() === true) throw timeoutError(this.matched, event.place);
  }
}

/** The number of events between deadline checks. */
const deadlineCheckInterval = 256;
