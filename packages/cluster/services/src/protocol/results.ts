import { decodeData, decodeReply, encodeData } from './data.js';
import { CommandRejectedError, ServiceError } from './errors.js';
import { rejectionText } from './rejection-text.js';

/** The outcome of a log entry, for the client that sent it. */
export type Outcome =
  /** The command executed, in this attempt or an earlier one. `answer` is an encoded `Result`. */
  | { readonly type: 'answered'; readonly answer: Uint8Array }
  /** The session is open. `isOverQuota` means that the store is full, and opened it only so that space can be freed. */
  | { readonly type: 'open'; readonly session: number; readonly isOverQuota?: true }
  /** An earlier command of the session has not executed yet, so this one was skipped. Send both again. */
  | { readonly type: 'early' }
  /**
   * The session has ended. `last` is the sequence number of its last executed command, if the server still retains that number.
   */
  | { readonly type: 'ended'; readonly last?: number | undefined }
  /** The entry is not in the log and never will be. Send it again. */
  | { readonly type: 'not-executed' }
  /** The outcome is unknown. It is safe to send the entry again in the same session. */
  | { readonly type: 'unknown' };

/** The application's result, or its rejection of the request. */
export type Result =
  { readonly answer?: unknown } | { readonly refused: { readonly code: string; readonly message: string } };

/** Large results that were already encoded incrementally, keyed by their value. */
export const encodedResults: WeakMap<object, Uint8Array> = new WeakMap();

/** An encoded result is a map with at most one key. Its second byte, the length of that key, tells the two kinds apart. */
const rejectionMark = encodeData({ refused: null })[1];

/** The rejection in an encoded `Result`, if it is one. An answer is not decoded. */
export function rejectionIn(
  encoded: Uint8Array,
): { readonly code: string; readonly message: string } | undefined {
  const result = encoded[1] === rejectionMark ? (decodeData(encoded) as Result) : undefined;
  return result !== undefined && 'refused' in result ? result.refused : undefined;
}

/** Converts an error thrown by the application to a rejection. */
export function toRejection(error: unknown): Result {
  const code = error instanceof CommandRejectedError ? error.code : 'refused';
  return { refused: { code, message: error instanceof Error ? error.message : String(error) } };
}

/** The rejection that replaces the result of an executed command. Its wording is checksummed. */
export function unsendableResult(reason: string): CommandRejectedError {
  return new CommandRejectedError('bad-answer', `the command ran, but nobody can have its answer: ${reason}`);
}

/** @throws ServiceError if the application rejected the request */
export function decodeResult(bytes: Uint8Array): unknown {
  const result = decodeReply(bytes) as Result;
  if ('refused' in result) throw new ServiceError(result.refused.code, rejectionText(result.refused.message));
  return result.answer;
}
