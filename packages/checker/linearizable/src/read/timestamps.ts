import type { ParsedEvent } from './events.js';

/**
 * Orders the clients' events by their timestamps.
 *
 * @returns nothing if there are no timestamps, or the lines are in their order; `unusable` is the first event whose
 * timestamp is missing, unreadable, or earlier than the previous one of its process
 */
export function orderByTime(events: readonly ParsedEvent[]): {
  readonly sorted?: readonly ParsedEvent[];
  readonly unusable?: ParsedEvent;
} {
  if (events.every(({ fields }) => (fields['time'] ?? null) === null)) return {};
  const timed: TimedEvent[] = [];
  const lastOf = new Map<ParsedEvent['process'], TimedEvent>();
  let isSorted = true;
  for (const event of events) {
    const last = lastOf.get(event.process);
    // A harness may close the open operations at the end of a test, without a time.
    const time = parseTime(event.fields['time']) ?? (event.type === 'info' ? timed.at(-1)?.time : undefined);
    if (time === undefined || time < (last?.time ?? time)) return { unusable: event };
    if (time < (timed.at(-1)?.time ?? time)) isSorted = false;
    const firstRank = event.type === 'invoke' ? 0 : 1;
    const entry = { event, time, rank: last === undefined || last.time < time ? firstRank : last.rank + 1 };
    timed.push(entry);
    lastOf.set(event.process, entry);
  }
  return isSorted ? {} : { sorted: timed.sort(compare).map(({ event }) => event) };
}

/** The times of the first and the last of events that are in the order of their timestamps. */
export function timeRangeOf(
  events: readonly ParsedEvent[],
): { readonly start: number; readonly end: number } | undefined {
  const start = timeOf(events[0]);
  if (start === undefined) return undefined;
  return {
    start: Number(start),
    end: Number(timeOf(events.findLast((event) => timeOf(event) !== undefined))),
  };
}

interface TimedEvent {
  readonly event: ParsedEvent;
  readonly time: number | bigint;
  /** Among equal times, invocations come first, so that the operations overlap. A process keeps its own order. */
  readonly rank: number;
}

function compare(a: TimedEvent, b: TimedEvent): number {
  if (a.time < b.time) return -1;
  return a.time > b.time ? 1 : a.rank - b.rank;
}

const dateTime = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)?$/;

/** Nanoseconds since 1970 do not fit in a number, so strings are read as bigints. */
function parseTime(time: unknown): number | bigint | undefined {
  if (typeof time === 'number') return Number.isFinite(time) ? time : undefined;
  if (typeof time !== 'string') return undefined;
  if (/^-?\d{1,30}$/.test(time)) return BigInt(time);
  const [match, date, clock, fraction = '', zone = 'Z'] = dateTime.exec(time) ?? [];
  const milliseconds = match === undefined ? Number.NaN : Date.parse(`${date}T${clock}${zone}`);
  if (Number.isNaN(milliseconds)) return undefined;
  return BigInt(milliseconds) * 1_000_000n + BigInt(fraction.padEnd(9, '0'));
}

function timeOf(event: ParsedEvent | undefined): number | bigint | undefined {
  return parseTime(event?.fields['time']);
}
