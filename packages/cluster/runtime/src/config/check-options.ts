import { inspect } from 'node:util';
import { unknownName } from '@synod/options';
import { RuntimeError } from '../runtime-error.js';

type Kind = 'flag' | 'number' | 'lease' | 'text' | 'time' | 'signal' | 'list' | 'object' | 'any';

/** The values that an option may have, each with the words for them. */
const kinds: Readonly<Record<Kind, readonly [string, (value: unknown) => boolean]>> = {
  // In the requests of a store, null has always stood for what is left out.
  flag: ['true or false', (value) => typeof value === 'boolean' || value === null],
  number: ['a number from 0 on', (value) => (typeof value === 'number' && value >= 0) || value === null],
  lease: [
    'a number, the "id" of a lease',
    (value) => (typeof value === 'number' && value >= 0) || value === null,
  ],
  text: ['a text', (value) => typeof value === 'string'],
  /** Timers of Node run out at once if they are given a longer one. */
  time: [
    'a number of milliseconds from 0 to 2147483647',
    (value) => typeof value === 'number' && value >= 0 && value < 2 ** 31,
  ],
  signal: ['an AbortSignal', (value) => value instanceof AbortSignal],
  list: ['a list', (value) => Array.isArray(value)],
  object: ['an object', (value) => typeof value === 'object' && value !== null],
  /** Whoever reads it looks at it. */
  any: ['anything', () => true],
};

/** A value in one line of a message. */
export function shown(value: unknown): string {
  return inspect(value, { depth: 0, breakLength: Infinity });
}

/** The kind of each option: given for all of `Options`, none can be forgotten. */
export type Kinds<Options> = { readonly [Name in keyof Options]-?: Kind };

/**
 * Looks for an option that nobody reads, or whose value is of another kind. Types say the same, but not to programs in JavaScript.
 *
 * @param of names what has them, such as "connectStore"
 * @returns a sentence that names it
 */
export function wrongOption<Options extends object>(
  given: Options | null | undefined,
  known: Kinds<Options>,
  of: string,
): string | undefined {
  // JavaScript has null in places where there is nothing.
  if (given === undefined || given === null) return undefined;
  if (typeof given !== 'object' || Array.isArray(given))
    return `${of} takes an object with ${Object.keys(known).join(', ')}, and not ${shown(given)}.`;
  const unknown = unknownName(given, known, of);
  if (unknown !== undefined) return unknown;
  for (const [name, value] of Object.entries(given)) {
    const [words, isRight] = kinds[known[name as keyof Options]] ?? kinds.any;
    if (value !== undefined && !isRight(value))
      return `"${name}" of ${of} must be ${words}, and is ${shown(value)}.`;
  }
  return undefined;
}

/** @throws RuntimeError `unknown-option` if one is misspelt, `bad-option` if it has a value of another kind */
export function checkOptions<Options extends object>(
  options: Options | undefined,
  known: Kinds<Options>,
  of: string,
): void {
  refuseUnknown(options, known, of);
  const problem = wrongOption(options, known, of);
  if (problem !== undefined) throw new RuntimeError('bad-option', problem);
}

/** @throws RuntimeError `bad-option` if no options are given where there must be some */
export function needOptions(given: unknown, of: string): void {
  if (Object(given) !== given)
    throw new RuntimeError('bad-option', `${of} needs options: give at least "id" and "members".`);
}

/**
 * Refuses an option that nobody reads.
 *
 * @param known has all names that there are
 * @param of names what has them, such as "replicate"
 * @throws RuntimeError `unknown-option`
 */
export function refuseUnknown(given: object | undefined, known: object, of: string): void {
  const problem = unknownName(given, known, of);
  if (problem !== undefined) throw new RuntimeError('unknown-option', problem);
}
