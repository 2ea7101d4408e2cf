import { ensureCapacity } from '@synod/spec/internal';
import type { ExternalStates } from '../search/seen-set.js';
import { unknownSpan } from '../values/errors.js';
import { wordOf } from '../values/intern-table.js';
import { elementsOf } from '../values/primitives.js';
import { GroupAction, type ValuePermutation } from '../values/symmetry.js';
import type { ConcreteValue, InternedValue, Value } from '../values/types.js';
import { Bailout } from './bailout.js';
import { type Cursor, stepField } from './cursor.js';
import type { Facts, Variable } from './facts.js';
import type { Segment } from './segments.js';
import type { Tables } from './source.js';

/** A row of the seen set. The state is a step from a stored state, until it is stored itself. */
export const rowField = { hash: 0, permutation: 1, address: 2, step: 3, size: 4 } as const;

/** Every step is hashed once for each permutation. */
const maxGroupSize = 240;

/** A VIEW shows a variable or hides it. A hidden one is watched if it could select the representative under SYMMETRY. */
const role = { hidden: 0, watched: 1, visible: 2 } as const;

type Renaming = Pick<ValuePermutation, 'apply'>;

interface Group {
  readonly members: readonly Renaming[];
  /** At `p * size + q`: the member that is q, followed by the inverse of p. */
  readonly between: Int32Array;
}

function groupOf(symmetry: Value | undefined): Group {
  if (symmetry === undefined) return { members: [{ apply: (value) => value }], between: new Int32Array(1) };
  const { wholeGroup } = new GroupAction(symmetry, 'least');
  const { size } = wholeGroup;
  if (size > maxGroupSize) throw new Bailout('the symmetry group is too large');
  const members = wholeGroup.members();
  const points = [
    ...new Set(elementsOf(symmetry, unknownSpan).flatMap((map) => (map as InternedValue).shape.domain)),
  ];
  if (points.some((point) => typeof point !== 'object')) throw new Bailout('SYMMETRY permutes numbers');
  const images = members.map((member) => points.map((point) => member.apply(point)));
  const indices = new Map(images.map((image, index) => [image.map(wordOf).join(), index]));
  const between = new Int32Array(size * size);
  for (const [p, outer] of members.entries())
    for (const [r, image] of images.entries())
      between[p * size + (indices.get(image.map((point) => wordOf(outer.apply(point))).join()) as number)] =
        r;
  return { members, between };
}

function mix(word: number): number {
  const a = Math.imul(word ^ (word >>> 16), 0x85ebca6b | 0);
  const b = Math.imul(a ^ (a >>> 13), 0xc2b2ae35 | 0);
  return b ^ (b >>> 16);
}

/**
 * Identifies states up to VIEW and SYMMETRY. Under each permutation, the hash of a state is a sum over its facts, so a
 * step updates it. The least hash suggests the permutation, and states are then compared fact by fact.
 *
 * Invariant: states that are equal up to VIEW and SYMMETRY get the same key, because they have the same hashes in another
 * order. Equal keys decide nothing, so a collision costs time, but never loses a state.
 */
export class Keys implements ExternalStates {
  readonly groupSize: number;
  readonly #facts: Facts;
  readonly #cursor: Cursor;
  readonly #group: Group;
  /** By variable. */
  readonly #roles: Int32Array;
  /** Invariant: in every stored state, each of these variables is its own image under every permutation. */
  readonly #watchedMask: number;
  /** Those of the variables that are not open. */
  readonly #visibleSlots: Int32Array;
  /** By permutation: the cells of side 1 that those slots are mapped to. */
  readonly #targetCells: readonly Int32Array[];
  readonly #open: readonly Variable[];
  /**
   * At `fact * groupSize + permutation`: the permuted fact, and its hash. Only a visible fact has a hash other than 0.
   * Invariant: {@link prepare} has seen every step, and {@link permute} the facts of other threads. So every fact
   * of a state has its images, unless it is hidden.
   */
  #images: Int32Array = new Int32Array(1024);
  #hashes: Int32Array = new Int32Array(1024);
  /** By permutation. Invariant: it is the sum of the hashes of the facts of side 0, modulo 2^32. */
  readonly #stateHashes: Int32Array;
  /** The same for one successor. It is valid only within {@link writeKey}. */
  readonly #nextHashes: Int32Array;

