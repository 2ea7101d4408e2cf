import { ensureCapacity, IntList } from '@synod/spec/internal';

/** Like `TupleTable`, for lists of 32-bit integers of any length: interns them, and numbers them in insertion order. */
export class ListTable {
  #words: Int32Array = new Int32Array(4096);
  /** Where each list starts in `#words`, and finally where the last one ends. */
  readonly #starts = new IntList();
  /** Open addressing. A slot has two words: a list's number plus one, and its hash. */
  #slots = new Int32Array(4096);

  constructor() {
    this.#starts.push(0);
  }

  /** Adds the list if it is new, and returns its number. */
  add(list: readonly number[]): number {
    let hash = list.length;
    for (const word of list) {
      hash = Math.imul(hash ^ word, 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    const slots = this.#slots;
    const mask = slots.length - 2;
    let slot = hash & mask;
    for (; slots[slot] !== 0; slot = (slot + 2) & mask) {
      const id = (slots[slot] as number) - 1;
      if (slots[slot + 1] === hash && this.#equals(id, list)) return id;
    }
    const id = this.#starts.length - 1;
    let end = this.#starts.at(id);
    this.#words = ensureCapacity(this.#words, end + list.length);
    for (const word of list) this.#words[end++] = word;
    this.#starts.push(end);
    slots[slot] = id + 1;
    slots[slot + 1] = hash;
    if (4 * id > slots.length) this.#rehash();
    return id;
  }

  #equals(id: number, list: readonly number[]): boolean {
    const start = this.#starts.at(id);
    if (this.#starts.at(id + 1) - start !== list.length) return false;
    for (let i = 0; i < list.length; i++) if (this.#words[start + i] !== list[i]) return false;
    return true;
  }

  #rehash(): void {
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    const mask = slots.length - 2;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from] === 0) continue;
      let slot = (old[from + 1] as number) & mask;
      while (slots[slot] !== 0) slot = (slot + 2) & mask;
      slots[slot] = old[from] as number;
      slots[slot + 1] = old[from + 1] as number;
    }
    this.#slots = slots;
  }
}
