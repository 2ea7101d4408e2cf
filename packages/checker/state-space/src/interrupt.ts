import { withTimeLimit } from '@synod/compiler/explore/internal';
import { type Deadline, DeadlineError, limitError } from './deadline.js';

/**
 * Runs one phase of a validation, and interrupts it shortly after the deadline. The grace period lets a search that polls
 * `expired` stop by itself, with its progress. An interrupted engine must not be used again, and it is not: every later
 * phase starts after the same deadline.
 *
 * @throws InputError `limit` if it was interrupted
 */
export function interruptible<T>(
  expired: (() => boolean) | undefined,
  work: () => T,
  graceMs: number = 250,
): T {
  const at = (expired as Partial<Deadline> | undefined)?.at;
  const result = withTimeLimit({ deadline: at && at + graceMs })(work);
  if (result === undefined) throw new DeadlineError();
  return result.value;
}

/** Like `interruptible`, for a phase of opening a model. Its constants and assumptions can take any time to evaluate. */
export function whileOpening<T>(expired: (() => boolean) | undefined, work: () => T): T {
  const message =
    'timed out while evaluating the constants and assumptions of the model. Increase --timeout.';
  if (expired?.() === true) throw limitError(message, undefined);
  try {
    return interruptible(expired, work);
  } catch (error) {
    throw error instanceof DeadlineError ? limitError(message, undefined) : error;
  }
}
