import { InputError } from '@synod/tla';
import { didYouMean } from '../nearest.js';
import { madeOnce } from '../once.js';
import { printable, shown } from './read/event-object.js';
import { longText } from './read/scan-json.js';
import type { Cut } from './search-options.js';
import { type ExactTimes, type Trace, type TraceEvent, type TraceOrder } from './trace.js';
import { eventAt, eventCount } from './trace-events.js';

/** The events of a trace by who logged them, and which must come before which. */
export interface EventOrder {
  /** The processes, sorted; a single one without a name if the order is total. */
  readonly processes: readonly string[];
  /** The log of each process, by `seq`. */
  readonly logs: readonly (readonly TraceEvent[])[];
  /** How many events each process has. */
  readonly counts: readonly number[];
  /** An event, made if need be: of a long trace this costs less than to go through `logs`. */
  readonly event: (process: number, index: number) => TraceEvent | undefined;
  /** For an event, how many events of each process come before it. Of its own process: all earlier ones. */
  readonly needs: (process: number, index: number) => Cut;
}

/**
 * Orders the events of a trace.
 *
 * @throws InputError if clocks or times contradict each other, or a clock refers to an event that the trace lacks
 */
export function orderEvents(trace: Trace): EventOrder {
  const { order } = trace.header;
  if (order === 'total') {
    return {
      processes: [''],
      // Of a long trace, events are made when somebody asks for one.
      get logs() {
        return [trace.events];
      },
      counts: [eventCount(trace)],
      event: (_, index) => eventAt(trace, index),
      needs: (_, index) => [index],
    };
  }
  const byProcess = new Map<string, TraceEvent[]>();
  for (const event of trace.events) {
    madeOnce(byProcess, event.process as string, () => []).push(event);
  }
  const processes = [...byProcess.keys()].toSorted();
  const logs = processes.map((process) =>
    (byProcess.get(process) as TraceEvent[]).toSorted(
      (one, other) => (one.seq as number) - (other.seq as number),
    ),
  );
  if (order === 'clock') refuseMissingEvents(trace.events, processes, logs);
  const before =
    order === 'clock' ? clockNeeds(processes, logs) : intervalNeeds(logs, comparableTimes(trace.events));
  if (order === 'interval')
    logs.forEach((log, process) => refuseBackwards(log, (event) => before(event, process)));
  const known: (Cut | undefined)[][] = logs.map(() => []);
  const needs = (process: number, index: number): Cut => {
    const found = known[process]?.[index];
    if (found !== undefined) return found;
    const event = logs[process]?.[index] as TraceEvent;
    const cut = logs.map((_, other) => (other === process ? index : before(event, other)));
    (known[process] as Cut[])[index] = cut;
    return cut;
  };
  refuseCycles({ logs, needs });
  return {
    processes,
    logs,
    counts: logs.map((log) => log.length),
    event: (process, index) => logs[process]?.[index],
    needs,
  };
}

/** Without the events that a clock refers to, neither verdict would be about the whole execution. */
function refuseMissingEvents(
  events: readonly TraceEvent[],
  processes: readonly string[],
  logs: EventOrder['logs'],
): void {
  const latest = new Map(processes.map((name, i) => [name, logs[i]?.at(-1)?.clock?.get(name) ?? 0]));
  for (const { clock = [], place } of events) {
    for (const [process, count] of clock) {
      const last = latest.get(process);
      if (count <= (last ?? 0)) continue;
      // Process names are often short, and then all look alike: only another capitalization is a likely typo.
      const respelled = processes.filter((name) => name.toLowerCase() === process.toLowerCase());
      const hint = didYouMean(
        process,
        respelled.map((name) => printable(name)),
      );
      const problem =
        last === undefined
          ? `but the trace has no events of that process${hint}. Correct the name, or pass the logs of all processes with --together`
          : `but its last event in the trace is ${last}. Its log is truncated, or one of its files is missing`;
      const message = `clock: this event depends on event ${count} of process ${shown(process)}, ${problem}.`;
      throw new InputError('missing-events', message, place);
    }
  }
}

