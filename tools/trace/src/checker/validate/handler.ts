import type { Conclusion } from '@synod/checklist/internal';
import type { TraceReport } from '@synod/conformance';
import {
  concludeTrace,
  inconclusiveVerdict,
  type ModelValidation,
  reportTrace,
  traceReportFields,
} from '@synod/conformance/internal';
import { eventCount } from '@synod/conformance/judge';
import { type Project, segmentName } from '@synod/models/internal';
import type { ValidatedTrace } from '@synod/page';
import { InputError } from '@synod/tla';
import { colours, terminalProgress } from '../../terminal/display.js';
import { cfgOf } from '../open/specification.js';
import { raiseOptimisationThreshold } from '../optimisation-threshold.js';
import { createTargetChooser, type EngineChoice } from './choose-target.js';
import type { Engine, ValidateOptions } from './command.js';
import {
  type ReadResult,
  readExecutions,
  reportOptions,
  searchOptions,
  separateReplicatedLogRuns,
} from './executions.js';
import { printReports } from './print-reports.js';
import { followsDirectories, validateRotatingTraces } from './segments.js';
import type { TlcCase, ValidationContext } from './tlc-engine.js';
import { areSmall, separateNonTraces, skippedByName, traceFiles } from './trace-files.js';

/**
 * `synod validate TRACE…`: checks that recorded executions are behaviours of a specification.
 *
 * @param paths trace files and directories; `-` is standard input
 */
export async function validateCommand(
  openProject: () => Promise<Project>,
  paths: readonly string[],
  { config, ...rest }: ValidateOptions,
): Promise<Conclusion> {
  const cfg = cfgOf({ ...rest, ...(config === undefined ? {} : { config }) });
  const options: ValidateOptions = cfg === undefined ? rest : { ...rest, cfg };
  const { map, graph, spec, tlcOutput, junit, html } = options;
  if (followsDirectories(paths, options))
    return printReports(
      await validateRotatingTraces(openProject, paths, options),
      options,
      colours(options.color),
    );
  const inputs = traceFiles(paths, [map, graph, spec, cfg, tlcOutput, junit, html]);
  const { ambiguousFiles } = inputs;
  const files = inputs.files.filter((file) => segmentName(file) === undefined);
  const hasSegments = files.length < inputs.files.length;
  if (hasSegments && options.follow === true)
    rejectOptions('to follow the traces of "synod serve", pass their directory with --together');
  assertValidOptions(files, options);
  if (options.follow === true) {
    const { followCommand } = await import('./follow.js');
    return followCommand(openProject, files[0] as string, options);
  }
  // For large traces, V8's optimisation threshold is raised only after parsing, which is a hot loop that benefits from
  // early optimisation.
  if (areSmall(files)) raiseOptimisationThreshold();
  const progress = terminalProgress();
  const search = searchOptions(options);
  try {
    const separated = await separateReplicatedLogRuns(files, options, ambiguousFiles);
    const runs = hasSegments ? [...(await validateRotatingTraces(openProject, paths, options))] : [];
    if (separated.runs.length > 0) {
      const { validateLogs } = await import('@synod/models/internal');
      runs.push(
        ...(await validateLogs(openProject, separated.runs, options, { expired: search.expired, progress })),
      );
    }
    const inputTraces =
      separated.files.length === 0
        ? []
        : await readExecutions(separated.files, { ...options, ambiguousFiles, expired: search.expired });
    const { executions, skipped } = separateNonTraces(inputTraces);
    const viewerTraces: ValidatedTrace[] = [];
    raiseOptimisationThreshold();
    const reports = await validateAll(openProject, executions, { options, search, progress }, viewerTraces);
    progress.done();
    const allSkipped = [...skippedByName(inputs), ...separated.skipped, ...skipped];
    return await printReports(
      [...runs, ...reports],
      options,
      colours(options.color),
      allSkipped,
      viewerTraces,
    );
  } finally {
    progress.done();
  }
}

