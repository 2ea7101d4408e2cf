import type { ExplainGuards } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { traceLines } from '../events.js';
import { nextEvents, partitionPoint } from '../order.js';
import type { MismatchReport, ShrunkReport } from '../report/report.js';
import { type RunValidation, type Validation, validateRun } from '../run/validate.js';
import { checkSearchOptions } from '../search/options.js';
import { type SearchOptions, timeoutError, withLimitLocation } from '../search/search.js';
import type { Trace, TraceEvent } from '../trace.js';
import { createEventReporter, eventReport } from './explain.js';
import { explainMismatch } from './mismatch.js';

/**
 * Finds a shortest subtrace that diverges in the same way: at the same event and for the same reason. (Almost any
 * single event diverges on its own, which would explain nothing.) For a partial order, with `repeatable` actions, or if
 * the exact search gives up, it uses delta debugging. The result is then only minimal (no single event can be removed),
 * and a timeout may leave it longer.
 *
 * @param validation the validation of a diverging trace
 */
export function shrinkTrace(
  validation: Validation,
  guards: ExplainGuards | undefined,
  options: SearchOptions = {},
): ShrunkReport {
  checkSearchOptions(options, 'shrinkTrace');
  const { trace, order, outcome, space } = validation;
  const first = outcome.first as TraceEvent;
  const exact =
    // Removing an event may change whether a later one counts as a duplicate (`repeatable`), which rules out the exact search.
    trace.header.order === 'total' && trace.header.repeatable === undefined
      ? withLimitLocation(
          first.place,
          () => outcome.matched,
          () => shortestSubsequence(validation, guards, options),
        )
      : undefined;
  const retained =
    exact?.map((index) => [order.event(0, index) as TraceEvent, index] as const) ??
    withIndices(trace, deltaDebug(validation, first, guards, options));
  const isWritable = trace.header.format === 'synod';
  const lines = isWritable
    ? traceLines(
        subtrace(
          trace,
          retained.map(([event]) => event),
        ),
      )
    : [];
  const events = retained.map(([event, index]) => eventReport(event, index, space));
  return { shortest: exact !== undefined, events, lines };
}

/** Pairs events with their indices in the trace, in trace order. */
function withIndices(
  trace: Trace,
  retained: readonly TraceEvent[],
): readonly (readonly [event: TraceEvent, index: number])[] {
  const selected = new Set(retained);
  return trace.events.flatMap((event, index) => (selected.has(event) ? [[event, index] as const] : []));
}

/**
 * Delta debugging (ddmin, Zeller and Hildebrandt 2002): removes ever smaller chunks while the same divergence remains.
 * On timeout it returns the result so far.
 *
 * @throws InputError `limit` if time runs out before anything was removed
 */
function deltaDebug(
  validation: RunValidation,
  first: TraceEvent,
  guards: ExplainGuards | undefined,
  options: SearchOptions,
): readonly TraceEvent[] {
  const { trace, outcome, order, space } = validation;
  const originalReason = reasonOf(validation, first, guards);
  const diverges = (events: readonly TraceEvent[]): boolean => {
    const chosen = new Set([...events, first]);
    const smaller = subtrace(
      trace,
      trace.events.filter((event) => chosen.has(event)),
    );
    try {
      const attempt = validateRun({ trace: smaller, space, from: validation.from }, options);
      const unmatched = attempt.outcome.first;
      return unmatched?.place === first.place && reasonOf(attempt, unmatched, guards) === originalReason;
    } catch (error) {
      // The remaining events may be inconsistent, or take too long to validate.
      if (error instanceof InputError) return false;
      throw error;
    }
  };
  const matchedCut = outcome.maximal.find(({ cut }) =>
    nextEvents(order, cut).some(({ process, index }) => order.logs[process]?.[index] === first),
  )?.cut;
  const prefix = new Set(
    order.logs.flatMap((processEvents, process) => processEvents.slice(0, matchedCut?.[process])),
  );
  let retained = trace.events.filter((event) => prefix.has(event) && event !== first);
  const originalCount = retained.length;
  for (let size = Math.ceil(retained.length / 2); size >= 1;) {
    let removed = false;
    for (let start = retained.length - size; start > -size; start -= size) {
      if (options.expired?.() === true) {
        if (retained.length === originalCount) throw timeoutError(outcome.matched, first.place);
        return [...retained, first];
      }
      const candidate = [...retained.slice(0, Math.max(0, start)), ...retained.slice(start + size)];
      if (!diverges(candidate)) continue;
      retained = candidate;
      removed = true;
    }
    if (size > 1) size = Math.ceil(size / 2);
    else if (!removed) break;
  }
  return [...retained, first];
}

/** Why an event does not match, at the first maximal matched cut where it is one of the next events. */
function reasonOf(validation: Validation, event: TraceEvent, guards: ExplainGuards | undefined): string {
  const { order, outcome, search, space } = validation;
  const report = createEventReporter(validation);
  for (const { cut, states } of outcome.maximal) {
    for (const { process, index } of nextEvents(order, cut)) {
      if (order.event(process, index) !== event) continue;
      const kind = search.binder.kinds[search.kinds[process]?.[index] as number];
      if (kind === undefined) continue;
      const reachable = search.matcher.closures(states, [kind]);
      return reasonKey(explainMismatch(space, reachable, kind, report(process, index), guards));
    }
  }
  return '';
}

