import { InputError } from '@synod/tla';
import { madeOnce } from '../../once.js';
import { firstBeyond } from '../order.js';
import { limitedAt, outOfTime, type SearchOptions } from '../search-options.js';
import { type Trace, type TraceEvent } from '../trace.js';
import { traceLines } from '../trace-events.js';
import type { ShrunkReport } from '../trace-report.js';
import { nextEvents, type Validation, validateTrace } from '../validate-trace.js';
import { reasonText } from './beyond-model.js';
import { eventReport, eventReporter } from './explain-trace.js';
import { type ExplainGuards, mismatch } from './mismatch.js';

/**
 * A shortest sub-trace that diverges in the same way: at the same event, for the same reason. (To diverge at all, a
 * trace of one event would mostly do, and say nothing.) In a partial order: one of which no event can be left out.
 *
 * @param validation one that diverges
 */
export function shrinkTrace(
  validation: Validation,
  guards: ExplainGuards | undefined,
  options: SearchOptions = {},
): ShrunkReport {
  const { trace, order, outcome, space } = validation;
  const first = outcome.first as TraceEvent;
  const exact =
    trace.header.order === 'total'
      ? limitedAt(
          first.place,
          () => outcome.matched,
          () => shortestTotal(validation, guards, options),
        )
      : undefined;
  const kept =
    exact?.map((index) => [order.event(0, index) as TraceEvent, index] as const) ??
    numbered(trace, leaveOut(validation, first, guards, options));
  const isWritable = trace.header.format === 'synod';
  const lines = isWritable
    ? traceLines(
        renumbered(
          trace,
          kept.map(([event]) => event),
        ),
      )
    : [];
  const events = kept.map(([event, index]) => eventReport(event, index, space));
  return { shortest: exact !== undefined, events, lines };
}

/** Events with their places among all, in that order. */
function numbered(
  trace: Trace,
  kept: readonly TraceEvent[],
): readonly (readonly [event: TraceEvent, index: number])[] {
  const wanted = new Set(kept);
  return trace.events.flatMap((event, index) => (wanted.has(event) ? [[event, index] as const] : []));
}

/**
 * Leaves out ever smaller pieces, as long as the same divergence remains (Zeller and Hildebrandt 2002, ddmin). When the
 * time is over, what is left by then remains.
 *
 * @throws InputError with the code `limit` if nothing could be left out by then
 */
function leaveOut(
  validation: Validation,
  first: TraceEvent,
  guards: ExplainGuards | undefined,
  options: SearchOptions,
): readonly TraceEvent[] {
  const { trace, outcome, order, space } = validation;
  const wanted = reasonOf(validation, first, guards);
  const diverges = (events: readonly TraceEvent[]): boolean => {
    const chosen = new Set([...events, first]);
    const smaller = renumbered(
      trace,
      trace.events.filter((event) => chosen.has(event)),
    );
    try {
      const tried = validateTrace(smaller, space, options);
      const found = tried.outcome.first;
      return found?.place === first.place && reasonOf(tried, found, guards) === wanted;
    } catch (error) {
      // Without some events, what is left may contradict itself, or take too long.
      if (error instanceof InputError) return false;
      throw error;
    }
  };
  const within = outcome.maximal.find(({ cut }) =>
    nextEvents(order, cut).some(({ process, index }) => order.logs[process]?.[index] === first),
  )?.cut;
  const prefix = new Set(order.logs.flatMap((log, process) => log.slice(0, within?.[process])));
  let kept = trace.events.filter((event) => prefix.has(event) && event !== first);
  const all = kept.length;
  for (let size = Math.ceil(kept.length / 2); size >= 1; ) {
    let removed = false;
    for (let start = kept.length - size; start > -size; start -= size) {
      if (options.expired?.() === true) {
        if (kept.length === all) throw outOfTime(outcome.matched, first.place);
        return [...kept, first];
      }
      const without = [...kept.slice(0, Math.max(0, start)), ...kept.slice(start + size)];
      if (!diverges(without)) continue;
      kept = without;
      removed = true;
    }
    if (size > 1) size = Math.ceil(size / 2);
    else if (!removed) break;
  }
  return [...kept, first];
}

/** Why an event does not match after the largest prefixes that it is next to. */
function reasonOf(validation: Validation, event: TraceEvent, guards: ExplainGuards | undefined): string {
  const { order, outcome, search, space } = validation;
  const report = eventReporter(validation);
  for (const { cut, states } of outcome.maximal) {
    for (const { process, index } of nextEvents(order, cut)) {
      if (order.event(process, index) !== event) continue;
      const reachable = search.matcher.closures(states);
      const kind = search.binder.kinds[search.kinds[process]?.[index] as number];
      if (kind !== undefined)
        return reasonText(mismatch(space, reachable, kind, report(process, index), guards));
    }
  }
  return '';
}

