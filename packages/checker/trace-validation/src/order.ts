import { didYouMean, getOrCreate } from '@synod/state-space/core/internal';
import type { TraceOrder } from '@synod/state-space/internal';
import { formatError, InputError } from '@synod/tla';
import { eventAt, eventCount } from './events.js';
import { lineOrderWarnings } from './line-order.js';
import { assertSingleRun } from './partition/single-run.js';
import { describeValue, printable } from './read/field-errors.js';
import type { Cut } from './search/search.js';
import { comparableTimes, compareDecimals, type Times, timeText } from './times.js';
import type { Trace, TraceEvent } from './trace.js';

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
  return partialOrderOf(trace, true);
}

/** @param isWhole false for a stretch of a run, whose clocks also refer to events outside it */
export function partialOrderOf(trace: Trace, isWhole: boolean): EventOrder {
  const { order } = trace.header;
  const byProcess = new Map<string, TraceEvent[]>();
  for (const event of trace.events) {
    getOrCreate(byProcess, event.process as string, () => []).push(event);
  }
  const processes = [...byProcess.keys()].toSorted();
  const logs = processes.map((process) =>
    (byProcess.get(process) as TraceEvent[]).toSorted((a, b) => (a.seq as number) - (b.seq as number)),
  );
  if (order === 'clock' && isWhole) assertNoMissingEvents(trace, processes, logs);
  const countBefore =
    order === 'clock'
      ? clockPredecessors(processes, logs)
      : intervalPredecessors(logs, comparableTimes(trace.events));
  if (order === 'interval')
    logs.forEach((log, process) => assertTimesFollowSeq(log, (event) => countBefore(event, process)));
  const cached: (Cut | undefined)[][] = logs.map(() => []);
  const predecessorsOf = (process: number, index: number): Cut => {
    const existing = cached[process]?.[index];
    if (existing !== undefined) return existing;
    const event = logs[process]?.[index] as TraceEvent;
    const cut = logs.map((_, other) => (other === process ? index : countBefore(event, other)));
    (cached[process] as Cut[])[index] = cut;
    return cut;
  };
  assertAcyclic({ logs, needs: predecessorsOf });
  return {
    processes,
    logs,
    counts: logs.map((log) => log.length),
    event: (process, index) => logs[process]?.[index],
    needs: predecessorsOf,
  };
}

