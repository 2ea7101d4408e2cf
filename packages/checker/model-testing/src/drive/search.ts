// Searches the states of a program that has a snapshot, breadth first. A state cannot be restored, so it is reached
// again by a reset and a replay.
import type { Label } from '@synod/spec';
import { withEvents } from '@synod/state-space/internal';
import {
  describeGrowth,
  eventLines,
  type Identity,
  ProgramStates,
  StateInterner,
} from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import {
  type DriveContext,
  outcomeOf,
  type RunOutcome,
  type RunState,
  reset,
  type StopReason,
  startRun,
} from './run.js';
import { perform, type Request, requestsAt } from './search-requests.js';
import type { ShrunkFailure } from './shrink.js';
import { type Snapshot, snapshotDifference, takeSnapshot } from './snapshot.js';

/** Replays make a state cost far more than a reducer's, so the default limit is this plus ten for each model state. */
const baseLimit = 1000;

/**
 * The cost of a path is quadratic in its length, so an auto-increment ID would keep a database busy for minutes before
 * that limit. Unless a limit is given, the states that differ only in hidden data therefore get this many requests, plus
 * a multiple of those that the other states took.
 */
const [baseRequests, requestFactor] = [2500, 50];

/** Enough for every order of three elements. */
const variantsPerState = 6;

export interface SearchOptions {
  /** The maximum number of the program's states, and the name of that option. */
  readonly limit: number | undefined;
  readonly limitName: string;
  /** Receives the model's states in which every disabled step was attempted. Undefined to attempt none. */
  readonly probed: Set<number> | undefined;
  readonly onRun: (run: RunOutcome) => void;
}

export interface SearchResult {
  /** No run with fewer requests fails. */
  readonly failure?: ShrunkFailure;
  /** Why the search did not reach every state. */
  readonly undecided?: string;
  readonly skippedVariants?: boolean;
}

/** How to reach a state: the initial state of the model, and the requests, including rejected ones. */
interface Route {
  readonly start: number;
  readonly path: readonly Request[];
}

interface SearchState extends Identity, Route {
  readonly snapshot: Snapshot;
  /** The ID of the observation and the possible states of the model, on which the judgement of later steps depends. */
  readonly view: number;
  readonly observed: string;
}

export class SnapshotSearch {
  readonly #context: DriveContext;
  readonly #options: SearchOptions;
  readonly #limit: number;
  readonly #interner = new StateInterner();
  readonly #states: ProgramStates<SearchState>;
  readonly #found: SearchState[] = [];
  /** The requests so far, and those that expanded the first state with each view. */
  #requests = 0;
  #requestsForViews = 0;