  constructor({ facts, cursor }: Tables, view: readonly number[] | undefined, symmetry: Value | undefined) {
    const { variables } = facts;
    this.#facts = facts;
    this.#cursor = cursor;
    this.#group = groupOf(symmetry);
    this.groupSize = this.#group.members.length;
    // See `watchingHidden` in `search/canonicalizer.ts`.
    this.#roles = Int32Array.from(variables, ({ index }) => {
      if (view === undefined || view.includes(index)) return role.visible;
      return symmetry !== undefined && index > Math.min(...view) ? role.watched : role.hidden;
    });
    const withRole = (which: number): Variable[] =>
      variables.filter(({ index }) => this.#roles[index] === which);
    this.#watchedMask = withRole(role.watched).reduce((mask, { bit }) => mask | bit, 0);
    this.#visibleSlots = Int32Array.from(
      withRole(role.visible).flatMap(({ isOpen, slots }) => (isOpen ? [] : slots)),
    );
    this.#targetCells = this.#group.members.map((member) =>
      this.#visibleSlots.map((slot) => 2 * this.#imageOfSlot(slot, member) + 1),
    );
    this.#open = variables.filter(({ isOpen }) => isOpen);
    this.#stateHashes = new Int32Array(this.groupSize);
    this.#nextHashes = new Int32Array(this.groupSize);
    cursor.onChange = (old, fact) => this.#rehash(this.#stateHashes, this.#stateHashes, old, fact);
  }

  get bytes(): number {
    return this.#cursor.segments.bytes;
  }

  get memory(): readonly Segment[] {
    return this.#cursor.segments.all;
  }

  attach(memory: readonly ArrayBufferView[]): void {
    this.#cursor.segments.all = memory as Segment[];
  }

  reserveForThreads(threads: number): void {
    this.#cursor.segments.reserveForThreads(threads, this.#facts.values.length);
  }

  get tableBytes(): number {
    return 2 * this.#images.byteLength;
  }

  /** Permutes the facts of a new step. */
  prepare(step: number): void {
    const { steps } = this.#cursor;
    for (let at = step + stepField.writes; at < (steps[step + stepField.end] as number); at += 2)
      this.permute(steps[at + 1] as number);
  }

  permute(fact: number): void {
    const facts = this.#facts;
    const slot = facts.slotOf[fact] as number;
    const index = facts.variableOf[slot] as number;
    const start = fact * this.groupSize;
    this.#images = ensureCapacity(this.#images, start + this.groupSize);
    this.#hashes = ensureCapacity(this.#hashes, start + this.groupSize);
    if (fact === 0 || this.#roles[index] === role.hidden || this.#images[start] !== 0) return;
    for (const [p, member] of this.#group.members.entries()) {
      const image = facts.fact(
        this.#imageOfSlot(slot, member),
        member.apply(facts.values[fact] as ConcreteValue),
      );
      this.#images[start + p] = image;
      if (this.#roles[index] === role.visible) this.#hashes[start + p] = mix(image);
    }
  }

  /** Whether a step changes the cursor's state, or optionally its key. */
  changes(step: number, ignoresHidden: boolean): boolean {
    const { cells, variableOf } = this.#facts;
    const { steps } = this.#cursor;
    for (let at = step + stepField.writes, end = steps[step + stepField.end] as number; at < end; at += 2) {
      const slot = steps[at] as number;
      if (cells[2 * slot] === steps[at + 1]) continue;
      if (!ignoresHidden || this.#roles[variableOf[slot] as number] !== role.hidden) return true;
    }
    return false;
  }

  /** Completes a row whose state is a step from the cursor's state. */
  writeKey(row: Int32Array, start: number): void {
    const { cells } = this.#facts;
    const { steps } = this.#cursor;
    const step = row[start + rowField.step] as number;
    let hashes = this.#stateHashes;
    for (let at = step + stepField.writes, end = steps[step + stepField.end] as number; at < end; at += 2) {
      const old = cells[2 * (steps[at] as number)] as number;
      if (old === steps[at + 1]) continue;
      this.#rehash(this.#nextHashes, hashes, old, steps[at + 1] as number);
      hashes = this.#nextHashes;
    }
    let best = 0;
    let least = hashes[0] as number;
    let sum = least;
    for (let p = 1; p < this.groupSize; p++) {
      const hash = hashes[p] as number;
      sum = (sum + hash) | 0;
      if (hash >= least) continue;
      least = hash;
      best = p;
    }
    row[start + rowField.hash] = mix(least) + sum;
    row[start + rowField.permutation] = best;
  }

  isSame(stored: Int32Array, storedAt: number, row: Int32Array, at: number): boolean {
    this.#moveTo(row, at);
    const address = stored[storedAt + rowField.address] as number;
    const p = row[at + rowField.permutation] as number;
    const q = stored[storedAt + rowField.permutation] as number;
    if (this.#isImageOf(address, this.#group.between[p * this.groupSize + q] as number)) return true;
    // Two different images may share the least hash.
    for (let other = 0; other < this.groupSize; other++) if (this.#isImageOf(address, other)) return true;
    return false;
  }

  keep(row: Int32Array, at: number): void {
    this.#moveTo(row, at);
    row[at + rowField.address] = this.#cursor.store();
    row[at + rowField.step] = 0;
  }

  #imageOfSlot(slot: number, member: Renaming): number {
    const { variables, variableOf, keys } = this.#facts;
    return this.#facts.slot(
      variables[variableOf[slot] as number] as Variable,
      member.apply(keys[slot] as ConcreteValue),
    );
  }

  #moveTo(row: Int32Array, at: number): void {
    this.#cursor.moveTo(row[at + rowField.address] as number, row[at + rowField.step] as number);
    if ((this.#cursor.stepMask & this.#watchedMask) !== 0) this.#requireSymmetric();
  }

  /** The watched variables are symmetric on side 0, so only the changes need a test. */
  #requireSymmetric(): void {
    const { cells, slotOf, variableOf } = this.#facts;
    const { changed, changedCount } = this.#cursor;
    for (let i = 0; i < changedCount; i++) {
      const slot = changed[i] as number;
      if (this.#roles[variableOf[slot] as number] !== role.watched) continue;
      const isPresent = cells[2 * slot + 1] !== 0;
      const start = (cells[2 * slot + (isPresent ? 1 : 0)] as number) * this.groupSize;
      for (let at = start; at < start + this.groupSize; at++) {
        const image = this.#images[at] as number;
        if (cells[2 * (slotOf[image] as number) + 1] !== (isPresent ? image : 0))
          throw new Bailout('the VIEW hides a variable that is not symmetric', 'drop');
      }
    }
  }

  #rehash(target: Int32Array, source: Int32Array, old: number, fact: number): void {
    const hashes = this.#hashes;
    const size = this.groupSize;
    for (let p = 0, from = Math.imul(old, size), to = Math.imul(fact, size); p < size; p++)
      target[p] =
        (source[p] as number) - (hashes[(from + p) | 0] as number) + (hashes[(to + p) | 0] as number);
  }

  /** Whether a permutation takes the visible facts of a stored state to those of side 1. */
  #isImageOf(address: number, permutation: number): boolean {
    const { cells, slotOf, fixedSlots } = this.#facts;
    const cursor = this.#cursor;
    const images = this.#images;
    const slots = this.#visibleSlots;
    const size = this.groupSize;
    const row = cursor.segments.of(address);
    let at = cursor.segments.start(address);
    const targets = this.#targetCells[permutation] as Int32Array;
    let difference = 0;
    if (permutation === this.#group.between[0])
      for (let i = 0; i < slots.length; i++) {
        const slot = slots[i] as number;
        difference |= (row[(at + slot) | 0] as number) ^ (cells[(slot << 1) | 1] as number);
      }
    else
      for (let i = 0; i < slots.length; i++) {
        const fact = row[(at + (slots[i] as number)) | 0] as number;
        difference |=
          (images[(Math.imul(fact, size) + permutation) | 0] as number) ^
          (cells[targets[i] as number] as number);
      }
    if (difference !== 0) return false;
    at += fixedSlots;
    for (let v = 0; v < this.#open.length; v++, at += 1 + (row[at] as number)) {
      const variable = this.#open[v] as Variable;
      if (this.#roles[variable.index] !== role.visible) continue;
      if (row[at] !== cursor.nextCount(variable)) return false;
      for (let i = at + (row[at] as number); i > at; i--) {
        const image = images[Math.imul(row[i] as number, size) + permutation] as number;
        if (cells[((slotOf[image] as number) << 1) | 1] !== image) return false;
      }
    }
    return true;
  }
}
