import { InputError } from '@synod/tla';

/** The error for a mutant whose check could not be loaded or run. Such a mutant is neither killed nor a survivor. */
export function notEvaluatedError(context: string, cause: unknown): InputError {
  const detail = cause instanceof Error ? cause.message : String(cause);
  return new InputError('not-evaluated', `${context}: ${detail}`, undefined, { cause });
}

/**
 * Call this before an exception counts as a kill. It rethrows errors that are unrelated to the mutant's behaviour.
 */
export function rethrowUnlessFromMutant(error: unknown): void {
  // Any check would kill a mutant that is not valid JavaScript, so this is a bug in the mutation operator.
  if (error instanceof SyntaxError || error instanceof ReferenceError) throw error;
  if (isEnvironmentError(error)) throw notEvaluatedError('the check could not run', error);
}

/**
 * Whether Node or the operating system raised the error or one of its causes. Specifications do no I/O, so such an
 * error is not attributed to the mutant.
 */
function isEnvironmentError(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { code = '', syscall } = error as NodeJS.ErrnoException;
  const isFromNode = /^(?:ERR_(?!ASSERTION$)|MODULE_NOT_FOUND$)/.test(code);
  return isFromNode || syscall !== undefined || isEnvironmentError(error.cause);
}
