import { join, relative } from 'node:path';
import type { TraceHeader, TraceReport } from '@synod/conformance';
import {
  gapText,
  headerConstants,
  joinTraces,
  strictReason,
  uncheckedInvariants,
  withInvariants,
} from '@synod/conformance/internal';
import type { Project } from '@synod/models/internal';
import { type LogConstants, type LogEnd, type LogStart, seamProblem } from '@synod/multipaxos';
import { counted, describe, InputError, TlaSet, type TlaValue } from '@synod/tla';
import { readModuleText } from '@synod/tla/node';
import type { Progress } from '../../../terminal/terminal.js';
import type { ValidateOptions } from '../add-validate.js';
import { configurationIn } from '../executions.js';
import { type JudgedLog, type JudgeOptions, judgeLog } from './judge-log.js';
import { type LogFile, openLog } from './read-log.js';
import { divergenceReport } from './window-report.js';

/** The time that is left, and where to say what is done. */
export interface LogContext extends Pick<JudgeOptions, 'limits' | 'mostWaiting'> {
  readonly expired: () => boolean;
  readonly progress: Progress;
  /** Hears how the configuration of a run that conforms has begun and ended. */
  readonly tell?: (told: ToldConfiguration) => void;
}

const constantNames = ['Command', 'Noop', 'Acceptor', 'Quorum', 'Ballot', 'Slot', 'None'];

/**
 * Judges one run of the replicated log, in one file or in one for each process, by the window of slots. What can't be
 * judged becomes a report that says why.
 */
export async function validateLog(
  openProject: () => Promise<Project>,
  files: readonly string[],
  options: Pick<ValidateOptions, 'strict' | 'invariants' | 'shrink' | 'suggestHidden'>,
  { expired, progress, tell, ...limits }: LogContext,
): Promise<TraceReport> {
  const started = performance.now();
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
  try {
    const logs: LogFile[] = [];
    for (const file of files) logs.push(await openLog(file, files.length > 1));
    const { header } = joined(logs);
    report = { ...report, order: header.order };
    const onProgress = (events: number): void => {
      progress(`${files.join(', ')}: ${events} events match`);
      if (!expired()) return;
      const message = `time ran out when ${counted(events, 'event')} had been matched: give a longer --timeout.`;
      throw new InputError('limit', message, { file: files[0] });
    };
    const constants = constantsOf(header);
    const judged = await judgeLog(logs, constants, { ...limits, onProgress });
    const leftOut = logs.flatMap((log) => log.leftOut);
    const warnings = [...logs.flatMap((log) => log.warnings), ...unfinished(judged, options)];
    report = {
      ...report,
      events: judged.events,
      matched: judged.matched,
      warnings,
      ...(leftOut.length === 0 ? {} : { leftOut }),
    };
    report = { ...report, ...(await verdictOf(judged, logs, openProject)) };
    const told = report.verdict === 'conforms' ? toldBy(logs, constants) : undefined;
    if (told !== undefined) tell?.(told);
    const reason = strictReason({ leftOut }, { warnings, conforms: report.verdict === 'conforms' }, options);
    if (reason !== undefined) report = { ...report, verdict: 'could not tell', reason };
    if (options.invariants === true) {
      const why = 'the engine window has no cfg file. Omit --invariants, or name the module with --spec';
      report = withInvariants(report, [uncheckedInvariants([], why, { file: files[0] })], true);
    }
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    report = { ...report, verdict: 'could not tell', reason: describe(error) };
  }
  return { ...report, seconds: (performance.now() - started) / 1000 };
}

/**
 * Judges runs of the replicated log. If they are configurations of one log, and all conform, there is a report also for each
 * place where one ends and the next begins.
 */
