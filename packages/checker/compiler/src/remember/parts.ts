import { getOrCompute } from '../formula/formula.js';
import type { ConcreteValue, Value } from '../values/item.js';
import { elementsOf, sizeOf } from '../values/set.js';
import { nowhere } from '../values/show.js';
import { maskedWord } from '../values/store.js';
import { type PackedFunction, type StateFunction, type StateLayout, speculate } from './layout.js';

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

type Listener = Pick<ReadSet, 'parts'> & { readonly table: MemoTable };

/** Creates memo tables for read sets, and widens their masks when new set elements appear. */
export class Memoizer {
  readonly layout: Omit<StateLayout, 'sharedValues'>;
  readonly #listeners: Listener[] = [];

  constructor(layout: Memoizer['layout']) {
    this.layout = layout;
  }

  /** A variable that is not packed, or whose arguments are not known, is read as a whole. */
  #packed({ whole, parts, applied }: ReadSet): PackedReadSet {
    const { sets, functions, words } = this.layout;
    const all = (variable: number): readonly WordMask[] => (words[variable] ?? []).map((word) => [word, -1]);
    const isPacked = (part: ReadSet['parts'][number]): boolean =>
      sets.some(({ variable }) => variable === part.variable);
    const fields = [
      ...whole.flatMap(all),
      ...parts.flatMap((part) => (isPacked(part) ? [] : all(part.variable))),
      ...applied.flatMap(({ variable, to }) => {
        const f = functions.find((item) => item.variable === variable);
        return (f && speculate(() => fieldsOf(f, to()))) ?? all(variable);
      }),
    ];
    return { fields, parts: parts.filter(isPacked) };
  }

  /** Groups items by read set. */
  groupByReadSet<Item extends { readonly reads: ReadSet }>(all: readonly Item[]): readonly Group<Item>[] {
    const groups = new Map<string, Group<Item> & { readonly items: Item[] }>();
    for (const item of all) {
      const key = signatureOf(this.#packed(item.reads), this.layout.width);
      getOrCompute(groups, key, () => ({ items: [], table: this.createTable(item.reads) })).items.push(item);
    }
    return [...groups.values()];
  }

  createTable(reads: ReadSet): MemoTable {
    const table = new MemoTable(this.layout.width);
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
      // Whether evaluation reaches an element that makes it fail may depend on any other element.
      if (isIgnored === undefined) for (const word of words) table.widen(word, -1);
    }
  }

  /** A copy of the state with everything outside the table's read set masked out. */
  masked({ mask }: MemoTable, states: Int32Array, at: number): Int32Array {
    const { bits } = this.layout;
    return mask.map((read, word) =>
      read === 0 && bits[word] === 32 ? maskedWord : (states[at + word] as number) & read,
    );
  }

  /** Memoizes a function of the state by its read set. The function must return a positive number. */
  part(reads: ReadSet, compute: StateFunction<number>): StateFunction<number> {
    const table = this.createTable(reads);
    return (states, at) => {
      if (table.isDisabled) return compute(states, at);
      const known = table.get(states, at);
      if (known !== 0) return known;
      const found = compute(this.masked(table, states, at), 0);
      table.set(states, at, found);
      return found;
    };
  }
}

/** The part of a state that a function reads. The code generator spells out these property names. */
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
  readonly applied: readonly { readonly variable: number; readonly to: () => Value }[];
}

/** More arguments than any packed function has. */
const maxArguments = 1024;

/** The fields of a function for a set of arguments; undefined unless all of them are in its domain. */
function fieldsOf(f: PackedFunction, set: Value): readonly WordMask[] | undefined {
  if (!(sizeOf(set) <= maxArguments)) return undefined;
  const fields = elementsOf(set, nowhere).map((argument) => f.field(argument));
  return fields.every((field) => field !== undefined) ? fields : undefined;
}

const identities = new WeakMap<object, number>();
let lastIdentity = 0;

function identity(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  const known = identities.get(value) ?? ++lastIdentity;
  identities.set(value, known);
  return `#${known}`;
}

/** A key that is equal for equal read sets. */
function signatureOf({ fields, parts }: PackedReadSet, width: number): string {
  const mask = new Int32Array(width);
  for (const [word, bits] of fields) mask[word] = (mask[word] as number) | bits;
  const filters = parts.map(({ variable, key }) => `${variable}:${key.map(identity).join()}`);
  return [mask.join(), ...filters.toSorted()].join(';');
}

/**
 * Hash multipliers for the words of a state. They are powers of an odd number: with multiples, small words would
 * collide.
 */
const hashFactors = new Int32Array(16).fill(1);
for (let i = 1; i < 16; i++) hashFactors[i] = Math.imul(hashFactors[i - 1] as number, 0x9e3779b1);

/** A table is never disabled before it has this many entries. */
const minEntriesToDisable = 20_000;