/** The trace restricted to some of its events, with `seq` renumbered. Events keep their source locations. */
function subtrace({ header, warnings }: Trace, events: readonly TraceEvent[]): Trace {
  const counts = new Map<string, number>();
  const bySeq = events.toSorted((a, b) => (a.seq ?? 0) - (b.seq ?? 0));
  const latest = new Map(bySeq.map(({ process = '', clock }) => [process, clock?.get(process) ?? 0]));
  // A clock must not refer to an event that was removed from the end of a process. Capping it preserves the order.
  const capped = (clock: ReadonlyMap<string, number>): ReadonlyMap<string, number> =>
    new Map(Array.from(clock, ([name, count]) => [name, Math.min(count, latest.get(name) ?? 0)]));
  const changed = new Map<TraceEvent, TraceEvent>();
  for (const event of bySeq) {
    if (event.process === undefined || event.seq === undefined) continue;
    const seq = counts.get(event.process) ?? 0;
    counts.set(event.process, seq + 1);
    changed.set(event, { ...event, seq, clock: event.clock && capped(event.clock) });
  }
  return { header, warnings, events: events.map((event) => changed.get(event) ?? event) };
}

/** The exact search gives up after this many subsequences. */
const maxSubsequences = 200_000;

/** A subsequence of the events, and the states that it can lead to. */
interface Subsequence {
  readonly states: readonly number[];
  /** The index after the last event taken; 0 if none was taken. */
  readonly next: number;
  readonly parent: Subsequence | undefined;
}

/**
 * Finds the shortest subsequence of a totally ordered trace after which the first unmatched event fails for the same
 * reason, by breadth-first search over sets of possible states. Of equivalent events (same `EventKind`), only the next
 * is tried, because a later one leads to the same states and leaves fewer events to choose from.
 *
 * @returns the event indices, ending with the unmatched event; undefined if there are too many subsequences
 */
function shortestSubsequence(
  validation: Validation,
  guards: ExplainGuards | undefined,
  options: SearchOptions,
): readonly number[] | undefined {
  const { order, outcome, search, space } = validation;
  const [kinds = []] = search.kinds;
  const [cut] = outcome.maximal;
  const failing = outcome.matched;
  const first = order.event(0, failing) as TraceEvent;
  const report = createEventReporter(validation)(0, failing);
  const kind = search.binder.kinds[kinds[failing] as number] as (typeof search.binder.kinds)[number];
  const reason = (states: readonly number[]): string => {
    const reachable = search.matcher.closures(states, [kind]);
    return reasonKey(explainMismatch(space, reachable, kind, report, guards));
  };
  const originalReason = reason(cut?.states ?? []);
  const fails = (states: readonly number[]): boolean =>
    states.every((state) => search.matcher.after(kinds[failing] as number, state).length === 0) &&
    reason(states) === originalReason;

  const nextOfEach = nextOfKinds(kinds, failing);
  const earliest = new Map<string, number>();
  let examined = 0;
  let frontier: Subsequence[] = [{ states: search.starts, next: 0, parent: undefined }];
  if (fails(search.starts)) return [failing];
  while (frontier.length > 0) {
    const longer: Subsequence[] = [];
    for (const subsequence of frontier) {
      if (options.expired?.() === true) throw timeoutError(failing, first.place);
      for (const i of nextOfEach(subsequence.next)) {
        if (++examined > maxSubsequences) return undefined;
        const states = successors(search.matcher, kinds[i] as number, subsequence.states);
        if (states.length === 0) continue;
        const statesKey = states.join(' ');
        const earliestIndex = earliest.get(statesKey);
        if (earliestIndex !== undefined && earliestIndex <= i) continue;
        const extended = { states, next: i + 1, parent: subsequence };
        if (earliestIndex === undefined && fails(states)) return [...eventsOf(extended), failing];
        earliest.set(statesKey, i);
        longer.push(extended);
      }
    }
    frontier = longer;
  }
  return undefined;
}

function successors(
  matcher: Validation['search']['matcher'],
  kind: number,
  states: readonly number[],
): readonly number[] {
  const reached = new Set<number>();
  for (const state of states) for (const next of matcher.after(kind, state)) reached.add(next);
  return [...reached].toSorted((a, b) => a - b);
}

function eventsOf(subsequence: Subsequence): readonly number[] {
  const events: number[] = [];
  for (let current = subsequence; current.parent !== undefined; current = current.parent)
    events.push(current.next - 1);
  return events.toReversed();
}

/** Returns a lookup of the next event of each kind at or after an index, in trace order. */
function nextOfKinds(kinds: ArrayLike<number>, end: number): (from: number) => readonly number[] {
  const byKind = new Map<number, number[]>();
  for (let i = 0; i < end; i++) {
    byKind.getOrInsertComputed(kinds[i] as number, () => []).push(i);
  }
  return (from) => {
    const next: number[] = [];
    for (const indexes of byKind.values()) {
      const index = indexes[partitionPoint(indexes, from, (a, start) => a < start)];
      if (index !== undefined) next.push(index);
    }
    return next.toSorted((a, b) => a - b);
  };
}

/** Serializes the kind and cause of a mismatch, so that mismatches with the same reason have equal keys. */
function reasonKey({ kind, conjuncts, nearest }: MismatchReport): string {
  const causes = conjuncts.map(({ file, line, text }) => `${file}:${line}: ${text}`).toSorted();
  const paths = nearest?.differences.map(({ path }) => path).toSorted();
  return JSON.stringify([kind, causes, paths]);
}
