import { differences, type Pattern } from '@synod/state-space/core/internal';
import type { ExplainGuards, StatePart, StateSpace } from '@synod/state-space/internal';
import { InputError, key, type TlaValue } from '@synod/tla';
import { payloadJson } from '../events.js';
import { nextEvents, type PartialOrder } from '../order.js';
import type {
  BehaviourStep,
  DivergenceReport,
  EventReport,
  LaneReport,
  MismatchReport,
  NearestReport,
  PrefixReport,
  ReadReport,
  StateReport,
} from '../report/report.js';
import type { RunValidation, Validation } from '../run/validate.js';
import type { EventKind } from '../search/bind.js';
import { sampledStepsQuery } from '../search/matcher.js';
import { checkSearchOptions } from '../search/options.js';
import { type Cut, cutSize, type MaximalCut, type SearchOptions } from '../search/search.js';
import { contextEvents, maxListedEvents } from '../stream/sizes.js';
import { type TraceEvent } from '../trace.js';
import { behaviourOf, kindAt } from './behaviour.js';
import { chronology } from './earliest.js';
import { explainMismatch, isTruncated, labelsOf, type ReadReporter } from './mismatch.js';
import { readReports } from './reads.js';
import { literalType, mistypedInit } from './type-mismatch.js';

/** The maximum number of states shown per prefix, and the maximum number of prefixes explained. */
const maxStates = 10;
const maxPrefixes = 100;

/** How long explanations may continue after the deadline. */
export const graceMs = 1000;

/** The maximum number of prefixes for which a matching behaviour is reported. */
const maxBehaviours = 10;

/**
 * Explains why a trace diverges. For every longest matching prefix it reports the possible states, the steps enabled in
 * them, and why no next event matches.
 *
 * @param guards evaluates guards in the TLA+ module, if there is one
 * @param options after the deadline, only the first longest prefix is explained
 */
export function explainTrace(
  validation: Validation,
  guards?: ExplainGuards,
  options: Pick<SearchOptions, 'expired'> = {},
): DivergenceReport {
  checkSearchOptions(options, 'explainTrace');
  const { expired = () => false } = options;
  const { outcome, space } = validation;
  const report = createEventReporter(validation);
  const guardsUntilDeadline: ExplainGuards | undefined =
    guards && ((...args) => (expired() ? undefined : guards(...args)));
  const prefixes: PrefixReport[] = [];
  for (const maximal of outcome.maximal.slice(0, maxPrefixes)) {
    if (prefixes.length > 0 && expired()) break;
    const { cut, states } = maximal;
    const behaviour = prefixes.length < maxBehaviours ? behaviourTo(validation, cut, report) : undefined;
    // Include the states that hidden steps reach, unless that exceeds a search limit.
    const reachable =
      withinLimits(() => validation.search.matcher.closures(states, nextKinds(validation, cut))) ?? states;
    prefixes.push({
      matched: cutSize(cut),
      cut,
      ...behaviour,
      states: states.slice(0, maxStates).map((state) => stateReport(space, state)),
      stateCount: states.length,
      enabled: labelsOf(space, reachable, sampledStepsQuery),
      ...(isTruncated(space, reachable, sampledStepsQuery) ? { enabledMore: true } : {}),
      next: mismatches(validation, maximal, reachable, report, guardsUntilDeadline, behaviour !== undefined),
    });
  }
  const cuts = prefixes.map(({ cut }) => cut);
  return {
    first: firstReport(validation, report),
    ...earliestReport(validation, report),
    prefixes,
    prefixCount: outcome.maximal.length,
    lanes: laneReports(validation, cuts, report),
  };
}

/** Reports only where a trace diverges. It evaluates nothing, so it cannot fail. */
export function locateDivergence(validation: Validation): DivergenceReport {
  const { maximal } = validation.outcome;
  const report = createEventReporter(validation);
  const prefixes = maximal.slice(0, maxPrefixes).map(({ cut, states }) => ({
    matched: cutSize(cut),
    cut,
    states: [],
    stateCount: states.length,
    next: [],
  }));
  const cuts = prefixes.map(({ cut }) => cut);
  const lanes = laneReports(validation, cuts, report);
  return { first: firstReport(validation, report), prefixes, prefixCount: maximal.length, lanes };
}

/** Reports the first unmatched event, which directly follows one of the longest prefixes. */
function firstReport({ outcome, order }: Validation, report: EventReporter): EventReport {
  for (const { cut } of outcome.maximal) {
    const first = nextEvents(order, cut).find(
      ({ process, index }) => order.event(process, index) === outcome.first,
    );
    if (first !== undefined) return report(first.process, first.index);
  }
  throw new Error('the first unmatched event does not follow any longest prefix');
}

