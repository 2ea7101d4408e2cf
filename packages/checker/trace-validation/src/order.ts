import { didYouMean, once } from '@synod/state-space/core/internal';
import type { TraceOrder } from '@synod/state-space/internal';
import { formatError, InputError } from '@synod/tla';
import { eventAt, eventCount } from './events.js';
import { lineOrderWarnings } from './line-order.js';
import { assertSingleRun } from './partition/single-run.js';
import { describeValue, printable } from './read/field-errors.js';
import type { Cut } from './search/search.js';
import { hasClocks, type Lanes, Stamps } from './stamps.js';
import { comparableTimes, compareDecimals, timeText } from './times.js';
import type { EventList, Trace, TraceEvent } from './trace.js';

/** The partial order of a trace: its events by process, and their dependencies. */
export interface EventOrder {
  /** The sorted process names. A total order has a single unnamed process. */
  readonly processes: readonly string[];
  /** The events of each process, sorted by sequence number (`seq`). */
  readonly logs: readonly (readonly TraceEvent[])[];
  /** The number of events of each process. */
  readonly counts: readonly number[];
  /** Returns one event, materializing it if necessary. For a long trace this is cheaper than `logs`. */
  readonly event: (process: number, index: number) => TraceEvent | undefined;
  /**
   * Returns an event's causal predecessors, as a count per process. They include all earlier events of the same
   * process.
   */
  readonly needs: (process: number, index: number) => Cut;
}

/**
 * Computes the partial order of a trace's events.
 *
 * @throws InputError if clocks or times contradict each other, or a clock refers to an event that the trace lacks
 */
export function orderEvents(trace: Trace): EventOrder {
  assertSingleRun(trace.header, 'this engine');
  const { order } = trace.header;
  if (order === 'total') {
    return {
      processes: [''],
      // The events of a long trace are materialized on demand.
      get logs() {
        return [trace.events];
      },
      counts: [eventCount(trace)],
      event: (_, index) => eventAt(trace, index),
      needs: (_, index) => [index],
    };
  }
  return partialOrderOf(trace.header, trace.events, true);
}

/** For an engine that does not run the passes. Accepting any order that fits would be a false pass. */
export function refuseCausal(
  { order, place }: Pick<Trace['header'], 'order' | 'place'>,
  engine: string,
): void {
  if (order !== 'causal') return;
  const message = `order: ${engine} cannot check "causal". With "clock", the run conforms if any order of its events does.`;
  throw new InputError('trace-order', message, place);
}

/** The events that may directly follow a cut: each process's next event, if the cut has all its predecessors. */
export function nextEvents(order: EventOrder, cut: Cut): readonly { process: number; index: number }[] {
  return order.counts.flatMap((count, process) => {
    const index = cut[process] as number;
    if (index >= count) return [];
    const isReady = order.needs(process, index).every((needed, other) => needed <= (cut[other] as number));
    return isReady ? [{ process, index }] : [];
  });
}

/** A partial order, with what a search needs to know about its events without reading them. */
export interface PartialOrder extends EventOrder {
  /** By process, an estimate of when each event happened. It affects only speed. */
  readonly priorities: readonly (readonly number[])[];
  /** By process, where each event is in the list that was ordered. */
  readonly positions: Lanes;
  /** Numbers the events by their files and lines. */
  readonly lineRank: (
    process: number,
    index: number,
    rankOfFile: (file: string | undefined) => number,
  ) => number;
}

/** Sorts some events of each process by their positions. In any other order, an archive decodes each block many times. */
export function inStoredOrder(
  order: EventOrder,
  indices: readonly Iterable<number>[],
): readonly { readonly process: number; readonly index: number }[] {
  const { positions } = order as PartialOrder;
  const events = indices.flatMap((lane, process) => {
    // The events of a process keep their order.
    let position = 0;
    return [...lane]
      .toSorted((a, b) => a - b)
      .map((index) => {
        position = Math.max(position, positions[process]?.[index] as number);
        return { process, index, position };
      });
  });
  return events.toSorted((a, b) => a.position - b.position);
}

/** The number of events per process whose predecessors are cached. A search asks about events near each other. */
const maxCachedCuts = 512;

/**
 * Reads each event once, and keeps only its stamps.
 *
 * @param isWhole false for a stretch of a run, whose clocks also refer to events outside it
 */
