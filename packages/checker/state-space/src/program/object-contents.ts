// Reads all the data of one JavaScript object, or refuses to.
import { types } from 'node:util';
import { className, hidesState } from '@synod/tla/internal';

/** A part of a state whose data cannot be read. Two such parts would look equal when they are not. */
export class UnreadableValue extends Error {
  /** The path to the part, such as `.cache.entries`. It is built while the error propagates. */
  path = '';
}

/** How the objects with one prototype are read. */
export interface ObjectKind {
  readonly type: 'object' | 'array' | 'set' | 'map' | 'date';
  /** The prototype of a class. A built-in has its name instead, because each realm has its own prototypes. */
  readonly identity: unknown;
}

const kinds = new WeakMap<object, ObjectKind>();
const plainKind: ObjectKind = { type: 'object', identity: 'object' };

/** @throws UnreadableValue */
export function kindOf(value: object): ObjectKind {
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === Object.prototype || prototype === null) return plainKind;
  const known = kinds.get(prototype);
  if (known !== undefined) return known;
  const type = typeOf(value);
  if (hidesState(prototype))
    throw new UnreadableValue(
      `is an instance of ${className(value)}, which has private fields or inherited data`,
    );
  const isBuiltIn = chainLength(prototype) === (type === 'object' ? 1 : 2);
  const kind = { type, identity: isBuiltIn ? type : prototype };
  kinds.set(prototype, kind);
  return kind;
}

function chainLength(prototype: unknown): number {
  return prototype === null ? 0 : 1 + chainLength(Object.getPrototypeOf(prototype));
}

function typeOf(value: object): ObjectKind['type'] {
  if (Array.isArray(value)) return 'array';
  if (types.isSet(value)) return 'set';
  if (types.isMap(value)) return 'map';
  if (types.isDate(value)) return 'date';
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (tag === 'Object' || tag === 'Error' || types.isTypedArray(value)) return 'object';
  throw new UnreadableValue(`is an instance of ${tag}`);
}

/** The data of an object, one level deep. */
export interface Contents {
  /** The elements of an array or a Set, the keys and values of a Map in turn, or the time of a Date. */
  readonly items: readonly unknown[];
  /** The names and values of the other properties, in turn. */
  readonly fields: readonly unknown[];
}

const none: readonly unknown[] = [];

export function contentsOf(value: object, { type }: ObjectKind): Contents {
  switch (type) {
    case 'object': {
      // Together, these two are several times faster than Reflect.ownKeys.
      const names = Object.getOwnPropertyNames(value);
      const symbols = Object.getOwnPropertySymbols(value);
      return { items: none, fields: fieldsOf(value, symbols.length === 0 ? names : [...names, ...symbols]) };
    }
    case 'array': {
      const items = [...(value as unknown[])];
      const names = Object.keys(value);
      // Holes and stray properties, as after `array[-1] = x`, are data too.
      const isDense = names.length === items.length && !items.includes(undefined);
      return { items, fields: isDense ? none : fieldsOf(value, names) };
    }
    case 'set':
      return { items: [...(value as Set<unknown>)], fields: fieldsOf(value, Object.keys(value)) };
    case 'map': {
      const items: unknown[] = [];
      for (const [name, item] of value as Map<unknown, unknown>) items.push(name, item);
      return { items, fields: fieldsOf(value, Object.keys(value)) };
    }
    case 'date':
      return { items: [(value as Date).getTime()], fields: fieldsOf(value, Object.keys(value)) };
  }
}

function fieldsOf(value: object, names: readonly PropertyKey[]): readonly unknown[] {
  const fields: unknown[] = [];
  for (const name of names) {
    // A stack trace depends on the caller, so it would make a pure function look nondeterministic.
    if (name === 'stack' && Error.isError(value)) continue;
    fields.push(name, (value as Record<PropertyKey, unknown>)[name]);
  }
  return fields;
}

/** Whether an object still has the contents that were read from it. This runs after every call of a reducer. */
export function hasContents(value: object, kind: ObjectKind, { items, fields }: Contents): boolean {
  if (kind.type === 'object' && hasEnumerableFields(value, fields)) return true;
  if (kind.type === 'array' && fields.length === 0) return isSameList(value as unknown[], items);
  if (kind.type === 'set' && fields.length === 0 && hasElements(value as Set<unknown>, items)) return true;
  const current = contentsOf(value, kind);
  return isSameList(current.items, items) && isSameList(current.fields, fields);
}

function hasEnumerableFields(value: object, fields: readonly unknown[]): boolean {
  let i = 0;
  // V8 runs this loop without allocating or looking up names.
  for (const name in value)
    if (name !== fields[i++] || (value as Record<string, unknown>)[name] !== fields[i++]) return false;
  return i === fields.length;
}

function hasElements(value: Set<unknown>, items: readonly unknown[]): boolean {
  let i = 0;
  for (const item of value) if (item !== items[i++]) return false;
  return i === items.length;
}

function isSameList(left: readonly unknown[], right: readonly unknown[]): boolean {
  if (left.length !== right.length) return false;
  for (let i = 0; i < left.length; i++)
    if (left[i] !== right[i] && !Object.is(left[i], right[i])) return false;
  return true;
}
