import { HistoryError, type HistoryEvent } from '../client-history.js';
import { canonical } from '../history-model.js';
import { isList } from '../models/model-requests.js';

const types: ReadonlySet<unknown> = new Set(['invoke', 'ok', 'fail', 'info']);

/**
 * Makes an event of what a file has: an object with its fields, or `[process, type, f, value]`.
 *
 * @throws HistoryError `syntax`, if it is none
 */
export function eventOf(given: unknown, line: number | undefined): HistoryEvent {
  const fields = Array.isArray(given) ? tuple(given) : given;
  if (typeof fields !== 'object' || fields === null) throw noEvent('an event is an object', given, line);
  const { process, type, f, value, key, time } = fields as Readonly<Record<string, unknown>>;
  const name = plain(type);
  if (!types.has(name)) throw noEvent('its "type" must be invoke, ok, fail or info', given, line);
  const who = plain(process);
  if (typeof who !== 'number' && typeof who !== 'string') throw noEvent('it needs a "process"', given, line);
  // Elle's histories have only transactions, and do not say so.
  const operation = plain(f === undefined && isList(value) ? 'txn' : f);
  if (typeof operation !== 'string' && who !== 'nemesis') throw noEvent('it needs "f"', given, line);
  return {
    process: who,
    type: name as HistoryEvent['type'],
    f: String(operation),
    ...(value === undefined ? {} : { value }),
    ...(key === undefined || key === null ? {} : { key }),
    ...(typeof time === 'number' ? { time } : {}),
    ...(line === undefined ? {} : { line }),
  };
}

function tuple([process, type, f, value]: readonly unknown[]): object {
  return { process, type, f, value };
}

/** Leaves out the colon of a keyword that somebody has written as a string. */
function plain(value: unknown): unknown {
  return typeof value === 'string' ? value.replace(/^:/, '') : value;
}

function noEvent(why: string, given: unknown, line: number | undefined): HistoryError {
  const text = canonical(given);
  const shown = text.length > 100 ? `${text.slice(0, 100)}…` : text;
  return new HistoryError('syntax', `this is no event of a history (${why}): ${shown}`, { line });
}

/**
 * Takes the key out of values that are `[key, value]`. Jepsen's tests of many independent objects write them so.
 *
 * @param wanted undefined to find out: there, also the call of a read has a value, `[key, nil]`
 * @throws HistoryError `syntax`, if a call has another value
 */
export function withKeys(
  events: readonly HistoryEvent[],
  wanted: boolean | undefined,
): { readonly events: readonly HistoryEvent[]; readonly isIndependent: boolean } {
  if (!(wanted ?? isIndependent(events))) return { events, isIndependent: false };
  return { events: events.map(keyed), isIndependent: true };
}

function isIndependent(events: readonly HistoryEvent[]): boolean {
  const calls = events.filter(({ type, process }) => type === 'invoke' && process !== 'nemesis');
  const reads = calls.filter(({ f }) => f === 'read' || f === 'get');
  return reads.length > 0 && reads.every(isQuestion) && calls.every(({ value }) => isKeyed(value));
}

function isQuestion({ value }: HistoryEvent): boolean {
  return Array.isArray(value) && value.length === 2 && value[0] !== null && value[1] === null;
}

function keyed(event: HistoryEvent): HistoryEvent {
  const { process, type, value, line } = event;
  if (process === 'nemesis') return event;
  if (isKeyed(value)) {
    const [key, ...others] = value;
    // Some write `[key, old, new]` for `[key, [old, new]]`.
    return { ...event, key, value: others.length === 1 ? others[0] : others };
  }
  // A failure may have the reason in the place of the value.
  if (type === 'fail' || type === 'info') return event;
  const message = 'with independent objects, each value is [key value], and this one is not';
  throw new HistoryError('syntax', message, { line });
}

function isKeyed(value: unknown): value is readonly unknown[] {
  return Array.isArray(value) && (value.length === 2 || value.length === 3);
}
