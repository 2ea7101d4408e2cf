import { InputError } from '@synod/tla';
import { Binder, calledIn, isAsObserved, namedExport, withoutActions } from './bind.js';
import { exactChecks, exactKind, hasWildcard, wildcardWarning } from './empty-objects.js';
import { Matcher } from './matcher.js';
import { type EventOrder, orderEvents } from './order.js';
import type { PartialEvents } from './partial-moves.js';
import { maximalCuts, searchPartial } from './partial-search.js';
import {
  type Cut,
  cutSize,
  type MaximalCut,
  type Outcome,
  type SearchOptions,
  type Walk,
} from './search-options.js';
import type { StateSpace } from './space.js';
import { TotalSearch } from './total-search.js';
import type { EventLog, Said, Trace, TraceEvent, TraceHeader } from './trace.js';

/** An execution held against a space: the outcome, and what it takes to explain it. */
export interface Validation {
  readonly trace: Trace;
  readonly space: StateSpace;
  readonly order: EventOrder;
  readonly outcome: Outcome;
  /** The parts that could not be compared, as sentences for a person. */
  readonly warnings: readonly string[];
  readonly search: SearchContext;
}

/** The data of a finished search. */
export interface SearchContext {
  readonly binder: Binder;
  readonly matcher: Matcher;
  /** The kind of each event, by process. */
  readonly kinds: readonly ArrayLike<number>[];
  /** The initial states that are as `init` says. */
  readonly starts: readonly number[];
  /**
   * States that a behaviour went through to some cut of the outcome, one after each event; undefined if none does.
   *
   * @param most if given, only the last events of it
   */
  walk(cut: Cut, most?: number): Walk | undefined;
}

/**
 * Whether an execution is a behaviour of a specification. All states and cuts that the trace allows are kept, so that
 * the answer does not depend on which of them was looked at first.
 *
 * @throws InputError if the trace names what the specification does not have, (code `no-actions`) if the steps do not say
 *   what would be needed to tell, or (code `limit`) a limit is reached
 */
export function validateTrace(trace: Trace, space: StateSpace, options: SearchOptions = {}): Validation {
  refuseOtherSpec(trace, space);
  const order = orderEvents(trace);
  const exact = held(trace, order, space, options);
  const { coarse } = space;
  const asks = exact.search.binder.kinds.some(({ question }) => question?.action !== undefined);
  if (exact.outcome.conforms)
    return { ...exact, warnings: [...exact.warnings, ...wildcardWarnings(exact, options)] };
  if (coarse === undefined || !asks) return exact;
  // A step that does not say which action it is of may be the one that was missed.
  const loose = held(trace, order, space, options, coarse.labels);
  if (!loose.outcome.conforms) return loose;
  const { action = 'this event', place = {} } = exact.outcome.first ?? {};
  const message = `action: whether ${action} is possible here cannot be told: ${withoutActions(calledIn(space), coarse)}. ${namedExport}.`;
  throw new InputError('no-actions', message, place);
}

/** A warning if a conforming trace relies on `{}` matching a non-empty function. */
function wildcardWarnings(validation: Validation, options: SearchOptions): readonly string[] {
  const { trace, space, search } = validation;
  const { init, place } = trace.header;
  const kinds = search.binder.kinds.map(exactKind);
  if (kinds.every((kind, i) => kind === search.binder.kinds[i]) && ![...init.values()].some(hasWildcard))
    return [];
  const initial = exactChecks(search.binder.observation(init, place, 'init'));
  const starts = search.starts.filter((state) => isAsObserved(initial, state));
  try {
    const failure = rematch(validation, search.matcher.restricted(space, kinds), starts, options);
    return failure === undefined ? [] : [wildcardWarning(trace, failure.event)];
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit') throw error;
    return [`could not determine whether each {} in the trace denotes an empty value: ${error.message}`];
  }
}

/** The point that no behaviour of a restricted search gets past. */
export interface MatchFailure {
  /** Undefined if there is no initial state. */
  readonly event: TraceEvent | undefined;
}

/**
 * Matches a validated trace again under a restriction. The trace must conform or be totally ordered; of a diverging
 * trace, only the matched prefix is used.
 *
 * @returns undefined if some behaviour still matches
 * @throws InputError with the code `limit` if a search limit is reached
 */
