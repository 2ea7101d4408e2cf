import { type Conclusion, describeCheck } from '@synod/checklist/internal';
import type { CoverageReport } from '@synod/conformance';
import {
  type CoverageSuite,
  concludeCoverage,
  coverageSuiteFor,
  type Deadline,
  divergenceOf,
  type ExtendedSpace,
  eventCount,
  type InstanceKey,
  interruptible,
  type Model,
  type ModelValidation,
  splitInstances,
  type TraceOutcome,
  traceReportFields,
  unusedReason,
  validateAgainstSpace,
} from '@synod/conformance/internal';
import { noColours } from '@synod/conformance/text';
import {
  escapeInvisible,
  headline,
  type SingleInstanceReport,
  withInstance,
} from '@synod/conformance/text/internal';
import type { Project } from '@synod/models/internal';
import { formatError, InputError } from '@synod/tla';
import { findJsonSyntaxError, rejectOptions } from '@synod/tla/internal';
import {
  concludeTraces,
  type Execution,
  eachRun,
  filesOfPossibleRuns,
  hasObservedTrace,
  loadMapping,
  readOptionFile,
  type SkippedFile,
  searchOptions,
  skippedByName,
  type TraceFiles,
  traceFiles,
} from '@synod/validate/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import { type Progress, terminalProgress } from '../../terminal/progress.js';
import { shellQuote } from '../../terminal/shell-quote.js';
import { writeToFile, writeToStandardOutput } from '../../terminal/write-output.js';
import {
  assertSpecificationOptions,
  catalogueOf,
  cfgOf,
  openFromOptions,
  selectionOf,
} from '../open/specification.js';
import { publishResult, verdictCase } from '../reports/publish.js';
import { reasonLine, withLocation } from '../validate/print-reports.js';
import { skippedFilesText } from '../validate/skipped-text.js';
import type { CoverageOptions } from './command.js';
import { situationCoverage } from './situations.js';
import { coverageText } from './text.js';

/**
 * `synod coverage TRACE…`: measures how much of a state graph the traces cover.
 *
 * @param paths trace files and directories; `-` is standard input
 * @throws InputError if there are no traces to measure
 */
export async function coverageCommand(
  openProject: () => Promise<Project>,
  paths: readonly string[],
  options: CoverageOptions,
): Promise<Conclusion> {
  assertValidOptions(paths, options);
  const search = searchOptions({
    ...options,
    timeoutMs: (options.timeout ?? Number.POSITIVE_INFINITY) * 1000,
  });
  const { map, graph, spec, tlcOutput, junit, html, out, merge = [] } = options;
  const inputs = traceFiles(
    paths,
    [map, graph, spec, cfgOf(options), tlcOutput, junit, html, out, ...merge],
    options,
  );
  if ((options.model ?? graph ?? spec) === undefined && (await hasObservedTrace(inputs.files, map)))
    return situationCoverage(openProject, paths, options);
  assertSpecificationOptions(options);
  const mapping = map === undefined ? undefined : await loadMapping(map);
  await assertOneReading(openProject, inputs.files, { options, mapping });
  const earlierReports: EarlierReport[] = [];
  for (const file of options.merge ?? []) earlierReports.push(await readEarlierReport(file));
  const progress = terminalProgress();
  let model: Model;
  let report: CoverageReport;
  try {
    progress('loading the state graph');
    model = await openFromOptions(openProject, options, search.expired);
    report = await measureCoverage(inputs, earlierReports, { model, options, mapping, search, progress });
  } finally {
    progress.done();
  }
  for (const warning of report.warnings) console.error(`synod: warning: ${warning}`);
  for (const line of excludedTraceLines(report, options)) console.error(`synod: ${line}`);
  if (report.traces.length === 0) {
    const message = 'the reports contain no traces, so there is no coverage to measure';
    throw new InputError('no-traces', message);
  }
  const { minActions: actions, minSteps: steps, minStates: states } = options;
  const { conclusion, missed } = concludeCoverage(model.space, report, {
    actions,
    steps,
    states,
    allow: options.allow,
    deny: options.deny,
  });
  for (const message of missed) console.error(`synod: ${message}`);
  await writeReport({ ...report, unchecked: conclusion.unchecked }, conclusion, missed, options);
  return conclusion;
}

