// Checks a run of ObservedRaft synchronously. Its lines are in total order and none is missing, so nothing is merged.

import { formatError, InputError } from '@synod/tla';
import {
  concludeTrace,
  type MatchReport,
  type Trace,
  type TraceReport,
  traceReportFields,
} from '@synod/trace-validation/internal';
import { singlePrefixDivergence } from '../divergence.js';
import { EntryTable } from './entry-table.js';
import { declaredConstants } from './header.js';
import { isCertain, unreadWarning } from './malformed.js';
import type { Failure } from './merge.js';
import { type Monitor, serverList } from './monitor.js';
import { failureText, guessBehind } from './orders.js';
import { observedRaft } from './raft/specification.js';
import { lineReport, ruleReport } from './report.js';
import { configuredVoters, likelyVoters, placeholderVote, Roster } from './roster.js';
import { Situations } from './situations.js';
import { type Step, stepReader } from './steps.js';
import { uncheckedProperties } from './unchecked.js';

export const raftActions: readonly string[] = Object.keys(observedRaft.signatures);

const readStep = stepReader(observedRaft.name, observedRaft.signatures);

function rosterOf(steps: readonly Step[], firstIndex: number): Roster {
  const roster = new Roster(firstIndex);
  for (const step of steps) roster.add(step);
  return roster;
}

function readSteps({ events }: Trace): { readonly steps: readonly Step[]; readonly malformed?: InputError } {
  const steps: Step[] = [];
  try {
    for (const event of events) steps.push(readStep(event));
    return { steps };
  } catch (error) {
    if (error instanceof InputError) return { steps, malformed: error };
    throw error;
  }
}

/** @throws InputError for invalid input that no violation precedes, or if neither the header nor a Configure line lists the voters */
export function checkRaftRun(trace: Trace, files: readonly string[]): TraceReport {
  const declared = declaredConstants(trace.header);
  const { firstIndex } = declared;
  const { steps, malformed } = readSteps(trace);
  const inferVoters = malformed === undefined ? configuredVoters : likelyVoters;
  const voters = declared.voters ?? inferVoters(rosterOf(steps, firstIndex), undefined);
  if (voters === undefined)
    throw new InputError(
      'no-constants',
      'list all voters as "Voters" in "constants", or log an initial Configure.',
    );
  const [table, situations] = [new EntryTable(), new Situations()];
  try {
    const constants = { ...declared, voters };
    const monitor = observedRaft.createMonitor({ constants, table, situations, order: 'total' });
    const failure = firstFailure(monitor, steps);
    const skipped = failure === undefined ? monitor.skippedEntry?.() : undefined;
    const guess = monitor.guess?.();
    const report = concludeTrace({
      ...traceReportFields(files, trace),
      against: `voters ${serverList(voters)}`,
      engine: 'window',
      matched: failure?.line.index ?? steps.length,
      warnings: malformed === undefined ? [] : [unreadWarning(malformed)],
      seconds: 0,
      verdict: 'conforms',
      ...(skipped && { verdict: 'could not tell', reason: formatError(skipped) }),
      ...(failure && rejection(failure, rosterOf(steps, firstIndex), guess)),
    });
    const known = { statesVoters: declared.voters !== undefined, isGapless: true, isTotal: true };
    const stands = report.verdict === 'diverges' && isCertain(failure as Failure, known);
    if (malformed !== undefined && !stands) throw malformed;
    if (report.verdict !== 'conforms') return report;
    const { committedCount } = monitor;
    return {
      ...report,
      unchecked: uncheckedProperties({ committedCount, situations, isRealTime: true, guess }),
    };
  } finally {
    table.close();
  }
}

function firstFailure(monitor: Monitor, steps: readonly Step[]): Failure | undefined {
  for (const [index, step] of steps.entries()) {
    let violation = monitor.step(step, false);
    if (violation?.status === 'deferred') violation = monitor.step(step, true);
    if (violation === undefined) continue;
    const line = { event: step.event, step, index };
    return { server: undefined, line, rule: violation.rule, isFinal: true, ...violation.explain() };
  }
  return undefined;
}

function rejection(
  failure: Failure,
  { candidates, replicas }: Roster,
  guess: string | undefined,
): Pick<MatchReport, 'verdict' | 'reason' | 'divergence'> {
  const doubt = placeholderVote(candidates, replicas) ?? guessBehind(failure, guess);
  if (doubt !== undefined) return { verdict: 'could not tell', reason: `${failureText(failure)}. ${doubt}.` };
  const { line, message } = failure;
  const next = {
    event: lineReport(line, undefined),
    kind: 'action',
    message,
    conjuncts: [],
    possible: [],
  } as const;
  const rule = ruleReport(failure, observedRaft);
  return { verdict: 'diverges', divergence: { ...singlePrefixDivergence(line.index, [next], []), rule } };
}
