import { inspect } from 'node:util';
import { unknownName } from '@synod/options';
import { RuntimeError } from '../error.js';

type Kind = 'boolean' | 'number' | 'lease' | 'string' | 'durationMs' | 'signal' | 'array' | 'object' | 'any';

/** The kinds of option values, each with its description and its validator. */
const kinds: Readonly<Record<Kind, readonly [string, (value: unknown) => boolean]>> = {
  // In store requests, null has always meant the same as an omitted option.
  boolean: ['true or false', (value) => typeof value === 'boolean' || value === null],
  number: ['a non-negative number', (value) => (typeof value === 'number' && value >= 0) || value === null],
  lease: [
    'a number (the "id" of a lease)',
    (value) => (typeof value === 'number' && value >= 0) || value === null,
  ],
  string: ['a string', (value) => typeof value === 'string'],
  /** Node's timers fire immediately if the delay exceeds this maximum. */
  durationMs: [
    'a number of milliseconds from 0 to 2147483647',
    (value) => typeof value === 'number' && value >= 0 && value < 2 ** 31,
  ],
  signal: ['an AbortSignal', (value) => value instanceof AbortSignal],
  array: ['an array', (value) => Array.isArray(value)],
  object: ['an object', (value) => typeof value === 'object' && value !== null],
  /** Validated by the code that uses it. */
  any: ['anything', () => true],
};

/** Formats a value on one line, for an error message. */
export function formatValue(value: unknown): string {
  return inspect(value, { depth: 0, breakLength: Infinity });
}

/** The kind of each option. The type requires an entry for every member of `Options`. */
export type OptionKinds<Options> = { readonly [Name in keyof Options]-?: Kind };

/**
 * Finds an unknown option, or one with a value of the wrong kind. The types do not protect callers that use JavaScript.
 *
 * @param owner the function that takes the options, such as "connectStore"
 * @returns an error message, or undefined if the options are valid
 */
export function optionProblem<Options extends object>(
  options: Options | null | undefined,
  known: OptionKinds<Options>,
  owner: string,
): string | undefined {
  // JavaScript callers may pass null for no options.
  if (options === undefined || options === null) return undefined;
  if (typeof options !== 'object' || Array.isArray(options))
    return `${owner} expects an options object (${Object.keys(known).join(', ')}), got ${formatValue(options)}.`;
  const unknown = unknownName(options, known, owner);
  if (unknown !== undefined) return unknown;
  for (const [name, value] of Object.entries(options)) {
    const [description, isValid] = kinds[known[name as keyof Options]] ?? kinds.any;
    if (value !== undefined && !isValid(value))
      return `"${name}" for ${owner} must be ${description}, got ${formatValue(value)}.`;
  }
  return undefined;
}

/** @throws RuntimeError `unknown-option` for a misspelt option, `bad-option` for a value of the wrong kind */
export function checkOptions<Options extends object>(
  options: Options | undefined,
  known: OptionKinds<Options>,
  owner: string,
): void {
  rejectUnknownOptions(options, known, owner);
  const problem = optionProblem(options, known, owner);
  if (problem !== undefined) throw new RuntimeError('bad-option', problem);
}

/** @throws RuntimeError `bad-option` if the required options are missing */
export function requireOptions(options: unknown, owner: string): void {
  if (Object(options) !== options)
    throw new RuntimeError(
      'bad-option',
      `${owner} requires an options object with at least "id" and "members".`,
    );
}

/**
 * Rejects unknown options.
 *
 * @param known an object with all valid names as keys
 * @param owner the function that takes the options, such as "replicate"
 * @throws RuntimeError `unknown-option`
 */
export function rejectUnknownOptions(options: object | undefined, known: object, owner: string): void {
  const problem = unknownName(options, known, owner);
  if (problem !== undefined) throw new RuntimeError('unknown-option', problem);
}
