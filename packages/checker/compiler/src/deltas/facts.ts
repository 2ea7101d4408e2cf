import { ensureCapacity } from '@synod/spec/internal';
import { totalOrder } from '../values/compare.js';
import { internFunction, shapeOn, sortedSet, wordOf } from '../values/intern-table.js';
import {
  type ConcreteValue,
  type InternedValue,
  isEnumerated,
  isFunction,
  isTuple,
  type Shape,
} from '../values/types.js';
import { Bailout } from './bailout.js';
import { ComparableKeys } from './comparable-keys.js';
import { PairTable } from './pair-table.js';

/** How a variable is split into facts. A `fixed` function keeps its domain. The slots of a `map` or a `set` come and go. */
export type Kind = 'scalar' | 'fixed' | 'map' | 'set';

export interface Variable {
  readonly index: number;
  /** Stands for it in a mask. Variables may share a bit, which only makes a cache miss. */
  readonly bit: number;
  readonly kind: Kind;
  /** Whether it is a `map` or a `set`. */
  readonly isOpen: boolean;
  /** The domain of a `fixed` function. */
  readonly shape: Shape | undefined;
  /** In TLC's order of their keys. For an open variable, all that have been used so far. */
  readonly slots: number[];
}

/** A slot and its value, which is undefined if the slot is empty. */
export type Entry = readonly [slot: number, value: ConcreteValue | undefined];

/** A value does not fit the kind of its variable. */
export class WrongKind extends Bailout {
  readonly variable: number;
  readonly widerKind: Kind;

  constructor({ index }: Variable, widerKind: Kind) {
    super('a variable changed its kind');
    this.variable = index;
    this.widerKind = widerKind;
  }
}

/** The narrowest kind that fits some values of a variable. */
export function kindOf(values: readonly ConcreteValue[]): Kind {
  if (values.every(isEnumerated)) return 'set';
  if (!values.every(isFunction)) return 'scalar';
  const { shape } = values[0] as InternedValue;
  if (values.every((value) => value.shape === shape)) return shape.size > 0 ? 'fixed' : 'map';
  // The operators on sequences take whole values.
  return values.every(isTuple) ? 'scalar' : 'map';
}

/** Adding a slot takes time in proportion to the slots of its variable. */
const maxSlots = 1 << 18;
const maxRank = 2 ** 30;

/**
 * Numbers the facts `x = v`, `f[k] = v` and `e \in s`. A slot is the left side of a fact. Fact 0 stands for an empty
 * slot. The slots of the variables that are not open come first.
 */
export class Facts {
  readonly variables: readonly Variable[];
  readonly fixedSlots: number;
  /** By slot. */
  readonly keys: ConcreteValue[] = [];
  variableOf: Int32Array = new Int32Array(256);
  /** By slot: increases with the key, within a variable. */
  ranks: Int32Array = new Int32Array(256);
  /** By fact. */
  readonly values: (ConcreteValue | undefined)[] = [undefined];
  slotOf: Int32Array = new Int32Array(256);
  /** By fact: numbers the facts of each slot from 0. An empty slot counts as one of them. */
  ordinals: Int32Array = new Int32Array(256);
  /** At `2 * slot + side`: the fact in the cursor's state (side 0) and in its successor (side 1). */
  cells: Int32Array = new Int32Array(512);
  /** Set while several threads must number alike. It has them all call {@link addSlot} or {@link addFact} in one order. */
  publish: ((owner: number, value: ConcreteValue, isKnown: () => boolean) => void) | undefined;
  readonly #factCounts: number[] = [];
  readonly #slots = new PairTable();
  readonly #facts = new PairTable();
  readonly #comparable = new ComparableKeys();

  constructor(kinds: readonly Kind[], state: readonly ConcreteValue[]) {
    this.variables = kinds.map((kind, index) => {
      const shape = kind === 'fixed' ? (state[index] as InternedValue).shape : undefined;
      const isOpen = kind === 'map' || kind === 'set';
      const variable: Variable = { index, bit: 1 << index, kind, isOpen, shape, slots: [] };
      for (const key of isOpen ? [] : (shape?.domain ?? [0])) variable.slots.push(this.slot(variable, key));
      return variable;
    });
    this.fixedSlots = this.keys.length;
  }

  get bytes(): number {
    const tables = this.#slots.bytes + this.#facts.bytes + this.#comparable.bytes;
    return tables + 4 * this.cells.byteLength + 4 * this.slotOf.byteLength;
  }

