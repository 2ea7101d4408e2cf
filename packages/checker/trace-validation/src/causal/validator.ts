import { remarkOn } from '@synod/checklist/internal';
import { interruptible, limitError, onDemandOf } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { traceOf } from '../events.js';
import { orderWarnings } from '../order.js';
import type { TraceReport } from '../report/report.js';
import { Activity } from '../run/activity.js';
import { canStream, planRun } from '../run/plan.js';
import { assertSameSpec } from '../run/validate.js';
import { timeoutError } from '../search/search.js';
import { BlockMatcher } from '../stream/block-matcher.js';
import { CausalBuffer } from '../stream/causal-order.js';
import type { StreamValidator } from '../stream/run-validator.js';
import { maxExplainedEvents, maxKeptEvents } from '../stream/sizes.js';
import { reportError, reportWindow, type StreamedRun } from '../stream/window-report.js';
import { untriedOverlaps } from '../text/causal.js';
import type { TraceEvent } from '../trace.js';
import { withDoubt } from './audit.js';
import { findOverlap } from './overlaps.js';
import type { Detour } from './passes.js';
import { ProcessLogs } from './process-logs.js';
import { type PassRequest, reportPass } from './report-pass.js';
import { findFailingPasses, type PassEnd } from './screen.js';

/** Each pass has a cursor in the log of each process. */
const maxProcesses = 1000;

/** Validates a run whose clocks cover all communication. It conforms if every order that is tried does. */
export class CausalValidator implements StreamValidator {
  events = 0;
  // Nothing is matched while the run is read.
  readonly isOver = false;
  readonly slowFormula: undefined;
  readonly #request: PassRequest;
  readonly #started = performance.now();
  readonly #logs: ProcessLogs;
  readonly #activity = new Activity();
  /** While following, holds back the events whose past has not arrived. */
  readonly #buffer: CausalBuffer | undefined;
  #reviewed: StreamedRun | undefined;

  constructor(request: PassRequest) {
    this.#request = request;
    this.#logs = new ProcessLogs(request.files, request.createArchive);
    this.#buffer = request.isFollowed === true ? new CausalBuffer(request.log.header) : undefined;
  }

  isAhead(): boolean {
    return false;
  }

  throwIfFailed(): void {}

  push(events: readonly TraceEvent[]): void {
    this.events += events.length;
    this.#activity.add(events);
    const released: TraceEvent[] = [];
    for (const event of events) this.#buffer?.add(event, released);
    this.#logs.add(this.#buffer === undefined ? events : released);
  }

