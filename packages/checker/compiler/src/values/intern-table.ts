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

const noShape: Shape = {
  id: -1,
  kind: 'general',
  size: 0,
  domain: [],
  low: Number.NaN,
  positions: undefined,
};

/** Stands for the value of a variable that is masked out. It can be copied, but not inspected. */
const masked = new InternedValue(-1, 2, 0, [], noShape);
export const maskedWord: number = masked.id << 1;

/**
 * The order of strings and model values, which determines the result of CHOOSE and the order of successors. TLC orders
 * them by first occurrence: in the cfg file, then in the modules. `known` lists them in that order, and all others
 * follow lexicographically.
 */
export function stringOrder(known: readonly string[]): (left: string, right: string) => number {
  const ranks = new Map(Array.from(new Set(known), (text, index) => [text, index]));
  const rank = (text: string): number => ranks.get(text) ?? ranks.size;
  return (left, right) => rank(left) - rank(right) || (left < right ? -1 : left > right ? 1 : 0);
}

/**
 * Holds one object for each distinct value. A state is encoded as one {@link wordOf} for each variable. Values live as
 * long as the table, and take about 100 bytes each plus 8 for every element.
 */
export class InternTable {
  /** The interned values, by id. FALSE and TRUE come first. */
  readonly values: ConcreteValue[] = [false, true, masked];
  /** An open-addressing hash table of ids. 0 marks a free slot. */
  slots: Int32Array = new Int32Array(1 << 12);
  /** The number of occupied slots. */
  count = 0;
  readonly strings: Map<string, InternedValue> = new Map();
  readonly models: Map<string, InternedValue> = new Map();
  /** The text of strings and model values, by id. */
  readonly texts: string[] = [];
  readonly order: ReturnType<typeof stringOrder>;
  /** The ids of integers that are too large to be encoded in a word directly. */
  readonly largeIntegers: Map<number, number> = new Map();
  /** The function shapes, by the id of their domain. */
  readonly shapes: Map<number, Shape> = new Map();
  readonly tupleShapes: Shape[] = [];
  /** Small intervals, by their lower bound and size. */
  readonly intervals: Map<number, InternedValue> = new Map();
  /** Cached conversions to `@synod/tla` values, by id. */
  readonly decoded: unknown[] = [];

