import { unknownName } from '@synod/options';

/** An invalid schedule file. The one-line message gives the problem, its location and the expected input. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
  /**
   * `empty` (no header), `json` (invalid JSON), `version` (unsupported format version), `field` (invalid field), `cluster` (invalid cluster),
   * `limit` (too large), or `log` (a replicated-log schedule where a single-decree one was expected, or vice versa).
   */
  readonly code: string;
  /** The line number, from 1, if the error is in a specific line. */
  readonly line: number | undefined;

  constructor(code: string, message: string, line?: number) {
    super(line === undefined ? message : `line ${line}: ${message}`);
    this.code = code;
    this.line = line;
  }
}

/** @throws RangeError if `options` has a key that is not in `known` */
export function validateOptions(options: object | undefined, known: object, functionName: string): void {
  const problem = unknownName(options, known, functionName);
  if (problem !== undefined) throw new RangeError(problem);
}
