import type { Span } from '../parse/syntax.js';

/**
 * Values as generated code has them: two are equal exactly when they are `===`. Integers and booleans are JavaScript's own;
 * strings, model values, sets and functions are {@link Item}s, of which a store has one for each value. A large set, or a
 * function that is defined by recursion, may stand unevaluated instead; it is not an element of anything.
 */
export type Value = number | boolean | Item | LazySet | LazyFunction;

/** A value that can be an element, a field, or the value of a variable. */
export type Stored = number | boolean | Item;

export const STRING = 0;
export const MODEL = 1;
export const SET = 2;
export const FUNCTION = 3;
export const LAZY_SET = 4;
export const LAZY_FUNCTION = 5;

/** A string, a model value, a set with its elements in order, or a function with its values in the order of its domain. */
export class Item {
  readonly kind: number;
  /** Its index among the values of the store. */
  readonly id: number;
  readonly hash: number;
  readonly items: readonly Stored[];
  /** Of a function: its domain, shared by all functions with that domain. */
  readonly shape: Shape;

  constructor(kind: number, id: number, hash: number, items: readonly Stored[], shape: Shape) {
    this.kind = kind;
    this.id = id;
    this.hash = hash;
    this.items = items;
    this.shape = shape;
  }
}

/** The domain of functions, and where in them the value of an argument stands. */
export interface Shape {
  readonly id: number;
  /** A tuple has the domain 1..n, a record one of strings. The empty function is a tuple. */
  readonly kind: 'tuple' | 'record' | 'general';
  readonly size: number;
  readonly domain: readonly Stored[];
  /** If the domain is an interval, where it begins; otherwise NaN. */
  readonly low: number;
  /** The position of an element, where `low` does not say it. */
  readonly positions: ReadonlyMap<Stored, number> | undefined;
}

/** Facts of a set that is not listed. */
export interface KnownSet {
  /** Describes the value for a message. */
  readonly name: () => string;
  /** How many elements it has; Infinity if there is no end of them, NaN if only going through what has no end could tell. */
  readonly size: () => number;
  /** Whether a value is of the kind of its elements; with any other but a model value, it is a mistake to ask. */
  readonly fits?: (value: Value) => boolean;
  /** Whether a value that fits is an element. */
  readonly has: (value: Value, span: Span) => boolean;
  /** All elements; missing if there is no end of them. */
  readonly list?: () => readonly Stored[];
  /** Of a set of functions, records or tuples: the set that the value for each argument is taken from. */
  readonly ranges?: () => ReadonlyMap<Stored, Value>;
  /** Makes an element, whichever comes: where they are too many to be listed. */
  readonly random?: () => Stored;
  /** The least and the greatest element, if the set is a non-empty interval. */
  readonly bounds?: { readonly low: number; readonly high: number };
  /** `S`, if the set is `SUBSET S`. */
  readonly powersetOf?: Value;
  /** The sets that it is the union of: TLC goes through one after the other, and compares nothing. */
  readonly parts?: readonly Value[];
}

/** A set that is known by its membership and, if it is finite, can be enumerated. */
export class LazySet {
  readonly kind: typeof LAZY_SET = LAZY_SET;
  readonly known: KnownSet;
  /** The set of its elements, once it was needed. */
  set: Item | undefined = undefined;

  constructor(known: KnownSet) {
    this.known = known;
  }
}

/** A function that is computed where it is applied, once for each argument. */
export class LazyFunction {
  readonly kind: typeof LAZY_FUNCTION = LAZY_FUNCTION;
  readonly domain: Value;
  readonly compute: (argument: Stored) => Value;
  readonly known: Map<Stored, Value> = new Map();

  constructor(domain: Value, compute: (argument: Stored) => Value) {
    this.domain = domain;
    this.compute = compute;
  }
}

type ItemOf<Kind> = Item & { readonly kind: Kind };

export function isString(value: Value): value is ItemOf<typeof STRING> {
  return typeof value === 'object' && value.kind === STRING;
}

export function isModel(value: Value | undefined): value is ItemOf<typeof MODEL> {
  return typeof value === 'object' && value.kind === MODEL;
}

export function isEnumerated(value: Value): value is ItemOf<typeof SET> {
  return typeof value === 'object' && value.kind === SET;
}

export function isFunction(value: Value): value is ItemOf<typeof FUNCTION> {
  return typeof value === 'object' && value.kind === FUNCTION;
}

export function isTuple(value: Value): value is ItemOf<typeof FUNCTION> {
  return isFunction(value) && value.shape.kind === 'tuple';
}

/** A function that evaluates something when it is first called. */
export function lazily<T>(evaluate: () => T): () => T {
  let value: T | undefined;
  return () => (value ??= evaluate());
}

/** An operator of the language or of a standard module. */
export interface Operation {
  /** For each operand, of how many parameters it is an operator: 0 for a value. */
  readonly takes: readonly number[];
  readonly run: (...operands: never[]) => unknown;
  /** Whether it gives TRUE or FALSE and nothing else. */
  readonly truth?: true;
  /** Whether what it does, or what it gives, depends on more than its operands. */
  readonly hasEffects?: true;
  /** Whether the operators that it takes must give TRUE or FALSE. */
  readonly tests?: true;
}

/** Operators by the names that the parser gives them. */
export type Operations = Readonly<Record<string, Operation>>;

type Run<Operands extends readonly Value[]> = (...operands: [...Operands, span: Span]) => Value;

interface Makers {
  readonly none: (run: () => Value) => Operation;
  readonly one: (run: Run<[Value]>) => Operation;
  readonly two: (run: Run<[Value, Value]>) => Operation;
  readonly three: (run: Run<[Value, Value, Value]>) => Operation;
}

const makers = (facts: Pick<Operation, 'truth' | 'hasEffects'>): Makers => ({
  none: (run) => ({ ...facts, run, takes: [] }),
  one: (run) => ({ ...facts, run, takes: [0] }),
  two: (run) => ({ ...facts, run, takes: [0, 0] }),
  three: (run) => ({ ...facts, run, takes: [0, 0, 0] }),
});

export const gives: Makers = makers({});
export const says: Makers = makers({ truth: true });
export const acts: Makers = makers({ hasEffects: true });
export const actsAndSays: Makers = makers({ truth: true, hasEffects: true });

/** A set without an end. */
export function endless(
  name: () => string,
  fits: (value: Value) => boolean,
  holds: (value: Value, span: Span) => boolean = fits,
): LazySet {
  return new LazySet({ name, size: () => Infinity, fits, has: holds });
}

const isNumber = (value: Value): boolean => typeof value === 'number';

export const naturals: LazySet = endless(
  () => 'Nat',
  isNumber,
  (value) => (value as number) >= 0,
);
export const integers: LazySet = endless(() => 'Int', isNumber);
export const strings: LazySet = endless(() => 'STRING', isString);
/** `Any`, which has every value. */
export const anything: LazySet = endless(
  () => 'Any',
  () => true,
);
