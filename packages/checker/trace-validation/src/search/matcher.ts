import {
  DeadlineError,
  matches,
  once,
  renewalOf,
  type VariableMatcher,
  variableMatcherOf,
} from '@synod/state-space/core/internal';
import type { StateSpace, StepQuery } from '@synod/state-space/internal';
import type { InputError, TlaSet } from '@synod/tla';
import { type Check, candidateSteps, type EventKind, mayStutter } from './bind.js';
import { HiddenSteps, type Need } from './hidden-steps.js';
import { defaultMaxFrontier, hiddenLimitError, type SearchOptions } from './search.js';

/** The number of expanded states between deadline checks. */
const deadlineCheckInterval = 256;

/** The number of calls to `after` between deadline checks, even if all are cache hits. */
const cachedDeadlineCheckInterval = 4096;

/** A report speaks of all states that hidden steps reach, unless they are more than this. */
const maxExplainedStates = 1000;

type HiddenStep = { readonly from: number; readonly query: StepQuery; readonly to: number };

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
  readonly #everyStep: readonly Need[];
  #analysis: () => HiddenSteps | undefined;
  /** Whether a check or a constraint has excluded a step. */
  #isChecked = false;
  /** The number of steps that each hidden action has taken. */
  readonly #counts = new Map<StepQuery, number>();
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
    this.#everyStep = hidden.map((query) => ({ query }));
    this.#analysis = once(() => HiddenSteps.of(space, hidden));
    this.#matchesVariable = variableMatcherOf(space);
  }

  /** Returns a matcher with the same hidden actions for a restricted state space or restricted event kinds. */
  restricted(
    space: StateSpace,
    kinds: readonly EventKind[] | Pick<readonly EventKind[], 'at'> = this.#kinds,
  ): Matcher {
    const matcher = new Matcher(space, kinds, this.#hidden, this.#options);
    const { footprints } = renewalOf(space);
    if (footprints !== undefined && renewalOf(this.#space).footprints !== undefined)
      matcher.#analysis = this.#analysis;
    return matcher;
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

  /** Whether an event with these names may need a hidden step, for any values, while no step has been excluded. */
  mayNeed(kind: EventKind): boolean {
    return this.#analysis()?.isFree(kind, false) !== true;
  }

  /** The hidden steps that may have to come before an event. */
  #needs(kind: EventKind): readonly Need[] {
    return this.#analysis()?.before(kind, this.#isChecked) ?? this.#everyStep;
  }

  /**
   * Returns a state and those that an event may start from, after hidden steps.
   *
   * @throws InputError `limit`, without a location, if there are too many states or time runs out
   */
  closure(state: number, kind: EventKind): readonly number[] {
    const needs = this.#needs(kind);
    const reach = (): readonly number[] => this.#closure([state], needs, kind);
    if (needs.length === 0) return [state];
    return needs === this.#everyStep ? this.#closures.getOrInsertComputed(state, reach) : reach();
  }

  /**
   * For a report: the states that hidden steps reach from some states or, if those are many, the steps that some events need.
   *
   * @throws InputError as `closure` does
   */
  closures(states: readonly number[], kinds: readonly EventKind[]): readonly number[] {
    const all =
      this.#analysis() && this.#boundedClosure(states, this.#everyStep, states.length + maxExplainedStates);
    return all ? [...all] : this.#closure(states, [...new Set(kinds.flatMap((kind) => this.#needs(kind)))]);
  }

  #closure(states: readonly number[], needs: readonly Need[], kind?: EventKind): readonly number[] {
    const maxStates = this.#options.maxFrontier ?? defaultMaxFrontier;
    const reached = this.#boundedClosure(states, needs, maxStates, kind);
    if (reached === undefined) throw this.limitError(maxStates);
    return [...reached];
  }

  /** The error for too many states, with the hidden action that has taken the most steps. */
  limitError(states: number, isMemory = false): InputError {
    const busiest = [...this.#counts].toSorted(([, a], [, b]) => b - a).at(0);
    return hiddenLimitError(states, busiest?.[0].action, isMemory);
  }

  /** The successors of a state by one hidden step that an event needs. */
  hiddenSteps(state: number, kind: number): readonly number[] {
    this.#noticeChecks();
    return this.#stepsBefore(this.kind(kind), state, this.#needs(this.kind(kind)));
  }

  /** The hidden steps from a state that an event may need. */
  neededSteps(kind: EventKind, from: number): readonly HiddenStep[] {
    return this.#needs(kind).flatMap((need) =>
      this.#stepsOf(from, need).map((to) => ({ from, query: need.query, to })),
    );
  }

  #stepsBefore(kind: EventKind | undefined, from: number, needs: readonly Need[]): readonly number[] {
    const mayWait = kind !== undefined && needs.every(({ onlyEnables }) => onlyEnables === true);
    if (mayWait && this.#successorsOf(kind, from).length > 0) return [];
    return needs.flatMap((need) => this.#stepsOf(from, need));
  }

  #stepsOf(from: number, { query, selects, loses }: Need): readonly number[] {
    const space = this.#space;
    const { without } = renewalOf(space);
    const taken =
      loses && without
        ? loses
            .elements(space.values(from)[loses.variable] as TlaSet)
            .map((element) => without(from, loses.variable, element))
        : Array.from(space.steps(from, query), ({ to }) => to).filter(
            (to) => selects?.(space.values(from), space.values(to)) ?? true,
          );
    this.#counts.set(query, (this.#counts.get(query) ?? 0) + taken.length);
    return taken;
  }

  #boundedClosure(
    states: readonly number[],
    needs: readonly Need[],
    maxStates: number,
    kind?: EventKind,
  ): ReadonlySet<number> | undefined {
    const reached = new Set(states);
    if (needs.length === 0) return reached;
    let expanded = 0;
    for (const from of reached) {
      if (++expanded % deadlineCheckInterval === 0) this.#checkTime();
      for (const to of this.#stepsBefore(kind, from, needs)) reached.add(to);
      if (reached.size > maxStates) return undefined;
    }
    return reached;
  }

  /** @returns whether `#isChecked` has just become true, so that the last result may lack states */
  #noticeChecks(): boolean {
    if (this.#isChecked || this.#analysis() === undefined) return false;
    const { enforced = () => [], hasExcludedStep } = renewalOf(this.#space);
    this.#isChecked = enforced()?.length !== 0 || hasExcludedStep?.() === true;
    if (this.#isChecked) this.#successorCache.clear();
    return this.#isChecked;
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
      ? [...this.#matchingSuccessors(this.kind(kind), this.closure(state, this.kind(kind)))]
      : this.#successorsOf(this.kind(kind), state);
    if (this.#noticeChecks()) return this.after(kind, state);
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
    const reached = this.#boundedClosure(states, this.#needs(this.kind(kind)), maxStates, this.kind(kind));
    if (reached === undefined) return undefined;
    const after = this.#matchingSuccessors(this.kind(kind), reached);
    return this.#noticeChecks() ? this.afterAny(kind, states, maxStates) : { after, looked: reached.size };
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
