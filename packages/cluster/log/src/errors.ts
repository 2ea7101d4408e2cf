/** Why a request has no index. */
export type LogErrorCode =
  /** The command was not executed and never will be. It is safe to retry. */
  | 'not-executed'
  /** The command may or may not have been executed, and may still be. */
  | 'outcome-unknown';

/** Thrown when `propose` or `barrier` cannot return an index. */
export class LogError extends Error {
  override readonly name = 'LogError';
  readonly code: LogErrorCode;

  constructor(code: LogErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

export const defaultMaxCommandBytes = 8_388_608;

/** The error for an oversized command, or undefined if it is within the limit. */
export function lengthError(
  { length }: Uint8Array,
  limit: number = defaultMaxCommandBytes,
): LogError | undefined {
  if (length <= limit) return undefined;
  return new LogError(
    'not-executed',
    `the command has ${length} bytes, and may have ${limit}: store it elsewhere, and propose its name.`,
  );
}

/** The error for a failed read barrier. A barrier has no effect, so it is always safe to retry. */
export function barrierError(member: string, type: 'not-executed' | 'unknown'): LogError {
  const code = type === 'unknown' ? 'outcome-unknown' : type;
  return new LogError(code, `${member} could not find out how far the log is: ask again.`);
}

/** The error for a failed command. */
export function outcomeError(member: string, type: 'not-executed' | 'unknown'): LogError {
  return type === 'not-executed'
    ? new LogError(
        'not-executed',
        `${member} could not have it executed, and it never will be: propose it again.`,
      )
    : new LogError(
        'outcome-unknown',
        `${member} cannot tell whether it was executed, or will be: look for it in the log.`,
      );
}
