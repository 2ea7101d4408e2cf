import type { ParsedEvent } from './events.js';

/**
 * Orders the clients' events by their timestamps.
 *
 * @returns nothing if there are no timestamps, or the lines are in their order; `unusable` is the first event whose
 * timestamp is missing, unreadable, or earlier than the previous one of its process
 * @param trustsLines false for the lines of several files, whose order says nothing even among equal timestamps
 */
export function orderByTime(
  events: readonly ParsedEvent[],
  trustsLines: boolean = true,
): {
  readonly sorted?: readonly ParsedEvent[];
  readonly unusable?: ParsedEvent;
} {
  if (events.every(({ fields }) => (fields['time'] ?? null) === null)) return {};
  const timed: TimedEvent[] = [];
  const lastOf = new Map<ParsedEvent['process'], TimedEvent>();
  let isSorted = trustsLines;
  for (const event of events) {
    const last = lastOf.get(event.process);
    // A harness may close the open operations at the end of a test, without a time.
    const time = parseTime(event.fields['time']) ?? (event.type === 'info' ? timed.at(-1)?.time : undefined);
    if (time === undefined || time < (last?.time ?? time)) return { unusable: event };
    if (time < (timed.at(-1)?.time ?? time)) isSorted = false;
    const rank = last === undefined || last.time < time ? 0 : last.rank + 1;
    if (last !== undefined && rank > 0) last.isLast = false;
    const entry = { event, time, rank, isLast: true };
    timed.push(entry);
    lastOf.set(event.process, entry);
  }
  return isSorted ? {} : { sorted: timed.sort(compare).map(({ event }) => event) };
}

/** Sorted events, changed so that all operations with equal timestamps overlap. Each needs a process of its own for that. */
export function withoutTieOrder(sorted: readonly ParsedEvent[]): readonly ParsedEvent[] {
  const calls = new Map<ParsedEvent['process'], number>();
  const renamed = sorted.map((event, index) => {
    if (event.type === 'invoke') calls.set(event.process, index);
    return { ...event, process: calls.get(event.process) ?? -1 };
  });
  return orderByTime(renamed, false).sorted ?? renamed;
}

/** The earliest and the latest of the readable timestamps. */
export function timeRangeOf(
  events: readonly ParsedEvent[],
): { readonly start: number; readonly end: number } | undefined {
  const times = events.map(({ fields }) => Number(parseTime(fields['time']))).filter(Number.isFinite);
  if (times.length === 0) return undefined;
  return { start: times.reduce((a, b) => Math.min(a, b)), end: times.reduce((a, b) => Math.max(a, b)) };
}

interface TimedEvent {
  readonly event: ParsedEvent;
  readonly time: number | bigint;
  /** Its position among the events of its process that have this time, and whether it is their last. */
  readonly rank: number;
  isLast: boolean;
}

/** Among equal times, operations begin early and end late, so that they overlap. A process keeps its own order. */
function compare(a: TimedEvent, b: TimedEvent): number {
  if (a.time < b.time) return -1;
  return a.time > b.time ? 1 : phaseOf(a) - phaseOf(b) || a.rank - b.rank;
}

function phaseOf({ event, rank, isLast }: TimedEvent): number {
  if (event.type === 'invoke') return rank === 0 ? 0 : 1;
  return isLast ? 2 : 1;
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
