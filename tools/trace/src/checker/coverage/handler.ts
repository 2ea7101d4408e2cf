import { type CoverageReport, missedThresholds } from '@synod/conformance';
import {
  type CoverageSuite,
  coverageSuite,
  eventCount,
  explainTrace,
  headOf,
  type Judgement,
  judgementOf,
  type Model,
  type SearchOptions,
} from '@synod/conformance/internal';
import { headline, visible } from '@synod/conformance/text';
import type { Project } from '@synod/models/internal';
import { describe, InputError, jsonFault } from '@synod/tla';
import { colours, type Progress, terminalProgress } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-frame.js';
import { quoted } from '../../terminal/quoted.js';
import { writeToFile, writeToStandardOutput } from '../../terminal/write-output.js';
import { cfgOf, openNamed, refuseCombinations as refuseOptions } from '../open/specification.js';
import {
  type Execution,
  eachExecution,
  type OtherFile,
  readNamed,
  searchOptions,
} from '../validate/executions.js';
import { exitCode, placed } from '../validate/print-reports.js';
import { filesLeftOut, othersOf, type TraceFiles, traceFiles } from '../validate/trace-files.js';
import type { CoverageOptions } from './command.js';
import { coverageText } from './text.js';

/**
 * `synod coverage TRACE…`: what of a graph executions take.
 *
 * @param named traces, and folders of them; `-` is standard input
 * @returns the exit code: 1 if a trace diverges or a threshold is missed, else 2 if one could not be judged, else 0
 * @throws InputError if there is nothing that could be counted
 */
export async function coverageCommand(
  openProject: () => Promise<Project>,
  named: readonly string[],
  options: CoverageOptions,
): Promise<number> {
  refuseCombinations(named, options);
  const { map, graph, spec, log, html, out, merge = [] } = options;
  const found = traceFiles(named, [map, graph, spec, cfgOf(options), log, html, out, ...merge]);
  const earlier: EarlierReport[] = [];
  for (const file of options.merge ?? []) earlier.push(await readEarlierReport(file));
  const progress = terminalProgress();
  let report: CoverageReport;
  try {
    progress('reading the graph');
    const model = await openNamed(openProject, options);
    report = await countTraces(found, earlier, { model, options, progress });
  } finally {
    progress.done();
  }
  for (const warning of report.warnings) console.error(`synod: warning: ${warning}`);
  for (const line of uncountedLines(report, options)) console.error(`synod: ${line}`);
  if (report.traces.length === 0) {
    const message = 'the reports have no traces: a suite without traces covers nothing';
    throw new InputError('no-traces', message);
  }
  // The problem with each trace has been reported already.
  if (report.traces.every(({ verdict }) => verdict === 'could not tell')) {
    if (options.json === true) await writeToStandardOutput([`${resultJson(2, report)}\n`]);
    return 2;
  }
  const { minActions: actions, minSteps: steps, minStates: states } = options;
  const missed = missedThresholds(report, { actions, steps, states });
  for (const sentence of missed) console.error(`synod: ${sentence}`);
  const code = missed.length > 0 ? 1 : exitCode(report.traces);
  await print(report, code, options);
  return code;
}

async function print(report: CoverageReport, code: number, options: CoverageOptions): Promise<void> {
  // Where every trace conforms, too little was covered.
  const diverges = report.traces.some(({ verdict }) => verdict === 'diverges');
  const json = `${resultJson(code, { ...(code === 1 && !diverges ? { verdict: 'too little' } : {}), ...report })}\n`;
  const text =
    options.json === true ? json : `${coverageText(report, options.all === true, colours(options.color))}\n`;
  await writeToStandardOutput([text]);
  if (options.out !== undefined) await writeToFile(options.out, [json]);
  if (options.html !== undefined) {
    const { pageText } = await import('@synod/page');
    await writeToFile(options.html, [pageText({ coverage: report })]);
  }
}

function refuseCombinations(named: readonly string[], options: CoverageOptions): void {
  const { merge = [], out, html } = options;
  if (named.length === 0 && merge.length === 0)
    refuse('name the traces: a suite without traces covers nothing');
  refuseOptions(options);
  if (named.filter((file) => file === '-').length > 1) refuse('standard input (-) can be read only once');
  if (out !== undefined && out === html) refuse('--out and --html name the same file');
}

function refuse(message: string): never {
  throw new InputError('options', message);
}

