import { declareModelValue } from '@synod/options/internal';
import { quote } from '../text/characters.js';
import { assertRecord, fieldNames } from './record.js';

/**
 * A model value. As in TLC, it equals only itself. It is a JavaScript symbol, so it cannot be confused with a string.
 */
export type ModelValue = symbol;

/** A TLA+ record: a function on strings, written as a plain object. */
export type TlaRecord = { readonly [field: string]: TlaValue };

/**
 * A TLA+ value. Two values are equal if their `key`s are, regardless of representation: `<<1, 2>>` equals the
 * function that maps 1 to 1 and 2 to 2, and a record equals the function on its field names. Integers beyond 2^53 are
 * bigints.
 */
export type TlaValue =
  number | bigint | boolean | string | ModelValue | readonly TlaValue[] | TlaRecord | TlaSet | TlaFunction;

/** A function in any of its representations: a tuple is a function on 1..n, and a record is one on strings. */
export type TlaMapping<K extends TlaValue = TlaValue, V extends TlaValue = TlaValue> =
  TlaFunction<K, V> | readonly V[] | { readonly [field: string]: V };

/** Returns the model value with this name. Equal names give the same value. */
export function modelValue(name: string): ModelValue {
  declareModelValue(name);
  return Symbol.for(name);
}

/** The name of a model value. */
export function nameOf(value: ModelValue): string {
  return value.description ?? '';
}

/**
 * A value that caches its key: a set or a function. It is a class so that a record with a field `key` is not mistaken
 * for one.
 */
abstract class Keyed {
  abstract get key(): string;

  static {
    // Defined here, because a declaration file cannot name this symbol without Node's types.
    Object.defineProperty(Keyed.prototype, Symbol.for('nodejs.util.inspect.custom'), {
      value: inspectAsTla,
      writable: true,
    });
    Object.defineProperty(Keyed.prototype, 'toString', { value: asTla, writable: true });
    // Test runners diff clones of their values. Only those have `toJSON`, so JSON and snapshots keep their form.
    Object.defineProperty(Keyed.prototype, 'toJSON', {
      get(this: Keyed) {
        return isClone(this) ? diffText : undefined;
      },
      set(this: Keyed, value: unknown) {
        Object.defineProperty(this, 'toJSON', { value, writable: true, configurable: true });
      },
    });
  }
}

function asTla(this: TlaValue): string {
  try {
    return key(restored(this));
  } catch {
    // Printing must not fail for a function that holds an invalid value.
    return Object.prototype.toString.call(this);
  }
}

/** A generic clone has the prototype, but not the private fields. */
function isClone(value: Keyed): boolean {
  try {
    return typeof value.key !== 'string';
  } catch (error) {
    return error instanceof TypeError;
  }
}

function restored(value: TlaValue): TlaValue {
  if (typeof value !== 'object') return value;
  if (value instanceof TlaSet) return new TlaSet(value.elements, value.keys);
  if (value instanceof TlaFunction)
    return new TlaFunction(value.domain.map(restored), value.values.map(restored));
  if (isTuple(value)) return value.map(restored);
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, restored(field)]));
}

/** @param name passed by `JSON.stringify`, but not by a test runner */
function diffText(this: TlaSet | TlaFunction, name?: string): unknown {
  if (name !== undefined) return this;
  const text =
    this instanceof TlaSet
      ? String(inspectAsTla.call(restored(this) as Keyed, 0, { breakLength: 0 }))
      : asTla.call(this);
  // pretty-format would quote and escape a string, but prints a matcher's text as it is.
  return {
    $$typeof: Symbol.for('jest.asymmetricMatcher'),
    toAsymmetricMatcher: () => text.replaceAll('\n', '\n  '),
  };
}

/** Makes `console.log` print TLA+ text. A long set of composite values, such as messages, gets a line for each. */
function inspectAsTla(this: Keyed, _depth: number, { breakLength = 80 } = {}): unknown {
  try {
    if (
      this instanceof TlaSet &&
      this.key.length > breakLength &&
      this.some((element) => typeof element === 'object')
    )
      return `{\n  ${this.keys.join(',\n  ')}\n}`;
    return this.key;
  } catch {
    // A proxy, a generic clone or a function that holds an invalid value has no key, and is printed as an object.
    return this;
  }
}

/**
 * The canonical form of a value, as TLA+ text. Two values are equal iff their keys are equal. Elements, fields and
 * arguments are sorted; a function on 1..n is written as a tuple, and a function on strings as a record.
 *
 * @throws InputError `not-a-value` for an object whose contents are not its fields, such as a Set or a Map
 */
export function key(value: TlaValue): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'object') {
    if (value instanceof Keyed) return value.key;
    return isTuple(value) ? tupleKey(value) : recordKey(value);
  }
  if (typeof value === 'symbol') return nameOf(value);
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  if (typeof value === 'function') assertRecord(value);
  return String(value);
}

