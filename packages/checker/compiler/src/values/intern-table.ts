import type { TlaValue } from '@synod/tla';
import { stringRanks } from '@synod/tla/internal';
import { type Span } from '../parse/syntax.js';
import { isTypedName } from './json-number.js';
import {
  type ConcreteValue,
  FUNCTION,
  InternedValue,
  isString,
  MODEL,
  SET,
  type Shape,
  STRING,
} from './types.js';

const noPositions = new Int16Array(0);

export const noShape: Shape = {
  id: -1,
  kind: 'general',
  size: 0,
  domain: [],
  low: 0,
  positions: undefined,
  positionsById: noPositions,
};

/** A placeholder for the value of a variable outside the read set of a memoized action. It can be copied, but not inspected. */
const masked = new InternedValue(-1, 2, 0, [], noShape);
export const maskedWord: number = masked.id << 1;

/**
 * The order of strings and model values, which determines the result of CHOOSE and the order of successors. TLC orders
 * them by first occurrence: in the cfg file, then in the modules. `orderedTexts` lists them in that order, and all others
 * follow lexicographically.
 */
export function stringOrder(orderedTexts: readonly string[]): (left: string, right: string) => number {
  const rank = stringRanks(orderedTexts);
  return (left, right) => rank(left) - rank(right) || (left < right ? -1 : left > right ? 1 : 0);
}

/** Interns the sets and functions of more than `maxFlatSize` items, as trees; see `trees/store.ts`. */
export interface LargeValues {
  readonly maxFlatSize: number;
  intern(items: readonly ConcreteValue[], shape: Shape): InternedValue;
  shapeOn(domain: InternedValue): Shape;
  tupleShape(size: number): Shape;
  interval(low: number, size: number): InternedValue;
}

/**
 * Holds one object for each distinct value. A state is encoded as one 32-bit word per variable (see `wordOf`).
 * Values live as long as the table, so a long search replaces its table (see `search/cache-budget.ts`).
 */
export class InternTable {
  /** The interned values, by id. FALSE and TRUE come first. */
  readonly values: ConcreteValue[] = [false, true, masked];
  /** An open-addressing hash table. A slot holds an id (0 if free) and a hash, so probing need not load non-matching values. */
  slots: Int32Array = new Int32Array(1 << 13);
  /** The number of occupied slots. */
  count = 0;
  /** An estimate of the memory that the values occupy, with everything that is cached about them. */
  bytes = 0;
  readonly strings: Map<string, InternedValue> = new Map();
  readonly modelValues: Map<string, InternedValue> = new Map();
  /** The text of strings and model values, by id. */
  readonly texts: string[] = [];
  readonly rank: ReturnType<typeof stringRanks>;
  /** Whether lazy sets cache the results of membership tests. */
  readonly cachesMembership: boolean;
  /** By id: the id of the last set element that a value was comparable with, or 0. Used if `cachesMembership` is set. */
  comparableWith: Int32Array = new Int32Array(0);
  /** The ids of integers that are too large to be encoded in a word directly. */
  readonly largeIntegers: Map<number, number> = new Map();
  /** The function shapes, by the id of their domain. */
  readonly shapes: Map<number, Shape> = new Map();
  readonly tupleShapes: Shape[] = [];
  /** Small intervals, by their lower bound and size. */
  readonly intervals: Map<number, InternedValue> = new Map();
  /** Cached conversions to `@synod/tla` values, by id. */
  readonly decoded: unknown[] = [];
  /** The engine's `TLCSet` registers and random generator, for evaluation outside a run. A run has its own. */
  readonly registers: Map<string, TlaValue> = new Map();
  random: (() => number) | undefined;
  /** Undefined if all values are flat arrays, which suits the small states of model checking. */
  readonly large: LargeValues | undefined;
  /** The number of elements of large collections that each formula has visited. */
  readonly scans: Map<Span, number> = new Map();
  /** Their total, which is never reset. It measures the cost of an evaluation. */
  scanned = 0;
  /** The cost of all evaluation so far, in iterations of a loop. It also covers small collections, and recursion. */
  operations = 0;
  /** Set while a formula is evaluated speculatively. A scan that takes `scanned` beyond it throws. */
  maxScanned: number = Infinity;
  /** Enumerating a larger lazy set throws a RangeError. */
  maxEnumerated: number = Infinity;
  /** Charges work to a budget, and throws once that is spent. Only the table of an ASSUME has one. */
  spend: ((work: number) => void) | undefined;

