import { className, contentKey, type KeyRules } from '@synod/options/internal';
import { decimalKey, exactly, identityOf } from '../values.js';

/** A larger object, such as a persistent list, could fill the memory with its keys. */
const maxValueCharacters = 1000;

/** Compares the states of a model that has no `key`. */
export class StateKeys {
  /** Whether `presumed` could merge some of the states that `exact` has met. */
  canPresume = false;
  /** The names of the classes that `presumed` has compared by their fields. */
  readonly presumedClasses: Set<string> = new Set();
  /** Whether a step created the object or prototype. The model may hold any other, and recognize it by its identity. */
  readonly #isCreated = new WeakMap<object, boolean>();
  #isPinning = false;
  readonly #prototypeByName = new Map<string, object>();
  /** The prototypes of objects that were too large, or had a cycle. */
  readonly #oversized = new WeakSet<object>();
  readonly #exactRules: KeyRules = {
    ...exactly,
    className: (value) => this.#classKey(value),
    opaque: (value) => {
      this.canPresume ||= isTaggedValue(value);
      return exactly.opaque(value);
    },
  };
  readonly #presumedRules: KeyRules = {
    ...exactly,
    className: (value) => {
      const prototype = Object.getPrototypeOf(value) as object;
      return this.#mayPresume(prototype, className(value)) ? className(value) : identityOf(prototype);
    },
    opaque: (value) => this.#fieldsKey(value) ?? exactly.opaque(value),
  };

  exact(state: unknown): string {
    return contentKey(state, this.#exactRules);
  }

  /** Presumes that classes with one name behave alike, and that an object with a `Symbol.toStringTag` is only its fields. */
  presumed(state: unknown): string {
    return contentKey(state, this.#presumedRules);
  }

  /** Each object in these states that `presumed` has not met will equal only itself. */
  pin(states: unknown): void {
    this.#isPinning = true;
    this.presumed(states);
    this.#isPinning = false;
  }

  #mayPresume(object: object, name: string): boolean {
    const isCreated = this.#isCreated.get(object) ?? !this.#isPinning;
    this.#isCreated.set(object, isCreated);
    if (isCreated) this.presumedClasses.add(name);
    return isCreated;
  }

  /** Classes with one name may close over different data. */
  #classKey(value: object): string {
    const name = className(value);
    const prototype = Object.getPrototypeOf(value) as object;
    const first = this.#prototypeByName.get(name);
    if (first === undefined) this.#prototypeByName.set(name, prototype);
    else if (first !== prototype) this.canPresume = true;
    return identityOf(prototype);
  }

  #fieldsKey(value: object): string | undefined {
    const prototype = Object.getPrototypeOf(value) as object;
    if (this.#oversized.has(prototype) || !isTaggedValue(value)) return undefined;
    try {
      const fields = this.presumed([Reflect.get(value, Symbol.toStringTag), { ...value }]);
      if (fields.length <= maxValueCharacters)
        return this.#mayPresume(value, className(value)) ? identityOf(prototype) + fields : undefined;
    } catch {
      // A cycle overflows the stack.
    }
    this.#oversized.add(prototype);
    return undefined;
  }
}

/** Reflection cannot rule out that a WeakMap holds more of its data, or that the model compares it with `===`. */
function isTaggedValue(value: object): boolean {
  if (!(Symbol.toStringTag in value) || exactly.isOpaque?.(value) === true) return false;
  return decimalKey(value) === undefined && hasOnlyFields(value) && isUserClass(Object.getPrototypeOf(value));
}

/** A built-in ancestor may have internal slots. */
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
