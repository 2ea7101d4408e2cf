/**
 * Hash multipliers for the words of a state. They are powers of an odd number: with multiples, small words would
 * collide.
 */
const hashFactors = new Int32Array(16).fill(1);
for (let i = 1; i < 16; i++) hashFactors[i] = Math.imul(hashFactors[i - 1] as number, 0x9e3779b1);

/** A table is never disabled before it has this many entries. */
const minEntriesToDisable = 20_000;

/** A hash table from the masked words of a state to a non-zero result. */
export class MemoTable {
  /** The bits of the state that are read. */
  readonly mask: Int32Array;
  /** The indices of the words with a non-zero mask. */
  readonly #used: number[] = [];
  size = 0;
  #lookups = 0;
  /** Set once most lookups miss, so that memoizing costs more than it saves. */
  isDisabled = false;
  /**
   * Each slot has a result (0 if empty) followed by its key. They are adjacent because cache misses dominate the cost.
   */
  #slots: Int32Array = new Int32Array(1 << 5);
  #slotMask = (1 << 5) - 1;

  /** The mask starts empty, and grows with `widen`. @param width the number of words in a state */
  constructor(width: number) {
    this.mask = new Int32Array(width);
  }

  /**
   * Adds bits to the mask. Existing entries stay valid only if those bits were unset in their states, or did not affect
   * their results.
   */
  widen(word: number, bits: number): void {
    if (this.mask[word] === 0 && bits !== 0) this.#rebuild(this.#slotMask + 1, word);
    this.mask[word] = (this.mask[word] as number) | bits;
  }

  /** The result for a state, or 0 if there is none. */
  get(states: Int32Array, at: number): number {
    this.#lookups += 1;
    return this.#slots[this.#offsetOf(states, at)] as number;
  }

  set(states: Int32Array, at: number, result: number): void {
    if (this.size * 2 > this.#slotMask) this.#rebuild(2 * (this.#slotMask + 1));
    this.size += 1;
    if (this.size > minEntriesToDisable && this.size * 4 > this.#lookups * 3) this.isDisabled = true;
    this.#put(states, at, result);
  }

  #put(states: Int32Array, at: number, result: number): void {
    let offset = this.#offsetOf(states, at);
    this.#slots[offset] = result;
    for (const word of this.#used)
      this.#slots[++offset] = (states[at + word] as number) & (this.mask[word] as number);
  }

  #offsetOf(states: Int32Array, at: number): number {
    const used = this.#used;
    const { mask } = this;
    let hash = 0;
    for (let i = 0; i < used.length; i++) {
      const word = used[i] as number;
      const read = (states[at + word] as number) & (mask[word] as number);
      hash = (hash + Math.imul(read, hashFactors[word & 15] as number)) | 0;
    }
    hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
    const slotWords = this.#slots;
    const slotMask = this.#slotMask;
    for (let slot = (hash ^ (hash >>> 13)) & slotMask; ; slot = (slot + 1) & slotMask) {
      const offset = slot * (used.length + 1);
      if (slotWords[offset] === 0) return offset;
      let i = 0;
      for (; i < used.length; i++) {
        const word = used[i] as number;
        if (slotWords[offset + 1 + i] !== ((states[at + word] as number) & (mask[word] as number))) break;
      }
      if (i === used.length) return offset;
    }
  }

  /** @param newWord a word to add to the key, which is 0 in all existing entries */
  #rebuild(slots: number, newWord?: number): void {
    const old = this.#slots;
    const words = [...this.#used];
    if (newWord !== undefined) this.#used.push(newWord);
    this.#slots = new Int32Array(slots * (this.#used.length + 1));
    this.#slotMask = slots - 1;
    const state = new Int32Array(this.mask.length);
    for (let offset = 0; offset < old.length; offset += words.length + 1) {
      for (const [i, word] of words.entries()) state[word] = old[offset + 1 + i] as number;
      if (old[offset] !== 0) this.#put(state, 0, old[offset] as number);
    }
  }
}
