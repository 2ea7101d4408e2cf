import { onDemandOf } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { traceOf } from '../events.js';
import { explainViolation } from '../explain/violation.js';
import { concludeTrace } from '../report/conclude-trace.js';
import type { DivergenceReport, EventReport, InvariantReport } from '../report/report.js';
import {
  engineOf,
  inconclusiveVerdict,
  type ReportedRun,
  reportRun,
  traceReportFields,
  withExplanations,
} from '../run/report-run.js';
import type { Run, RunSummary } from '../run/run.js';
import { type Validation, validateRun } from '../run/validate.js';
import { searchOptionsOf } from '../search/options.js';
import type { Trace, TraceEvent } from '../trace.js';
import { type Checkpoint, violationOf } from './checkpoint.js';
import { type Stretch } from './history.js';
import type { RunRequest } from './run-matcher.js';
import { maxExplainedEvents } from './sizes.js';

export interface StreamedRun extends Omit<ReportedRun, 'result'> {
  /** Undefined if only a window of the run was kept. */
  readonly result: ReportedRun['result'] | undefined;
  /** The result on that window. */
  readonly windowResult?: ReportedRun['result'];
}

/** The last events of a run, in one order. */
interface Window {
  readonly checkpoint: Checkpoint | undefined;
  readonly events: readonly TraceEvent[];
  readonly summary: RunSummary;
  /** By restriction, the events around its violation, which may be long before the window. */
  readonly violating?: ReadonlyMap<string, Stretch>;
}

export function reportWindow(request: RunRequest, window: Window): StreamedRun {
  const { model, files, options, showsStates } = request;
  const { summary, events } = window;
  const { trace, from } = resumed(request, window);
  const windowOptions = { ...options, onJudged: undefined };
  const found = reportRun(trace, model, files, windowOptions, { from, summary, explainsViolations: false });
  const invariants = found.report.invariants?.map((problem) => explainEarlier(request, window, problem));
  const run = withExplanations(
    { ...found, report: { ...found.report, ...(invariants && { invariants }) } },
    options,
  );
  const { verdict, matched, divergence } = run.report;
  if (verdict === 'conforms' && matched !== summary.events) {
    const message = 'the steps of the specification change from one evaluation to the next';
    return reportError(request, summary.events, new InputError('evaluation', message));
  }
  const warnings = [...run.report.warnings];
  const searchesAll = options.shrink === true || options.suggestHidden === true;
  if (showsStates === true || (searchesAll && divergence !== undefined))
    warnings.push(
      `the run has more than ${thousands(maxExplainedEvents)} events, so --html, --shrink and --suggest-hidden use only those near a divergence`,
    );
  const before = from?.position ?? 0;
  const placed = divergence && {
    divergence: placeInRun(divergence, before, summary.events - before - events.length),
  };
  return {
    ...run,
    report: { ...run.report, warnings, ...placed },
    result: run.result instanceof InputError ? run.result : undefined,
    windowResult: run.result,
  };
}

function resumed({ log }: RunRequest, { checkpoint, events }: Window | Stretch): Pick<Run, 'trace' | 'from'> {
  const trace: Trace = { ...traceOf(log, events), header: { ...log.header, order: 'total' } };
  return { trace, from: checkpoint?.position === 0 ? undefined : checkpoint };
}

/** Explains a violation from the events that were kept when it was found, if there are any. */
function explainEarlier(
  request: RunRequest,
  { violating }: Window,
  problem: InvariantReport,
): InvariantReport {
  const { model, options } = request;
  const { names } = problem;
  const stretch = violating?.get(violationOf(names.length === 1 ? names[0] : undefined).key);
  if (stretch === undefined || 'judge' in model) return problem;
  const validate = (): Validation => {
    const { space } = onDemandOf(model) ?? model;
    return validateRun({ ...resumed(request, stretch), space }, searchOptionsOf(options));
  };
  return explainViolation(problem, validate, options);
}

export function reportError(
  { log, model, files, options }: RunRequest,
  events: number,
  error: InputError,
): ReportedRun {
  const report = concludeTrace({
    ...traceReportFields(files, traceOf(log, [])),
    events,
    against: model.name,
    engine: engineOf(model, options),
    warnings: log.warnings,
    matched: 0,
    ...inconclusiveVerdict(error),
    seconds: 0,
  });
  return { report, result: error };
}

/**
 * Translates the report on a window of a totally ordered run to positions in the run.
 *
 * @param before the number of events before the window
 * @param after the number of events after it
 */
function placeInRun(divergence: DivergenceReport, before: number, after: number): DivergenceReport {
  const { first, prefixes, lanes, suggestions, shrunk } = divergence;
  const moved = (event: EventReport): EventReport => ({ ...event, index: before + event.index });
  return {
    ...divergence,
    first: moved(first),
    prefixes: prefixes.map((prefix) => ({
      ...prefix,
      matched: before + prefix.matched,
      cut: [before + prefix.matched],
      ...(prefix.behaviour && {
        behaviour: prefix.behaviour.map((step) =>
          step.event === undefined ? step : { ...step, event: before + step.event },
        ),
        ...omitted('earlier', before + (prefix.earlier ?? 0)),
      }),
      next: prefix.next.map((mismatch) => ({ ...mismatch, event: moved(mismatch.event) })),
    })),
    lanes: lanes.map(({ earlier = 0, events, later = 0 }) => ({
      ...omitted('earlier', before + earlier),
      events: events.map(moved),
      ...omitted('later', after + later),
    })),
    ...(suggestions && {
      suggestions: suggestions.map((found) => ({
        ...found,
        matched: before + found.matched,
        conforms: found.conforms && after === 0,
      })),
    }),
    // The remaining events do not start in an initial state, so they are not a trace.
    ...(shrunk && before > 0 && { shrunk: { shortest: false, events: shrunk.events.map(moved), lines: [] } }),
  };
}

function omitted(name: 'earlier' | 'later', count: number): object {
  return count === 0 ? {} : { [name]: count };
}
