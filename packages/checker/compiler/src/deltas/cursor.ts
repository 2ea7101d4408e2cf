import { ensureCapacity } from '@synod/spec/internal';
import type { ConcreteValue } from '../values/types.js';
import { Bailout } from './bailout.js';
import type { Entry, Facts, Variable } from './facts.js';
import { maxRowLength, type Segment, type Segments } from './segments.js';

/** For how many loads the changed variables are remembered. */
export const historyLength = 8;

/** The offsets within a step. Its writes are pairs of a slot and a fact, sorted by variable and key. */
export const stepField = { label: 0, end: 1, writes: 2 } as const;

/**
 * Stores states and steps, and spreads one of each over `Facts.cells`. A state is a row of facts: those of the fixed
 * slots, then a counted list for each open variable. Address 0 has no facts, and step 0 changes nothing.
 *
 * Invariant: side 0 (`cells[2 * slot]`) is the state at `address`, and side 1 (`cells[2 * slot + 1]`) is that state after
 * `step`. Only {@link moveTo} writes cells. Stored rows and steps never change, so their addresses stay valid.
 */
export class Cursor {
  address = 0;
  /** An offset in `steps`. A step does not belong to one state: the trees replay it wherever they lead to it. */
  step = 0;
  /** Grows whenever side 0 may have changed. A cached value of that side is current if it was made at this count. */
  loads = 0;
  /** Likewise for side 1. Every load is also a move. */
  moves = 0;
  /**
   * At n: the mask of the variables that have changed within the last n loads.
   * Invariant: entry 0 is 0, and each entry includes the one before. A mask may have too many bits, but never too few.
   */
  readonly changedWithin: Int32Array = new Int32Array(historyLength);
  /** The variables in which the two sides differ. It is 0 exactly if `changedCount` is. */
  stepMask = 0;
  /**
   * Invariant: the first `changedCount` entries are exactly the slots in which the two sides differ, sorted by variable and
   * key. A write of the fact that a slot already has is not among them.
   */
  readonly changed: Int32Array = new Int32Array(maxRowLength);
  changedCount = 0;
  /** Append-only, but replaced when it grows. See {@link stepField}. */
  steps: Int32Array = new Int32Array(1024);
  readonly segments: Segments;
  /** Called for each slot that a load changes, which keeps the hashes of `Keys` current. */
  onChange: (old: number, fact: number) => void = () => undefined;
  readonly #facts: Facts;
  readonly #open: readonly Variable[];
  /**
   * At `2 * variable + side`: a count, and then that many facts in TLC's order. Those of a variable that is not open are empty.
   * Invariant: the list of side 0 is current. That of side 1 is current only if the variable's `#listedAt` is `moves`.
   */
  readonly #lists: Int32Array[];
  readonly #listedAt: Float64Array;
  /** The fixed slots of side 0. */
  readonly #fixed: Int32Array;
  #stepsEnd: number = stepField.writes;

  constructor(facts: Facts, segments: Segments) {
    this.segments = segments;
    this.#facts = facts;
    this.#open = facts.variables.filter(({ isOpen }) => isOpen);
    this.#lists = Array.from({ length: 2 * facts.variables.length }, () => new Int32Array(32));
    this.#listedAt = new Float64Array(facts.variables.length);
    this.#fixed = new Int32Array(facts.fixedSlots);
    if (segments.claimed[0] === 0) this.store();
  }

  addStep(label: number, entries: readonly Entry[]): number {
    if (entries.length > maxRowLength) throw new Bailout('a step is too large');
    const step = this.#stepsEnd;
    let at = step + stepField.writes;
    const steps = (this.steps = ensureCapacity(this.steps, at + 2 * entries.length));
    for (const [slot, value] of this.#facts.sorted(entries)) {
      steps[at++] = slot;
      steps[at++] = this.#facts.fact(slot, value);
    }
    steps[step + stepField.label] = label;
    steps[step + stepField.end] = this.#stepsEnd = at;
    return step;
  }

  moveTo(address: number, step: number): void {
    if (address !== this.address) this.#load(address);
    if (step !== this.step) this.#apply(step);
  }

