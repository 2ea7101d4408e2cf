import type { Span } from '../parse/syntax.js';

/**
 * A run-time value. Integers and Booleans are JavaScript primitives. Strings, model values, sets and functions are
 * interned, so two concrete values are equal if and only if they are `===`. A large set or a recursive function may be lazy
 * instead, but a lazy value is never an element of an interned one.
 */
export type Value = number | boolean | InternedValue | LazySet | LazyFunction;

/** A value that is not lazy, and so can be an element, a field, or the value of a variable. */
export type ConcreteValue = number | boolean | InternedValue;

export const STRING = 0;
export const MODEL = 1;
export const SET = 2;
export const FUNCTION = 3;
export const LAZY_SET = 4;
export const LAZY_FUNCTION = 5;

/**
 * A string, a model value, a set with its elements sorted, or a function with its values in the order of its domain.
 */
export class InternedValue {
  // `declare` avoids initializing the fields to undefined, after which V8 could not assume their types.
  declare readonly kind: number;
  /** Its index in the intern table. */
  declare readonly id: number;
  /**
   * For a string or a model value: twice its rank in TLC's order, plus 1 for a typed model value. For a set or a function:
   * its hash. Sharing the field keeps a value within one cache line.
   */
  declare readonly rank: number;
  declare readonly items: readonly ConcreteValue[];
  /** For a function, its domain. All functions with that domain share the object. */
  declare readonly shape: Shape;
  /** Present if the items are stored in a tree. Reading `items` then takes linear time. */
  declare readonly tree?: Tree;

  constructor(kind: number, id: number, rank: number, items: readonly ConcreteValue[], shape: Shape) {
    this.kind = kind;
    this.id = id;
    this.rank = rank;
    this.items = items;
    this.shape = shape;
  }
}

/** A node of a persistent list of items; see `trees/tree.ts`. */
export interface Tree {
  /** 0 for a leaf, whose children are the items. */
  readonly height: number;
  /** The number of items below it. */
  readonly size: number;
  /** A polynomial in the items, so it does not depend on how they are divided among nodes. */
  readonly hash: number;
  /** The base of that polynomial, to the power of `size`. */
  readonly scale: number;
  readonly children: readonly (ConcreteValue | Tree)[];
  /** Sets that are known to contain all the items. */
  supersets: readonly Value[] | undefined;
}

/** The number of items in a set or function. */
export function countOf(value: InternedValue): number {
  return value.tree === undefined ? value.items.length : value.tree.size;
}

/** A function domain, with an index from arguments to positions. */
export interface Shape {
  readonly id: number;
  /** A tuple has the domain 1..n, and a record a set of strings. The empty function is a tuple. */
  readonly kind: 'tuple' | 'record' | 'general';
  readonly size: number;
  readonly domain: readonly ConcreteValue[];
  /** The lower bound if the domain is an interval. */
  readonly low: number;
  /** Unless the domain is an interval: an open-addressing hash table of pairs, each an encoded argument (`wordOf`) and its position. */
  readonly positions: readonly number[] | undefined;
  /** A faster index if all arguments have small ids: the position for each id, or -1. Otherwise it is empty. */
  readonly positionsById: Int16Array;
  /** Replaces the hash table if the domain is a tree. */
  search?(argument: ConcreteValue): number;
}

