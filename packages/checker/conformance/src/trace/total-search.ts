import { IntList } from '@synod/spec';
import { AheadSearch } from './ahead-search.js';
import type { Matcher } from './matcher.js';
import type { Walk } from './search-options.js';
import {
  defaultMaxFrontier,
  defaultPatience,
  limitedAt,
  limitReached,
  outOfTime,
  type SearchOptions,
} from './search-options.js';
import type { TraceEvent } from './trace.js';

/**
 * Follows a total order, event by event: every state that the log so far allows is kept. The layers are kept too,
 * so that a behaviour can be read off them. Where hidden steps lead to too many states, it looks ahead from there on.
 */
export class TotalSearch {
  readonly #matcher: Matcher;
  readonly #options: SearchOptions;
  /** The layers that differ: the same states, in the same order, come again and again. */
  readonly #frontiers: (readonly number[])[];
  readonly #numbers: Map<string, number>;
  /** For each kind of event, which frontier follows which; -1 if none does. */
  readonly #next: Map<number, number>[] = [];
  /** The frontier after each number of events. */
  readonly #layers = new IntList();
  readonly #kinds = new IntList();
  #current = 0;
  #visited: number;
  /** How many states hidden steps led to. */
  #looked = 0;
  #ahead: AheadSearch | undefined;

  constructor(matcher: Matcher, starts: readonly number[], options: SearchOptions = {}) {
    this.#matcher = matcher;
    this.#options = options;
    this.#frontiers = [starts];
    this.#numbers = new Map([[starts.join(), 0]]);
    this.#layers.push(0);
    this.#visited = starts.length;
  }

  /** How many events have been matched. */
  get matched(): number {
    return this.#layers.length - 1 + (this.#ahead?.matched ?? 0);
  }

  /** The states possible after them, before any hidden step. */
  get states(): readonly number[] {
    return this.#ahead?.states ?? (this.#frontiers[this.#current] as readonly number[]);
  }

  /** How many pairs of a place and a state there were. */
  get visited(): number {
    return this.#visited + (this.#ahead?.visited ?? 0);
  }

  /**
   * States that one behaviour goes through, one after each event that was matched.
   *
   * @param most if given, only the last ones
   */
  walk(most: number = this.matched): Walk | undefined {
    const ahead = this.#ahead?.walk();
    const states = (ahead ?? []).slice(1).toReversed();
    let [state] = ahead ?? this.states;
    for (let layer = this.#layers.length - 1; layer > Math.max(0, this.matched - most); layer--) {
      if (state === undefined) return undefined;
      states.push(state);
      const target = state;
      const kind = this.#kinds.at(layer - 1);
      const before = this.#frontiers[this.#layers.at(layer - 1)];
      state = before?.find((from) => this.#matcher.after(kind, from).includes(target));
    }
    if (state === undefined) return undefined;
    const steps = states.toReversed().map((reached) => ({ process: 0, state: reached }));
    const earlier = Math.max(0, steps.length - most);
    return { start: steps[earlier - 1]?.state ?? state, steps: steps.slice(earlier) };
  }

  /**
   * Goes on by one event, if some behaviour does.
   *
   * @throws InputError with the code `limit` if it may not go on
   */
  push(kind: number, event: Pick<TraceEvent, 'place'>): boolean {
    if (this.#ahead !== undefined) return this.#lookAhead(this.#ahead, kind, event);
    const known = this.#next[kind]?.get(this.#current);
    // Unknown steps are looked up in the space, which reads the clock too.
    if (this.matched % often === often - 1) this.#checkTime(event);
    const next = known ?? this.#find(kind, event);
    if (next === undefined) {
      this.#ahead = new AheadSearch(this.#matcher, this.states, this.#options);
      return this.#lookAhead(this.#ahead, kind, event);
    }
    if (next < 0) return false;
    this.#current = next;
    this.#layers.push(next);
    this.#kinds.push(kind);
    this.#visited += this.states.length;
    return true;
  }

  #lookAhead(ahead: AheadSearch, kind: number, { place }: Pick<TraceEvent, 'place'>): boolean {
    return limitedAt(
      place,
      () => this.matched,
      () => ahead.push(kind),
    );
  }

  /** The frontier after an event; -1 if there is none, nothing if hidden steps lead to too many states to say. */
  #find(kind: number, { place }: Pick<TraceEvent, 'place'>): number | undefined {
    const reached = limitedAt(
      place,
      () => this.matched,
      () => this.#after(kind),
    );
    if (reached === undefined) return undefined;
    const most = this.#options.maxFrontier ?? defaultMaxFrontier;
    if (reached.size > most) {
      const message = `more than ${most} states are possible after this event: give a greater --max-frontier, or log more of what happens.`;
      throw limitReached(message, place);
    }
    const next = reached.size === 0 ? -1 : this.#number([...reached]);
    (this.#next[kind] ??= new Map<number, number>()).set(this.#current, next);
    return next;
  }

  #after(kind: number): ReadonlySet<number> | undefined {
    if (this.#matcher.hides) {
      const { patience = defaultPatience } = this.#options;
      const found = this.#matcher.afterAny(
        kind,
        this.states,
        patience * (1 + this.matched / 20) - this.#looked,
      );
      this.#looked += found?.looked ?? 0;
      return found?.after;
    }
    const most = this.#options.maxFrontier ?? defaultMaxFrontier;
    const reached = new Set<number>();
    for (const state of this.states) {
      for (const next of this.#matcher.after(kind, state)) reached.add(next);
      if (reached.size > most) break;
    }
    return reached;
  }

  #checkTime(event: Pick<TraceEvent, 'place'>): void {
    if (this.#options.expired?.() === true) throw outOfTime(this.matched, event.place);
  }

  #number(states: readonly number[]): number {
    const text = states.join();
    const known = this.#numbers.get(text);
    if (known !== undefined) return known;
    // The texts of large frontiers, of which few are the same, would take more room than they do.
    if (states.length <= longest) this.#numbers.set(text, this.#frontiers.length);
    return this.#frontiers.push(states) - 1;
  }
}

/** After so many events that were known it is asked whether the time is over. */
const often = 256;

/** No frontier with more states is looked for among those before it. */
const longest = 10_000;