/** A line for each trace that counts nothing: why, and how to see more of it. */
function uncountedLines(
  { traces }: Pick<CoverageReport, 'traces'>,
  options: CoverageOptions,
): readonly string[] {
  return traces.flatMap((told) => {
    const trace = visible(told);
    if (trace.verdict === 'conforms') return [];
    const { verdict, files, reason = 'it could not be told' } = trace;
    const said = verdict === 'diverges' && reason === '' ? 'it diverges' : reason;
    const why = placed(said, files);
    if (trace.verdict === 'could not tell') return [why];
    return [`${why}, and counts nothing; to see why: ${validateCommand(trace.files, options)}`];
  });
}

/** The command line that explains a divergence, as a shell takes it. */
function validateCommand(files: readonly string[], options: CoverageOptions): string {
  const { model, graph, spec, log, variables, map, together } = options;
  const cfg = cfgOf(options);
  const named = Object.entries({ model, graph, spec, cfg, log, variables, map });
  const given = named.flatMap(([name, value]) => (value === undefined ? [] : [`--${name}`, quoted(value)]));
  const last = [
    ...(graph === undefined && spec !== undefined ? ['--engine spec'] : []),
    ...(together === true ? ['--together'] : []),
  ];
  return ['synod validate', ...files.map(quoted), ...given, ...last].join(' ');
}

/** The data for counting the coverage of a suite. */
interface CountContext {
  readonly model: Model;
  readonly options: CoverageOptions;
  readonly progress: Progress;
}

/**
 * Counts executions, one in memory at a time, and what earlier runs counted.
 *
 * @throws InputError if an earlier report is damaged, or of another graph
 */
async function countTraces(
  found: TraceFiles,
  earlier: readonly EarlierReport[],
  context: CountContext,
): Promise<CoverageReport> {
  const { model, options, progress } = context;
  const { files, perhaps } = found;
  const graph = model.graph();
  const search = searchOptions(options);
  const { expired } = search;
  const spec = model.space.name === '' ? graph.name : model.space.name;
  const suite = coverageSuite({ graph, spec, against: model.name, limits: { expired } });
  for (const { file, json } of earlier) suite.merge(json, { file });
  const warnings = new Set(model.warnings);
  let done = 0;
  const left: OtherFile[] = [...othersOf(found)];
  for await (const reading of eachExecution(files, { ...options, perhaps })) {
    if ('error' in reading && reading.isOther === true) {
      left.push(...reading.files.map((file) => ({ file, reason: '' })));
    } else if ('error' in reading) {
      suite.add(reading.files, { type: 'could not tell', events: 0, reason: describe(reading.error) });
    } else {
      for (const warning of reading.trace.warnings) warnings.add(warning);
      count(suite, reading, search, model);
    }
    done += reading.files.length;
    progress(`${done} of ${files.length} traces`);
  }
  const leftOut = filesLeftOut(left);
  if (leftOut !== undefined) warnings.add(leftOut);
  const report = suite.report();
  return { ...report, warnings: [...new Set([...warnings, ...report.warnings])].toSorted() };
}

function count(suite: CoverageSuite, execution: Execution, search: SearchOptions, model: Model): void {
  const { files, trace } = execution;
  try {
    const judgement = judgementOf(trace, model, search);
    if (judgement.reason !== undefined) {
      suite.add(files, { type: 'could not tell', events: eventCount(trace), reason: judgement.reason });
      return;
    }
    const reason = divergenceText(execution, judgement, model);
    const { validation } = judgement;
    suite.add(files, { type: 'judged', validation, ...(reason === undefined ? {} : { reason }) });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    suite.add(files, { type: 'could not tell', events: eventCount(trace), reason: describe(error) });
  }
}

/** Where and at what it diverges, in the words of `synod validate`; nothing if it does not. */
function divergenceText(
  { files, trace }: Execution,
  { validation, guards }: Judgement,
  { name }: Model,
): string | undefined {
  const { conforms, matched } = validation.outcome;
  if (conforms) return undefined;
  return headline({
    ...headOf(files, trace),
    against: name,
    engine: 'graph',
    matched,
    warnings: [],
    verdict: 'diverges',
    divergence: explainTrace(validation, guards),
    seconds: 0,
  });
}

/** The JSON of a report that an earlier run wrote; what is in it is checked where it is merged. */
interface EarlierReport {
  readonly file: string;
  readonly json: unknown;
}

/**
 * Reads the JSON of a report.
 *
 * @throws InputError if it cannot be read, or is not JSON
 */
async function readEarlierReport(file: string): Promise<EarlierReport> {
  const text = await readNamed(file, 'coverage-report', 'The report');
  try {
    return { file, json: JSON.parse(text) };
  } catch (cause) {
    const why = jsonFault(text)?.cause;
    const reason = why === undefined ? '' : ` (${why})`;
    const message = `--merge takes reports of "synod coverage --json", and this is not a JSON object${reason}: traces stand before --merge.`;
    throw new InputError('coverage-report', message, { file }, { cause });
  }
}
