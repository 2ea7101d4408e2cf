import { unknownName } from './index.js';

/** A kind of option value: its description for error messages, and its test. */
export type OptionRule = readonly [expected: string, accepts: (value: unknown) => boolean];

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isPath = (value: unknown): boolean => typeof value === 'string' || (isObject(value) && 'href' in value);
const isNonNegative = (value: unknown): boolean =>
  (typeof value === 'number' && value >= 0) || value === null;

type KindName =
  | 'boolean'
  | 'number'
  | 'count'
  | 'lease'
  | 'string'
  | 'strings'
  | 'path'
  | 'paths'
  | 'durationMs'
  | 'signal'
  | 'function'
  | 'array'
  | 'object'
  | 'any';

const kinds: Readonly<Record<KindName, OptionRule>> = {
  // In store requests, null has always meant the same as an omitted option.
  boolean: ['true or false', (value) => typeof value === 'boolean' || value === null],
  number: ['a non-negative number', isNonNegative],
  count: ['a non-negative integer', (value) => Number.isSafeInteger(value) && Number(value) >= 0],
  lease: ['a number (the "id" of a lease)', isNonNegative],
  string: ['a string', (value) => typeof value === 'string'],
  strings: [
    'an array of strings',
    (value) => Array.isArray(value) && value.every((item) => typeof item === 'string'),
  ],
  path: ['a path or a file URL', isPath],
  paths: ['an array of paths or file URLs', (value) => Array.isArray(value) && value.every(isPath)],
  /** Node's timers fire immediately if the delay exceeds this maximum. */
  durationMs: [
    'a number of milliseconds from 0 to 2147483647',
    (value) => typeof value === 'number' && value >= 0 && value < 2 ** 31,
  ],
  signal: ['an AbortSignal', (value) => isObject(value) && 'aborted' in value && 'addEventListener' in value],
  function: ['a function', (value) => typeof value === 'function'],
  array: ['an array', (value) => Array.isArray(value)],
  object: ['an object', isObject],
  /** Validated by the code that uses it. */
  any: ['anything', () => true],
};

/** The kind of each option. The type requires an entry for every member of `Options`. */
export type OptionKinds<Options> = { readonly [Name in keyof Options]-?: KindName | OptionRule };

/** What is wrong with the options of a call. Each package throws its own error class for it. */
export interface OptionProblem {
  /** False if the name is known, but the value is invalid. */
  readonly isUnknown: boolean;
  readonly message: string;
}

/**
 * Finds an unknown option, or one with a value of the wrong kind. The types do not protect callers that use JavaScript.
 *
 * @param owner the function that takes the options, such as "connectStore"
 * @returns undefined if the options are valid
 */
export function optionProblem<Options extends object>(
  options: Options | null | undefined,
  known: OptionKinds<Options>,
  owner: string,
): OptionProblem | undefined {
  // JavaScript callers may pass null for no options.
  if (options === undefined || options === null) return undefined;
  if (typeof options !== 'object' || Array.isArray(options))
    return invalid(`${owner} expects an options object (${Object.keys(known).join(', ')})`, options);
  const unknown = unknownName(options, known, owner);
  if (unknown !== undefined) return { isUnknown: true, message: unknown };
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined) continue;
    const kind: KindName | OptionRule = known[name as keyof Options];
    const [expected, accepts] = typeof kind === 'string' ? kinds[kind] : kind;
    if (!accepts(value)) return invalid(`"${name}" for ${owner} must be ${expected}`, value);
  }
  return undefined;
}

function invalid(expectation: string, value: unknown): OptionProblem {
  return { isUnknown: false, message: `${expectation}, got ${describe(value)}.` };
}

/** Formats a value on one line, without `node:util`, which browsers lack. */
function describe(value: unknown, isNested = false): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return 'a function';
  if (!isObject(value)) return String(value);
  const className = (value.constructor as { readonly name: string } | undefined)?.name ?? 'Object';
  if (isNested || !['Array', 'Object'].includes(className)) return className;
  const items = Object.entries(value)
    .slice(0, 10)
    .map(([name, item]) => `${Array.isArray(value) ? '' : `${name}: `}${describe(item, true)}`);
  const text = items.length === 0 ? '' : ` ${items.join(', ')} `;
  return Array.isArray(value) ? `[${text}]` : `{${text}}`;
}