function earliestReport(
  { outcome: { maximal, first }, order, trace }: Validation,
  report: EventReporter,
): Pick<DivergenceReport, 'earliest'> {
  const reached = order.counts.map((_, process) =>
    maximal.reduce((max, { cut }) => Math.max(max, cut[process] as number), 0),
  );
  const blocked = maximal
    .flatMap(({ cut, states }) => (states.length === 0 ? [] : nextEvents(order, cut)))
    .filter(({ process, index }) => index === reached[process])
    .map((at) => ({ ...at, event: order.event(at.process, at.index) as TraceEvent }));
  const compare = chronology(trace, [first as TraceEvent, ...blocked.map(({ event }) => event)]);
  if (compare === undefined) return {};
  const [earliest] = blocked.toSorted((a, b) => compare(a.event, b.event));
  const isEarlier = earliest !== undefined && compare(earliest.event, first as TraceEvent) < 0;
  return isEarlier ? { earliest: report(earliest.process, earliest.index) } : {};
}

/** For each event that could follow a prefix, explains why it does not match. */
function mismatches(
  validation: Validation,
  maximal: MaximalCut,
  reachable: readonly number[],
  report: EventReporter,
  guards: ExplainGuards | undefined,
  hasBehaviour: boolean,
): readonly MismatchReport[] {
  const { order, space, search } = validation;
  return nextEvents(order, maximal.cut).map(({ process, index }): MismatchReport => {
    const kind = kindAt(search, process, index);
    const readsIn: ReadReporter = (state, parts) =>
      hasBehaviour
        ? withinLimits(() => readsBefore(validation, maximal, { process, index }, state, parts))
        : undefined;
    const mismatch = explainMismatch(space, reachable, kind, report(process, index), guards, readsIn);
    if (mismatch.kind !== 'init') return mismatch;
    const mistyped = mistypedInit(validation);
    const message = mistyped === undefined ? mismatch.message : `${mismatch.message}: ${mistyped.message}`;
    return { ...mismatch, message, ...nearestInitial(validation) };
  });
}

function nextKinds({ order, search }: Validation, cut: MaximalCut['cut']): readonly EventKind[] {
  return nextEvents(order, cut).map(({ process, index }) => kindAt(search, process, index));
}

/** Returns undefined if `find` reaches a search limit. That is not an error: the divergence is already established. */
function withinLimits<T>(find: () => T): T | undefined {
  try {
    return find();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit') throw error;
    return undefined;
  }
}

/** The values of a state as TLA+ text. */
export function stateReport(space: StateSpace, state: number): StateReport {
  const values = space.values(state);
  return Object.fromEntries(space.variables.map((variable, i) => [variable, key(values[i] as TlaValue)]));
}

/**
 * The step labels of a behaviour that matches the prefix `cut`, which is given as the number of events per process. For
 * a long trace, only the last labels are returned.
 */
function behaviourTo(
  validation: Validation,
  cut: Cut,
  report: EventReporter,
): Pick<PrefixReport, 'behaviour' | 'earlier'> {
  const walk = withinLimits(() => validation.search.walk(cut, contextLimit(validation)));
  if (walk === undefined) return {};
  const { steps, earlier } = behaviourOf(validation, cut, walk);
  const behaviour = steps.map(
    ({ label = 'no step', isHidden, process, index }): BehaviourStep =>
      isHidden ? { label } : { label, event: report(process, index).index },
  );
  return { behaviour, ...(earlier === 0 ? {} : { earlier }) };
}

/** Reports parts of a state that is possible before an event, directly after a prefix or after hidden steps. */
function readsBefore(
  validation: RunValidation,
  { cut, states }: MaximalCut,
  event: { readonly process: number; readonly index: number },
  state: number,
  parts: readonly StatePart[],
): readonly ReadReport[] | undefined {
  const { search, space, from: checkpoint } = validation;
  const end = states.includes(state)
    ? state
    : states.find((from) => search.matcher.closures([from], nextKinds(validation, cut)).includes(state));
  const walk = search.walk(cut, contextLimit(validation), end) ?? { start: end ?? state, steps: [] };
  const behaviour = behaviourOf(validation, cut, walk);
  const hidden = end === state ? [] : [{ ...event, isHidden: true, label: undefined, to: state }];
  const report = createEventReporter(validation, checkpoint?.position);
  return readReports(space, { ...behaviour, steps: [...behaviour.steps, ...hidden] }, parts, report);
}

