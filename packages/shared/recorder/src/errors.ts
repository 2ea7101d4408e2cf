import { unknownName } from '@synod/options';

/** A recorder's error. The message says what happened, where, and what to do. */
export class RecorderError extends Error {
  override readonly name = 'RecorderError';
  /**
   * A machine-readable code: `write-failed`, `read-failed`, `unknown-option`; `damaged` (the existing trace is corrupt);
   * `other-process`, `other-header` (the existing trace has a different process name or header); `event`, `clock`, `process` (an
   * invalid event, vector clock or process name).
   */
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** @throws RecorderError `unknown-option` for an unknown option */
export function rejectUnknownOptions(options: object | undefined, known: object, owner: string): void {
  const problem = unknownName(options, known, owner);
  if (problem !== undefined) throw new RecorderError('unknown-option', problem);
}

/** Formats the location that starts an error message. */
export function formatLocation(file: string | undefined, line: number): string {
  return file === undefined ? `line ${line}` : `${file}:${line}`;
}