export function rematch(
  validation: Validation,
  matcher: Matcher,
  starts: readonly number[],
  options: SearchOptions,
): MatchFailure | undefined {
  if (starts.length === 0) return { event: undefined };
  const { trace, order, search } = validation;
  // The order that the first search found usually still works, and is much cheaper to try than all orders.
  const kinds = linearization(validation)?.kinds;
  const matched = kinds && searchTotal(trace, kinds, matcher, starts, options).matched;
  if (kinds !== undefined && matched === kinds.length) return undefined;
  if (trace.header.order === 'total') return { event: order.event(0, matched as number) };
  const { maximal } = partial(
    { matcher, order, kinds: search.kinds as readonly number[][] },
    starts,
    options,
  );
  return maximal && { event: firstUnmatched(order, maximal) };
}

/** Events in a total order. */
export interface Linearization {
  readonly kinds: ArrayLike<number>;
  readonly event: (position: number) => TraceEvent | undefined;
}

/** The matched events in the order in which the search took them; undefined if it did not keep that order. */
export function linearization({ trace, order, outcome, search }: Validation): Linearization | undefined {
  if (trace.header.order === 'total') {
    const all = search.kinds[0] ?? [];
    const kinds = outcome.conforms ? all : Int32Array.from(all).subarray(0, outcome.matched);
    return { kinds, event: (position) => order.event(0, position) };
  }
  const taken = order.counts.map(() => 0);
  const steps = search.walk(order.counts)?.steps.map(({ process }) => {
    const index = taken[process] as number;
    taken[process] = index + 1;
    return [process, index] as const;
  });
  return (
    steps && {
      kinds: steps.map(([process, index]) => search.kinds[process]?.[index] as number),
      event: (position) => order.event(...(steps[position] as readonly [number, number])),
    }
  );
}

/** @param or labels whose steps are taken for any action */
function held(
  trace: Trace,
  order: EventOrder,
  space: StateSpace,
  options: SearchOptions,
  or?: ReadonlySet<string>,
): Validation {
  const { binder, matcher, starts } = bindHeader(trace.header, space, options, or);
  const bound =
    trace.header.order === 'total' && trace.log !== undefined
      ? [kindsOf(trace.log, binder)]
      : order.logs.map((log) => log.map((event) => binder.kind(event)));
  const found =
    trace.header.order === 'total'
      ? total(trace, bound[0] ?? [], matcher, starts, options)
      : partial({ matcher, order, kinds: bound as readonly number[][] }, starts, options);
  const { matched, visited, maximal, walk } = found;
  const first = maximal && firstUnmatched(order, maximal);
  const outcome = { conforms: maximal === undefined, matched, maximal: maximal ?? [], first, visited };
  const search = { binder, matcher, kinds: bound, starts, walk };
  return { trace, space, order, outcome, warnings: binder.warnings, search };
}

/** Reads a header in the words of a space. */
function bindHeader(
  header: Trace['header'],
  space: StateSpace,
  options: SearchOptions = {},
  or?: ReadonlySet<string>,
): Pick<SearchContext, 'binder' | 'matcher' | 'starts'> {
  const binder = new Binder(space, header, or);
  const hidden = header.hidden.map((name, i) => binder.action(name, `hidden[${i}]`, header.place));
  const init = binder.observation(header.init, header.place, 'init');
  const starts = space.initial.filter((state) => isAsObserved(init, state));
  return { binder, matcher: new Matcher(space, binder.kinds, hidden, options), starts };
}

/** Refuses a trace that claims to follow another module. */
function refuseOtherSpec({ header }: Pick<Trace, 'header'>, { name }: StateSpace): void {
  if (header.spec === undefined || name === '' || header.spec === name) return;
  const message = `spec: this trace is one of ${header.spec}, but is checked against ${name}: name the model or the graph of ${header.spec}.`;
  throw new InputError('other-spec', message, header.place);
}

