import { InputError, type Place } from '@synod/tla';
import { isStackOverflow } from '@synod/tla/internal';
import { placeOf, type Span } from './syntax.js';

export function errorAt(span: Span, message: string, code = 'tla-syntax'): InputError {
  return new InputError(code, message, placeOf(span));
}

/**
 * What the parser found wrong. Tokens are named by their types, never by the user's text. `misplaced` means that the
 * token is the right one, and only its indentation is wrong.
 */
export type Fault =
  `${'expected' | 'got'} ${string}` | 'outdented' | 'misplaced' | 'precedence' | 'unterminated';

/** A syntax error for which there may be a remedy. */
export class ParseError extends InputError {
  readonly faults: readonly Fault[];

  constructor(place: Place, message: string, faults: readonly Fault[]) {
    super(faults.includes('precedence') ? 'tla-precedence' : 'tla-syntax', message, place);
    this.faults = faults;
  }
}

const alternatives: readonly (readonly [construct: RegExp, remedy: string])[] = [
  [/^unbounded /, ': give the name a set to range over, as in `x \\in S :`'],
  [/^a real number$/, ': use integers, and divide them with `\\div`'],
];

/** An error for a construct that is valid TLA+ but not supported. */
export function unsupportedAt(construct: string, span: Span): InputError {
  const remedy = alternatives.find(([pattern]) => pattern.test(construct))?.[1] ?? '';
  return errorAt(span, `${construct} is not supported${remedy}`, 'tla-unsupported');
}

/**
 * Runs a recursive pass over the syntax, and converts a stack overflow to an input error. A long chain of operators
 * counts as nesting too.
 *
 * @param location the source location being processed, or a function that returns it after the failure
 * @throws InputError `tla-too-large` if the input is nested too deeply
 */
export function catchStackOverflow<T>(location: Place | (() => Place), work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!isStackOverflow(error)) throw error;
    const message = 'definitions or expressions are nested too deeply: split them up';
    const place = typeof location === 'function' ? location() : location;
    throw new InputError('tla-too-large', message, place, { cause: error });
  }
}

export function truncate(text: string, maxLength: number, ellipsis: string): string {
  const line = text.replaceAll(/\s+/g, ' ');
  return line.length > maxLength ? line.slice(0, maxLength) + ellipsis : line;
}
