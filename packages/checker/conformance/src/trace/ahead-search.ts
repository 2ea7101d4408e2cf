import { TupleTable } from '@synod/spec';
import type { Matcher } from './matcher.js';
import {
  defaultMaxFrontier,
  limitReached,
  noMoreTime,
  type SearchOptions,
  tooManyHidden,
} from './search-options.js';

/** A hidden step counts as much as so many events: from a place that needs one more, the search first goes so far back. */
const stepCost = 8;

/** So many pairs are held before it is given up: some gigabytes. */
const mostPairs = 40_000_000;

/** After so many pairs it is asked whether the time is over. */
const often = 64;

/**
 * Follows a total order where hidden steps lead to very many states, and looks first for what the next event needs: it goes
 * on from the state that is furthest in the log with the fewest hidden steps since the last event, and comes back to the
 * others if that leads nowhere. Each pair of a place in the log and a state is looked at once, so that all have been if no
 * behaviour matches.
 */
export class AheadSearch {
  readonly #matcher: Matcher;
  readonly #options: SearchOptions;
  readonly #kinds: number[] = [];
  /** How many events were matched, and a state. */
  readonly #pairs = new TupleTable(2);
  /** For each pair, how many hidden steps after the last event it is. */
  readonly #steps: number[] = [];
  /** The pair right after the last event that it comes from: itself, if it is one. */
  readonly #origins: number[] = [];
  /** For a pair right after an event, the one right after the event before; -1 for a start. Undefined: only hidden steps lead to it. */
  readonly #before: (number | undefined)[] = [];
  /** The pairs that were not looked at yet, by how promising they are. */
  readonly #waiting = new Map<number, number[]>();
  #best = 0;
  #left = 0;
  #furthest = 0;
  /** How many pairs have the same number of events as the furthest. */
  #wide = 0;
  #looked = 0;

  constructor(matcher: Matcher, starts: readonly number[], options: SearchOptions) {
    this.#matcher = matcher;
    this.#options = options;
    for (const state of starts) this.#add(0, state, 0, -1, -1);
  }

  /** How many events have been matched. */
  get matched(): number {
    return this.#furthest;
  }

  /** How many pairs there were. */
  get visited(): number {
    return this.#pairs.size;
  }

  /** The states found right after them: all that are possible, if the next event could not be matched. */
  get states(): readonly number[] {
    return this.#last().map((pair) => this.#pairs.at(pair, 1));
  }

  /**
   * Goes on until an event more has been matched.
   *
   * @returns whether that is possible
   * @throws InputError with the code `limit`, and no place, if it may not go on
   */
  push(kind: number): boolean {
    this.#kinds.push(kind);
    while (this.#furthest < this.#kinds.length) {
      const pair = this.#next();
      if (pair === undefined) return false;
      this.#look(pair);
    }
    return true;
  }

  /** The states of one behaviour: where it starts, then one right after each event. */
  walk(): readonly number[] {
    const states: number[] = [];
    for (let pair = this.#last()[0] ?? -1; pair >= 0; pair = this.#before[pair] ?? -1) {
      states.push(this.#pairs.at(pair, 1));
    }
    return states.toReversed();
  }

  #last(): readonly number[] {
    const last: number[] = [];
    for (let pair = 0; pair < this.#pairs.size; pair++) {
      if (this.#pairs.at(pair, 0) === this.#furthest && this.#before[pair] !== undefined) last.push(pair);
    }
    return last;
  }

  #next(): number | undefined {
    if (this.#left === 0) return undefined;
    for (;;) {
      const pair = this.#waiting.get(this.#best)?.pop();
      if (pair !== undefined) {
        this.#left--;
        return pair;
      }
      this.#waiting.delete(this.#best--);
    }
  }

  #look(pair: number): void {
    if (++this.#looked % often === 0 && this.#options.expired?.() === true)
      throw limitReached(noMoreTime, undefined);
    const [events, state] = [this.#pairs.at(pair, 0), this.#pairs.at(pair, 1)];
    const origin = this.#origins[pair] as number;
    for (const next of this.#matcher.directly(this.#kinds[events] as number, state)) {
      this.#add(events + 1, next, 0, -1, origin);
    }
    const steps = (this.#steps[pair] as number) + 1;
    for (const next of this.#matcher.hiddenSteps(state)) this.#add(events, next, steps, origin, undefined);
  }

  /** @param origin -1 for the pair itself */
  #add(events: number, state: number, steps: number, origin: number, before: number | undefined): void {
    const { size } = this.#pairs;
    const pair = this.#pairs.add([events, state]);
    if (pair < size) {
      this.#before[pair] ??= before;
      return;
    }
    this.#steps.push(steps);
    this.#origins.push(origin < 0 ? pair : origin);
    this.#before.push(before);
    const promise = events - stepCost * steps;
    const waiting = this.#waiting.get(promise);
    if (waiting === undefined) this.#waiting.set(promise, [pair]);
    else waiting.push(pair);
    this.#best = this.#left++ === 0 ? promise : Math.max(this.#best, promise);
    this.#count(events);
  }

  #count(events: number): void {
    if (events > this.#furthest) [this.#furthest, this.#wide] = [events, 0];
    if (events === this.#furthest) this.#wide++;
    const most = this.#options.maxFrontier ?? defaultMaxFrontier;
    if (this.#wide > most) throw tooManyHidden(most);
    if (this.#pairs.size <= mostPairs) return;
    const message = `hidden steps lead to more states than there is memory for: log more of what happens.`;
    throw limitReached(message, undefined);
  }
}