/** Array.isArray with a type guard that also narrows readonly arrays. */
export function isTuple(value: unknown): value is readonly TlaValue[] {
  return Array.isArray(value);
}

/** Whether two values are equal in TLA+. */
export function equal(left: TlaValue, right: TlaValue): boolean {
  return left === right || key(left) === key(right);
}

/** The canonical order of elements, fields and arguments: numbers in ascending order, then other values by key. */
export function compareByKey(left: TlaValue, leftKey: string, right: TlaValue, rightKey: string): number {
  const leftIsNumber = typeof left === 'number' || typeof left === 'bigint';
  const rightIsNumber = typeof right === 'number' || typeof right === 'bigint';
  if (leftIsNumber && rightIsNumber) return left < right ? -1 : left > right ? 1 : 0;
  if (leftIsNumber !== rightIsNumber) return leftIsNumber ? -1 : 1;
  return leftKey < rightKey ? -1 : leftKey > rightKey ? 1 : 0;
}

/** Matches the strings that record syntax allows as field names. */
export const identifier: RegExp = /^(?=[0-9_]*[A-Za-z])[A-Za-z0-9_]+$/;

function tupleKey(elements: readonly TlaValue[]): string {
  let text = '<<';
  for (let i = 0; i < elements.length; i++) {
    text += (i === 0 ? '' : ', ') + key(elements[i] as TlaValue);
  }
  return `${text}>>`;
}

function recordKey(record: TlaRecord): string {
  const { names, prefixes } = fieldsOf(record);
  if (names.length === 0) return '<<>>';
  if (prefixes === undefined)
    return mapKey(names.map((name) => [quote(name), key(record[name] as TlaValue)]));
  let text = '';
  for (let i = 0; i < names.length; i++)
    text += (prefixes[i] as string) + key(record[names[i] as string] as TlaValue);
  return `${text}]`;
}

interface Fields {
  /** The field names, sorted. */
  readonly names: readonly string[];
  /** The text before each field's value. Undefined unless all names are identifiers, as record syntax requires. */
  readonly prefixes: readonly string[] | undefined;
}

/** A node in a trie of field names. */
interface Shape {
  fields: Fields | undefined;
  readonly next: Map<string, Shape>;
}

/** Caches sorted field names by a record's property order. A specification has few record shapes. */
const emptyShape: Shape = { fields: undefined, next: new Map() };
const maxCachedShapes = 5000;
let shapeCount = 0;

function fieldsOf(record: TlaRecord): Fields {
  const names = fieldNames(record);
  let shape = emptyShape;
  for (const name of names) {
    let next = shape.next.get(name);
    if (next === undefined) {
      if (shapeCount === maxCachedShapes || !identifier.test(name)) return sortFields(names);
      shapeCount++;
      shape.next.set(name, (next = { fields: undefined, next: new Map() }));
    }
    shape = next;
  }
  return (shape.fields ??= sortFields(names));
}

function sortFields(unsorted: readonly string[]): Fields {
  const names = unsorted.toSorted();
  if (!names.every((name) => identifier.test(name))) return { names, prefixes: undefined };
  return { names, prefixes: names.map((name, index) => `${index === 0 ? '[' : ', '}${name} |-> `) };
}

/** The key of a function, given its sorted domain and its values. Uses tuple or record syntax where possible. */
function functionKey(domain: readonly TlaValue[], values: readonly TlaValue[]): string {
  if (domain.every((argument, index) => argument === index + 1)) return tupleKey(values);
  if (domain.every((argument) => typeof argument === 'string')) {
    return recordKey(Object.fromEntries(domain.map((name, index) => [name, values[index] as TlaValue])));
  }
  return mapKey(domain.map((argument, index) => [key(argument), key(values[index] as TlaValue)]));
}

function mapKey(pairs: readonly (readonly [string, string])[]): string {
  return `(${pairs.map(([argument, value]) => `${argument} :> ${value}`).join(' @@ ')})`;
}

/** An immutable set. Its elements are distinct and in canonical order. */
export class TlaSet<T extends TlaValue = TlaValue> extends Keyed implements Iterable<T> {
  readonly elements: readonly T[];
  /** The key of each element, parallel to `elements`. */
  readonly keys: readonly string[];
  #key: string | undefined;
  #hash: number | undefined;

  /** Low-level: the elements must already be sorted and distinct. Use `set` instead. */
  constructor(elements: readonly T[], keys: readonly string[], hash?: number) {
    super();
    this.elements = elements;
    this.keys = keys;
    this.#hash = hash;
  }

  /** A 30-bit hash: the sum of the hashes of the element keys. */
  get hash(): number {
    this.#hash ??= this.keys.reduce((sum, k) => (sum + hashOfKey(k)) & 0x3fffffff, 0);
    return this.#hash;
  }

