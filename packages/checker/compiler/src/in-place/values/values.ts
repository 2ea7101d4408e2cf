// Values that are not interned. All are immutable to their users, so identical values are equal. Equal values may differ in
// their class. The fields that are not `readonly` are caches: `memberOf` is the `id` of the last lazy set found to contain it.
import { integersFrom } from '../../values/intern-table.js';
import { maxEnumeratedSize } from '../../values/primitives.js';
import { type Budget, charge, chargeFor, enterBudget, giveUp } from './budget.js';
import { isText, type Key, Version } from './versions.js';

/** A value that can be stored and compared. A symbol is an untyped model value. */
export type Value = Key | SetValue | FunctionValue;
export type SetValue = SmallSet | TableDomain | Interval;
export type FunctionValue = SmallFunction | Sequence | Version<Value>;
export type Operand = Value | Lazy;

/** Undefined means false too, but the ordinary engine may fail on values whose types differ. */
export type Answer = boolean | undefined;

/**
 * What the values of one run share. Caches in a value mean something only in its universe, so no other run may reach
 * that value: whatever a module keeps at its top level must be frozen.
 */
export interface Universe {
  /** Larger collections are tables, and loops over them are incremental. */
  readonly maxSmallSize: number;
  readonly stringOrder: (a: string, b: string) => number;
  /** By the text of their domain. None is ever removed, so a domain always gets the same `id`. */
  readonly shapes: Map<string, Shape>;
  /** Whether actions must find their steps in the ordinary engine's order, because their labels are kept. */
  sortsSteps: boolean;
  readonly emptySet: SmallSet;
  /** The last `id` of a lazy set, or of a value that is too large for a key. */
  lastId: number;
  readonly identities: WeakMap<object, number>;
}

/** That of the current call. Undefined outside of one, so code that forgets to enter fails at once. */
export let universe: Universe;

export function inUniverse<T>(next: Universe, budget: Budget, work: () => T): T {
  const [outer, outerBudget] = [universe, enterBudget(budget)];
  universe = next;
  try {
    return work();
  } finally {
    universe = outer;
    enterBudget(outerBudget);
  }
}

/** A set, as an array of distinct elements that are comparable with each other. */
export class SmallSet {
  declare readonly items: readonly Value[];
  declare readonly size: number;
  sorted: readonly Value[] | undefined;
  shape: Shape | undefined;
  memberOf = 0;

  constructor(items: readonly Value[]) {
    this.items = items;
    this.size = items.length;
  }
}

/** A set, as the domain of a table. The table's values mean nothing to it. */
export class TableDomain {
  declare readonly version: Version<Value>;
  declare readonly size: number;
  sorted: readonly Value[] | undefined;
  memberOf = 0;

  constructor(version: Version<Value>) {
    this.version = version;
    this.size = version.size;
  }
}

export class Interval {
  declare readonly low: number;
  declare readonly size: number;
  /** Whether the ordinary engine keeps it as a lazy set. */
  declare readonly isLazy: boolean;
  sorted: readonly Value[] | undefined;
  memberOf = 0;

  constructor(low: number, size: number, isLazy: boolean) {
    this.low = low;
    this.size = size;
    this.isLazy = isLazy;
  }
}

/** A set that is given by its test. The ordinary engine keeps the same sets lazy, so both make the same comparisons. */
export class Lazy {
  /** A reference would keep alive the state that its test reads, and so every earlier one. */
  readonly id: number;
  /** NaN if it is unknown. */
  readonly size: number;
  readonly has: (value: Value) => Answer;
  readonly enumerate: (() => SetValue) | undefined;
  enumerated: SetValue | undefined;

  constructor(size: number, has: Lazy['has'], enumerate?: () => SetValue, id: number = ++universe.lastId) {
    this.id = id;
    this.size = size;
    this.has = has;
    this.enumerate = enumerate;
  }
}