/** How many events of a process come before an event of another one. */
type Before = (event: TraceEvent, process: number) => number;

/** An event knows of those whose own entry its clock has reached; own entries rise, so they are a prefix. */
function clockNeeds(processes: readonly string[], logs: EventOrder['logs']): Before {
  const entries = logs.map((log, process) =>
    log.map(({ clock }) => clock?.get(processes[process] as string) ?? 0),
  );
  return ({ clock }, process) => {
    const known = clock?.get(processes[process] as string) ?? 0;
    return firstBeyond(entries[process] as readonly number[], known);
  };
}

/** Everything up to the last event that ended before this one started: within a process, `seq` orders. */
function intervalNeeds(logs: EventOrder['logs'], times: (event: TraceEvent) => Times): Before {
  // From its end backwards, the earliest end: sorted, and an event that ended late hides none that came after it.
  const ends = logs.map((log) => {
    const earliest = log.map((event) => times(event).end as number);
    for (let i = earliest.length - 2; i >= 0; i--) {
      earliest[i] = Math.min(earliest[i] as number, earliest[i + 1] as number);
    }
    return earliest;
  });
  return (event, process) => {
    const start = times(event).start as number;
    return firstBeyond(ends[process] as readonly number[], start, (end, limit) => end < limit);
  };
}

/** Refuses a log in which an event has ended before an earlier one began. */
function refuseBackwards(log: readonly TraceEvent[], before: (event: TraceEvent) => number): void {
  const index = log.findIndex((event, i) => before(event) > i + 1);
  const event = log[index];
  if (event === undefined) return;
  const message = `start: this event, ${placeText(event)}, began after a later event of its process had ended: correct seq or the times.`;
  throw new InputError('trace-order', message, event.place);
}

