import { className, contentKey, hidesState, type KeyRules } from '@synod/options/internal';
import { HistoryError } from './history.js';

/** Spares plain data a second serialization. */
const mayNameClass = /[^[,:][{(]/;

/** Instances of two classes differ, but each equals plain data with its fields, because serialization drops classes. */
export function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object') return false;
  const left = contentKey(a, byClass);
  const right = contentKey(b, byClass);
  return (
    left === right ||
    (mayNameClass.test(left) && canonical(a) === right) ||
    (mayNameClass.test(right) && canonical(b) === left)
  );
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Appends a string to a string, or an element to a list. */
export function append(value: unknown, suffix: unknown): unknown {
  if (typeof suffix === 'string' && (typeof value === 'string' || value === null))
    return `${value ?? ''}${suffix}`;
  if (value !== null && !Array.isArray(value)) {
    throw new HistoryError('operation', `cannot append to ${canonical(value)}: it is not a list`);
  }
  return [...(value ?? []), suffix];
}

/** The error for an operation that a model does not support. */
export function unknownOperation(model: string, f: string, supported: string): HistoryError {
  return new HistoryError(
    'operation',
    `the ${model} model has no operation "${f}"; it supports ${supported}`,
  );
}

/**
 * Canonical JSON, extended to Maps, Sets and Dates, so that equal values give equal strings.
 *
 * @throws HistoryError `operation` for a value whose contents cannot be read
 */
export function canonical(value: unknown): string {
  return contentKey(value, byContents);
}

/**
 * A key that is equal only if no model can tell the values apart. A model may depend on the order of a Map, as an LRU
 * cache does. An unreadable object equals only itself, which can slow a search but not change its verdict.
 */
export function exactKey(value: unknown): string {
  return contentKey(value, exactly);
}

/** Orders values so that those for which `isSame` holds are adjacent. */
export function compareValues(a: unknown, b: unknown): number {
  const left = canonical(a);
  const right = canonical(b);
  const isLess = left === right ? contentKey(a, byClass) < contentKey(b, byClass) : left < right;
  return isLess ? -1 : 1;
}

const byContents: KeyRules = {
  byClass: false,
  byOrder: false,
  opaque(value) {
    const { toJSON } = value as { readonly toJSON?: unknown };
    if (typeof toJSON === 'function') return `${className(value)}(${canonical(toJSON.call(value))})`;
    const message = `cannot compare instances of ${className(value)}, whose contents cannot be read; use plain data, or define toJSON`;
    throw new HistoryError('operation', message);
  },
};

const byClass: KeyRules = { ...byContents, byClass: true };

const identities = new WeakMap<object, number>();
let lastIdentity = 0;

function identityOf(value: object): string {
  if (!identities.has(value)) identities.set(value, ++lastIdentity);
  return `#${identities.get(value)}`;
}

const publicPrototypes = new WeakMap<object, boolean>();

/** Whether no class in a prototype chain is built in or has private fields. */
function isPublic(prototype: object): boolean {
  const parent = Object.getPrototypeOf(prototype) as object | null;
  if (parent === null) return true;
  if (!publicPrototypes.has(prototype)) {
    const hides =
      Object.hasOwn(prototype, 'constructor') &&
      (hidesState(prototype) || String(prototype.constructor).includes('[native code]'));
    publicPrototypes.set(prototype, !hides && isPublic(parent));
  }
  return publicPrototypes.get(prototype) === true;
}

/**
 * The key of an object that only looks opaque, because of its `Symbol.toStringTag` or its inherited data, as a decimal
 * does. `toJSON` alone would not do: it may omit something that the model reads.
 */
function publicKey(value: object): string | undefined {
  if (typeof value === 'function') return undefined;
  const prototype = Object.getPrototypeOf(value) as object;
  const { length } = Object.keys(value);
  if (!isPublic(prototype) || length === 0 || length < Reflect.ownKeys(value).length) return undefined;
  try {
    const { toJSON } = value as { readonly toJSON?: () => unknown };
    return identityOf(prototype) + exactKey([{ ...value }, toJSON?.call(value)]);
  } catch {
    // Its fields form a cycle, or `toJSON` throws.
    publicPrototypes.set(prototype, false);
    return undefined;
  }
}

const exactly: KeyRules = {
  byClass: true,
  byOrder: true,
  opaque: (value) => className(value) + (publicKey(value) ?? identityOf(value)),
};
