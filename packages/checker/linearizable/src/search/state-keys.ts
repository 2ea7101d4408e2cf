// Merges states that hold value classes with a `Symbol.toStringTag`. Reflection cannot rule out that a WeakMap holds
// more of their data. But such data matters only once a step reads it, and that can be observed.
import { contentKey, hidesState, type KeyRules } from '@synod/options/internal';
import { decimalKey, exactly, identityOf } from '../values.js';

/** A larger object, such as a persistent list, could fill the memory with its keys. */
const maxValueCharacters = 1000;

const lookups = [WeakMap, WeakSet, Map, Set].flatMap(({ prototype }) =>
  ['get', 'has'].filter((name) => name in prototype).map((name) => ({ prototype, name })),
);

export class StateKeys {
  /** Whether a key has presumed that a tagged object holds only its fields. An error then refutes the keys. */
  hasPresumed = false;
  readonly #rules: KeyRules;

  constructor(taggedObjects: 'by-fields' | 'by-identity') {
    this.#rules = {
      ...exactly,
      // Classes with one name may close over different data.
      className: (value) => identityOf(Object.getPrototypeOf(value) as object),
      ...(taggedObjects === 'by-fields' && { opaque: (value) => decimalKey(value) ?? this.#valueKey(value) }),
    };
  }

  of(state: unknown): string {
    return contentKey(state, this.#rules);
  }

  /** Calls the model, and throws if it looks up an object, whose identity the keys may have dropped. */
  watch<T>(step: () => T): T {
    if (!this.hasPresumed) return step();
    let usesIdentity = false as boolean;
    const restorers: (() => void)[] = [];
    try {
      for (const { prototype, name } of lookups) {
        const methods = prototype as unknown as Record<string, unknown>;
        const original = methods[name] as (key: unknown) => unknown;
        methods[name] = function (this: unknown, key: unknown) {
          usesIdentity ||= typeof key === 'symbol' || Object(key) === key;
          return original.call(this, key);
        };
        restorers.push(() => (methods[name] = original));
      }
      const next = step();
      if (usesIdentity) throw new Error('the model depends on the identity of an object');
      return next;
    } finally {
      for (const restore of restorers) restore();
    }
  }

  #valueKey(value: object): string {
    const prototype = Object.getPrototypeOf(value) as object;
    if (!isUserClass(prototype) || hidesState(prototype) || !hasOnlyFields(value)) return identityOf(value);
    this.hasPresumed = true;
    const fields = this.of([Reflect.get(value, Symbol.toStringTag), { ...value }]);
    if (fields.length > maxValueCharacters) throw new Error('the object is too large for a value');
    return identityOf(prototype) + fields;
  }
}

/** A built-in ancestor may have internal slots. One from another realm also has WeakMaps that are not watched. */
function isUserClass(prototype: object | null): boolean {
  if (prototype === null) return false;
  if (prototype === Object.prototype) return true;
  const isNative = String(prototype.constructor).includes('[native code]');
  return !isNative && isUserClass(Object.getPrototypeOf(prototype) as object | null);
}

/** An object without fields is a token, whose identity is its meaning. */
function hasOnlyFields(value: object): boolean {
  const names = Object.keys(value).filter((name) => !Object.getOwnPropertyDescriptor(value, name)?.get);
  const all = Reflect.ownKeys(value).filter((name) => name !== Symbol.toStringTag);
  return names.length > 0 && names.length === all.length;
}
