import { InputError, key, type TlaValue } from '@synod/tla';
import { madeOnce } from '../../once.js';
import { type EventKind, isAsObserved } from '../bind.js';
import { someStep } from '../matcher.js';
import { differences, type Pattern } from '../pattern.js';
import { type Cut, cutSize, type SearchOptions } from '../search-options.js';
import type { StateSpace, StepQuestion } from '../space.js';
import { type TraceEvent } from '../trace.js';
import { saidJson } from '../trace-events.js';
import type {
  BehaviourStep,
  DivergenceReport,
  EventReport,
  LaneReport,
  MismatchReport,
  NearestReport,
  PrefixReport,
  StateReport,
} from '../trace-report.js';
import { nextEvents, type SearchContext, type Validation } from '../validate-trace.js';
import { type ExplainGuards, isLeftOut, labelsOf, mismatch } from './mismatch.js';
import { mistypedInit } from './mistyped-event.js';
import { spelledType } from './type-mismatch.js';

/** How many states of a prefix are shown, and how many prefixes are explained. */
const shownStates = 10;
const shownPrefixes = 100;

/** For how many prefixes the behaviour that leads there is given. */
const walkedPrefixes = 10;

/**
 * Why an execution diverges: every longest matching prefix, the states possible after it, what they allow, and why no
 * next event is among that.
 *
 * @param guards evaluates the guards of the module's own text, where there is one
 * @param options when its time is over, no more is looked for than the first longest prefix needs
 */
export function explainTrace(
  validation: Validation,
  guards?: ExplainGuards,
  { expired = () => false }: Pick<SearchOptions, 'expired'> = {},
): DivergenceReport {
  const { outcome, space } = validation;
  const report = eventReporter(validation);
  const inTime: ExplainGuards | undefined =
    guards && ((...given) => (expired() ? undefined : guards(...given)));
  const prefixes: PrefixReport[] = [];
  for (const maximal of outcome.maximal.slice(0, shownPrefixes)) {
    if (prefixes.length > 0 && expired()) break;
    const { cut, states } = maximal;
    const behaviour = prefixes.length < walkedPrefixes ? behaviourTo(validation, cut, report) : undefined;
    // With those that hidden steps lead to, as far as the search may still go.
    const reachable = withinLimits(() => validation.search.matcher.closures(states)) ?? states;
    prefixes.push({
      matched: cutSize(cut),
      cut,
      ...behaviour,
      states: states.slice(0, shownStates).map((state) => stateReport(space, state)),
      stateCount: states.length,
      enabled: labelsOf(space, reachable, someStep),
      ...(isLeftOut(space, reachable, someStep) ? { enabledMore: true } : {}),
      next: mismatches(validation, cut, reachable, report, inTime),
    });
  }
  const cuts = prefixes.map(({ cut }) => cut);
  return {
    first: firstReport(validation, report),
    prefixes,
    prefixCount: outcome.maximal.length,
    lanes: laneReports(validation, cuts, report),
  };
}

/** The report on the first event that does not match: it is next after one of the longest prefixes. */
function firstReport({ outcome, order }: Validation, report: EventReporter): EventReport {
  for (const { cut } of outcome.maximal) {
    const first = nextEvents(order, cut).find(
      ({ process, index }) => order.event(process, index) === outcome.first,
    );
    if (first !== undefined) return report(first.process, first.index);
  }
  throw new Error('the first event that does not match is next after no longest prefix');
}

/** Why each of the next events does not match. */
function mismatches(
  validation: Validation,
  cut: Cut,
  reachable: readonly number[],
  report: EventReporter,
  guards: ExplainGuards | undefined,
): readonly MismatchReport[] {
  const { order, space, search } = validation;
  return nextEvents(order, cut).map(({ process, index }): MismatchReport => {
    const kind = kindAt(search, process, index);
    const found = mismatch(space, reachable, kind, report(process, index), guards);
    if (found.kind !== 'init') return found;
    const mistyped = mistypedInit(validation);
    const message = mistyped === undefined ? found.message : `${found.message}: ${mistyped.message}`;
    return { ...found, message, ...nearestInitial(validation) };
  });
}

/** Nothing, if what is found comes to a limit: that the trace diverges is known without it. */
function withinLimits<T>(find: () => T): T | undefined {
  try {
    return find();
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit') throw error;
    return undefined;
  }
}

function kindAt({ binder, kinds }: SearchContext, process: number, index: number): EventKind {
  return binder.kinds[kinds[process]?.[index] as number] as EventKind;
}

/** The values of a state as texts. */
function stateReport(space: StateSpace, state: number): StateReport {
  const values = space.values(state);
  return Object.fromEntries(space.variables.map((variable, i) => [variable, key(values[i] as TlaValue)]));
}

/** The labels of a behaviour that takes the events of a cut: of a long one, the last. */
function behaviourTo(
  validation: Validation,
  cut: Cut,
  report: EventReporter,
): Pick<PrefixReport, 'behaviour' | 'earlier'> {
  const { search, space, trace } = validation;
  const walk = withinLimits(() => search.walk(cut, listedBefore(validation)));
  if (walk === undefined) return {};
  const hidden = trace.header.hidden.map((action) => ({ action, parameters: [] }));
  const taken = [...cut];
  for (const { process } of walk.steps) taken[process] = (taken[process] as number) - 1;
  const earlier = cutSize(taken);
  const behaviour: BehaviourStep[] = [];
  let from = walk.start;
  for (const { process, state } of walk.steps) {
    const index = taken[process] as number;
    taken[process] = index + 1;
    const between = stepsBetween(space, hidden, kindAt(search, process, index), from, state);
    behaviour.push(...between.hidden.map((label) => ({ label })));
    behaviour.push({ label: between.own ?? 'no step', event: report(process, index).index });
    from = state;
  }
  return { behaviour, ...(earlier === 0 ? {} : { earlier }) };
}