/** An infinite set that all universes share. Its `id` must be negative, and its own. */
export const sharedSet = (id: number, has: Lazy['has']): Lazy =>
  Object.freeze(new Lazy(Infinity, has, undefined, id));

/** A domain other than `1..n`, sorted. Equal domains have the same `id`. */
export interface Shape {
  readonly id: number | string;
  readonly domain: SmallSet;
}

/** A record, or another function on a few scalars. Only the result of `canonical` may have other arguments. */
export class SmallFunction {
  declare readonly shape: Shape;
  declare readonly items: readonly Value[];
  declare readonly size: number;
  text: string | undefined;
  memberOf = 0;

  constructor(shape: Shape, items: readonly Value[]) {
    this.shape = shape;
    this.items = items;
    this.size = items.length;
  }
}

/** A window on an array that is only ever pushed to, so that Append, Tail and SubSeq copy nothing. */
export class Sequence {
  declare readonly buffer: Value[];
  declare readonly start: number;
  declare readonly size: number;
  text: string | undefined;
  memberOf = 0;

  constructor(buffer: Value[], start: number, size: number) {
    this.buffer = buffer;
    this.start = start;
    this.size = size;
  }

  get items(): Value[] {
    chargeFor('plainElements', this.size);
    return this.buffer.slice(this.start, this.start + this.size);
  }
}

export const tuple = (items: Value[]): Sequence => new Sequence(items, 0, items.length);

export const isSet = (value: unknown): value is SetValue =>
  value instanceof SmallSet || value instanceof TableDomain || value instanceof Interval;
export const isFunction = (value: unknown): value is FunctionValue =>
  value instanceof SmallFunction || value instanceof Sequence || value instanceof Version;
/** Model values come first in a domain, and nothing else is comparable with a string. */
export const isRecord = (f: FunctionValue): boolean =>
  f instanceof SmallFunction && typeof f.shape.domain.items[0] === 'string';
export const isLazy = (value: Operand): boolean =>
  value instanceof Lazy || (value instanceof Interval && value.isLazy);
export const isLarge = (value: Operand): boolean =>
  typeof value === 'object' && (value.size > universe.maxSmallSize || value instanceof Lazy);

export const integer = (value: Operand): number =>
  typeof value === 'number' ? value : giveUp('not an integer');
export const int32 = (value: number): number => (value === (value | 0) ? value | 0 : giveUp('overflow'));
export const boolean = (value: Operand): boolean =>
  typeof value === 'boolean' ? value : giveUp('not a Boolean');
export const asSet = (value: Operand): SetValue | Lazy =>
  isSet(value) || value instanceof Lazy ? value : giveUp('not a set');
export const asFunction = (value: Operand): FunctionValue =>
  isFunction(value) ? value : giveUp('not a function');

export function concrete(value: Operand): Value {
  if (typeof value !== 'object' || !isLazy(value)) return value as Value;
  if (value.size > maxEnumeratedSize) giveUp('a huge set');
  if (value instanceof Lazy) return (value.enumerated ??= value.enumerate?.() ?? giveUp('a huge set'));
  return new Interval((value as Interval).low, value.size, false);
}

export const enumerated = (set: Operand): SetValue => concrete(asSet(set)) as SetValue;

/** In no particular order. The array never changes. */
export function elements(value: Operand): readonly Value[] {
  const set = value instanceof SmallSet ? value : enumerated(value);
  charge(set.size);
  if (set instanceof SmallSet) return set.sorted ?? set.items;
  if (set instanceof Interval) return (set.sorted ??= integersFrom(set.low, set.size));
  if (set.sorted !== undefined) return set.sorted;
  const table = set.version.own();
  const items: Value[] = [];
  table.values.forEach((item, key) => items.push(isText(key) ? (table.arguments.get(key) ?? item) : key));
  return items;
}

export function domain(value: Operand): SetValue {
  const f = asFunction(value);
  if (f instanceof SmallFunction) return f.shape.domain;
  return f instanceof Sequence || f.isSequence ? new Interval(1, f.size, false) : new TableDomain(f);
}