/** @throws InputError if files may be one run, and validating them both apart and together is inconclusive */
async function assertOneReading(
  openProject: () => Promise<Project>,
  all: readonly string[],
  { options, mapping }: Pick<CoverageContext, 'options' | 'mapping'>,
): Promise<void> {
  const { map, maxFrontier, allow, timeout, together, separately, perDirectory } = options;
  if (all.length < 2 || [together, separately, perDirectory].includes(true)) return;
  const files = await filesOfPossibleRuns(all, mapping);
  if (files.length === 0) return;
  const settings = { ...selectionOf(options), map, maxFrontier, allow, timeoutMs: timeout && timeout * 1000 };
  const { executions, conclusion } = await concludeTraces(files, settings, catalogueOf(openProject, options));
  const [reason] = executions.flatMap((report) => reasonLine(report) ?? []);
  if (conclusion.verdict === 'inconclusive' && reason !== undefined) throw new InputError('together', reason);
}

async function writeReport(
  report: CoverageReport,
  conclusion: Conclusion,
  missed: readonly string[],
  options: CoverageOptions,
): Promise<void> {
  const { violated } = conclusion;
  const isTooLittle = violated.length > 0 && violated.every(({ kind }) => kind === 'threshold');
  const fields = {
    ...(isTooLittle && { verdict: 'too little' }),
    ...report,
    ...(missed.length > 0 && { missedThresholds: missed }),
  };
  const json = `${conclusionJson(conclusion, fields)}\n`;
  const isMeasured = report.traces.some(({ verdict }) => verdict !== 'could not tell');
  const showAll = options.all === true;
  if (options.json === true) await writeToStandardOutput([json]);
  // Otherwise the problem with each trace has been reported already.
  else if (isMeasured)
    await writeToStandardOutput([`${coverageText(report, showAll, colours(options.color))}\n`]);
  const reasons = [...excludedTraceLines(report, options), ...missed];
  const { out } = options;
  await publishResult('coverage', conclusion, options, {
    writeOthers: async () => (out === undefined ? undefined : writeToFile(out, [json])),
    cases() {
      const text = [...reasons, coverageText(report, showAll, noColours)].join('\n');
      return [
        verdictCase(report.against, conclusion, {
          text,
          seconds: process.uptime(),
          place: { file: options.spec },
        }),
      ];
    },
    async html() {
      const failed = violated.length === 0 ? [] : [`Failed: ${violated.map(describeCheck).join(', ')}`];
      const { traceModels } = await import('../page/viewed-models.js');
      const { spec: against = '' } = options;
      const cfg = cfgOf(options) ?? against.replace(/\.tla$/, '.cfg');
      const [specification] = await traceModels([{ against, cfg }], options);
      return (await import('@synod/page')).pageText({
        coverage: report,
        ...(specification && { specification }),
        problems: [...failed, ...reasons],
      });
    },
  });
}

function assertValidOptions(paths: readonly string[], options: CoverageOptions): void {
  const { merge = [], constant: _, ...others } = options;
  if (paths.length === 0 && merge.length === 0)
    rejectOptions('no traces given: specify trace files, or reports with --merge');
  // The Raft kit takes constants without a module.
  assertSpecificationOptions(others);
  if (paths.filter((file) => file === '-').length > 1)
    rejectOptions('standard input (-) can be read only once');
}

/** The number of excluded instances that are explained per log. */
const maxListedInstances = 5;