/** Rejects a clock that refers to a missing event, because no verdict would then cover the entire execution. */
function assertNoMissingEvents(
  { header, events }: Trace,
  processes: readonly string[],
  logs: EventOrder['logs'],
): void {
  const latest = new Map(processes.map((name, i) => [name, logs[i]?.at(-1)?.clock?.get(name) ?? 0]));
  for (const [name, { logged }] of header.loggedClocks ?? [])
    if (logged > (latest.get(name) ?? 0)) latest.set(name, logged);
  for (const { clock = [], place } of events) {
    for (const [process, count] of clock) {
      const last = latest.get(process);
      if (count <= (last ?? 0)) continue;
      // Process names are often short and similar, so only a difference in case is a likely typo.
      const sameIgnoringCase = processes.filter((name) => name.toLowerCase() === process.toLowerCase());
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
}

/**
 * Warnings about evidence against a trace's order: timestamps or clocks that contradict the line order, and ignored
 * lines whose clocks refer to lines that are missing.
 */
export function orderWarnings(trace: Trace): readonly string[] {
  const { order, loggedClocks = [] } = trace.header;
  if (order === 'total') return lineOrderWarnings(trace);
  return [...loggedClocks].flatMap(([process, { logged, seen, place }]) => {
    if (seen <= logged) return [];
    const problem =
      logged === 0 ? 'the log has no lines of that process' : `its last line in the log has ${logged}`;
    const message = `clock: this line depends on event ${seen} of process ${describeValue(process)}, but ${problem}. Its log is truncated, or one of its files is missing.`;
    return formatError(new InputError('missing-events', message, place));
  });
}

/** Returns how many events of `process` precede `event`. */
type CountBefore = (event: TraceEvent, process: number) => number;

/**
 * An event e of process p precedes f if `f.clock[p] >= e.clock[p]`. The entry for p increases with every event of p, so
 * these events form a prefix.
 */
function clockPredecessors(processes: readonly string[], logs: EventOrder['logs']): CountBefore {
  const entries = logs.map((log, process) =>
    log.map(({ clock }) => clock?.get(processes[process] as string) ?? 0),
  );
  return ({ clock }, process) => {
    const entry = clock?.get(processes[process] as string) ?? 0;
    return partitionPoint(entries[process] as readonly number[], entry);
  };
}

/**
 * An event e precedes f if e ended before f started. All earlier events of e's process then precede f too, because
 * `seq` orders them.
 */
function intervalPredecessors(logs: EventOrder['logs'], times: (event: TraceEvent) => Times): CountBefore {
  // Suffix minima of the end times. Unlike the end times, they are sorted, so binary search works even if an event
  // ended after its successors.
  const ends = logs.map((log) => {
    const earliest = log.map((event) => times(event).end as number);
    for (let i = earliest.length - 2; i >= 0; i--) {
      earliest[i] = Math.min(earliest[i] as number, earliest[i + 1] as number);
    }
    return earliest;
  });
  return (event, process) => {
    const start = times(event).start as number;
    return partitionPoint(ends[process] as readonly number[], start, (end, limit) => end < limit);
  };
}

/** Rejects a process in which an event ended before an earlier one started. */
function assertTimesFollowSeq(log: readonly TraceEvent[], countBefore: (event: TraceEvent) => number): void {
  const index = log.findIndex((event, i) => countBefore(event) > i + 1);
  const event = log[index];
  if (event === undefined) return;
  const message = `start: this event, ${describeEvent(event)}, started after a later event of the same process had ended. Correct seq or the timestamps, or use "orderBy" in a mapping.`;
  throw new InputError('trace-order', message, event.place);
}

/** Binary search for the index of the first number that fails `within`. All numbers that pass must come first. */
export function partitionPoint(
  numbers: readonly number[],
  limit: number,
  within: (number: number, limit: number) => boolean = (number, max) => number <= max,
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

/** Detects cycles with a topological sort: if any events cannot be sorted, the order has a cycle. */
function assertAcyclic({ logs, needs: predecessorsOf }: Pick<EventOrder, 'logs' | 'needs'>): void {
  const cut = logs.map(() => 0);
  /** A process with an unsorted event that must precede the next event of `process`, or -1. */
  const blockerOf = (process: number): number =>
    predecessorsOf(process, cut[process] as number).findIndex(
      (count, other) => count > (cut[other] as number),
    );
  for (let moved = true; moved; ) {
    moved = false;
    for (let process = 0; process < logs.length; process++) {
      while (
        (cut[process] as number) < (logs[process] as readonly TraceEvent[]).length &&
        blockerOf(process) === -1
      ) {
        cut[process] = (cut[process] as number) + 1;
        moved = true;
      }
    }
  }
  const nextEventOf = (process: number): TraceEvent | undefined => logs[process]?.[cut[process] as number];
  let process = logs.findIndex((_, index) => nextEventOf(index) !== undefined);
  if (process === -1) return;
  // A blocked process may only be waiting for the cycle. Following the blockers leads onto it.
  for (const seen = new Set<number>(); !seen.has(process); process = blockerOf(process)) seen.add(process);
  const first = nextEventOf(process) as TraceEvent;
  const other = describeEvent(nextEventOf(blockerOf(process)) as TraceEvent);
  const message = `this event and ${other} each precede the other according to ${first.clock === undefined ? 'start, end and seq' : 'clock and seq'}. Correct these fields.`;
  throw new InputError('trace-order', message, first.place);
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
  const fields = order === 'clock' ? (['process', 'seq', 'clock'] as const) : intervalFields;
  const missing = fields.find((field) => event[field] === undefined);
  const fail = (message: string): never => {
    throw new InputError('trace-order', message, event.place);
  };
  if (missing !== undefined)
    fail(`${missing}: with "order": "${order}", every event needs ${formatList(fields)}.`);
  const { process = '', clock } = event;
  if (order === 'clock' && clock?.has(process) !== true) {
    fail(`clock: missing the entry for ${describeValue(process)}, the process that logged the event.`);
  }
  if (order !== 'interval') return;
  const [start, end] = [timeText(event, 'start'), timeText(event, 'end')];
  if (compareDecimals(start, end) > 0) fail(`start: ${start} is after "end", which is ${end}.`);
}

const intervalFields = ['process', 'seq', 'start', 'end'] as const;

function formatList(fields: readonly string[]): string {
  return `${fields.slice(0, -1).join(', ')} and ${fields.at(-1)}`;
}