  /** @param texts the strings and model values of a specification, in the order in which TLC encounters them */
  constructor(texts: readonly string[] = [], cachesMembership = false, large?: LargeValues) {
    this.large = large;
    this.rank = stringRanks(texts);
    this.cachesMembership = cachesMembership;
  }
}

/** The current intern table, which all operations on values use. */
export let internTable: InternTable = new InternTable();

/** Makes a table the current one. @returns the previous table, which the caller must restore */
export function enterTable(next: InternTable): InternTable {
  const previous = internTable;
  internTable = next;
  return previous;
}

/** Encodes a value as a word: odd for a small integer, and twice its id for anything else. */
export function wordOf(value: ConcreteValue): number {
  if (typeof value === 'object') return value.id << 1;
  if (typeof value === 'boolean') return value ? 2 : 0;
  return value < 0x3fffffff && value > -0x40000000 ? (value << 1) | 1 : largeWord(value);
}

function largeWord(value: number): number {
  let id = internTable.largeIntegers.get(value);
  if (id === undefined) {
    id = internTable.values.push(value) - 1;
    internTable.largeIntegers.set(value, id);
    internTable.bytes += bytesPerEntry;
  }
  return id << 1;
}

export function valueOf(word: number): ConcreteValue {
  return (word & 1) === 1 ? word >> 1 : (internTable.values[word >> 1] as ConcreteValue);
}

/** The hash of a set or function is a sum of these terms, so replacing one item updates it in constant time. */
function hashTerm(index: number, value: ConcreteValue): number {
  const product = Math.imul(wordOf(value) ^ Math.imul(index + 1, 0x632be5ab), 0x9e3779b1);
  return Math.imul(product ^ (product >>> 15), 0x297a2d39) >>> 2;
}

/** Hashes have 30 bits, so that every JavaScript engine stores them unboxed. */
const hashMask = 0x3fffffff;

function emptyHash(shape: Shape): number {
  return Math.imul(shape.id + 2, 0x2c1b3c6d) >>> 2;
}

export function internString(text: string): InternedValue {
  internTable.spend?.(500 + 4 * text.length);
  return internTable.strings.get(text) ?? newText(STRING, text, internTable.strings);
}

/** Interns the model value with this name. */
export function internModelValue(text: string): InternedValue {
  return internTable.modelValues.get(text) ?? newText(MODEL, text, internTable.modelValues);
}

function newText(kind: number, text: string, byText: Map<string, InternedValue>): InternedValue {
  const isTyped = kind === MODEL && isTypedName(text);
  const rank = 2 * internTable.rank(text) + (isTyped ? 1 : 0);
  const item = new InternedValue(kind, internTable.values.length, rank, [], noShape);
  internTable.values.push(item);
  internTable.texts[item.id] = text;
  byText.set(text, item);
  internTable.bytes += bytesPerValue + bytesPerEntry + text.length;
  return item;
}

export function textOf(item: InternedValue): string {
  return internTable.texts[item.id] as string;
}

/** Interns a set whose elements are already sorted and distinct. */
export function sortedSet(items: readonly ConcreteValue[]): InternedValue {
  return intern(SET, items, noShape);
}

export function internFunction(shape: Shape, items: readonly ConcreteValue[]): InternedValue {
  return intern(FUNCTION, items, shape);
}

function intern(kind: number, items: readonly ConcreteValue[], shape: Shape): InternedValue {
  const { large, spend } = internTable;
  spend?.(150 + 20 * items.length);
  if (large !== undefined && items.length > large.maxFlatSize) return large.intern(items, shape);
  let hash = emptyHash(shape);
  for (let i = 0; i < items.length; i++) hash = (hash + hashTerm(i, items[i] as ConcreteValue)) & hashMask;
  const { slots, values } = internTable;
  const mask = slots.length - 1;
  let slot = firstSlot(hash, slots);
  for (let id = slots[slot] as number; id !== 0; id = slots[slot] as number) {
    if (slots[slot + 1] === hash) {
      const existing = values[id] as InternedValue;
      // All sets have `noShape`, so they never match a function.
      if (existing.shape === shape && sameItems(existing.items, items)) return existing;
    }
    slot = (slot + 2) & mask;
  }
  return add(new InternedValue(kind, values.length, hash, uniformCopy(items), shape), slot);
}