/** Returns a line for each trace that was excluded from coverage, with the reason and the command that shows the details. */
function excludedTraceLines(
  { traces }: Pick<CoverageReport, 'traces'>,
  options: CoverageOptions,
): readonly string[] {
  const counts = new Map<string, number>();
  return traces.flatMap((rawTrace) => {
    if (rawTrace.verdict === 'conforms') return [];
    const trace = escapeInvisible(rawTrace);
    const { verdict, files, reason = 'inconclusive' } = trace;
    const earlier = counts.get(files.join()) ?? 0;
    counts.set(files.join(), earlier + 1);
    if (earlier >= maxListedInstances)
      return earlier === maxListedInstances
        ? [withLocation('further instances are excluded too', files)]
        : [];
    const message = verdict === 'diverges' && reason === '' ? 'the trace diverges' : reason;
    const line = withLocation(message, files);
    if (trace.verdict === 'could not tell') return [line];
    return [
      `${line}; excluded from coverage. For details, run: ${validateCommandLine(trace.files, options)}`,
    ];
  });
}

/** Returns the shell command that explains a divergence. */
function validateCommandLine(files: readonly string[], options: CoverageOptions): string {
  const { model, graph, spec, tlcOutput, variables, map, together } = options;
  const cfg = cfgOf(options);
  const events = options.events?.join();
  const flags = Object.entries({ model, graph, spec, cfg, events, 'tlc-output': tlcOutput, variables, map });
  const flagArgs = flags.flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, shellQuote(value)],
  );
  const extraArgs = [
    ...(options.constant ?? []).map((text) => `--constant ${shellQuote(text)}`),
    ...(graph === undefined && spec !== undefined ? ['--engine spec'] : []),
    ...(together === true || options.perDirectory === true ? ['--together'] : []),
  ];
  return ['synod validate', ...files.map(shellQuote), ...flagArgs, ...extraArgs].join(' ');
}

type Warn = (warning: string) => void;

interface CoverageContext {
  readonly model: Model;
  readonly options: CoverageOptions;
  readonly mapping: Awaited<ReturnType<typeof loadMapping>> | undefined;
  readonly search: ReturnType<typeof searchOptions>;
  readonly progress: Progress;
}

/**
 * Measures the coverage of the traces, holding one trace in memory at a time, and merges earlier reports.
 *
 * @throws InputError if an earlier report is corrupt or belongs to another graph
 */
async function measureCoverage(
  inputs: TraceFiles,
  earlierReports: readonly EarlierReport[],
  context: CoverageContext,
): Promise<CoverageReport> {
  const { model, options, mapping, search, progress } = context;
  const { files, ambiguousFiles } = inputs;
  const { expired } = search;
  const suite = suiteUntil(expired, model);
  for (const { file, json } of earlierReports) suite.merge(json, { file });
  const warnings = new Set(model.warnings);
  let filesRead = 0;
  const skipped: SkippedFile[] = [...skippedByName(inputs)];
  for await (const result of eachRun(files, { ...options, mapping, ambiguousFiles, expired })) {
    if ('error' in result && result.isNonTrace === true) {
      skipped.push(...result.files.map((file) => ({ file, reason: '' })));
    } else if ('error' in result) {
      suite.add(result.files, { type: 'could not tell', events: 0, reason: formatError(result.error) });
    } else {
      for (const warning of result.trace.warnings) warnings.add(warning);
      addExecution(suite, result, context, (warning) => void warnings.add(warning));
    }
    filesRead += result.files.length;
    progress(`${filesRead} of ${files.length} traces`);
  }
  const skippedWarning = skippedFilesText(skipped);
  if (skippedWarning !== undefined) warnings.add(skippedWarning);
  const report = suite.report();
  return { ...report, warnings: [...new Set([...warnings, ...report.warnings])].toSorted() };
}