  slot(variable: Variable, key: ConcreteValue): number {
    const known = this.#slots.get(variable.index + 1, wordOf(key));
    if (known !== 0) return known - 1;
    if (this.publish === undefined) return this.addSlot(variable, key);
    this.publish(~variable.index, key, () => this.#slots.get(variable.index + 1, wordOf(key)) !== 0);
    return this.slot(variable, key);
  }

  addSlot(variable: Variable, key: ConcreteValue): number {
    if (variable.isOpen && !this.#comparable.add(variable.index, key))
      throw new WrongKind(variable, 'scalar');
    if (variable.slots.length > maxSlots) throw new Bailout('a variable has too many distinct keys');
    const slot = this.keys.push(key) - 1;
    this.variableOf = ensureCapacity(this.variableOf, slot + 1);
    this.ranks = ensureCapacity(this.ranks, slot + 1);
    this.cells = ensureCapacity(this.cells, 2 * slot + 2);
    this.variableOf[slot] = variable.index;
    this.ranks[slot] = slot;
    this.#factCounts.push(variable.isOpen ? 1 : 0);
    if (variable.isOpen) this.#rank(variable.slots, slot, key);
    this.#slots.add(variable.index + 1, wordOf(key), slot + 1);
    return slot;
  }

  fact(slot: number, value: ConcreteValue | undefined): number {
    if (value === undefined) return 0;
    const known = this.#facts.get(slot + 1, wordOf(value));
    if (known !== 0) return known;
    if (this.publish === undefined) return this.addFact(slot, value);
    this.publish(slot, value, () => this.#facts.get(slot + 1, wordOf(value)) !== 0);
    return this.fact(slot, value);
  }

  addFact(slot: number, value: ConcreteValue): number {
    const fact = this.values.push(value) - 1;
    this.slotOf = ensureCapacity(this.slotOf, fact + 1);
    this.slotOf[fact] = slot;
    this.ordinals = ensureCapacity(this.ordinals, fact + 1);
    this.ordinals[fact] = (this.#factCounts[slot] as number)++;
    return this.#facts.add(slot + 1, wordOf(value), fact);
  }

  keyOf(fact: number): ConcreteValue {
    return this.keys[this.slotOf[fact] as number] as ConcreteValue;
  }

  entryOf(fact: number): Entry {
    return [this.slotOf[fact] as number, this.values[fact]];
  }

  /** Sorts by variable, and then by key. */
  sorted(entries: Iterable<Entry>): Entry[] {
    const { variableOf, ranks } = this;
    return [...entries].toSorted(
      ([a], [b]) =>
        (variableOf[a] as number) - (variableOf[b] as number) || (ranks[a] as number) - (ranks[b] as number),
    );
  }

  /** @throws WrongKind */
  split(variable: Variable, value: ConcreteValue): readonly Entry[] {
    const { kind, slots, shape } = variable;
    if (kind === 'scalar') return [[slots[0] as number, value]];
    if (kind === 'set' && isEnumerated(value))
      return value.items.map((key) => [this.slot(variable, key), true]);
    if (kind === 'set' || !isFunction(value)) throw new WrongKind(variable, 'scalar');
    if (kind === 'fixed' && value.shape !== shape) throw new WrongKind(variable, 'map');
    return value.shape.domain.map((key, index) => [this.slot(variable, key), value.items[index]]);
  }

  /**
   * The inverse of {@link split}, for sorted entries that are not empty.
   *
   * @param copy takes a value to the current intern table, if that is not the one of these facts
   */
  join(
    kind: Kind,
    entries: readonly Entry[],
    copy = (value: ConcreteValue): ConcreteValue => value,
  ): ConcreteValue {
    const valueOf = ([, value]: Entry): ConcreteValue => copy(value as ConcreteValue);
    if (kind === 'scalar') return valueOf(entries[0] as Entry);
    const keys = sortedSet(entries.map(([slot]) => copy(this.keys[slot] as ConcreteValue)));
    return kind === 'set' ? keys : internFunction(shapeOn(keys), entries.map(valueOf));
  }

  #rank(slots: number[], slot: number, key: ConcreteValue): void {
    const { ranks, keys } = this;
    let low = 0;
    for (let high = slots.length; low < high;) {
      const middle = (low + high) >> 1;
      if (totalOrder(keys[slots[middle] as number] as ConcreteValue, key) < 0) low = middle + 1;
      else high = middle;
    }
    const before = low > 0 ? (ranks[slots[low - 1] as number] as number) : 0;
    const after = low < slots.length ? (ranks[slots[low] as number] as number) : maxRank;
    slots.splice(low, 0, slot);
    ranks[slot] = (before + after) >> 1;
    if (after - before > 1) return;
    const gap = Math.floor(maxRank / (slots.length + 1));
    for (let i = 0; i < slots.length; i++) ranks[slots[i] as number] = (i + 1) * gap;
  }
}
