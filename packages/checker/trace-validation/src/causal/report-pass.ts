// Validates one pass as a totally ordered run, and reports it in terms of the recorded run.
import { InputError } from '@synod/tla';
import { traceOf } from '../events.js';
import { eventReport } from '../explain/explain.js';
import { attempter } from '../report/divergence.js';
import type { CausalReport, DivergenceReport, EventReport, LaneReport } from '../report/report.js';
import { planRun } from '../run/plan.js';
import { type ReportNeeds, reportRun } from '../run/report-run.js';
import type { Validation } from '../run/validate.js';
import type { Cut, SearchOptions } from '../search/search.js';
import { precedes } from '../stamps.js';
import type { RunRequest } from '../stream/run-matcher.js';
import { RunValidator } from '../stream/run-validator.js';
import { blockEvents } from '../stream/sizes.js';
import type { StreamedRun } from '../stream/window-report.js';
import { orderText } from '../text/causal.js';
import type { TraceEvent } from '../trace.js';
import { eventsOf, type Logs, observerOf, passHeader, type Route, take } from './passes.js';
import type { ProcessLogs } from './process-logs.js';
import { findUnheard } from './unheard.js';

export interface PassRequest extends RunRequest, Pick<ReportNeeds, 'needsGraph'> {
  /** Whether the result must cover the whole pass, however long. */
  readonly needsStates?: boolean;
  /** Limits the validation to the start of a pass that is known to fail there. */
  readonly length?: number | undefined;
}

export function reportPass(request: PassRequest, logs: ProcessLogs, route: Route): StreamedRun {
  const run = validatePass(request, logs, route);
  const { divergence, invariants } = run.report;
  const result = run.result ?? run.windowResult;
  if (result?.code === 'beyond-model' || result?.code === 'evaluation') {
    const reason = `${run.report.reason} (checked in ${orderText({ observer: observerOf(route) })})`;
    return { ...run, report: { ...run.report, reason } };
  }
  if (result === undefined || result instanceof InputError || (divergence ?? invariants) === undefined)
    return run;
  const indexOf = logs.lineOrder();
  const place = (event: EventReport): EventReport => ({ ...event, index: indexOf(event) });
  const pass = { logs: logs.open(), route, place };
  const placed = invariants?.map((problem) => {
    const { explanation } = problem;
    if (explanation?.event === undefined) return problem;
    const causal = causalReport(pass, explanation.event, cutAt(pass, explanation.event.index));
    return { ...problem, explanation: { ...withPlacedEvents(explanation, place), causal } };
  });
  const inLanes = divergence && placeDivergence(divergence, pass, result.validation, request.options);
  return {
    ...run,
    report: { ...run.report, ...(placed && { invariants: placed }), ...(inLanes && { divergence: inLanes }) },
  };
}

function validatePass(request: PassRequest, logs: ProcessLogs, route: Route): StreamedRun {
  const { model, files, needsStates, needsGraph, length = logs.length } = request;
  const options = { ...request.options, onJudged: undefined };
  const log = {
    ...traceOf(request.log, []),
    header: passHeader(request.log.header, observerOf(route), logs.gap),
  };
  const events = eventsOf(logs.open(), route);
  if (planRun(log.header, model, { events: length, needsStates }).mode === 'whole')
    return reportRun({ ...log, events: take(events, length) }, model, files, options, { needsGraph });
  const validator = new RunValidator({ ...request, log, options, isFollowed: false });
  for (let taken = 0; taken < length; taken += blockEvents) validator.push(take(events, blockEvents));
  return validator.finish();
}

interface Pass {
  readonly logs: Logs;
  readonly route: Route;
  /** Replaces an event's position in the pass by its index in line order. */
  readonly place: (event: EventReport) => EventReport;
}

function cutAt({ logs, route }: Pass, position: number): Cut {
  const counts = new Map(Array.from(logs.keys(), (process) => [process, 0]));
  const events = eventsOf(logs, route);
  for (let taken = 0; taken < position; taken++) {
    const { process = '', seq = 0 } = events.next().value as TraceEvent;
    counts.set(process, seq + 1);
  }
  return [...counts.values()];
}

