import { withRoom } from '@synod/spec';
import { SharedMemory } from '../platform.js';
import { nowhere } from '../values/errors.js';
import {
  internFunction,
  internModelValue,
  internString,
  maskedWord,
  shapeOn,
  sortedSet,
  textOf,
  valueOf,
  wordOf,
} from '../values/intern-table.js';
import { setOf } from '../values/primitives.js';
import { type ConcreteValue, FUNCTION, InternedValue, MODEL, SET, STRING } from '../values/types.js';
import type { BitLayout } from './bit-fields.js';

/** What another thread needs in order to use the same state encoding. */
export interface SharedEncoding {
  readonly rooms: BitLayout;
  readonly memory: SharedArrayBuffer;
}

/**
 * Maps values to state words consistently across threads. Each thread has its own intern table, so a thread that sees a
 * new value appends it to a journal in shared memory. The others replay the journal before they continue, so all number
 * the values in one order.
 */
export class SharedValues {
  /** Indexed by half of an even word. Odd words are small integers. */
  readonly #values: ConcreteValue[] = [false, true, valueOf(maskedWord)];
  /** Maps a value's id in this thread's intern table to its shared number, or 0 if it has none yet. */
  #numbers: Int32Array = new Int32Array(1 << 12);
  readonly #onElement: (variable: number, element: ConcreteValue) => void;
  readonly #journal: Int32Array;
  /** A fixed-length view of the journal's header, which is much faster to read than the growable view. */
  readonly #head: Int32Array;
  #readOffset: number = header;

  /**
   * @param onElement is called once for each element of a packed variable, in the same order in all threads
   * @param memory the journal of the main thread, in a worker
   */
  constructor(onElement: (variable: number, element: ConcreteValue) => void, memory?: SharedArrayBuffer) {
    this.#onElement = onElement;
    this.#journal = new Int32Array(memory ?? new SharedMemory(1 << 16, { maxByteLength: maxJournalBytes }));
    this.#head = new Int32Array(this.#journal.buffer, 0, header);
    Atomics.compareExchange(this.#head, end, 0, header);
  }

  /** The journal, for passing to other threads. */
  get memory(): SharedArrayBuffer {
    return this.#journal.buffer as SharedArrayBuffer;
  }

  wordOf(value: ConcreteValue): number {
    const local = wordOf(value);
    if ((local & 1) === 1 || local <= maskedWord) return local;
    return ((this.#numbers[local >> 1] as number) || this.#publishValue(value, local >> 1)) << 1;
  }

  valueOf(word: number): ConcreteValue {
    return (word & 1) === 1 ? word >> 1 : (this.#values[word >> 1] as ConcreteValue);
  }

  /** Publishes an element of a packed variable to all threads, unless it is already known. */
  publishElement(variable: number, element: ConcreteValue, isKnown: () => boolean): void {
    const word = this.wordOf(element);
    this.#withLock(() => {
      if (isKnown()) return;
      this.#append([variable, ELEMENT, word]);
      this.#onElement(variable, element);
    });
  }

  #publishValue(value: ConcreteValue, local: number): number {
    const serialized = this.#serialize(value);
    this.#withLock(() => {
      if (this.#numbers[local]) return;
      this.#append([this.#values.length, ...serialized]);
      this.#register(this.#values.length, value, local);
    });
    return this.#numbers[local] as number;
  }

  #register(number: number, value: ConcreteValue, local: number): void {
    this.#numbers = withRoom(this.#numbers, local + 1);
    this.#values[number] = value;
    this.#numbers[local] = number;
  }

  /** Replays the entries that other threads have appended. Call it before decoding their states. */
  catchUp(): void {
    const journal = this.#journal;
    while (this.#readOffset < Atomics.load(this.#head, end)) {
      const from = this.#readOffset + 3;
      const [length, number, kind] = journal.subarray(this.#readOffset, from) as unknown as [
        number,
        number,
        number,
      ];
      const words = journal.subarray(from, this.#readOffset + length);
      if (kind === ELEMENT) this.#onElement(number, this.valueOf(words[0] as number));
      else {
        const value = this.#deserialize(kind, words);
        this.#register(number, value, wordOf(value) >> 1);
      }
      this.#readOffset += length;
    }
  }

  /** Runs `add` under the lock, after catching up, because another thread may have added the same thing. */
  #withLock(add: () => void): void {
    const journal = this.#journal;
    while (Atomics.compareExchange(journal, lock, 0, 1) !== 0) Atomics.wait(journal, lock, 1);
    try {
      this.catchUp();
      add();
    } finally {
      Atomics.store(journal, lock, 0);
      Atomics.notify(journal, lock, 1);
    }
  }

  #append(entry: readonly number[]): void {
    append(this.#journal, entry);
    this.#readOffset = this.#journal[end] as number;
  }

  /** Serializes a value as its kind followed by its contents. */
  #serialize(value: ConcreteValue): readonly number[] {
    if (!(value instanceof InternedValue)) return [INTEGER, Number(value)];
    const { kind, items, shape } = value;
    if (kind === STRING || kind === MODEL)
      return [
        kind,
        ...textOf(value)
          .split('')
          .map((unit) => unit.charCodeAt(0)),
      ];
    const words = items.map((item) => this.wordOf(item));
    return kind === SET ? [SET, ...words] : [FUNCTION, this.wordOf(sortedSet(shape.domain)), ...words];
  }

  #deserialize(kind: number, words: Int32Array): ConcreteValue {
    if (kind === INTEGER) return words[0] as number;
    if (kind === STRING || kind === MODEL) {
      const text = Array.from(words, (code) => String.fromCharCode(code)).join('');
      return kind === STRING ? internString(text) : internModelValue(text);
    }
    const items = Array.from(words, (word) => this.valueOf(word));
    return kind === SET
      ? setOf(items, nowhere)
      : internFunction(shapeOn(items[0] as InternedValue), items.slice(1));
  }
}

const INTEGER = 10;
const ELEMENT = 11;
/** Offsets in the journal: the lock, the end of the entries, and the first entry. */
const [lock, end, header] = [0, 1, 2];
const maxJournalBytes = 2 ** 32;

/** An entry consists of its length, a number, a kind, and its words. */
function append(journal: Int32Array, entry: readonly number[]): void {
  const at = journal[end] as number;
  const next = at + entry.length + 1;
  const memory = journal.buffer as SharedArrayBuffer;
  if (next * 4 > memory.byteLength) memory.grow(Math.max(next * 4, memory.byteLength * 2));
  journal[at] = entry.length + 1;
  journal.set(entry, at + 1);
  Atomics.store(journal, end, next);
}
