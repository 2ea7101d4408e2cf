import { type MemoryUsage, MemoTable } from '../memo/table.js';
import { unknownSpan } from '../values/errors.js';
import { maskedWord } from '../values/intern-table.js';
import { elementsOf, sizeOf } from '../values/primitives.js';
import type { ConcreteValue, Value } from '../values/types.js';
import { type PackedFunction, type StateFunction, type StateLayout, speculate } from './state-layout.js';

/** Functions of a state that have the same read set. */
export interface Group<Item> {
  readonly items: readonly Item[];
  readonly table: MemoTable;
}

/** A bit mask within one word of a state. */
type WordMask = readonly [word: number, bits: number];

/** A read set in terms of a state layout. */
interface PackedReadSet extends Pick<ReadSet, 'parts'> {
  readonly fields: readonly WordMask[];
}

/** A memo table whose mask may need widening when a new set element appears. */
type Listener = Pick<ReadSet, 'parts'> & { readonly table: MemoTable };

/** Creates memo tables for read sets, and widens their masks when new set elements appear. */
export class Memoizer {
  readonly layout: Omit<StateLayout, 'sharedValues'>;
  /** The memory of the tables and of their results. */
  readonly usage: MemoryUsage = { bytes: 0 };
  readonly #listeners: Listener[] = [];
  /** For each word of a state, the bits that belong to no field. */
  readonly #unusedBits: Int32Array;

  constructor(layout: Memoizer['layout']) {
    this.layout = layout;
    this.#unusedBits = new Int32Array(layout.width);
    for (const f of layout.functions) {
      this.#unusedBits.fill(-1, f.firstWord, f.firstWord + f.count);
      for (const argument of f.shape().domain) {
        const [word, bits] = f.field(argument) as WordMask;
        this.#unusedBits[word] = (this.#unusedBits[word] as number) & ~bits;
      }
    }
  }

