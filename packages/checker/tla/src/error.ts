/** The base class of all Synod errors. `message` is human-readable, and `code` is machine-readable. */
export class SynodError extends Error {
  override readonly name: string = 'SynodError';
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** A source location in an input file. Lines and columns count from 1. */
export interface Place {
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
  /**
   * Whether the text is embedded in one line of the file. Its newlines are then escaped and do not advance `line`.
   */
  readonly inOneLine?: boolean | undefined;
}

/**
 * Invalid input. The message says what is wrong and what to do, and `place` says where. The CLI prints it on one line
 * and exits with code 2.
 */
export class InputError extends SynodError {
  override readonly name = 'InputError';
  readonly place: Place;

  constructor(code: string, message: string, place: Place = {}, options?: ErrorOptions) {
    super(code, message, options);
    this.place = place;
  }
}

/** Formats an error as `file:line:column: message`, omitting unknown parts of the location. */
export function formatError(error: InputError | EvaluationError): string {
  const { file, line, column } = error.place;
  const place = [file, line, line === undefined ? undefined : column].filter((part) => part !== undefined);
  return place.length === 0 ? error.message : `${place.join(':')}: ${error.message}`;
}

/** A TLA+ expression cannot be evaluated, such as a function applied outside its domain. As in TLC, this stops evaluation. */
export class EvaluationError extends SynodError {
  override readonly name = 'EvaluationError';
  /** The location in the module. It is empty if the specification is written in TypeScript. */
  readonly place: Place;

  constructor(message: string, place: Place = {}, options?: ErrorOptions) {
    super('evaluation', message, options);
    this.place = place;
  }
}

const reasons: { readonly [code: string]: string } = {
  ENOENT: 'no such file',
  ENOTDIR: 'no such file',
  EISDIR: 'it is a directory',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
};

/** Turns a Node.js file system error into a short reason for a message. */
export function describeFileError(cause: unknown): string {
  if (!(cause instanceof Error)) return String(cause);
  const code = 'code' in cause && typeof cause.code === 'string' ? cause.code : '';
  return reasons[code] ?? cause.message;
}

/** The RangeError messages for a failed allocation, or a string, Map or array that exceeds its maximum size. */
const outOfMemoryMessage =
  /out of memory|allocation failed|maximum size exceeded|^Invalid (?:string|array|typed array|array buffer) length/i;

const outOfMemoryCodes: ReadonlySet<unknown> = new Set([
  'ERR_WORKER_OUT_OF_MEMORY',
  'ERR_STRING_TOO_LONG',
  'ERR_BUFFER_TOO_LARGE',
  'ERR_FS_FILE_TOO_LARGE',
  'ERR_MEMORY_ALLOCATION_FAILED',
]);

/** Whether an error means that memory ran out or a size limit of the JavaScript engine was reached. */
export function isOutOfMemory(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return (
    ('code' in error && outOfMemoryCodes.has(error.code)) ||
    (error instanceof RangeError && outOfMemoryMessage.test(error.message))
  );
}
