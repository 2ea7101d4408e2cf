import type { StateSpace } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { passHeader, passOf } from '../causal/passes.js';
import { ProcessLogs } from '../causal/process-logs.js';
import { traceOf } from '../events.js';
import { earliestFailure } from '../explain/earliest.js';
import { type EventOrder, nextEvents, orderEvents, orderWarnings } from '../order.js';
import { assertSingleRun } from '../partition/single-run.js';
import { exactChecks, exactKind, hasWildcard, wildcardWarning } from '../pattern/empty-objects.js';
import {
  Binder,
  describeUnlabelled,
  labelledExportAdvice,
  satisfiesChecks,
  spaceName,
} from '../search/bind.js';
import { Matcher } from '../search/matcher.js';
import { type WatchedOptions } from '../search/options.js';
import { maximalCuts, searchPartial } from '../search/partial/partial-order.js';
import type { PartiallyOrderedEvents } from '../search/partial/partial-order-successors.js';
import {
  type Cut,
  cutSize,
  type MaximalCut,
  type Outcome,
  type SearchNode,
  type SearchOptions,
  type Walk,
} from '../search/search.js';
import { TotalOrderSearch } from '../search/total/total-order.js';
import { exactMatching, type MatchFailure } from '../stream/checkpoint.js';
import { bindNear, bindStoredRun } from '../stream/stored-run.js';
import type { EventLog, EventPayload, Trace, TraceEvent } from '../trace.js';
import { loadStates, type Run, resumedStarts, type StoredRun } from './run.js';

/** The result of validating a trace against a state space, with the data needed to explain it. */
export interface Validation {
  readonly trace: Trace;
  readonly space: StateSpace;
  readonly order: EventOrder;
  readonly outcome: Outcome;
  /** A message for each part of the trace that could not be compared. */
  readonly warnings: readonly string[];
  readonly search: SearchContext;
}

/** A validation, with what later searches of the same run need. */
export interface RunValidation extends Validation, Run {
  readonly reusable?: Pick<PartiallyOrderedEvents, 'checkpoint' | 'indexes'>;
}

/** The state of a finished search. */
export interface SearchContext {
  readonly binder: Binder;
  readonly matcher: Matcher;
  /** For each process, its events as indexes into `binder.kinds`. A kind is a class of events that match the same steps. */
  readonly kinds: readonly ArrayLike<number>[];
  /** The initial states that match `init`. */
  readonly starts: readonly number[];
  /**
   * Takes one of the outcome's cuts (prefixes of the trace), and returns a matching behaviour as the state after each
   * event. Returns undefined if no behaviour was stored.
   *
   * @param maxSteps if given, limits the result to the last `maxSteps` events
   * @param end if given, the behaviour ends in this state of the cut
   */
  walk(cut: Cut, maxSteps?: number, end?: number): Walk | undefined;
}

/** Validates any run. For a causal one, it makes only the passes. */
export function validateRun(run: Run, options: SearchOptions): RunValidation {
  const { trace, space } = run;
  assertSingleRun(trace.header, 'validateTrace');
  assertSameSpec(trace, space);
  if (trace.header.order === 'causal') return validatePasses(run, options);
  const exact = runValidation(run, options);
  const { coarse: ambiguous } = space;
  const namesActions = exact.search.binder.kinds.some(
    ({ question: eventQuery }) => eventQuery?.action !== undefined,
  );
  if (exact.outcome.conforms)
    return { ...exact, warnings: [...exact.warnings, ...wildcardWarnings(exact, options)] };
  if (ambiguous === undefined || !namesActions) return exact;
  // A transition whose label does not identify its action may match the rejected event, so retry with such labels
  // as wildcards.
  const relaxed = runValidation(run, options, ambiguous.labels);
  if (!relaxed.outcome.conforms) return relaxed;
  const { action = 'this event', place = {} } = exact.outcome.first ?? {};
  const message = `action: cannot determine whether ${action} is enabled here: ${describeUnlabelled(spaceName(space), ambiguous)}. ${labelledExportAdvice}.`;
  throw new InputError('no-actions', message, place);
}

