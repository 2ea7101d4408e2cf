import { isStressTest, SharedMemory } from '../platform.js';
import { compileFactory, unrolledHash } from '../unroll.js';

/**
 * The seen set: the states that a search has found, numbered from 0 in the order in which a single-threaded search finds
 * them. Unlike TLC's fingerprint set, it stores whole states, so a hash collision cannot hide one.
 *
 * Each state is stored in a row: its key, followed by the encoded state if that differs from the key (under VIEW or
 * SYMMETRY). Rows are stored in segments, so growing copies nothing. Each hash table slot holds a row number in its low
 * bits and the high bits of the hash as a tag, so a lookup rarely reads a row that does not match.
 *
 * Only one thread inserts. Others may look states up concurrently, among the rows that it has told them of.
 */
export class SeenSet {
  readonly layout: RowLayout;
  /** The number of states. In another thread: the number of those whose rows it may read. */
  rows = 0;
  /** The number of states that fit without growing. */
  capacity = 0;
  /** Accumulates the prefetched words, so that the JIT compiler does not remove the reads. */
  prefetchSink = 0;
  #segments: Int32Array[] = [];
  #slots: Int32Array = new Int32Array(0);
  #mask = 0;
  readonly #external: ExternalStates | undefined;

  /** @param memory the memory of another thread's set to attach to, or the initial number of slots: a power of two */
  constructor(layout: RowLayout, memory: SeenSetMemory | number = initialSlots) {
    this.layout = layout;
    this.#external = layout.external;
    if (typeof memory === 'number') this.#reserve(memory);
    else this.attach(memory);
  }

  /** The bytes that the hash table and this many rows use. */
  bytesFor(rows: number): number {
    return (rows * this.layout.stride + this.#slots.length) * 4 + (this.#external?.bytes ?? 0);
  }

  /** The bytes of the smallest hash table that holds this many states. */
  tableBytesFor(rows: number): number {
    return 4 * 2 ** Math.ceil(Math.log2(rows / maxLoadFactor));
  }

  /** The bytes that the set would use if it grew once more and then filled up. */
  get bytesAfterGrowing(): number {
    return (this.capacity * 2 * this.layout.stride + this.#slots.length * 2) * 4;
  }

  get memory(): SeenSetMemory {
    return {
      slots: this.#slots.buffer as SharedArrayBuffer,
      segments: this.#segments.map(({ buffer }) => buffer as SharedArrayBuffer),
      external: this.#external?.memory,
    };
  }

  /** Increases whenever {@link memory} changes. */
  get version(): number {
    return this.#slots.length + (this.#external?.memory.length ?? 0);
  }

  /** Switches to the memory of another thread's set, after that set has grown. */
  attach(memory: SeenSetMemory): void {
    this.#segments = memory.segments.map((buffer) => new Int32Array(buffer));
    this.#setSlots(new Int32Array(memory.slots));
    this.#external?.attach(memory.external ?? []);
  }

  /** The segment that holds a row. */
  segment(row: number): Int32Array {
    return this.#segments[row >>> segmentBits] as Int32Array;
  }

  /** The offset of a row within its segment, in words. */
  start(row: number): number {
    return (row & segmentMask) * this.layout.stride;
  }

  /** Loads the slot for this hash into the CPU cache, ahead of the lookup. */
  prefetch(hash: number): void {
    this.prefetchSink |= this.#slots[hash & this.#mask] as number;
  }

  /**
   * The row of a state, or a negative number if it is absent.
   *
   * @param hash the {@link hashOf} value of the state's key, which starts at `source[at]`
   */
  find(source: Int32Array, at: number, hash: number): number {
    const slots = this.#slots;
    const mask = this.#mask;
    let slot = hash & mask;
    for (let entry = slots[slot] as number; entry !== 0; entry = slots[slot] as number) {
      if (((entry ^ hash) & ~mask) === 0) {
        const row = (entry & mask) - 1;
        if (row < this.rows && this.isSame(this.segment(row), this.start(row), source, at)) return row;
      }
      slot = (slot + 1) & mask;
    }
    return ~slot;
  }

  /** Inserts a state. There must be capacity for it. @returns its row if it is new, or `~row` if it has been seen */
  add(source: Int32Array, at: number, hash: number): number {
    const lookup = this.find(source, at, hash);
    if (lookup >= 0) return ~lookup;
    const row = this.#store(source, at, hash, ~lookup);
    this.#external?.keep(this.segment(row), this.start(row));
    return row;
  }

  /** Inserts a state that is known to be new, and whose external state is stored. @returns its row */
  append(source: Int32Array, at: number, hash: number): number {
    let slot = hash & this.#mask;
    while (this.#slots[slot] !== 0) slot = (slot + 1) & this.#mask;
    return this.#store(source, at, hash, slot);
  }

  /** Whether a stored row has the state of a new one. */
  isSame(stored: Int32Array, storedAt: number, source: Int32Array, at: number): boolean {
    const { keyWidth } = this.layout;
    for (let i = 0; i < keyWidth; i++) if (stored[storedAt + i] !== source[at + i]) return false;
    return this.#external === undefined || this.#external.isSame(stored, storedAt, source, at);
  }

  /**
   * Doubles the capacity, up to `maxRows`. Other threads keep reading the old slots until they reattach.
   *
   * @param indexTogether lets all threads fill the new table, unless it returns false
   */
  grow(maxRows?: number, indexTogether?: () => boolean): void {
    this.#reserve(this.#slots.length * 2, maxRows);
    if (indexTogether?.() !== true) this.index(0, this.rows, false);
  }

  /** Enters rows into the hash table, unless they are in it. @param isShared whether other threads do so too */
  index(first: number, end: number, isShared: boolean): void {
    const { keyWidth } = this.layout;
    const slots = this.#slots;
    const mask = this.#mask;
    // Rows are hashed in batches, so that the cache misses of their slots overlap.
    const hashes = new Int32Array(128);
    for (let from = first; from < end; from += hashes.length) {
      const count = Math.min(hashes.length, end - from);
      for (let i = 0; i < count; i++)
        hashes[i] = hashOf(this.segment(from + i), this.start(from + i), keyWidth);
      for (let i = 0; i < count; i++) this.prefetch(hashes[i] as number);
      for (let i = 0; i < count; i++) {
        const hash = hashes[i] as number;
        const entry = (hash & ~mask) | (from + i + 1);
        for (let slot = hash & mask, found; (found = slots[slot]) !== entry;) {
          if (found !== 0) slot = (slot + 1) & mask;
          else if (isShared) Atomics.compareExchange(slots, slot, 0, entry);
          else slots[slot] = entry;
        }
      }
    }
  }

  #store(source: Int32Array, at: number, hash: number, slot: number): number {
    const row = this.rows++;
    const segment = this.segment(row);
    const start = this.start(row);
    const { stride } = this.layout;
    for (let i = 0; i < stride; i++) segment[start + i] = source[at + i] as number;
    this.#slots[slot] = (hash & ~this.#mask) | (row + 1);
    return row;
  }

  #reserve(slots: number, maxRows = Number.POSITIVE_INFINITY): void {
    // Release the old slots first. The new ones are rebuilt from the rows.
    this.#slots = new Int32Array(0);
    this.#setSlots(new Int32Array(new SharedMemory(slots * 4)));
    this.capacity = Math.min(this.capacity, maxRows);
    while (this.#segments.length << segmentBits < this.capacity) {
      this.#segments.push(new Int32Array(new SharedMemory((this.layout.stride << segmentBits) * 4)));
    }
  }

  #setSlots(slots: Int32Array): void {
    this.#slots = slots;
    this.#mask = slots.length - 1;
    this.capacity = Math.floor(slots.length * maxLoadFactor);
  }
}