  /** @param texts the strings and model values of a specification, in the order in which TLC encounters them */
  constructor(texts: readonly string[] = []) {
    this.order = stringOrder(texts);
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
  if (typeof value === 'number') {
    return value < 0x3fffffff && value > -0x40000000 ? (value << 1) | 1 : largeWord(value);
  }
  if (typeof value === 'boolean') return value ? 2 : 0;
  return value.id << 1;
}

function largeWord(value: number): number {
  let id = internTable.largeIntegers.get(value);
  if (id === undefined) {
    id = internTable.values.push(value) - 1;
    internTable.largeIntegers.set(value, id);
  }
  return id << 1;
}

export function valueOf(word: number): ConcreteValue {
  return (word & 1) === 1 ? word >> 1 : (internTable.values[word >> 1] as ConcreteValue);
}

function elementHash(value: ConcreteValue): number {
  let hash = wordOf(value);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  hash = Math.imul(hash ^ (hash >>> 12), 0x297a2d39);
  return hash ^ (hash >>> 15);
}

export function internString(text: string): InternedValue {
  return internTable.strings.get(text) ?? newText(STRING, text, internTable.strings);
}

/** Interns the model value with this name. */
export function internModelValue(text: string): InternedValue {
  return internTable.models.get(text) ?? newText(MODEL, text, internTable.models);
}

function newText(kind: number, text: string, known: Map<string, InternedValue>): InternedValue {
  // A typed model value such as `A_1` is not comparable with everything. A hash of 1 marks it.
  const hash = kind === MODEL && text.length > 2 && text[1] === '_' ? 1 : 0;
  const item = new InternedValue(kind, internTable.values.length, hash, [], noShape);
  internTable.values.push(item);
  internTable.texts[item.id] = text;
  known.set(text, item);
  return item;
}

export function textOf(item: InternedValue): string {
  return internTable.texts[item.id] as string;
}

/** Interns a set whose elements are already sorted and distinct. */
export function sortedSet(items: readonly ConcreteValue[]): InternedValue {
  let hash = 0;
  for (let i = 0; i < items.length; i++) hash = (hash + elementHash(items[i] as ConcreteValue)) | 0;
  return intern(SET, items, hash, noShape);
}

export function internFunction(shape: Shape, items: readonly ConcreteValue[]): InternedValue {
  let hash = Math.imul(shape.id + 1, 0x9e3779b1);
  for (let i = 0; i < items.length; i++) {
    hash = Math.imul(hash ^ wordOf(items[i] as ConcreteValue), 0x01000193);
    hash ^= hash >>> 13;
  }
  return intern(FUNCTION, items, hash, shape);
}

function intern(kind: number, items: readonly ConcreteValue[], hash: number, shape: Shape): InternedValue {
  const { slots, values } = internTable;
  const mask = slots.length - 1;
  let slot = Math.imul(hash ^ (hash >>> 16), 0x45d9f3b) & mask;
  for (let id = slots[slot] as number; id !== 0; id = slots[slot] as number) {
    const known = values[id] as InternedValue;
    // All sets have `noShape`, so they never match a function.
    if (known.hash === hash && known.shape === shape && sameItems(known.items, items)) return known;
    slot = (slot + 1) & mask;
  }
  const item = new InternedValue(kind, values.length, hash, items, shape);
  values.push(item);
  slots[slot] = item.id;
  internTable.count += 1;
  if (internTable.count * 2 > slots.length) grow();
  return item;
}

function sameItems(left: readonly ConcreteValue[], right: readonly ConcreteValue[]): boolean {
  const { length } = left;
  if (length !== right.length) return false;
  for (let i = 0; i < length; i++) if (left[i] !== right[i]) return false;
  return true;
}

function grow(): void {
  const { slots, values } = internTable;
  const larger = new Int32Array(slots.length * 2);
  const mask = larger.length - 1;
  for (const id of slots) {
    if (id === 0) continue;
    const { hash } = values[id] as InternedValue;
    let slot = Math.imul(hash ^ (hash >>> 16), 0x45d9f3b) & mask;
    while (larger[slot] !== 0) slot = (slot + 1) & mask;
    larger[slot] = id;
  }
  internTable.slots = larger;
}

export function shapeOn({ id, items }: InternedValue): Shape {
  const known = internTable.shapes.get(id);
  if (known !== undefined) return known;
  const low = items.length === 0 ? 1 : Number(items[0]);
  const isInterval = items.every((value, index) => value === low + index);
  const shape: Shape = {
    id,
    kind: isInterval && low === 1 ? 'tuple' : items.every(isString) ? 'record' : 'general',
    size: items.length,
    domain: items,
    low: isInterval ? low : Number.NaN,
    positions: isInterval ? undefined : new Map(items.map((value, index) => [value, index])),
  };
  internTable.shapes.set(id, shape);
  return shape;
}

/** Up to this domain size, a linear scan is faster than a map lookup. */
const maxLinearScan = 8;

/** The position of an argument in a shape, or -1 outside the domain. */
export function positionIn(shape: Shape, argument: ConcreteValue): number {
  const { domain, low, positions, size } = shape;
  if (positions === undefined) {
    const index = typeof argument === 'number' ? argument - low : -1;
    return index >= 0 && index < size ? index : -1;
  }
  if (size > maxLinearScan) return positions.get(argument) ?? -1;
  for (let index = 0; index < size; index++) if (domain[index] === argument) return index;
  return -1;
}

/** Interns the tuple of these values. */
export function tupleOf(items: readonly ConcreteValue[]): InternedValue {
  const { length } = items;
  const shape = (internTable.tupleShapes[length] ??= shapeOn(sortedSet(integersFrom(1, length))));
  return internFunction(shape, items);
}

export function integersFrom(low: number, count: number): readonly number[] {
  const integers: number[] = [];
  for (let index = 0; index < count; index++) integers.push(low + index);
  return integers;
}

/** Runs a function with a particular intern table as the current one. */
export type WithTable = <T>(action: () => T) => T;
