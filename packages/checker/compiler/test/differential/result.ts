import { EvaluationError, InputError } from '@synod/tla';

/** The result of an expression: the canonical text of its value, or the kind of error. */
export type EvalResult =
  | { readonly value: string }
  | { readonly error: ErrorKind; readonly message: string }
  /** Rejected as unsupported, before anything was evaluated. */
  | { readonly rejected: string };

export type ErrorKind =
  | 'comparison' // between values of different kinds
  | 'outside domain'
  | 'operand' // an operand of the wrong type
  | 'no choice'
  | 'no case'
  | 'overflow'
  | 'arithmetic' // \div and % by 0, 0 ^ 0, negative exponents
  | 'sequence' // Head and Tail of <<>>, SubSeq out of range
  | 'not enumerable'
  | 'too large'
  | 'pattern' // <<a, b>> bound to something that is not a pair
  | 'assertion'
  | 'unassigned' // a variable that is read or left without a value
  | 'recursion'
  | 'unprinted' // one of the others, but TLC does not print which
  | 'unknown';

const tlcKinds: readonly (readonly [RegExp, ErrorKind])[] = [
  [/Overflow when computing the number of elements/, 'too large'],
  [/Overflow when computing/, 'overflow'],
  [
    /second argument of (?:\\div|%) (?:is 0|should be a positive)|0\^0 is undefined|should be a natural number, but/,
    'arithmetic',
  ],
  [/Attempted to (?:check equality|compare) /, 'comparison'],
  [/compared? (?:an )?integer with non-integer/, 'comparison'],
  [/no element of S satisfied P/, 'no choice'],
  [/CASE with no conditions true/, 'no case'],
  [
    /not in (?:its|the) domain|is out of domain|nonexistent (?:record )?field|does not match its formal/,
    'outside domain',
  ],
  [/empty sequence|must be in the domain of its first argument/, 'sequence'],
  [
    /enumerable|cannot be enumerated|number of elements in|cardinality of the value (?:Nat|Int|STRING)|is a finite set/,
    'not enumerable',
  ],
  [/Argument mismatch/, 'pattern'],
  [/first argument of Assert/, 'assertion'],
  [/undefined or not an operator|not assigned|current state is not a legal state/, 'unassigned'],
  [/StackOverflow|stack overflow/i, 'recursion'],
  [
    /Cannot cast|should be an? (?:integer|sequence|set|function|string|operator)|is not a string|is not a sequence|form P|when P was|when Q was|is in the record|boolean|non-|which is not a TLC function|is an element of|integer interval|set membership|set of (?:records|tuples)|cardinality|EXCEPT construct/,
    'operand',
  ],
];

const compilerKinds: readonly (readonly [RegExp, ErrorKind])[] = [
  [/overflow|32 bits|2147483647/i, 'overflow'],
  [/\\div|%|\^|exponent/, 'arithmetic'],
  [/cannot compare/, 'comparison'],
  [/CHOOSE predicate/, 'no choice'],
  [/CASE/, 'no case'],
  [/outside the domain|has no field/, 'outside domain'],
  [/empty sequence|SubSeq range/, 'sequence'],
  [/infinite set|cannot compute the cardinality/, 'not enumerable'],
  [/too large/, 'too large'],
  [/too deep/, 'recursion'],
  [/Assert/, 'assertion'],
  [/not assigned|unassigned|before it is assigned/, 'unassigned'],
  [/tuple of \d|pattern/, 'pattern'],
  [/expect(?:s|ed) |must be a set|is not a (?:function|record)/, 'operand'],
];

function kindOf(message: string, kinds: typeof tlcKinds): ErrorKind {
  return kinds.find(([pattern]) => pattern.test(message))?.[1] ?? 'unknown';
}

/** Classifies an error message of TLC. */
export function tlcError(message: string): EvalResult {
  return { error: kindOf(message, tlcKinds), message };
}

/** Converts an engine's exception to a result. @throws any other error, which is a bug */
export function resultOfError(error: unknown): EvalResult {
  if (error instanceof EvaluationError)
    return { error: kindOf(error.message, compilerKinds), message: error.message };
  if (error instanceof InputError) return { rejected: `${error.code}: ${error.message}` };
  throw error;
}

/** Formats a result on one line. */
export function formatResult(result: EvalResult | undefined): string {
  if (result === undefined) return 'nothing';
  if ('value' in result) return result.value;
  if ('rejected' in result) return `rejected (${result.rejected})`;
  return `error: ${result.error} (${result.message.replaceAll(/\s+/g, ' ').slice(0, 300)})`;
}
