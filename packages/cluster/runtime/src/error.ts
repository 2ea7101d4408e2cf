/** An error that the user can act on. The message says what happened, where, and what to do. */
export class RuntimeError extends Error {
  override readonly name = 'RuntimeError';
  /** A machine-readable code: `address-in-use`, `other-node`, `damaged-ledger`, `disk-failed`, … */
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
