import { withRoom } from '@synod/spec';
import type { Emit } from '../run/engine.js';
import { unreadWord } from '../values/store.js';
import { OtherRooms, speculate } from './layout.js';
import type { Memory, Parts, Reads } from './parts.js';

/** Finds the steps of one disjunct of the next-state relation, for some of its parameters. */
type Run = (states: Int32Array, at: number, emit: Emit) => void;

export interface Leaf {
  readonly run: Run;
  readonly reads: Reads;
}

/** Leaves with the same read set. One lookup in `memory` gives the successors of all its segments. */
interface Group {
  readonly memory: Memory;
  readonly segments: Segment[];
  /** The result of that lookup for the state that is being expanded. */
  start: number;
}

/** Consecutive leaves of one group. */
interface Segment {
  readonly group: Group;
  /** Its position among the segments of its group. */
  readonly index: number;
  readonly runs: Run[];
}

/** In place of the start of a list: these successors are not memoized, and are evaluated in the whole state. */
const unlisted = -1;

/**
 * Finds the steps from states, memoized by read set. They come in the order of the plain evaluator, which is TLC's, so a search finds the
 * same counterexample and stops with the same counts.
 */
export class Successors {
  /** How many times in a row the emitted state is generated. */
  multiplicity = 1;
  readonly #parts: Parts;
  readonly #groups: readonly Group[];
  readonly #segments: Segment[] = [];
  readonly #apply: Apply;
  /**
   * Lists of successors. Each begins with the offset of every segment's entries and of their end. An entry has a label, a multiplicity,
   * and for each word the bits that stay and those that are added.
   */
  #found: Int32Array = new Int32Array(1 << 12);
  #end = 1;
  readonly #size: number;

  constructor(parts: Parts, leaves: readonly Leaf[]) {
    this.#parts = parts;
    this.#apply = applierOf(parts.layout.out);
    this.#size = 2 + 2 * parts.layout.width;
    const groupOf = new Map<Leaf, Group>();
    this.#groups = parts.grouped(leaves).map(({ items, memory }) => {
      const group = { memory, segments: [], start: unlisted };
      for (const leaf of items) groupOf.set(leaf, group);
      return group;
    });
    for (const leaf of leaves) {
      const group = groupOf.get(leaf) as Group;
      if (this.#segments.at(-1)?.group !== group) {
        const segment = { group, index: group.segments.length, runs: [] };
        group.segments.push(segment);
        this.#segments.push(segment);
      }
      this.#segments.at(-1)?.runs.push(leaf.run);
    }
  }

  find(states: Int32Array, at: number, emit: Emit): void {
    for (let i = 0; i < this.#segments.length; i++) {
      const { group, index, runs } = this.#segments[i] as Segment;
      if (index === 0)
        group.start = group.memory.isLost
          ? unlisted
          : group.memory.get(states, at) || this.#learn(group, states, at);
      if (group.start === unlisted) {
        this.multiplicity = 1;
        for (const run of runs) run(states, at, emit);
      } else this.#tell(group.start + index, states, at, emit);
    }
  }

  /** @param segment where the offset of a segment's entries is */
  #tell(segment: number, states: Int32Array, at: number, emit: Emit): void {
    const found = this.#found;
    const end = found[segment + 1] as number;
    for (let entry = found[segment] as number; entry < end; entry += this.#size) {
      this.#apply(found, entry + 2, states, at);
      this.multiplicity = found[entry + 1] as number;
      emit(found[entry] as number);
    }
  }

  /** Finds the steps once, in the part of the state that is read. @returns the start of their list */
  #learn({ memory, segments }: Group, states: Int32Array, at: number): number {
    const row = this.#parts.masked(memory, states, at);
    // A successor with a new element may widen the mask.
    const mask = memory.mask.slice();
    const lists = speculate(() => segments.map(({ runs }) => this.#gather(runs, mask, row)));
    const start = lists === undefined ? unlisted : this.#list(lists);
    memory.set(states, at, start);
    // Then it is quicker to have a word for each variable.
    if (this.#parts.layout.bits.some((bits) => bits < 32) && this.#groups.every((one) => one.memory.isLost))
      throw new OtherRooms(() => new Map());
    return start;
  }

  /** The entries for the successors of a masked state. */
  #gather(runs: readonly Run[], mask: Int32Array, row: Int32Array): readonly Int32Array[] {
    const { width, bits, out } = this.#parts.layout;
    const entries: Int32Array[] = [];
    const emit: Emit = (label) => {
      const entry = new Int32Array(this.#size);
      entry[0] = label;
      for (let i = 0; i < width; i++) {
        const kept = keptBits(out[i] as number, bits[i] as number, mask[i] as number);
        entry[2 + 2 * i] = kept;
        entry[3 + 2 * i] = bits[i] === 32 ? (out[i] as number) & ~kept : (out[i] as number);
      }
      const last = entries.at(-1);
      const isRepeated = last?.every((word, i) => i === 1 || word === entry[i]) === true;
      if (!isRepeated) entries.push(entry);
      const counted = entries.at(-1) as Int32Array;
      counted[1] = (counted[1] as number) + 1;
    };
    for (const run of runs) run(row, 0, emit);
    return entries;
  }

  #list(segments: readonly (readonly Int32Array[])[]): number {
    const start = this.#end;
    let end = start + segments.length + 1;
    const count = segments.reduce((sum, { length }) => sum + length, 0);
    const found = withRoom(this.#found, end + count * this.#size);
    for (const [index, entries] of segments.entries()) {
      found[start + index] = end;
      for (const entry of entries) {
        found.set(entry, end);
        end += this.#size;
      }
    }
    found[start + segments.length] = end;
    [this.#found, this.#end] = [found, end];
    return start;
  }
}

/** The bits of a word that a step leaves as they are: those of what was not read, and is not written. */
function keptBits(word: number, bits: number, mask: number): number {
  if (bits === 32) return word === unreadWord ? -1 : 0;
  // Of a set that is not read as a whole, it is only known what is added.
  if (bits === 1) return mask === -1 ? 0 : -1;
  let kept = 0;
  for (let shift = 0; shift + bits <= 32; shift += bits) {
    const field = (2 ** bits - 1) << shift;
    if ((word & field) === 0) kept |= field;
  }
  return kept;
}

/** Writes a successor: of each word of a state some bits stay, and some are added. */
type Apply = (found: Int32Array, from: number, states: Int32Array, at: number) => void;

/** Written out for the number of words, which halves the time. */
function applierOf(out: Int32Array): Apply {
  const lines = Array.from(
    out,
    (_, i) => `out[${i}] = (states[at + ${i}] & found[from + ${2 * i}]) | found[from + ${2 * i + 1}];`,
  );
  // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval -- Nothing of a specification is in it.
  const make = new Function('out', `return (found, from, states, at) => {\n${lines.join('\n')}\n}`) as (
    target: Int32Array,
  ) => Apply;
  return make(out);
}
