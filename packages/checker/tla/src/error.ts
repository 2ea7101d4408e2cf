/** The base of all errors of Synod's libraries: a sentence for a person, and a code for a program. */
export class SynodError extends Error {
  override readonly name: string = 'SynodError';
  readonly code: string;

  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/** Where in somebody's input something is wrong. Lines and columns count from 1, offsets in bytes from 0. */
export interface Place {
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
  /** Said of a text that stands in one line of the file, its newlines escaped: no lines are counted in it. */
  readonly inOneLine?: boolean | undefined;
}

/**
 * Input that cannot be used: what is wrong with it, where, and what to do. The command line shows it as one
 * line and ends with exit code 2.
 */
export class InputError extends SynodError {
  override readonly name = 'InputError';
  readonly place: Place;

  constructor(code: string, message: string, place: Place = {}, options?: ErrorOptions) {
    super(code, message, options);
    this.place = place;
  }
}

/** `file:line:column: message`, as far as the place is known. */
export function describe(error: InputError | EvaluationError): string {
  const { file, line, column } = error.place;
  const place = [file, line, line === undefined ? undefined : column].filter((part) => part !== undefined);
  return place.length === 0 ? error.message : `${place.join(':')}: ${error.message}`;
}

/** A broken rule of TLA+ itself, such as a function applied outside its domain: TLC stops there, and so do we. */
export class EvaluationError extends SynodError {
  override readonly name = 'EvaluationError';
  /** Where in a module the rule is broken, if it was read from its text. */
  readonly place: Place;

  constructor(message: string, place: Place = {}, options?: ErrorOptions) {
    super('evaluation', message, options);
    this.place = place;
  }
}

const reasons: { readonly [code: string]: string } = {
  ENOENT: 'there is no such file',
  ENOTDIR: 'there is no such file',
  EISDIR: 'it is a folder, not a file',
  EACCES: 'it may not be read',
  EPERM: 'it may not be read',
};

/** Why a file could not be read, in the words of a person, by what Node's file system threw. */
export function whyUnreadable(cause: unknown): string {
  if (!(cause instanceof Error)) return String(cause);
  const code = 'code' in cause && typeof cause.code === 'string' ? cause.code : '';
  return reasons[code] ?? cause.message;
}

/** The words of JavaScript where something has no room: memory is full, or a string, a Map or an array can have no more in it. */
const texts =
  /out of memory|allocation failed|maximum size exceeded|^Invalid (?:string|array|typed array|array buffer) length/i;

const codes: ReadonlySet<unknown> = new Set([
  'ERR_WORKER_OUT_OF_MEMORY',
  'ERR_STRING_TOO_LONG',
  'ERR_BUFFER_TOO_LARGE',
  'ERR_FS_FILE_TOO_LARGE',
  'ERR_MEMORY_ALLOCATION_FAILED',
]);

/** Whether an error says that memory ran out, and not that something is wrong. */
export function isOutOfMemory(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return (
    ('code' in error && codes.has(error.code)) || (error instanceof RangeError && texts.test(error.message))
  );
}

/** A number as `1,361,380`, whatever the machine's language. */
export function thousands(value: number): string {
  if (!Number.isSafeInteger(value)) return value.toLocaleString('en-US');
  // Loading the language data of toLocaleString would take longer than exploring a small model.
  return String(value).replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
}

/** `1 step`, `2,000 steps`. @param what one of them, in a word whose plural ends in s */
export function counted(count: number, what: string): string {
  return `${thousands(count)} ${what}${count === 1 ? '' : 's'}`;
}

/** The characters that TLC writes with a backslash in strings. */
export const escapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};

/** A string as TLA+ writes it. */
export function quote(text: string): string {
  // Hardly any string needs an escape, and this is on the path of every state.
  return /["\\\t\n\f\r]/.test(text)
    ? `"${text.replace(/["\\\t\n\f\r]/g, (c) => escapes[c] ?? c)}"`
    : `"${text}"`;
}

const blanks = /^[\p{Z}\f\v\u0085\u200b\u2060\ufeff]$/u;

const names: Readonly<Record<string, string>> = {
  '\f': 'a form feed',
  '\v': 'a vertical tab',
  '\u00a0': 'a no-break space',
  '\u202f': 'a narrow no-break space',
  '\u200b': 'a space without width',
  '\u3000': 'a wide space',
  '\ufeff': 'a byte-order mark',
};

/** Characters that editors, chats and web pages put in the place of what was typed. */
const lookalikes: readonly (readonly [RegExp, string, string])[] = [
  [/[\u201c-\u201f\u00ab\u00bb\uff02]/u, 'a curly quotation mark', '"'],
  [/[\u2018-\u201b\u00b4\u2032\uff07]/u, 'a curly apostrophe', "'"],
  [/[\u2010-\u2015\u2212\uff0d]/u, 'a dash', '-'],
];

/** A sentence on a character that stands where only TLA+'s own may: what it is, and what belongs there. */
export function foreignCharacter(character: string): string {
  const code = `U+${(character.codePointAt(0) as number).toString(16).toUpperCase().padStart(4, '0')}`;
  if (blanks.test(character)) {
    return `here stands ${names[character] ?? 'an unusual blank'} (${code}): write an ordinary space`;
  }
  const alike = lookalikes.find(([characters]) => characters.test(character));
  if (alike !== undefined) {
    const [, name, typed] = alike;
    return `here stands ${name}, ${character} (${code}): write ${typed}`;
  }
  // A terminal would not show it, or would obey it.
  const shown = /[\p{C}\p{M}\ufffd]/u.test(character) ? code : `${character} (${code})`;
  return `here stands ${shown}, which may be in strings and comments only`;
}
