import { ensureCapacity } from '@synod/spec/internal';
import type { Emit } from '../engine.js';
import type { MemoTable } from '../memo/table.js';
import { compileFactory, unroll } from '../unroll.js';
import { evaluationContext } from '../values/context.js';
import { maskedWord } from '../values/intern-table.js';
import { createGuardFilters, type Guard, type GuardFilter, type GuardTable } from './guards.js';
import type { Memoizer, ReadSet } from './memoizer.js';
import { SharedLists, type SharedListsMemory } from './shared-lists.js';
import type { SharedValues } from './shared-values.js';
import { LayoutOverflow, speculate } from './state-layout.js';

/** Generates the successors for one disjunct of the next-state relation, with some of its parameters fixed. */
type Run = (states: Int32Array, at: number, emit: Emit) => void;

/** One disjunct of the next-state relation, which is the unit of memoization. */
export interface Leaf {
  readonly run: Run;
  /** The same for all instances of an action. */
  readonly action?: string;
  readonly reads: ReadSet;
  readonly guard?: Guard | undefined;
}

/** Leaves with the same read set. One lookup in `table` gives the successors of all its segments. */
interface Group {
  /** The same in all threads. */
  readonly id: number;
  readonly table: MemoTable;
  readonly segments: Segment[];
  readonly filter: GuardFilter | undefined;
  /** The offset of the successor list for the state that is being expanded, or a sentinel. */
  start: number;
}

/** Consecutive leaves of one group. */
interface Segment {
  readonly group: Group;
  /** The segment's position among the segments of its group. */
  readonly index: number;
  readonly runs: Run[];
}

/** Sentinel list offset: these successors are not memoized, and are evaluated on the unmasked state. */
const notMemoized = -1;
/** Sentinel list offset: there are no successors, which is the most frequent case. */
const noSuccessors = -2;

/**
 * Generates successors, memoized by read set. They are emitted in the same order as without memoization, which is
 * TLC's order, so a search finds the same counterexample and stops with the same counts.
 */
export class MemoizedSuccessors {
  /** How many times in a row the emitted state is generated. */
  multiplicity = 1;
  /** How often a leaf has been evaluated. */
  misses = 0;
  /** Set in a parallel search. */
  #shared: { readonly lists: SharedLists; readonly values: SharedValues } | undefined;
  readonly #memoizer: Memoizer;
  readonly #groups: readonly Group[];
  readonly #guardTables: readonly GuardTable[];
  readonly #segments: Segment[] = [];
  readonly #replay: Replay;
  /**
   * The memoized successor lists. Each starts with one offset per segment, followed by its end offset. An entry has
   * a label, a multiplicity, and for each word a mask of the bits to keep and the bits to set.
   */
  #lists: Int32Array = new Int32Array(1 << 12);
  #end = 1;
  readonly #entrySize: number;
  /** While a group is evaluated: the mask of its table, and the offset of the current segment's first entry. */
  readonly #mask: Int32Array;
  #firstEntry = 0;
  /** The number of a label, unlike that of an action's path, differs among threads. */
  #hasLabels = false;

