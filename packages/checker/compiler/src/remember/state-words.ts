import { withRoom } from '@synod/spec';
import { FUNCTION, Item, MODEL, SET, STRING, type Stored } from '../values/item.js';
import { setOf } from '../values/set.js';
import { nowhere } from '../values/show.js';
import {
  internFunction,
  modelItem,
  shapeOn,
  sortedSet,
  stringItem,
  textOf,
  unreadWord,
  valueOf,
  wordOf,
} from '../values/store.js';
import type { Rooms } from './rooms.js';

/** The data with which a state means the same in another thread. */
export interface Joined {
  readonly rooms: Rooms;
  readonly memory: SharedArrayBuffer;
}

/**
 * The words of values in the states of a search. Each thread has its own values, but a word means the same in all of them: what one
 * thread meets, it writes into memory that the others read before they go on. So every thread knows all of it in one order.
 */
export class StateWords {
  /** By half of an even word. What is odd is an integer. */
  readonly #values: Stored[] = [false, true, valueOf(unreadWord)];
  /** Half of the word, by half of the word in this thread's store; 0 if there is none yet. */
  #numbers: Int32Array = new Int32Array(1 << 12);
  readonly #met: (variable: number, element: Stored) => void;
  readonly #log: Int32Array;
  /** Its beginning, which does not grow: reading that is much quicker. */
  readonly #head: Int32Array;
  #read: number = header;

  /**
   * @param met hears once of each element of a set that grows, in the same order in all threads
   * @param memory that of the thread that others follow
   */
  constructor(met: (variable: number, element: Stored) => void, memory?: SharedArrayBuffer) {
    this.#met = met;
    this.#log = new Int32Array(memory ?? new SharedMemory(1 << 16, { maxByteLength: mostBytes }));
    this.#head = new Int32Array(this.#log.buffer, 0, header);
    Atomics.compareExchange(this.#head, end, 0, header);
  }

  /** The memory of all that threads know: others can follow it. */
  get memory(): SharedArrayBuffer {
    return this.#log.buffer as SharedArrayBuffer;
  }

  wordOf(value: Stored): number {
    const own = wordOf(value);
    if ((own & 1) === 1 || own <= unreadWord) return own;
    return ((this.#numbers[own >> 1] as number) || this.#number(value, own >> 1)) << 1;
  }

  valueOf(word: number): Stored {
    return (word & 1) === 1 ? word >> 1 : (this.#values[word >> 1] as Stored);
  }

  /** Tells all threads of an element that may be new. */
  meet(variable: number, element: Stored, isKnown: () => boolean): void {
    const word = this.wordOf(element);
    this.#agree(() => {
      if (isKnown()) return;
      this.#tell([variable, ELEMENT, word]);
      this.#met(variable, element);
    });
  }

  #number(value: Stored, own: number): number {
    const written = this.#written(value);
    this.#agree(() => {
      if (this.#numbers[own]) return;
      this.#tell([this.#values.length, ...written]);
      this.#keep(this.#values.length, value, own);
    });
    return this.#numbers[own] as number;
  }

  #keep(number: number, value: Stored, own: number): void {
    this.#numbers = withRoom(this.#numbers, own + 1);
    this.#values[number] = value;
    this.#numbers[own] = number;
  }

  /** Reads what other threads have met. A state of theirs can be looked at after that. */
  catchUp(): void {
    const log = this.#log;
    while (this.#read < Atomics.load(this.#head, end)) {
      const from = this.#read + 3;
      const [length, number, kind] = log.subarray(this.#read, from) as unknown as [number, number, number];
      const words = log.subarray(from, this.#read + length);
      if (kind === ELEMENT) this.#met(number, this.valueOf(words[0] as number));
      else {
        const value = this.#made(kind, words);
        this.#keep(number, value, wordOf(value) >> 1);
      }
      this.#read += length;
    }
  }

  /** Adds something that may be new, unless it turns out that another thread has added it. */
  #agree(add: () => void): void {
    const log = this.#log;
    while (Atomics.compareExchange(log, lock, 0, 1) !== 0) Atomics.wait(log, lock, 1);
    try {
      this.catchUp();
      add();
    } finally {
      Atomics.store(log, lock, 0);
      Atomics.notify(log, lock, 1);
    }
  }

  #tell(entry: readonly number[]): void {
    append(this.#log, entry);
    this.#read = this.#log[end] as number;
  }

  /** The kind of a value, and what it is made of. */
  #written(value: Stored): readonly number[] {
    if (!(value instanceof Item)) return [INTEGER, Number(value)];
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

  #made(kind: number, words: Int32Array): Stored {
    if (kind === INTEGER) return words[0] as number;
    if (kind === STRING || kind === MODEL) {
      const text = Array.from(words, (code) => String.fromCharCode(code)).join('');
      return kind === STRING ? stringItem(text) : modelItem(text);
    }
    const items = Array.from(words, (word) => this.valueOf(word));
    return kind === SET ? setOf(items, nowhere) : internFunction(shapeOn(items[0] as Item), items.slice(1));
  }
}

const INTEGER = 10;
const ELEMENT = 11;
/** Where in the memory what stands: whether somebody writes, the end of what is written, the first entry. */
const [lock, end, header] = [0, 1, 2];
const mostBytes = 2 ** 32;

/** Most pages in a browser may not share memory. They have one thread, and plain memory does. */
export const SharedMemory: SharedArrayBufferConstructor =
  (globalThis as Partial<typeof globalThis>).SharedArrayBuffer ??
  (class extends ArrayBuffer {
    grow = (this as { resize?: unknown }).resize;
  } as unknown as SharedArrayBufferConstructor);

/** An entry has its length, a number, a kind, and words. */
function append(log: Int32Array, entry: readonly number[]): void {
  const at = log[end] as number;
  const next = at + entry.length + 1;
  const memory = log.buffer as SharedArrayBuffer;
  if (next * 4 > memory.byteLength) memory.grow(Math.max(next * 4, memory.byteLength * 2));
  log[at] = entry.length + 1;
  log.set(entry, at + 1);
  Atomics.store(log, end, next);
}
