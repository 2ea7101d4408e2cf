/** A table is never disabled before it has this many entries. */
const minEntriesToDisable = 20_000;

const initialSlots = 32;

/** Keys of up to this many words are looked up without a loop. */
const maxShortKeyWords = 4;

/** A memoization hash table. A key is a bit-packed state (32-bit words) ANDed with `mask`; a value is a non-zero result. */
export class MemoTable {
  /** The read set: the bits of the state that the memoized formula reads. */
  readonly mask: Int32Array;
  /** The words with a non-zero mask, as a bit set of their indices modulo 32. */
  maskedWordBitmap = 0;
  /** A buffer for a masked state. */
  readonly maskedState: Int32Array;
  size = 0;
  #lookups = 0;
  /** Set once most lookups miss, so that memoizing costs more than it saves. */
  isDisabled = false;
  /** The index and the mask of each word of the key. Zeros pad it to at least `maxShortKeyWords` words. */
  readonly #keyLayout: Int32Array;
  #keyWidth = 0;
  /**
   * Each slot has a result (0 if empty) followed by its key. They are adjacent because CPU cache misses dominate the cost.
   */
  #slots: Int32Array = new Int32Array(initialSlots);
  #slotMask = initialSlots - 1;

  /**
   * The mask starts empty, and grows with `widen`.
   *
   * @param width the number of words in a state
   */
  constructor(width: number) {
    this.mask = new Int32Array(width);
    this.maskedState = new Int32Array(width);
    this.#keyLayout = new Int32Array(2 * Math.max(width, maxShortKeyWords));
  }

  /**
   * Adds bits to the mask. Existing entries stay valid only if those bits were unset in their states, or did not affect
   * their results.
   */
  widen(word: number, bits: number): void {
    if (bits === 0) return;
    let keyIndex = 0;
    while (keyIndex < this.#keyWidth && this.#keyLayout[2 * keyIndex] !== word) keyIndex++;
    if (keyIndex === this.#keyWidth) this.#rebuild(this.#slotMask + 1, keyIndex + 1);
    this.mask[word] = (this.mask[word] as number) | bits;
    this.maskedWordBitmap |= 1 << word;
    this.#keyLayout[2 * keyIndex] = word;
    this.#keyLayout[2 * keyIndex + 1] = this.mask[word];
  }

  /** The result for the state at offset `at` of `states`, or 0 if there is none. */
  get(states: Int32Array, at: number): number {
    this.#lookups += 1;
    const width = this.#keyWidth;
    const slots = this.#slots;
    if (width > maxShortKeyWords || width === 0) return slots[this.#offsetOf(states, at)] as number;
    const layout = this.#keyLayout;
    const a = keyWord(layout, 0, states, at);
    const b = keyWord(layout, 1, states, at);
    const c = keyWord(layout, 2, states, at);
    const d = keyWord(layout, 3, states, at);
    for (
      let slot = finalizeHash(hashTerm(a, 0) + hashTerm(b, 1) + hashTerm(c, 2) + hashTerm(d, 3));
      ;
      slot++
    ) {
      const offset = (slot & this.#slotMask) * (width + 1);
      const result = slots[offset] as number;
      const isMatch =
        slots[offset + 1] === a &&
        (width < 2 || slots[offset + 2] === b) &&
        (width < 3 || slots[offset + 3] === c) &&
        (width < 4 || slots[offset + 4] === d);
      if (isMatch || result === 0) return result;
    }
  }

  set(states: Int32Array, at: number, result: number): void {
    if (this.size * 2 > this.#slotMask) this.#rebuild(2 * (this.#slotMask + 1), this.#keyWidth);
    this.size += 1;
    const offset = this.#offsetOf(states, at);
    this.#slots[offset] = result;
    for (let i = 0; i < this.#keyWidth; i++)
      this.#slots[offset + 1 + i] = keyWord(this.#keyLayout, i, states, at);
    if (this.size > minEntriesToDisable && this.size * 4 > this.#lookups * 3) this.isDisabled = true;
  }

  /** The offset of the slot that holds a state's key, or of a free slot if the key is absent. */
  #offsetOf(states: Int32Array, at: number): number {
    const width = this.#keyWidth;
    const layout = this.#keyLayout;
    const slots = this.#slots;
    let hash = 0;
    for (let i = 0; i < width; i++) hash = (hash + hashTerm(keyWord(layout, i, states, at), i)) | 0;
    for (let slot = finalizeHash(hash); ; slot++) {
      const offset = (slot & this.#slotMask) * (width + 1);
      if (slots[offset] === 0) return offset;
      let i = 0;
      while (i < width && slots[offset + 1 + i] === keyWord(layout, i, states, at)) i++;
      if (i === width) return offset;
    }
  }

  /** @param width the number of words in a key. Added words are 0 in all existing entries. */
  #rebuild(count: number, width: number): void {
    const old = this.#slots;
    const oldWidth = this.#keyWidth;
    const slots = new Int32Array(count * (width + 1));
    for (let from = 0; from < old.length; from += oldWidth + 1) {
      if (old[from] === 0) continue;
      let hash = 0;
      for (let i = 0; i < oldWidth; i++) hash = (hash + hashTerm(old[from + 1 + i] as number, i)) | 0;
      let slot = finalizeHash(hash) & (count - 1);
      while (slots[slot * (width + 1)] !== 0) slot = (slot + 1) & (count - 1);
      for (let i = 0; i <= oldWidth; i++) slots[slot * (width + 1) + i] = old[from + i] as number;
    }
    this.#slots = slots;
    this.#slotMask = count - 1;
    this.#keyWidth = width;
  }
}

function keyWord(layout: Int32Array, index: number, states: Int32Array, at: number): number {
  return (states[at + (layout[2 * index] as number)] as number) & (layout[2 * index + 1] as number);
}

/**
 * The contribution of one key word to the hash. A zero word contributes 0. A variable's bit field might lie entirely in
 * the high bits of a word, and multiplication alone would not spread those.
 */
function hashTerm(word: number, index: number): number {
  const product = Math.imul(word ^ (word >>> 16), 0x9e3779b1);
  const rotation = 7 * index + 1;
  return (product << rotation) | (product >>> -rotation);
}

function finalizeHash(sum: number): number {
  const hash = Math.imul(sum ^ (sum >>> 15), 0x2c1b3c6d);
  return (hash ^ (hash >>> 15)) & 0x3fffffff;
}
