import { madeOnce } from '../once.js';
import { type EventKind, isAsObserved } from './bind.js';
import {
  defaultMaxFrontier,
  limitReached,
  noMoreTime,
  type SearchOptions,
  tooManyHidden,
} from './search-options.js';
import type { StateSpace, StepQuestion } from './space.js';

/** After so many states of one answer it is asked whether the time is over. */
const often = 256;

/** After so many answers that were known it is asked, too. */
const oftenKnown = 4096;

/** Where events lead in a space, hidden steps included. Each question is answered once. */
export class Matcher {
  readonly #space: StateSpace;
  readonly #kinds: readonly EventKind[];
  readonly #hidden: readonly StepQuestion[];
  readonly #options: SearchOptions;
  readonly #closures = new Map<number, readonly number[]>();
  readonly #after: Map<number, readonly number[]>[] = [];
  /** The answers with one state, by that state: most are such, and need not be kept each by itself. */
  readonly #single = new Map<number, readonly number[]>();
  #asked = 0;

  /**
   * @param kinds grows as further events are bound
   * @param hidden one question for each hidden action
   * @param options how many states a single answer may have, and how long it may take
   */
  constructor(
    space: StateSpace,
    kinds: readonly EventKind[],
    hidden: readonly StepQuestion[],
    options: SearchOptions = {},
  ) {
    this.#space = space;
    this.#kinds = kinds;
    this.#hidden = hidden;
    this.#options = options;
  }

  /** A matcher for a restriction of the space or of the kinds, with the same hidden actions. */
  restricted(space: StateSpace, kinds: readonly EventKind[] = this.#kinds): Matcher {
    return new Matcher(space, kinds, this.#hidden, this.#options);
  }

  /** Whether there may be hidden steps at all. */
  get hides(): boolean {
    return this.#hidden.length > 0;
  }

  /**
   * The state itself, and every state that hidden steps lead to.
   *
   * @throws InputError with the code `limit`, and no place, if there are too many or the time is over
   */
  closure(state: number): readonly number[] {
    if (!this.hides) return [state];
    return madeOnce(this.#closures, state, () => this.closures([state]));
  }

  /** Several states, and every state that hidden steps lead to from any of them. @throws InputError as `closure` does */
  closures(states: readonly number[]): readonly number[] {
    const most = this.#options.maxFrontier ?? defaultMaxFrontier;
    const reached = this.#reach(states, most);
    if (reached === undefined) throw tooManyHidden(most);
    return [...reached];
  }

  /** The states that one hidden step leads to. */
  hiddenSteps(state: number): readonly number[] {
    return this.#hidden.flatMap((question) => Array.from(this.#space.steps(state, question), ({ to }) => to));
  }

  #reach(states: readonly number[], most: number): ReadonlySet<number> | undefined {
    const reached = new Set(states);
    if (!this.hides) return reached;
    let looked = 0;
    for (const from of reached) {
      if (++looked % often === 0) this.#checkTime();
      for (const question of this.#hidden) {
        for (const { to } of this.#space.steps(from, question)) reached.add(to);
      }
      if (reached.size > most) return undefined;
    }
    return reached;
  }

  /**
   * The states immediately after an event of a kind that follows a state, with hidden steps in between. Every search
   * goes on by asking this: so none goes on when the time is over.
   *
   * @throws InputError as `closure` does
   */
  after(kind: number, state: number): readonly number[] {
    if (++this.#asked % oftenKnown === 0) this.#checkTime();
    const answers = (this.#after[kind] ??= new Map<number, readonly number[]>());
    const known = answers.get(state);
    if (known !== undefined) return known;
    this.#checkTime();
    const found = this.#shared([...this.#find(this.#kinds[kind] as EventKind, this.closure(state))]);
    answers.set(state, found);
    return found;
  }

  #shared(found: readonly number[]): readonly number[] {
    const [only] = found;
    if (only === undefined) return none;
    if (found.length > 1) return found;
    const known = this.#single.get(only) ?? found;
    this.#single.set(only, known);
    return known;
  }

  /**
   * The states after an event that follows any of several states, and how many were looked at; nothing if these are more than
   * so many.
   *
   * @throws InputError as `closure` does
   */
  afterAny(
    kind: number,
    states: readonly number[],
    most: number,
  ): { readonly after: ReadonlySet<number>; readonly looked: number } | undefined {
    const reached = this.#reach(states, most);
    return reached && { after: this.#find(this.#kinds[kind] as EventKind, reached), looked: reached.size };
  }

  /** The states after an event of a kind that follows a state with no hidden step in between. */
  directly(kind: number, state: number): Iterable<number> {
    return this.#find(this.#kinds[kind] as EventKind, [state]);
  }

  #find({ question, steps, checks }: EventKind, states: Iterable<number>): ReadonlySet<number> {
    const found = new Set<number>();
    let looked = 0;
    for (const from of states) {
      if (++looked % often === 0) this.#checkTime();
      if (question === undefined && isAsObserved(checks, from)) found.add(from);
      for (const { to } of this.#space.steps(from, steps)) {
        if (!found.has(to) && isAsObserved(checks, to)) found.add(to);
      }
    }
    return found;
  }

  #checkTime(): void {
    if (this.#options.expired?.() === true) throw limitReached(noMoreTime, undefined);
  }
}

const none: readonly number[] = [];

/** Any step of any action. */
export const anyStep: StepQuestion = { action: undefined, parameters: [] };

/** Some steps of any action: all, where there are not too many. */
export const someStep: StepQuestion = { ...anyStep, some: true };