/** Interns a function that differs from `f` at one position. It allocates nothing if that function exists already. */
export function internUpdate(f: InternedValue, index: number, item: ConcreteValue): InternedValue {
  const { items, shape } = f;
  internTable.spend?.(50 + 5 * items.length);
  const hash = (f.rank - hashTerm(index, items[index] as ConcreteValue) + hashTerm(index, item)) & hashMask;
  const { slots, values } = internTable;
  const mask = slots.length - 1;
  let slot = firstSlot(hash, slots);
  for (let id = slots[slot] as number; id !== 0; id = slots[slot] as number) {
    if (slots[slot + 1] === hash) {
      const existing = values[id] as InternedValue;
      if (existing.shape === shape && isUpdateOf(existing.items, items, index, item)) return existing;
    }
    slot = (slot + 2) & mask;
  }
  const copy = uniformCopy(items);
  copy[index] = item;
  return add(new InternedValue(FUNCTION, values.length, hash, copy, shape), slot);
}

function isUpdateOf(
  updated: readonly ConcreteValue[],
  items: readonly ConcreteValue[],
  index: number,
  item: ConcreteValue,
): boolean {
  for (let i = 0; i < items.length; i++)
    if (!matches(updated[i], i === index ? item : items[i])) return false;
  return true;
}

/** The object, the header of its array, and its share of `values` and `slots`. */
const bytesPerValue = 144;
/** An entry of a `Map`, with its share of the spare capacity. */
export const bytesPerEntry = 56;

/** Stores a new set or function in a free slot. */
function add(value: InternedValue, slot: number): InternedValue {
  const { slots, values, spend } = internTable;
  spend?.(6 * (bytesPerValue + 8 * value.items.length));
  values.push(value);
  slots[slot] = value.id;
  slots[slot + 1] = value.rank;
  internTable.count += 1;
  internTable.bytes += bytesPerValue + 8 * value.items.length;
  if (internTable.count * 3 > slots.length) grow();
  return value;
}

/** The copy has no spare capacity, and all copies end up with the same V8 elements kind, so code that reads them is monomorphic. */
function uniformCopy(items: readonly ConcreteValue[]): ConcreteValue[] {
  const copy = new Array<ConcreteValue>(items.length);
  for (let i = 0; i < items.length; i++) copy[i] = items[i] as ConcreteValue;
  return copy;
}

/** Uses the high bits of the hash, so that growing the table writes the slots in order. */
function firstSlot(hash: number, slots: Int32Array): number {
  return (hash >>> Math.clz32(slots.length)) << 1;
}

/** `left === right` for items that are nearly always equal. V8 inlines `Object.is` as a pointer comparison, which loads neither. */
function matches(left: ConcreteValue | undefined, right: ConcreteValue | undefined): boolean {
  return Object.is(left, right) || left === right;
}

function sameItems(left: readonly ConcreteValue[], right: readonly ConcreteValue[]): boolean {
  const { length } = left;
  if (length !== right.length) return false;
  for (let i = 0; i < length; i++) if (!matches(left[i], right[i])) return false;
  return true;
}

function grow(): void {
  const { slots } = internTable;
  const larger = new Int32Array(slots.length * 2);
  const mask = larger.length - 1;
  for (let from = 0; from < slots.length; from += 2) {
    if (slots[from] === 0) continue;
    const hash = slots[from + 1] as number;
    let slot = firstSlot(hash, larger);
    while (larger[slot] !== 0) slot = (slot + 2) & mask;
    larger[slot] = slots[from] as number;
    larger[slot + 1] = hash;
  }
  internTable.slots = larger;
}

/** Interns the shape (the layout that all functions with the same domain share) for a domain. */
export function shapeOn(domain: InternedValue): Shape {
  if (domain.tree !== undefined) return (internTable.large as LargeValues).shapeOn(domain);
  const { id, items } = domain;
  const existing = internTable.shapes.get(id);
  if (existing !== undefined) return existing;
  const low = items.length === 0 ? 1 : Number(items[0]);
  const isInterval = items.every((value, index) => value === low + index);
  const isOneOfMany = internTable.shapes.size > maxIndexedId;
  const isScanned = isOneOfMany && items.length <= maxScannedDomain;
  const shape: Shape = {
    id,
    kind: isInterval && low === 1 ? 'tuple' : items.every(isString) ? 'record' : 'general',
    size: items.length,
    domain: items,
    low: isInterval ? low : 0,
    positions: isInterval ? undefined : isScanned ? noTable : positionTable(items),
    positionsById: isOneOfMany ? noPositions : positionsById(items),
  };
  internTable.shapes.set(id, shape);
  internTable.bytes +=
    bytesPerValue + bytesPerEntry + 8 * (shape.positions?.length ?? 0) + shape.positionsById.byteLength;
  return shape;
}

