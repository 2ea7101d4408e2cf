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

export function identityOf(value: object): string {
  if (!identities.has(value)) identities.set(value, ++lastIdentity);
  return `#${identities.get(value)}`;
}

/** The sorted fields of a number of decimal.js, bignumber.js or big.js: its digits, exponent and sign. */
const decimalFields = /^(?:constructor,d|c|c,constructor),e,s$/;

/**
 * The key of a decimal, which is known to hold nothing beyond its fields. Public fields and `toJSON` do not prove that
 * of any other object, because reflection cannot see a WeakMap.
 */
export function decimalKey(value: object): string | undefined {
  const prototype = Object.getPrototypeOf(value) as object;
  const tag: unknown = Object.getOwnPropertyDescriptor(prototype, Symbol.toStringTag)?.value;
  const isDecimal =
    (tag === 'Decimal' || tag === 'BigNumber' || tag === 'Big') &&
    decimalFields.test(Reflect.ownKeys(value).map(String).sort().join());
  return isDecimal ? identityOf(prototype) + exactKey({ ...value }) : undefined;
}

const lookups = new WeakMap<object, boolean>();

/** Whether a class looks its instances up in a WeakMap, which code outside the class may fill. */
function looksUpInstances(prototype: object | null): boolean {
  if (prototype === null) return false;
  let looksUp = lookups.get(prototype);
  if (looksUp === undefined) {
    looksUp =
      /\.(?:get|has)\(this\)/.test(String(prototype.constructor)) ||
      looksUpInstances(Object.getPrototypeOf(prototype) as object | null);
    lookups.set(prototype, looksUp);
  }
  return looksUp;
}

export const exactly: KeyRules = {
  byClass: true,
  byOrder: true,
  isOpaque(value) {
    const prototype = Object.getPrototypeOf(value) as object;
    // The contents of a Map or Date omit the private fields of a subclass. Those of a URL show in its text.
    return looksUpInstances(prototype) || (hidesState(prototype) && className(value) !== 'URL');
  },
  opaque: (value) => className(value) + (decimalKey(value) ?? identityOf(value)),
};
