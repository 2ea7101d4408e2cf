/**
 * An error that a user can do something about. The message is one sentence: it says what happened, where, and
 * what to do.
 */
export class RuntimeError extends Error {
  override readonly name = 'RuntimeError';
  /** A code for programs: `address-in-use`, `other-node`, `damaged-ledger`, `disk-failed`, … */
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
