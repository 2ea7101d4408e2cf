import { isStressTest } from '../platform.js';

/** Small enough to stay in the CPU cache. */
const maxWords = isStressTest ? 256 : 1 << 18;

/**
 * The keys that a worker has recently sent to the main thread. Its tasks are merged in the order in which it runs them, so
 * sending one of these again could add no state. The cache is direct-mapped: it may forget a key, but it compares whole keys.
 */
export class RecentStates {
  readonly #keyWidth: number;
  readonly #mask: number;
  /** Each slot has a tag, which is never 0, and then the key. */
  readonly #slots: Int32Array;

  constructor(keyWidth: number) {
    const count = 2 ** Math.max(0, Math.floor(Math.log2(maxWords / (1 + keyWidth))));
    this.#keyWidth = keyWidth;
    this.#mask = count - 1;
    this.#slots = new Int32Array(count * (1 + keyWidth));
  }

  /** Remembers a key. @returns false if it was known */
  add(source: Int32Array, at: number, hash: number): boolean {
    const slots = this.#slots;
    const width = this.#keyWidth;
    const start = (hash & this.#mask) * (1 + width);
    let difference = (slots[start] as number) ^ (hash | 1);
    for (let i = 0; i < width && difference === 0; i++)
      difference = (slots[start + 1 + i] as number) ^ (source[at + i] as number);
    if (difference === 0) return false;
    slots[start] = hash | 1;
    for (let i = 0; i < width; i++) slots[start + 1 + i] = source[at + i] as number;
    return true;
  }
}
