import { unknownName } from '@synod/options';

/** A schedule cannot be read. The message is one line: it says what is wrong, where, and what is expected. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
  /** A code for programs: `empty`, `json`, `version`, `field`, `cluster`, `limit`. */
  readonly code: string;
  /** The number of the line, from 1 on, if the problem is in one. */
  readonly line: number | undefined;

  constructor(code: string, message: string, line?: number) {
    super(line === undefined ? message : `line ${line}: ${message}`);
    this.code = code;
    this.line = line;
  }
}

/** @throws RangeError if there is an option that nobody reads */
export function refuseUnknown(given: object | undefined, known: object, of: string): void {
  const problem = unknownName(given, known, of);
  if (problem !== undefined) throw new RangeError(problem);
}
