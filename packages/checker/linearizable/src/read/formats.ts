import { decode, encodeText, hasInvalidBytes, invalidBytesMessage, requireValid } from '@synod/text/internal';
import { checkOptionNames, HistoryError, type HistoryEvent } from '../history.js';
import { parseEdn, parseFirstEdn, parseInteger } from './edn.js';
import { type ParsedEvent, parseEvent, withKeys } from './events.js';
import { orderByTime, timeRangeOf, withoutTieOrder } from './timestamps.js';
import { assertResultsAreRead, findUnusedFields, type UnusedField } from './unused-fields.js';

export interface ReadOptions {
  /**
   * Whether each value is `[key, value]`, as in Jepsen's independent-key tests (default: detected from the values
   * of read invocations).
   */
  readonly independent?: boolean | undefined;
}

export interface HistoryText {
  readonly events: readonly HistoryEvent[];
  /** The detected format. */
  readonly format: 'json' | 'edn' | 'log';
  /** Whether values were read as `[key, value]`. */
  readonly isIndependent: boolean;
  /** The number of non-event lines in a Jepsen log. */
  readonly otherLines: number;
  /** The events in the order of their timestamps. Present only if the lines are in another order. */
  readonly eventsByTime?: readonly HistoryEvent[];
  /** The earliest and the latest timestamp, even if they cannot order the events. Dates are in nanoseconds since 1970. */
  readonly timeRange?: { readonly start: number; readonly end: number };
  /** The fields that a check would ignore, including `time` if it cannot order the events. Absent if there are none. */
  readonly unusedFields?: readonly UnusedField[];
}

/**
 * Parses a history: JSON events, one per line or in an array; a Jepsen history in EDN; or Jepsen's log output.
 *
 * @throws HistoryError `syntax` or `long-line`, with the line number
 */
export function readHistory(text: string, options: ReadOptions = {}): HistoryText {
  if (typeof Object(text).replace !== 'function')
    throw new HistoryError('syntax', '"text" for readHistory must be a string: the content of a file.');
  checkOptionNames(options, { independent: true } satisfies Record<keyof ReadOptions, true>, 'readHistory');
  const { format, events, otherLines = 0 } = parseAnyFormat(normalize(text));
  if (events.length === 0)
    throw new HistoryError(
      'syntax',
      'the history has no events; write one per line, as in {"process":0,"type":"invoke","f":"read"}',
    );
  const { events: keyed, isIndependent } = withKeys(events, options.independent);
  const ofClients = keyed.filter(({ process }) => process !== 'nemesis');
  assertResultsAreRead(ofClients);
  const { sorted, unusable } = orderByTime(ofClients);
  const unusedFields = [...findUnusedFields(ofClients)];
  if (unusable !== undefined) unusedFields.push({ field: 'time', line: unusable.line });
  const timeRange = timeRangeOf(ofClients);
  return {
    events: keyed.map(withoutFields),
    format,
    isIndependent,
    otherLines,
    ...(sorted !== undefined && { eventsByTime: sorted.map(withoutFields) }),
    ...(timeRange !== undefined && { timeRange }),
    ...(unusedFields.length > 0 && { unusedFields }),
  };
}

/**
 * Merges the files of one run by their timestamps. `sources` has the index of each event's text. `overlapping` returns
 * the history in which equal timestamps imply no order, not even within a process.
 *
 * @param texts histories with usable timestamps, in the order of their first ones
 * @throws HistoryError `unbalanced` if a process is in two files at the same time
 */
export function mergeHistories(
  texts: readonly string[],
  { independent }: ReadOptions,
): HistoryText & {
  readonly sources: readonly number[];
  readonly overlapping: () => readonly HistoryEvent[];
} {
  const files = texts.map((text) => parseAnyFormat(normalize(text)));
  const { events: keyed, isIndependent } = withKeys(
    files.flatMap(({ events }, source) => events.map((event) => ({ ...event, source }))),
    independent,
  );
  const { sorted = [], unusable } = orderByTime(
    keyed.filter(({ process }) => process !== 'nemesis'),
    false,
  );
  if (unusable !== undefined)
    throw new HistoryError('unbalanced', `process ${unusable.process} is in two files at the same time`);
  return {
    events: sorted.map(withoutFields),
    sources: sorted.map(({ source = 0 }) => source),
    overlapping: () => withoutTieOrder(sorted).map(withoutFields),
    format: files[0]?.format ?? 'json',
    isIndependent,
    otherLines: files.reduce((sum, { otherLines = 0 }) => sum + otherLines, 0),
  };
}