  constructor(context: DriveContext, options: SearchOptions) {
    const modelStates = context.states().size;
    this.#context = context;
    this.#options = options;
    this.#limit = options.limit ?? baseLimit + 10 * modelStates;
    this.#states = new ProgramStates({
      modelStates,
      events: context.labels.length,
      limit: this.#limit * variantsPerState,
      variants: variantsPerState,
      viewOf: ({ view }) => view,
    });
  }

  /** @throws InputError if a snapshot cannot be read, or a replay has another result */
  async run(): Promise<SearchResult> {
    for (const start of this.#context.model.space.initial) {
      const run = startRun(this.#context, start);
      const route = { start, path: [] };
      const stop = await reset(run, start);
      if (stop === undefined) this.#add(await this.#read(run, route));
      const outcome = this.#finish(run, stop);
      if (outcome.failed !== undefined)
        return { failure: await this.#confirm(outcome, route, this.#found[0]) };
    }
    const views = new Set<number>();
    for (let expanded = 0; expanded < this.#found.length; expanded++) {
      const state = this.#states.dequeue()?.state;
      if (state === undefined || this.#isBeyondLimit()) return { undecided: this.#describeGrowth() };
      const before = this.#requests;
      const failure = await this.#expand(state);
      if (failure !== undefined) return { failure };
      if (!views.has(state.view)) this.#requestsForViews += this.#requests - before;
      views.add(state.view);
    }
    return { skippedVariants: this.#states.skippedVariants };
  }

  async #expand(state: SearchState): Promise<ShrunkFailure | undefined> {
    const { probed } = this.#options;
    const first = await this.#restore(state);
    const { candidates, unconstrained } = first.run;
    let current: typeof first | undefined = first;
    for (const request of requestsAt(first.run, probed !== undefined)) {
      current ??= await this.#restore(state);
      const { run, exact } = current;
      const route = { start: state.start, path: [...state.path, request] };
      const stop = await perform(run, request);
      // If the request changed nothing, the next one needs no replay.
      if (stop === undefined && this.#add(await this.#read(run, route)).exact === exact) continue;
      current = undefined;
      const isOffCourse = run.candidates.every((candidate) => candidate.state !== request.step?.to);
      const outcome = this.#finish(run, stop ?? (request.step && isOffCourse ? 'abandoned' : undefined));
      if (outcome.failed !== undefined) return this.#confirm(outcome, route, state);
    }
    if (current !== undefined) this.#finish(current.run, undefined);
    if (candidates.length === 1 && (unconstrained?.size ?? 1) === 1)
      probed?.add(candidates[0]?.state as number);
    return undefined;
  }

  /** Brings the program into a state that it was in before. */
  async #restore(state: SearchState): Promise<{ readonly run: RunState; readonly exact: number }> {
    const { run, stop } = await this.#replay(state);
    if (stop !== undefined) {
      const { failed, undecided = 'the implementation took another step' } = outcomeOf(run, stop);
      throw this.#nondeterministic(`the second time, ${failed?.message ?? undecided}`, run.requests);
    }
    const again = await this.#read(run, state);
    if (again.content === state.content) return { run, exact: again.exact };
    const difference =
      again.snapshot.content === state.snapshot.content
        ? `observe() was ${state.observed}, and is now ${again.observed}, or a step was accepted only once`
        : snapshotDifference(state.snapshot.data(), again.snapshot.data(), this.#interner);
    throw this.#nondeterministic(difference, run.requests);
  }

  async #replay({ start, path }: Route): Promise<{ readonly run: RunState; readonly stop: StopReason }> {
    const run = startRun(this.#context, start);
    let stop = await reset(run, start);
    // The steps are observed again, because `observe` may change hidden state too, such as a cache.
    for (const request of path) stop ??= await perform(run, request);
    return { run, stop };
  }

  /**
   * A failure is a divergence only if it recurs.
   *
   * @param known a state that shows whether `reset` still works
   */
  async #confirm(original: RunOutcome, route: Route, known: SearchState | undefined): Promise<ShrunkFailure> {
    const { run, stop } = await this.#replay(route);
    const outcome = outcomeOf(run, stop);
    const { failed, requests, rejections } = outcome;
    if (failed === undefined || failed.kind !== original.failed?.kind || requests.length < route.path.length)
      throw this.#nondeterministic(
        `this failure did not recur: ${original.failed?.message}`,
        original.requests,
      );
    // The state before a step has been restored once, but a second initial state may suffer from a reset that leaks.
    if (route.path.length === 0 && known !== undefined) await this.#restore(known);
    const remark = 'The behaviour includes rejected steps, because they change the snapshot.';
    return { run: { ...outcome, failed }, labels: requests, ...(rejections > 0 && { remark }) };
  }

  async #read(run: RunState, { start, path }: Route): Promise<SearchState> {
    const interner = this.#interner;
    const snapshot = await takeSnapshot(this.#context.connection, interner).catch((error: unknown) => {
      throw error instanceof InputError ? this.#located(error, run.requests) : error;
    });
    const { observation, candidates, unconstrained, visit } = run;
    const possible = [candidates.map(({ state }) => state), unconstrained?.states ?? [], visit.states];
    const sorted = possible.map((states) => states.toSorted((a, b) => a - b));
    const view = interner.identify(JSON.stringify([observation.text(), sorted])).content;
    const [content, exact] = [interner.pair(snapshot.content, view), interner.pair(snapshot.exact, view)];
    const observed = JSON.stringify(observation.json);
    return { start, path, snapshot, view, observed, content, exact, root: snapshot.root };
  }

  #add(state: SearchState): SearchState {
    if (this.#states.add(state) === this.#found.length) this.#found.push(state);
    return state;
  }

  #finish(run: RunState, stop: StopReason): RunOutcome {
    const outcome = outcomeOf(run, stop);
    this.#requests += outcome.requests.length;
    this.#options.onRun(outcome);
    return outcome;
  }

  #isBeyondLimit(): boolean {
    if (this.#states.distinct > this.#limit) return true;
    const forHiddenData = this.#requests - this.#requestsForViews;
    return (
      this.#options.limit === undefined &&
      forHiddenData > baseRequests + requestFactor * this.#requestsForViews
    );
  }

  #describeGrowth(): string {
    const terms = { data: 'snapshot()', limit: this.#options.limitName };
    return describeGrowth(this.#states, this.#interner, (id) => this.#found[id]?.snapshot.data(), terms);
  }

  #nondeterministic(difference: string, requests: readonly Label[]): InputError {
    const message = `the same steps gave another result after a reset: ${difference}. Make "reset" clear all state, and leave times, random IDs and functions out of the snapshot. It must include everything else that affects a step`;
    return this.#located(new InputError('nondeterministic', message), requests);
  }

  #located({ code, message, place, cause }: InputError, requests: readonly Label[]): InputError {
    const events = requests.map((label) => this.#context.connection.eventOf(label));
    const text = [message, ...eventLines(events)].join('\n');
    return withEvents(new InputError(code, text, place, cause === undefined ? {} : { cause }), events);
  }
}
