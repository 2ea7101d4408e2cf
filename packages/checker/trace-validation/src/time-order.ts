// Orders events by their timestamps, for a mapping with `orderBy`. The result is an ordinary interval order, so no
// engine needs to know about it.
import { compareTimes } from './times.js';
import type { Trace, TraceEvent } from './trace.js';

/** The events of one log in line order, each with `start` and `end`. */
export interface TimedLog {
  readonly events: readonly TraceEvent[];
  /** The process of the events that name none. */
  readonly file: string;
  /** Whether each line is a batch of records. Batches may come from different writers, in any order. */
  readonly isBatched?: boolean | undefined;
}

/** Consecutive events of one process at the same instant, which keep their line order. An interval is on its own. */
type Burst = [TraceEvent, ...TraceEvent[]];

/** A sequence of events that do not overlap in time. */
interface Lane {
  readonly name: string;
  length: number;
  last: TraceEvent;
}

/**
 * Sorts the events of logs by time, and sets their `process` and `seq`. An interval order treats each process as
 * sequential, so the concurrent events of a process `p` are spread over the lanes `p`, `p#2`, `p#3` and so on.
 * Each instance of a partitioned log has its own lanes.
 */
export function sortByTime(logs: readonly TimedLog[]): readonly TraceEvent[] {
  const bursts = logs
    .flatMap((log) =>
      burstsOf(log).map((burst) => ({ burst, process: burst[0].laneOf ?? burst[0].process ?? log.file })),
    )
    .toSorted((a, b) => compareTimes(a.burst[0], 'start', b.burst[0], 'start'));
  const lanesByProcess = new Map<string | undefined, Lane[]>();
  const names = new Set(bursts.map(({ burst, process }) => inInstance(burst[0], process)));
  const sorted: TraceEvent[] = [];
  for (const { burst, process } of bursts) {
    const [first] = burst;
    const lanes = lanesByProcess.getOrInsertComputed(inInstance(first, process), () => []);
    let lane = lanes.find(({ last }) => endsBefore(last, first));
    if (lane === undefined) {
      let name = process;
      for (let n = lanes.length + 1; lanes.length > 0 && names.has(inInstance(first, name)); n++)
        name = `${process}#${n}`;
      names.add(inInstance(first, name));
      lane = { name, length: 0, last: first };
      lanes.push(lane);
    }
    lane.last = first;
    for (const event of burst)
      sorted.push({ ...event, process: lane.name, laneOf: process, seq: lane.length++ });
  }
  return sorted;
}

/** Identifies a process or lane within the instance of an event, so that other instances cannot affect its order. */
function inInstance({ key }: TraceEvent, name: string | undefined): string | undefined {
  return key === undefined ? name : JSON.stringify([key, name]);
}

function burstsOf({ events, isBatched }: TimedLog): readonly Burst[] {
  const bursts: Burst[] = [];
  const latest = new Map<string | undefined, Burst>();
  // Log viewers export the newest line first.
  for (const event of isBatched !== true && isNewestFirst(events) ? events.toReversed() : events) {
    const { process, scope } = event;
    const writer = inInstance(event, scope === undefined ? process : `${scope}${process}`);
    const burst = latest.get(writer);
    const isSameWriter =
      isBatched !== true || event.process !== undefined || burst?.[0].place.line === event.place.line;
    if (burst !== undefined && isSameWriter && isSameInstant(burst[0], event)) burst.push(event);
    else {
      const next: Burst = [event];
      latest.set(writer, next);
      bursts.push(next);
    }
  }
  return bursts;
}

/** Whether time never advances from line to line. One step back is not enough evidence: it may be one late line. */
function isNewestFirst(events: readonly TraceEvent[]): boolean {
  let stepsBack = 0;
  for (let i = 1; i < events.length; i++) {
    const order = compareTimes(events[i - 1] as TraceEvent, 'start', events[i] as TraceEvent, 'start');
    if (order < 0) return false;
    stepsBack += order;
  }
  return stepsBack > 1;
}

function isSameInstant(a: TraceEvent, b: TraceEvent): boolean {
  return compareTimes(a, 'start', b, 'end') === 0 && compareTimes(a, 'end', b, 'start') === 0;
}

function endsBefore(a: TraceEvent, b: TraceEvent): boolean {
  return compareTimes(a, 'end', b, 'start') < 0;
}

/** Marks a trace that is sorted by time as totally ordered if no two events of a run are concurrent, which is faster to validate. */
export function narrowOrder(trace: Trace): Trace {
  const { header, events } = trace;
  if (header.byTime !== true) return trace;
  const latest = new Map<string | undefined, TraceEvent>();
  const isTotal = events.every((event) => {
    const previous = latest.get(event.key);
    latest.set(event.key, event);
    return previous === undefined || previous.process === event.process || endsBefore(previous, event);
  });
  return isTotal ? { ...trace, header: { ...header, order: 'total' } } : trace;
}

/**
 * Renumbers events whose `seq` counts the lines of their process, so that none follows an event that started after it
 * ended. A process whose timestamps agree with its line order keeps that order.
 */
export function renumberByTime(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const byProcess = new Map<string | undefined, TraceEvent[]>();
  for (const event of events)
    byProcess.getOrInsertComputed(inInstance(event, event.process), () => []).push(event);
  const seqs = new Map<TraceEvent, number | undefined>();
  for (const log of byProcess.values()) {
    // Each event takes effect at the point of its interval that is closest to the latest start so far.
    let latest = log[0] as TraceEvent;
    const points = log.map((event) => {
      if (compareTimes(latest, 'start', event, 'start') < 0) latest = event;
      return endsBefore(event, latest)
        ? ({ event, at: event, field: 'end' } as const)
        : ({ event, at: latest, field: 'start' } as const);
    });
    points.sort((a, b) => compareTimes(a.at, a.field, b.at, b.field));
    for (const [i, { event }] of points.entries()) seqs.set(event, log[i]?.seq);
  }
  return events.map((event) => ({ ...event, seq: seqs.get(event) }));
}
