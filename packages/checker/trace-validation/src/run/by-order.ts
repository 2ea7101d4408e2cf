// Chooses what to do with a run by its order: passes for "causal", a search and then passes for "clock", or a search.
import { InputError } from '@synod/tla';
import { type AuditRequest, searchWithCausalPasses } from '../causal/audit.js';
import { ProcessLogs } from '../causal/process-logs.js';
import { CausalValidator } from '../causal/validator.js';
import { RunValidator, type StreamValidator } from '../stream/run-validator.js';
import { blockEvents } from '../stream/sizes.js';
import type { StreamedRun } from '../stream/window-report.js';
import type { Trace, TraceEvent } from '../trace.js';
import { type ReportedRun, type ReportNeeds, type ReportOptions, reportRun } from './report-run.js';

/** Returns a validator for a run that is read batch by batch. */
export function createRunValidator(request: AuditRequest): StreamValidator {
  const { order } = request.log.header;
  if (order === 'causal') return new CausalValidator(request);
  return order === 'clock' ? new ClockValidator(request) : new RunValidator(request);
}

class ClockValidator extends RunValidator {
  override finish(options: ReportOptions = this.request.options): StreamedRun {
    return searchWithCausalPasses(
      { ...this.request, options },
      (count) => this.#logs(count),
      (watched) => super.finish(watched),
    );
  }

  #logs(count: number): ProcessLogs {
    const unmatched = [...this.queue, ...(this.causal?.waiting ?? [])];
    const events = this.search?.history.followedBy(this.unmatched, unmatched) ?? unmatched;
    const end = Math.min(Math.ceil(count), events.length);
    const logs = new ProcessLogs(
      this.request.files,
      count === Infinity ? this.request.createArchive : undefined,
    );
    for (let from = 0; from < end; from += blockEvents)
      logs.add(
        Array.from(
          { length: Math.min(blockEvents, end - from) },
          (_, i) => events.at(from + i) as TraceEvent,
        ),
      );
    return logs;
  }
}

/** Validates a single run that is in memory, and keeps its states. */
export function reportWhole(
  trace: Trace,
  given: Omit<AuditRequest, 'log'>,
  needs: ReportNeeds = {},
): ReportedRun {
  const { model, files, options } = given;
  const request = { ...given, log: trace, createArchive: undefined };
  const search = (watched: ReportOptions): ReportedRun => reportRun(trace, model, files, watched, needs);
  if (trace.header.order === 'clock')
    return searchWithCausalPasses(request, () => new ProcessLogs(files).add(trace.events), search);
  if (trace.header.order !== 'causal') return search(options);
  const validator = new CausalValidator({ ...request, needsGraph: needs.needsGraph, needsStates: true });
  validator.push(trace.events);
  const run = validator.finish() as ReportedRun;
  if (!(run.result instanceof InputError)) options.onJudged?.(run.result);
  return run;
}
