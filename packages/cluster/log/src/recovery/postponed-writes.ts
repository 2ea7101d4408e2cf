import { setTimeout as sleep } from 'node:timers/promises';
import { isDiskFull } from '../errors.js';

const retryMs = 250;

/** Writes that wait for disk space, in order. */
export class PostponedWrites {
  readonly #cancelled = new AbortController();
  readonly #fail: (error: unknown) => void;
  #last = Promise.resolve();

  constructor(fail: (error: unknown) => void) {
    this.#fail = fail;
  }

  /** @param attempt returns false, or throws `disk-full`, if there is still no space */
  add(attempt: () => Promise<boolean>): void {
    this.#last = this.#last.then(() => this.#retry(attempt));
  }

  /** Waits for an attempt in progress, and prevents further ones. */
  cancel(): Promise<void> {
    this.#cancelled.abort();
    return this.#last;
  }

  async #retry(attempt: () => Promise<boolean>): Promise<void> {
    const { signal } = this.#cancelled;
    while (await sleep(retryMs, true, { signal, ref: false }).catch(() => false)) {
      try {
        if (await attempt()) return;
      } catch (error) {
        if (!isDiskFull(error)) return this.#fail(error);
      }
    }
  }
}
