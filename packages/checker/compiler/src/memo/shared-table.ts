import { hashOf } from '../search/seen-set.js';

/** The memory of a shared table, which can be sent to other threads. */
export interface SharedTableMemory {
  /** The header, followed by the element list (see `SharedTable`). */
  readonly memory: SharedArrayBuffer;
  readonly entries: SharedArrayBuffer;
  readonly offsets: SharedArrayBuffer;
  readonly slots: SharedArrayBuffer;
}

/** An array in shared memory that any thread may grow. */
class GrowableWords {
  readonly buffer: SharedArrayBuffer;
  /** A fixed-length view, because a view that tracks the length of its buffer is many times slower. */
  #view: Int32Array = new Int32Array(0);

  constructor(buffer: SharedArrayBuffer = new SharedArrayBuffer(1 << 16, { maxByteLength: 2 ** 32 })) {
    this.buffer = buffer;
  }

  /** A view of at least this many words. Only the lock holder may request more words than have been written. */
  viewOf(length: number): Int32Array {
    if (length > this.#view.length) {
      const { buffer } = this;
      if (length * 4 > buffer.byteLength)
        buffer.grow(Math.max(length * 4, Math.min(buffer.byteLength * 2, buffer.maxByteLength)));
      this.#view = new Int32Array(buffer, 0, buffer.byteLength / 4);
    }
    return this.#view;
  }
}

/** The words of the header. `elements` is read very often, so it has its own cache line to avoid false sharing. */
const header = { lock: 0, nextId: 1, entriesEnd: 2, slots: 3, elements: 32, end: 64 } as const;
const maxLoadFactor = 3 / 4;
const spinsBeforeSleep = 200;
/** A timeout of over a minute, because a worker that runs out of memory may be terminated while it holds the lock. */
const maxLockAttempts = 2_000_000;

/**
 * Interns sequences of 32-bit words, so that equal sequences have the same id in all threads. The table also holds an
 * append-only list of the elements seen in bit-packed variables, as (variable, encoded value) pairs. Writing takes a
 * lock; reading does not, because published data is immutable.
 */
export class SharedTable {
  readonly #list: GrowableWords;
  readonly #header: Int32Array;
  /** Each entry is a sequence's length, followed by its words. */
  readonly #entries: GrowableWords;
  /** The offset of each entry, by id. */
  readonly #offsets: GrowableWords;
  /** An open-addressing hash table. Each slot has a hash and an id, which is 0 if the slot is free. */
  readonly #slots: GrowableWords;

  /** @param from the memory of another thread's table or, for a new table, the first id to assign */
  constructor(from: SharedTableMemory | number) {
    const memory = typeof from === 'number' ? undefined : from;
    this.#list = new GrowableWords(memory?.memory);
    this.#entries = new GrowableWords(memory?.entries);
    this.#offsets = new GrowableWords(memory?.offsets);
    this.#slots = new GrowableWords(memory?.slots);
    this.#header = this.#list.viewOf(header.end);
    if (typeof from !== 'number') return;
    this.#header[header.nextId] = from;
    this.#header[header.slots] = 1 << 12;
  }

