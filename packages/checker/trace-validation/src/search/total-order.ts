import { IntList } from '@synod/spec';
import { limitError } from '@synod/state-space/core/internal';
import type { TraceEvent } from '../trace.js';
import { BestFirstSearch } from './best-first.js';
import type { Matcher } from './matcher.js';
import {
  defaultMaxFrontier,
  defaultStrategyThreshold,
  type SearchOptions,
  timeoutError,
  type Walk,
  withLimitLocation,
} from './search.js';

/**
 * Matches a totally ordered trace event by event, tracking the set of possible states (the frontier). Earlier frontiers
 * are stored so that a behaviour can be reconstructed. If hidden steps (steps that the trace does not record) reach too
 * many states, the search switches to best-first order.
 */
export class TotalOrderSearch {
  readonly #matcher: Matcher;
  readonly #options: SearchOptions;
  /** The distinct frontiers. The same ones recur often. */
  readonly #frontiers: (readonly number[])[];
  readonly #frontierIds: Map<string, number>;
  /** For each event kind, the successor of each frontier; -1 if there is none. */
  readonly #next: Map<number, number>[] = [];
  /** The frontier ID at each position in the trace. */
  readonly #frontierIdByPosition = new IntList();
  /** The kind of each matched event. Events that place the same conditions on a step share a kind. */
  readonly #kinds = new IntList();
  #current = 0;
  #visited: number;
  /** The number of states that hidden steps have reached. */
  #hiddenStates = 0;
  #bestFirst: BestFirstSearch | undefined;

  constructor(matcher: Matcher, starts: readonly number[], options: SearchOptions = {}) {
    this.#matcher = matcher;
    this.#options = options;
    this.#frontiers = [starts];
    this.#frontierIds = new Map([[starts.join(), 0]]);
    this.#frontierIdByPosition.push(0);
    this.#visited = starts.length;
  }

  /** The number of events matched. */
  get matched(): number {
    return this.#frontierIdByPosition.length - 1 + (this.#bestFirst?.matched ?? 0);
  }

  /** The possible states after the matched events, before any hidden step. */
  get states(): readonly number[] {
    return this.#bestFirst?.states ?? (this.#frontiers[this.#current] as readonly number[]);
  }

  /** The number of (position, state) pairs visited. */
  get visited(): number {
    return this.#visited + (this.#bestFirst?.visited ?? 0);
  }

  /**
   * Returns the states of one matching behaviour, one after each event.
   *
   * @param maxSteps limits the result to the last `maxSteps` steps
   */
  walk(maxSteps: number = this.matched): Walk | undefined {
    const tail = this.#bestFirst?.walk();
    const states = (tail ?? []).slice(1).toReversed();
    let [state] = tail ?? this.states;
    for (
      let position = this.#frontierIdByPosition.length - 1;
      position > Math.max(0, this.matched - maxSteps);
      position--
    ) {
      if (state === undefined) return undefined;
      states.push(state);
      const target = state;
      const kind = this.#kinds.at(position - 1);
      const before = this.#frontiers[this.#frontierIdByPosition.at(position - 1)];
      state = before?.find((from) => this.#matcher.after(kind, from).includes(target));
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
    const cached = this.#next[kind]?.get(this.#current);
    // On a cache miss, the matcher checks the deadline too.
    if (this.matched % deadlineCheckInterval === deadlineCheckInterval - 1) this.#checkTime(event);
    const next = cached ?? this.#computeNextFrontier(kind, event);
    if (next === undefined) {
      this.#bestFirst = new BestFirstSearch(this.#matcher, this.states, this.#options);
      return this.#pushBestFirst(this.#bestFirst, kind, event);
    }
    if (next < 0) return false;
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

  /** Returns the frontier after an event: -1 if it is empty, or undefined if hidden steps reach too many states. */
  #computeNextFrontier(kind: number, { place }: Pick<TraceEvent, 'place'>): number | undefined {
    const reached = withLimitLocation(
      place,
      () => this.matched,
      () => this.#successorStates(kind),
    );
    if (reached === undefined) return undefined;
    const maxFrontier = this.#options.maxFrontier ?? defaultMaxFrontier;
    if (reached.size > maxFrontier) {
      const message = `more than ${maxFrontier} states match the trace after this event. Increase --max-frontier, or log more actions or state.`;
      throw limitError(message, place);
    }
    const next = reached.size === 0 ? -1 : this.#intern([...reached]);
    (this.#next[kind] ??= new Map<number, number>()).set(this.#current, next);
    return next;
  }

  #successorStates(kind: number): ReadonlySet<number> | undefined {
    if (this.#matcher.hides) {
      const { patience: strategyThreshold = defaultStrategyThreshold } = this.#options;
      const result = this.#matcher.afterAny(
        kind,
        this.states,
        strategyThreshold * (1 + this.matched / 20) - this.#hiddenStates,
      );
      this.#hiddenStates += result?.looked ?? 0;
      return result?.after;
    }
    const maxFrontier = this.#options.maxFrontier ?? defaultMaxFrontier;
    const reached = new Set<number>();
    for (const state of this.states) {
      for (const next of this.#matcher.after(kind, state)) reached.add(next);
      if (reached.size > maxFrontier) break;
    }
    return reached;
  }

  #checkTime(event: Pick<TraceEvent, 'place'>): void {
    if (this.#options.expired?.() === true) throw timeoutError(this.matched, event.place);
  }

  #intern(states: readonly number[]): number {
    const text = states.join();
    const cached = this.#frontierIds.get(text);
    if (cached !== undefined) return cached;
    // Large frontiers rarely repeat, and their keys would take more memory than the frontiers themselves.
    if (states.length <= maxInternedSize) this.#frontierIds.set(text, this.#frontiers.length);
    return this.#frontiers.push(states) - 1;
  }
}

/** The number of events between deadline checks. */
const deadlineCheckInterval = 256;

/** Larger frontiers are not deduplicated. */
const maxInternedSize = 10_000;
