// The verdict on a run of any implementation against ObservedRaft.tla or ObservedLog.tla.

import { formatError, InputError } from '@synod/tla';
import {
  concludeTrace,
  corruptLineReason,
  gapText,
  type MatchReport,
  mixedOrderWarning,
  silentLogWarning,
  skippedReasons,
  sumRecords,
  type TraceReport,
} from '@synod/trace-validation/internal';
import type { LogOptions } from '../replicated-log/validate.js';
import { isCertain, unreadWarning } from './malformed.js';
import { serverList } from './monitor.js';
import {
  type Attempt,
  askForOrder,
  checkInOrder,
  dependsOnOrder,
  failureText,
  guessBehind,
} from './orders.js';
import { divergenceReport } from './report.js';
import { placeholderVote } from './roster.js';
import { type ObservedContext, openRun, type Run } from './run.js';
import { assessSafety } from './safety.js';
import type { ObservedSource } from './survey.js';
import { uncheckedProperties } from './unchecked.js';

/**
 * Invalid input yields an inconclusive report that gives the reason.
 *
 * @param sources the files of one run; at least one
 */
export async function validateObserved(
  spec: string,
  sources: readonly ObservedSource[],
  options: LogOptions,
  context: ObservedContext,
): Promise<TraceReport> {
  const started = performance.now();
  const seconds = (): number => (performance.now() - started) / 1000;
  const files = sources.map(({ file }) => file);
  const base = {
    files,
    spec,
    against: spec,
    engine: 'window',
    order: 'total',
    events: 0,
    matched: 0,
  } as const;
  let malformed: InputError | undefined;
  try {
    const run = await openRun(spec, sources as Run['sources'], options.follow === true, context);
    malformed = run.survey?.malformed;
    const attempt = await checkInOrder(run, options.together === true);
    const { order, matched, failure, warning } = attempt;
    const verdict = await verdictOf(run, attempt, context);
    if (malformed !== undefined && !(verdict.verdict === 'diverges' && stands(run, attempt))) throw malformed;
    const skippedLines = run.streams.flatMap(({ leftOut }) => leftOut);
    const records = sumRecords(run.streams.map((stream) => stream.records));
    const uncompared = [
      ...(warning === undefined ? [] : [warning]),
      ...(failure === undefined ? absentLines(run) : []),
    ];
    const match: MatchReport = {
      ...base,
      against: `voters ${serverList(run.constants.voters)}`,
      order,
      events: run.survey?.events ?? matched + (failure === undefined ? 0 : 1),
      matched,
      warnings: [
        ...run.streams.flatMap(({ warnings }) => warnings),
        ...(run.survey?.emptyFiles.map(silentLogWarning) ?? []),
        ...uncompared,
        ...(malformed === undefined ? [] : [unreadWarning(malformed)]),
      ].concat(mixedOrderWarning(run.streams.map(({ header }) => header)) ?? []),
      ...(skippedLines.length === 0 ? {} : { skippedLines }),
      ...(records && { records }),
      ...verdict,
      seconds: seconds(),
    };
    const dropped = run.streams.flatMap(({ header }) => header.dropped ?? []);
    const evidence = { uncompared: [...skippedReasons({ leftOut: skippedLines }), ...uncompared], dropped };
    const report = concludeTrace(match, evidence);
    if (report.verdict !== 'conforms') return report;
    return {
      ...report,
      unchecked: [...(report.unchecked ?? []), ...uncheckedProperties(attempt)],
      situations: run.specification.situations.map((name) => ({
        name,
        count: attempt.situations.count(name),
      })),
    };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const reason = formatError(malformed ?? error);
    return concludeTrace({ ...base, verdict: 'could not tell', reason, warnings: [], seconds: seconds() });
  }
}

function absentLines(run: Run): readonly string[] {
  const truncated = run.survey?.truncatedProcess;
  const silent = serversWithoutFile(run);
  return [
    ...(truncated === undefined ? [] : [`the clocks show that the last lines of ${truncated} are missing.`]),
    ...(silent.length === 0 ? [] : [`there are no lines of ${serverList(silent)} to check. ${askForFiles}.`]),
  ];
}

function stands({ guessesVoters, survey }: Run, { failure, order, isRealTime }: Attempt): boolean {
  const isTotal = order === 'total' && isRealTime === true;
  const known = { statesVoters: guessesVoters !== true, isGapless: survey?.isGapless === true, isTotal };
  return failure !== undefined && isCertain(failure, known);
}

async function verdictOf(
  run: Run,
  attempt: Attempt,
  { openProject }: ObservedContext,
): Promise<Pick<TraceReport, 'verdict' | 'reason' | 'divergence'>> {
  const { failure, repaired, skippedEntry } = attempt;
  if (failure === undefined) {
    if (skippedEntry !== undefined) return { verdict: 'could not tell', reason: formatError(skippedEntry) };
    if (repaired === undefined)
      return run.guessesVoters === true ? unknownVoters(run) : { verdict: 'conforms' };
    const reason = `${failureText(repaired)}. Later lines restore it, and without a common order it is unclear whether it was already decided. ${askForOrder}.`;
    return { verdict: 'could not tell', reason };
  }
  const gap = run.streams.find(({ header }) => header.gap !== undefined)?.header.gap;
  const doubt =
    (dependsOnOrder(failure) ? missingLines(run) : undefined) ??
    (run.survey && placeholderVote(run.survey.roster.candidates, run.survey.servers)) ??
    guessBehind(failure, attempt.guess) ??
    attempt.doubt;
  const skipped = { leftOut: run.streams.flatMap(({ leftOut }) => leftOut), header: run.streams[0].header };
  const reason =
    (gap && gapText(gap)) ??
    corruptLineReason({ outcome: { first: failure.line.event } }, skipped) ??
    (doubt && `${failureText(failure)}. ${doubt}.`);
  if (reason !== undefined) return { verdict: 'could not tell', reason };
  const safety = await assessSafety(run, failure, attempt.order === 'total' && attempt.isRealTime === true);
  const divergence = await divergenceReport(attempt, failure, run.specification, safety, await openProject());
  return { verdict: 'diverges', divergence };
}

function unknownVoters({ constants }: Run): Pick<TraceReport, 'verdict' | 'reason'> {
  const voters = JSON.stringify(constants.voters);
  const reason = `the header does not list the voters, so a quorum that is too small would pass if one of them logged nothing. List them all, also the silent ones, as in "constants": {"Voters": ${voters}}, or pass --constant 'Voters=${voters.replaceAll("'", '\\u0027')}'.`;
  return { verdict: 'could not tell', reason };
}

/** Says which server's lines appear to be missing. They could have what a rejected line waits for. */
function missingLines(run: Run): string | undefined {
  const truncated = run.survey?.truncatedProcess;
  if (truncated !== undefined) return `But the clocks show that the last lines of ${truncated} are missing`;
  const silent = serversWithoutFile(run);
  return silent.length === 0 ? undefined : `But there are no lines of ${serverList(silent)}. ${askForFiles}`;
}

const askForFiles =
  'Pass the files of all servers with --together; that of a server that never ran needs only its header';

/** The voters without lines, if each server has its own file and too few files are empty. */
function serversWithoutFile({ survey, sources, constants }: Run): readonly string[] {
  if (survey === undefined) return [];
  const silent = constants.voters.filter((voter) => !survey.servers.has(voter));
  const isSplit = sources.length > 1 || survey.servers.size === 1;
  return isSplit && silent.length > survey.emptyFiles.length ? silent : [];
}