/** The pass that diverges first or, because coverage needs it, the partial order. */
function validatePasses(run: Run, options: SearchOptions): RunValidation {
  const { trace } = run;
  const logs = new ProcessLogs([]).add(trace.events);
  logs.assertComplete(trace.header);
  const warnings = new Set<string>();
  let failed: RunValidation | undefined;
  for (const observer of logs.observers) {
    const header = passHeader(trace.header, observer, logs.gap);
    const pass = validateRun(
      { ...run, trace: traceOf({ ...trace, header }, [...passOf(logs.open(), observer)]) },
      options,
    );
    for (const warning of pass.warnings) warnings.add(warning);
    if (pass.outcome.matched < (failed?.outcome.matched ?? logs.length)) failed = pass;
  }
  return (
    failed ?? {
      ...validateRun({ ...run, trace: asClockRun(trace) }, options),
      trace,
      warnings: [...warnings],
    }
  );
}

export function asClockRun(trace: Trace): Trace {
  return { ...trace, header: { ...trace.header, order: 'clock' } };
}

/** A warning if a conforming trace relies on `{}` matching a non-empty function. */
function wildcardWarnings(validation: RunValidation, options: SearchOptions): readonly string[] {
  const { trace, space, search, from: checkpoint } = validation;
  const { init, place } = trace.header;
  const kinds = search.binder.kinds.map(exactKind);
  const exact = { at: (id: number) => kinds[id] ?? exactKind(search.matcher.kind(id)) };
  const hasEarlier = checkpoint?.restricted.has(exactMatching) ?? [...init.values()].some(hasWildcard);
  if (!hasEarlier && kinds.every((kind, i) => kind === search.binder.kinds[i])) return [];
  const initial = exactChecks(search.binder.observation(init, place, 'init'));
  const starts =
    resumedStarts(validation, exactMatching) ??
    search.starts.filter((state) => satisfiesChecks(initial, state));
  try {
    const result = rematch(validation, search.matcher.restricted(space, exact), starts, options);
    return 'event' in result ? [wildcardWarning(trace, result.event, checkpoint?.firstWildcard)] : [];
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit') throw error;
    return [`could not determine whether each {} in the trace denotes an empty value: ${error.message}`];
  }
}

/**
 * Matches a validated trace again, with a stricter matcher or fewer initial states. The trace must conform or be
 * totally ordered. If it diverges, only its matched prefix is used.
 *
 * @param starts a failure if the restricted search ended before the checkpoint from which the trace resumes
 * @returns if some behaviour still matches, the validation with the events in its order
 * @throws InputError with the code `limit` if a search limit is reached
 */
export function rematch(
  validation: RunValidation,
  matcher: Matcher,
  starts: readonly number[] | MatchFailure,
  options: SearchOptions,
): MatchFailure | RunValidation {
  if ('event' in starts) return starts;
  if (starts.length === 0) return { event: undefined };
  const { trace, order } = validation;
  // The order that the first search found usually still works, and is much cheaper to try than all orders.
  const kinds = linearization(validation)?.kinds;
  const matched = kinds && searchTotal(trace, kinds, matcher, starts, options).matched;
  if (kinds !== undefined && matched === kinds.length) return validation;
  if (trace.header.order === 'total') return { event: order.event(0, matched as number) };
  const { maximal, walk } = searchAgain(validation, matcher, starts, options);
  if (maximal === undefined) return { ...validation, search: { ...validation.search, walk } };
  return { event: earliestFailure(validation, maximal)?.event ?? firstUnmatched(order, maximal) };
}

/** Like `rematch`, but returns the longest prefixes and their behaviours. */
export function searchAgain(
  validation: RunValidation,
  matcher: Matcher,
  starts: readonly number[],
  options: SearchOptions,
): SearchResult {
  const { trace, order, search } = validation;
  if (trace.header.order === 'total')
    return matchTotal(trace, linearization(validation)?.kinds ?? [], matcher, starts, options);
  const kinds = search.kinds as readonly number[][];
  return matchPartial(validation, { ...validation.reusable, matcher, order, kinds }, starts, options);
}

/** Events in a total order. */
export interface Linearization {
  readonly kinds: ArrayLike<number>;
  readonly event: (position: number) => TraceEvent | undefined;
}