/** The trace with some of its events only, in their order, `seq` counted anew. Events keep their places. */
function renumbered({ header, warnings }: Trace, events: readonly TraceEvent[]): Trace {
  const counts = new Map<string, number>();
  const bySeq = events.toSorted((one, other) => (one.seq ?? 0) - (other.seq ?? 0));
  const latest = new Map(bySeq.map(({ process = '', clock }) => [process, clock?.get(process) ?? 0]));
  // A clock must not refer to an event that was removed from the end of a log. Capping it preserves the order.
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

/** How many choices of events are looked at before it is given up. */
const mostChoices = 200_000;

/** Some events taken in their order, and the states possible after them. */
interface Choice {
  readonly states: readonly number[];
  /** The index of the event after the last one taken: 0 if none is. */
  readonly next: number;
  readonly before: Choice | undefined;
}

/**
 * The fewest events of a total order after which the first unmatched one fails for the same reason: breadth first over
 * the sets of states that choices of events lead to. Of events that say the same, only the next one is looked at: a
 * later one leads to the same states, and leaves fewer events.
 *
 * @returns the indexes of the events, that of the unmatched one last; undefined if there are too many choices
 */
function shortestTotal(
  validation: Validation,
  guards: ExplainGuards | undefined,
  options: SearchOptions,
): readonly number[] | undefined {
  const { order, outcome, search, space } = validation;
  const [kinds = []] = search.kinds;
  const [cut] = outcome.maximal;
  const bad = outcome.matched;
  const first = order.event(0, bad) as TraceEvent;
  const report = eventReporter(validation)(0, bad);
  const kind = search.binder.kinds[kinds[bad] as number] as (typeof search.binder.kinds)[number];
  const reason = (states: readonly number[]): string => {
    const reachable = search.matcher.closures(states);
    return reasonText(mismatch(space, reachable, kind, report, guards));
  };
  const wanted = reason(cut?.states ?? []);
  const fails = (states: readonly number[]): boolean =>
    states.every((state) => search.matcher.after(kinds[bad] as number, state).length === 0) &&
    reason(states) === wanted;

  const nextOfEach = nextOfKinds(kinds, bad);
  const earliest = new Map<string, number>();
  let looked = 0;
  let choices: Choice[] = [{ states: search.starts, next: 0, before: undefined }];
  if (fails(search.starts)) return [bad];
  while (choices.length > 0) {
    const longer: Choice[] = [];
    for (const choice of choices) {
      if (options.expired?.() === true) throw outOfTime(bad, first.place);
      for (const i of nextOfEach(choice.next)) {
        if (++looked > mostChoices) return undefined;
        const states = after(search.matcher, kinds[i] as number, choice.states);
        if (states.length === 0) continue;
        const name = states.join(' ');
        const known = earliest.get(name);
        if (known !== undefined && known <= i) continue;
        const taken = { states, next: i + 1, before: choice };
        if (known === undefined && fails(states)) return [...eventsOf(taken), bad];
        earliest.set(name, i);
        longer.push(taken);
      }
    }
    choices = longer;
  }
  return undefined;
}

function after(
  matcher: Validation['search']['matcher'],
  kind: number,
  states: readonly number[],
): readonly number[] {
  const reached = new Set<number>();
  for (const state of states) for (const next of matcher.after(kind, state)) reached.add(next);
  return [...reached].toSorted((one, other) => one - other);
}

function eventsOf(choice: Choice): readonly number[] {
  const events: number[] = [];
  for (let at = choice; at.before !== undefined; at = at.before) events.push(at.next - 1);
  return events.toReversed();
}

/** Finds the next event of each kind from an index on, in their order. */
function nextOfKinds(kinds: ArrayLike<number>, end: number): (from: number) => readonly number[] {
  const byKind = new Map<number, number[]>();
  for (let i = 0; i < end; i++) {
    madeOnce(byKind, kinds[i] as number, () => []).push(i);
  }
  return (from) => {
    const next: number[] = [];
    for (const indexes of byKind.values()) {
      const index = indexes[firstBeyond(indexes, from, (one, least) => one < least)];
      if (index !== undefined) next.push(index);
    }
    return next.toSorted((one, other) => one - other);
  };
}
