/** An answer to a client that is not the index of its command. */
export type LogErrorCode =
  /** The command was not executed, and never will be: it can be proposed again. */
  | 'not-executed'
  /** Nobody here can tell whether it was, or will be, executed. */
  | 'outcome-unknown';

/** The reason for which `propose` or `barrier` has no index. The message is one sentence. */
export class LogError extends Error {
  override readonly name = 'LogError';
  readonly code: LogErrorCode;

  constructor(code: LogErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

export const defaultMaxCommandBytes = 8_388_608;

/** The error for a command that is too long; undefined if it is not. */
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

/** The error for a question to which nobody had an answer: it changes nothing, so it can be asked again. */
export function barrierError(member: string, type: 'not-executed' | 'unknown'): LogError {
  const code = type === 'unknown' ? 'outcome-unknown' : type;
  return new LogError(code, `${member} could not find out how far the log is: ask again.`);
}

/** The error for a command without an index. */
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