function withoutFields({ fields: _, source: _source, ...event }: ParsedEvent): HistoryEvent {
  return event;
}

/**
 * Normalizes line endings, and removes comments, Markdown fences, and the byte-order mark of each file that was
 * concatenated. Line numbers are preserved.
 */
function normalize(text: string): string {
  const lines = text.split(/\r\n?|\n/).map((line, index) => {
    if (isTooLong(line)) throw tooLong(index + 1);
    return decode(line, invalidBytes);
  });
  return lines.join('\n').replaceAll(/^[ \t]*(?:#[ \t]|\/\/|```).*/gm, '');
}

/** The limit of a trace's line. Parsing takes many times the size of a line, and could exhaust the heap. */
const maxLineBytes = 16 * 1024 * 1024;

function isTooLong(line: string): boolean {
  // A UTF-16 code unit takes one to three bytes.
  if (line.length * 3 <= maxLineBytes) return false;
  return line.length > maxLineBytes || encodeText(line).length > maxLineBytes;
}

function tooLong(line: number): HistoryError {
  const message = `this line is longer than ${maxLineBytes / 1024 / 1024} MiB; write one event per line`;
  return new HistoryError('long-line', message, { line });
}

function parseAnyFormat(text: string): {
  readonly format: HistoryText['format'];
  readonly events: readonly ParsedEvent[];
  readonly otherLines?: number;
} {
  if (isJson(text)) return { format: 'json', events: readJson(text) };
  if (isLog(text)) return { format: 'log', ...readLog(text) };
  const { values, lineOf } = parseEdn(text);
  const events = eventsIn(values).map((value) => parseEvent(value, lineOf(value)));
  return { format: 'edn', events };
}

/** Finds the events in an EDN document: the top-level values, a single top-level list, or a Jepsen test's `history`. */
function eventsIn(values: readonly unknown[]): readonly unknown[] {
  const [only] = values;
  if (values.length !== 1 || typeof only !== 'object' || only === null) return values;
  if ('history' in only && Array.isArray(only.history)) return only.history;
  const isList =
    Array.isArray(only) && only.every((element) => typeof element === 'object' && element !== null);
  return isList ? only : values;
}

/** Matches a logged event after any logger prefix. Captures the process, event type, operation, and value or error. */
const loggedEvent = /(?:^|[\s:\]])(:?[\w-]+)\s+:(invoke|ok|fail|info)\s+:?([^\s,:]+)(?:\s+(.*))?$/;

/** Whether the text is Jepsen's log output, in which events are mixed with other lines. */
function isLog(text: string): boolean {
  const first = text.split('\n').find((line) => !/^\s*(?:;|$)/.test(line)) ?? '';
  // A logger's timestamp may start like an EDN vector.
  return !/^\s*[([{#]/.test(first) || /^\s*\[\d{4}-/.test(first);
}

/**
 * Reads the events that Jepsen logs during a test, and skips all other lines.
 *
 * @throws HistoryError `syntax` if the value of an event cannot be parsed
 */
function readLog(text: string): {
  readonly events: readonly ParsedEvent[];
  readonly otherLines: number;
} {
  const events: ParsedEvent[] = [];
  let otherLines = 0;
  for (const [index, line] of text.split('\n').entries()) {
    const match = loggedEvent.exec(line.trimEnd());
    if (match === null) {
      // Latin-1's no-break space must not turn an event into a line that is skipped.
      if (hasInvalidBytes(line) && /:(?:invoke|ok|fail|info)\b/.test(line))
        throw invalidBytes(invalidBytesMessage, index + 1);
      if (line.trim() !== '') otherLines++;
      continue;
    }
    const [, process = '', type = '', f = '', rest = ''] = match;
    if (hasInvalidBytes(f)) throw invalidBytes(invalidBytesMessage, index + 1);
    const processId = /^\d+$/.test(process) ? Number(process) : process;
    const value = parseValue(rest, type, index + 1);
    events.push(parseEvent({ process: processId, type, f, value }, index + 1));
  }
  return { events, otherLines };
}

/** Parses the value of an event. An `info` or `fail` event has a reason instead, which need not be EDN. */
function parseValue(text: string, type: string, line: number): unknown {
  if (type === 'info' || type === 'fail') return null;
  try {
    return parseFirstEdn(text);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new HistoryError('syntax', `${error.message}: ${text.slice(0, 80)}`, { line });
  }
}

const comment = /^\s*(?:$|#|\/\/|;)/;

/** Whether a text is JSON rather than EDN. Only in JSON is a quoted key followed by a colon. */
function isJson(text: string): boolean {
  const first = text.split('\n').find((line) => !comment.test(line)) ?? '';
  const start = text.slice(text.indexOf(first)).trimStart();
  return /^(?:\[\s*)*\{\s*"(?:[^"\\]|\\.)*"\s*:/.test(start) || /^(?:\[\s*){1,2}[^[\]]*,\s*"/.test(start);
}

/**
 * Reads JSON events: an array of them, an object with that array as `history`, or a sequence of them, usually one per
 * line. Blank lines and comments after `#`, `//` or `;` are skipped.
 */
function readJson(text: string): ParsedEvent[] {
  requireValid(text.replaceAll(/^[ \t]*[#;].*/gm, ''), invalidBytes);
  const whole = parse(text);
  if (whole === undefined) return isJsonLines(text) ? readLines(text) : readFragments(text);
  const { value } = whole;
  const hasHistoryField = typeof value === 'object' && value !== null && 'history' in value;
  const list = hasHistoryField ? value.history : value;
  if (!Array.isArray(list) || !list.every((event) => typeof event === 'object'))
    return [parseEvent(value, 1)];
  const lines = Array.from(
    splitFragments(text, hasHistoryField ? text.search(/"history"\s*:\s*\[/) + 9 : 0),
    ({ line }) => line,
  );
  return list.map((event, index) => parseEvent(event, lines[index]));
}

function isJsonLines(text: string): boolean {
  const first = text.split('\n').find((line) => !comment.test(line)) ?? '';
  return parse(stripTrailingComma(first)) !== undefined;
}

function readLines(text: string): ParsedEvent[] {
  const events: ParsedEvent[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (comment.test(line)) continue;
    const parsed = parse(stripTrailingComma(line));
    if (parsed === undefined) throw notJson(line, index + 1);
    events.push(parseEvent(parsed.value, index + 1));
  }
  return events;
}

function stripTrailingComma(line: string): string {
  return line.replace(/,\s*$/, '');
}

/** Reads multi-line objects, and arrays that are truncated or have comments or a trailing comma. */
function readFragments(text: string): ParsedEvent[] {
  return Array.from(splitFragments(text.replaceAll(/^[ \t]*(?:#|;).*/gm, ''), 0), ({ source, line }) => {
    const parsed = parse(source);
    if (parsed === undefined) throw notJson(source, line);
    return parseEvent(parsed.value, line);
  });
}

interface Fragment {
  readonly source: string;
  /** The line on which the fragment starts. */
  readonly line: number;
}

/** The top-level objects and arrays in the input, or its elements if the input is one enclosing array. */
function* splitFragments(text: string, from: number): Generator<Fragment> {
  const tokens = /"(?:[^"\\\n]|\\.)*"|[[\]{}\n]/g;
  tokens.lastIndex = from;
  let line = text.slice(0, from).split('\n').length;
  let depth = 0;
  let start = { at: from, line };
  let outerDepth = 0;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const { 0: token, index } = match;
    if (token === '\n') line++;
    else if (token === '{' || token === '[') {
      if (depth === 0) start = { at: index, line };
      if (depth === 0 && token === '[' && /^\s*[[{]/.test(text.slice(index + 1, index + 100))) outerDepth++;
      else depth++;
    } else if (token === ']' && depth === 0) outerDepth--;
    else if ((token === '}' || token === ']') && depth > 0) {
      depth--;
      if (depth === 0) yield { source: text.slice(start.at, index + 1), line: start.line };
    }
  }
  if (depth > 0 || outerDepth > 0) {
    const unclosed = depth > 0 ? `"${text[start.at]}"` : 'the array of events';
    const message = `${unclosed} is not closed; the file may be truncated`;
    throw new HistoryError('syntax', message, { line: start.line });
  }
}

function invalidBytes(message: string, line: number): HistoryError {
  return new HistoryError('syntax', message, { line });
}

function notJson(text: string, line: number): HistoryError {
  const shown = text.trim().replaceAll(/\s+/g, ' ').slice(0, 80);
  return new HistoryError('syntax', `this is not JSON; the line may be truncated: ${shown}`, { line });
}

/**
 * Parses JSON, or returns undefined if it is invalid. Unsafe integers become strings, because rounding could make
 * distinct integers equal.
 */
function parse(text: string): { readonly value: unknown } | undefined {
  const exact = /\d{16}/.test(text)
    ? text.replaceAll(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (match) =>
        /^-?\d{16,}$/.test(match) ? JSON.stringify(parseInteger(match)) : match,
      )
    : text;
  try {
    return { value: JSON.parse(exact) };
  } catch {
    return undefined;
  }
}
