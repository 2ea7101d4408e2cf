// With "order": "clock", the search for an order decides the verdict. The passes only add to its report.
import { Checklist } from '@synod/checklist/internal';
import {
  type Deadline,
  interruptible,
  isArraySample,
  limitError,
  onDemandOf,
  renewalOf,
  type StateSpace,
  withRenewal,
} from '@synod/state-space/internal';
import { InputError } from '@synod/tla';
import type { TraceReport } from '../report/report.js';
import { SlowFormulaError } from '../report/slow-formula.js';
import type { ReportOptions } from '../run/report-run.js';
import type { WatchedOptions } from '../search/options.js';
import { BlockMatcher } from '../stream/block-matcher.js';
import type { RunRequest } from '../stream/run-matcher.js';
import type { StreamedRun } from '../stream/window-report.js';
import { orderDependence, suspicionText, untriedPasses } from '../text/causal.js';
import type { ProcessLogs } from './process-logs.js';
import { reportPass } from './report-pass.js';
import { screenPasses } from './screen.js';

/** The work that is left for the passes. Each event of each pass counts, and so does each transition. */
export interface Budget {
  work: number;
}

export const auditWork = 40_000;

/** Once the search is slow, the passes may use this much more work for each of their events. */
const workPerEvent = 20;

const momentMs = 1000;

export interface AuditRequest extends RunRequest {
  /** Receives the report of a failed pass, if the search for another order is slow. */
  readonly onSuspicion?: ((failure: TraceReport) => void) | undefined;
  /** Shared by the instances of a partitioned log. */
  readonly budget?: Budget;
}

/** @param logsOf returns a prefix of the run with at least this many events, or all of it */
export function audited<Found extends StreamedRun>(
  request: AuditRequest,
  logsOf: (events: number) => ProcessLogs,
  search: (options: ReportOptions & WatchedOptions) => Found,
): Found {
  const { options, budget = { work: auditWork } } = request;
  let failure: TraceReport | undefined;
  function* auditAll(space: StateSpace): Generator<void> {
    const logs = logsOf(Infinity);
    const work = auditWork + workPerEvent * logs.length * logs.processes.length;
    failure = yield* failedPass(request, logs, space, { work });
    if (failure !== undefined) request.onSuspicion?.(failure);
  }
  let passes: Generator<void> | undefined;
  const share = timeSharer(options);
  const run = search({
    ...options,
    onPair: (space, isFurthest) => share((passes ??= auditAll(space)), isFurthest),
  });
  const result = run.result ?? run.windowResult;
  const isAtLimit = result instanceof InputError && result.code === 'limit';
  if (isAtLimit && passes !== undefined && options.expired?.() !== true) finish(passes);
  const isCutShort = run.report.verdict === 'could not tell' && (isAtLimit || options.expired?.() === true);
  if (isCutShort && failure !== undefined) return withSuspicion(run, failure);
  if (run.report.verdict !== 'conforms' || result === undefined || result instanceof InputError) return run;
  // A check that fails in every order is reported as such.
  const invariants = run.report.invariants === undefined ? options.invariants : false;
  if (budget.work > 0 && (failure === undefined || invariants === false)) {
    const rest = { ...request, options: { ...options, invariants } };
    failure = finish(failedPass(rest, logsOf(budget.work / 4), result.validation.space, budget));
  }
  const hasTimedOut = budget.work > 0 && options.expired?.() === true;
  if (failure === undefined && !hasTimedOut) return run;
  budget.work = 0;
  const doubt = failure === undefined ? untriedPasses : orderDependence(failure);
  const checklist = new Checklist();
  checklist.add({ kind: 'comparison', name: doubt.name });
  checklist.waive({ kind: 'comparison', name: doubt.name }, doubt.waiver, doubt.reason);
  const unchecked = [...(run.report.unchecked ?? []), ...checklist.conclude().unchecked];
  const doubts = [...(run.evidence?.doubts ?? []), doubt];
  return { ...run, report: { ...run.report, unchecked }, evidence: { ...run.evidence, doubts } };
}

/**
 * Once a search has spent a moment, and most of its time, on pairs that got it no further, other work gets as much time
 * as those pairs. The search may be about to decide, so it must not wait for the passes of a long run.
 */
function timeSharer({ expired }: ReportOptions): (work: Iterator<void>, isFurthest: boolean) => void {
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

/** @param searched the space of the search, for a model that has none of its own */
function* failedPass(
  request: RunRequest,
  logs: ProcessLogs,
  searched: StateSpace,
  budget: Budget,
): Generator<void, TraceReport | undefined> {
  const { log, model } = request;
  if (logs.processes.length < 2) return undefined;
  const invariants = 'judge' in model ? request.options.invariants === true : request.options.invariants;
  const options = { ...request.options, invariants, strict: false, shrink: false, suggestHidden: false };
  // An event takes longer to order among more processes.
  const weight = Math.ceil(logs.processes.length / 32);
  const mayContinue = (events: number): boolean => (budget.work -= weight * events) > 0;
  try {
    const matcher = interruptible(options.expired, () => {
      const space = 'judge' in model ? searched : (onDemandOf(model) ?? model).space;
      return new BlockMatcher({ ...log.header, order: 'total' }, budgeted(space, budget), options);
    });
    for (const end of screenPasses(logs, matcher, {
      ...options,
      endsAtViolation: true,
      mayContinue,
    })) {
      if (end === 'paused') yield;
      if (end === 'paused' || end.status !== 'failed') continue;
      const { report, result } = reportPass({ ...request, options, showsStates: false }, logs, end.observer);
      const isUndefined = result instanceof InputError && result.code === 'evaluation';
      const isViolated = report.invariants?.some((problem) => problem.status === 'violated') === true;
      if (report.verdict === 'diverges' || isViolated || isUndefined) return report;
      if (!mayContinue(logs.length)) break;
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
  }
  return undefined;
}

function budgeted(space: StateSpace, budget: Budget): StateSpace {
  const steps: StateSpace['steps'] = (state, query) => {
    const found = [...space.steps(state, query)];
    if (!isArraySample(query)) budget.work -= Math.max(1, found.length);
    if (budget.work < 0) throw limitError('the passes take too much work', undefined);
    return found;
  };
  const renewal = renewalOf(space);
  return withRenewal({ ...space, steps }, { ...renewal, renew: () => budgeted(renewal.renew(), budget) });
}
