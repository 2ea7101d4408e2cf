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

/** Validates the arguments of a public function, which unlike options must not be undefined. */
export function checkRequired<Args extends object>(
  args: Args,
  known: OptionKinds<Args>,
  owner: string,
): void {
  const missing = Object.entries(args).find(([, value]) => value === undefined);
  if (missing !== undefined) rejectOptions(`${owner} needs the argument "${missing[0]}".`);
  checkOptions(args, known, owner);
}

/** Rejects an option's value, or a combination of options. */
export function rejectOptions(message: string): never {
  throw new InputError('options', message);
}
