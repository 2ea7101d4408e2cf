import { once } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import { traceOf } from '../events.js';
import type { TraceReport } from '../report/report.js';
import { type ReportOptions, reportRun } from '../run/report-run.js';
import { fileRanks } from '../stamps.js';
import { compareTimes } from '../times.js';
import type { Trace, TraceEvent } from '../trace.js';
import type { Checkpoint } from './checkpoint.js';
import { History } from './history.js';
import { RunMatcher } from './run-matcher.js';
import { countShortRun } from './shared-states.js';
import { maxExplainedEvents, maxKeptEvents, maxWholeEvents } from './sizes.js';
import { reportError, reportWindow, type StreamedRun } from './window-report.js';

/** What the reader of a long or growing run uses. */
export type StreamValidator = Pick<RunValidator, keyof RunValidator>;

/** Validates a run of any length. It leaves the verdict to `reportRun`, which continues where the matching has ended. */
export class RunValidator extends RunMatcher {
  readonly #started = performance.now();

  /**
   * While following: the report on the events whose predecessors have arrived, unless they are known to match. It may
   * take as long as validating them all.
   */
  review(): TraceReport | undefined {
    this.causal?.release(this.queue, this.request.log.header.loggedClocks);
    let isMatched = this.queue.length + this.unmatched.length === 0;
    if (!isMatched && this.failure === undefined)
      this.guarded(() => void (isMatched = this.search?.admits(this.queue) === true));
    const options = { ...this.request.options, shrink: false, suggestHidden: false };
    return isMatched ? undefined : this.#report(this.queue, options).report;
  }

  /** Returns the report on all events so far. More may follow if the run is totally ordered. */
  finish(options: ReportOptions = this.request.options): StreamedRun {
    const { log, model } = this.request;
    this.causal?.release(this.queue, log.header.loggedClocks);
    if (this.events > maxWholeEvents(log.header) && this.failure === undefined)
      this.guarded(() => this.match(0));
    if (this.kept && this.search && !('judge' in model)) countShortRun(model, this.events, true);
    const setback = this.warnOfSetback();
    const run = this.#report([...this.queue, ...(this.causal?.waiting ?? [])], options);
    const isAtLimit = run.result instanceof InputError && run.result.code === 'limit';
    const { slowFormula } = this;
    const notes = [slowFormula, isAtLimit && this.request.onWarning === undefined ? setback : undefined];
    // The matcher's warning says more than the report's on the same formula.
    const others = run.report.warnings.filter((warning) => slowFormula?.startsWith(warning) !== true);
    const warnings = [...new Set([...others, ...notes.filter((note) => note !== undefined)])];
    return {
      ...run,
      report: { ...run.report, warnings, seconds: (performance.now() - this.#started) / 1000 },
    };
  }

  #report(unmatched: readonly TraceEvent[], options: ReportOptions): StreamedRun {
    const { model, files, showsStates } = this.request;
    const { failure, kept } = this;
    if (failure instanceof InputError && (kept === undefined || options.expired?.() === true))
      return reportError(this.request, this.events, failure);
    const history = this.search?.history;
    const isMatched = !(failure instanceof InputError) && unmatched.length + this.unmatched.length === 0;
    if (history && isMatched && this.events > this.#maxReportedEvents(history)) {
      const { checkpoint } = history.head;
      return this.#reportWindow(
        showsStates === true ? checkpoint : this.search?.matcher.withoutState(checkpoint),
        [],
        options,
      );
    }
    if (kept !== undefined) return reportRun(traceOf(this.request.log, kept), model, files, options);
    const stored = history && !isMatched ? this.#reportStored(history, options) : undefined;
    if (stored !== undefined) return stored;
    const { checkpoint, events: matched = [] } = history?.all() ?? {};
    const events = [...matched, ...this.unmatched.read(), ...unmatched];
    if (this.causal === undefined && events.length < this.events)
      return this.#reportWindow(checkpoint, events, options);
    if (this.causal !== undefined)
      return reportRun(traceOf(this.request.log, this.#inLineOrder(events)), model, files, options);
    const run = reportRun(traceOf(this.request.log, events), model, files, options);
    if (this.request.isFollowed !== true || !(run.result instanceof InputError)) return run;
    // A followed run ends at its divergence, even if an invalid event was read before that was found.
    const { line } = run.result.place;
    const invalid = events.findIndex(({ place }) => place.line === line);
    const prefix =
      invalid > 0
        ? reportRun(traceOf(this.request.log, events.slice(0, invalid)), model, files, options)
        : run;
    return prefix.report.verdict === 'diverges' ? prefix : run;
  }

  /** The length up to which a run that has matched is validated again for its report. */
  #maxReportedEvents({ head }: History): number {
    const { log, showsStates } = this.request;
    const isClean = head.checkpoint.findings.failedNames.size === 0;
    // Whether a check may be violated depends on the order that is found, so it should be that of a short run.
    if (showsStates === true || (!isClean && this.causal !== undefined)) return maxExplainedEvents;
    return isClean ? maxWholeEvents(log.header) : maxKeptEvents;
  }

  /** Searches a long, partially ordered run in its archive. Undefined if the report needs all events in memory. */
  #reportStored(history: History, options: ReportOptions): StreamedRun | undefined {
    const { log, model, files } = this.request;
    const needsEvents = this.explainsAll || log.header.byTime === true || this.events <= maxKeptEvents;
    if (this.causal?.size !== 0 || needsEvents) return undefined;
    const events = history.followedBy(this.unmatched, [...this.queue]);
    const all = once(() =>
      this.#inLineOrder(Array.from({ length: events.length }, (_, i) => events.at(i) as TraceEvent)),
    );
    const { checkpoint } = history.recent();
    const archive = { events, checkpoint, processes: this.causal.processes, rankOfFile: fileRanks(files) };
    const trace: Trace = {
      ...traceOf(this.request.log, []),
      header: { ...log.header, gap: log.header.gap ?? this.firstGap },
      get events() {
        return all();
      },
    };
    const run = reportRun(trace, model, files, options, { summary: this.summary(), archive });
    // The order that led to the checkpoint may be the cause.
    const code = run.result instanceof InputError ? run.result.code : undefined;
    const mayBeEndless = code === 'limit' && log.header.hidden.length > 0 && options.expired?.() !== true;
    if (code === 'evaluation' || mayBeEndless) return undefined;
    const { held = [], problems = [] } = run.evidence?.safety ?? {};
    // That a check holds is a claim about every behaviour with the order that was found, and that order is not kept.
    const isSettled =
      held.length + problems.length === 0 || problems.some(({ status }) => status === 'violated');
    return isSettled || (problems.length > 0 && options.expired?.() === true) ? run : undefined;
  }

  #reportWindow(
    checkpoint: Checkpoint | undefined,
    events: readonly TraceEvent[],
    options: ReportOptions,
  ): StreamedRun {
    const window = { checkpoint, events, summary: this.summary(), violating: this.violatingWindows };
    return reportWindow({ ...this.request, options }, window);
  }

  /** Undoes the search's reordering, because reports number the events as they were read. */
  #inLineOrder(events: readonly TraceEvent[]): readonly TraceEvent[] {
    const { log, files } = this.request;
    const rankOf = fileRanks(files);
    const isByTime = log.header.byTime === true;
    return events.toSorted(
      (a, b) =>
        (isByTime ? compareTimes(a, 'start', b, 'start') : 0) ||
        rankOf(a.place.file) - rankOf(b.place.file) ||
        (a.place.line ?? 0) - (b.place.line ?? 0),
    );
  }
}
