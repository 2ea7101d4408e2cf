// Numbers arbitrary JavaScript values, so that a search can tell which states it has seen.
import { ensureCapacity, TupleTable } from '@synod/spec';
import {
  type Contents,
  contentsOf,
  hasContents,
  kindOf,
  type ObjectKind,
  UnreadableValue,
} from './object-contents.js';

/** The identity of a value. The IDs are not hashes: different values never share one. */
export interface Identity {
  /** Equal for equal contents, whatever the order of Sets, Maps and keys. */
  readonly content: number;
  /** Equal only if those orders are equal too, and the same positions share an object. */
  readonly exact: number;
  /** About the number of words that the value occupies. */
  readonly size: number;
}

/** An object within a value. */
interface Part {
  readonly value: object;
  readonly kind: ObjectKind;
  readonly contents: Contents;
  readonly children: Part[];
  /** The ID of its contents in their order. Undefined while it is being read. */
  id: number | undefined;
  size: number;
  /** The last call of `identify` that reached it, and its position in that value. */
  visit: number;
  position: number;
}

const maxDepth = 1000;

/** The ID of the empty list. Other lists have IDs from 0, and primitives have IDs below this one. */
const emptyList = -1;

export class StateInterner {
  /** Functions and symbols are compared by identity. */
  readonly #primitives = new Map<unknown, number>();
  /** A list is a pair of a shorter list and its last element, so similar states share their prefixes. */
  readonly #lists = new TupleTable(2);
  readonly #pair = new Int32Array(2);
  /** By ID, the ID of the unordered contents, or 0 if it is not known yet. A Map would be too small. */
  #contentIds: Int32Array = new Int32Array(1024);
  /** The parts of the pinned value. A successor shares most of them, so they are not read again. */
  #pinned = new Map<object, Part>();
  #pinnedParts: readonly Part[] = [];
  #parts = new Map<object, Part>();
  #visit = 0;
  #position = 0;
  #sharing = emptyList;

  /** @throws UnreadableValue */
  identify(value: unknown): Identity {
    this.#parts = new Map();
    this.#visit++;
    this.#position = 0;
    this.#sharing = emptyList;
    const part = isObject(value) ? this.#read(value, 0) : undefined;
    const id = part?.id ?? this.#primitive(value);
    const exact = this.#sharing === emptyList ? id : this.pair(this.#sharing, id);
    return { content: this.#contentOf(id), exact, size: part?.size ?? 1 };
  }

  /** Identifies a value afresh, and assumes that it does not change until the next call. See `isPinnedIntact`. */
  pin(value: unknown): Identity {
    this.#pinned = new Map();
    const identity = this.identify(value);
    this.#pinned = this.#parts;
    this.#pinnedParts = [...this.#parts.values()];
    return identity;
  }

  /** Whether every object of the pinned value still has the same primitives and references. */
  isPinnedIntact(): boolean {
    for (const { value, kind, contents } of this.#pinnedParts)
      if (!hasContents(value, kind, contents)) return false;
    return true;
  }

  pair(first: number, second: number): number {
    this.#pair[0] = first;
    this.#pair[1] = second;
    return this.#lists.add(this.#pair);
  }

  #primitive(value: unknown): number {
    const known = this.#primitives.get(value);
    if (known !== undefined) return known;
    const id = emptyList - 1 - this.#primitives.size;
    this.#primitives.set(value, id);
    return id;
  }

  #contentOf(id: number): number {
    return id < 0 ? id : (this.#contentIds[id] as number);
  }

  #read(value: object, depth: number): Part {
    const known = this.#pinned.get(value) ?? this.#parts.get(value);
    if (known !== undefined) {
      if (known.id === undefined) throw new UnreadableValue('is a circular reference');
      this.#mark(known);
      return known;
    }
    if (depth > maxDepth) throw new UnreadableValue(`is nested more than ${maxDepth} levels deep`);
    const kind = kindOf(value);
    const contents = contentsOf(value, kind);
    const part: Part = { value, kind, contents, children: [], id: undefined, size: 1, visit: 0, position: 0 };
    this.#parts.set(value, part);
    this.#mark(part);
    const items = this.#readAll(part, contents.items, depth);
    const fields = this.#readAll(part, contents.fields, depth);
    part.id = this.#object(kind, items, fields);
    this.#contentIds = ensureCapacity(this.#contentIds, part.id + 1);
    this.#contentIds[part.id] ||= this.#unordered(kind, items, fields);
    return part;
  }

  #readAll(parent: Part, values: readonly unknown[], depth: number): number[] {
    const ids: number[] = [];
    try {
      for (const value of values) {
        const child = isObject(value) ? this.#read(value, depth + 1) : undefined;
        if (child !== undefined) parent.children.push(child);
        parent.size += child?.size ?? (typeof value === 'string' ? 1 + (value.length >> 3) : 1);
        ids.push(child?.id ?? this.#primitive(value));
      }
    } catch (error) {
      if (error instanceof UnreadableValue && depth < 8) {
        const isField = values === parent.contents.fields;
        error.path = (isField ? `.${String(values[ids.length - 1])}` : '[…]') + error.path;
      }
      throw error;
    }
    return ids;
  }

  /** Numbers the objects of the current value, and records where one occurs again. */
  #mark(part: Part): void {
    const position = this.#position++;
    if (part.visit === this.#visit) {
      this.#sharing = this.pair(this.pair(this.#sharing, position), part.position);
      return;
    }
    part.visit = this.#visit;
    part.position = position;
    for (const child of part.children) this.#mark(child);
  }

  #object(kind: ObjectKind, items: readonly number[], fields: readonly number[]): number {
    let id = this.pair(this.#primitive(kind.identity), fields.length);
    for (const field of fields) id = this.pair(id, field);
    for (const item of items) id = this.pair(id, item);
    return id;
  }

  #unordered(kind: ObjectKind, items: readonly number[], fields: readonly number[]): number {
    const contents = kind.type === 'map' ? this.#sortedPairs(items) : items.map((id) => this.#contentOf(id));
    if (kind.type === 'set') contents.sort(ascending);
    return this.#object(kind, contents, this.#sortedPairs(fields));
  }

  #sortedPairs(ids: readonly number[]): number[] {
    const pairs: number[] = [];
    for (let i = 0; i < ids.length; i += 2)
      pairs.push(this.pair(this.#contentOf(ids[i] as number), this.#contentOf(ids[i + 1] as number)));
    return pairs.toSorted(ascending);
  }
}

const ascending = (left: number, right: number): number => left - right;

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
