import { join, relative } from 'node:path';
import type { Project } from '@synod/models/internal';
import type { LogConstants } from '@synod/multipaxos';
import { headerConstants, type TraceHeader } from '@synod/state-space/internal';
import { formatError, InputError, TlaSet, type TlaValue } from '@synod/tla';
import { counted } from '@synod/tla/internal';
import { type Input, openInput, readModuleText } from '@synod/tla/node/internal';
import {
  concludeTrace,
  gapText,
  joinTraces,
  mixedOrderWarning,
  skippedReasons,
  type TraceReport,
} from '@synod/trace-validation/internal';
import { type MatchOptions, type MatchResult, matchRun } from './match.js';
import { openTrace, type TraceFile } from './read.js';
import { boundariesOf, type ConfigurationBoundaries, reconfigurationReports } from './reconfiguration.js';
import { divergenceReport } from './report.js';

/** The options of `synod validate` that apply to the replicated log. */
export interface LogOptions {
  /** Whether the runs belong to one replicated log, each covering one membership configuration. */
  readonly together?: boolean;
  /** The only source is still growing. In a total order, a violation is reported as soon as its line arrives. */
  readonly follow?: boolean;
}

/** Limits and callbacks. */
export interface LogContext extends Pick<MatchOptions, 'limits' | 'maxPending'> {
  readonly expired: () => boolean;
  readonly progress: (message: string) => void;
  /** Called for a conforming run, with the points at which its membership configuration starts and ends. */
  readonly onConfiguration?: (boundaries: ConfigurationBoundaries) => void;
}

const constantNames = ['Command', 'Noop', 'Acceptor', 'Quorum', 'Ballot', 'Slot', 'None'];

/**
 * Validates one run of the replicated log, recorded in a single file or in one file per process, with a sliding window of
 * slots. Invalid input yields an inconclusive report that gives the reason.
 */
export async function validateLog(
  openProject: () => Promise<Project>,
  sources: readonly (string | Input)[],
  options: LogOptions,
  { expired, progress, onConfiguration, ...limits }: LogContext,
): Promise<TraceReport> {
  const started = performance.now();
  const inputs = sources.map((source) => (typeof source === 'string' ? openInput(source) : source));
  const files = inputs.map(({ path }) => path);
  const isFollowed = options.follow === true;
  let report: Omit<TraceReport, 'seconds'> = {
    files,
    spec: 'ReplicatedLog',
    against: 'ReplicatedLog',
    engine: 'window',
    verdict: 'could not tell',
    order: 'clock',
    events: 0,
    matched: 0,
    warnings: [],
  };
  let uncompared: readonly string[] | undefined;
  try {
    const traces: TraceFile[] = [];
    for (const input of inputs) traces.push(await openTrace(input, inputs.length > 1, isFollowed));
    const { header } = commonHeader(traces);
    report = { ...report, order: header.order };
    if (header.order === 'causal') {
      const message =
        'order: the window engine cannot check "causal". For a short run, list Command and Slot in the constants, and pass --engine model. With "clock", the run conforms if any order of its events does.';
      throw new InputError('trace-order', message, header.place);
    }
    const onProgress = (events: number): void => {
      progress(`${files.join(', ')}: ${events} events match`);
      if (!expired()) return;
      const message = `timed out after matching ${counted(events, 'event')}: increase --timeout.`;
      throw new InputError('limit', message, { file: files[0] });
    };
    const constants = constantsOf(header);
    const stopsAtDisabled = isFollowed && header.order === 'total';
    const result = await matchRun(traces, constants, { ...limits, stopsAtDisabled, onProgress });
    const leftOut = traces.flatMap((trace) => trace.leftOut);
    const unread = result.unread.map(
      (file) => `${file}: the rest of the file was not read, because the trace diverges much earlier.`,
    );
    const warnings = [...traces.flatMap((trace) => trace.warnings), ...unread];
    report = {
      ...report,
      events: result.events,
      matched: result.matched,
      warnings: warnings.concat(mixedOrderWarning(traces.map((trace) => trace.header)) ?? []),
      ...(leftOut.length === 0 ? {} : { skippedLines: leftOut }),
    };
    report = { ...report, ...(await verdictOf(result, traces, openProject)) };
    const boundaries = report.verdict === 'conforms' ? boundariesOf(traces, constants) : undefined;
    if (boundaries !== undefined) onConfiguration?.(boundaries);
    uncompared = [...skippedReasons({ leftOut }), ...warnings];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    report = { ...report, verdict: 'could not tell', reason: formatError(error) };
  } finally {
    for (const input of inputs) input.close();
  }
  const match = { ...report, seconds: (performance.now() - started) / 1000 };
  return concludeTrace(match, { uncompared });
}