/** The kinds of events, of which those that say the same are bound once, where the first of them stands. */
function kindsOf(log: EventLog, binder: Binder): Int32Array {
  const kinds = new Int32Array(log.length);
  const known = new Int32Array(log.said.length).fill(-1);
  for (let i = 0; i < log.length; i++) {
    const said = log.saidBy(i);
    if (known[said] === -1) known[said] = binder.kind({ ...(log.said[said] as Said), place: log.place(i) });
    kinds[i] = known[said] as number;
  }
  return kinds;
}

/** The end of a search. Without maximal cuts, some behaviour takes every event. */
interface Searched extends Pick<Outcome, 'matched' | 'visited'>, Pick<SearchContext, 'walk'> {
  readonly maximal: readonly MaximalCut[] | undefined;
}

/** Follows a total order from an event on, as far as some behaviour does. */
export function searchTotal(
  trace: Trace,
  kinds: ArrayLike<number>,
  matcher: Matcher,
  starts: readonly number[],
  options: SearchOptions,
  from = 0,
): TotalSearch {
  const search = new TotalSearch(matcher, starts, options);
  const index = (): number => from + search.matched;
  const event = {
    // Where an event stands is asked for when the search comes to a limit there.
    get place() {
      return trace.log?.place(index()) ?? (trace.events[index()] as TraceEvent).place;
    },
  };
  while (index() < kinds.length && search.push(kinds[index()] as number, event));
  return search;
}

function total(...given: Parameters<typeof searchTotal>): Searched {
  const search = searchTotal(...given);
  const { matched, states, visited } = search;
  const conforms = matched === given[1].length && states.length > 0;
  const maximal = conforms ? undefined : [{ cut: [matched], states }];
  return { matched, visited, maximal, walk: (_, most) => search.walk(most) };
}

function partial(events: PartialEvents, starts: readonly number[], options: SearchOptions): Searched {
  const { end, stuck, visited } = searchPartial(events, starts, options);
  const nothing = { cut: events.kinds.map(() => 0), states: [] };
  const maximal = end ? undefined : starts.length === 0 ? [nothing] : maximalCuts(stuck, options);
  return {
    matched: cutSize((end ?? maximal?.[0] ?? nothing).cut),
    visited,
    maximal,
    walk(cut, most) {
      const name = cut.join(' ');
      return (end ?? stuck.find((candidate) => candidate.cut.join(' ') === name))?.walk(most);
    },
  };
}

/** The next events after a cut: those of each process whose predecessors are all in it. */
export function nextEvents(order: EventOrder, cut: Cut): readonly { process: number; index: number }[] {
  return order.counts.flatMap((count, process) => {
    const index = cut[process] as number;
    if (index >= count) return [];
    const mayCome = order.needs(process, index).every((needed, other) => needed <= (cut[other] as number));
    return mayCome ? [{ process, index }] : [];
  });
}

/** Among the cuts with most events matched, the least next event by process, then by its place there. */
export function firstUnmatched(order: EventOrder, maximal: readonly MaximalCut[]): TraceEvent | undefined {
  const most = maximal.reduce((size, { cut }) => Math.max(size, cutSize(cut)), 0);
  const [least] = maximal
    .filter((candidate) => cutSize(candidate.cut) === most)
    .flatMap(({ cut }) => nextEvents(order, cut))
    .toSorted((one, other) => one.process - other.process || one.index - other.index);
  return least && order.event(least.process, least.index);
}

/** A trace that is judged while it is written. */
export interface Following {
  /** Goes on by one event; false if no behaviour does, and then for ever. */
  push(event: TraceEvent): boolean;
  /** The parts that could not be compared so far. */
  readonly warnings: readonly string[];
}

/**
 * Follows a trace in total order, event by event.
 *
 * @throws InputError as {@link validateTrace} does, `push` too
 */
export function followTrace(header: TraceHeader, space: StateSpace, options: SearchOptions = {}): Following {
  refuseOtherSpec({ header }, space);
  const { binder, matcher, starts } = bindHeader(header, space, options);
  const search = new TotalSearch(matcher, starts, options);
  let goesOn = starts.length > 0;
  return {
    push(event) {
      goesOn &&= search.push(binder.kind(event), event);
      return goesOn;
    },
    get warnings() {
      return binder.warnings;
    },
  };
}
