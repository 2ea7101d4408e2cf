import { isArray } from '@synod/state-space/core/internal';
import type { Json, Place } from '@synod/tla';
import { findJsonSyntaxError, JsonScanner } from '@synod/tla/internal';
import { parseExactly } from './exact-numbers.js';
import type { ResolveRepeat } from './repeated-keys.js';
import type { Line } from './split-lines.js';
import { eventsOfTornLine } from './torn-lines.js';

/** A JSON value in a log, and the line on which it starts. */
export interface LogValue {
  readonly json: Json;
  readonly place: Place;
}

/** A line without a JSON value. */
export interface NonJsonLine {
  readonly json?: undefined;
  readonly place: Place;
  readonly text: string;
  /** Whether it looks like corrupt JSON rather than prose. */
  readonly isCorrupt: boolean;
  /** Whether the writer was stopped in the middle of the value. */
  readonly isTruncated: boolean;
  /** Set if later lines are skipped with it. */
  readonly isMultiline?: true;
  /** Set if the writer appended to the file after that. */
  readonly isRestarted?: true;
  /** Why it is not JSON, if the cause is recognized. */
  readonly cause: string | undefined;
  /** The path of the string that could not be decoded, if `text` is only that string. */
  readonly field?: string;
  /** The record that contains `field`. */
  readonly record?: Json;
}

export type LogItem = LogValue | NonJsonLine;

/** A value that has started but not yet ended. */
interface PendingValue {
  readonly scanner: JsonScanner;
  /** The lines that it spans so far, and its text in each. */
  readonly lines: Line[];
  readonly parts: string[];
  /** The text before the value on its first line, such as a container name. Later lines may repeat it. */
  readonly prefix: string;
  length: number;
}

/** The maximum length of a multi-line value, in characters. */
const maxValueLength = 16 * 1024 * 1024;

/** The maximum nesting of arrays that are searched for objects. */
const maxArrayDepth = 10;

/**
 * When a multi-line value turns out to be invalid, its lines are rescanned. This limits the rescans per line.
 */
const maxRescans = 3;

/**
 * Finds the JSON values in the lines of a log, in any layout: one per line, spanning lines, concatenated, as array
 * elements, or after a prefix. Lines without a value are returned too, so that the caller can report them.
 */
export class JsonValueScanner {
  /** Whether to read on after a line that a crash has torn. */
  allowsRestarts = false;
  readonly #flattenArrays: boolean;
  readonly #resolveRepeat: ResolveRepeat | undefined;
  /** The number of arrays that enclose the next value. */
  #arrayDepth = 0;
  #pending: PendingValue | undefined;
  /**
   * The indentation of an invalid value. More deeply indented lines belonged to it, and are not separate values.
   */
  #invalidValueIndent: { readonly prefix: string; readonly depth: number } | undefined;
  #last: Line | undefined;

  /** @param flattenArrays whether a one-line array of objects is expanded to its elements */
  constructor({
    flattenArrays,
    resolveRepeat,
  }: { readonly flattenArrays: boolean; readonly resolveRepeat?: ResolveRepeat }) {
    this.#flattenArrays = flattenArrays;
    this.#resolveRepeat = resolveRepeat;
  }

  /** Whether the next line may be part of a larger value, even if it looks complete. */
  get isInsideValue(): boolean {
    return this.#arrayDepth > 0 || this.#pending !== undefined || this.#invalidValueIndent !== undefined;
  }

  /** Consumes a line. Returns the values that end in it, and any lines now known to contain no value. */
  line(line: Line): readonly LogItem[] {
    this.#last = line;
    return this.#consume(line, 0);
  }

