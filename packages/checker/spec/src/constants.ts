import { at, DOMAIN, InputError, isTuple, key, set, type TlaRecord, TlaSet, type TlaValue } from '@synod/tla';

/** The expected type of a constant. */
export interface Shape {
  /** A description for error messages, such as "a set of acceptors". */
  readonly what: string;
  /** Whether a value has this type. */
  readonly fits: (value: TlaValue) => boolean;
  /** The shape of the elements, if this is the shape of a set. */
  readonly element?: Shape;
}

/** A value that can be compared with `===`: a model value, a string or an integer. */
export const scalar: Shape = {
  what: 'a model value, a string or an integer',
  fits: (value) => ['symbol', 'string', 'number'].includes(typeof value) && !Number.isNaN(value),
};

export const integer: Shape = { what: 'an integer', fits: (value) => Number.isSafeInteger(value) };

export const boolean: Shape = { what: 'TRUE or FALSE', fits: (value) => typeof value === 'boolean' };

/** Any TLA+ value. An array stays a sequence. */
export const anyValue: Shape = { what: 'a TLA+ value', fits: () => true };

/** A set whose elements all have the given shape. */
export function setOf(element: Shape): Shape {
  return {
    what: `a set in which each element is ${element.what}`,
    fits: (value) => value instanceof TlaSet && value.elements.every(element.fits),
    element,
  };
}

/** An array whose elements all have the given shape. */
export function sequenceOf(element: Shape): Shape {
  return {
    what: `a sequence in which each element is ${element.what}`,
    fits: (value) => isTuple(value) && value.every(element.fits),
  };
}

/** A function in any representation, whose arguments and values have the given shapes. */
export function functionOf(argument: Shape, result: Shape): Shape {
  return {
    what: `a function that maps ${argument.what} to ${result.what}`,
    fits(value) {
      if (typeof value !== 'object' || value instanceof TlaSet) return false;
      return DOMAIN<TlaValue>(value).every((x) => argument.fits(x) && result.fits(at<TlaValue>(value, x)));
    },
  };
}

/** A plain object with exactly these fields. */
export function recordOf(fields: { readonly [name: string]: Shape }): Shape {
  const entries = Object.entries(fields);
  return {
    what: `a record in which ${entries.map(([name, { what }]) => `${name} is ${what}`).join(', and ')}`,
    fits: (value) =>
      value.constructor === Object &&
      Object.keys(value).length === entries.length &&
      entries.every(
        ([name, { fits }]) => Object.hasOwn(value as object, name) && fits(at(value as TlaRecord, name)),
      ),
  };
}

/**
 * Validates the constants that a cfg file assigns to a module. Arrays become sets where the shape requires that.
 *
 * @throws InputError if a constant is missing, has the wrong shape, or is not declared by the module
 */
export function readConstants(
  module: string,
  shapes: { readonly [name: string]: Shape },
  assignment: Constants,
): Constants {
  for (const name of Object.keys(assignment)) {
    if (shapes[name] === undefined) {
      const known = Object.keys(shapes);
      const message = `${name} is not a constant of ${module}; ${known.length === 1 ? 'its only constant is' : 'its constants are'} ${known.join(', ')}`;
      throw new InputError('unknown-constant', message);
    }
  }
  const sets: Record<string, TlaValue> = {};
  for (const [name, shape] of Object.entries(shapes)) {
    const value = assignment[name];
    if (value === undefined) {
      throw new InputError('missing-constant', `the constant ${name} of ${module} has no value`);
    }
    if ((value as unknown) === null)
      throw new InputError(
        'bad-constant',
        `the constant ${name} of ${module} must be ${shape.what}, got null`,
      );
    if (shape.fits(value)) continue;
    const given = constantKey(name, value);
    const converted = arraysToSets(value, shape);
    if (!shape.fits(converted)) {
      const message = `the constant ${name} of ${module} must be ${shape.what}, got ${given}`;
      throw new InputError('bad-constant', message);
    }
    sets[name] = converted;
  }
  return Object.keys(sets).length === 0 ? assignment : { ...assignment, ...sets };
}

function arraysToSets(value: TlaValue, shape: Shape | undefined): TlaValue {
  if (shape?.fits(value) === true || !(isTuple(value) || value instanceof TlaSet)) return value;
  return set(Array.from(value, (element) => arraysToSets(element, shape?.element)));
}

function constantKey(name: string, value: TlaValue): string {
  try {
    return key(value);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError('bad-constant', `in the constant ${name}, ${error.message}`, {}, { cause: error });
  }
}

/**
 * Checks an ASSUME of a module.
 *
 * @param advice explains what is wrong with the constants and how to fix it
 * @throws InputError if the assumption is false
 */
export function assume(
  module: string,
  assumption: string,
  holds: boolean,
  advice: string | (() => string),
): void {
  if (holds) return;
  const explanation = typeof advice === 'function' ? advice() : advice;
  throw new InputError('assumption', `the constants violate ${assumption} of ${module}: ${explanation}`);
}

/** The constants of a bounded model, by name, as its cfg file assigns them. */
export type Constants = { readonly [name: string]: TlaValue };
