import type { TraceReport } from '@synod/conformance';
import { headOf, type Judgement, refusal, reportTrace } from '@synod/conformance/internal';
import { eventCount } from '@synod/conformance/judge';
import type { Project } from '@synod/models/internal';
import type { JudgedLog } from '@synod/page';
import { InputError } from '@synod/tla';
import { colours, terminalProgress } from '../../terminal/display.js';
import { cfgOf } from '../open/specification.js';
import { optimiseLate } from '../optimise-late.js';
import { type Choice, chooser } from './choose-target.js';
import type { Engine, ValidateOptions } from './command.js';
import { type Reading, readExecutions, searchOptions, separateLogs } from './executions.js';
import { printReports } from './print-reports.js';
import type { JudgeContext, TlcCase } from './tlc-engine.js';
import { areShort, othersOf, traceFiles, withoutOthers } from './trace-files.js';

/**
 * `synod validate TRACE…`: whether executions are behaviours of a specification.
 *
 * @param named traces, and folders of them; `-` is standard input
 * @returns the exit code: 1 if one diverges, else 2 if one could not be judged, else 0
 */
export async function validateCommand(
  openProject: () => Promise<Project>,
  named: readonly string[],
  { config, ...given }: ValidateOptions,
): Promise<number> {
  const cfg = cfgOf({ ...given, ...(config === undefined ? {} : { config }) });
  const options: ValidateOptions = cfg === undefined ? given : { ...given, cfg };
  const { map, graph, spec, log, junit, html } = options;
  const found = traceFiles(named, [map, graph, spec, cfg, log, junit, html]);
  const { files, perhaps } = found;
  refuseCombinations(files, options);
  if (options.follow === true) {
    const { followCommand } = await import('./follow.js');
    return followCommand(openProject, files[0] as string, options);
  }
  // Reading much is one hot loop, which gains by being optimised early.
  if (areShort(files)) optimiseLate();
  const progress = terminalProgress();
  const search = searchOptions(options);
  try {
    const separated = await separateLogs(files, options, perhaps);
    const runs: TraceReport[] = [];
    if (separated.runs.length > 0) {
      const { validateLogs } = await import('@synod/models/internal');
      runs.push(
        ...(await validateLogs(openProject, separated.runs, options, { expired: search.expired, progress })),
      );
    }
    const readings =
      separated.files.length === 0 ? [] : await readExecutions(separated.files, { ...options, perhaps });
    const { executions, others } = withoutOthers(readings);
    const logs: JudgedLog[] = [];
    optimiseLate();
    const reports = await judgeAll(openProject, executions, { options, search, progress }, logs);
    progress.done();
    const left = [...othersOf(found), ...separated.others, ...others];
    return await printReports([...runs, ...reports], options, colours(options.color), left, logs);
  } finally {
    progress.done();
  }
}

function refuseCombinations(files: readonly string[], options: ValidateOptions): void {
  const { model, graph, engine, spec, cfg, log, map, variables, follow, together, ballots } = options;
  if (model !== undefined && graph !== undefined) refuse('give either --model or --graph, not both');
  if (graph !== undefined && engine === 'model') {
    refuse('--engine model is for the bundled specifications: give --model instead of --graph');
  }
  if (graph !== undefined && engine === 'spec')
    refuse('--engine spec compiles the module: give --spec without --graph');
  if (model !== undefined && spec !== undefined)
    refuse('--spec is for a graph of your own: a bundled model has its module');
  if (spec === undefined && cfg !== undefined && graph === undefined)
    refuse('--cfg says how --spec or --graph was checked: name that too');
  if (graph === undefined && (log ?? variables) !== undefined)
    refuse('--tlc-output and --variables are for --graph');
  if (ballots !== undefined && ((graph ?? spec) !== undefined || (engine ?? 'model') !== 'model'))
    refuse('--ballots is for --engine model: the others have the ballots of their model');
  if (files.filter((file) => file === '-').length > 1) refuse('standard input (-) can be read only once');
  if (follow === true && (files.length !== 1 || together === true)) refuse('--follow takes one trace');
  if (engine === 'window' && (model ?? graph ?? spec ?? map) !== undefined)
    refuse(
      '--engine window knows its specification, ReplicatedLog: leave --model, --graph, --spec and --map out',
    );
  if (follow === true && engine === 'window')
    refuse('--engine window judges runs that have ended: leave --follow out');
  if (follow === true && engine === 'tlc')
    refuse('--follow needs the engine graph, model or spec: TLC judges whole traces');
}

function refuse(message: string): never {
  throw new InputError('options', message);
}

/**
 * Judges executions, each against what the options and its header name. What cannot be judged becomes a report that
 * says why; only what is wrong for all of them is an error.
 *
 * @param logs gets the states of each, if a page is to show them
 * @throws InputError if what they are to be held against cannot be had
 */
async function judgeAll(
  openProject: () => Promise<Project>,
  readings: readonly Reading[],
  context: JudgeContext,
  logs: JudgedLog[],
): Promise<readonly TraceReport[]> {
  const { options, search, progress } = context;
  const choose = chooser(openProject, options);
  const { engine = options.graph === undefined ? 'spec' : 'graph' } = options;
  const reports: (TraceReport | undefined)[] = [];
  const judgedLog = options.html === undefined ? undefined : (await import('@synod/page')).judgedLog;
  const forTlc: (TlcCase & { readonly index: number })[] = [];
  for (const [index, reading] of readings.entries()) {
    if ('error' in reading) {
      reports[index] = unreadable(reading.files, reading.error, engine);
      continue;
    }
    progress(`${reading.files.join(', ')}: ${eventCount(reading.trace)} events`);
    const choice = await chosen(() => choose(reading.trace), options);
    if (choice instanceof InputError) {
      const { files, trace } = reading;
      reports[index] = { ...unreadable(files, choice, engine), ...headOf(files, trace) };
    } else if (choice.engine === 'tlc') {
      forTlc.push({ index, execution: reading, ...choice });
    } else {
      const told = { ...options, ...search, engine: choice.engine };
      let judgement: Judgement | undefined;
      const onJudged = (found: Judgement): void => void (judgement = found);
      const report = reportTrace(reading.trace, choice.target, reading.files, { ...told, onJudged });
      reports[index] = report;
      if (judgedLog !== undefined) logs.push(judgedLog(report, judgement));
    }
  }
  if (forTlc.length > 0) {
    const { judgeWithTlc } = await import('./tlc-engine.js');
    const judged = await judgeWithTlc(forTlc, context);
    for (const [i, { index }] of forTlc.entries()) reports[index] = judged[i];
  }
  return reports.filter((report) => report !== undefined);
}

/** An error in a trace's own header concerns that trace only; an error in the options concerns all. */
async function chosen(choose: () => Promise<Choice>, options: ValidateOptions): Promise<Choice | InputError> {
  const { model, graph, spec } = options;
  try {
    return await choose();
  } catch (error) {
    if (!(error instanceof InputError) || (model ?? graph ?? spec) !== undefined) throw error;
    return error;
  }
}

/** The report of an execution that could not even be read. */
function unreadable(files: readonly string[], error: InputError, engine: Engine): TraceReport {
  return {
    files,
    spec: '',
    against: '',
    engine,
    order: 'total',
    events: 0,
    matched: 0,
    warnings: [],
    ...refusal(error),
    seconds: 0,
  };
}
