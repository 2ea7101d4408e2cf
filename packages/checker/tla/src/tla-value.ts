import { quote } from './error.js';

/**
 * A model value: equal to itself and to nothing else, as in TLC. A JavaScript symbol is just that, and cannot
 * be taken for a string of the same letters.
 */
export type ModelValue = symbol;

/** A TLA+ record: a function on strings, written as a plain object. */
export type TlaRecord = { readonly [field: string]: TlaValue };

/**
 * A value of TLA+. Two of them are equal when their {@link key}s are: `<<1, 2>>` equals the function that maps
 * 1 to 1 and 2 to 2, and a record equals the function on its field names, however each is represented here.
 * Integers beyond 2^53 are bigints.
 */
export type TlaValue =
  | number
  | bigint
  | boolean
  | string
  | ModelValue
  | readonly TlaValue[]
  | TlaRecord
  | TlaSet
  | TlaFunction;

/** The model value of that name; the same one each time. */
export function modelValue(name: string): ModelValue {
  return Symbol.for(name);
}

/** The name of a model value. */
export function nameOf(value: ModelValue): string {
  return value.description ?? '';
}

/** A value that knows its own key: a set or a function. A class, so that a record with a field `key` is not one. */
abstract class Keyed {
  abstract get key(): string;
}

/**
 * The canonical form of a value, as TLA+ text: two values are equal exactly when their keys are the same
 * string. Elements, fields and arguments are sorted, a function on 1..n is a tuple, one on strings a record.
 */
export function key(value: TlaValue): string {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'object') {
    if (value instanceof Keyed) return value.key;
    return isTuple(value) ? tupleKey(value) : recordKey(value);
  }
  if (typeof value === 'symbol') return nameOf(value);
  if (typeof value === 'boolean') return value ? 'TRUE' : 'FALSE';
  return String(value);
}

/** Array.isArray, which does not narrow readonly arrays by itself. */
export function isTuple(value: unknown): value is readonly TlaValue[] {
  return Array.isArray(value);
}

/** Whether two values are equal in TLA+. */
export function equal(left: TlaValue, right: TlaValue): boolean {
  return left === right || key(left) === key(right);
}

/** The order in which elements, fields and arguments stand in a key: numbers by size, all else by their text. */
export function compareByKey(left: TlaValue, leftKey: string, right: TlaValue, rightKey: string): number {
  const leftIsNumber = typeof left === 'number' || typeof left === 'bigint';
  const rightIsNumber = typeof right === 'number' || typeof right === 'bigint';
  if (leftIsNumber && rightIsNumber) return left < right ? -1 : left > right ? 1 : 0;
  if (leftIsNumber !== rightIsNumber) return leftIsNumber ? -1 : 1;
  return leftKey < rightKey ? -1 : leftKey > rightKey ? 1 : 0;
}

const identifier = /^(?=[0-9_]*[A-Za-z])[A-Za-z0-9_]+$/;

function tupleKey(elements: readonly TlaValue[]): string {
  let text = '<<';
  for (let i = 0; i < elements.length; i++) {
    text += (i === 0 ? '' : ', ') + key(elements[i] as TlaValue);
  }
  return `${text}>>`;
}

function recordKey(record: TlaRecord): string {
  const { names, plain } = fieldsOf(record);
  if (names.length === 0) return '<<>>';
  if (!plain) return mapKey(names.map((name) => [quote(name), key(record[name] as TlaValue)]));
  let text = '[';
  for (const name of names) {
    text += `${text.length === 1 ? '' : ', '}${name} |-> ${key(record[name] as TlaValue)}`;
  }
  return `${text}]`;
}

interface Fields {
  /** Sorted. */
  readonly names: readonly string[];
  /** Whether all of them can be written as fields. */
  readonly plain: boolean;
}

/** The fields of records, by their names in the order in which a record has them: there are few kinds of records. */
const kinds = new Map<string, Fields>();
const mostKinds = 1000;

function fieldsOf(record: TlaRecord): Fields {
  const written = Object.keys(record);
  const kind = written.join('\0');
  const known = kinds.get(kind);
  // A name may itself have the character that joins them.
  if (known !== undefined && known.names.length === written.length) return known;
  const names = written.toSorted();
  const fields = { names, plain: names.every((name) => identifier.test(name)) };
  if (fields.plain && kinds.size < mostKinds) kinds.set(kind, fields);
  return fields;
}

