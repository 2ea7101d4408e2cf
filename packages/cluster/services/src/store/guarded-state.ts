import { CommandRejectedError } from '../protocol/errors.js';
import { ApplyFailedError } from '../state/apply-failure.js';
import { freeCompacted, oldestRetainedChange } from './history.js';
import { OversizedResultError } from './oversized-result.js';
import { State, trimHistory } from './state.js';
import type { WatchRegistry } from './watch/registry.js';

/** The number of compacted changes whose memory is freed in one turn of the event loop. */
const freedPerTurn = 2000;

/**
 * Holds a store's state, and hides it permanently once a change has failed halfway. The store marks its own faults as fatal,
 * so that they stop a member even if a program wraps the store.
 */
export class GuardedState {
  readonly #registry: WatchRegistry;
  #state = new State();
  #failure: ApplyFailedError | undefined;
  #freeing: NodeJS.Immediate | undefined;

  constructor(registry: WatchRegistry) {
    this.#registry = registry;
  }

  /** @throws ApplyFailedError */
  get state(): State {
    if (this.#failure !== undefined) throw this.#failure;
    return this.#state;
  }

  replace(state: State): void {
    this.#state = state;
    this.#failure = undefined;
    this.#registry.clear();
  }

  /** Changes the state and notifies the watchers. @throws CommandRejectedError or ApplyFailedError */
  change<T>(work: (state: State) => T): T {
    const { state } = this;
    const { revision } = state;
    const { end: changes } = state.history;
    let result: T;
    try {
      result = work(state);
    } catch (error) {
      if (error instanceof OversizedResultError) this.#afterChange(revision);
      else if (!(error instanceof CommandRejectedError) || state.history.end !== changes) this.#fail(error);
      throw error;
    }
    this.#afterChange(revision);
    return result;
  }

  #afterChange(previousRevision: number): void {
    const state = this.#state;
    try {
      this.#registry.notify(state, state.revision > previousRevision);
      trimHistory(state);
    } catch (error) {
      this.#fail(error);
    }
    this.#scheduleFreeing();
  }

  #fail(error: unknown): never {
    this.#failure = new ApplyFailedError(error);
    this.#registry.clear();
    throw this.#failure;
  }

  /** Each command frees only a little memory, which is too slow after a large compaction or in an idle store. */
  #scheduleFreeing(): void {
    const { history } = this.#state;
    if (this.#freeing !== undefined || history.freed >= oldestRetainedChange(history)) return;
    this.#freeing = setImmediate(() => {
      this.#freeing = undefined;
      if (this.#failure !== undefined) return;
      freeCompacted(this.#state.history, this.#state.tombstones, freedPerTurn);
      this.#scheduleFreeing();
    });
  }
}