  /** The facts of an open variable in TLC's order, after their number. It is valid until the cursor moves. */
  list({ index, bit }: Variable, side: number): Int32Array {
    if (side === 0 || (this.stepMask & bit) === 0) return this.#lists[2 * index] as Int32Array;
    if (this.#listedAt[index] !== this.moves) this.#mergeChanges(index);
    return this.#lists[2 * index + 1] as Int32Array;
  }

  /** The number of facts of an open variable on side 1. */
  nextCount({ index, bit }: Variable): number {
    const { cells, variableOf } = this.#facts;
    let count = (this.#lists[2 * index] as Int32Array)[0] as number;
    for (let i = (this.stepMask & bit) === 0 ? 0 : this.changedCount; i > 0; i--) {
      const slot = this.changed[i - 1] as number;
      if (variableOf[slot] === index) count += cells[2 * slot] === 0 ? 1 : cells[2 * slot + 1] === 0 ? -1 : 0;
    }
    return count;
  }

  /** The value of a variable on side 1. */
  value(variable: Variable, copy?: (value: ConcreteValue) => ConcreteValue): ConcreteValue {
    const facts = this.#facts;
    const entries: Entry[] = [];
    if (variable.isOpen) {
      const list = this.list(variable, 1);
      for (let i = 1; i <= (list[0] as number); i++) entries.push(facts.entryOf(list[i] as number));
    } else
      for (const slot of variable.slots) entries.push(facts.entryOf(facts.cells[2 * slot + 1] as number));
    return facts.join(variable.kind, entries, copy);
  }

  /** Stores side 1. @returns its address */
  store(): number {
    const { cells, fixedSlots } = this.#facts;
    const open = this.#open;
    const fixed = this.#fixed;
    const { segments } = this;
    segments.makeRoom(this.#facts.values.length);
    const { current: row, end: start } = segments;
    let at = start + fixedSlots;
    // `set` is slow on shared memory.
    for (let slot = 0; slot < fixedSlots; slot++) row[start + slot] = fixed[slot] as number;
    for (let i = 0; i < this.changedCount; i++) {
      const slot = this.changed[i] as number;
      if (slot < fixedSlots) row[start + slot] = cells[2 * slot + 1] as number;
    }
    for (let v = 0; v < open.length; v++) {
      const list = this.list(open[v] as Variable, 1);
      for (let i = 0, last = list[0] as number; i <= last; i++) row[at++] = list[i] as number;
    }
    return segments.finishRow(at);
  }

  #apply(step: number): void {
    const { cells, variableOf } = this.#facts;
    const { changed, steps } = this;
    for (let i = this.changedCount - 1; i >= 0; i--) {
      const cell = 2 * (changed[i] as number);
      cells[cell + 1] = cells[cell] as number;
    }
    let count = 0;
    let mask = 0;
    for (let at = step + stepField.writes, end = steps[step + stepField.end] as number; at < end; at += 2) {
      const slot = steps[at] as number;
      const fact = steps[at + 1] as number;
      if (cells[2 * slot] === fact) continue;
      cells[2 * slot + 1] = fact;
      changed[count++] = slot;
      mask |= 1 << (variableOf[slot] as number);
    }
    this.changedCount = count;
    this.stepMask = mask;
    this.step = step;
    this.moves++;
  }

  /** Neighbours in the queue differ in few facts, so only the differences are written. */
  #load(address: number): void {
    this.#apply(0);
    const { fixedSlots, variableOf } = this.#facts;
    const fixed = this.#fixed;
    const open = this.#open;
    const row = this.segments.of(address);
    let at = this.segments.start(address);
    let mask = 0;
    for (let slot = 0; slot < fixedSlots; slot++, at++) {
      if (fixed[slot] === row[at]) continue;
      fixed[slot] = row[at] as number;
      this.#set(slot, row[at] as number);
      mask |= 1 << (variableOf[slot] as number);
    }
    for (let v = 0; v < open.length; v++, at += 1 + (row[at] as number)) {
      const { index, bit } = open[v] as Variable;
      if (this.#loadList(index, row, at)) mask |= bit;
    }
    const history = this.changedWithin;
    for (let age = historyLength - 1; age > 0; age--) history[age] = (history[age - 1] as number) | mask;
    this.address = address;
    this.loads++;
  }

  /** @returns whether the list has changed */
  #loadList(index: number, row: Segment, start: number): boolean {
    const { slotOf, ranks } = this.#facts;
    const old = this.#lists[2 * index] as Int32Array;
    const oldCount = old[0] as number;
    const count = row[start] as number;
    let hasChanged = false;
    for (let i = 1, j = 1; i <= oldCount || j <= count;) {
      const before = i <= oldCount ? (old[i] as number) : 0;
      const after = j <= count ? (row[start + j] as number) : 0;
      let order = 0;
      if (before !== after) {
        const oldSlot = slotOf[before] as number;
        const slot = slotOf[after] as number;
        order = before === 0 ? 1 : after === 0 ? -1 : (ranks[oldSlot] as number) - (ranks[slot] as number);
        this.#set(order < 0 ? oldSlot : slot, order < 0 ? 0 : after);
        hasChanged = true;
      }
      if (order <= 0) i++;
      if (order >= 0) j++;
    }
    if (!hasChanged) return false;
    const list = (this.#lists[2 * index] = ensureCapacity(old, count + 1));
    for (let i = 0; i <= count; i++) list[i] = row[start + i] as number;
    return true;
  }

  #set(slot: number, fact: number): void {
    const { cells } = this.#facts;
    const old = cells[2 * slot] as number;
    cells[2 * slot] = cells[2 * slot + 1] = fact;
    this.onChange(old, fact);
  }

  #mergeChanges(index: number): void {
    const { cells, slotOf, ranks, variableOf } = this.#facts;
    const { changed, changedCount } = this;
    const old = this.#lists[2 * index] as Int32Array;
    const count = old[0] as number;
    const list = ensureCapacity(this.#lists[2 * index + 1] as Int32Array, count + changedCount + 1);
    let from = 1;
    let to = 1;
    for (let i = 0; i < changedCount; i++) {
      const slot = changed[i] as number;
      if (variableOf[slot] !== index) continue;
      const rank = ranks[slot] as number;
      while (from <= count && (ranks[slotOf[old[from] as number] as number] as number) < rank)
        list[to++] = old[from++] as number;
      if (cells[2 * slot] !== 0) from++;
      if (cells[2 * slot + 1] !== 0) list[to++] = cells[2 * slot + 1] as number;
    }
    while (from <= count) list[to++] = old[from++] as number;
    list[0] = to - 1;
    this.#lists[2 * index + 1] = list;
    this.#listedAt[index] = this.moves;
  }
}
