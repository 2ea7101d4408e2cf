import { inspect } from 'node:util';

export interface RunError {
  readonly title: string;
  readonly cause: unknown;
}

type Listener = (isFulfilled: boolean, outcome: unknown) => void;

const scenarioLabel = 'the scenario';

/** The scenario and the tasks of one run, and the errors that fail it. */
export class Tasks {
  /** The labels of those that have started, but not finished. */
  readonly unfinished: string[] = [];
  readonly errors: RunError[] = [];
  /** A task may still fail after escaped work, and a rejection would then reach the test runner. */
  isOver = false;
  /** The task that first threw each error. */
  readonly throwers: Map<unknown, string> = new Map();
  /** What to call when a task ends, by the promise that `spawn` returned. A reaction would count as handling its error. */
  readonly #live = new Map<unknown, Listener[]>();
  #count = 0;
  #mostLive = 0;

  /** The scenario usually just waits for its tasks, so it is named only if they have finished. */
  get unfinishedText(): string {
    return this.unfinished.filter((label, _, all) => all.length === 1 || label !== scenarioLabel).join(', ');
  }

  get liveCount(): number {
    return this.#live.size;
  }

  /** Whether there were several tasks, but each was spawned only after the one before had finished. */
  get wereSerial(): boolean {
    return this.#count > 1 && this.#mostLive === 1;
  }

  /** Whether the scenario is waiting beside a task that has had no other to unblock it. */
  get awaitsLoneTask(): boolean {
    return this.#mostLive === 1 && this.#live.size === 1 && this.unfinished.includes(scenarioLabel);
  }

  /** Fails the run. The error is blamed on the task that threw it, however it has propagated since. */
  fail(title: string, cause: unknown): void {
    const thrower = this.throwers.get(cause);
    this.errors.push({ title: thrower === undefined ? title : `${thrower} failed`, cause });
  }

  startScenario(scenario: () => unknown, onEnd: () => void): void {
    const onError = (cause: unknown): void => this.fail('the scenario failed', cause);
    const onResult = (result: unknown): void =>
      result === false ? onError(new Error('it returned false')) : onEnd();
    void this.#track(scenarioLabel, scenario, onResult, onError);
  }

  /** If nobody handles a rejection of the result, Node reports it, and that fails the run. */
  create<Result>(label: string, task: () => Result): { start: () => void; result: Promise<Awaited<Result>> } {
    let start!: () => void;
    const result = new Promise<Awaited<Result>>((resolve, reject) => {
      const onResult = (value: Awaited<Result>): void => {
        resolve(value);
        this.#end(result, true, value);
      };
      const onError = (cause: unknown): void => {
        if (!this.throwers.has(cause)) this.throwers.set(cause, label);
        if (this.isOver || isAssertionError(cause)) this.fail(label, cause);
        else reject(cause);
        this.#end(result, false, cause);
      };
      start = () => void this.#track(label, task, onResult, onError);
    });
    this.#live.set(result, []);
    this.#count += 1;
    this.#mostLive = Math.max(this.#mostLive, this.#live.size);
    return { start, result };
  }

  /** `Promise.race` would swallow the errors of its losers, so it gets a stand-in for each task. */
  race(values: unknown, race: (entrants: unknown) => Promise<unknown>): Promise<unknown> {
    const entrants: unknown[] = Array.isArray(values) || values instanceof Set ? [...values] : [];
    if (!entrants.some((value) => this.#live.has(value))) return race(values);
    const standIn = (result: Promise<unknown>): Promise<unknown> =>
      new Promise((resolve, reject) => {
        this.#live.get(result)?.push((isFulfilled, outcome) => {
          if (isFulfilled) return resolve(outcome);
          if (isPending(winner)) result.catch(() => undefined);
          return reject(outcome);
        });
      });
    const standIns = entrants.map((value) =>
      this.#live.has(value) ? standIn(value as Promise<unknown>) : value,
    );
    const winner = race(standIns);
    return winner;
  }

  #end(result: unknown, isFulfilled: boolean, outcome: unknown): void {
    for (const listener of this.#live.get(result) ?? []) listener(isFulfilled, outcome);
    this.#live.delete(result);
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
  }
}

/** A reaction could also tell, but it would count as handling a rejection. */
function isPending(promise: Promise<unknown>): boolean {
  return /^Promise \{\s*<pending>/.test(inspect(promise, { depth: 0, colors: false }));
}

/** Recognizes those of node:assert, Chai, vitest and Jest. */
export function isAssertionError(cause: unknown): boolean {
  const error: Partial<Error> = Object(cause);
  return error.name === 'AssertionError' || 'matcherResult' in error;
}

export function errorText(cause: unknown): string {
  return Error.isError(cause) || cause instanceof Error ? String(cause) : inspect(cause);
}
