import { eventTypes, HistoryError, type HistoryEvent } from '../history.js';
import { isMicroOpList } from '../models/store-requests.js';
import { exactKey } from '../values.js';

/** An event with all the fields that the file gives it. */
export interface ParsedEvent extends HistoryEvent {
  readonly fields: Readonly<Record<string, unknown>>;
  /** The index of its file, among several. */
  readonly source?: number;
}

/**
 * Converts a parsed value to an event. The value is either an object with the event's fields, or `[process, type, f,
 * value]`.
 *
 * @throws HistoryError `syntax` if the value is not an event
 */
export function parseEvent(input: unknown, line: number | undefined): ParsedEvent {
  const fields = Array.isArray(input) ? tupleToFields(input) : input;
  if (typeof fields !== 'object' || fields === null) throw invalidEvent('expected an object', input, line);
  const { process, type, f, value, key, time } = fields as Readonly<Record<string, unknown>>;
  const name = stripColon(type);
  if (!eventTypes.has(name)) throw invalidEvent('"type" must be invoke, ok, fail or info', input, line);
  const processId = stripColon(process);
  if (typeof processId !== 'number' && typeof processId !== 'string')
    throw invalidEvent('missing "process"', input, line);
  // Elle's histories consist only of transactions, and omit `f`.
  const operation = stripColon(f === undefined && isMicroOpList(value) ? 'txn' : f);
  if (typeof operation !== 'string' && processId !== 'nemesis')
    throw invalidEvent('missing "f"', input, line);
  return {
    fields: fields as ParsedEvent['fields'],
    process: processId,
    type: name as HistoryEvent['type'],
    f: String(operation),
    ...(value === undefined ? {} : { value }),
    ...(key === undefined || key === null ? {} : { key }),
    ...(typeof time === 'number' ? { time } : {}),
    ...(line === undefined ? {} : { line }),
  };
}

function tupleToFields([process, type, f, value, ...rest]: readonly unknown[]): object {
  return { process, type, f, value, ...(rest.length > 0 && { 'fifth element': rest[0] }) };
}

/** Strips the leading colon from a Clojure keyword that was written as a string. */
function stripColon(value: unknown): unknown {
  return typeof value === 'string' ? value.replace(/^:/, '') : value;
}

function invalidEvent(reason: string, input: unknown, line: number | undefined): HistoryError {
  const text = exactKey(input);
  const shown = text.length > 100 ? `${text.slice(0, 100)}…` : text;
  const isTrace = typeof input === 'object' && input !== null && 'trace' in input && 'spec' in input;
  const remedy = isTrace
    ? 'This is the header of a trace: check it with "synod validate"'
    : 'Log a call as {"process":0,"type":"invoke","f":"write","value":1}, and its result likewise with "type":"ok"';
  return new HistoryError('syntax', `invalid history event (${reason}): ${shown}. ${remedy}`, { line });
}

/**
 * Extracts the key from values of the form `[key, value]`, as written by Jepsen's independent-key tests.
 *
 * @param independent whether values have this form. If undefined, the form is detected from read invocations, whose
 * value is then `[key, nil]`
 * @throws HistoryError `syntax` if an invocation has another form
 */
export function withKeys(
  events: readonly ParsedEvent[],
  independent: boolean | undefined,
): { readonly events: readonly ParsedEvent[]; readonly isIndependent: boolean } {
  if (!(independent ?? isIndependent(events))) return { events, isIndependent: false };
  return { events: events.map(extractKey), isIndependent: true };
}

function isIndependent(events: readonly ParsedEvent[]): boolean {
  const calls = events.filter(({ type, process }) => type === 'invoke' && process !== 'nemesis');
  const reads = calls.filter(({ f }) => f === 'read' || f === 'get');
  return reads.length > 0 && reads.every(isKeyedRead) && calls.every(({ value }) => isKeyed(value));
}

function isKeyedRead({ value }: HistoryEvent): boolean {
  return Array.isArray(value) && value.length === 2 && value[0] !== null && value[1] === null;
}

function extractKey(event: ParsedEvent): ParsedEvent {
  const { process, type, value, line } = event;
  if (process === 'nemesis') return event;
  if (isKeyed(value)) {
    const [key, ...rest] = value;
    // Some tests write `[key, old, new]` for `[key, [old, new]]`.
    return { ...event, key, value: rest.length === 1 ? rest[0] : rest };
  }
  // A `fail` or `info` event may carry an error instead of the value.
  if (type === 'fail' || type === 'info') return event;
  const message = 'in an independent-key history, each value must be [key value]';
  throw new HistoryError('syntax', message, { line });
}

function isKeyed(value: unknown): value is readonly unknown[] {
  return Array.isArray(value) && (value.length === 2 || value.length === 3);
}
