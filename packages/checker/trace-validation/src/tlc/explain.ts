import { InputError, key, type TlaValue } from '@synod/tla';
import { eventReport } from '../explain/explain.js';
import { type EventOrder, nextEvents, orderEvents } from '../order.js';
import type { DivergenceReport, EventReport, MismatchReport } from '../report/report.js';
import type { Trace, TraceEvent } from '../trace.js';
import type { TlcModel } from './model.js';
import { type TlcRequest, type TlcTraceOutcome, validateWithTlc } from './validate.js';

/** The maximum number of unmatched events to explain. */
const maxEvents = 20;

/** An unmatched event that follows a maximal cut: a prefix of the trace that conforms and cannot be extended. */
interface UnmatchedEvent {
  /** The index of the cut in the list of maximal cuts. */
  readonly cut: number;
  readonly event: TraceEvent;
  /** The trace up to the cut. */
  readonly prefix: readonly TraceEvent[];
}

/**
 * Explains a divergence using only TLC. Each unmatched event is retried without its observations (the logged state
 * values), and then also without its parameters, to find the part that fails to match.
 *
 * @param warn called if TLC fails or times out. The report then says only where the trace diverges
 */
export async function explainWithTlc(
  trace: Trace,
  { maximal, first, variables }: TlcTraceOutcome,
  request: TlcModel & Pick<TlcRequest, 'tlc' | 'timeout'>,
  warn?: (warning: string) => void,
): Promise<DivergenceReport> {
  const order = orderEvents(trace);
  const reports = new Map(trace.events.map((event, i) => [event, eventReport(event, i, undefined)]));
  const report = (event: TraceEvent): EventReport => reports.get(event) as EventReport;
  const next = maximal.flatMap(({ cut }, i) => eventsAfter(order, cut, i)).slice(0, maxEvents);
  const retried = next.filter(
    ({ cut, event }) => event.action !== undefined && maximal[cut]?.states.length !== 0,
  );
  const variants = retried.flatMap((unmatched) => [
    { ...trace, log: undefined, events: [...unmatched.prefix, withoutObservations(unmatched.event)] },
    {
      ...trace,
      log: undefined,
      events: [...unmatched.prefix, { ...withoutObservations(unmatched.event), parameters: undefined }],
    },
  ]);
  let outcomes: readonly TlcTraceOutcome[] = [];
  try {
    if (variants.length > 0) outcomes = await validateWithTlc({ ...request, traces: variants });
  } catch (error) {
    if (!(error instanceof InputError) || warn === undefined) throw error;
    warn(`explaining the divergence gave up: ${error.message}`);
  }
  const explained = outcomes.length < variants.length ? [] : next;
  const mismatches = explained.map((unmatched): MismatchReport & { readonly cut: number } => {
    const i = retried.indexOf(unmatched);
    const event = report(unmatched.event);
    const hasStates = maximal[unmatched.cut]?.states.length !== 0;
    const [matchesUnobserved, matchesUnparameterized] = [
      outcomes[2 * i]?.conforms === true,
      outcomes[2 * i + 1]?.conforms === true,
    ];
    return {
      cut: unmatched.cut,
      event,
      conjuncts: [],
      possible: [],
      ...classify(event, hasStates, i < 0 || matchesUnobserved, matchesUnparameterized),
    };
  });
  return {
    first: report(first as TraceEvent),
    prefixCount: maximal.length,
    prefixes: maximal.map(({ cut, states }, i) => ({
      matched: cut.reduce((sum, count) => sum + count, 0),
      cut,
      states: states.slice(0, 10).map((values) => stateOf(variables, values)),
      stateCount: states.length,
      next: mismatches.filter((mismatch) => mismatch.cut === i).map(({ cut: _, ...mismatch }) => mismatch),
    })),
    lanes: order.logs.map((log, process) => ({
      ...(trace.header.order === 'total' ? {} : { process: order.processes[process] as string }),
      events: log.map(report),
    })),
  };
}

function eventsAfter(order: EventOrder, cut: readonly number[], index: number): readonly UnmatchedEvent[] {
  const prefix = order.logs.flatMap((log, process) => log.slice(0, cut[process]));
  return nextEvents(order, cut).flatMap((next) => {
    const event = order.logs[next.process]?.[next.index];
    return event === undefined ? [] : [{ cut: index, event, prefix }];
  });
}

function withoutObservations(event: TraceEvent): TraceEvent {
  return { ...event, state: new Map(), derived: new Map() };
}

function classify(
  { text, action, step }: EventReport,
  hasStates: boolean,
  matchesWithoutObservations: boolean,
  matchesOtherParameters: boolean,
): Pick<MismatchReport, 'kind' | 'message'> {
  if (!hasStates) return { kind: 'init', message: 'no initial state matches the values in "init"' };
  if (step === false)
    return { kind: 'observation', message: 'the logged values do not match the state here' };
  if (matchesWithoutObservations)
    return {
      kind: 'observation',
      message: `${text} is enabled here, but does not lead to the logged state`,
    };
  if (matchesOtherParameters)
    return { kind: 'parameters', message: `${action} is enabled here, but not with these parameters` };
  return { kind: 'action', message: `${action} is not enabled here` };
}

function stateOf(
  variables: readonly string[],
  values: readonly TlaValue[],
): { readonly [name: string]: string } {
  return Object.fromEntries(variables.map((variable, i) => [variable, key(values[i] as TlaValue)]));
}
