import { InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import {
  concludeTrace,
  type MatchReport,
  skippedReasons,
  type TraceEvidence,
} from '../report/conclude-trace.js';
import { type Doubt, doubtsOf } from '../report/doubts.js';
import type { InstanceKey, InstanceReport, InvariantReport, TraceReport } from '../report/report.js';
import type { Activity } from '../run/activity.js';
import type { ModelValidation, ReportedRun, ReportOptions } from '../run/report-run.js';
import type { Run } from '../run/run.js';
import type { SafetyResult } from '../safety/invariants.js';
import { withInstance } from '../text/instances.js';
import type { Trace } from '../trace.js';

/** The number of diverging instances, and of inconclusive ones, that a report lists. */
const maxListed = 5;

/** The number of distinct warnings that a report keeps. Those with a location differ between instances. */
const maxWarnings = 10;

/** What the totals need to know about an instance. */
export interface InstanceOutcome extends Pick<TraceReport, 'verdict' | 'matched'> {
  readonly problems: readonly Problem[];
}

/** An invariant that is violated or undecided: the first report of it, and the number of instances that have one. */
interface Problem {
  readonly first: InvariantReport;
  count: number;
}

interface Listed {
  /** The position in the log at which the instance went wrong. */
  readonly rank: number;
  readonly report: InstanceReport;
  readonly result: ReportedRun['result'];
}

/** What the report of a log takes from the log itself. */
export interface LogFacts extends Pick<Trace, 'header' | 'warnings' | 'leftOut'> {
  readonly fields: Omit<MatchReport, 'verdict' | 'matched' | 'warnings'>;
  readonly activity: Activity;
  readonly instances: number;
  readonly unfinished: number | undefined;
  /** Why the log was not read to its end. */
  readonly stop: { readonly error: InputError; readonly reason: string } | undefined;
}

/** Adds up the results of a log's instances, in bounded memory. */
export class Summary {
  matched = 0;
  diverging = 0;
  inconclusive = 0;
  /** Whether an instance has conformed with no problem. Its evidence then also stands for the clean runs. */
  hasCleanEvidence = false;
  readonly #listed: { readonly [verdict in TraceReport['verdict']]: Listed[] } = {
    conforms: [],
    diverges: [],
    'could not tell': [],
  };
  readonly #problems = new Map<string, Problem>();
  readonly #warnings = new Set<string>();
  #omitsWarnings = false;
  #uncompared: string | undefined;
  #reordered: TraceEvidence['reordered'];
  #orderDependence: Doubt | undefined;
  #space: TraceEvidence['space'];
  #safety: Omit<SafetyResult, 'problems'> | undefined;

  /** Whether the report would list an instance with this verdict. */
  lists(verdict: TraceReport['verdict'], rank: number): boolean {
    const listed = this.#listed[verdict];
    if (verdict === 'conforms') return listed.length === 0;
    return rank < (listed[maxListed - 1]?.rank ?? Number.POSITIVE_INFINITY);
  }

  /** Whether the report would show an instance's problems: it is listed, or is the first to have one of them. */
  showsProblems({ verdict, invariants = [] }: TraceReport, rank: number): boolean {
    const isListed = verdict !== 'conforms' && this.lists(verdict, rank);
    return isListed || invariants.some((problem) => !this.#problems.has(problemKey(problem)));
  }

  /** Records the evidence of an instance that had a validation of its own. `count` adds it to the totals. */
  record(key: InstanceKey, rank: number, run: ReportedRun, afterFinal = false): InstanceOutcome {
    const { report, result, evidence: { space, safety, reordered, doubts } = {} } = run;
    const { verdict, matched, invariants = [] } = report;
    if (this.lists(verdict, rank)) {
      const listed = this.#listed[verdict];
      listed.push({ rank, result, report: instanceReport(key, report, afterFinal) });
      listed.sort((a, b) => a.rank - b.rank).splice(maxListed);
    }
    for (const warning of report.warnings)
      if (!invariants.some(({ message }) => message === warning)) this.#warn(warning);
    if (!(result instanceof InputError)) this.addUncompared(result.validation.warnings);
    this.#orderDependence ??= doubts?.find(({ waiver }) => waiver === 'order-dependent');
    this.#space ??= space;
    this.#reordered ??= reordered;
    if (safety !== undefined && !(result instanceof InputError) && result.validation.outcome.conforms)
      this.#addSafety(safety);
    const standsForOthers = safety?.held.every(({ isPerRun }) => isPerRun !== true) ?? true;
    if (verdict === 'conforms' && invariants.length === 0 && standsForOthers) this.hasCleanEvidence = true;
    return { verdict, matched, problems: invariants.map((problem) => this.#problemLike(problem, key)) };
  }

  count({ verdict, matched, problems }: InstanceOutcome): void {
    this.matched += matched;
    if (verdict === 'diverges') this.diverging += 1;
    if (verdict === 'could not tell') this.inconclusive += 1;
    for (const problem of problems) problem.count += 1;
  }

  /** @param warnings a message for each part of the events that could not be compared */
  addUncompared(warnings: readonly string[]): void {
    this.#uncompared ??= warnings[0];
    for (const warning of warnings) this.#warn(warning);
  }

  conclude(log: LogFacts, options: ReportOptions): ReportedRun {
    const listed = [...this.#listed.diverges, ...this.#listed['could not tell']];
    const { diverging, inconclusive, matched } = this;
    const { unfinished, stop } = log;
    const instances = {
      total: log.instances,
      diverging,
      inconclusive,
      ...(unfinished === undefined ? {} : { unfinished }),
      reports: listed.map(({ report }) => report),
    };
    const omitted = this.#omitsWarnings ? ['the warnings of further instances are omitted'] : [];
    const stopped = stop !== undefined && diverging > 0 ? [stop.reason] : [];
    const warnings = [...log.warnings, ...this.#warnings, ...omitted, ...stopped];
    const problems = [...this.#problems.values()]
      .map(withCount)
      .toSorted((a, b) => Number(b.status === 'violated') - Number(a.status === 'violated'));
    const sample = listed.length === 0 && stop === undefined ? this.#listed.conforms[0]?.result : undefined;
    const isMatched = sample !== undefined && !(sample instanceof InputError);
    const evidence = {
      space: this.#space,
      actions: log.activity.actions,
      doubts: isMatched
        ? doubtsOf(log.activity, log.header, sample.validation.space).concat(this.#orderDependence ?? [])
        : [],
      dropped: log.header.dropped,
      reordered: this.#reordered,
      safety: { held: [], ...this.#safety, problems },
      uncompared: [...skippedReasons(log), ...(this.#uncompared === undefined ? [] : [this.#uncompared])],
    };
    const outcome = this.#outcome(listed[0]?.report, stop?.reason);
    const report = concludeTrace(
      { ...log.fields, matched, ...outcome, warnings, ...(log.instances > 0 && { instances }) },
      evidence,
      options,
    );
    const first = listed[0] ?? this.#listed.conforms[0];
    const result =
      stop !== undefined && diverging === 0 ? stop.error : resultOf(report, first as Listed, listed);
    return { report, result };
  }

  #outcome(
    first: InstanceReport | undefined,
    stop: string | undefined,
  ): Pick<MatchReport, 'verdict' | 'reason' | 'divergence'> {
    if (stop !== undefined && this.diverging === 0) return { verdict: 'could not tell', reason: stop };
    if (first === undefined) return { verdict: 'conforms' };
    const { verdict, divergence, reason, key } = first;
    return {
      verdict,
      ...(divergence === undefined ? {} : { divergence }),
      ...(reason === undefined ? {} : { reason: withInstance(reason, key) }),
    };
  }

  /** An invariant has held only if it has in every instance. */
  #addSafety(safety: SafetyResult): void {
    const held = (this.#safety ?? safety).held.flatMap((known) => {
      const own = safety.held.find(({ kind, name }) => kind === known.kind && name === known.name);
      return own === undefined ? [] : { ...known, remainder: known.remainder ?? own.remainder };
    });
    this.#safety = { ...safety, held };
  }

  #problemLike(report: InvariantReport, key: InstanceKey): Problem {
    const name = problemKey(report);
    const problem = this.#problems.get(name) ?? {
      first: { ...report, message: withInstance(report.message, key) },
      count: 0,
    };
    this.#problems.set(name, problem);
    return problem;
  }

  #warn(warning: string): void {
    if (this.#warnings.size < maxWarnings) this.#warnings.add(warning);
    else this.#omitsWarnings ||= !this.#warnings.has(warning);
  }
}

function problemKey({ status, names }: InvariantReport): string {
  return JSON.stringify([status, names]);
}

function withCount({ first, count }: Problem): InvariantReport {
  if (count < 2) return first;
  return { ...first, message: `${first.message}, and in ${counted(count - 1, 'other instance')}` };
}

/** Leaves out the skipped lines and the list of checks, which the log's report has. */
function instanceReport(key: InstanceKey, report: TraceReport, afterFinal: boolean): InstanceReport {
  const { verdict, reason, events, matched, divergence, invariants } = report;
  return {
    key,
    verdict,
    ...(reason === undefined ? {} : { reason }),
    events,
    matched,
    ...(afterFinal ? { afterFinal } : {}),
    ...(divergence === undefined ? {} : { divergence }),
    ...(invariants === undefined ? {} : { invariants }),
  };
}

/** The result of the instance that decides the verdict, with those of the listed instances. */
function resultOf(
  { reason }: TraceReport,
  { result }: Listed,
  listed: readonly Listed[],
): ReportedRun['result'] {
  if (result instanceof InputError) return result;
  // The states of a window do not line up with the events of its report.
  const instances = listed.map((entry): ModelValidation | undefined =>
    entry.result instanceof InputError || (entry.result.validation as Run).summary !== undefined
      ? undefined
      : entry.result,
  );
  return { ...result, ...(result.reason !== undefined && reason !== undefined && { reason }), instances };
}
