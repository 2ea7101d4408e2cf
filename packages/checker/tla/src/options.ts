import { type OptionKinds, optionProblem } from '@synod/options/internal';
import { InputError } from './error.js';

/**
 * Validates the options of a public function of the checker.
 *
 * @param owner the function that takes the options, such as "checkModel"
 * @throws InputError `unknown-option` for an unknown option, `options` for an invalid value
 */
export function checkOptions<Options extends object>(
  options: Options | undefined,
  known: OptionKinds<Options>,
  owner: string,
): void {
  const problem = optionProblem(options, known, owner);
  if (problem !== undefined)
    throw new InputError(problem.isUnknown ? 'unknown-option' : 'options', problem.message);
}

/** Rejects an option's value, or a combination of options. */
export function rejectOptions(message: string): never {
  throw new InputError('options', message);
}