  /**
   * Converts a read set to bit masks. A variable counts as read in full if it is not bit-packed, or if it is a function
   * that is applied to unknown arguments.
   */
  #packed({ whole, parts, applied }: ReadSet): PackedReadSet {
    const { sets, functions, words } = this.layout;
    const all = (variable: number): readonly WordMask[] => (words[variable] ?? []).map((word) => [word, -1]);
    const isPacked = (part: ReadSet['parts'][number]): boolean =>
      sets.some(({ variable }) => variable === part.variable);
    const fields = [
      ...whole.flatMap(all),
      ...parts.flatMap((part) => (isPacked(part) ? [] : all(part.variable))),
      ...applied.flatMap(({ variable, argumentSet }) => {
        const f = functions.find((item) => item.variable === variable);
        return (f && speculate(() => fieldsOf(f, argumentSet()))) ?? all(variable);
      }),
    ];
    return { fields, parts: parts.filter(isPacked) };
  }

  /** Partitions items by read set. */
  partition<Item extends { readonly reads: ReadSet }>(all: readonly Item[]): readonly (readonly Item[])[] {
    const classes = new Map<string, Item[]>();
    for (const item of all)
      classes
        .getOrInsertComputed(signatureOf(this.#packed(item.reads), this.layout.width), () => [])
        .push(item);
    return [...classes.values()];
  }

  /** Groups items by read set, with a table for each group. */
  groupByReadSet<Item extends { readonly reads: ReadSet }>(all: readonly Item[]): readonly Group<Item>[] {
    return this.partition(all).map((items) => ({ items, table: this.createTable((items[0] as Item).reads) }));
  }

  /** Whether a table's key is the whole state, so that no two states share an entry. */
  isKeyedByState({ mask }: MemoTable): boolean {
    return mask.every((bits, word) => (bits | (this.#unusedBits[word] as number)) === -1);
  }

  createTable(reads: ReadSet): MemoTable {
    const table = new MemoTable(this.layout.width, this.usage);
    this.addReads(table, reads);
    return table;
  }

  /** Adds a read set to the mask of a table. */
  addReads(table: MemoTable, reads: ReadSet): void {
    const { fields, parts } = this.#packed(reads);
    for (const field of fields) table.widen(...field);
    if (parts.length === 0) return;
    const listener = { parts, table };
    this.#listeners.push(listener);
    for (const { variable, elements } of this.layout.sets)
      for (const [index, element] of elements.entries())
        this.#widenForElement(listener, variable, element, index);
  }

  /** Updates the masks for a set element that no state has contained before. */
  onNewElement(variable: number, element: ConcreteValue, index: number): void {
    for (const item of this.#listeners) this.#widenForElement(item, variable, element, index);
  }

  #widenForElement(
    { parts, table }: Listener,
    variable: number,
    element: ConcreteValue,
    index: number,
  ): void {
    const words = this.layout.words[variable] ?? [];
    for (const part of parts) {
      const isIgnored = part.variable !== variable || speculate(() => part.ignores(element));
      if (isIgnored === false) table.widen(words[index >> 5] as number, 1 << (index & 31));
      // If the filter throws on this element, read the whole set: any other element may determine whether evaluation
      // reaches this one.
      if (isIgnored === undefined) for (const word of words) table.widen(word, -1);
    }
  }

  /** The state with everything outside the table's read set masked out. It is valid until the next call for that table. */
  masked({ mask, maskedState }: MemoTable, states: Int32Array, at: number): Int32Array {
    const { bits } = this.layout;
    for (let word = 0; word < mask.length; word++) {
      const read = mask[word] as number;
      maskedState[word] = read === 0 && bits[word] === 32 ? maskedWord : (states[at + word] as number) & read;
    }
    return maskedState;
  }

  /** Memoizes a function of the state by its read set. The function must return a positive number. */
  memoize(reads: ReadSet, compute: StateFunction<number>): StateFunction<number> {
    const table = this.createTable(reads);
    return (states, at) => {
      if (table.isDisabled) return compute(states, at);
      const cached = table.get(states, at);
      if (cached !== 0) return cached;
      const result = compute(this.masked(table, states, at), 0);
      table.set(states, at, result);
      return result;
    };
  }
}

/** The part of a state that a function reads. These property names also appear in the code generator. */
export interface ReadSet {
  /** The variables that it reads as a whole. */
  readonly whole: readonly number[];
  /** For set variables, the elements that a filter does not ignore. Filters with the same key are equivalent. */
  readonly parts: readonly {
    readonly variable: number;
    readonly ignores: (element: ConcreteValue) => boolean;
    readonly key: readonly unknown[];
  }[];
  /** For function variables, a set that contains the arguments they are applied to. Evaluating it may fail. */
  readonly applied: readonly { readonly variable: number; readonly argumentSet: () => Value }[];
}

/** Exceeds the domain size of any packed function. */
const maxArguments = 1024;

/** The bit fields that store a packed function's values at a set of arguments; undefined if any is outside its domain. */
function fieldsOf(f: PackedFunction, set: Value): readonly WordMask[] | undefined {
  if (!(sizeOf(set) <= maxArguments)) return undefined;
  const fields = elementsOf(set, unknownSpan).map((argument) => f.field(argument));
  return fields.every((field) => field !== undefined) ? fields : undefined;
}

const identities = new WeakMap<object, number>();
let lastIdentity = 0;

function identity(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const cached = identities.get(value) ?? ++lastIdentity;
  identities.set(value, cached);
  return `#${cached}`;
}

/** A key that is equal for equal read sets. */
function signatureOf({ fields, parts }: PackedReadSet, width: number): string {
  const mask = new Int32Array(width);
  for (const [word, bits] of fields) mask[word] = (mask[word] as number) | bits;
  const filters = parts.map(({ variable, key }) => `${variable}:${key.map(identity).join()}`);
  return [mask.join(), ...filters.toSorted()].join(';');
}

interface MemoizedValue {
  readonly reads: ReadSet;
  /** Computes the value, encoded as one 32-bit word. */
  readonly word: StateFunction<number>;
}

/**
 * Memoizes several values, and writes each one to a target array as a 32-bit word. Values with the same read set share
 * one lookup.
 */
export function memoizeWords(
  memoizer: Memoizer,
  values: readonly MemoizedValue[],
): (states: Int32Array, at: number, target: Int32Array, targetAt: number) => void {
  const groups = memoizer.groupByReadSet(values.map((item, index) => ({ ...item, index })));
  /** The words of all table entries, stored consecutively. Offset 0 is unused, because it marks a missing entry. */
  const entryWords = [0];
  const evaluate = ({ items }: Group<MemoizedValue>, states: Int32Array, at: number): number[] =>
    items.map(({ word }) => word(states, at));
  /** @returns the offset of the group's words in `entryWords`, or 0 if they cannot be memoized */
  const add = (group: Group<MemoizedValue>, states: Int32Array, at: number): number => {
    const words = speculate(() => evaluate(group, memoizer.masked(group.table, states, at), 0));
    if (words === undefined) return 0;
    const offset = entryWords.length;
    for (const word of words) entryWords.push(word);
    group.table.set(states, at, offset);
    return offset;
  };
  return (states, at, target, targetAt) => {
    for (let g = 0; g < groups.length; g++) {
      const group = groups[g] as (typeof groups)[number];
      const { items, table } = group;
      const isMemoized = !table.isDisabled && hasUnreadBits(table, states, at);
      const offset = isMemoized ? table.get(states, at) || add(group, states, at) : 0;
      for (let i = 0; i < items.length; i++) {
        const { index, word } = items[i] as (typeof items)[number];
        target[targetAt + index] = offset === 0 ? word(states, at) : (entryWords[offset + i] as number);
      }
    }
  };
}

/**
 * Whether the state has set bits outside the table's read set. If not, memoizing is useless: each value is computed once
 * per state, so a key that is the whole state would never be looked up again.
 */
function hasUnreadBits({ mask }: MemoTable, states: Int32Array, at: number): boolean {
  for (let word = 0; word < mask.length; word++)
    if (((states[at + word] as number) & ~(mask[word] as number)) !== 0) return true;
  return false;
}
