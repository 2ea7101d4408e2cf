import {
  DeadlineError,
  matches,
  type VariableMatcher,
  variableMatcherOf,
} from '@synod/state-space/core/internal';
import type { StateSpace, StepQuery } from '@synod/state-space/internal';
import { type Check, candidateSteps, type EventKind, mayStutter } from './bind.js';
import { defaultMaxFrontier, hiddenLimitError, type SearchOptions } from './search.js';

/** The number of expanded states between deadline checks. */
const deadlineCheckInterval = 256;

/** The number of calls to `after` between deadline checks, even if all are cache hits. */
const cachedDeadlineCheckInterval = 4096;

/**
 * Computes an event's successor states in a state space, allowing for hidden steps (steps that the trace does not
 * record). Results are memoized.
 */
export class Matcher {
  readonly #space: StateSpace;
  readonly #kinds: Pick<readonly EventKind[], 'at'>;
  readonly #hidden: readonly StepQuery[];
  readonly #options: SearchOptions;
  readonly #closures = new Map<number, readonly number[]>();
  readonly #successorCache = new Map<number, Map<number, readonly number[]>>();
  readonly #matchesVariable: VariableMatcher;
  #calls = 0;

  /**
   * @param kinds the event kinds (events with the same conditions share one); the array grows as the trace is read
   * @param hidden one query for each hidden action
   * @param options the limits on the size of a result and on time
   */
  constructor(
    space: StateSpace,
    kinds: Pick<readonly EventKind[], 'at'>,
    hidden: readonly StepQuery[],
    options: SearchOptions = {},
  ) {
    this.#space = space;
    this.#kinds = kinds;
    this.#hidden = hidden;
    this.#options = options;
    this.#matchesVariable = variableMatcherOf(space);
  }

  /** Returns a matcher with the same hidden actions for a restricted state space or restricted event kinds. */
  restricted(
    space: StateSpace,
    kinds: readonly EventKind[] | Pick<readonly EventKind[], 'at'> = this.#kinds,
  ): Matcher {
    return new Matcher(space, kinds, this.#hidden, this.#options);
  }

  /** The space whose state IDs it uses. */
  get space(): StateSpace {
    return this.#space;
  }

  /** The event kind with this index. */
  kind(id: number): EventKind {
    return this.#kinds.at(id) as EventKind;
  }

  /** One query for each hidden action. */
  get hidden(): readonly StepQuery[] {
    return this.#hidden;
  }

  /** Whether there are any hidden actions. */
  get hides(): boolean {
    return this.#hidden.length > 0;
  }

  /**
   * Returns a state and every state that hidden steps reach from it.
   *
   * @throws InputError `limit`, without a location, if there are too many states or time runs out
   */
  closure(state: number): readonly number[] {
    if (!this.hides) return [state];
    return this.#closures.getOrInsertComputed(state, () => this.closures([state]));
  }

  /**
   * The union of the closures of several states.
   *
   * @throws InputError as `closure` does
   */
  closures(states: readonly number[]): readonly number[] {
    const maxStates = this.#options.maxFrontier ?? defaultMaxFrontier;
    const reached = this.#boundedClosure(states, maxStates);
    if (reached === undefined) throw hiddenLimitError(maxStates);
    return [...reached];
  }

  /** The successors of a state by one hidden step. */
  hiddenSteps(state: number): readonly number[] {
    return this.#hidden.flatMap((query) => Array.from(this.#space.steps(state, query), ({ to }) => to));
  }

  #boundedClosure(states: readonly number[], maxStates: number): ReadonlySet<number> | undefined {
    const reached = new Set(states);
    if (!this.hides) return reached;
    let expanded = 0;
    for (const from of reached) {
      if (++expanded % deadlineCheckInterval === 0) this.#checkTime();
      for (const query of this.#hidden) {
        for (const { to } of this.#space.steps(from, query)) reached.add(to);
      }
      if (reached.size > maxStates) return undefined;
    }
    return reached;
  }

  /**
   * Returns the states directly after an event of this kind, allowing hidden steps before it. Every search advances
   * through this method, so checking the deadline here stops all of them.
   *
   * @throws InputError as `closure` does
   */
  after(kind: number, state: number): readonly number[] {
    if (++this.#calls % cachedDeadlineCheckInterval === 0) this.#checkTime();
    const cache = this.#successorCache.getOrInsertComputed(kind, () => new Map<number, readonly number[]>());
    const cached = cache.get(state);
    if (cached !== undefined) return cached;
    this.#checkTime();
    const successors = this.hides
      ? [...this.#matchingSuccessors(this.kind(kind), this.closure(state))]
      : this.#successorsOf(this.kind(kind), state);
    cache.set(state, successors);
    return successors;
  }

  /**
   * Returns the states after an event that follows any of several states, and the number of states examined (`looked`).
   * Returns undefined if that number exceeds the limit.
   *
   * @throws InputError as `closure` does
   */
  afterAny(
    kind: number,
    states: readonly number[],
    maxStates: number,
  ): { readonly after: ReadonlySet<number>; readonly looked: number } | undefined {
    const reached = this.#boundedClosure(states, maxStates);
    return (
      reached && {
        after: this.#matchingSuccessors(this.kind(kind), reached),
        looked: reached.size,
      }
    );
  }

  /** Returns the states after an event of this kind, with no hidden steps before it. */
  directly(kind: number, state: number): Iterable<number> {
    return this.#successorsOf(this.kind(kind), state);
  }

  #matchingSuccessors(kind: EventKind, states: Iterable<number>): ReadonlySet<number> {
    const successors = new Set<number>();
    let expanded = 0;
    for (const from of states) {
      if (++expanded % deadlineCheckInterval === 0) this.#checkTime();
      for (const to of this.#successorsOf(kind, from)) successors.add(to);
    }
    return successors;
  }

  #successorsOf(kind: EventKind, from: number): readonly number[] {
    const { checks } = kind;
    const successors = mayStutter(kind) && this.#satisfies(checks, from) ? [from] : [];
    for (const { to } of candidateSteps(this.#space, from, kind))
      if (this.#satisfies(checks, to)) successors.push(to);
    return successors.length > 1 ? [...new Set(successors)] : successors;
  }

  /** The checks may have been bound to an earlier space of the model, so their own `read` would get the wrong state. */
  #satisfies(checks: readonly Check[], state: number): boolean {
    for (const { pattern, source, read } of checks) {
      const holds =
        typeof source === 'number'
          ? this.#matchesVariable(state, source, pattern)
          : matches(
              pattern,
              (source === undefined ? read : (this.#space.operator(source) as Check['read']))(state),
            );
      if (!holds) return false;
    }
    return true;
  }

  #checkTime(): void {
    if (this.#options.expired?.() === true) throw new DeadlineError();
  }
}

/** The query for all transitions. */
export const anyStep: StepQuery = { action: undefined, parameters: [] };

/** The query for all transitions, or a sample if there are too many. */
export const sampledStepsQuery: StepQuery = { ...anyStep, some: true };
