import { HistoryError, type HistoryEvent, refuseUnknown } from '../client-history.js';
import { eventOf, withKeys } from './history-events.js';
import { firstEdn, readEdn, wholeNumber } from './read-edn.js';

export interface ReadOptions {
  /**
   * Whether each value is `[key, value]`, as in Jepsen's tests of many independent objects. If it is not given, this shows
   * in the calls of reads.
   */
  readonly independent?: boolean | undefined;
}

export interface HistoryText {
  readonly events: readonly HistoryEvent[];
  /** How the text was understood. */
  readonly format: 'json' | 'edn' | 'log';
  /** Whether values were taken for `[key, value]`. */
  readonly isIndependent: boolean;
  /** The number of lines of a log that are no events. */
  readonly otherLines: number;
}

/**
 * Reads a history: events in JSON, one a line or in an array; Jepsen's histories in EDN; or the lines that Jepsen prints.
 *
 * @throws HistoryError `syntax`, with the line
 */
export function readHistory(text: string, options: ReadOptions = {}): HistoryText {
  refuseUnknown(options, { independent: true } satisfies Record<keyof ReadOptions, true>, 'readHistory');
  const { format, events, otherLines = 0 } = inAnyFormat(plain(text));
  if (events.length === 0) throw new HistoryError('syntax', 'there is no event in it');
  const { events: keyed, isIndependent } = withKeys(events, options.independent);
  return { events: keyed, format, isIndependent, otherLines };
}

/** The text with the line ends of Unix, and without comments and the fences of Markdown. Each line stays where it is. */
function plain(text: string): string {
  return text
    .replace(/^\uFEFF/, '')
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/^[ \t]*(?:#[ \t]|\/\/|```).*/gm, '');
}

function inAnyFormat(text: string): {
  readonly format: HistoryText['format'];
  readonly events: readonly HistoryEvent[];
  readonly otherLines?: number;
} {
  if (isJson(text)) return { format: 'json', events: readJson(text) };
  if (isLog(text)) return { format: 'log', ...readLog(text) };
  const { values, lineOf } = readEdn(text);
  const events = eventsIn(values).map((value) => eventOf(value, lineOf(value)));
  return { format: 'edn', events };
}

/** The events themselves, or a list of them, also as the `history` of a whole test. */
function eventsIn(values: readonly unknown[]): readonly unknown[] {
  const [only] = values;
  if (values.length !== 1 || typeof only !== 'object' || only === null) return values;
  if ('history' in only && Array.isArray(only.history)) return only.history;
  const isList = Array.isArray(only) && only.every((one) => typeof one === 'object' && one !== null);
  return isList ? only : values;
}

/** The process, what happened, the operation, and its value or an error. Before it, a logger may have written anything. */
const printedEvent = /(?:^|[\s:\]])(:?[\w-]+)\s+:(invoke|ok|fail|info)\s+:?([^\s,:]+)(?:\s+(.*))?$/;

