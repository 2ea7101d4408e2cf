import { hashOf, SeenSet } from '../search/seen-set.js';

/** Numbers 32-bit words from 0, in about ten bytes each. A packed function can have millions of different values. */
export class ElementIds {
  readonly #words = new SeenSet({ keyWidth: 1, stateAt: 0, stride: 1 }, 64);
  readonly #key = new Int32Array(1);

  get size(): number {
    return this.#words.rows;
  }

  /** Negative if the word has not been added. */
  idOf(word: number): number {
    this.#key[0] = word;
    return this.#words.find(this.#key, 0, hashOf(this.#key, 0, 1));
  }

  wordAt(id: number): number {
    return this.#words.segment(id)[this.#words.start(id)] as number;
  }

  add(word: number): number {
    if (this.size === this.#words.capacity) this.#words.grow();
    this.#key[0] = word;
    return this.#words.add(this.#key, 0, hashOf(this.#key, 0, 1));
  }
}
