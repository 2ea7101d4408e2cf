import { captureStack, frameText, isUsersCode, placeOf, userFramesOf } from './location.js';

interface Wait {
  readonly stack: Error;
  /** How many of the user's frames belong to it. */
  readonly depth: number;
  readonly isCallback: boolean;
}

/** The waits inside `perform`. One alone hides a race too, if the code after it touches anything but its result. */
export class LoneWaits {
  readonly #waits = new Map<string, Wait>();

  /** Takes the callers of a promise's reaction, which a query builder's `then` may have added for the user. */
  noteReaction(callers: readonly NodeJS.CallSite[]): void {
    const index = callers.findIndex(isUsersCode);
    const callee = callers[index - 1]?.getFunctionName() ?? '';
    const isUsersWait = index === 0 || /\b(?:then|catch|finally)$/.test(callee);
    if (isUsersWait) this.#add(callers.slice(index, index + 1), false);
  }

  /** Takes the callers of a promise's `resolve` or `reject`. */
  noteCallback(callers: readonly NodeJS.CallSite[]): void {
    this.#add(callers.filter(isUsersCode), true);
  }

  async placesWithEffects(): Promise<readonly string[]> {
    if (this.#waits.size === 0) return [];
    // Most searches need no parser.
    const { onlyForwardsResult } = await import('./continuations.js');
    return [...this.#waits.values()].flatMap(({ stack, depth, isCallback }) => {
      const frames = userFramesOf(stack).slice(0, depth);
      return frames.filter((frame) => !onlyForwardsResult(frame, isCallback)).map(frameText);
    });
  }

  #add(callers: readonly NodeJS.CallSite[], isCallback: boolean): void {
    const key = callers.map(placeOf).join();
    if (callers.length === 0 || this.#waits.has(key)) return;
    this.#waits.set(key, { stack: captureStack(), depth: callers.length, isCallback });
  }
}