/** A hash table from the masked words of a state to a non-zero result. */
export class MemoTable {
  /** The bits of the state that are read. */
  readonly mask: Int32Array;
  /** The indices of the words with a non-zero mask. */
  readonly #used: number[] = [];
  size = 0;
  #lookups = 0;
  /** Set once most lookups miss, so that memoizing costs more than it saves. */
  isDisabled = false;
  /**
   * Each slot has a result (0 if empty) followed by its key. They are adjacent because cache misses dominate the cost.
   */
  #slots: Int32Array = new Int32Array(1 << 5);
  #slotMask = (1 << 5) - 1;

  /** The mask starts empty, and grows with `widen`. @param width the number of words in a state */
  constructor(width: number) {
    this.mask = new Int32Array(width);
  }

  /**
   * Adds bits to the mask. Existing entries stay valid only if those bits were unset in their states, or did not affect
   * their results.
   */
  widen(word: number, bits: number): void {
    if (this.mask[word] === 0 && bits !== 0) this.#rebuild(this.#slotMask + 1, word);
    this.mask[word] = (this.mask[word] as number) | bits;
  }

  /** The result for a state, or 0 if there is none. */
  get(states: Int32Array, at: number): number {
    this.#lookups += 1;
    return this.#slots[this.#offsetOf(states, at)] as number;
  }

  set(states: Int32Array, at: number, result: number): void {
    if (this.size * 2 > this.#slotMask) this.#rebuild(2 * (this.#slotMask + 1));
    this.size += 1;
    if (this.size > minEntriesToDisable && this.size * 4 > this.#lookups * 3) this.isDisabled = true;
    this.#put(states, at, result);
  }

  #put(states: Int32Array, at: number, result: number): void {
    let offset = this.#offsetOf(states, at);
    this.#slots[offset] = result;
    for (const word of this.#used)
      this.#slots[++offset] = (states[at + word] as number) & (this.mask[word] as number);
  }

  #offsetOf(states: Int32Array, at: number): number {
    const used = this.#used;
    const { mask } = this;
    let hash = 0;
    for (let i = 0; i < used.length; i++) {
      const word = used[i] as number;
      const read = (states[at + word] as number) & (mask[word] as number);
      hash = (hash + Math.imul(read, hashFactors[word & 15] as number)) | 0;
    }
    hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
    const slotWords = this.#slots;
    const slotMask = this.#slotMask;
    for (let slot = (hash ^ (hash >>> 13)) & slotMask; ; slot = (slot + 1) & slotMask) {
      const offset = slot * (used.length + 1);
      if (slotWords[offset] === 0) return offset;
      let i = 0;
      for (; i < used.length; i++) {
        const word = used[i] as number;
        if (slotWords[offset + 1 + i] !== ((states[at + word] as number) & (mask[word] as number))) break;
      }
      if (i === used.length) return offset;
    }
  }

  /** @param newWord a word to add to the key, which is 0 in all existing entries */
  #rebuild(slots: number, newWord?: number): void {
    const old = this.#slots;
    const words = [...this.#used];
    if (newWord !== undefined) this.#used.push(newWord);
    this.#slots = new Int32Array(slots * (this.#used.length + 1));
    this.#slotMask = slots - 1;
    const state = new Int32Array(this.mask.length);
    for (let offset = 0; offset < old.length; offset += words.length + 1) {
      for (const [i, word] of words.entries()) state[word] = old[offset + 1 + i] as number;
      if (old[offset] !== 0) this.#put(state, 0, old[offset] as number);
    }
  }
}

interface MemoizedValue {
  readonly reads: ReadSet;
  readonly word: StateFunction<number>;
}

/**
 * Memoizes several values, and writes their words to a target array. Values with the same read set share one lookup.
 */
export function memoizeWords(
  memoizer: Memoizer,
  values: readonly MemoizedValue[],
): (states: Int32Array, at: number, target: Int32Array, targetAt: number) => void {
  const groups = memoizer.groupByReadSet(values.map((item, index) => ({ ...item, index })));
  const found: (readonly number[])[] = [[]];
  const find = (
    { items, table }: Group<MemoizedValue>,
    states: Int32Array,
    at: number,
  ): readonly number[] => {
    const words = (row: Int32Array, from: number): readonly number[] =>
      items.map(({ word }) => word(row, from));
    if (table.isDisabled) return words(states, at);
    const known = table.get(states, at);
    if (known !== 0) return found[known] as readonly number[];
    const computed = speculate(() => words(memoizer.masked(table, states, at), 0));
    if (computed === undefined) return words(states, at);
    table.set(states, at, found.push(computed) - 1);
    return computed;
  };
  return (states, at, target, targetAt) => {
    for (const group of groups) {
      const words = find(group, states, at);
      for (let i = 0; i < words.length; i++)
        target[targetAt + (group.items[i]?.index as number)] = words[i] as number;
    }
  };
}