/**
 * The labels of the steps from one state to the state after an event: hidden ones, as few as possible, then the event's
 * own. The last is undefined where the event, without an action, is not a step.
 */
function stepsBetween(
  space: StateSpace,
  hidden: readonly StepQuestion[],
  { question, steps, checks }: EventKind,
  from: number,
  to: number,
): { readonly hidden: readonly string[]; readonly own: string | undefined } {
  const labels = new Map<number, readonly string[]>([[from, []]]);
  for (const [state, path] of labels) {
    if (question === undefined && state === to && isAsObserved(checks, to))
      return { hidden: path, own: undefined };
    for (const step of space.steps(state, steps)) {
      if (step.to === to) return { hidden: path, own: step.label.key };
    }
    for (const one of hidden) {
      for (const step of space.steps(state, one)) {
        if (!labels.has(step.to)) labels.set(step.to, [...path, step.label.key]);
      }
    }
  }
  return { hidden: [], own: undefined };
}

/** The initial state that comes nearest to what `init` says. */
function nearestInitial({ trace, space }: Validation): { readonly nearest?: NearestReport } {
  const found = space.initial.map((state) => {
    const values = space.values(state);
    return [...trace.header.init].flatMap(([name, pattern]) =>
      differences(pattern, values[space.variables.indexOf(name)] as TlaValue, name),
    );
  });
  const [best] = found.toSorted((one, other) => one.length - other.length);
  return best === undefined ? {} : { nearest: { differences: best } };
}

/** All events of a trace are listed up to this many; of a longer one, so many on either side of where it diverges. */
const [listedWhole, listedAround] = [10_000, 1000];

/** How many events before a cut are told of. */
function listedBefore({ order }: Pick<Validation, 'order'>): number {
  const events = order.counts.reduce((sum, count) => sum + count, 0);
  return events > listedWhole ? listedAround : Number.POSITIVE_INFINITY;
}

/** Reports on events, each made when it is first asked for. */
export type EventReporter = (process: number, index: number) => EventReport;

export function eventReporter({ trace, order, space }: Validation): EventReporter {
  let numbers: ReadonlyMap<TraceEvent, number> | undefined;
  const numberOf = (event: TraceEvent, index: number): number => {
    if (trace.header.order === 'total') return index;
    numbers ??= new Map(trace.events.map((one, number) => [one, number]));
    return numbers.get(event) as number;
  };
  const known = new Map<TraceEvent, EventReport>();
  return (process, index) => {
    const event = order.event(process, index) as TraceEvent;
    return madeOnce(known, event, () => eventReport(event, numberOf(event, index), space));
  };
}

/** The log of each process, as far as it is near the cuts that are explained. */
function laneReports(
  validation: Validation,
  cuts: readonly (readonly number[])[],
  report: EventReporter,
): readonly LaneReport[] {
  const { order, trace } = validation;
  const around = listedBefore(validation);
  return order.counts.map((count, process): LaneReport => {
    const ends = cuts.map((cut) => cut[process] as number);
    const from = Math.max(0, Math.min(...ends) - around);
    const to = Math.min(count, Math.max(...ends) + around);
    return {
      ...(trace.header.order === 'total' ? {} : { process: order.processes[process] as string }),
      ...(from === 0 ? {} : { earlier: from }),
      events: Array.from({ length: to - from }, (_, i) => report(process, from + i)),
      ...(to === count ? {} : { later: count - to }),
    };
  });
}

/**
 * An event as a report has it.
 *
 * @param index its place among all events, by the order of the lines
 * @param space knows the parameters of actions; without it they are shown with their names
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
    ...saidJson(event),
  };
}

/** `Phase1b(a1)`; `Phase2a(b = 1)` where not all parameters are said; `any step` where there is no action. */
function eventText({ action, parameters }: TraceEvent, space: StateSpace | undefined): string {
  if (action === undefined) return 'any step';
  if (parameters === undefined) return action;
  if (parameters.by === 'position') return call(action, parameters.values.map(patternText));
  const formals = space?.actions.get(action)?.formals;
  const isWhole = formals?.every((formal) => parameters.values.has(formal)) === true;
  const values = isWhole
    ? formals.map((formal) => patternText(parameters.values.get(formal) as Pattern))
    : Array.from(parameters.values, ([name, pattern]) => `${name} = ${patternText(pattern)}`);
  return call(action, values);
}

function call(action: string, values: readonly string[]): string {
  return values.length === 0 ? action : `${action}(${values.join(', ')})`;
}

/** A string of the trace may be a model value: it is shown as one, as the specification's own labels are, unless it could be taken for a number. */
function patternText(pattern: Pattern): string {
  if (pattern.type !== 'whole') return JSON.stringify(pattern.json);
  const { value } = pattern;
  return typeof value === 'string' && spelledType(value) === undefined ? value : key(value);
}
