import { decodeData, EncodingError, encodeData } from '../protocol/data.js';
import { CommandRejectedError } from '../protocol/errors.js';
import { maxResultBytes, resultSizeProblem } from '../protocol/messages.js';
import { type Result, toRejection, unsendableResult } from '../protocol/results.js';
import { type CommandContext, catchRejection, type StateMachine } from './application.js';
import { ApplyFailedError, isAllocationFailure, isUnencodable } from './apply-failure.js';

export interface ErrorPolicy {
  /** Which exceptions of the application make an entry fail, instead of rejecting its command. See `ReplicateOptions`. */
  readonly stopOnError?: boolean | undefined;
  onError?(index: number, error: unknown): void;
}

/**
 * Executes a command. Traces and earlier releases compare checksums of whole results, so every message that can appear in a result must
 * keep its exact wording across versions. Otherwise a rolling upgrade would be reported as a divergence.
 * `rejectionText` rewords these messages for clients.
 *
 * @returns the encoded `Result`
 * @throws any exception that is fatal
 */
export function executeCommand(
  application: StateMachine,
  command: Uint8Array,
  { context, isLowDisk }: { readonly context: CommandContext; readonly isLowDisk: boolean },
  observer: ErrorPolicy,
): Uint8Array {
  const { index } = context;
  let result: Result;
  // Until `apply` is called, an exception means that the command is malformed.
  let hasStarted = false;
  try {
    // Decode from a copy. The application may mutate the bytes, and the log may still send the original to other
    // members.
    const decoded = decodeData(Buffer.from(command));
    const isAllowed = !isLowDisk || application.allowedWhenDiskFull?.(decoded, context);
    if (catchRejection(isAllowed) !== true) throw lowDiskRejection();
    hasStarted = true;
    const answer = catchRejection(application.apply(decoded, context));
    result = answer instanceof Promise ? rejectAsyncResult() : { answer };
  } catch (error) {
    if (!(error instanceof CommandRejectedError)) {
      if (isFatal(error, observer, hasStarted)) throw error;
      observer.onError?.(index, error);
    }
    result = toRejection(error);
  }
  return encodeResult(result, index, observer);
}

function encodeResult(result: Result, index: number, observer: ErrorPolicy): Uint8Array {
  let problem: unknown;
  try {
    const encoded = encodeData(result);
    if (encoded.length <= maxResultBytes) return encoded;
    problem = new Error(resultSizeProblem(encoded.length));
  } catch (error) {
    if (isFatal(error, observer, !isUnencodable(error))) throw error;
    problem = error;
  }
  observer.onError?.(index, problem);
  const reason = problem instanceof EncodingError ? problem.storedMessage : (problem as Error).message;
  return encodeData(toRejection(unsendableResult(reason)));
}

/**
 * Whether an exception makes its entry fail. By default most do not: programs reject commands with plain errors, and
 * their logs, which hold such commands, must still replay.
 *
 * @param isUnexpected false if the input alone explains the exception
 */
export function isFatal(error: unknown, { stopOnError }: ErrorPolicy, isUnexpected: boolean): boolean {
  if (error instanceof ApplyFailedError || (stopOnError === true && isUnexpected)) return true;
  return stopOnError !== false && isAllocationFailure(error);
}

function lowDiskRejection(): CommandRejectedError {
  const message = 'the disks of the members are nearly full: delete something, or make room on them.';
  return new CommandRejectedError('no-room', message);
}

/** Rejects a promise returned by `apply`, because asynchronous work would run in a different order on each member. */
function rejectAsyncResult(): Result {
  const message = '"apply" returned a promise: all of a command must be done when it returns.';
  return { refused: { code: 'bad-answer', message } };
}