  review(): TraceReport | undefined {
    const released: TraceEvent[] = [];
    this.#buffer?.release(released, this.#request.log.header.loggedClocks);
    if (this.#logs.add(released).length > 0) this.#reviewed = this.#report();
    return this.#reviewed?.report;
  }

  finish(): StreamedRun {
    this.#logs.add(this.#buffer?.waiting ?? []);
    const run = this.#report();
    return { ...run, report: { ...run.report, seconds: (performance.now() - this.#started) / 1000 } };
  }

  #report(): StreamedRun {
    // Later events may change the passes, but the clocks still allow the order that has failed.
    if (this.#reviewed?.report.verdict === 'diverges') return this.#reviewed;
    const { log, options } = this.#request;
    let matcher: BlockMatcher | undefined;
    let worst: StreamedRun | undefined;
    try {
      if (options.expired?.() === true) throw timeoutError(0, undefined);
      this.#logs.assertComplete(log.header);
      if (this.#logs.processes.length > maxProcesses)
        throw limitError(
          `a causal run may have at most ${maxProcesses} processes. Reuse their names, or set "order": "clock".`,
          log.header.place,
        );
      matcher = interruptible(options.expired, () => this.#openMatcher());
      const ends = matcher
        ? findFailingPasses(this.#logs, matcher, options)
        : this.#logs.observers.map((observer): PassEnd => ({ observer, status: 'undecided' }));
      for (const end of ends) {
        if (end === 'paused') continue;
        const run = this.#reportEnd(end, matcher);
        worst = worst === undefined ? run : combinePasses(worst, run);
        const hasFailed = end.status === 'failed' && run.report.verdict === 'diverges';
        if (hasFailed || isErrorOfEveryPass(run)) break;
      }
      return this.#withOverlaps(worst as StreamedRun, matcher);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      if (worst?.report.verdict === 'diverges') return worst;
      const run = reportError(this.#request, this.events, error);
      return withWarnings(run, matcher?.slowFormula(0, error.code === 'limit') ?? []);
    }
  }

  #withOverlaps(run: StreamedRun, opened: BlockMatcher | undefined): StreamedRun {
    const { log, options } = this.#request;
    const { report, result } = run;
    if (report.verdict !== 'conforms' || result instanceof InputError || this.#logs.processes.length < 2)
      return run;
    // A model that cannot stream has the space in which a pass was validated. The report confirms what is found there.
    const space = result?.validation.space;
    const matcher = opened ?? (space && new BlockMatcher({ ...log.header, order: 'total' }, space, options));
    const confirm = (detour: Detour): StreamedRun | undefined => {
      const overlap = reportPass(this.#request, this.#logs, detour);
      return overlap.report.verdict === 'conforms' ? undefined : overlap;
    };
    const found = matcher === undefined ? 'some' : findOverlap(this.#logs, matcher, options, confirm);
    if (typeof found === 'object') return found;
    if (found !== 'pairs') return found === 'all' ? run : withDoubt(run, untriedOverlaps);
    const limit = remarkOn({ kind: 'comparison', name: untriedOverlaps.name }, 'some-overlaps');
    return { ...run, report: { ...report, unchecked: [...(report.unchecked ?? []), limit] } };
  }

  #openMatcher(): BlockMatcher | undefined {
    const { log, model, options } = this.#request;
    if (!canStream(model)) return undefined;
    const { space } = onDemandOf(model) ?? model;
    model.checkHeader?.(log);
    assertSameSpec(log, space);
    const matcher = new BlockMatcher({ ...log.header, order: 'total' }, space, options);
    matcher.isLong = this.#logs.length > maxKeptEvents;
    return matcher;
  }

  #reportEnd({ observer, clean }: PassEnd, matcher: BlockMatcher | undefined): StreamedRun {
    const request = this.#request;
    const { log, model } = request;
    const { length: events } = this.#logs;
    const needsStates =
      request.needsStates === true || (request.showsStates === true && events <= maxExplainedEvents);
    if (!clean || !matcher || planRun(log.header, model, { events, needsStates }).mode === 'whole')
      return reportPass(request, this.#logs, observer);
    const summary = {
      events,
      order: log.header.order,
      activity: this.#activity,
      uncompared: matcher.warnings,
      orderWarnings: orderWarnings(traceOf(log, [])),
    };
    const run = reportWindow(request, { checkpoint: matcher.withoutState(clean), events: [], summary });
    return withWarnings(run, matcher.slowFormula(events * this.#logs.processes.length));
  }
}

function withWarnings(run: StreamedRun, warnings: readonly string[]): StreamedRun {
  return { ...run, report: { ...run.report, warnings: [...run.report.warnings, ...warnings] } };
}

/** A step may be undefined in one order and rejected in another. */
function isErrorOfEveryPass({ result }: StreamedRun): boolean {
  return result instanceof InputError && result.code !== 'evaluation';
}

function bySeverity(a: TraceReport, b: TraceReport): number {
  const verdicts = ['diverges', 'could not tell', 'conforms'];
  const byVerdict = verdicts.indexOf(a.verdict) - verdicts.indexOf(b.verdict);
  return byVerdict || a.matched - b.matched || Number(isOwnPass(b)) - Number(isOwnPass(a));
}

function isOwnPass({ divergence }: TraceReport): boolean {
  return divergence?.first.process === divergence?.causal?.observer;
}

/** The worse of two passes. If both conform, it also lists what the other has found. */
export function combinePasses<Run extends Pick<StreamedRun, 'report'>>(...runs: [Run, Run]): Run {
  const [worse] = runs.toSorted((a, b) => bySeverity(a.report, b.report)) as typeof runs;
  if (worse.report.verdict !== 'conforms') return worse;
  const union = <T>(
    list: (report: TraceReport) => readonly T[] | undefined,
    keyOf: (item: T) => string,
  ): readonly T[] =>
    runs
      .flatMap(({ report }) => list(report) ?? [])
      .filter((item, index, all) => all.findIndex((other) => keyOf(other) === keyOf(item)) === index);
  const invariants = union(
    (report) => report.invariants,
    ({ status, names }) => `${status} ${names.join()}`,
  );
  const warnings = union((report) => report.warnings, String);
  const unchecked = union(
    (report) => report.unchecked,
    ({ kind, name, waiver }) =>
      `${kind} ${waiver} ${kind === 'comparison' && waiver !== undefined ? '' : name}`,
  );
  return {
    ...worse,
    report: { ...worse.report, warnings, unchecked, ...(invariants.length > 0 && { invariants }) },
  };
}