function causalReport({ logs, route }: Pass, { process = '', seq = 0 }: EventReport, cut: Cut): CausalReport {
  const observer = observerOf(route);
  const event = logs.get(process)?.at(seq) as TraceEvent;
  const past = Array.from(logs, ([name, log], lane) => {
    let count = cut[lane] as number;
    if (process !== observer)
      while (count > 0 && !precedes(log.at(count - 1) as TraceEvent, event, 'causal')) count -= 1;
    return [name, count] as const;
  });
  return { observer, past: Object.fromEntries(past) };
}

interface Citing {
  readonly event?: EventReport;
  readonly reads?: readonly Citing[];
}

function withPlacedEvents<Part extends Citing>(part: Part, place: Pass['place']): Part {
  const reads = part.reads?.map((read) => withPlacedEvents(read, place));
  return { ...part, ...(part.event && { event: place(part.event) }), ...(reads && { reads }) };
}

function placeDivergence(
  divergence: DivergenceReport,
  pass: Pass,
  validation: Validation,
  options: SearchOptions,
): DivergenceReport {
  const { logs, place } = pass;
  const { hint, suggestions, shrunk, ...rest } = divergence;
  const { events, earlier: offset = 0 } = divergence.lanes[0] as LaneReport;
  const listed = events.map(place);
  const cut = cutAt(pass, divergence.first.index);
  const unheard = attempter(options, () => {})('the unheard event', () =>
    unheardReport(pass, cut, validation),
  );
  const lanes = Array.from(logs, ([process, { length }], lane) => {
    const own = listed.filter((event) => event.process === process);
    const earlier = own[0]?.seq ?? cut[lane] ?? 0;
    const later = length - earlier - own.length;
    return { process, ...(earlier > 0 && { earlier }), events: own, ...(later > 0 && { later }) };
  });
  const prefixes = divergence.prefixes.map((prefix) => {
    const behaviour = prefix.behaviour?.map((step) =>
      step.event === undefined ? step : { ...step, event: listed[step.event - offset]?.index as number },
    );
    const next = prefix.next.map((mismatch) => withPlacedEvents(mismatch, place));
    return { ...prefix, cut, next, ...(behaviour && { behaviour }) };
  });
  return {
    ...rest,
    first: place(divergence.first),
    prefixes,
    lanes,
    causal: { ...causalReport(pass, divergence.first, cut), ...(unheard && { unheard }) },
    ...(hint !== undefined && unheard === undefined && { hint }),
    // They were tried on this pass alone.
    ...(suggestions && { suggestions: suggestions.map((found) => ({ ...found, conforms: false })) }),
    ...(shrunk && { shrunk: { ...shrunk, events: shrunk.events.map(place) } }),
  };
}

/** The number of states from which hidden steps may lead to one event. */
const maxHiddenStates = 2000;

function unheardReport(
  { logs, place }: Pass,
  cut: Cut,
  { trace, space, outcome, search }: Validation,
): CausalReport['unheard'] {
  const { binder, matcher } = search;
  const rejected = outcome.first as TraceEvent;
  const markRepeat = binder.markRepeats(trace.header, { has: () => true, add: () => new Set() });
  const found = findUnheard(
    logs,
    rejected,
    { cut, start: outcome.maximal[0]?.states ?? [] },
    (states, event) => {
      const after = (kind: number): readonly number[] => [
        ...(matcher.afterAny(kind, states, maxHiddenStates)?.after ?? []),
      ];
      const kind =
        event === rejected
          ? (search.kinds[0]?.[outcome.matched] as number)
          : markRepeat(binder.kind(event), () => event);
      const reached = after(kind);
      return reached.length > 0 ? reached : undefined;
    },
  );
  return found?.map((event) => place(eventReport(event, 0, space)));
}
