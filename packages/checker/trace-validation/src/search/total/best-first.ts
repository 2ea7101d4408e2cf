import { TupleTable } from '@synod/spec/internal';
import { DeadlineError } from '@synod/state-space/core/internal';
import type { Matcher } from '../matcher.js';
import { defaultMaxFrontier, type SearchOptions } from '../search.js';

/**
 * The priority penalty for one hidden step, in matched events. The search therefore backtracks this many events before
 * it tries an additional hidden step.
 */
const hiddenStepCost = 8;

/** The memory limit: this many pairs take a few gigabytes. */
const maxPairs = 40_000_000;

/** The number of expanded pairs between deadline checks. */
const deadlineCheckInterval = 64;

/**
 * Matches a totally ordered trace when hidden (unlogged) steps reach too many states to enumerate. It first expands the
 * state that has matched the most events with the fewest hidden steps since the last event, and backtracks if that fails.
 * Each (position, state) pair is expanded once, so the search is exhaustive if no behaviour matches.
 */
export class BestFirstSearch {
  readonly #matcher: Matcher;
  readonly #options: SearchOptions;
  readonly #kinds: number[] = [];
  /** (events matched, state) pairs. */
  readonly #pairs = new TupleTable(2);
  /** For each pair, the number of hidden steps since the last event. */
  readonly #hiddenStepCounts: number[] = [];
  /** The origin of each pair: the pair directly after the last event on its path (possibly the pair itself). */
  readonly #origins: number[] = [];
  /**
   * Back pointers for reconstructing a behaviour. For a pair reached by an event, the origin of its predecessor; -1 for
   * an initial pair; undefined for a pair reached only by hidden steps.
   */
  readonly #previousOrigins: (number | undefined)[] = [];
  /** The unexpanded pairs, bucketed by priority. */
  readonly #queue = new Map<number, number[]>();
  #topPriority = 0;
  #queued = 0;
  #furthest = 0;
  /** The number of pairs at the furthest position. */
  #frontierSize = 0;
  #expanded = 0;

  constructor(matcher: Matcher, starts: readonly number[], options: SearchOptions) {
    this.#matcher = matcher;
    this.#options = options;
    for (const state of starts) this.#add(0, state, 0, -1, -1);
  }

  /** The number of events matched. */
  get matched(): number {
    return this.#furthest;
  }

  /** The number of pairs generated. */
  get visited(): number {
    return this.#pairs.size;
  }

  /**
   * The states found directly after the matched events. The list is exhaustive if the next event failed to match.
   */
  get states(): readonly number[] {
    return this.#furthestPairs().map((pair) => this.#pairs.at(pair, 1));
  }

  /**
   * Searches until one more event is matched.
   *
   * @param kind the index of the event's `EventKind`
   * @returns whether the event can be matched
   * @throws InputError `limit`, without a location, if a limit is reached
   */
  push(kind: number): boolean {
    this.#kinds.push(kind);
    while (this.#furthest < this.#kinds.length) {
      const pair = this.#next();
      if (pair === undefined) return false;
      this.#expand(pair);
    }
    return true;
  }

  /** The states of one matching behaviour: its initial state, then the state after each event. */
  walk(end?: number): readonly number[] {
    const states: number[] = [];
    const last = this.#furthestPairs().find((pair) => end === undefined || this.#pairs.at(pair, 1) === end);
    for (let pair = last ?? -1; pair >= 0; pair = this.#previousOrigins[pair] ?? -1) {
      states.push(this.#pairs.at(pair, 1));
    }
    return states.toReversed();
  }

  #furthestPairs(): readonly number[] {
    const last: number[] = [];
    for (let pair = 0; pair < this.#pairs.size; pair++) {
      if (this.#pairs.at(pair, 0) === this.#furthest && this.#previousOrigins[pair] !== undefined)
        last.push(pair);
    }
    return last;
  }

  #next(): number | undefined {
    if (this.#queued === 0) return undefined;
    for (;;) {
      const pair = this.#queue.get(this.#topPriority)?.pop();
      if (pair !== undefined) {
        this.#queued--;
        return pair;
      }
      this.#queue.delete(this.#topPriority--);
    }
  }

  #expand(pair: number): void {
    if (++this.#expanded % deadlineCheckInterval === 0 && this.#options.expired?.() === true)
      throw new DeadlineError();
    const [events, state] = [this.#pairs.at(pair, 0), this.#pairs.at(pair, 1)];
    const origin = this.#origins[pair] as number;
    for (const next of this.#matcher.directly(this.#kinds[events] as number, state)) {
      this.#add(events + 1, next, 0, -1, origin);
    }
    const hiddenSteps = (this.#hiddenStepCounts[pair] as number) + 1;
    for (const next of this.#matcher.hiddenSteps(state, this.#kinds[events] as number))
      this.#add(events, next, hiddenSteps, origin, undefined);
  }

  /** @param origin -1 if the pair is its own origin */
  #add(
    events: number,
    state: number,
    hiddenSteps: number,
    origin: number,
    previousOrigin: number | undefined,
  ): void {
    const { size } = this.#pairs;
    const pair = this.#pairs.add([events, state]);
    if (pair < size) {
      this.#previousOrigins[pair] ??= previousOrigin;
      return;
    }
    this.#hiddenStepCounts.push(hiddenSteps);
    this.#origins.push(origin < 0 ? pair : origin);
    this.#previousOrigins.push(previousOrigin);
    const priority = events - hiddenStepCost * hiddenSteps;
    const bucket = this.#queue.get(priority);
    if (bucket === undefined) this.#queue.set(priority, [pair]);
    else bucket.push(pair);
    this.#topPriority = this.#queued++ === 0 ? priority : Math.max(this.#topPriority, priority);
    this.#checkLimits(events);
  }

  #checkLimits(events: number): void {
    if (events > this.#furthest) [this.#furthest, this.#frontierSize] = [events, 0];
    if (events === this.#furthest) this.#frontierSize++;
    const maxFrontier = this.#options.maxFrontier ?? defaultMaxFrontier;
    if (this.#frontierSize > maxFrontier) throw this.#matcher.limitError(maxFrontier);
    if (this.#pairs.size > maxPairs) throw this.#matcher.limitError(maxPairs, true);
  }
}
