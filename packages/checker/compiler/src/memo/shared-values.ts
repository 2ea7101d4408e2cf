import { ensureCapacity, IntList } from '@synod/spec/internal';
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
import { type ConcreteValue, FUNCTION, InternedValue, MODEL, SET, STRING } from '../values/types.js';
import type { BitLayout } from './bit-fields.js';
import { SharedTable, type SharedTableMemory } from './shared-table.js';

/** The data that lets another thread use the same state encoding. */
export interface SharedEncoding extends SharedTableMemory {
  /** The bit layout: the field size of each bit-packed variable. */
  readonly rooms: BitLayout;
}

/**
 * The first shared id. Lower ids are the same in every table: FALSE, TRUE and the placeholder for a masked-out
 * variable.
 */
const firstSharedId = (maskedWord >> 1) + 1;

/**
 * Encodes values as 32-bit words consistently across threads. An odd word holds a small integer, and an even word the
 * id of an interned value. Each thread has its own intern table, so the values in states get shared ids from a table in
 * shared memory. A thread decodes another thread's value lazily, on first read.
 */
export class SharedValues {
  /** Maps a shared id to the value's word in this thread's intern table, or 0 if it has not been built here. */
  #localWords: Int32Array = new Int32Array(1 << 12);
  /** Maps a value's id in this thread's intern table to its shared id, or 0 if this thread has not looked it up. */
  #sharedIds: Int32Array = new Int32Array(1 << 12);
  /** How many set elements, function domains and function values of bit-packed variables this thread has imported. */
  #elementCount = 0;
  /** Until there is a shared table: the variable and the word of each of them. */
  readonly #unsharedElements = new IntList();
  readonly #onElement: (variable: number, word: number) => void;
  /** Undefined while there is only one thread, which allocates ids from `#count`. */
  #table: SharedTable | undefined;
  #count = firstSharedId;
  #scratch: Int32Array = new Int32Array(64);

  /**
   * @param onElement is called once for each element of a packed variable, in the same order in all threads
   * @param memory in a worker, the memory of the main thread's table
   */
  constructor(onElement: (variable: number, word: number) => void, memory?: SharedTableMemory) {
    this.#onElement = onElement;
    this.#table = memory && new SharedTable(memory);
  }

  /** The shared table, for passing to other threads. The first call copies the existing values into it. */
  share(): SharedTableMemory {
    if (this.#table === undefined) {
      const table = new SharedTable(this.#count);
      this.#table = table;
      for (let sharedId = firstSharedId; sharedId < this.#count; sharedId++)
        this.#publish(table, this.valueOf(sharedId << 1), sharedId);
      const elements = this.#unsharedElements;
      for (let index = 0; index < this.#elementCount; index++)
        table.appendElement(index, elements.at(2 * index), elements.at(2 * index + 1));
    }
    return this.#table.memory;
  }

  /** The memory that the shared table occupies. */
  get bytes(): number {
    return this.#table?.bytes ?? 0;
  }

  wordOf(value: ConcreteValue): number {
    const local = wordOf(value);
    if ((local & 1) === 1 || local <= maskedWord) return local;
    const sharedIds = this.#sharedIds;
    const cached = local >> 1 < sharedIds.length ? (sharedIds[local >> 1] as number) : 0;
    if (cached !== 0) return cached << 1;
    const sharedId = this.#table === undefined ? this.#count++ : this.#publish(this.#table, value);
    this.#register(sharedId, local);
    return sharedId << 1;
  }

  valueOf(word: number): ConcreteValue {
    if ((word & 1) === 1 || word <= maskedWord) return valueOf(word);
    const words = this.#localWords;
    const local = word >> 1 < words.length ? (words[word >> 1] as number) : 0;
    return local === 0 ? this.#build(word >> 1) : valueOf(local);
  }

  /** Publishes an element of a packed variable to all threads, unless it is already known. */
  publishElement(variable: number, word: number, isKnown: () => boolean): void {
    const table = this.#table;
    if (table === undefined) {
      this.#addElement(variable, word);
      this.#unsharedElements.push(variable);
      this.#unsharedElements.push(word);
      return;
    }
    // Another thread may append first, and may append the same element.
    for (this.catchUp(); !isKnown(); this.catchUp()) table.appendElement(this.#elementCount, variable, word);
  }

  get isBehind(): boolean {
    return this.#elementCount < (this.#table?.elementCount ?? 0);
  }

  /** Adds the elements that other threads have published. Call it before using their states. */
  catchUp(): void {
    const table = this.#table;
    if (table === undefined) return;
    for (const end = table.elementCount; this.#elementCount < end;) {
      const [variable, word] = table.element(this.#elementCount);
      this.#addElement(variable, word);
    }
  }

  #addElement(variable: number, word: number): void {
    this.#onElement(variable, word);
    this.#elementCount += 1;
  }

  #register(sharedId: number, local: number): void {
    this.#sharedIds = ensureCapacity(this.#sharedIds, (local >> 1) + 1);
    this.#localWords = ensureCapacity(this.#localWords, sharedId + 1);
    this.#sharedIds[local >> 1] = sharedId;
    this.#localWords[sharedId] = local;
  }

  /** Interns a value in the shared table. The key is its contents (for a function, ending with the domain), then its kind. */
  #publish(table: SharedTable, value: ConcreteValue, reservedId?: number): number {
    const contents: number[] = [];
    if (!(value instanceof InternedValue)) contents.push(Number(value));
    else if (value.kind === STRING || value.kind === MODEL) {
      const text = textOf(value);
      for (let i = 0; i < text.length; i++) contents.push(text.charCodeAt(i));
    } else {
      for (const item of value.items) contents.push(this.wordOf(item));
      if (value.kind === FUNCTION) contents.push(this.wordOf(valueOf(value.shape.id << 1)));
    }
    contents.push(value instanceof InternedValue ? value.kind : INTEGER);
    const words = (this.#scratch = ensureCapacity(this.#scratch, contents.length));
    for (let i = 0; i < contents.length; i++) words[i] = contents[i] as number;
    return table.intern(words, contents.length, reservedId);
  }

  #build(sharedId: number): ConcreteValue {
    const contents = (this.#table as SharedTable).read(sharedId);
    const kind = contents.pop();
    let value: ConcreteValue;
    if (kind === INTEGER) value = contents[0] as number;
    else if (kind === STRING || kind === MODEL) {
      const text = contents.map((code) => String.fromCharCode(code)).join('');
      value = kind === STRING ? internString(text) : internModelValue(text);
    } else {
      const domain = kind === SET ? undefined : (this.valueOf(contents.pop() as number) as InternedValue);
      const items: ConcreteValue[] = [];
      for (const word of contents) items.push(this.valueOf(word));
      // All threads sort a set in the same order.
      value = domain === undefined ? sortedSet(items) : internFunction(shapeOn(domain), items);
    }
    this.#register(sharedId, wordOf(value));
    return value;
  }
}

/** The kind tag of an integer in the shared table. */
const INTEGER = 10;
