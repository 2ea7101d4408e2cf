// Validates a run of any implementation against ObservedRaft.tla or ObservedLog.tla.

import {
  concludeTrace,
  corruptLineReason,
  gapText,
  type MatchReport,
  strictReasons,
  type TraceEvent,
  type TraceReport,
  type TraceStream,
} from '@synod/conformance/internal';
import { counted, formatError, InputError } from '@synod/tla';
import type { LogOptions } from '../log-runs/validate.js';
import type { Project } from '../project.js';
import { EntryTable } from './entry-table.js';
import { assertSameRun, declaredConstants } from './header.js';
import { byClock, byTime, linesOf, serverLanes, take } from './lanes.js';
import { observedLog } from './log/specification.js';
import { type Failure, type Lane, type MergeResult, merge, type Precedes } from './merge.js';
import { type Constants, type ObservedSpecification, serverList } from './monitor.js';
import { observedRaft } from './raft/specification.js';
import { divergenceReport } from './report.js';
import { type Step, stepReader } from './steps.js';
import { inferVoters, type ObservedSource, type Survey, surveyRun } from './survey.js';

export interface ObservedContext {
  readonly openProject: () => Promise<Project>;
  readonly expired: () => boolean;
  readonly progress: (message: string) => void;
}

export interface ObservedOptions extends LogOptions {
  /** The only source is read once, in line order, and a violation is reported as soon as its line arrives. */
  readonly follow?: boolean;
}

/** A run whose headers have been read. */
interface Run {
  readonly sources: readonly ObservedSource[];
  readonly streams: readonly [TraceStream, ...TraceStream[]];
  readonly specification: ObservedSpecification;
  readonly constants: Constants;
  readonly readStep: (event: TraceEvent) => Step;
  /** Absent when following. */
  readonly survey: Survey | undefined;
  readonly onProgress: (matched: number) => void;
}

/** The result of one order of the lines. */
interface Attempt extends MergeResult {
  readonly committedCount: number;
  readonly counts: readonly number[];
  readonly order: TraceReport['order'];
  /** Why the violation, if there is one, may be due to the input. */
  readonly doubt?: string | undefined;
  readonly warning?: string | undefined;
}

/** Invalid input yields an inconclusive report that gives the reason. */
export async function validateObserved(
  spec: string,
  sources: readonly ObservedSource[],
  options: ObservedOptions,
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
  try {
    const run = await openRun(spec, sources, options, context);
    const attempt = await chooseOrder(run, options);
    const skippedLines = run.streams.flatMap(({ leftOut }) => leftOut);
    const uncompared = attempt.warning === undefined ? [] : [attempt.warning];
    const match: MatchReport = {
      ...base,
      against: `voters ${serverList(run.constants.voters)}`,
      order: attempt.order,
      events: run.survey?.events ?? attempt.matched + attempt.failures.length,
      matched: attempt.matched,
      warnings: [
        ...run.streams.flatMap(({ warnings }) => warnings),
        ...uncompared,
        ...ignoredOptions(attempt, options),
      ],
      ...(skippedLines.length === 0 ? {} : { skippedLines }),
      ...(await verdictOf(run, attempt, context)),
      seconds: seconds(),
    };
    const evidence = { uncompared: [...strictReasons({ leftOut: skippedLines }), ...uncompared] };
    return withVacuity(concludeTrace(match, evidence, options), attempt);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const reason = formatError(error);
    return concludeTrace({ ...base, verdict: 'could not tell', reason, warnings: [], seconds: seconds() });
  }
}

async function openRun(
  spec: string,
  sources: readonly ObservedSource[],
  { follow }: ObservedOptions,
  { expired, progress }: ObservedContext,
): Promise<Run> {
  const specification = spec === observedLog.name ? observedLog : observedRaft;
  const opened = [];
  for (const source of sources) opened.push({ source, stream: await source.open() });
  const streams = opened.map(({ stream }) => stream) as [TraceStream, ...TraceStream[]];
  const [{ header }] = streams;
  const { file } = sources[0] as ObservedSource;
  assertSameRun(streams.map((stream) => stream.header));
  for (const stream of streams) declaredConstants(stream.header);
  const { voters, firstIndex } = declaredConstants(header);
  const readStep = stepReader(spec, specification.signatures);
  const reporter = (text: string) => (events: number) => {
    if (follow !== true && events % 1024 !== 0) return;
    progress(`${file}: ${events} events ${text}`);
    if (expired())
      throw new InputError(
        'limit',
        `timed out after ${counted(events, 'event')} ${text}: increase --timeout.`,
        { file },
      );
  };
  const run = { sources, streams, specification, readStep, onProgress: reporter('matched') };
  if (follow !== true) {
    const survey = await surveyRun(opened, readStep, firstIndex, reporter('read'));
    return { ...run, survey, constants: { voters: voters ?? inferVoters(survey, file), firstIndex } };
  }
  if (voters !== undefined && header.order === 'total')
    return { ...run, survey: undefined, constants: { voters, firstIndex } };
  const message = `--follow needs a trace of ${spec} in total order, whose header lists the initial voters: "constants": {"Voters": [...]}.`;
  throw new InputError('options', message, header.place);
}

async function tryOrder(
  run: Run,
  lanes: readonly Lane[],
  counts: readonly number[],
  order: Attempt['order'],
  precedes?: Precedes,
): Promise<Attempt> {
  const table = new EntryTable();
  try {
    const monitor = run.specification.createMonitor(run.constants, table);
    const result = await merge(lanes, monitor, precedes, run.onProgress);
    return {
      ...result,
      failures: result.failures.slice(0, 1).map(explained),
      committedCount: monitor.committedCount,
      counts,
      order,
    };
  } finally {
    table.close();
    for (const { lines } of lanes) await lines.return?.();
  }
}

