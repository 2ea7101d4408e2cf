// Numbers arbitrary JavaScript values, so that a search can tell which states it has seen.
import { ensureCapacity } from '@synod/spec/internal';
import { ListTable } from './list-table.js';
import {
  type Contents,
  contentsOf,
  hasContents,
  kindOf,
  type ObjectKind,
  UnreadableValue,
} from './object-contents.js';

/** The identity of a value. The IDs are small natural numbers, not hashes: different values never share one. */
export interface Identity {
  /** Equal for equal contents, whatever the order of Sets, Maps and keys. */
  readonly content: number;
  /** Equal only if those orders are equal too, and the same positions share an object. */
  readonly exact: number;
  /** The value as it was read. Undefined for a primitive. */
  readonly root: Part | undefined;
}

/** An object within a value. */
export interface Part {
  readonly value: object;
  readonly kind: ObjectKind;
  readonly contents: Contents;
  readonly children: Part[];
  /** The IDs of its kind, its fields and its items, and the ID of that list, which is -1 while it is being read. */
  readonly ids: number[];
  id: number;
  /** About the number of words that it occupies, with its children. */
  size: number;
  /** The last call of `identify` that reached it, and its position in that value. */
  visit: number;
  position: number;
}

const maxDepth = 1000;

/** `Part.ids` starts with the kind and the number of field IDs. */
const headerLength = 2;

export class StateInterner {
  /** Primitives have negative IDs. So have functions and symbols, which are compared by identity. */
  readonly #primitives = new Map<unknown, number>();
  readonly #lists = new ListTable();
  /** By ID, the ID of the unordered contents, or 0 if it is not known yet. */
  #contentIds: Int32Array = new Int32Array(1024);
  /** The parts of the pinned value. A successor shares most of them, so they are not read again. */
  #pinned = new Map<object, Part>();
  #pinnedParts: Part[] = [];
  // The state of the current call of `identify`.
  #parts = new Map<object, Part>();
  #visit = 0;
  #position = 0;
  #sharing: number[] = [];

  /** @throws UnreadableValue */
  identify(value: unknown): Identity {
    if (!isObject(value)) {
      const id = this.#lists.add([this.#primitive(value)]);
      return { content: id, exact: id, root: undefined };
    }
    if (this.#parts.size > 0) this.#parts = new Map();
    this.#visit++;
    this.#position = 0;
    this.#sharing = [];
    const root = this.#read(value, 0);
    // Unlike an object's list, this one does not start with a negative number.
    const exact = this.#sharing.length === 0 ? root.id : this.#lists.add([root.id, ...this.#sharing]);
    return { content: this.#contentOf(root.id), exact, root };
  }

  /** Assumes that a value stays as it was read, until the next call. The caller must verify that with `isPinnedIntact`. */
  pin(root: Part | undefined): void {
    this.#pinned = new Map();
    this.#pinnedParts = [];
    if (root !== undefined) this.#pinPart(root);
  }

  /** Whether every object of the pinned value still has the same primitives and references. */
  isPinnedIntact(): boolean {
    for (const { value, kind, contents } of this.#pinnedParts)
      if (!hasContents(value, kind, contents)) return false;
    return true;
  }

  pair(first: number, second: number): number {
    return this.#lists.add([first, second]);
  }

  /** The content ID of a field of an object that was read. */
  contentOfField({ contents: { fields }, ids }: Part, name: string): number | undefined {
    for (let i = 0; i < fields.length; i += 2)
      if (fields[i] === name) return this.#contentOf(ids[headerLength + i + 1] as number);
    return undefined;
  }

  #pinPart(part: Part): void {
    if (this.#pinned.has(part.value)) return;
    this.#pinned.set(part.value, part);
    this.#pinnedParts.push(part);
    for (const child of part.children) this.#pinPart(child);
  }

  #primitive(value: unknown): number {
    const known = this.#primitives.get(value);
    if (known !== undefined) return known;
    const id = -1 - this.#primitives.size;
    this.#primitives.set(value, id);
    return id;
  }

  #contentOf(id: number): number {
    return id < 0 ? id : (this.#contentIds[id] as number);
  }

  #read(value: object, depth: number): Part {
    const known = this.#pinned.get(value) ?? this.#parts.get(value);
    if (known !== undefined) {
      if (known.id < 0) throw new UnreadableValue('is a circular reference');
      this.#mark(known);
      return known;
    }
    if (depth > maxDepth) throw new UnreadableValue(`is nested more than ${maxDepth} levels deep`);
    const kind = kindOf(value);
    const contents = contentsOf(value, kind);
    const ids = [this.#primitive(kind.identity), contents.fields.length];
    const part: Part = { value, kind, contents, children: [], ids, id: -1, size: 1, visit: 0, position: 0 };
    this.#parts.set(value, part);
    this.#mark(part);
    try {
      for (const field of contents.fields) ids.push(this.#readChild(part, field, depth));
      for (const item of contents.items) ids.push(this.#readChild(part, item, depth));
    } catch (error) {
      if (error instanceof UnreadableValue && depth < 8) {
        const index = ids.length - headerLength;
        error.path =
          (index < contents.fields.length ? `.${String(contents.fields[index - 1])}` : '[…]') + error.path;
      }
      throw error;
    }
    part.id = this.#lists.add(ids);
    this.#contentIds = ensureCapacity(this.#contentIds, part.id + 1);
    this.#contentIds[part.id] ||= this.#unordered(part);
    return part;
  }

  #readChild(parent: Part, value: unknown, depth: number): number {
    if (!isObject(value)) {
      parent.size += typeof value === 'string' ? 1 + (value.length >> 3) : 1;
      return this.#primitive(value);
    }
    const child = this.#read(value, depth + 1);
    parent.children.push(child);
    parent.size += child.size;
    return child.id;
  }

  /** Numbers the objects of the current value, and records where one occurs again. */
  #mark(part: Part): void {
    const position = this.#position++;
    if (part.visit === this.#visit) {
      this.#sharing.push(position, part.position);
      return;
    }
    part.visit = this.#visit;
    part.position = position;
    for (const child of part.children) this.#mark(child);
  }

  #unordered({ kind, ids, contents }: Part): number {
    const list = ids.map((id, i) => (i < headerLength ? id : this.#contentOf(id)));
    const firstItem = headerLength + contents.fields.length;
    sortGroups(list, headerLength, firstItem, 2);
    if (kind.type === 'map') sortGroups(list, firstItem, list.length, 2);
    if (kind.type === 'set') sortGroups(list, firstItem, list.length, 1);
    return this.#lists.add(list);
  }
}

/** Sorts groups of `width` numbers by their first, descending. An insertion sort suits these short lists. */
function sortGroups(list: number[], start: number, end: number, width: number): void {
  for (let next = start + width; next < end; next += width) {
    for (let at = next; at > start && (list[at - width] as number) < (list[at] as number); at -= width) {
      for (let i = at; i < at + width; i++) {
        const moved = list[i] as number;
        list[i] = list[i - width] as number;
        list[i - width] = moved;
      }
    }
  }
}

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
