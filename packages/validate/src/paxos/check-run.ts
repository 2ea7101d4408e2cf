// The verdict on one run of any implementation of Paxos.

import { counted, InputError } from '@synod/tla';
import {
  concludeTrace,
  inconclusiveVerdict,
  type MatchReport,
  orderWarnings,
  strictReasons,
  type Trace,
  type TraceReport,
  traceReportFields,
} from '@synod/trace-validation/internal';
import { explain } from './explain.js';
import { History } from './history.js';
import { placeText } from './line-text.js';
import type { Line } from './lines.js';
import { LineMatcher, type MatcherSettings, type Violation } from './matcher.js';
import { type Merge, merge, nodeLanes, recordedLanes } from './merge.js';
import { type OpenedRun, rejection } from './rejection.js';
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
  readonly cause?: Violation | undefined;
  readonly evidence?: readonly Line[] | undefined;
}

export interface PaxosOptions extends Pick<MatcherSettings, 'loadModel' | 'search'> {
  readonly strict?: boolean | undefined;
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
    merge(lines, order, new LineMatcher(lines, { ...options, allowsLuck: true }), excused);
  const lanes = lines.isUnordered ? nodeLanes(lines) : recordedLanes(trace, lines);
  // Trying the stricter rule first lists a proposal as lucky only if no order of the lines satisfies it.
  const strict = merge(lines, lanes, new LineMatcher(lines, options));
  const lucky = strict.violations.find(({ rule }) => rule === 'AdoptsHighestVote');
  const merged = lucky === undefined ? strict : match(lanes);
  const rejected =
    merged.violations.length === 0 ? undefined : rejection({ trace, lines, match }, merged, options.strict);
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
  const uncompared = [...strictReasons(trace), ...misordered];
  let report = concludeTrace(found, { uncompared, dropped: trace.header.dropped }, options);
  if (report.verdict === 'conforms') {
    const history = new History(lines, merged);
    const luck =
      lucky &&
      `${placeText(lucky.line)}: ${explain(lucky, new History(lines, strict)).message}. It could no longer be chosen, which is luck unless a leader adopts whole logs; --deny safe-by-luck forbids it`;
    const unchecked = [...(report.unchecked ?? []), ...uncheckedProperties(merged, history, luck)];
    report = { ...report, unchecked, situations: countSituations(history) };
  }
  options.onChecked?.(report, { lines, merged, cause: rejected?.cause, evidence: rejected?.evidence });
  return report;
}