  /** @param rarelyHit that of the engine which this one replaces */
  constructor(memoizer: Memoizer, leaves: readonly Leaf[], rarelyHit: readonly boolean[] = []) {
    this.#memoizer = memoizer;
    this.#replay = compileReplay(memoizer.layout.out, this);
    this.#entrySize = 2 + 2 * memoizer.layout.width;
    this.#mask = new Int32Array(memoizer.layout.width);
    const groupOf = new Map<Leaf, Group>();
    const filterFor = createGuardFilters(
      memoizer,
      leaves.map(({ guard }) => guard),
    );
    this.#groups = memoizer.groupByReadSet(leaves).map(({ items, table }, index) => {
      const filter = filterFor(
        items.map(({ guard }) => guard),
        table,
      );
      // Each state is expanded once, so such a table would never have a hit.
      table.isDisabled = memoizer.isKeyedByState(table) || rarelyHit[index] === true;
      const group = { id: index, table, segments: [], filter, start: notMemoized };
      for (const leaf of items) groupOf.set(leaf, group);
      return group;
    });
    this.#guardTables = [...new Set(this.#groups.flatMap(({ filter }) => filter?.guards ?? []))];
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

  /** For each table, whether it costs more than it saves. Large values empty the caches before a table can find that out. */
  get rarelyHit(): readonly boolean[] {
    return this.#groups.map(({ table }) => table.rarelyHits);
  }

  /** Whether the state is bit-packed although all tables are disabled. The unpacked layout is then faster. */
  get prefersUnpacked(): boolean {
    return (
      this.#memoizer.layout.bits.some((bits) => bits < 32) &&
      this.#groups.every((group) => group.table.isDisabled)
    );
  }

  shareLists(memory: SharedListsMemory, values: SharedValues): void {
    this.#shared = { lists: new SharedLists(memory), values };
  }

  generate(states: Int32Array, at: number, emit: Emit): void {
    for (let i = 0; i < this.#guardTables.length; i++) this.#guardTables[i]?.update(states, at);
    for (let i = 0; i < this.#segments.length; i++) {
      const { group, index, runs } = this.#segments[i] as Segment;
      if (group.filter !== undefined && (group.filter.guards.mayHold & group.filter.bits) === 0) continue;
      if (index === 0)
        group.start = group.table.isDisabled
          ? notMemoized
          : group.table.get(states, at) || this.#memoize(group, states, at);
      if (group.start === noSuccessors) continue;
      if (group.start === notMemoized) {
        this.multiplicity = 1;
        this.misses += runs.length;
        for (const run of runs) run(states, at, emit);
      } else this.#replay(this.#lists, group.start + index, states, at, emit);
    }
  }

  /**
   * Evaluates a group on a copy of the state in which everything outside the group's read set is masked out, and
   * memoizes the successors.
   *
   * @returns the list offset, or a sentinel
   */
  #memoize(group: Group, states: Int32Array, at: number): number {
    const { table } = group;
    this.#shared?.values.catchUp();
    const maskedState = this.#memoizer.masked(table, states, at);
    // Copy the mask, because it may widen when a successor introduces a new set element.
    for (let i = 0; i < maskedState.length; i++) this.#mask[i] = table.mask[i] as number;
    const end = this.#end;
    const start = this.#copyList(group, maskedState) ?? this.#evaluateList(group, maskedState);
    if (start < 0) this.#end = end;
    this.#memoizer.usage.bytes += 4 * (this.#end - end);
    table.set(states, at, start);
    if (table.isDisabled && this.prefersUnpacked) throw new LayoutOverflow(() => new Map());
    return start;
  }

  #evaluateList({ id, segments }: Group, maskedState: Int32Array): number {
    const end = this.#end;
    const start = speculate(() => this.#appendList(segments, maskedState)) ?? notMemoized;
    // A thread that copies a list does not raise its warnings.
    if (start !== notMemoized && !this.#hasLabels && !evaluationContext.warnings?.size)
      this.#shared?.lists.add(id, maskedState, this.#lists, end, this.#end);
    return start;
  }

  /** Appends the list that another thread has evaluated, if there is one. */
  #copyList({ id, segments }: Group, maskedState: Int32Array): number | undefined {
    const shared = this.#shared;
    const from = shared?.lists.find(id, maskedState) ?? 0;
    // Like an old entry of the own table, a list is valid only if this thread knows all elements that its maker knew.
    if (shared === undefined || from === 0 || shared.values.isBehind) return undefined;
    const { entries } = shared.lists;
    const entryWords = (entries[from + segments.length] as number) - (entries[from] as number);
    if (entryWords === 0) return noSuccessors;
    const start = this.#end;
    const firstEntry = start + segments.length + 1;
    const shift = firstEntry - (entries[from] as number);
    this.#end = firstEntry + entryWords;
    const lists = (this.#lists = ensureCapacity(this.#lists, this.#end));
    for (let at = start; at < this.#end; at++)
      lists[at] = (entries[from + at - start] as number) + (at < firstEntry ? shift : 0);
    return start;
  }

  /** Appends the list of the successors of a masked state. @returns its offset, or `noSuccessors` */
  #appendList(segments: readonly Segment[], maskedState: Int32Array): number {
    const start = this.#end;
    this.#end += segments.length + 1;
    this.#lists = ensureCapacity(this.#lists, this.#end);
    for (const { index, runs } of segments) {
      this.#firstEntry = this.#end;
      this.#lists[start + index] = this.#end;
      this.misses += runs.length;
      for (const run of runs) run(maskedState, 0, this.#appendEntry);
    }
    this.#lists[start + segments.length] = this.#end;
    return this.#end === this.#lists[start] ? noSuccessors : start;
  }

  /** Appends an entry for the emitted state, or increments the multiplicity of an identical previous entry. */
  readonly #appendEntry: Emit = (label) => {
    const { width, bits, out } = this.#memoizer.layout;
    const entry = this.#end;
    const previous = entry - this.#entrySize;
    const lists = (this.#lists = ensureCapacity(this.#lists, entry + this.#entrySize));
    lists[entry] = label;
    this.#hasLabels ||= label >= 0;
    lists[entry + 1] = 1;
    for (let i = 0; i < width; i++) {
      const unchanged = unchangedBits(out[i] as number, bits[i] as number, this.#mask[i] as number);
      lists[entry + 2 + 2 * i] = unchanged;
      lists[entry + 3 + 2 * i] = bits[i] === 32 ? (out[i] as number) & ~unchanged : (out[i] as number);
    }
    let isRepeated = entry > this.#firstEntry && lists[previous] === label;
    for (let i = 2; isRepeated && i < this.#entrySize; i++)
      isRepeated = lists[previous + i] === lists[entry + i];
    if (isRepeated) lists[previous + 1] = (lists[previous + 1] as number) + 1;
    else this.#end += this.#entrySize;
  };
}

/** The bits of a word that a step leaves unchanged: those that it neither reads nor writes. */
function unchangedBits(word: number, bits: number, mask: number): number {
  if (bits === 32) return word === maskedWord ? -1 : 0;
  // For a bit set, the successor holds only the added elements, unless the step reads the whole set.
  if (bits === 1) return mask === -1 ? 0 : -1;
  let unchanged = 0;
  for (let shift = 0; shift + bits <= 32; shift += bits) {
    const field = (-1 >>> (32 - bits)) << shift;
    if ((word & field) === 0) unchanged |= field;
  }
  return unchanged;
}

/** Emits the memoized successors of a segment. @param segment where `lists` stores the segment's start offset */
type Replay = (lists: Int32Array, segment: number, states: Int32Array, at: number, emit: Emit) => void;

/** The multiplicity is also passed as a second argument of `emit`, which is the faster way for a search to get it. */
function compileReplay(out: Int32Array, successors: Pick<MemoizedSuccessors, 'multiplicity'>): Replay {
  const { length: width } = out;
  const code = `return function replay(lists, segment, states, at, emit) {
    for (let entry = lists[segment], end = lists[segment + 1]; entry < end; entry += ${2 + 2 * width}) {
      ${unroll(width, (i) => `out[${i}] = (states[at + ${i}] & lists[entry + ${2 * i + 2}]) | lists[entry + ${2 * i + 3}];`)}
      emit(lists[entry], successors.multiplicity = lists[entry + 1]);
    }
  };`;
  return compileFactory(['out', 'successors'], code)(out, successors) as Replay;
}
