import { withRoom } from '@synod/spec';
import type { Emit } from '../engine.js';
import type { MemoTable } from '../memo/table.js';
import { maskedWord } from '../values/intern-table.js';
import type { Memoizer, ReadSet } from './memoizer.js';
import { LayoutOverflow, speculate } from './state-layout.js';

/** Generates the successors for one disjunct of the next-state relation, with some of its parameters fixed. */
type Run = (states: Int32Array, at: number, emit: Emit) => void;

export interface Leaf {
  readonly run: Run;
  readonly reads: ReadSet;
}

/** Leaves with the same read set. One lookup in `table` gives the successors of all its segments. */
interface Group {
  readonly table: MemoTable;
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
const notMemoized = -1;

/**
 * Generates successors, memoized by read set. They come in the order of the plain evaluator, which is TLC's, so a
 * search finds the same counterexample and stops with the same counts.
 */
export class MemoizedSuccessors {
  /** How many times in a row the emitted state is generated. */
  multiplicity = 1;
  readonly #memoizer: Memoizer;
  readonly #groups: readonly Group[];
  readonly #segments: Segment[] = [];
  readonly #apply: Apply;
  /**
   * The memoized successor lists. Each starts with the offsets of its segments' entries and of their end. An entry has
   * a label, a multiplicity, and for each word a mask of the bits to keep and the bits to set.
   */
  #lists: Int32Array = new Int32Array(1 << 12);
  #end = 1;
  readonly #entrySize: number;

  constructor(memoizer: Memoizer, leaves: readonly Leaf[]) {
    this.#memoizer = memoizer;
    this.#apply = compileApply(memoizer.layout.out);
    this.#entrySize = 2 + 2 * memoizer.layout.width;
    const groupOf = new Map<Leaf, Group>();
    this.#groups = memoizer.groupByReadSet(leaves).map(({ items, table }) => {
      const group = { table, segments: [], start: notMemoized };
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
        group.start = group.table.isDisabled
          ? notMemoized
          : group.table.get(states, at) || this.#memoize(group, states, at);
      if (group.start === notMemoized) {
        this.multiplicity = 1;
        for (const run of runs) run(states, at, emit);
      } else this.#replay(group.start + index, states, at, emit);
    }
  }

  /** Emits the memoized successors of a segment. @param segment the index that holds the offset of its entries */
  #replay(segment: number, states: Int32Array, at: number, emit: Emit): void {
    const found = this.#lists;
    const end = found[segment + 1] as number;
    for (let entry = found[segment] as number; entry < end; entry += this.#entrySize) {
      this.#apply(found, entry + 2, states, at);
      this.multiplicity = found[entry + 1] as number;
      emit(found[entry] as number);
    }
  }

  /** Evaluates a group on the masked state, and memoizes its successors. @returns the start of their list */
  #memoize({ table, segments }: Group, states: Int32Array, at: number): number {
    const row = this.#memoizer.masked(table, states, at);
    // A successor with a new element may widen the mask.
    const mask = table.mask.slice();
    const lists = speculate(() => segments.map(({ runs }) => this.#gather(runs, mask, row)));
    const start = lists === undefined ? notMemoized : this.#storeList(lists);
    table.set(states, at, start);
    // Once all tables are disabled, the unpacked layout is faster.
    if (
      this.#memoizer.layout.bits.some((bits) => bits < 32) &&
      this.#groups.every((group) => group.table.isDisabled)
    )
      throw new LayoutOverflow(() => new Map());
    return start;
  }

  /** The entries for the successors of a masked state. */
  #gather(runs: readonly Run[], mask: Int32Array, row: Int32Array): readonly Int32Array[] {
    const { width, bits, out } = this.#memoizer.layout;
    const entries: Int32Array[] = [];
    const emit: Emit = (label) => {
      const entry = new Int32Array(this.#entrySize);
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

  #storeList(segments: readonly (readonly Int32Array[])[]): number {
    const start = this.#end;
    let end = start + segments.length + 1;
    const count = segments.reduce((sum, { length }) => sum + length, 0);
    const found = withRoom(this.#lists, end + count * this.#entrySize);
    for (const [index, entries] of segments.entries()) {
      found[start + index] = end;
      for (const entry of entries) {
        found.set(entry, end);
        end += this.#entrySize;
      }
    }
    found[start + segments.length] = end;
    [this.#lists, this.#end] = [found, end];
    return start;
  }
}

/** The bits of a word that a step leaves unchanged: those that it neither reads nor writes. */
function keptBits(word: number, bits: number, mask: number): number {
  if (bits === 32) return word === maskedWord ? -1 : 0;
  // Unless a set is read as a whole, only its added elements are known.
  if (bits === 1) return mask === -1 ? 0 : -1;
  let kept = 0;
  for (let shift = 0; shift + bits <= 32; shift += bits) {
    const field = (2 ** bits - 1) << shift;
    if ((word & field) === 0) kept |= field;
  }
  return kept;
}

/** Writes a successor by applying a memoized entry to a state. */
type Apply = (found: Int32Array, from: number, states: Int32Array, at: number) => void;

/** Unrolled for the number of words, which halves the time. */
function compileApply(out: Int32Array): Apply {
  const lines = Array.from(
    out,
    (_, i) => `out[${i}] = (states[at + ${i}] & found[from + ${2 * i}]) | found[from + ${2 * i + 1}];`,
  );
  // oxlint-disable-next-line no-implied-eval, typescript/no-implied-eval -- It contains no text from a specification.
  const make = new Function('out', `return (found, from, states, at) => {\n${lines.join('\n')}\n}`) as (
    target: Int32Array,
  ) => Apply;
  return make(out);
}