export async function validateLogs(
  openProject: () => Promise<Project>,
  runs: readonly (readonly string[])[],
  options: ValidateOptions,
  context: LogContext,
): Promise<readonly TraceReport[]> {
  const told: ToldConfiguration[] = [];
  const tell = (one: ToldConfiguration): void => void told.push(one);
  const reports: TraceReport[] = [];
  for (const files of runs)
    reports.push(await validateLog(openProject, files, options, { ...context, tell }));
  const isWhole = options.together === true && told.length === runs.length;
  return isWhole ? [...reports, ...seamReports(told)] : reports;
}

/** The header of all files. They must agree, also on the number of the configuration. */
function joined(logs: readonly LogFile[]): { readonly header: TraceHeader } {
  const [first, ...others] = logs as readonly [LogFile, ...LogFile[]];
  const { header } = others.length === 0 ? first : joinTraces(logs.map((log) => ({ ...log, events: [] })));
  for (const other of others) {
    const [here, there] = [configurationOf(other.header), configurationOf(first.header)];
    if (here === there) continue;
    const message = `meta.configuration: it is ${here} here and ${there} in ${first.file}: each configuration of members is a run of its own.`;
    throw new InputError('together', message, other.header.place);
  }
  return { header };
}

function configurationOf({ meta }: TraceHeader): string {
  const given = typeof meta === 'object' && meta !== null && 'configuration' in meta;
  return given ? JSON.stringify(meta['configuration']) : 'not given';
}

function constantsOf(header: TraceHeader): LogConstants {
  const { Acceptor, Quorum, Noop } = headerConstants({ header }, constantNames);
  const fail = (name: string, what: string): never => {
    throw new InputError('no-constants', `constants.${name}: the header must have ${what}.`, header.place);
  };
  const namesIn = (value: TlaValue | undefined): readonly string[] | undefined => {
    const names = value instanceof TlaSet ? value.elements.map(nameOf) : [undefined];
    return names.every((name) => name !== undefined) ? names : undefined;
  };
  const acceptors = namesIn(Acceptor) ?? fail('Acceptor', 'the names of all members');
  const quorums = Quorum instanceof TlaSet ? Quorum.elements.map(namesIn) : [undefined];
  if (!quorums.every((quorum) => quorum !== undefined))
    return fail('Quorum', 'the sets of members that can choose');
  const noop = nameOf(Noop);
  return { acceptors, quorums, ...(noop === undefined ? {} : { noop }) };
}

function nameOf(value: TlaValue | undefined): string | undefined {
  return typeof value === 'symbol' ? value.description : undefined;
}

async function verdictOf(
  judged: JudgedLog,
  logs: readonly LogFile[],
  openProject: () => Promise<Project>,
): Promise<Pick<TraceReport, 'verdict' | 'reason' | 'divergence'>> {
  if (judged.refused.length === 0) return { verdict: 'conforms' };
  for (const { event, problem } of judged.refused) {
    const { file, line } = event;
    const isStranger =
      problem.type === 'refused' && problem.guards.some(({ guard }) => guard === 'a \\in Acceptor');
    if (problem.type !== 'unjudged' && !isStranger) continue;
    const because = problem.type === 'unjudged' ? problem.because : problem.guards[0]?.because;
    const message = isStranger
      ? `params.a: this is none of the members that constants.Acceptor names: ${because}.`
      : `the run matches up to here, and of this event it can't be told: ${because}.`;
    return { verdict: 'could not tell', reason: describe(new InputError('window', message, { file, line })) };
  }
  const gap = logs.find((log) => log.gap !== undefined)?.gap;
  if (gap !== undefined) return { verdict: 'could not tell', reason: gapText(gap) };
  const { specs } = await openProject();
  const path = join(specs, 'ReplicatedLog.tla');
  const module = { file: relative(process.cwd(), path), text: (await readModuleText(path)) ?? '' };
  const before = new Map<string, number>();
  let count = 0;
  for (const { file, count: its } of logs) {
    before.set(file, count);
    count += its;
  }
  return {
    verdict: 'diverges',
    divergence: divergenceReport(judged, module, (file) => before.get(file) ?? 0),
  };
}