/** The part of a seen set that expanding and inserting states needs. */
export type Rows = Pick<SeenSet, 'layout' | 'rows' | 'segment' | 'start' | 'prefetch'>;

/** The layout of a row: the key starts at 0, and the state's words at `stateAt`. */
export interface RowLayout {
  readonly keyWidth: number;
  readonly stateAt: number;
  readonly stride: number;
  readonly external?: ExternalStates;
}

/** Holds states of varying size. A row then has only a hash for its key, and a reference for its state. */
export interface ExternalStates {
  readonly bytes: number;
  /** Compares the states of a stored row and a new one, whose keys are equal. */
  isSame(stored: Int32Array, storedAt: number, row: Int32Array, at: number): boolean;
  /** Stores the state of a row that has just been added. It may change the reference. */
  keep(row: Int32Array, at: number): void;
  /** The arrays that hold the states. The list only grows, and only in the main thread. */
  readonly memory: readonly ArrayBufferView[];
  attach(memory: readonly ArrayBufferView[]): void;
  /** Adds enough memory for a round. */
  reserveForThreads(threads: number): void;
}

/** The memory of a seen set. It can be sent to other threads, which attach to it. */
export interface SeenSetMemory {
  readonly slots: SharedArrayBuffer;
  readonly segments: readonly SharedArrayBuffer[];
  readonly external: ExternalStates['memory'] | undefined;
}

/** Enough for 430,000 states, which covers most searches. Untouched memory costs nothing. */
const initialSlots = isStressTest ? 1 << 4 : 1 << 19;
/** A high load factor is acceptable, because probing rarely reads a row. */
const maxLoadFactor = 5 / 6;
const segmentBits = 16;
const segmentMask = (1 << segmentBits) - 1;

/** Hashes a range of words. Every input bit affects every output bit. */
export function hashOf(words: Int32Array, at: number, width: number): number {
  let hash = 0;
  for (let i = at; i < at + width; i++) {
    hash = Math.imul(((hash << 15) | (hash >>> 17)) ^ (words[i] as number), 0x9e3779b1);
  }
  const mixed = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
}

/** {@link hashOf}, unrolled for one width. */
export function compileHash(width: number): (words: Int32Array, at: number) => number {
  const code = `return function hashKey(words, at) {
    ${unrolledHash(width, (i) => `words[at + ${i}]`)}
    return hash;
  };`;
  return compileFactory([], code)() as ReturnType<typeof compileHash>;
}
