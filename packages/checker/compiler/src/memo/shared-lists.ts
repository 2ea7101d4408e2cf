import { isStressTest } from '../platform.js';
import { hashOf } from '../search/seen-set.js';

export interface SharedListsMemory {
  /** At 0: where the next entry starts. An entry has its group, its masked state and the list. */
  readonly entries: Int32Array;
  /** The offset of an entry, or 0. An entry that collides with another one replaces it. */
  readonly slots: Int32Array;
}

const wordsPerThread = isStressTest ? 2 ** 10 : 2 ** 22;
/** The counter has a cache line of its own. */
const firstEntry = 32;
const field = { group: 0, key: 1 } as const;

/** @param threads a power of two */
export function allocateSharedLists(threads: number): SharedListsMemory {
  const entryWords = wordsPerThread * Math.min(threads, 16);
  const entries = new Int32Array(new SharedArrayBuffer(4 * entryWords));
  entries[0] = firstEntry;
  return { entries, slots: new Int32Array(new SharedArrayBuffer(entryWords / 4)) };
}

/** Starts again if little room is left. No other thread may be using the lists. */
export function renewSharedLists({ entries, slots }: SharedListsMemory): void {
  if ((entries[0] as number) < (7 / 8) * entries.length) return;
  slots.fill(0);
  entries[0] = firstEntry;
}

/**
 * A cache of successor lists for all threads of a search, behind their own memo tables.
 */
export class SharedLists {
  readonly entries: Int32Array;
  readonly #slots: Int32Array;

  constructor({ entries, slots }: SharedListsMemory) {
    this.entries = entries;
    this.#slots = slots;
  }

  /** The offset in `entries` of the list for a masked state, or 0. */
  find(group: number, key: Int32Array): number {
    const { entries } = this;
    const at = Atomics.load(this.#slots, this.#slotOf(group, key));
    if (at === 0 || entries[at + field.group] !== group) return 0;
    for (let i = 0; i < key.length; i++) if (entries[at + field.key + i] !== key[i]) return 0;
    return at + field.key + key.length;
  }

  /** Publishes the words of `lists` from `start` to `end`, if there is room. */
  add(group: number, key: Int32Array, lists: Int32Array, start: number, end: number): void {
    const { entries } = this;
    const size = field.key + key.length + end - start;
    if ((entries[0] as number) + size > entries.length) return;
    const at = Atomics.add(entries, 0, size);
    if (at + size > entries.length) return;
    entries[at + field.group] = group;
    let to = at + field.key;
    for (let i = 0; i < key.length; i++) entries[to++] = key[i] as number;
    for (let i = start; i < end; i++) entries[to++] = lists[i] as number;
    Atomics.store(this.#slots, this.#slotOf(group, key), at);
  }

  #slotOf(group: number, key: Int32Array): number {
    return (hashOf(key, 0, key.length) + Math.imul(group, 0x9e3779b1)) & (this.#slots.length - 1);
  }
}