/** The matched events in the order in which the search took them; undefined if it did not store that order. */
export function linearization({ trace, order, outcome, search }: Validation): Linearization | undefined {
  if (trace.header.order === 'total') {
    const all = search.kinds[0] ?? [];
    const kinds = outcome.conforms ? all : Int32Array.from(all).subarray(0, outcome.matched);
    return { kinds, event: (position) => order.event(0, position) };
  }
  const cursor = order.counts.map(() => 0);
  const steps = search.walk(order.counts)?.steps.map(({ process }) => {
    const index = cursor[process] as number;
    cursor[process] = index + 1;
    return [process, index] as const;
  });
  return (
    steps && {
      kinds: steps.map(([process, index]) => search.kinds[process]?.[index] as number),
      event: (position) => order.event(...(steps[position] as readonly [number, number])),
    }
  );
}

/** @param wildcardLabels labels that match any action */
function runValidation(
  run: Run,
  options: SearchOptions,
  wildcardLabels?: ReadonlySet<string>,
): RunValidation {
  const { trace, space, from, archive } = run;
  if (archive !== undefined) return validateStored(run, archive, options);
  const order = orderEvents(trace);
  const { binder, matcher, starts: initial } = bindHeader(trace.header, space, options, wildcardLabels);
  const starts = from === undefined ? initial : loadStates(space, from.states);
  const taken = new Set<string>();
  const seen = from && {
    has: (step: string) => taken.has(step) || from.taken.isBefore(step, from.position),
    add: (step: string) => taken.add(step),
  };
  const kinds =
    trace.header.order === 'total' && trace.log !== undefined
      ? [kindsOf(trace.log, binder, binder.markRepeats(trace.header, seen))]
      : binder.kindsByProcess(trace, order.logs, seen);
  const reusable = { indexes: new Map() };
  const result =
    trace.header.order === 'total'
      ? matchTotal(trace, kinds[0] ?? [], matcher, starts, options)
      : matchPartial(
          run,
          { ...reusable, matcher, order, kinds: kinds as readonly number[][] },
          starts,
          options,
        );
  return { ...validationOf(run, order, { binder, matcher, kinds, starts }, result), reusable };
}

function validateStored(run: Run, stored: StoredRun, options: SearchOptions): RunValidation {
  const { binder, matcher: unbound, starts } = bindHeader(run.trace.header, run.space, options);
  const events = bindStoredRun(run.trace, stored, binder, unbound);
  const { order, matcher } = events;
  // A search in which `{}` is exact may not reach its states.
  const checkpoint = stored.checkpoint.restricted.has(exactMatching) ? undefined : events.checkpoint;
  const result = matchPartial(run, events, starts, options);
  const kinds = bindNear(result.maximal ?? [], events, binder);
  const reusable = { checkpoint, indexes: new Map() };
  return { ...validationOf(run, order, { binder, matcher, kinds, starts }, result), reusable };
}

function validationOf(
  run: Run,
  order: EventOrder,
  context: Omit<SearchContext, 'walk'>,
  result: SearchResult,
): RunValidation {
  const { matched, visited, maximal, walk } = result;
  const first = maximal && firstUnmatched(order, maximal);
  const outcome = { conforms: maximal === undefined, matched, maximal: maximal ?? [], first, visited };
  const warnings = [...context.binder.warnings, ...(run.summary?.orderWarnings ?? orderWarnings(run.trace))];
  return { ...run, order, outcome, warnings, search: { ...context, walk } };
}

/** Resolves the names in a trace's header against a state space, and selects the matching initial states. */
export function bindHeader(
  header: Trace['header'],
  space: StateSpace,
  options: SearchOptions = {},
  wildcardLabels?: ReadonlySet<string>,
): Pick<SearchContext, 'binder' | 'matcher' | 'starts'> {
  const binder = new Binder(space, header, wildcardLabels);
  const hidden = header.hidden.map((name, i) => binder.action(name, `hidden[${i}]`, header.place));
  const init = binder.observation(header.init, header.place, 'init');
  const starts = space.initial.filter((state) => satisfiesChecks(init, state));
  return { binder, matcher: new Matcher(space, binder.kinds, hidden, options), starts };
}

/** Rejects a trace whose header names another module. */
export function assertSameSpec({ header }: Pick<Trace, 'header'>, { name }: StateSpace): void {
  if (header.spec === undefined || name === '' || header.spec === name) return;
  const message = `spec: the trace is for ${header.spec}, but is being validated against ${name}. Pass a model or a graph of ${header.spec}.`;
  throw new InputError('other-spec', message, header.place);
}

