import { inspect, types } from 'node:util';

export interface RunError {
  readonly title: string;
  readonly cause: unknown;
}

const scenarioLabel = 'the scenario';

/** The scenario and the tasks of one run, and the errors that fail it. */
export class Tasks {
  /** The labels of those that have started, but not finished. */
  readonly unfinished: string[] = [];
  readonly errors: RunError[] = [];
  /** A task may still fail after escaped work, and a rejection would then reach the test runner. */
  isOver = false;
  /** The task that first threw each error. */
  readonly #throwers = new Map<unknown, string>();
  /** By the promise that `spawn` returned. */
  readonly #hasLostRace = new Map<unknown, boolean>();
  #finished = 0;
  #mostLive = 0;

  /** The scenario usually just waits for its tasks, so it is named only if they have finished. */
  get unfinishedText(): string {
    return this.unfinished.filter((label, _, all) => all.length === 1 || label !== scenarioLabel).join(', ');
  }

  /** Whether there were several tasks, but each was spawned only after the one before had finished. */
  get wereSerial(): boolean {
    return this.#hasLostRace.size > 1 && this.#mostLive === 1;
  }

  /** Describes the first error of a task. If the run has not failed, then something caught it. */
  get firstFailure(): string | undefined {
    const [first] = this.#throwers;
    return first && `${first[1]} (${errorText(first[0]).split('\n', 1)[0]})`;
  }

  /** Fails the run. The error is blamed on the task that threw it, however it has propagated since. */
  fail(title: string, cause: unknown): void {
    const thrower = this.#throwers.get(cause);
    this.errors.push({ title: thrower === undefined ? title : `${thrower} failed`, cause });
  }

  startScenario(scenario: () => unknown): void {
    const onError = (cause: unknown): void => this.fail('the scenario failed', cause);
    void this.#track(scenarioLabel, scenario, () => undefined, onError);
  }

  /** If nobody handles a rejection of the result, Node reports it, and that fails the run. */
  create<Result>(label: string, task: () => Result): { start: () => void; result: Promise<Awaited<Result>> } {
    let start!: () => void;
    const result = new Promise<Awaited<Result>>((resolve, reject) => {
      const onError = (cause: unknown): void => {
        if (!this.#throwers.has(cause)) this.#throwers.set(cause, label);
        if (this.isOver || isAssertionError(cause) || this.#hasLostRace.get(result) === true)
          this.fail(label, cause);
        else reject(cause);
      };
      start = () => void this.#track(label, task, resolve, onError);
    });
    this.#hasLostRace.set(result, false);
    this.#mostLive = Math.max(this.#mostLive, this.#hasLostRace.size - this.#finished);
    return { start, result };
  }

  /** `Promise.race` and `Promise.any` swallow the errors of their losers, which nobody awaits any more. */
  watchRace(values: unknown, race: Promise<unknown>): Promise<unknown> {
    const entrants: unknown[] = Array.isArray(values) || values instanceof Set ? [...values] : [];
    const results = entrants.filter((value) => this.#hasLostRace.has(value));
    if (results.length === 0) return race;
    return race.finally(() => {
      for (const result of results) this.#hasLostRace.set(result, true);
    });
  }

  async #track<Result>(
    label: string,
    task: () => Result,
    onResult: (result: Awaited<Result>) => void,
    onError: (cause: unknown) => void,
  ): Promise<void> {
    this.unfinished.push(label);
    try {
      onResult(await task());
    } catch (cause) {
      onError(cause);
    }
    this.unfinished.splice(this.unfinished.indexOf(label), 1);
    if (label !== scenarioLabel) this.#finished += 1;
  }
}

/** Recognizes those of node:assert, Chai, vitest and Jest. */
function isAssertionError(cause: unknown): boolean {
  const error: Partial<Error> = Object(cause);
  return error.name === 'AssertionError' || 'matcherResult' in error;
}

export function errorText(cause: unknown): string {
  return types.isNativeError(cause) || cause instanceof Error ? String(cause) : inspect(cause);
}
