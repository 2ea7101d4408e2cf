import { RuntimeError } from '@synod/runtime';

/** The reason why a proposal or a read barrier failed. */
export type LogErrorCode =
  /** The command was not executed and never will be. It is safe to retry. */
  | 'not-executed'
  /** The command may have been executed, or may be executed later. */
  | 'outcome-unknown';

/** Thrown when `propose` or `barrier` fails, or its outcome is unknown. */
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
    `the command is ${length} bytes, which exceeds the limit of ${limit}. ` +
      'Store the data elsewhere and propose a reference to it.',
  );
}

/** The error for a failed read barrier. A barrier has no effect, so it is always safe to retry. */
export function barrierError(member: string, type: 'not-executed' | 'unknown'): LogError {
  const code = type === 'unknown' ? 'outcome-unknown' : type;
  return new LogError(code, `${member} could not determine the current commit index; it is safe to retry.`);
}

/** The error for a failed command. */
export function outcomeError(member: string, type: 'not-executed' | 'unknown'): LogError {
  return type === 'not-executed'
    ? new LogError(
        'not-executed',
        `${member} could not commit the command, and it will never be executed; it is safe to retry.`,
      )
    : new LogError(
        'outcome-unknown',
        `${member} could not determine whether the command was or will be executed. ` +
          'Check the replicated log before retrying.',
      );
}

export function isDiskFull(error: unknown): boolean {
  return error instanceof RuntimeError && error.code === 'disk-full';
}

export function ignoreDiskFull(error: unknown): void {
  if (!isDiskFull(error)) throw error;
}