/**
 * Returns the kind of each event. Each distinct payload is resolved once: `log.said` lists the payloads, and
 * `log.saidBy(i)` is the index of event i's payload.
 */
function kindsOf(log: EventLog, binder: Binder, markRepeat: ReturnType<Binder['markRepeats']>): Int32Array {
  const kinds = new Int32Array(log.length);
  const kindByPayload = new Int32Array(log.said.length).fill(-1);
  for (let i = 0; i < log.length; i++) {
    const payloadId = log.saidBy(i);
    if (kindByPayload[payloadId] === -1)
      kindByPayload[payloadId] = binder.kind({
        ...(log.said[payloadId] as EventPayload),
        place: log.place(i),
      });
    kinds[i] = markRepeat(kindByPayload[payloadId] as number, () => log.event(i));
  }
  return kinds;
}

/** The result of a search. `maximal` is undefined if some behaviour matches every event. */
interface SearchResult extends Pick<Outcome, 'matched' | 'visited'>, Pick<SearchContext, 'walk'> {
  readonly maximal: readonly MaximalCut[] | undefined;
}

/** Finds the longest prefix of totally ordered events, starting at index `from`, that some behaviour matches. */
export function searchTotal(
  trace: Trace,
  kinds: ArrayLike<number>,
  matcher: Matcher,
  starts: readonly number[],
  options: SearchOptions,
  from = 0,
): TotalOrderSearch {
  const search = new TotalOrderSearch(matcher, starts, options);
  const index = (): number => from + search.matched;
  const event = {
    // The location is needed only if the search reaches a limit.
    get place() {
      return trace.log?.place(index()) ?? (trace.events[index()] as TraceEvent).place;
    },
  };
  while (index() < kinds.length && search.push(kinds[index()] as number, event));
  return search;
}

function matchTotal(...args: Parameters<typeof searchTotal>): SearchResult {
  const search = searchTotal(...args);
  const { matched, states, visited } = search;
  const conforms = matched === args[1].length && states.length > 0;
  const maximal = conforms ? undefined : [{ cut: [matched], states }];
  return { matched, visited, maximal, walk: (_, maxSteps, end) => search.walk(maxSteps, end) };
}

function matchPartial(
  run: Run,
  events: PartiallyOrderedEvents,
  starts: readonly number[],
  options: WatchedOptions,
): SearchResult {
  const { space, archive, progress = {} } = run;
  // The searches of an explanation have no progress, and are not watched.
  const onPair = (isFurthest: boolean): void => run.progress && options.onPair?.(space, isFurthest);
  const isArchived = archive !== undefined;
  progress.search = { events: { ...events, isArchived }, onPair };
  const { end, deadEnds, visited } = searchPartial(progress.search, starts, options);
  progress.search = undefined;
  const emptyCut = { cut: events.kinds.map(() => 0), states: [] };
  const maximal = end ? undefined : starts.length === 0 ? [emptyCut] : maximalCuts(deadEnds, options);
  const matched = cutSize((end ?? maximal?.[0] ?? emptyCut).cut);
  return {
    matched,
    // It sets the budgets of explanations, which may start at the first event although this search did not.
    visited: Math.max(visited, matched),
    maximal,
    walk(cut, maxSteps, last) {
      // Callers take the walk of a conforming run for all of it.
      if (end !== undefined && isArchived) return undefined;
      const cutKey = cut.join(' ');
      const isWanted = (node: SearchNode): boolean =>
        (last === undefined || node.state === last) && node.cut.join(' ') === cutKey;
      return (end ?? deadEnds.find(isWanted))?.walk(maxSteps);
    },
  };
}

/** Returns the first event, ordered by process and then by index, that may directly follow one of the largest cuts. */
export function firstUnmatched(order: EventOrder, maximal: readonly MaximalCut[]): TraceEvent | undefined {
  const maxSize = maximal.reduce((size, { cut }) => Math.max(size, cutSize(cut)), 0);
  const [first] = maximal
    .filter((candidate) => cutSize(candidate.cut) === maxSize)
    .flatMap(({ cut }) => nextEvents(order, cut))
    .toSorted((a, b) => a.process - b.process || a.index - b.index);
  return first && order.event(first.process, first.index);
}
