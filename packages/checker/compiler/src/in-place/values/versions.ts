// A persistent hash map by rerooting: Baker, "Shallow binding makes functional arrays fast", 1991.
import { chargeFor } from './budget.js';

/** A table is copied after this many updates for each of its entries, plus `minWear`. */
const wearPerEntry = 8;
const minWear = 2000;
/** In versions. A longer reroot counts as wear. */
const maxShortReroot = 4;

/** Equal values have the same key. A scalar is its own key, unless it starts like the text of a compound value. */
export type Key = number | boolean | string | symbol;

export const textMark = '\0';
export const isText = (key: Key): boolean => typeof key === 'string' && key !== '' && key.charCodeAt(0) === 0;

/** The values that have been compared with each other. See `fits`. */
export class Type {
  kind: string | undefined;
  /** The type of the elements or arguments. */
  inner: Type | undefined;
  /** For functions, by their domain: the type of the value at each argument. */
  ranges: Map<Key, Type[]> | undefined;
}

/** The storage that related versions share. It holds the entries of exactly one of them, its owner. */
export class Table<V> {
  readonly values: Map<Key, V>;
  /** The argument of each key that is a text, unless its value is that argument, as in a set. */
  readonly arguments: Map<Key, V>;
  /** Covers every argument that any of its versions has had, or was asked about and lacked. */
  readonly type: Type;
  /** The updates, and the steps of long reroots, since it was last copied. */
  wear = 0;
  /** The last result of `canonical` for one of its versions. The next is likely to have the same domain. */
  flat: V | undefined;
  /** Earlier results, each with the version that it is about. They may be dropped at any time. */
  notes: WeakMap<object, object> | undefined;

  constructor(type: Type = new Type(), original?: Table<V>) {
    this.values = new Map(original?.values);
    this.arguments = new Map(original?.arguments);
    this.type = type;
  }

  write(key: Key, argument: V, value: V | undefined): void {
    if (value === undefined) this.values.delete(key);
    else this.values.set(key, value);
    if (key === argument) return;
    if (value !== undefined && value !== argument) this.arguments.set(key, argument);
    else this.arguments.delete(key);
  }

  /** A copy, once the work on this table has paid for one. That bounds the versions which an old one keeps alive. */
  renewed(work: number): Table<V> {
    this.wear += work;
    if (this.wear < wearPerEntry * this.values.size + minWear) return this;
    this.wear = 0;
    this.notes = undefined;
    return new Table(this.type, this);
  }
}

/**
 * An immutable map. Exactly one of `table` and `next` is set. The owner has `table`. Any other version equals `next`, except
 * that it has `value` at `argument`, or no entry if that is undefined. Following `next` always leads to an owner.
 */
export class Version<V> {
  declare readonly size: number;
  declare table: Table<V> | undefined;
  next: Version<V> | undefined;
  key: Key | undefined;
  argument: V | undefined;
  value: V | undefined;
  /** If true, its domain is `1..size`. False means unknown. */
  isSequence = false;
  memberOf = 0;
  /** The result of `canonical`. */
  flat: V | undefined;

  constructor(table: Table<V>, size: number) {
    this.size = size;
    this.table = table;
  }

  /** Makes this version the owner of a table, until another is read or made. */
  own(): Table<V> {
    return this.table ?? reroot(this);
  }

  get(key: Key): V | undefined {
    // A step reads the state before it and the one after it in turns.
    const newer = this.next?.table;
    if (newer === undefined) return this.own().values.get(key);
    return key === this.key ? this.value : newer.values.get(key);
  }

  /** @param value undefined to remove the entry */
  with(key: Key, argument: V, value: V | undefined): Version<V> {
    const old = this.get(key);
    if (old === value) return this;
    if (key === this.key && this.next?.table !== undefined && this.next.get(key) === value) return this.next;
    const table = this.own().renewed(1);
    const version = new Version(table, this.size + Number(old === undefined) - Number(value === undefined));
    if (table === this.table) passTable(this, version, key, argument, value, old);
    else table.write(key, argument, value);
    return version;
  }
}

/** It writes first, so that a stack overflow leaves both versions as they were. */
function passTable<V>(from: Version<V>, to: Version<V>, key: Key, argument: V, value?: V, old?: V): void {
  from.table?.write(key, argument, value);
  to.table = from.table;
  to.next = undefined;
  from.table = undefined;
  from.next = to;
  from.key = key;
  from.argument = argument;
  from.value = old;
}

/** The versions from this one up to the owner, without the owner. */
export function pathFrom<V>(version: Version<V>): Version<V>[] {
  const path: Version<V>[] = [];
  for (let step = version; step.next !== undefined; step = step.next) path.push(step);
  chargeFor('versions', path.length);
  return path;
}

export function tableOf<V>(version: Version<V>): Table<V> {
  return version.table ?? version.next?.table ?? version.own();
}

/** Versions that keep taking the table from each other over a distance get one each. */
function reroot<V>(version: Version<V>): Table<V> {
  const path = pathFrom(version);
  const shared = path.at(-1)?.next?.table as Table<V>;
  const table = path.length > maxShortReroot ? shared.renewed(path.length) : shared;
  for (let step = path.pop(); step !== undefined; step = path.pop()) {
    const key = step.key as Key;
    if (table !== shared) table.write(key, step.argument as V, step.value);
    else passTable(step.next as Version<V>, step, key, step.argument as V, step.value, table.values.get(key));
  }
  version.table = table;
  version.next = undefined;
  return table;
}