/**
 * The key of a function given by its arguments, sorted, and their values. Decides whether it is a tuple, a
 * record or neither.
 */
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

/** A finite set: its elements, each once, in the order of their keys. Immutable. */
export class TlaSet<T extends TlaValue = TlaValue> extends Keyed implements Iterable<T> {
  readonly elements: readonly T[];
  /** The key of each element, at its index. */
  readonly keys: readonly string[];
  #key: string | undefined;
  #hash: number | undefined;

  /** For this package: elements already sorted and without repetition, and the hash if it is known. Elsewhere: {@link set}. */
  constructor(elements: readonly T[], keys: readonly string[], hash?: number) {
    super();
    this.elements = elements;
    this.keys = keys;
    this.#hash = hash;
  }

  /** The same for equal sets, a small integer: the sum of what the elements' keys give. */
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
    if (typeof value !== 'object') return this.elements.includes(value as T);
    const found = isTuple(value)
      ? hasTuple(this.elements, value)
      : value instanceof Keyed
        ? undefined
        : hasRecord(this.elements, value);
    return found ?? find(this, value, key(value)) >= 0;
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
    const kept: T[] = [];
    const keys: string[] = [];
    for (let i = 0; i < this.elements.length; i++) {
      const element = this.elements[i] as T;
      if (!condition(element)) continue;
      kept.push(element);
      keys.push(this.keys[i] as string);
    }
    return new TlaSet(kept, keys);
  }
}

/**
 * Whether one of these elements is this tuple, found out by looking at them: for votes and the like, making a key would
 * take longer.
 *
 * @returns undefined if it takes more than `===` on tuples to say
 */
function hasTuple(elements: readonly TlaValue[], value: readonly TlaValue[]): boolean | undefined {
  const { length } = value;
  for (let i = 0; i < length; i++) if (typeof value[i] === 'object') return undefined;
  for (const element of elements) {
    // A function on 1..n may equal a tuple without being written as one.
    if (!isTuple(element)) return undefined;
    if (element.length !== length) continue;
    let i = 0;
    while (i < length && element[i] === value[i]) i++;
    if (i === length) return true;
  }
  return false;
}

/** The same for a record: messages have few fields. */
function hasRecord(elements: readonly TlaValue[], value: TlaRecord): boolean | undefined {
  const names = Object.keys(value);
  const { length } = names;
  for (let i = 0; i < length; i++) if (typeof value[names[i] as string] === 'object') return undefined;
  for (const element of elements) {
    // A function on strings may equal a record without being written as one.
    if (typeof element !== 'object' || isTuple(element) || element instanceof Keyed) return undefined;
    let i = 0;
    while (i < length && element[names[i] as string] === value[names[i] as string]) i++;
    if (i === length && Object.keys(element).length === length) return true;
  }
  return false;
}

/** The index of a value among the elements; if it is not there, -1 minus the index where it belongs. */
export function find(within: TlaSet, value: TlaValue, valueKey: string): number {
  let low = 0;
  let high = within.elements.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const middleKey = within.keys[middle] as string;
    if (middleKey === valueKey) return middle;
    if (compareByKey(within.elements[middle] as TlaValue, middleKey, value, valueKey) < 0) low = middle + 1;
    else high = middle;
  }
  return -1 - low;
}

/** The number that an element with this key adds to the hash of a set. */
export function hashOfKey(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash ^ (hash >>> 15)) & 0x3fffffff;
}

/** A function with a finite domain: its arguments in the order of their keys, and their values. Immutable. */
export class TlaFunction<K extends TlaValue = TlaValue, V extends TlaValue = TlaValue> extends Keyed {
  readonly domain: readonly K[];
  /** The value at each argument, at the argument's index. */
  readonly values: readonly V[];
  #key: string | undefined;

  /** For this package: arguments already sorted and without repetition. Elsewhere: {@link mapping}. */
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
    // Array.indexOf takes longer: domains are small.
    for (let i = 0; i < domain.length; i++) if (domain[i] === argument) return i;
    if (typeof argument !== 'object') return -1;
    const argumentKey = key(argument);
    return domain.findIndex((candidate) => key(candidate) === argumentKey);
  }
}