export function partialOrderOf(
  header: Trace['header'],
  events: EventList,
  isWhole: boolean,
  onEvent?: (event: TraceEvent, position: number) => void,
): PartialOrder {
  // A call that blocks takes effect near its end. A whole run goes by starts, because its order decides what is doubted.
  const stamps = new Stamps(header.order, isWhole ? 'start' : 'end');
  for (let position = 0; position < events.length; position++) {
    const read = events.at(position) as TraceEvent;
    stamps.add(read);
    onEvent?.(read, position);
  }
  const { processes, lanes } = stamps.byProcess();
  // Events are compared by identity, but an archive decodes them anew.
  const decoded = new Map<number, TraceEvent>();
  const eventAtPosition = (position: number): TraceEvent =>
    decoded.getOrInsertComputed(position, () => events.at(position) as TraceEvent);
  const isClock = hasClocks(header.order);
  if (isClock && isWhole) assertNoMissingEvents(header, events, stamps, processes, lanes);
  const countBefore = isClock
    ? clockPredecessors(stamps, processes, lanes)
    : intervalPredecessors(stamps, lanes);
  if (!isClock)
    for (const [process, lane] of lanes.entries()) {
      const late = lane.find((position, index) => countBefore(position, process) > index + 1);
      if (late !== undefined) throw lateStartError(eventAtPosition(late));
    }
  const cached = lanes.map((): (Cut | undefined)[] => []);
  const logs = once(() => lanes.map((lane) => lane.map(eventAtPosition)));
  let ranks: Int32Array | undefined;
  const order: PartialOrder = {
    processes,
    get logs() {
      return logs();
    },
    counts: lanes.map(({ length }) => length),
    event(process, index) {
      const position = lanes[process]?.[index];
      return position === undefined ? undefined : eventAtPosition(position);
    },
    needs(process, index) {
      const slots = cached[process] as (Cut | undefined)[];
      const known = slots[index % maxCachedCuts];
      if (known?.[process] === index) return known;
      const position = lanes[process]?.[index] as number;
      return (slots[index % maxCachedCuts] = lanes.map((_, other) =>
        other === process ? index : countBefore(position, other),
      ));
    },
    positions: lanes,
    priorities: lanes.map((lane) => lane.map((position) => stamps.priority(position))),
    lineRank: (process, index, rankOfFile) =>
      (ranks ??= stamps.lineRanks(rankOfFile))[lanes[process]?.[index] as number] as number,
  };
  assertAcyclic(order);
  return order;
}

/** Rejects a clock that refers to a missing event, because no verdict would then cover the entire execution. */
function assertNoMissingEvents(
  header: Trace['header'],
  events: EventList,
  stamps: Stamps,
  processes: readonly string[],
  lanes: Lanes,
): void {
  const latest = new Map(
    processes.map((name, i) => [name, stamps.clocks.get(name)?.[lanes[i]?.at(-1) as number] ?? 0]),
  );
  for (const [name, { logged }] of header.loggedClocks ?? [])
    if (logged > (latest.get(name) ?? 0)) latest.set(name, logged);
  const offenders = Array.from(stamps.clocks, ([name, entries]) =>
    entries.findIndex((count) => count > (latest.get(name) ?? 0)),
  );
  for (const position of offenders.filter((found) => found >= 0).toSorted((a, b) => a - b))
    assertClockIsLogged(events.at(position) as TraceEvent, latest);
}

/** @param latest the last time that each process has logged */
export function assertClockIsLogged({ clock, place }: TraceEvent, latest: ReadonlyMap<string, number>): void {
  for (const [process, count] of clock ?? []) {
    const last = latest.get(process);
    if (count <= (last ?? 0)) continue;
    // Process names are often short and similar, so only a difference in case is a likely typo.
    const sameIgnoringCase = [...latest.keys()].filter(
      (name) => name.toLowerCase() === process.toLowerCase(),
    );
    const hint = didYouMean(
      process,
      sameIgnoringCase.map((name) => printable(name)),
    );
    const problem =
      last === undefined
        ? `but the trace has no events of that process${hint}. Correct the name, or pass the logs of all processes with --together`
        : `but its last event in the trace is ${last}. Its log is truncated, or one of its files is missing`;
    const message = `clock: this event depends on event ${count} of process ${describeValue(process)}, ${problem}.`;
    throw new InputError('missing-events', message, place);
  }
}

/**
 * Warnings about evidence against a trace's order: timestamps or clocks that contradict the line order, and ignored
 * lines whose clocks refer to lines that are missing.
 */
export function orderWarnings(trace: Trace): readonly string[] {
  const { order, observer, loggedClocks = [] } = trace.header;
  if (order === 'total' && observer === undefined) return lineOrderWarnings(trace);
  return [...loggedClocks].flatMap(([process, { logged, seen, place }]) => {
    if (seen <= logged) return [];
    const problem =
      logged === 0 ? 'the log has no lines of that process' : `its last line in the log has ${logged}`;
    const message = `clock: this line depends on event ${seen} of process ${describeValue(process)}, but ${problem}. Its log is truncated, or one of its files is missing.`;
    return formatError(new InputError('missing-events', message, place));
  });
}

/** Returns how many events of `process` precede the event at a position. */
type CountBefore = (position: number, process: number) => number;

/**
 * An event e of process p precedes f if `f.clock[p] >= e.clock[p]`. The entry for p increases with every event of p, so
 * these events form a prefix.
 */
