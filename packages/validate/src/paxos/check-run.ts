// The verdict on one run of any implementation of Paxos.

import { InputError } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import {
  concludeTrace,
  inconclusiveVerdict,
  type MatchReport,
  orderDependence,
  orderWarnings,
  skippedReasons,
  type Trace,
  type TraceReport,
  traceReportFields,
  untriedPasses,
} from '@synod/trace-validation/internal';
import { stepBelowVote } from './below-vote.js';
import { explain } from './explain.js';
import { handoverConflict } from './handover.js';
import { History } from './history.js';
import type { Line } from './lines.js';
import { LineMatcher, type MatcherSettings, type Violation } from './matcher.js';
import { type Lane, type Merge, merge, nodeLanes, recordedLanes } from './merge.js';
import { failedPass } from './passes.js';
import { type OpenedRun, rejection } from './rejection.js';
import { divergenceReport } from './report.js';
import { RunLines } from './run-lines.js';
import { countSituations } from './situations.js';
import { uncheckedProperties } from './unchecked.js';

export interface PaxosRun {
  readonly trace: Trace;
  readonly logs: RunLines['logs'];
}

/** What a report rests on. */
export interface CheckedRun {
  readonly lines: RunLines;
  readonly merged: Merge;
  /** As far as the module alone takes the lines. It differs from `merged` if they break VotesIncrease. */
  readonly byModule: Merge;
  readonly cause?: Violation | undefined;
  readonly evidence?: readonly Line[] | undefined;
}

export interface PaxosOptions extends Pick<MatcherSettings, 'loadModel' | 'search'> {
  readonly together?: boolean | undefined;
  /** Called before the lines are closed. */
  readonly onChecked?: ((report: TraceReport, run: CheckedRun) => void) | undefined;
}

/**
 * Invalid input yields an inconclusive report that gives the reason.
 *
 * @param streamed the lines, if the caller has read them. The trace then needs only `streamed.events`
 */
export function checkRun({ trace, logs }: PaxosRun, options: PaxosOptions, streamed?: RunLines): TraceReport {
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1000;
  const base = {
    ...traceReportFields(logs.flat(), trace),
    ...(streamed && { events: streamed.length }),
    engine: 'spec',
    warnings: trace.warnings,
  } as const;
  let lines = streamed;
  try {
    lines ??= new RunLines(trace.header, logs, options.together);
    if (streamed === undefined) for (const event of trace.events) lines.push(event);
    return { ...checkLines(trace, lines, base, options), seconds: seconds() };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return concludeTrace({
      ...base,
      against: base.spec,
      matched: 0,
      ...inconclusiveVerdict(error),
      seconds: seconds(),
    });
  } finally {
    if (streamed === undefined) lines?.close();
  }
}

function checkLines(
  trace: Trace,
  lines: RunLines,
  base: Omit<MatchReport, 'against' | 'matched' | 'verdict' | 'seconds'>,
  options: PaxosOptions,
): TraceReport {
  lines.assertAcceptorsListed();
  const match: OpenedRun['match'] = (order, excused) =>
    merge(lines, order, new LineMatcher(lines, options), excused);
  const lanes = lines.isUnordered ? nodeLanes(lines) : recordedLanes(trace, lines);
  let unreported: readonly [promise: Line, decision: Line] | undefined;
  const onDecided = (promise: Line, decision: Line): void => void (unreported ??= [promise, decision]);
  const byModule =
    (trace.header.order === 'causal' ? failedPass(lines, lanes, options) : undefined) ??
    merge(lines, lanes, new LineMatcher(lines, { ...options, onDecided }));
  const below = byModule.violations.length === 0 ? stepBelowVote(lines, byModule) : undefined;
  const merged =
    below === undefined ? byModule : merge(lines, lanes, refusing(below, new LineMatcher(lines, options)));
  const rejected = merged.violations.length === 0 ? undefined : rejection({ trace, lines, match }, merged);
  const misordered = trace.header.order === 'total' ? lines.lineOrder.warnings : orderWarnings(trace);
  const found: MatchReport = {
    ...base,
    ...(lines.isUnordered && { order: 'clock' }),
    against: counted(lines.acceptors.size, 'acceptor'),
    matched: merged.matched,
    warnings: [...trace.warnings, ...misordered],
    ...(rejected?.outcome ?? { verdict: 'conforms' }),
    seconds: 0,
  };
  const leftOut = trace.leftOut?.filter(({ fragment }) => fragment === undefined);
  const uncompared = [...skippedReasons({ leftOut }), ...misordered];
  const isAudited = trace.header.order === 'clock' && rejected === undefined;
  const doubts = [...tornLines(trace), ...(isAudited ? audit(lines, lanes, options) : [])];
  let report = concludeTrace(found, { uncompared, doubts, dropped: trace.header.dropped });
  if (report.verdict === 'conforms') {
    const history = new History(lines, merged);
    const unchecked = [...(report.unchecked ?? []), ...uncheckedProperties(merged, history, unreported)];
    const reason = handoverConflict(history);
    report =
      reason === undefined
        ? { ...report, unchecked, situations: countSituations(history) }
        : concludeTrace({ ...found, verdict: 'could not tell', reason });
  }
  options.onChecked?.(report, {
    lines,
    merged,
    byModule,
    cause: rejected?.cause,
    evidence: rejected?.evidence,
  });
  return report;
}

function refusing(below: Line, matcher: LineMatcher): Pick<LineMatcher, 'take' | 'violationOf'> {
  return {
    take: (line) => line.index !== below.index && matcher.take(line),
    violationOf: (line) =>
      line.index === below.index
        ? { line, rule: 'VotesIncrease', slotKey: line.key }
        : matcher.violationOf(line),
  };
}

/** A node flushes a line before it acts on it, so a run that conforms without its torn lines passes. */
function tornLines({ leftOut = [] }: Trace): readonly (typeof untriedPasses)[] {
  const [first, ...others] = leftOut.filter(({ fragment }) => fragment !== undefined);
  if (first === undefined) return [];
  const name = `the torn line ${first.file}:${first.lines[0]}${others.length > 0 ? ` and ${others.length} more` : ''}`;
  return [{ name, waiver: 'not-recorded', reason: 'skipped, and the rest of the run conforms' }];
}

const auditWork = 20_000;

/** With "clock", a failed pass is a doubt, and so is a timeout. */
function audit(
  lines: RunLines,
  lanes: readonly Lane[],
  settings: MatcherSettings,
): readonly (typeof untriedPasses)[] {
  try {
    const pass = failedPass(lines, lanes, settings, auditWork);
    if (pass === undefined) return [];
    const [cause] = pass.violations as [Violation];
    const history = new History(lines, pass);
    const divergence = divergenceReport(pass, cause, explain(cause, history), history, undefined);
    return [orderDependence({ divergence })];
  } catch (error) {
    if (error instanceof InputError) return [untriedPasses];
    throw error;
  }
}
