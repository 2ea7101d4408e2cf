import { maxNameBytes } from '../limits.js';

/**
 * Validates a value from the wire.
 *
 * @throws MalformedFrameError
 */
export type Validator<T> = (value: unknown) => T;

/** A frame violates the protocol. The message says how. */
export class MalformedFrameError extends Error {
  override readonly name = 'MalformedFrameError';
}

// Without `ignoreBOM`, the decoder would drop a leading U+FEFF.
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const loneSurrogate = /\p{Cs}/u;
const control = /\p{Cc}/u;

/** A string that is valid Unicode. It arrives from the wire as bytes, and is decoded here. */
export const text: Validator<string> = (value) => {
  if (typeof value === 'string') {
    if (loneSurrogate.test(value)) throw new MalformedFrameError('a string is not well-formed Unicode');
    return value;
  }
  if (!(value instanceof Uint8Array)) throw new MalformedFrameError('expected a string');
  try {
    return utf8.decode(value);
  } catch {
    throw new MalformedFrameError('a string is not valid UTF-8');
  }
};

/** Validates the name of a cluster, an instance or a node. Returns the problem, or undefined if it is valid. */
export function nameProblem(name: string): string | undefined {
  if (name === '') return 'it is empty';
  // A name that is far too long need not be measured, because each character takes at least one byte.
  if (name.length > maxNameBytes || Buffer.byteLength(name) > maxNameBytes) {
    return `it is longer than ${maxNameBytes} bytes`;
  }
  if (loneSurrogate.test(name)) return 'it is not well-formed Unicode';
  return control.test(name) ? 'it contains control characters' : undefined;
}

export const name: Validator<string> = (value) => {
  const read = text(value);
  const problem = nameProblem(read);
  if (problem !== undefined) throw new MalformedFrameError(`invalid name: ${problem}`);
  return read;
};

/** A string without control characters, which is safe to print to a terminal. */
export const printable: Validator<string> = (value) => {
  const read = text(value);
  if (control.test(read)) throw new MalformedFrameError('a string contains control characters');
  return read;
};

/** An integer from `min` to 2^53 - 1. */
export function integer(min: number): Validator<number> {
  return (value) => {
    if (!Number.isSafeInteger(value) || (value as number) < min) {
      throw new MalformedFrameError(`expected an integer from ${min} to 2^53 - 1`);
    }
    // Normalizes negative zero.
    return (value as number) + 0;
  };
}

export function exactly<T extends string>(expected: T): Validator<T> {
  return (value) => {
    if (text(value) !== expected) throw new MalformedFrameError(`expected "${expected}"`);
    return expected;
  };
}

export function optional<T>(read: Validator<T>): Validator<T | undefined> {
  return (value) => (value === undefined ? undefined : read(value));
}

/** A map with exactly these fields. A field that is `undefined` counts as missing. */
export function shape<T extends object>(
  fields: { readonly [K in keyof T]-?: Validator<T[K] | undefined> },
): Validator<T> {
  const validators = Object.entries<Validator<unknown>>(fields);
  return (value) => {
    const map = plainObject(value);
    const unknownField = Object.keys(map).find(
      (field) => map[field] !== undefined && !Object.hasOwn(fields, field),
    );
    if (unknownField !== undefined) throw new MalformedFrameError('unknown field');
    const result: Record<string, unknown> = {};
    for (const [field, read] of validators) {
      const parsed = read(Object.hasOwn(map, field) ? map[field] : undefined);
      if (parsed !== undefined) result[field] = parsed;
    }
    return result as T;
  };
}

/** A map with arbitrary keys, and at most `maxEntries` of them. */
export function mapOf<T>(read: Validator<T>, maxEntries: number): Validator<Readonly<Record<string, T>>> {
  return (value) => {
    const entries = Object.entries(plainObject(value));
    if (entries.length > maxEntries)
      throw new MalformedFrameError(`a map has more than ${maxEntries} entries`);
    return Object.fromEntries(entries.map(([key, entry]) => [name(key), read(entry)]));
  };
}

/** A discriminated union, selected by the field `type`. */
export function oneOf<T extends { readonly type: string }>(
  kinds: {
    readonly [K in T['type']]: Validator<Extract<T, { readonly type: K }>>;
  },
): Validator<T> {
  return (value) => {
    const type = text(plainObject(value)['type']);
    if (!Object.hasOwn(kinds, type)) throw new MalformedFrameError('unknown type');
    return (kinds as Readonly<Record<string, Validator<T>>>)[type]?.(value) as T;
  };
}

/**
 * Checks that a value is a plain object, such as a decoded MessagePack map or an object literal.
 *
 * @throws MalformedFrameError
 */
export function plainObject(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype) {
    throw new MalformedFrameError('expected a map');
  }
  return value as Readonly<Record<string, unknown>>;
}