/** Explains a failure while the entry table is still open. */
function explained(failure: Failure): Failure {
  const explanation = failure.violation.explain();
  return { ...failure, violation: { ...failure.violation, explain: () => explanation } };
}

/**
 * Uses all that the trace says about the order of its lines. If that order is only a default, and the violation could be
 * an artefact of it, the run is checked again with only each server's own order.
 */
async function chooseOrder(run: Run, { together }: ObservedOptions): Promise<Attempt> {
  const { sources, streams, survey, readStep } = run;
  const [{ header, events }] = streams;
  if (survey === undefined) return tryOrder(run, [{ lines: linesOf(events, readStep) }], [], 'total');
  const counts = [...survey.servers]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([, parts]) => parts.reduce((sum, { count }) => sum + count, 0));
  const byServer = (order: Attempt['order'], precedes?: Precedes): Promise<Attempt> =>
    tryOrder(run, serverLanes(survey, readStep), counts, order, precedes);
  const withoutTimes = (): Promise<Attempt> => byServer('clock', survey.hasClocks ? byClock : undefined);
  const isOneLane =
    header.order === 'total' &&
    sources.length === 1 &&
    (header.declaresTotalOrder === true || together !== true);
  if (isOneLane) {
    const lines = take(
      linesOf((await (sources[0] as ObservedSource).open()).events, readStep),
      survey.events,
    );
    const attempt = await tryOrder(run, [{ lines }], [survey.events], 'total');
    if (header.declaresTotalOrder === true || !dependsOnOrder(attempt)) return attempt;
    const unordered = await withoutTimes();
    if (unordered.failures.length > 0)
      return attempt.failures[0]?.line.index === unordered.failures[0]?.line.index ? attempt : unordered;
    const doubt =
      'That is a violation only if the lines are in the order in which they happened. If they are, add "order": "total" to the header. If they were merged from several servers, pass --together';
    return { ...attempt, doubt };
  }
  if (header.order === 'clock' || !survey.hasTimestamps) return withoutTimes();
  const attempt = await byServer('interval', byTime);
  const [failure] = attempt.failures;
  if (
    failure === undefined ||
    (header.order === 'interval' && header.byTime !== true) ||
    !dependsOnOrder(attempt)
  )
    return attempt;
  const warning = `${failureText(failure)}. This follows from the timestamps, which were then ignored. If the servers share a clock, add "order": "interval" to the header.`;
  const unordered = await withoutTimes();
  return unordered.failures.length > 0 ? unordered : { ...unordered, warning };
}

function dependsOnOrder({ failures: [failure] }: Attempt): boolean {
  return failure !== undefined && failure.violation.status !== 'final';
}

function failureText({ line, violation }: Failure): string {
  return formatError(
    new InputError('rule', `${violation.rule}: ${violation.explain().message}`, line.step.place),
  );
}

async function verdictOf(
  run: Run,
  attempt: Attempt,
  { openProject }: ObservedContext,
): Promise<Pick<TraceReport, 'verdict' | 'reason' | 'divergence'>> {
  const {
    failures: [failure],
    repaired,
  } = attempt;
  if (failure === undefined) {
    if (repaired === undefined) return { verdict: 'conforms' };
    const reason = `${failureText(repaired)}. Later lines restore it, and without a common order it is unclear whether it was already decided. Write all lines to one file, with "order": "total".`;
    return { verdict: 'could not tell', reason };
  }
  const gap = run.streams.find(({ header }) => header.gap !== undefined)?.header.gap;
  const doubt = attempt.doubt ?? (dependsOnOrder(attempt) ? missingLines(run) : undefined);
  const leftOut = run.streams.flatMap((stream) => stream.leftOut);
  const reason =
    (gap && gapText(gap)) ??
    corruptLineReason(
      { outcome: { first: failure.line.event } },
      { leftOut, header: run.streams[0].header },
    ) ??
    (doubt && `${failureText(failure)}. ${doubt}.`);
  if (reason !== undefined) return { verdict: 'could not tell', reason };
  const divergence = await divergenceReport(attempt, attempt.counts, run.specification, await openProject());
  return { verdict: 'diverges', divergence };
}

/** Says which server's lines appear to be missing. They could have what a rejected line waits for. */
function missingLines({ survey, sources, constants }: Run): string | undefined {
  if (survey === undefined) return undefined;
  if (survey.truncatedProcess !== undefined)
    return `But the clocks show that the last lines of ${survey.truncatedProcess} are missing`;
  const silent = constants.voters.filter((voter) => !survey.servers.has(voter));
  const isSplit = sources.length > 1 || survey.servers.size === 1;
  if (!isSplit || silent.length <= survey.emptyFiles) return undefined;
  return `But there are no lines of ${serverList(silent)}. Pass the files of all servers with --together; that of a server that never ran needs only its header`;
}

function ignoredOptions(
  { failures }: Attempt,
  { shrink, suggestHidden }: ObservedOptions,
): readonly string[] {
  const isRequested = failures.length > 0 && (shrink === true || suggestHidden === true);
  return isRequested
    ? ['--shrink and --suggest-hidden were ignored: the window engine does not support them.']
    : [];
}

/** A wrong FirstIndex, or a missing kind of line, could otherwise look like a full check. */
function withVacuity(report: TraceReport, { committedCount }: Attempt): TraceReport {
  if (report.verdict !== 'conforms' || committedCount > 0) return report;
  const unchecked = {
    kind: 'comparison',
    name: 'the rules on committed entries',
    status: 'waived',
    waiver: 'nothing-to-check',
    reason: 'no line commits an entry',
  } as const;
  return { ...report, unchecked: [...(report.unchecked ?? []), unchecked] };
}
