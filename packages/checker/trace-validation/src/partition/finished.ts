import { getOrCreate, limitError } from '@synod/state-space/core/internal';
import type { Model } from '@synod/state-space/internal';
import { thousands } from '@synod/tla';
import { type TraceValidator, validateAgainstSpace } from '../report-run.js';
import type { TraceEvent } from '../trace.js';
import { FinishedKeys } from './finished-keys.js';

/** The state space in which a shared search runs, and what explains a divergence in it. */
export type SearchTarget = Pick<Model, 'space' | 'guards' | 'constants'>;

/** Keeps the table of keys within 800 MB. */
const maxFinished = 50_000_000;

/** The endings that are not an index of a set of states. */
const [failed, unknown] = [-1, -2];

/** Remembers the states in which each finished instance ended, so that a later event of it can be judged. */
export class FinishedInstances {
  readonly #endings = new FinishedKeys();
  readonly #states: (readonly number[])[] = [];
  /** A search returns the same array for the same frontier. */
  readonly #indexes = new Map<readonly number[], number>();

  get size(): number {
    return this.#endings.size;
  }

  has(key: string): boolean {
    return this.#endings.get(key) !== undefined;
  }

  /**
   * @param states undefined if they are unknown
   * @throws InputError `limit`
   */
  add({ place }: TraceEvent, key: string, conforms: boolean, states: readonly number[] | undefined): void {
    if (this.size >= maxFinished) {
      const message = `more than ${thousands(maxFinished)} instances have finished, so the rest of the log was not checked. Validate the log in parts.`;
      throw limitError(message, place);
    }
    if (!conforms || states === undefined) this.#endings.set(key, conforms ? unknown : failed);
    else
      this.#endings.set(
        key,
        getOrCreate(this.#indexes, states, () => this.#states.push(states) - 1),
      );
  }

  /**
   * Returns a validator that starts where an instance ended, and marks the instance as failed.
   *
   * @returns undefined if its states are unknown; `failed` if it has already been counted as not conforming
   */
  resume(
    key: string,
    { name, warnings }: Pick<Model, 'name' | 'warnings'>,
    target: SearchTarget | undefined,
  ): TraceValidator | 'failed' | undefined {
    const ending = this.#endings.get(key) ?? unknown;
    if (ending === failed) return 'failed';
    this.#endings.set(key, failed);
    const initial = this.#states[ending];
    if (initial === undefined || target === undefined) return undefined;
    const resumed = { ...target, space: { ...target.space, initial } };
    return { name, warnings, judge: (trace, options) => validateAgainstSpace(trace, resumed, options) };
  }
}
