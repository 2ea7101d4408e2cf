import { key } from '@synod/tla';
import { SharedMemory } from '../../remember/state-words.js';
import type { Engine } from '../engine.js';

/**
 * The states that an exploration has found, numbered from 0 in the order in which one thread finds them. A state's row is its key
 * (what tells it from others), and its words where they are not the key. Rows lie in segments, so that nothing is copied when there
 * are more. The hash table has a number for each: that of its row, and above it those bits of the hash that did not choose the slot,
 * so that a row is hardly ever read in vain.
 *
 * One thread adds. Others may look for states meanwhile: they see a state, or do not see it yet.
 */
export class StateTable {
  readonly layout: RowLayout;
  /** How many there are. Only the thread that adds knows. */
  rows = 0;
  /** For how many there is room. */
  room = 0;
  /** The sum of values that were read only to bring them near. It is kept so that the compiler does not remove the reads. */
  ahead = 0;
  #segments: Int32Array[] = [];
  #slots: Int32Array = new Int32Array(0);
  #mask = 0;

  /** @param memory what another thread's table lies in; a new table without it */
  constructor(layout: RowLayout, memory?: TableMemory) {
    this.layout = layout;
    if (memory === undefined) this.#reserve(firstSlots);
    else this.attach(memory);
  }

  /** The bytes that rows and hash table take. What lies behind the last row is reserved and not used. */
  get bytes(): number {
    return (this.rows * this.layout.stride + this.#slots.length) * 4;
  }

  /** The bytes that it would take after growing, were every row used. */
  get bytesGrown(): number {
    return (this.room * 2 * this.layout.stride + this.#slots.length * 2) * 4;
  }

  get memory(): TableMemory {
    return {
      slots: this.#slots.buffer as SharedArrayBuffer,
      segments: this.#segments.map(({ buffer }) => buffer as SharedArrayBuffer),
    };
  }

  /** Goes on with the memory that another thread's table has grown to. */
  attach(memory: TableMemory): void {
    this.#segments = memory.segments.map((buffer) => new Int32Array(buffer));
    this.#setSlots(new Int32Array(memory.slots));
  }

  segment(row: number): Int32Array {
    return this.#segments[row >>> segmentBits] as Int32Array;
  }

  start(row: number): number {
    return (row & segmentMask) * this.layout.stride;
  }

  /** Reads the slot of a state with this hash, so that it is near when the state is looked for. */
  touch(hash: number): void {
    this.ahead |= this.#slots[hash & this.#mask] as number;
  }

  /** The row of a state; below 0 if there is none. @param hash {@link hashOf} its key, which lies at this index */
  find(source: Int32Array, at: number, hash: number): number {
    const slots = this.#slots;
    const mask = this.#mask;
    let slot = hash & mask;
    for (let entry = slots[slot] as number; entry !== 0; entry = slots[slot] as number) {
      if (((entry ^ hash) & ~mask) === 0 && this.#same((entry & mask) - 1, source, at))
        return (entry & mask) - 1;
      slot = (slot + 1) & mask;
    }
    return ~slot;
  }

  /** Adds a state, for which there must be room. @returns its row if it is new, `~row` if it is there */
  add(source: Int32Array, at: number, hash: number): number {
    const found = this.find(source, at, hash);
    if (found >= 0) return ~found;
    const row = this.rows++;
    const segment = this.segment(row);
    const start = this.start(row);
    const { stride } = this.layout;
    for (let i = 0; i < stride; i++) segment[start + i] = source[at + i] as number;
    // So written, it is seen by no thread before its words are.
    Atomics.store(this.#slots, ~found, (hash & ~this.#mask) | (row + 1));
    return row;
  }

  /** Twice the room. Threads that look for states go on in the old slots until they attach to the new ones. */
  grow(): void {
    this.#reserve(this.#slots.length * 2);
    const { keyWidth } = this.layout;
    const slots = this.#slots;
    const mask = this.#mask;
    for (let row = 0; row < this.rows; row++) {
      const hash = hashOf(this.segment(row), this.start(row), keyWidth);
      let slot = hash & mask;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = (hash & ~mask) | (row + 1);
    }
  }

  #reserve(slots: number): void {
    // The old one is let go of first: it is made anew from the rows.
    this.#slots = new Int32Array(0);
    this.#setSlots(new Int32Array(new SharedMemory(slots * 4)));
    while (this.#segments.length << segmentBits < this.room) {
      this.#segments.push(new Int32Array(new SharedMemory((this.layout.stride << segmentBits) * 4)));
    }
  }

  #setSlots(slots: Int32Array): void {
    this.#slots = slots;
    this.#mask = slots.length - 1;
    this.room = Math.floor(slots.length * fullest);
  }

  #same(row: number, source: Int32Array, at: number): boolean {
    const segment = this.segment(row);
    const start = this.start(row);
    const { keyWidth } = this.layout;
    for (let i = 0; i < keyWidth; i++) if (segment[start + i] !== source[at + i]) return false;
    return true;
  }
}

/** The parts of a table that serve to find successors of rows, and to take them. */
export type Rows = Pick<StateTable, 'layout' | 'rows' | 'room' | 'segment' | 'start' | 'touch'>;

/** The parts of a row: the key from 0 on, and the state's words from `stateAt` on. */
export interface RowLayout {
  readonly keyWidth: number;
  readonly stateAt: number;
  readonly stride: number;
}

/** The memory of a table. It can be sent to other threads, which attach to it. */
export interface TableMemory {
  readonly slots: SharedArrayBuffer;
  readonly segments: readonly SharedArrayBuffer[];
}

/** Room for 430,000 states: most searches need no more, and memory that is not used costs nothing. */
const firstSlots = 1 << 19;
/** How much of the slots may be taken. Few rows are read in vain, so that it may be much. */
const fullest = 5 / 6;
const segmentBits = 16;
const segmentMask = (1 << segmentBits) - 1;

/** A hash of words: of all their bits, in all its bits. */
export function hashOf(words: Int32Array, at: number, width: number): number {
  let hash = 0;
  for (let i = at; i < at + width; i++) {
    hash = Math.imul(((hash << 15) | (hash >>> 17)) ^ (words[i] as number), 0x9e3779b1);
  }
  const half = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return half ^ (half >>> 13);
}

export type WriteKey = NonNullable<Engine['representative']>;

/**
 * The key that tells states apart: their words, unless there is a SYMMETRY or a VIEW. Then it has to be written.
 *
 * As TLC does it: of several states that are the same, the one found first is kept, and is the one that is expanded.
 */
export function keysOf(engine: Engine): { readonly layout: RowLayout; readonly write?: WriteKey } {
  const { width, representative, view } = engine;
  if (view !== undefined) return { layout: separate(1, width), write: viewKey(engine, view) };
  if (representative !== undefined) return { layout: separate(width, width), write: representative };
  return { layout: { keyWidth: width, stateAt: 0, stride: width } };
}

function separate(keyWidth: number, width: number): RowLayout {
  return { keyWidth, stateAt: keyWidth, stride: keyWidth + width };
}

/** The number of the state's view: that of its representative, where there is SYMMETRY as well. */
function viewKey({ width, representative }: Engine, view: NonNullable<Engine['view']>): WriteKey {
  const numbers = new Map<string, number>();
  const scratch = new Int32Array(width);
  return (states, at, target, targetAt) => {
    representative?.(states, at, scratch, 0);
    const text = key(representative === undefined ? view(states, at) : view(scratch, 0));
    const number = numbers.get(text) ?? numbers.size;
    numbers.set(text, number);
    target[targetAt] = number;
  };
}
