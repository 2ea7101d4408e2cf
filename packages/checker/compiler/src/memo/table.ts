import { hashOf } from '../search/seen-set.js';
import { compileFactory, type Factory, unroll, unrolledHash } from '../unroll.js';

/** A table is never disabled before it has this many entries. */
const minEntriesToDisable = 20_000;

/** At the end of its life, fewer are enough. */
const minSampleSize = 500;

const initialSlots = 32;

/** Wider keys use a loop. A mask grows one word at a time, and each width's unrolled code starts in V8's interpreter. */
const maxUnrolledWords = 32;

/** A counter that several tables add their memory to. */
export interface MemoryUsage {
  bytes: number;
}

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
  /** The indices of the words with a non-zero mask, in the order in which a key stores them. */
  #keyWords: readonly number[] = [];
  /**
   * Each slot has a result (0 if empty) followed by its key. They are adjacent because CPU cache misses dominate the cost.
   */
  #slots: Int32Array = new Int32Array(initialSlots);
  #slotCount = initialSlots;
  /** Created on demand for the current mask and slots. */
  #probe: Probe | undefined;
  readonly #usage: MemoryUsage;

  /**
   * The mask starts empty, and grows with `widen`.
   *
   * @param width the number of words in a state
   */
  constructor(width: number, usage: MemoryUsage = { bytes: 0 }) {
    this.#usage = usage;
    this.mask = new Int32Array(width);
    this.maskedState = new Int32Array(width);
  }

  /**
   * Adds bits to the mask. Existing entries stay valid only if those bits were unset in their states, or did not affect
   * their results.
   */
  widen(word: number, bits: number): void {
    if (bits === 0) return;
    if (!this.#keyWords.includes(word)) this.#rebuild(this.#slotCount, [...this.#keyWords, word]);
    this.mask[word] = (this.mask[word] as number) | bits;
    this.maskedWordBitmap |= 1 << word;
    this.#probe = undefined;
  }

  /** The result for the state at offset `at` of `states`, or 0 if there is none. */
  get(states: Int32Array, at: number): number {
    this.#lookups += 1;
    return this.#slots[(this.#probe ?? this.#createProbe())(states, at)] as number;
  }

  set(states: Int32Array, at: number, result: number): void {
    const words = this.#keyWords;
    if (this.size * 2 >= this.#slotCount) this.#rebuild(2 * this.#slotCount, words);
    this.size += 1;
    const offset = (this.#probe ?? this.#createProbe())(states, at);
    for (let i = 0; i < words.length; i++) {
      const word = words[i] as number;
      this.#slots[offset + 1 + i] = (states[at + word] as number) & (this.mask[word] as number);
    }
    // Last, so that a time limit cannot leave a result under half a key.
    this.#slots[offset] = result;
    if (this.size > minEntriesToDisable && this.rarelyHits) this.#disable();
  }

  get rarelyHits(): boolean {
    return this.isDisabled || (this.size > minSampleSize && this.size * 4 > this.#lookups * 3);
  }

  #disable(): void {
    this.isDisabled = true;
    this.size = 0;
    this.#rebuild(initialSlots, this.#keyWords);
  }

  #createProbe(): Probe {
    const words = this.#keyWords;
    const masks = words.map((word) => this.mask[word] as number);
    return (this.#probe = createProbe(this.#slots, words, masks));
  }

  /** @param keyWords the current ones, and at most one more, which is 0 in all existing entries */
  #rebuild(count: number, keyWords: readonly number[]): void {
    const old = this.#slots;
    const oldSize = this.#keyWords.length + 1;
    const slots = new Int32Array(count * (keyWords.length + 1));
    if (this.size > 0) {
      // Each old slot is read as a state, whose key starts at word 1. A mask of 0 supplies the added word.
      const words = keyWords.map((_, i) => (i + 1) % oldSize);
      const masks = words.map((word) => (word === 0 ? 0 : -1));
      const probe = createProbe(slots, words, masks);
      for (let from = 0; from < old.length; from += oldSize) {
        if (old[from] === 0) continue;
        const to = probe(old, from);
        for (let i = 0; i < oldSize; i++) slots[to + i] = old[from + i] as number;
      }
    }
    this.#usage.bytes += slots.byteLength - old.byteLength;
    this.#slots = slots;
    this.#slotCount = count;
    this.#keyWords = keyWords;
    this.#probe = undefined;
  }
}

/** Returns the offset of the slot that holds a state's key, or of a free slot if the key is absent. */
type Probe = (states: Int32Array, at: number) => number;

/** Linear probing for keys that consist of these words of a state, each ANDed with its mask. */
function createProbe(slots: Int32Array, words: readonly number[], masks: readonly number[]): Probe {
  const { length: width } = words;
  if (width > maxUnrolledWords) return createLoopProbe(slots, Int32Array.from(words), Int32Array.from(masks));
  const factory = (probeFactories[width] ??= compileFactory(['slots', 'words', 'masks'], probeCode(width)));
  return factory(slots, words, masks) as Probe;
}

function createLoopProbe(slots: Int32Array, words: Int32Array, masks: Int32Array): Probe {
  const { length: width } = words;
  const last = slots.length / (width + 1) - 1;
  const key = new Int32Array(width);
  return (states, at) => {
    for (let i = 0; i < width; i++)
      key[i] = (states[at + (words[i] as number)] as number) & (masks[i] as number);
    for (let slot = hashOf(key, 0, width) & last; ; slot = (slot + 1) & last) {
      const offset = slot * (width + 1);
      let i = 0;
      while (i < width && slots[offset + 1 + i] === key[i]) i++;
      if (i === width || slots[offset] === 0) return offset;
    }
  };
}

/** By key width. All tables of one width share V8's optimized code. */
const probeFactories: Factory[] = [];

function probeCode(width: number): string {
  const isMatch = `(${unroll(width, (i) => `(slots[offset + ${i + 1}] ^ key${i}) | `, '')}0) === 0`;
  return `
    const last = (slots.length / ${width + 1} - 1) | 0;
    ${unroll(width, (i) => `const word${i} = words[${i}] | 0, mask${i} = masks[${i}] | 0;`)}
    return function probe(states, at) {
      ${unroll(width, (i) => `const key${i} = states[at + word${i}] & mask${i};`)}
      ${unrolledHash(width, (i) => `key${i}`)}
      for (let slot = hash & last; ; slot = (slot + 1) & last) {
        const offset = slot * ${width + 1};
        if (${isMatch} || slots[offset] === 0) return offset;
      }
    };`;
}