/** Finds the initial state that is closest to the header's `init`. */
function nearestInitial({ trace, space }: Validation): { readonly nearest?: NearestReport } {
  const differencesByState = space.initial.map((state) => {
    const values = space.values(state);
    return [...trace.header.init].flatMap(([name, pattern]) =>
      differences(pattern, values[space.variables.indexOf(name)] as TlaValue, name),
    );
  });
  const [best] = differencesByState.toSorted((a, b) => a.length - b.length);
  return best === undefined ? {} : { nearest: { differences: best } };
}

/** The number of events to report before a cut. */
function contextLimit({ order, summary }: RunValidation): number {
  const events = summary?.events ?? order.counts.reduce((sum, count) => sum + count, 0);
  return events > maxListedEvents ? contextEvents : Number.POSITIVE_INFINITY;
}

/** Creates event reports lazily. */
export type EventReporter = (process: number, index: number) => EventReport;

/** @param earlier the number of events of the run before the trace */
export function createEventReporter(
  { trace, order, space, archive }: RunValidation,
  earlier = 0,
): EventReporter {
  let traceIndices: ReadonlyMap<TraceEvent, number> | undefined;
  const traceIndexOf = (event: TraceEvent, process: number, index: number): number => {
    if (trace.header.order === 'total') return index;
    if (archive !== undefined) return (order as PartialOrder).lineRank(process, index, archive.rankOfFile);
    traceIndices ??= new Map(trace.events.map((item, i) => [item, i]));
    return traceIndices.get(event) as number;
  };
  const cache = new Map<TraceEvent, EventReport>();
  return (process, index) => {
    const event = order.event(process, index) as TraceEvent;
    return cache.getOrInsertComputed(event, () =>
      eventReport(event, earlier + traceIndexOf(event, process, index), space),
    );
  };
}

/** Lists each process's events (its lane in the diagram) around the ends of the given prefixes. */
function laneReports(
  validation: Validation,
  cuts: readonly (readonly number[])[],
  report: EventReporter,
): readonly LaneReport[] {
  const { order, trace } = validation;
  const contextSize = contextLimit(validation);
  return order.counts.map((count, process): LaneReport => {
    const ends = cuts.map((cut) => cut[process] as number);
    const from = Math.max(0, Math.min(...ends) - contextSize);
    const to = Math.min(count, Math.max(...ends) + contextSize);
    return {
      ...(trace.header.order === 'total' ? {} : { process: order.processes[process] as string }),
      ...(from === 0 ? {} : { earlier: from }),
      events: Array.from({ length: to - from }, (_, i) => report(process, from + i)),
      ...(to === count ? {} : { later: count - to }),
    };
  });
}

/**
 * Converts an event to its report.
 *
 * @param index the event's index among all events, in line order
 * @param space provides the parameter order of actions; without it, parameters are shown with their names
 */
export function eventReport(event: TraceEvent, index: number, space: StateSpace | undefined): EventReport {
  const { process, seq, place } = event;
  return {
    index,
    text: eventText(event, space),
    ...(process === undefined ? {} : { process }),
    ...(seq === undefined ? {} : { seq }),
    ...(place.file === undefined ? {} : { file: place.file }),
    ...(place.line === undefined ? {} : { line: place.line }),
    ...payloadJson(event),
  };
}

/** Formats an event: `Phase1b(a1)`, `Phase2a(b = 1)` if parameters are missing, or without an action `any step` or `observe x`. */
function eventText(event: TraceEvent, space: StateSpace | undefined): string {
  const { action, parameters, step, state, derived } = event;
  if (step === false) return `observe ${[...state.keys(), ...derived.keys()].join(', ')}`;
  if (action === undefined) return 'any step';
  if (parameters === undefined) return action;
  if (parameters.by === 'position') return formatCall(action, parameters.values.map(patternText));
  const formals = space?.actions.get(action)?.formals;
  const hasAllParameters = formals?.every((formal) => parameters.values.has(formal)) === true;
  const values = hasAllParameters
    ? formals.map((formal) => patternText(parameters.values.get(formal) as Pattern))
    : Array.from(parameters.values, ([name, pattern]) => `${name} = ${patternText(pattern)}`);
  return formatCall(action, values);
}

function formatCall(action: string, values: readonly string[]): string {
  return values.length === 0 ? action : `${action}(${values.join(', ')})`;
}

/**
 * A string in a trace may be a model value, so it is shown unquoted like the specification's labels, unless it looks
 * like a number.
 */
function patternText(pattern: Pattern): string {
  if (pattern.type !== 'whole') return JSON.stringify(pattern.json);
  const { value } = pattern;
  return typeof value === 'string' && literalType(value) === undefined ? value : key(value);
}