function clockPredecessors({ clocks }: Stamps, processes: readonly string[], lanes: Lanes): CountBefore {
  const entries = processes.map((name) => clocks.get(name) ?? []);
  const own = lanes.map((lane, process) => lane.map((position) => entries[process]?.[position] ?? 0));
  return (position, process) =>
    partitionPoint(own[process] as readonly number[], entries[process]?.[position] ?? 0);
}

/**
 * An event e precedes f if e ended before f started. All earlier events of e's process then precede f too, because
 * `seq` orders them.
 */
function intervalPredecessors({ intervals }: Stamps, lanes: Lanes): CountBefore {
  const times = intervals.map(comparableTimes(intervals));
  // Suffix minima of the end times. Unlike the end times, they are sorted, so binary search works even if an event
  // ended after its successors.
  const ends = lanes.map((lane) => {
    const earliest = lane.map((position) => times[position]?.end as number);
    for (let i = earliest.length - 2; i >= 0; i--) {
      earliest[i] = Math.min(earliest[i] as number, earliest[i + 1] as number);
    }
    return earliest;
  });
  return (position, process) => {
    const start = times[position]?.start as number;
    return partitionPoint(ends[process] as readonly number[], start, (end, limit) => end < limit);
  };
}

function lateStartError(event: TraceEvent): InputError {
  const message = `start: this event, ${describeEvent(event)}, started after a later event of the same process had ended. Correct seq or the timestamps, or use "orderBy" in a mapping.`;
  return new InputError('trace-order', message, event.place);
}

/** Binary search for the index of the first number that fails `within`. All numbers that pass must come first. */
export function partitionPoint(
  numbers: ArrayLike<number>,
  limit: number,
  within?: (number: number, limit: number) => boolean,
): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const number = numbers[middle] as number;
    if (within === undefined ? number <= limit : within(number, limit)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Detects cycles with a topological sort: if any events cannot be sorted, the order has a cycle. */
function assertAcyclic({ counts, event, needs: predecessorsOf }: EventOrder): void {
  const cut = counts.map(() => 0);
  /** A process with an unsorted event that must precede the next event of `process`, or -1. */
  const blockerOf = (process: number): number =>
    predecessorsOf(process, cut[process] as number).findIndex(
      (count, other) => count > (cut[other] as number),
    );
  for (let moved = true; moved;) {
    moved = false;
    for (let process = 0; process < counts.length; process++) {
      while ((cut[process] as number) < (counts[process] as number) && blockerOf(process) === -1) {
        cut[process] = (cut[process] as number) + 1;
        moved = true;
      }
    }
  }
  const nextEventOf = (process: number): TraceEvent | undefined => event(process, cut[process] as number);
  let process = counts.findIndex((_, index) => nextEventOf(index) !== undefined);
  if (process === -1) return;
  // A blocked process may only be waiting for the cycle. Following the blockers leads onto it.
  for (const seen = new Set<number>(); !seen.has(process); process = blockerOf(process)) seen.add(process);
  throw cycleError(nextEventOf(process) as TraceEvent, nextEventOf(blockerOf(process)) as TraceEvent);
}

export function cycleError(first: TraceEvent, other: TraceEvent): InputError {
  const message = `this event and ${describeEvent(other)} each precede the other according to ${first.clock === undefined ? 'start, end and seq' : 'clock and seq'}. Correct these fields.`;
  return new InputError('trace-order', message, first.place);
}

function describeEvent({ process, seq }: TraceEvent): string {
  return `event ${seq} of ${process}`;
}

/**
 * Checks that an event has the fields that the trace's order requires.
 *
 * @throws InputError that names the missing or invalid field
 */
export function checkOrder(event: TraceEvent, order: TraceOrder): void {
  if (order === 'total') return;
  const hasOwnTime = event.process !== undefined && event.clock?.has(event.process) === true;
  if (hasClocks(order) && hasOwnTime && event.seq !== undefined) return;
  const fields = hasClocks(order) ? (['process', 'seq', 'clock'] as const) : intervalFields;
  const missing = fields.find((field) => event[field] === undefined);
  const fail = (message: string): never => {
    throw new InputError('trace-order', message, event.place);
  };
  if (missing !== undefined)
    fail(`${missing}: with "order": "${order}", every event needs ${formatList(fields)}.`);
  if (hasClocks(order))
    fail(`clock: missing the entry for ${describeValue(event.process)}, the process that logged the event.`);
  if (order !== 'interval' || (event.start as number) < (event.end as number)) return;
  const [start, end] = [timeText(event, 'start'), timeText(event, 'end')];
  if (compareDecimals(start, end) > 0) fail(`start: ${start} is after "end", which is ${end}.`);
}

const intervalFields = ['process', 'seq', 'start', 'end'] as const;

function formatList(fields: readonly string[]): string {
  return `${fields.slice(0, -1).join(', ')} and ${fields.at(-1)}`;
}