/** The index of the first number that is not within a limit; all before it are. */
export function firstBeyond(
  numbers: readonly number[],
  limit: number,
  within: (number: number, limit: number) => boolean = (number, most) => number <= most,
): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (within(numbers[middle] as number, limit)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Takes every event once, each after those that come before it; what is then left waits for itself. */
function refuseCycles({ logs, needs }: Pick<EventOrder, 'logs' | 'needs'>): void {
  const cut = logs.map(() => 0);
  const waits = (process: number): boolean =>
    needs(process, cut[process] as number).some((count, other) => count > (cut[other] as number));
  for (let moved = true; moved; ) {
    moved = false;
    for (let process = 0; process < logs.length; process++) {
      while ((cut[process] as number) < (logs[process] as readonly TraceEvent[]).length && !waits(process)) {
        cut[process] = (cut[process] as number) + 1;
        moved = true;
      }
    }
  }
  const stuck = logs.flatMap((log, process) => log.slice(cut[process], (cut[process] as number) + 1));
  const [first, second] = stuck;
  if (first === undefined) return;
  const other = second === undefined ? 'a later event of the same process' : placeText(second);
  const message = `this event and ${other} each come before the other, by what ${first.clock === undefined ? 'start, end and seq' : 'clock and seq'} say: correct them.`;
  throw new InputError('trace-order', message, first.place);
}

function placeText({ process, seq }: TraceEvent): string {
  return `event ${seq} of ${process}`;
}

/**
 * An event's line as its schema has it, with times as numbers, and the digits of these if they are too long for numbers:
 * nanoseconds since 1970 have 19.
 */
export function splitTimes(json: unknown): { readonly line: unknown; readonly exact?: ExactTimes } {
  if (typeof json !== 'object' || json === null) return { line: json };
  const { start, end } = json as { readonly start?: unknown; readonly end?: unknown };
  if (start === undefined || end === undefined) return { line: json };
  const [first, last] = [longText(start), longText(end)];
  if (first === undefined && last === undefined) return { line: json };
  const line = {
    ...json,
    start: first === undefined ? start : Number(first),
    end: last === undefined ? end : Number(last),
  };
  return { line, exact: { start: first ?? textOf(start), end: last ?? textOf(end) } };
}

/** The schema refuses all that is not a number. */
function textOf(time: unknown): string {
  return typeof time === 'number' ? String(time) : '0';
}

/** Times to be compared: numbers whose order is that of the times. */
export type Times = Pick<TraceEvent, 'start' | 'end'>;

/** For each event, times that can be compared. Where some are too long for numbers, they are the ranks of all. */
function comparableTimes(events: readonly TraceEvent[]): (event: TraceEvent) => Times {
  if (events.every(({ exact }) => exact === undefined)) return (event) => event;
  const texts = events.flatMap((event) => [timeText(event, 'start'), timeText(event, 'end')]);
  const ranks = new Map<string, number>();
  let last: string | undefined;
  for (const text of [...new Set(texts)].toSorted(compareDecimals)) {
    const isSame = last !== undefined && compareDecimals(last, text) === 0;
    ranks.set(text, isSame ? (ranks.get(last as string) as number) : ranks.size);
    last = text;
  }
  return (event) => ({ start: ranks.get(timeText(event, 'start')), end: ranks.get(timeText(event, 'end')) });
}

/** A time as it was written. */
function timeText(event: Pick<TraceEvent, 'start' | 'end' | 'exact'>, field: keyof ExactTimes): string {
  return event.exact?.[field] ?? String(event[field]);
}

/** Orders numbers that are written in digits; by their digits only where as numbers they are the same. */
function compareDecimals(one: string, other: string): number {
  const [a, b] = [Number(one), Number(other)];
  if (a !== b) return a < b ? -1 : 1;
  if (one === other) return 0;
  const [first, second] = [digitsOf(one), digitsOf(other)];
  const scale = Math.max(first.scale, second.scale);
  const difference =
    first.digits * 10n ** BigInt(scale - first.scale) - second.digits * 10n ** BigInt(scale - second.scale);
  return difference < 0n ? -1 : difference > 0n ? 1 : 0;
}

/** A number as a whole one and how many of its digits stand behind the point. */
function digitsOf(text: string): { readonly digits: bigint; readonly scale: number } {
  const [, whole = '0', fraction = '', exponent = '0'] =
    /^(-?\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/.exec(text) ?? [];
  const scale = fraction.length - Number(exponent);
  const digits = BigInt(whole + fraction);
  return scale < 0 ? { digits: digits * 10n ** BigInt(-scale), scale: 0 } : { digits, scale };
}

/**
 * Checks that an event has what the order of its trace needs.
 *
 * @throws InputError that names what is missing or wrong
 */
export function checkOrder(event: TraceEvent, order: TraceOrder): void {
  if (order === 'total') return;
  const fields = order === 'clock' ? (['process', 'seq', 'clock'] as const) : intervalFields;
  const missing = fields.find((field) => event[field] === undefined);
  const fail = (message: string): never => {
    throw new InputError('trace-order', message, event.place);
  };
  if (missing !== undefined) fail(`${missing}: with "order": "${order}", every event needs ${list(fields)}.`);
  const { process = '', clock } = event;
  if (order === 'clock' && clock?.has(process) !== true) {
    fail(`clock: it lacks the entry of the process that logged the event, ${shown(process)}.`);
  }
  if (order !== 'interval') return;
  const [start, end] = [timeText(event, 'start'), timeText(event, 'end')];
  if (compareDecimals(start, end) > 0) fail(`start: ${start} is after "end", which is ${end}.`);
}

const intervalFields = ['process', 'seq', 'start', 'end'] as const;

function list(fields: readonly string[]): string {
  return `${fields.slice(0, -1).join(', ')} and ${fields.at(-1)}`;
}