/** The parts that were not done, as sentences. */
function unfinished(
  { unread, refused }: JudgedLog,
  { shrink, suggestHidden }: Pick<ValidateOptions, 'shrink' | 'suggestHidden'>,
): readonly string[] {
  const asked = shrink === true || suggestHidden === true;
  return [
    ...unread.map((file) => `${file}: the end was not read, because the run diverges long before it.`),
    ...(asked && refused.length > 0
      ? ['--shrink and --suggest-hidden are for other engines than window: nothing was looked for.']
      : []),
  ];
}

/** A configuration of members, as the traces of its members tell of it. */
interface ToldConfiguration {
  readonly files: readonly string[];
  readonly starts: readonly LogStart[];
  readonly ends: readonly LogEnd[];
}

/** How a configuration has begun and ended; undefined if its traces have no number. They have been read to their end. */
function toldBy(
  logs: readonly LogFile[],
  { acceptors: members }: LogConstants,
): ToldConfiguration | undefined {
  const starts: LogStart[] = [];
  for (const { header } of logs) {
    const number = configurationIn(header);
    if (number === undefined) return undefined;
    const before = fieldOf(header.meta, 'before');
    starts.push({ number, members, ...(typeof before === 'number' && { before }) });
  }
  const ends = logs.flatMap(({ remarks }) => remarks).flatMap((remark) => endIn(remark) ?? []);
  return { files: logs.map(({ file }) => file), starts, ends };
}

/**
 * Judges the places where one configuration ends and the next begins, by Members.tla: a report for each.
 *
 * @param told the configurations, each a run that conforms
 */
function seamReports(told: readonly ToldConfiguration[]): readonly TraceReport[] {
  const sorted = told.toSorted((one, other) => numberOf(one) - numberOf(other));
  return sorted.slice(1).map((later, at) => judgeSeam(sorted[at] as ToldConfiguration, later));
}

function judgeSeam(earlier: ToldConfiguration, later: ToldConfiguration): TraceReport {
  const started = performance.now();
  const [from, to] = [numberOf(earlier), numberOf(later)];
  const events = earlier.ends.length + later.starts.length;
  const report = {
    files: [...earlier.files, ...later.files],
    spec: 'Members',
    against: 'Members',
    engine: 'window',
    order: 'clock',
    events,
    warnings: [],
    seconds: (performance.now() - started) / 1000,
  } as const;
  const unknown =
    to !== from + 1
      ? `the traces of configuration ${from + 1} are missing`
      : earlier.ends.length === 0
        ? `no trace of configuration ${from} has the stop that ends it: a file was cut, or its members crashed there`
        : undefined;
  if (unknown !== undefined) {
    const reason = `whether configuration ${to} began with the state of configuration ${from} can't be told: ${unknown}.`;
    return { ...report, verdict: 'could not tell', reason, matched: 0 };
  }
  const problem = seamProblem(earlier.ends, later.starts);
  if (problem === undefined) return { ...report, verdict: 'conforms', matched: events };
  const reason = `configuration ${to} doesn't go on where configuration ${from} has ended (${problem.property} in Members.tla): ${problem.because}`;
  return { ...report, verdict: 'diverges', reason, matched: 0 };
}

function numberOf({ starts }: ToldConfiguration): number {
  return starts[0]?.number ?? 0;
}

/** The stop that an event tells of in its `meta`. */
function endIn(remark: unknown): LogEnd | undefined {
  const ends = fieldOf(remark, 'ends');
  const [index, next] = [fieldOf(ends, 'index'), fieldOf(ends, 'next')];
  const [number, members] = [fieldOf(next, 'number'), fieldOf(next, 'members')];
  if (typeof index !== 'number' || typeof number !== 'number') return undefined;
  if (typeof members !== 'object' || members === null) return undefined;
  return { index, number, members: Object.keys(members) };
}

function fieldOf(value: unknown, name: string): unknown {
  const has = typeof value === 'object' && value !== null && Object.hasOwn(value, name);
  return has ? (value as Readonly<Record<string, unknown>>)[name] : undefined;
}
