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
 * Invalid input. The message says what is wrong and what to do, and `place` says where. The CLI prints it
 * and exits with code 2.
 */
export class InputError extends SynodError {
  override readonly name = 'InputError';
  readonly place: Place;

  constructor(code: string, message: string, place: Place = {}, options?: ErrorOptions) {
    super(code, message, options);
    this.place = place;
    addFrame(this);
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
    addFrame(this);
  }
}

/** An operator got values of the wrong type, or outside its range. */
export class RejectedValueError extends EvaluationError {
  /** The values, in TLA+ syntax. */
  readonly values: readonly string[];

  constructor(message: string, place: Place, values: readonly string[]) {
    super(message, place);
    this.values = values;
  }
}

/** Kept beside the places, because programs compare and serialize those. */
const sourceLines = new WeakMap<Place, string>();

/** Records the text of a place's line, so that errors at that place can show it. */
export function withSourceLine(place: Place, text: string | undefined): Place {
  if (text !== undefined && text.length <= maxSourceLineLength) sourceLines.set(place, text);
  return place;
}

/** A longer line is generated, and would fill the screen. */
export const maxSourceLineLength = 400;

export function sourceLineOf(place: Place): string | undefined {
  return sourceLines.get(place);
}

/** The source line of a place with a caret under its column, if the line is known. */
export function excerptOf(place: Place): string | undefined {
  const text = sourceLines.get(place)?.replaceAll(/(?!\t)[\p{Cc}\p{Cf}\p{Cs}]/gu, '\ufffd');
  if (text === undefined || text.trim() === '') return undefined;
  const number = String(place.line);
  const indent = text.slice(0, (place.column ?? 1) - 1).replaceAll(/[^\t]/gu, ' ');
  return `  ${number} | ${text.trimEnd()}\n  ${' '.repeat(number.length)} | ${indent}^`;
}

/** A message, followed by the excerpt of a place if there is one. */
export function withExcerpt(message: string, place: Place): string {
  const excerpt = excerptOf(place);
  return excerpt === undefined ? message : `${message}\n${excerpt}`;
}

/** Shows the source line if the error is not caught. Vitest prints `frame`, and Node.js and other test runners `stack`. */
function addFrame(error: InputError | EvaluationError): void {
  const { place, message } = error;
  if (!sourceLines.has(place)) return;
  const frame = withExcerpt([place.file, place.line, place.column].filter(Boolean).join(':'), place);
  Object.defineProperty(error, 'frame', { value: frame, writable: true, configurable: true });
  if (error.stack !== undefined) error.stack = error.stack.replace(message, () => `${message}\n${frame}`);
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

/** JavaScript engines give a stack overflow no class or code of its own. */
export function isStackOverflow(error: unknown): error is RangeError {
  return error instanceof RangeError && error.message.startsWith('Maximum call stack size exceeded');
}