/** Whether these are lines that Jepsen prints: its events, among others. */
function isLog(text: string): boolean {
  const first = text.split('\n').find((line) => !/^\s*(?:;|$)/.test(line)) ?? '';
  // A vector of EDN may begin as the time of a logger does.
  return !/^\s*[([{#]/.test(first) || /^\s*\[\d{4}-/.test(first);
}

/**
 * Reads the events that Jepsen prints while it tests, and passes over all other lines.
 *
 * @throws HistoryError `syntax`, if a line has an event whose value cannot be read
 */
function readLog(text: string): {
  readonly events: readonly HistoryEvent[];
  readonly otherLines: number;
} {
  const events: HistoryEvent[] = [];
  let otherLines = 0;
  for (const [index, line] of text.split('\n').entries()) {
    const found = printedEvent.exec(line.trimEnd());
    if (found === null) {
      if (line.trim() !== '') otherLines++;
      continue;
    }
    const [, process = '', type = '', f = '', rest = ''] = found;
    const who = /^\d+$/.test(process) ? Number(process) : process;
    const value = valueOf(rest, type, index + 1);
    events.push(eventOf({ process: who, type, f, value }, index + 1));
  }
  return { events, otherLines };
}

/** Reads the value. After an unknown outcome or a failure stands a reason, which need not be EDN. */
function valueOf(text: string, type: string, line: number): unknown {
  if (type === 'info' || type === 'fail') return null;
  try {
    return firstEdn(text);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new HistoryError('syntax', `${error.message}: ${text.slice(0, 80)}`, { line });
  }
}

const comment = /^\s*(?:$|#|\/\/|;)/;

/** Whether a text is JSON, and not EDN: there, no colon follows a name in quotes. */
function isJson(text: string): boolean {
  const first = text.split('\n').find((line) => !comment.test(line)) ?? '';
  const start = text.slice(text.indexOf(first)).trimStart();
  return /^(?:\[\s*)*\{\s*"(?:[^"\\]|\\.)*"\s*:/.test(start) || /^(?:\[\s*){1,2}[^[\]]*,\s*"/.test(start);
}

/**
 * Reads events in JSON: an array of them, an object with the array as `history`, or one after another, as a rule one a line. Blank
 * lines, and comments after `#`, `//` or `;`, are passed over.
 */
function readJson(text: string): HistoryEvent[] {
  const whole = parse(text);
  if (whole === undefined) return isOneALine(text) ? readLines(text) : readPieces(text);
  const { value } = whole;
  const isNamed = typeof value === 'object' && value !== null && 'history' in value;
  const list = isNamed ? value.history : value;
  if (!Array.isArray(list) || !list.every((event) => typeof event === 'object')) return [eventOf(value, 1)];
  const lines = Array.from(
    piecesOf(text, isNamed ? text.search(/"history"\s*:\s*\[/) + 9 : 0),
    ({ line }) => line,
  );
  return list.map((event, index) => eventOf(event, lines[index]));
}

function isOneALine(text: string): boolean {
  const first = text.split('\n').find((line) => !comment.test(line)) ?? '';
  return parse(withoutComma(first)) !== undefined;
}

function readLines(text: string): HistoryEvent[] {
  const events: HistoryEvent[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (comment.test(line)) continue;
    const read = parse(withoutComma(line));
    if (read === undefined) throw notJson(line, index + 1);
    events.push(eventOf(read.value, index + 1));
  }
  return events;
}

function withoutComma(line: string): string {
  return line.replace(/,\s*$/, '');
}

/** Reads objects that take many lines each, and arrays that are cut, or have comments or a comma too many. */
function readPieces(text: string): HistoryEvent[] {
  return Array.from(piecesOf(text.replaceAll(/^[ \t]*(?:#|;).*/gm, ''), 0), ({ piece, line }) => {
    const read = parse(piece);
    if (read === undefined) throw notJson(piece, line);
    return eventOf(read.value, line);
  });
}

interface Piece {
  readonly piece: string;
  /** The line in which it begins. */
  readonly line: number;
}

/** The objects and arrays of a text, or of the array around them. */
function* piecesOf(text: string, from: number): Generator<Piece> {
  const marks = /"(?:[^"\\\n]|\\.)*"|[[\]{}\n]/g;
  marks.lastIndex = from;
  let line = text.slice(0, from).split('\n').length;
  let depth = 0;
  let start = { at: from, line };
  let around = 0;
  for (let found = marks.exec(text); found !== null; found = marks.exec(text)) {
    const { 0: mark, index } = found;
    if (mark === '\n') line++;
    else if (mark === '{' || mark === '[') {
      if (depth === 0) start = { at: index, line };
      if (depth === 0 && mark === '[' && /^\s*[[{]/.test(text.slice(index + 1, index + 100))) around++;
      else depth++;
    } else if (mark === ']' && depth === 0) around--;
    else if ((mark === '}' || mark === ']') && depth > 0) {
      depth--;
      if (depth === 0) yield { piece: text.slice(start.at, index + 1), line: start.line };
    }
  }
  if (depth > 0 || around > 0) {
    const what = depth > 0 ? `"${text[start.at]}"` : 'the array around the events';
    const message = `${what} is not closed: the file may be cut`;
    throw new HistoryError('syntax', message, { line: start.line });
  }
}

function notJson(text: string, at: number): HistoryError {
  const shown = text.trim().replaceAll(/\s+/g, ' ').slice(0, 80);
  return new HistoryError('syntax', `this is not JSON; the line may be cut: ${shown}`, { line: at });
}

/** Numbers that JavaScript cannot hold become strings of their digits: rounded, different ones would be equal. */
function parse(text: string): { readonly value: unknown } | undefined {
  const exact = /\d{16}/.test(text)
    ? text.replaceAll(/"(?:[^"\\]|\\.)*"|-?\d{16,}(?![\d.eE])/g, (found) =>
        found.startsWith('"') ? found : JSON.stringify(wholeNumber(found)),
      )
    : text;
  try {
    return { value: JSON.parse(exact) };
  } catch {
    return undefined;
  }
}