  override get key(): string {
    this.#key ??= `{${this.keys.join(', ')}}`;
    return this.#key;
  }

  get size(): number {
    return this.elements.length;
  }

  [Symbol.iterator](): Iterator<T> {
    return this.elements[Symbol.iterator]();
  }

  /** `value \in this` */
  has(value: TlaValue): boolean {
    if (this.elements.length > maxLinearSearch) return binarySearch(this, value, key(value)) >= 0;
    if (typeof value !== 'object') return this.elements.includes(value as T);
    const isMember = isTuple(value)
      ? hasTuple(this.elements, value)
      : value instanceof Keyed
        ? undefined
        : hasRecord(this.elements, value);
    return isMember ?? binarySearch(this, value, key(value)) >= 0;
  }

  /** `\E x \in this : condition(x)` */
  some(condition: (element: T) => boolean): boolean {
    return this.elements.some(condition);
  }

  /** `\A x \in this : condition(x)` */
  every(condition: (element: T) => boolean): boolean {
    return this.elements.every(condition);
  }

  /** `{x \in this : condition(x)}` */
  filter(condition: (element: T) => boolean): TlaSet<T> {
    const selected: T[] = [];
    const keys: string[] = [];
    for (let i = 0; i < this.elements.length; i++) {
      const element = this.elements[i] as T;
      if (!condition(element)) continue;
      selected.push(element);
      keys.push(this.keys[i] as string);
    }
    return new TlaSet(selected, keys);
  }
}

const maxLinearSearch = 1000;

/**
 * Tests membership of a flat tuple, such as a vote, by linear search, which is faster than building its key.
 *
 * @returns undefined if comparing components with `===` cannot decide it
 */
function hasTuple(elements: readonly TlaValue[], value: readonly TlaValue[]): boolean | undefined {
  const { length } = value;
  for (let i = 0; i < length; i++) if (typeof value[i] === 'object') return undefined;
  for (let index = 0; index < elements.length; index++) {
    const element = elements[index];
    // A function on 1..n can equal a tuple without being an array.
    if (!isTuple(element)) return undefined;
    if (element.length !== length) continue;
    let i = 0;
    while (i < length && element[i] === value[i]) i++;
    if (i === length) return true;
  }
  return false;
}

/** Like {@link hasTuple}, for a flat record such as a message. */
function hasRecord(elements: readonly TlaValue[], value: TlaRecord): boolean | undefined {
  const names = fieldNames(value);
  const fields = Object.values(value);
  const { length } = names;
  for (let i = 0; i < length; i++) if (typeof fields[i] === 'object') return undefined;
  for (const element of elements) {
    // A function on strings can equal a record without being a plain object.
    if (typeof element !== 'object' || isTuple(element) || element instanceof Keyed) return undefined;
    let i = 0;
    while (i < length && element[names[i] as string] === fields[i]) i++;
    if (i === length && Object.keys(element).length === length) return true;
  }
  return false;
}

/** Binary search. Returns the index of the value, or `-1 - insertionPoint` if it is absent. */
export function binarySearch(haystack: TlaSet, value: TlaValue, valueKey: string): number {
  let low = 0;
  let high = haystack.elements.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const middleKey = haystack.keys[middle] as string;
    if (middleKey === valueKey) return middle;
    if (compareByKey(haystack.elements[middle] as TlaValue, middleKey, value, valueKey) < 0) low = middle + 1;
    else high = middle;
  }
  return -1 - low;
}

/** Hashes a key. The hash of a set is the sum of this hash over its elements. */
export function hashOfKey(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash ^ (hash >>> 15)) & 0x3fffffff;
}

/** An immutable function with a finite domain. Its arguments are in canonical order. */
export class TlaFunction<K extends TlaValue = TlaValue, V extends TlaValue = TlaValue> extends Keyed {
  readonly domain: readonly K[];
  /** The values, parallel to `domain`. */
  readonly values: readonly V[];
  #key: string | undefined;

  /** Low-level: the arguments must already be sorted and distinct. Use `mapping` instead. */
  constructor(domain: readonly K[], values: readonly V[]) {
    super();
    this.domain = domain;
    this.values = values;
  }

  override get key(): string {
    this.#key ??= functionKey(this.domain, this.values);
    return this.#key;
  }

  /** The value at the argument with this index. */
  valueAt(index: number): V {
    return this.values[index] as V;
  }

  /** The index of an argument in the domain, or -1. */
  indexOf(argument: TlaValue): number {
    const { domain } = this;
    // A plain loop is faster than Array.indexOf on small domains.
    for (let i = 0; i < domain.length; i++) if (domain[i] === argument) return i;
    if (typeof argument !== 'object') return -1;
    const argumentKey = key(argument);
    return domain.findIndex((candidate) => key(candidate) === argumentKey);
  }
}