/**
 * Validates several runs. If they cover membership configurations of one log (`together`) and all conform, the result
 * also has a report for each reconfiguration.
 */
export async function validateLogs(
  openProject: () => Promise<Project>,
  runs: readonly (readonly Input[])[],
  options: LogOptions,
  context: LogContext,
): Promise<readonly TraceReport[]> {
  const configurations: ConfigurationBoundaries[] = [];
  const onConfiguration = (boundaries: ConfigurationBoundaries): void => void configurations.push(boundaries);
  const reports: TraceReport[] = [];
  for (const run of runs)
    reports.push(await validateLog(openProject, run, options, { ...context, onConfiguration }));
  const allConform = options.together === true && configurations.length === runs.length;
  return allConform ? [...reports, ...reconfigurationReports(configurations)] : reports;
}

/** Returns the files' common header. All files must have the same configuration number. */
function commonHeader(traces: readonly TraceFile[]): { readonly header: TraceHeader } {
  const [first, ...otherTraces] = traces as readonly [TraceFile, ...TraceFile[]];
  const { header } =
    otherTraces.length === 0 ? first : joinTraces(traces.map((trace) => ({ ...trace, events: [] })));
  for (const other of otherTraces) {
    const [actual, expected] = [configurationText(other.header), configurationText(first.header)];
    if (actual === expected) continue;
    const message = `meta.configuration: ${actual} here, but ${expected} in ${first.file}: each cluster configuration is a separate run.`;
    throw new InputError('together', message, other.header.place);
  }
  return { header };
}

function configurationText({ meta }: TraceHeader): string {
  const hasConfiguration = typeof meta === 'object' && meta !== null && 'configuration' in meta;
  return hasConfiguration ? JSON.stringify(meta['configuration']) : 'not set';
}

function constantsOf(header: TraceHeader): LogConstants {
  const { Acceptor, Quorum, Noop } = headerConstants({ header }, constantNames);
  const fail = (name: string, expected: string): never => {
    throw new InputError(
      'no-constants',
      `constants.${name}: the header must list ${expected}.`,
      header.place,
    );
  };
  const namesIn = (value: TlaValue | undefined): readonly string[] | undefined => {
    const names = value instanceof TlaSet ? value.elements.map(nameOf) : [undefined];
    return names.every((name) => name !== undefined) ? names : undefined;
  };
  const acceptors = namesIn(Acceptor) ?? fail('Acceptor', 'the names of all members');
  const quorums = Quorum instanceof TlaSet ? Quorum.elements.map(namesIn) : [undefined];
  if (!quorums.every((quorum) => quorum !== undefined))
    return fail('Quorum', 'the quorums, as sets of member names');
  const noop = nameOf(Noop);
  return { acceptors, quorums, ...(noop === undefined ? {} : { noop }) };
}

function nameOf(value: TlaValue | undefined): string | undefined {
  return typeof value === 'symbol' ? value.description : undefined;
}

async function verdictOf(
  result: MatchResult,
  traces: readonly TraceFile[],
  openProject: () => Promise<Project>,
): Promise<Pick<TraceReport, 'verdict' | 'reason' | 'divergence'>> {
  if (result.disabled.length === 0) return { verdict: 'conforms' };
  for (const { event, problem } of result.disabled) {
    const { file, line } = event;
    // `refused` means that a guard is false, and `unjudged` that the event cannot be checked.
    const isUnknownMember =
      problem.type === 'refused' && problem.guards.some(({ guard }) => guard === 'a \\in Acceptor');
    if (problem.type !== 'unjudged' && !isUnknownMember) continue;
    const detail = problem.type === 'unjudged' ? problem.because : problem.guards[0]?.because;
    const message = isUnknownMember
      ? `params.a: not a member listed in constants.Acceptor: ${detail}.`
      : `the trace conforms up to this event, which cannot be checked: ${detail}.`;
    return {
      verdict: 'could not tell',
      reason: formatError(new InputError('window', message, { file, line })),
    };
  }
  const gap = traces.find((trace) => trace.gap !== undefined)?.gap;
  if (gap !== undefined) return { verdict: 'could not tell', reason: gapText(gap) };
  const { specs } = await openProject();
  const path = join(specs, 'ReplicatedLog.tla');
  const module = { file: relative(process.cwd(), path), text: (await readModuleText(path)) ?? '' };
  const eventOffsets = new Map<string, number>();
  let count = 0;
  for (const { file, count: events } of traces) {
    eventOffsets.set(file, count);
    count += events;
  }
  return {
    verdict: 'diverges',
    divergence: divergenceReport(result, module, (file) => eventOffsets.get(file) ?? 0),
  };
}