  get memory(): SharedTableMemory {
    const [list, entries, offsets, slots] = [this.#list, this.#entries, this.#offsets, this.#slots];
    return { memory: list.buffer, entries: entries.buffer, offsets: offsets.buffer, slots: slots.buffer };
  }

  get bytes(): number {
    const head = this.#header;
    const pairs = (head[header.slots] as number) + (head[header.elements] as number);
    return 8 * pairs + 4 * ((head[header.entriesEnd] as number) + (head[header.nextId] as number));
  }

  get elementCount(): number {
    return Atomics.load(this.#header, header.elements);
  }

  element(index: number): readonly [variable: number, word: number] {
    const at = header.end + 2 * index;
    const list = this.#list.viewOf(at + 2);
    return [list[at] as number, list[at + 1] as number];
  }

  /** Appends an element, unless another thread has made the list longer than `count`. */
  appendElement(count: number, variable: number, word: number): void {
    this.#lock();
    try {
      if (this.elementCount !== count) return;
      const at = header.end + 2 * count;
      this.#list.viewOf(at + 2).set([variable, word], at);
      Atomics.store(this.#header, header.elements, count + 1);
    } finally {
      Atomics.store(this.#header, header.lock, 0);
    }
  }

  /** The word sequence that was interned under this id. */
  read(id: number): number[] {
    const at = this.#offsets.viewOf(id + 1)[id] as number;
    const length = this.#entries.viewOf(at + 1)[at] as number;
    const entries = this.#entries.viewOf(at + 1 + length);
    const words: number[] = [];
    for (let i = 0; i < length; i++) words.push(entries[at + 1 + i] as number);
    return words;
  }

  /** Interns the first `length` words, and returns their id. @param reserved the id to assign if the sequence is new */
  intern(words: Int32Array, length: number, reserved: number = 0): number {
    const hash = hashOf(words, 0, length);
    const head = this.#header;
    this.#lock();
    try {
      while ((head[header.nextId] as number) > maxLoadFactor * (head[header.slots] as number))
        this.#growSlots();
      const mask = (head[header.slots] as number) - 1;
      const slots = this.#slots.viewOf(2 * (mask + 1));
      let slot = hash & mask;
      for (let existing; (existing = slots[2 * slot + 1] as number) !== 0; slot = (slot + 1) & mask)
        if (slots[2 * slot] === hash && this.#matches(existing, words, length)) return existing;
      const id = reserved || (head[header.nextId] as number);
      if (reserved === 0) head[header.nextId] = id + 1;
      this.#store(id, words, length);
      slots[2 * slot] = hash;
      slots[2 * slot + 1] = id;
      return id;
    } finally {
      Atomics.store(head, header.lock, 0);
    }
  }

  #matches(id: number, words: Int32Array, length: number): boolean {
    const at = this.#offsets.viewOf(id + 1)[id] as number;
    const entries = this.#entries.viewOf(this.#header[header.entriesEnd] as number);
    if (entries[at] !== length) return false;
    for (let i = 0; i < length; i++) if (entries[at + 1 + i] !== words[i]) return false;
    return true;
  }

  #store(id: number, words: Int32Array, length: number): void {
    const at = this.#header[header.entriesEnd] as number;
    const entries = this.#entries.viewOf(at + 1 + length);
    entries[at] = length;
    for (let i = 0; i < length; i++) entries[at + 1 + i] = words[i] as number;
    this.#offsets.viewOf(id + 1)[id] = at;
    this.#header[header.entriesEnd] = at + 1 + length;
  }

  #growSlots(): void {
    const count = this.#header[header.slots] as number;
    const slots = this.#slots.viewOf(4 * count);
    const old = slots.slice(0, 2 * count);
    const mask = 2 * count - 1;
    slots.fill(0, 0, old.length);
    for (let at = 0; at < old.length; at += 2) {
      if (old[at + 1] === 0) continue;
      let slot = (old[at] as number) & mask;
      while (slots[2 * slot + 1] !== 0) slot = (slot + 1) & mask;
      slots[2 * slot] = old[at] as number;
      slots[2 * slot + 1] = old[at + 1] as number;
    }
    this.#header[header.slots] = 2 * count;
  }

  /** The lock is held for less time than it takes to wake a thread, so a waiting thread polls it. */
  #lock(): void {
    for (let attempts = 0; Atomics.compareExchange(this.#header, header.lock, 0, 1) !== 0; attempts++) {
      if (attempts === maxLockAttempts)
        throw new Error('a thread terminated while holding the lock of the shared value table');
      if (attempts >= spinsBeforeSleep) Atomics.wait(this.#header, header.lock, 1, 0.05);
    }
  }
}
