import { inspect } from 'node:util';
import { unknownName } from '@synod/options';
import { type OptionKinds, optionProblem } from '@synod/options/internal';
import { RuntimeError } from '../error.js';

/** Formats a value on one line, for an error message. */
export function formatValue(value: unknown): string {
  return inspect(value, { depth: 0, breakLength: Infinity });
}

/** @throws RuntimeError `unknown-option` for a misspelt option, `bad-option` for a value of the wrong kind */
export function checkOptions<Options extends object>(
  options: Options | undefined,
  known: OptionKinds<Options>,
  owner: string,
): void {
  const problem = optionProblem(options, known, owner);
  if (problem !== undefined)
    throw new RuntimeError(problem.isUnknown ? 'unknown-option' : 'bad-option', problem.message);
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