export function domainOf({ id }: Shape): InternedValue {
  return internTable.values[id] as InternedValue;
}

/** Field names and model values are interned first, so their ids are small. Few shapes can have such an id themselves. */
const maxIndexedId = 2048;

/** A bag of messages has a new domain in most states, and a hash table would be larger than the bag. */
const maxScannedDomain = 48;
const noTable: readonly number[] = [];

function positionsById(domain: readonly ConcreteValue[]): Int16Array {
  const ids = domain.map((argument) => (typeof argument === 'object' ? argument.id : maxIndexedId));
  if (ids.some((id) => id >= maxIndexedId)) return noPositions;
  const positions = new Int16Array(Math.max(0, ...ids) + 1).fill(-1);
  for (const [position, id] of ids.entries()) positions[id] = position;
  return positions;
}

function positionTable(domain: readonly ConcreteValue[]): readonly number[] {
  const table: number[] = [];
  for (let length = 2 ** Math.ceil(Math.log2(4 * domain.length)); length > 0; length--) table.push(-1);
  for (const [position, argument] of domain.entries()) {
    const slot = positionSlot(table, wordOf(argument));
    table[slot] = wordOf(argument);
    table[slot + 1] = position;
  }
  return table;
}

/** The slot that holds this word, or else a free slot (one that stores the position -1). */
function positionSlot(table: readonly number[], word: number): number {
  const mask = table.length - 2;
  let slot = (Math.imul(word, 0x9e3779b1) >>> (Math.clz32(table.length) + 1)) & mask;
  while (table[slot] !== word && table[slot + 1] !== -1) slot = (slot + 2) & mask;
  return slot;
}

/** The position of an argument in a shape, or -1 outside the domain. */
export function positionIn(shape: Shape, argument: ConcreteValue): number {
  // The common cases are kept short, because V8 inlines them wherever a function is applied.
  if (typeof argument === 'object') {
    const { positionsById: byId } = shape;
    if (argument.id < byId.length) return byId[argument.id] as number;
  } else if (typeof argument === 'number' && shape.positions === undefined) {
    const index = argument - shape.low;
    return index >= 0 && index < shape.size ? index : -1;
  }
  return hashedPosition(shape, argument);
}

function hashedPosition(shape: Shape, argument: ConcreteValue): number {
  const { positions } = shape;
  if (positions === undefined) return -1;
  if (positions === noTable) return shape.domain.indexOf(argument);
  return shape.search?.(argument) ?? (positions[positionSlot(positions, wordOf(argument)) + 1] as number);
}

/** Interns the tuple of these values. */
export function tupleOf(items: readonly ConcreteValue[]): InternedValue {
  return internFunction(internTable.tupleShapes[items.length] ?? tupleShape(items.length), items);
}

export function tupleShape(length: number): Shape {
  const { large, tupleShapes } = internTable;
  if (large !== undefined && length > large.maxFlatSize) return large.tupleShape(length);
  return (tupleShapes[length] ??= shapeOn(sortedSet(integersFrom(1, length))));
}

/** Interns `<<first, second>>`. It allocates nothing if that tuple exists already. */
export function pairOf(first: ConcreteValue, second: ConcreteValue): InternedValue {
  const { slots, values, tupleShapes } = internTable;
  const shape = tupleShapes[2];
  if (shape !== undefined) {
    const hash = (emptyHash(shape) + hashTerm(0, first) + hashTerm(1, second)) & hashMask;
    for (let slot = firstSlot(hash, slots); slots[slot] !== 0; slot = (slot + 2) & (slots.length - 1)) {
      if (slots[slot + 1] !== hash) continue;
      const existing = values[slots[slot] as number] as InternedValue;
      if (existing.shape === shape && matches(existing.items[0], first) && matches(existing.items[1], second))
        return existing;
    }
  }
  return tupleOf([first, second]);
}

export function integersFrom(low: number, count: number): readonly number[] {
  const integers: number[] = [];
  for (let index = 0; index < count; index++) integers.push(low + index);
  return integers;
}

/** Runs a function with a particular intern table as the current one. */
export type WithTable = <T>(action: () => T) => T;