function assertValidOptions(files: readonly string[], options: ValidateOptions): void {
  const { model, graph, engine, spec, cfg, tlcOutput, map, variables, follow, together, ballots } = options;
  if (model !== undefined && graph !== undefined)
    rejectOptions('specify either --model or --graph, not both');
  if (graph !== undefined && engine === 'model') {
    rejectOptions('--engine model supports only bundled specifications: use --model instead of --graph');
  }
  if (graph !== undefined && engine === 'spec')
    rejectOptions('--engine spec compiles the module: use --spec without --graph');
  if (model !== undefined && spec !== undefined)
    rejectOptions('--spec cannot be used with --model: a bundled model has its own module');
  if (spec === undefined && cfg !== undefined && graph === undefined)
    rejectOptions('--cfg requires --spec or --graph');
  if (graph === undefined && (tlcOutput ?? variables) !== undefined)
    rejectOptions('--tlc-output and --variables require --graph');
  if (ballots !== undefined && ((graph ?? spec) !== undefined || (engine ?? 'model') !== 'model'))
    rejectOptions("--ballots applies only to --engine model: other engines use their model's ballots");
  if (files.filter((file) => file === '-').length > 1)
    rejectOptions('standard input (-) can be read only once');
  if (follow === true && (files.length !== 1 || together === true))
    rejectOptions('--follow requires exactly one trace');
  if (engine === 'window' && (model ?? graph ?? spec ?? map) !== undefined)
    rejectOptions('--engine window always uses ReplicatedLog: omit --model, --graph, --spec and --map');
  if (follow === true && engine === 'window')
    rejectOptions('--follow cannot be used with --engine window, which validates only complete runs');
  if (follow === true && engine === 'tlc')
    rejectOptions('--follow requires --engine graph, model or spec: TLC validates only complete traces');
}

function rejectOptions(message: string): never {
  throw new InputError('options', message);
}

/**
 * Validates each execution against the specification or state graph that the options and its header select.
 * A problem with one execution becomes an inconclusive report; only a problem that affects all of them is thrown.
 *
 * @param viewerTraces receives each execution's states if an HTML report was requested
 * @throws InputError if the specification or state graph cannot be opened
 */
async function validateAll(
  openProject: () => Promise<Project>,
  inputTraces: readonly ReadResult[],
  context: ValidationContext,
  viewerTraces: ValidatedTrace[],
): Promise<readonly TraceReport[]> {
  const { options, search, progress } = context;
  const choose = createTargetChooser(openProject, options, search);
  const { engine = options.graph === undefined ? 'spec' : 'graph' } = options;
  const reports: (TraceReport | undefined)[] = [];
  const toValidatedTrace =
    options.html === undefined ? undefined : (await import('@synod/page')).toValidatedTrace;
  const tlcCases: (TlcCase & { readonly index: number })[] = [];
  for (const [index, input] of inputTraces.entries()) {
    if ('error' in input) {
      reports[index] = unreadableReport(input.files, input.error, engine);
      continue;
    }
    progress(`${input.files.join(', ')}: ${eventCount(input.trace)} events`);
    const choice = await tryChoose(() => choose(input.trace), options);
    if (choice instanceof InputError) {
      const { files, trace } = input;
      reports[index] = { ...unreadableReport(files, choice, engine), ...traceReportFields(files, trace) };
    } else if (choice.engine === 'tlc') {
      tlcCases.push({ index, execution: input, ...choice });
    } else {
      let validationResult: ModelValidation | undefined;
      const onJudged = (result: ModelValidation): void => void (validationResult = result);
      const report = reportTrace(input.trace, choice.target, input.files, {
        ...reportOptions(options, search),
        engine: choice.engine,
        onJudged,
      });
      reports[index] = report;
      if (toValidatedTrace !== undefined) viewerTraces.push(toValidatedTrace(report, validationResult));
    }
  }
  if (tlcCases.length > 0) {
    const { validateWithTlcEngine } = await import('./tlc-engine.js');
    const tlcReports = await validateWithTlcEngine(tlcCases, context);
    for (const [i, { index }] of tlcCases.entries()) reports[index] = tlcReports[i];
  }
  return reports.filter((report) => report !== undefined);
}

/** An error in a trace's header fails only that trace; an error in the options fails the command. */
async function tryChoose(
  choose: () => Promise<EngineChoice>,
  options: ValidateOptions,
): Promise<EngineChoice | InputError> {
  const { model, graph, spec } = options;
  try {
    return await choose();
  } catch (error) {
    if (!(error instanceof InputError) || (model ?? graph ?? spec) !== undefined) throw error;
    return error;
  }
}

/** Creates the report for an execution that could not be read. */
function unreadableReport(files: readonly string[], error: InputError, engine: Engine): TraceReport {
  return concludeTrace({
    files,
    spec: '',
    against: '',
    engine,
    order: 'total',
    events: 0,
    matched: 0,
    warnings: [],
    ...inconclusiveVerdict(error),
    seconds: 0,
  });
}