/** @throws InputError `limit` if the deadline passes before the model is explored */
function suiteUntil(expired: Deadline, model: Model): CoverageSuite {
  try {
    return interruptible(expired, () => {
      const { name, unbounded }: ExtendedSpace = model.space;
      const graphName = unbounded === undefined ? model.graph().name : model.spec;
      return coverageSuiteFor({ ...model, spec: name === '' ? graphName : name }, { expired });
    });
  } catch (error) {
    if (!(error instanceof InputError) || error.code !== 'limit' || !expired()) throw error;
    throw new InputError('limit', `timed out while exploring ${model.name}. Increase --timeout.`);
  }
}

/**
 * Each instance of a partitioned log counts as a trace. If the mapping has unused rules and refuses them, the conforming
 * instances count as one inconclusive trace.
 */
function addExecution(
  suite: CoverageSuite,
  { files, trace }: Execution,
  context: CoverageContext,
  warn: Warn,
): void {
  const refusal = unusedReason(trace.records);
  let [excluded, refusedEvents] = [0, 0];
  try {
    for (const run of trace.header.partition === undefined ? [trace] : splitInstances(trace)) {
      const outcome = outcomeOf({ files, trace: run }, context, excluded < maxListedInstances, warn);
      const conforms = outcome.type === 'judged' && outcome.validation.outcome.conforms;
      if (conforms && refusal !== undefined) refusedEvents += eventCount(run);
      else if (suite.add(files, outcome).verdict !== 'conforms') excluded += 1;
    }
    if (refusal !== undefined && (refusedEvents > 0 || excluded === 0))
      suite.add(files, { type: 'could not tell', events: refusedEvents, reason: refusal });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    suite.add(files, { type: 'could not tell', events: eventCount(trace), reason: formatError(error) });
  }
}

/** A trace, or one instance of a partitioned log. */
interface Run extends Execution {
  readonly trace: Execution['trace'] & { readonly key?: InstanceKey };
}

function outcomeOf(run: Run, context: CoverageContext, explains: boolean, warn: Warn): TraceOutcome {
  const { trace } = run;
  const named = (text: string): string => (trace.key === undefined ? text : withInstance(text, trace.key));
  const inconclusive = (reason: string): TraceOutcome => ({
    type: 'could not tell',
    events: eventCount(trace),
    reason: named(reason),
  });
  try {
    const result = validateAgainstSpace(trace, context.model, context.search);
    if (result.reason !== undefined) return inconclusive(result.reason);
    const { validation } = result;
    if (validation.outcome.conforms) return { type: 'judged', validation };
    const reason = explains ? divergenceText(run, result, context, warn) : named('the trace diverges');
    return { type: 'judged', validation, reason };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return inconclusive(formatError(error));
  }
}

/** Returns the first line that `synod validate` prints for a divergence. */
function divergenceText(
  { files, trace }: Run,
  result: ModelValidation,
  { model: { name }, search }: CoverageContext,
  warn: Warn,
): string {
  const report: SingleInstanceReport = {
    ...traceReportFields(files, trace),
    ...(trace.key !== undefined && { key: trace.key }),
    against: name,
    engine: 'graph',
    matched: result.validation.outcome.matched,
    warnings: [],
    verdict: 'diverges',
    divergence: divergenceOf(result, search, warn),
    seconds: 0,
  };
  return headline(report) as string;
}

/** A report from an earlier run. Its JSON is validated when it is merged. */
interface EarlierReport {
  readonly file: string;
  readonly json: unknown;
}

/** @throws InputError if the file cannot be read or is not JSON */
async function readEarlierReport(file: string): Promise<EarlierReport> {
  const text = await readOptionFile(file, 'coverage-report', 'Cannot read the report');
  try {
    return { file, json: JSON.parse(text) };
  } catch (cause) {
    const syntaxCause = findJsonSyntaxError(text)?.cause;
    const reason = syntaxCause === undefined ? '' : ` (${syntaxCause})`;
    const message = `--merge expects reports from "synod coverage --json", but this file is not a JSON object${reason}. List traces before --merge.`;
    throw new InputError('coverage-report', message, { file }, { cause });
  }
}