  /** Call after the last line. */
  end(): readonly LogItem[] {
    const [pending, last] = [this.#pending, this.#last];
    const recovered = pending && this.#recover(pending, 0);
    if (recovered !== undefined) return [...recovered, ...this.end()];
    if (pending !== undefined) return [invalidValueLine(pending, last?.isUnterminated === true)];
    if (this.#arrayDepth === 0 || last === undefined) return [];
    const cause = 'unterminated array';
    return [{ place: last.place, text: last.text, isCorrupt: true, isTruncated: true, cause }];
  }

  #consume(line: Line, rescans: number): readonly LogItem[] {
    if (this.#invalidValueIndent !== undefined) {
      const depth = indentation(line.text, this.#invalidValueIndent.prefix) - this.#invalidValueIndent.depth;
      const isClosingLine = depth === 0 && /^\s*[}\]]+,?\s*$/.test(line.text);
      if (depth <= 0) this.#invalidValueIndent = undefined;
      if (depth > 0 || isClosingLine) return [nonJsonLine(line, false)];
    }
    if (!this.isInsideValue) {
      const json = tryParse(line.text, this.#resolveRepeat);
      if (json !== undefined) return this.#expand(json, line.place);
    }
    return this.#search(line, rescans);
  }

  /** Flattens a possibly nested array of objects into its objects. Any other value is returned as a single item. */
  #expand(json: Json, place: Place): readonly LogItem[] {
    if (!this.#flattenArrays || !isArray(json)) return [{ json, place }];
    const elements = (json as readonly unknown[]).flat(maxArrayDepth);
    const isList = elements.length > 0 && (elements as readonly Json[]).every(isObject);
    return isList
      ? (elements as readonly Json[]).map((element) => ({ json: element, place }))
      : [{ json, place }];
  }

  #search(line: Line, rescans: number): readonly LogItem[] {
    const { text } = line;
    const items: LogItem[] = [];
    for (let offset = 0; ;) {
      if (this.#pending === undefined) {
        offset = this.#skipSeparators(line, offset);
        if (offset >= text.length) return items;
        const expectsValue = this.#arrayDepth > 0 || (items.length > 0 && text[offset] === '{');
        const start = expectsValue || this.isTorn(text) ? offset : startAfterPrefix(text, offset);
        if (start === undefined) return [...items, this.#nonJson(line)];
        const prefix = start === offset ? '' : text.slice(0, start);
        this.#pending = { scanner: new JsonScanner(), lines: [], parts: [], prefix, length: 0 };
        offset = start;
      }
      const pending = this.#pending;
      if (pending.lines.length > 0 && offset === 0 && text.startsWith(pending.prefix))
        offset = pending.prefix.length;
      const scanned = pending.scanner.scan(text, offset);
      const end = scanned.type === 'end' ? scanned.at : text.length;
      pending.lines.push(line);
      pending.parts.push(text.slice(offset, end));
      pending.length += end - offset;
      if (scanned.type === 'more' && rescans < maxRescans && pending.length <= maxValueLength) return items;
      this.#pending = undefined;
      const recovered = scanned.type === 'end' ? undefined : this.#recover(pending, rescans);
      if (recovered !== undefined) return [...items, ...recovered];
      if (scanned.type === 'cut' && line.isUnterminated)
        return [...items, this.#endTruncated(invalidValueLine(pending, true))];
      if (scanned.type !== 'end') return [...items, ...this.#abandon(pending, rescans)];
      const json = tryParse(pending.parts.join('\n'), this.#resolveRepeat);
      const place = (pending.lines[0] as Line).place;
      items.push(...(json === undefined ? [invalidValueLine(pending, false)] : this.#expand(json, place)));
      offset = end;
    }
  }

  /** Skips the separators between values. Returns the end of the text if nothing else follows. */
  #skipSeparators({ text, isUnterminated }: Line, start: number): number {
    const continues = (offset: number): boolean => {
      const { type } = new JsonScanner().scan(text, offset);
      return type === 'more' || (type === 'cut' && isUnterminated);
    };
    for (let offset = start; ; offset += 1) {
      offset = skipWhitespace(text, offset);
      const c = text[offset];
      if (c === '[' && (this.#arrayDepth === 0 || this.#flattenArrays) && continues(offset))
        this.#arrayDepth += 1;
      else if (c === ']' && this.#arrayDepth > 0) this.#arrayDepth -= 1;
      else if (c !== ',') return offset;
    }
  }

  isTorn(text: string): boolean {
    return this.allowsRestarts && eventsOfTornLine(text) !== undefined;
  }

  /** Reads a value that did not end as a torn line, followed by the lines of the restarted writer. */
  #recover({ lines, parts: [text = ''] }: PendingValue, rescans: number): readonly LogItem[] | undefined {
    const [{ place, isUnterminated }, ...rest] = lines as [Line, ...Line[]];
    const endsFile = isUnterminated && findJsonSyntaxError(text)?.cut === true;
    const isMultiline = this.#arrayDepth > 0 || rest.some((line) => !line.text.startsWith('{'));
    const events = this.allowsRestarts && !endsFile && !isMultiline ? eventsOfTornLine(text) : undefined;
    if (events === undefined) return undefined;
    this.#pending = undefined;
    return [
      { place, text, isCorrupt: true, isTruncated: true, isRestarted: true, cause: undefined },
      ...events.flatMap((event) => this.#consume({ text: event, place, isUnterminated }, rescans)),
      ...rest.flatMap((line) => this.#consume(line, rescans + 1)),
    ];
  }

  /** Abandons an invalid value. Its first line is skipped, and the others are rescanned. */
  #abandon(pending: PendingValue, rescans: number): readonly LogItem[] {
    const [first, ...rest] = pending.lines as [Line, ...Line[]];
    this.#invalidValueIndent = { prefix: pending.prefix, depth: indentation(first.text, pending.prefix) };
    return [invalidValueLine(pending, false), ...rest.flatMap((line) => this.#consume(line, rescans + 1))];
  }

  /** After a truncated last line, unclosed arrays are not reported separately. */
  #endTruncated(skipped: NonJsonLine): NonJsonLine {
    this.#arrayDepth = 0;
    return skipped;
  }

  #nonJson(line: Line): NonJsonLine {
    const skipped = nonJsonLine(line, line.isUnterminated);
    if (skipped.isTruncated) return this.#endTruncated(skipped);
    if (skipped.isCorrupt) this.#invalidValueIndent = { prefix: '', depth: indentation(line.text, '') };
    return skipped;
  }
}

/** Parses JSON without rounding numbers. Returns undefined if it is invalid. */
export function tryParse(text: string, resolveRepeat?: ResolveRepeat): Json | undefined {
  try {
    return parseExactly(text, resolveRepeat);
  } catch {
    return undefined;
  }
}

/** A line's indentation, after the prefix if it has one. */
function indentation(text: string, prefix: string): number {
  const rest = text.startsWith(prefix) ? text.slice(prefix.length) : text;
  return rest.length - rest.trimStart().length;
}

/** Reports an invalid value at the line of its error if the cause is recognized, or else at its first line. */
function invalidValueLine({ lines, parts }: PendingValue, isAtEndOfFile: boolean): NonJsonLine {
  const text = parts.join('\n');
  const syntaxError = findJsonSyntaxError(text);
  const index = syntaxError?.cause === undefined ? 0 : text.slice(0, syntaxError.at).split('\n').length - 1;
  const line = (lines[index] ?? lines[0]) as Line;
  const isTruncated = isAtEndOfFile && syntaxError?.cut === true;
  const extent = lines.length > 1 && ({ isMultiline: true } as const);
  const isCorrupt = looksLikeJson(text.slice(0, syntaxError?.at));
  return { place: line.place, text: line.text, isCorrupt, isTruncated, cause: syntaxError?.cause, ...extent };
}

/** Reports a line in which no value starts. */
function nonJsonLine({ text, place }: Line, isAtEndOfFile: boolean): NonJsonLine {
  const offset = text.indexOf('{');
  const isCorrupt = looksLikeJson(text);
  const isComment = /^\s*(?:\/[/*]|#)/.test(text);
  const syntaxError = isComment
    ? findJsonSyntaxError(text)
    : offset < 0 || !isCorrupt
      ? undefined
      : findJsonSyntaxError(text, offset);
  return {
    place,
    text,
    isCorrupt,
    isTruncated: isAtEndOfFile && (syntaxError?.cut ?? false),
    cause: syntaxError?.cause,
  };
}

/** Whether non-JSON text contains a fragment of an object. Prose such as `open "a.txt": no such file` does not. */
export function looksLikeJson(text: string): boolean {
  return /\{\s*\\?["']|^[^"]*"\s*:|(?:^|,)\s*"[^"]*"\s*:/m.test(text);
}

function isObject(json: Json): boolean {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

/** Limits on the search for the end of a prefix: characters scanned, and opening braces tried. */
const [maxPrefixLength, maxBraceAttempts] = [1000, 20];

/**
 * Finds the start of a line's object after a prefix such as a container name (`node2  | {…}`, `[pod/web/app] {…}`), a
 * timestamp or a log level. A prefix may contain brackets and numbers, but not JSON with field names: such a line is
 * corrupt, and an object later in it is only a fragment of a larger value.
 *
 * @returns undefined if there is no such object
 */
function startAfterPrefix(text: string, from: number): number | undefined {
  let offset = text.indexOf('{', from);
  for (
    let attempts = 0;
    offset >= 0 && offset <= from + maxPrefixLength && attempts < maxBraceAttempts;
    attempts++
  ) {
    const prefix = text.slice(from, offset);
    if (/\{\s*"|"\s*:\s*$/.test(prefix)) return undefined;
    const scanned = new JsonScanner().scan(text, offset);
    if (scanned.type === 'more' || (scanned.type === 'end' && isFollowedByValues(text, offset, scanned.at)))
      return offset;
    offset = text.indexOf('{', offset + 1);
  }
  return undefined;
}

/**
 * Whether an object is followed only by whitespace or further objects. An empty object followed by any text is
 * treated as part of the line prefix.
 */
function isFollowedByValues(text: string, start: number, offset: number): boolean {
  if (/^\{\s*\}$/.test(text.slice(start, Math.min(offset, start + 100))))
    return text.slice(offset).trim() === '';
  const next = skipWhitespace(text, offset);
  return next >= text.length || text[next] === '{' || text[next] === ',';
}

/** Skips whitespace, byte order marks and ANSI colour sequences. */
function skipWhitespace(text: string, offset: number): number {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI colour sequences start with ESC.
  // oxlint-disable-next-line no-control-regex
  const whitespace = /(?:[\s\ufeff]|\u001b\[[\d;]*m)*/y;
  whitespace.lastIndex = offset;
  whitespace.test(text);
  return whitespace.lastIndex;
}
