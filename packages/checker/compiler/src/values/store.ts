import { FUNCTION, Item, isString, MODEL, SET, type Shape, STRING, type Stored } from './item.js';

const noShape: Shape = {
  id: -1,
  kind: 'general',
  size: 0,
  domain: [],
  low: Number.NaN,
  positions: undefined,
};

/** Stands for the value of a variable that is not to be read: it can be passed on, and nothing else. */
const unread = new Item(-1, 2, 0, [], noShape);
export const unreadWord: number = unread.id << 1;

/**
 * The order of strings and of model values, which decides what CHOOSE takes and in which order successors come. TLC orders
 * them by when it first met their text: in the cfg file, then in the modules. The texts of a specification are given in that order;
 * others come behind them, in the order of their characters.
 */
export function textOrder(known: readonly string[]): (left: string, right: string) => number {
  const ranks = new Map(Array.from(new Set(known), (text, index) => [text, index]));
  const rank = (text: string): number => ranks.get(text) ?? ranks.size;
  return (left, right) => rank(left) - rank(right) || (left < right ? -1 : left > right ? 1 : 0);
}

/**
 * Where values are kept: one of each. A state is words of its store, a {@link wordOf} for each variable. Values stay as
 * long as their store: about 100 bytes each and 8 for every element.
 */
export class Store {
  /** By id. FALSE and TRUE are the first two. */
  readonly values: Stored[] = [false, true, unread];
  /** Ids by hash, in open addressing; 0 is free. */
  table: Int32Array = new Int32Array(1 << 12);
  /** How many values are in the table. */
  count = 0;
  readonly strings: Map<string, Item> = new Map();
  readonly models: Map<string, Item> = new Map();
  /** The text of strings and model values, by id. */
  readonly texts: string[] = [];
  readonly order: ReturnType<typeof textOrder>;
  /** Integers that have no word of their own. */
  readonly large: Map<number, number> = new Map();
  /** By the id of the domain. */
  readonly shapes: Map<number, Shape> = new Map();
  readonly tupleShapes: Shape[] = [];
  /** Small sets `low..high`, by both. */
  readonly intervals: Map<number, Item> = new Map();
  /** Values of `@synod/tla`, by id. */
  readonly decoded: unknown[] = [];

  /** @param texts the strings and model values of a specification in the order in which TLC meets them */
  constructor(texts: readonly string[] = []) {
    this.order = textOrder(texts);
  }
}

/** The store that all functions of this folder work on. */
export let store: Store = new Store();

/** Makes a store the one that is worked on. @returns the one that was: it must be entered again afterwards */
export function enter(next: Store): Store {
  const previous = store;
  store = next;
  return previous;
}

/** The word of a value: odd for a small integer, twice its id for everything else. */
export function wordOf(value: Stored): number {
  if (typeof value === 'number') {
    return value < 0x3fffffff && value > -0x40000000 ? (value << 1) | 1 : largeWord(value);
  }
  if (typeof value === 'boolean') return value ? 2 : 0;
  return value.id << 1;
}

function largeWord(value: number): number {
  let id = store.large.get(value);
  if (id === undefined) {
    id = store.values.push(value) - 1;
    store.large.set(value, id);
  }
  return id << 1;
}

export function valueOf(word: number): Stored {
  return (word & 1) === 1 ? word >> 1 : (store.values[word >> 1] as Stored);
}

function elementHash(value: Stored): number {
  let hash = wordOf(value);
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  hash = Math.imul(hash ^ (hash >>> 12), 0x297a2d39);
  return hash ^ (hash >>> 15);
}

export function stringItem(text: string): Item {
  return store.strings.get(text) ?? newText(STRING, text, store.strings);
}

/** The model value of that name. */
export function modelItem(text: string): Item {
  return store.models.get(text) ?? newText(MODEL, text, store.models);
}

function newText(kind: number, text: string, known: Map<string, Item>): Item {
  // A model value with a type, `A_1`, is one that cannot be compared with everything: its hash says so.
  const hash = kind === MODEL && text.length > 2 && text[1] === '_' ? 1 : 0;
  const item = new Item(kind, store.values.length, hash, [], noShape);
  store.values.push(item);
  store.texts[item.id] = text;
  known.set(text, item);
  return item;
}

export function textOf(item: Item): string {
  return store.texts[item.id] as string;
}

/** The set of values that are in order already, each there once. */
export function sortedSet(items: readonly Stored[]): Item {
  let hash = 0;
  for (let i = 0; i < items.length; i++) hash = (hash + elementHash(items[i] as Stored)) | 0;
  return intern(SET, items, hash, noShape);
}

export function internFunction(shape: Shape, items: readonly Stored[]): Item {
  let hash = Math.imul(shape.id + 1, 0x9e3779b1);
  for (let i = 0; i < items.length; i++) {
    hash = Math.imul(hash ^ wordOf(items[i] as Stored), 0x01000193);
    hash ^= hash >>> 13;
  }
  return intern(FUNCTION, items, hash, shape);
}

function intern(kind: number, items: readonly Stored[], hash: number, shape: Shape): Item {
  const { table, values } = store;
  const mask = table.length - 1;
  let slot = Math.imul(hash ^ (hash >>> 16), 0x45d9f3b) & mask;
  for (let id = table[slot] as number; id !== 0; id = table[slot] as number) {
    const known = values[id] as Item;
    // Sets have a shape of their own.
    if (known.hash === hash && known.shape === shape && sameItems(known.items, items)) return known;
    slot = (slot + 1) & mask;
  }
  const item = new Item(kind, values.length, hash, items, shape);
  values.push(item);
  table[slot] = item.id;
  store.count += 1;
  if (store.count * 2 > table.length) grow();
  return item;
}

function sameItems(left: readonly Stored[], right: readonly Stored[]): boolean {
  const { length } = left;
  if (length !== right.length) return false;
  for (let i = 0; i < length; i++) if (left[i] !== right[i]) return false;
  return true;
}

function grow(): void {
  const { table, values } = store;
  const larger = new Int32Array(table.length * 2);
  const mask = larger.length - 1;
  for (const id of table) {
    if (id === 0) continue;
    const { hash } = values[id] as Item;
    let slot = Math.imul(hash ^ (hash >>> 16), 0x45d9f3b) & mask;
    while (larger[slot] !== 0) slot = (slot + 1) & mask;
    larger[slot] = id;
  }
  store.table = larger;
}

export function shapeOn({ id, items }: Item): Shape {
  const known = store.shapes.get(id);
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
  store.shapes.set(id, shape);
  return shape;
}

/** To look at each of so many is quicker than to look one up. */
const few = 8;

/** Where in functions of this shape the value of an argument stands; -1 outside the domain. */
export function positionIn(shape: Shape, argument: Stored): number {
  const { domain, low, positions, size } = shape;
  if (positions === undefined) {
    const index = typeof argument === 'number' ? argument - low : -1;
    return index >= 0 && index < size ? index : -1;
  }
  if (size > few) return positions.get(argument) ?? -1;
  for (let index = 0; index < size; index++) if (domain[index] === argument) return index;
  return -1;
}

/** `<<a, b>>` of what is known to be stored already. */
export function tupleOf(items: readonly Stored[]): Item {
  const { length } = items;
  const shape = (store.tupleShapes[length] ??= shapeOn(sortedSet(integersFrom(1, length))));
  return internFunction(shape, items);
}

export function integersFrom(low: number, count: number): readonly number[] {
  const integers: number[] = [];
  for (let index = 0; index < count; index++) integers.push(low + index);
  return integers;
}
