// With "order": "clock", the search for an order decides the verdict. The passes only add to its report.
import { remarkOn } from '@synod/checklist/internal';
import { type Deadline, type StateSpace } from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { Doubt } from '../report/doubts.js';
import type { TraceReport } from '../report/report.js';
import { SlowFormulaError } from '../report/slow-formula.js';
import type { ReportOptions } from '../run/report-run.js';
import type { Run } from '../run/run.js';
import type { WatchedOptions } from '../search/options.js';
import type { RunRequest } from '../stream/run-matcher.js';
import type { StreamedRun } from '../stream/window-report.js';
import { orderDependence, reorderedFor, suspicionText, untriedPasses } from '../text/causal.js';
import { type Budget, failedPass } from './failed-pass.js';
import type { ProcessLogs } from './process-logs.js';

export const auditWork = 40_000;

/** Once the search is slow, the passes may use this much more work for each of their events. */
const workPerEvent = 20;

/** A search that tried this many pairs in vain suggests that the order matters, so the passes get more work. */
const longSearchPairs = 20_000;
const longSearchWork = 10 * auditWork;

const momentMs = 1000;

export interface AuditRequest extends RunRequest {
  /** Receives the report of a failed pass, if the search for another order is slow. */
  readonly onSuspicion?: ((failure: TraceReport) => void) | undefined;
  /** Shared by the instances of a partitioned log. */
  readonly budget?: Budget;
}

/** Returns a prefix of the run with at least this many events, or all of it. */
type LogsOf = (events: number) => ProcessLogs;

export function searchWithCausalPasses<Found extends StreamedRun>(
  request: AuditRequest,
  logsOf: LogsOf,
  search: (options: ReportOptions & WatchedOptions) => Found,
): Found {
  const { run, stalledPairs } = searchBesidePasses(request, logsOf, search);
  const doubt = orderDoubt(request, logsOf, run, stalledPairs < longSearchPairs ? 0 : longSearchWork);
  if (doubt === undefined) return run;
  if (request.budget !== undefined) request.budget.work = 0;
  return withDoubt(run, doubt);
}

/** How far these passes get depends on the clock. So a report has their failure only once they end, or on a timeout. */
function searchBesidePasses<Found extends StreamedRun>(
  request: AuditRequest,
  logsOf: LogsOf,
  search: (options: ReportOptions & WatchedOptions) => Found,
): { readonly run: Found; readonly stalledPairs: number } {
  const { options } = request;
  let failure: TraceReport | undefined;
  function* auditAll(space: StateSpace): Generator<void> {
    const logs = logsOf(Infinity);
    const work = auditWork + workPerEvent * logs.length * logs.processes.length;
    failure = yield* failedPass(request, logs, space, { work });
    if (failure !== undefined) request.onSuspicion?.(failure);
  }
  let passes: Generator<void> | undefined;
  let stalledPairs = 0;
  const share = interleaveWhenStalled(options);
  const onPair = (space: StateSpace, isFurthest: boolean): void => {
    if (!isFurthest) stalledPairs += 1;
    share((passes ??= auditAll(space)), isFurthest);
  };
  const run = search({ ...options, onPair });
  const result = run.result ?? run.windowResult;
  const isAtLimit = result instanceof InputError && result.code === 'limit';
  if (isAtLimit && passes !== undefined && options.expired?.() !== true) finish(passes);
  const isCutShort = run.report.verdict === 'could not tell' && (isAtLimit || options.expired?.() === true);
  return { run: isCutShort && failure !== undefined ? withSuspicion(run, failure) : run, stalledPairs };
}

/** Why a run that conforms may do so in only some orders. */
function orderDoubt(
  request: AuditRequest,
  logsOf: LogsOf,
  run: StreamedRun,
  extraWork: number,
): Doubt | undefined {
  const { options, budget = { work: auditWork } } = request;
  const result = run.result ?? run.windowResult;
  if (run.report.verdict !== 'conforms' || result === undefined || result instanceof InputError)
    return undefined;
  // A check that fails in every order is reported as such.
  const invariants = run.report.invariants === undefined ? options.invariants : false;
  // One long instance must leave some work for the others.
  const share = request.budget === undefined ? budget.work : Math.ceil(budget.work / 4);
  const own = { work: Math.max(0, share) + extraWork };
  if (own.work > 0) {
    const rest = { ...request, options: { ...options, invariants } };
    const failure = finish(failedPass(rest, logsOf(own.work / 4), result.validation.space, own));
    if (failure !== undefined) return orderDependence(failure);
    budget.work -= Math.max(0, share - own.work);
  }
  const checks = invariants === false ? undefined : (result.validation as Run).progress?.reorderedFor;
  if (checks !== undefined) return reorderedFor(checks);
  return budget.work > 0 && options.expired?.() === true ? untriedPasses : undefined;
}

export function withDoubt<Found extends StreamedRun>(run: Found, doubt: Doubt): Found {
  const check = remarkOn({ kind: 'comparison', name: doubt.name }, doubt.waiver, doubt.reason);
  const unchecked = [...(run.report.unchecked ?? []), check];
  const doubts = [...(run.evidence?.doubts ?? []), doubt];
  return { ...run, report: { ...run.report, unchecked }, evidence: { ...run.evidence, doubts } };
}

/**
 * Once a search has spent a moment, and most of its time, on pairs that got it no further, other work gets as much time
 * as those pairs. The search may be about to decide, so it must not wait for the passes of a long run.
 */
function interleaveWhenStalled({
  expired,
}: ReportOptions): (work: Iterator<void>, isFurthest: boolean) => void {
  const { at = Infinity } = (expired ?? {}) as Partial<Deadline>;
  const started = performance.now();
  // A failure cannot be explained after the deadline.
  const patienceMs = Math.min(momentMs, (at - started) / 4);
  let latest = started;
  let stalledMs = 0;
  let sharedMs = 0;
  return (work, isFurthest) => {
    const now = performance.now();
    if (!isFurthest) stalledMs += now - latest;
    latest = now;
    if (stalledMs < Math.max(patienceMs, (now - started - sharedMs) / 2)) return;
    while (sharedMs + latest - now < momentMs + stalledMs && work.next().done !== true)
      latest = performance.now();
    sharedMs += latest - now;
  };
}

function finish<Result>(work: Iterator<void, Result>): Result {
  let step = work.next();
  while (step.done !== true) step = work.next();
  return step.value;
}

function withSuspicion<Found extends StreamedRun>(run: Found, failure: TraceReport): Found {
  // The number of orders is to blame, not a formula.
  const error = run.result instanceof SlowFormulaError ? run.result.cause : run.result;
  const cause = error instanceof InputError ? error.message : run.report.reason;
  const reason = `${suspicionText(failure)} The search for another order ended without a verdict: ${cause}`;
  const result =
    error instanceof InputError ? new InputError(error.code, reason, {}, { cause: error }) : run.result;
  return { ...run, result, report: { ...run.report, reason, failedPass: failure } };
}
