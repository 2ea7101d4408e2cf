import { limitError, renewalOf } from '@synod/state-space/core/internal';
import type { Model } from '@synod/state-space/internal';
import { thousands } from '@synod/tla/internal';
import { type TraceValidator, validateAgainstSpace } from '../run/report-run.js';
import type { TraceEvent } from '../trace.js';
import { FinishedKeys } from './finished-keys.js';
import type { SharedSearch } from './shared-search.js';

/** The state space in which instances are validated, and what explains a divergence in it. */
export type SearchTarget = Pick<Model, 'space' | 'guards' | 'constants'>;

/** Keeps the table of keys within 800 MB. */
const maxFinished = 50_000_000;

/** The number of final states that are kept. If every instance ends in a new one, they would grow with the log. */
const maxFinalStates = 10_000;

/** A frontier of the shared search in which instances have ended. */
interface Ending {
  readonly id: number;
  frontier: number;
  /** The number of finished instances when one last ended here. */
  lastUse: number;
}

/** The endings that are not an ID. */
const [failed, unknown] = [-1, -2];

/** Remembers the states in which each finished instance ended, so that a later event of it can be judged. */
export class FinishedInstances {
  readonly #endings = new FinishedKeys();
  readonly #byId = new Map<number, Ending>();
  readonly #byFrontier = new Map<number, Ending>();

  get size(): number {
    return this.#endings.size;
  }

  has(key: string): boolean {
    return this.#endings.get(key) !== undefined;
  }

  /**
   * @param frontier negative if the states are unknown
   * @throws InputError `limit`
   */
  add({ place }: TraceEvent, key: string, conforms: boolean, frontier: number): void {
    if (this.size >= maxFinished) {
      const message = `more than ${thousands(maxFinished)} instances have finished, so the rest of the log was not checked. Validate the log in parts.`;
      throw limitError(message, place);
    }
    if (!conforms || frontier < 0) return this.#endings.set(key, conforms ? unknown : failed);
    const ending = this.#byFrontier.getOrInsertComputed(frontier, () => ({
      id: this.size,
      frontier,
      lastUse: 0,
    }));
    ending.lastUse = this.size;
    this.#byId.set(ending.id, ending);
    this.#endings.set(key, ending.id);
  }

  /** Moves the most recent endings to a search that has just been renewed, and forgets the others. */
  moveTo(search: SharedSearch, move: (frontier: number) => number): void {
    const endings = [...this.#byId.values()].toSorted((a, b) => b.lastUse - a.lastUse);
    this.#byId.clear();
    this.#byFrontier.clear();
    let states = 0;
    for (const ending of endings) {
      if (states >= maxFinalStates) return;
      ending.frontier = move(ending.frontier);
      states += search.states(ending)?.length ?? 0;
      this.#byId.set(ending.id, ending);
      this.#byFrontier.set(ending.frontier, ending);
    }
  }

  /**
   * Returns a validator that starts where an instance ended, and marks the instance as failed.
   *
   * @returns undefined if its states are unknown; `failed` if it has already been counted as not conforming
   */
  resume(
    key: string,
    { name, warnings }: Pick<Model, 'name' | 'warnings'>,
    search: SharedSearch | undefined,
    openTarget: () => SearchTarget,
  ): TraceValidator | 'failed' | undefined {
    const ending = this.#endings.get(key) ?? unknown;
    if (ending === failed) return 'failed';
    this.#endings.set(key, failed);
    const frontier = this.#byId.get(ending)?.frontier;
    if (frontier === undefined || search === undefined) return undefined;
    const target = openTarget();
    const initial = search.save(frontier).map(renewalOf(target.space).load);
    const resumed = { ...target, space: { ...target.space, initial } };
    return { name, warnings, judge: (trace, options) => validateAgainstSpace(trace, resumed, options) };
  }
}
