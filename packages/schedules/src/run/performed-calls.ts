import { captureStack, frameText, isUsersCode, placeOf, userFramesOf } from './location.js';

/** In frames. It must reach through a database driver. */
export const maxDepth: number = 100;

interface Calls {
  readonly key: string;
  readonly stack: Error;
  /** The range of the user's frames that are calls. */
  readonly start: number;
  readonly end: number;
}

/** The user's asynchronous calls inside `perform`. Even a lone one hides a race, if the code around it has effects. */
export class PerformedCalls {
  readonly #calls = new Map<string, Calls>();
  readonly #entries = new WeakMap<object, Calls | undefined>();

  note(callers: readonly NodeJS.CallSite[]): void {
    this.#add(this.#callsOf(callers, 0));
  }

  /** An async function creates its own promise on entry, even if all that it does is synchronous. */
  notePromise(promise: object, parent: object | undefined, callers: readonly NodeJS.CallSite[]): void {
    const isEntry = parent === undefined && callers[0] !== undefined && isUsersCode(callers[0]);
    this.#add(this.#callsOf(callers, isEntry ? 1 : 0));
    if (isEntry) this.#entries.set(promise, this.#callsOf(callers, 0));
  }

  /** That promise has a job if the function returns a query builder, which starts only then. */
  noteJob(promise: object): void {
    this.#add(this.#entries.get(promise));
  }

  async placesWithEffects(): Promise<readonly string[]> {
    if (this.#calls.size === 0) return [];
    // Most searches need no parser.
    const { callsWithEffects } = await import('./effects.js');
    const frames = [...this.#calls.values()].flatMap(({ stack, start, end }) =>
      userFramesOf(stack).slice(start, end),
    );
    const files = [...new Set(frames.map(({ file }) => file))];
    return files
      .flatMap((file) =>
        callsWithEffects(
          file,
          frames.filter((frame) => frame.file === file),
        ),
      )
      .map(frameText);
  }

  /** Undefined if there are none, or they are known. */
  #callsOf(callers: readonly NodeJS.CallSite[], start: number): Calls | undefined {
    const own = callers.filter(isUsersCode);
    const key = own.slice(start).map(placeOf).join();
    if (key === '' || this.#calls.has(key)) return undefined;
    return { key, stack: captureStack(2 * maxDepth), start, end: own.length };
  }

  #add(calls: Calls | undefined): void {
    if (calls !== undefined) this.#calls.set(calls.key, calls);
  }
}