/** The description of a lazy set. */
export interface SetDescription {
  /** Describes the value for a message. */
  readonly name: () => string;
  /**
   * The cardinality: Infinity for an infinite set, and NaN if finding it would require enumerating an infinite or huge
   * set.
   */
  readonly size: () => number;
  /**
   * Whether a value is comparable with the set's elements. Testing any other value for membership is an error, except for a
   * model value.
   */
  readonly isComparable?: (value: Value) => boolean;
  /** Whether a comparable value is an element. */
  readonly has: (value: Value, span: Span) => boolean;
  /** Enumerates the elements. Absent for an infinite set. */
  readonly enumerate?: () => readonly ConcreteValue[];
  /** For a set of functions, records or tuples: the set from which the value for each argument is drawn. */
  readonly ranges?: () => ReadonlyMap<ConcreteValue, Value>;
  /** For `[a : S, b : T]`: the set for each field. Unlike `ranges`, it involves no evaluation. */
  readonly fields?: ReadonlyMap<ConcreteValue, Value>;
  /** Returns a random element without enumerating the set. */
  readonly random?: () => ConcreteValue;
  /** The least and the greatest element, if the set is a non-empty interval. */
  readonly bounds?: { readonly low: number; readonly high: number };
  /** `S`, if the set is `SUBSET S`. */
  readonly powersetOf?: Value;
  /** For a filter of a lazy set: that set, and the predicate. */
  readonly filtered?: { readonly set: Value; readonly holds: (element: Value) => boolean };
  /** For a union, its operands. TLC iterates over them in turn, without comparing their elements. */
  readonly parts?: readonly Value[];
}

/** Caches the results of membership tests, keyed by element. */
interface MembershipCache {
  get(key: number): Value | undefined;
  set(isMember: boolean, key: number): Value;
}

/** A set that is represented by its membership test. It can be enumerated if it is finite. */
export class LazySet {
  readonly kind: typeof LAZY_SET = LAZY_SET;
  readonly description: SetDescription;
  /** The enumerated set, once it has been computed. */
  enumerated: InternedValue | undefined = undefined;
  /** The ID that represents this value in cache keys, or 0 if none has been assigned. */
  key = 0;
  /** The results of membership tests. */
  members: MembershipCache | undefined = undefined;

  constructor(description: SetDescription) {
    this.description = description;
  }
}

/** A function that is computed on application, once for each argument. */
export class LazyFunction {
  readonly kind: typeof LAZY_FUNCTION = LAZY_FUNCTION;
  readonly domain: Value;
  readonly compute: (argument: ConcreteValue) => Value;
  readonly cache: Map<ConcreteValue, Value> = new Map();
  /** The ID that represents this value in cache keys, or 0 if none has been assigned. */
  key = 0;

  constructor(domain: Value, compute: (argument: ConcreteValue) => Value) {
    this.domain = domain;
    this.compute = compute;
  }
}

type InternedOf<Kind> = InternedValue & { readonly kind: Kind };

export function isLazy(value: Value): value is LazySet | LazyFunction {
  return typeof value === 'object' && value.kind >= LAZY_SET;
}

export function isString(value: Value): value is InternedOf<typeof STRING> {
  return typeof value === 'object' && value.kind === STRING;
}

export function isModelValue(value: Value | undefined): value is InternedOf<typeof MODEL> {
  return typeof value === 'object' && value.kind === MODEL;
}

export function isEnumerated(value: Value): value is InternedOf<typeof SET> {
  return typeof value === 'object' && value.kind === SET;
}

export function isFunction(value: Value): value is InternedOf<typeof FUNCTION> {
  return typeof value === 'object' && value.kind === FUNCTION;
}

export function isTuple(value: Value): value is InternedOf<typeof FUNCTION> {
  return isFunction(value) && value.shape.kind === 'tuple';
}

/** An infinite set. */
export function infiniteSet(
  name: () => string,
  isComparable: (value: Value) => boolean,
  holds: (value: Value, span: Span) => boolean = isComparable,
): LazySet {
  return new LazySet({ name, size: () => Infinity, isComparable, has: holds });
}

const isNumber = (value: Value): boolean => typeof value === 'number';

export const naturals: LazySet = infiniteSet(
  () => 'Nat',
  isNumber,
  (value) => (value as number) >= 0,
);
export const integers: LazySet = infiniteSet(() => 'Int', isNumber);
export const strings: LazySet = infiniteSet(() => 'STRING', isString);
/** `Any`, which contains every value. */
export const anySet: LazySet = infiniteSet(
  () => 'Any',
  () => true,
);
