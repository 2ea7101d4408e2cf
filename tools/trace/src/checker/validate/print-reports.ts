import { parentPort } from 'node:worker_threads';
import { uncheckedLines } from '@synod/checklist/internal';
import type { TraceReport } from '@synod/conformance';
import { standardInput, suspicionText } from '@synod/conformance/internal';
import { divergenceText } from '@synod/conformance/text';
import {
  escapeInvisible,
  filesText,
  instancesText,
  shorten,
  violationsText,
  withInstance,
} from '@synod/conformance/text/internal';
import type { ValidatedTrace } from '@synod/page';
import type { ReportContent } from '@synod/page/internal';
import { thousands } from '@synod/tla/internal';
import { type ConcludedTraces, groupByDirectory } from '@synod/validate/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import type { Colours } from '../../terminal/display.js';
import { commandRemarks } from '../../terminal/left-out.js';
import { shardText } from '../../terminal/shard.js';
import { plainTable } from '../../terminal/table.js';
import { publishResult } from '../reports/publish.js';
import type { EarlyFinding } from '../reports/request.js';
import { brokenRuleText, repeatedNote, repeatedRuns } from './broken-rules.js';
import { coveredRangeText } from './covered-range.js';
import type { ValidateOptions } from './options.js';
import { recordLines, skippedFilesText, skippedLinesText } from './skipped-text.js';
import { uncheckedByRun } from './unchecked-runs.js';

/**
 * Prints the validation results and writes the requested report files.
 *
 * @param viewerTraces data for the HTML report: each trace's report and, where available, its states
 */
export async function printReports(
  result: ConcludedTraces,
  options: ValidateOptions,
  colours: Colours,
  viewerTraces: readonly ValidatedTrace[],
): Promise<void> {
  const { executions: reports, skippedFiles: skipped } = result;
  const skippedNames = new Set(skipped.map(({ file }) => file));
  const ofSkipped = result.conclusion.unchecked.filter(({ name }) => skippedNames.has(name));
  const rejectsSkipped = ofSkipped.some(({ status }) => status === 'undecided');
  const skippedText = skippedFilesText(skipped);
  const shardLine = result.shard && shardText(result.shard, 'files');
  for (const report of reports) {
    const reason = reasonLine(report);
    const warnings = report.warnings.filter((warning) => reason?.includes(warning) !== true);
    for (const line of warningLines({ ...report, warnings })) console.error(`synod: warning: ${line}`);
    if (reason !== undefined) console.error(`synod: ${reason}`);
    if (report.excerpt !== undefined) console.error(report.excerpt);
  }
  if (rejectsSkipped)
    for (const line of uncheckedLines(ofSkipped)) console.error(`synod: ${escapeInvisible(line)}`);
  // The code for each report format is imported only if that format is requested.
  if (options.json === true) console.log(reportsJson(result));
  // If every trace is inconclusive, the messages above are the whole report.
  else if (
    reports.some(
      ({ verdict, reason, covered, instances, records }) =>
        verdict !== 'could not tell' ||
        reason === undefined ||
        (covered ?? instances ?? records) !== undefined,
    )
  )
    console.log(
      [
        reportText(reports, colours, options.perDirectory),
        ...(skippedText === undefined ? [] : [skippedText]),
      ].join('\n\n'),
    );
  if (shardLine !== undefined && options.json !== true)
    console.log(
      [...(reports.length === 0 && skippedText !== undefined ? [skippedText] : []), shardLine].join('\n'),
    );
  const remarks = uncheckedLines(commandRemarks(result.conclusion));
  if (options.json !== true) for (const line of remarks) console.log(line);
  if (options.together === true && reports.some(mayMixRuns))
    console.error(
      'synod: --together read several directories as one run. If each is a run of its own, use --per-directory.',
    );
  await publishResult('validate', result.conclusion, options, {
    cases: async () =>
      (await import('./ci-reports.js')).junitCases(reports, skipped, rejectsSkipped, shardLine),
    async annotations() {
      const { annotations, skippedFileAnnotations } = await import('./ci-reports.js');
      return [...annotations(reports), ...skippedFileAnnotations(skipped, rejectsSkipped)];
    },
    async html() {
      const problems = [skippedText, shardLine, ...remarks].filter((line) => line !== undefined);
      const models = await (await import('../page/viewed-models.js')).traceModels(reports, options);
      const content: ReportContent = { judged: viewerTraces, problems, models };
      return (await import('@synod/page')).pageText(content);
    },
  });
}

/** Prints a failed pass before the verdict, because a signal may interrupt the search for another order. */
export function printSuspicion(failure: TraceReport, colours: Colours): void {
  const text = escapeInvisible(suspicionText(failure));
  const details = divergenceText(failure, colours) ?? violationsText(failure, colours).join('\n\n');
  parentPort?.postMessage({ type: 'finding', text } satisfies EarlyFinding);
  console.error(`${details}\n\nsynod: warning: ${text} A search for another order may take very long.`);
}

function mayMixRuns({ verdict, files, covered }: TraceReport): boolean {
  // The members of a store usually have a directory each.
  if (verdict === 'conforms' || covered !== undefined) return false;
  return groupByDirectory(files).filter((run) => run.length > 1).length > 1;
}

/** Formats the reports as JSON. TLA+ values are in canonical text form. */
export function reportsJson({ conclusion, executions, skippedFiles, shard }: ConcludedTraces): string {
  return conclusionJson(conclusion, {
    shard,
    executions,
    ...(skippedFiles.length === 0 ? {} : { leftOut: skippedFiles }),
  });
}

/** Formats the divergences, followed by a table with one row per execution, and by what was not checked. */
export function reportText(reports: readonly TraceReport[], colours: Colours, perDirectory = false): string {
  const repeated = repeatedRuns(reports);
  const divergences = reports
    .filter((report) => !repeated.has(report))
    .flatMap((report) => divergenceText(report, colours) ?? violationsText(report, colours));
  const printable = reports.map((report) => escapeInvisible(report));
  const ranges = printable.flatMap(({ covered }) => (covered === undefined ? [] : coveredRangeText(covered)));
  const table = [
    reportTable(printable, colours),
    ...cfgLines(printable),
    ...reports.flatMap(recordLines),
    ...uncheckedByRun(reports, perDirectory),
  ].join('\n');
  return [
    ...divergences,
    ...(repeated.size === 0 ? [] : [repeatedNote]),
    ...ranges,
    ...printable.flatMap(instanceTotals),
    table,
    ...batchTotals(printable),
  ].join('\n\n');
}

/** Names the cfg files that the verdicts rest on. */
export function cfgLines(reports: readonly TraceReport[]): readonly string[] {
  return [...new Set(reports.flatMap(({ cfg }) => (cfg === undefined ? [] : `cfg file: ${cfg}`)))];
}

/** A longer table is not read row by row, and the log of a CI job shows only its end. */
const maxRowsWithoutTotals = 10;

/** Counts the runs that diverge, by rule if they name one, and those that are inconclusive. */
function batchTotals(reports: readonly TraceReport[]): readonly string[] {
  const diverging = reports.filter(({ verdict }) => verdict === 'diverges');
  const inconclusive = reports.filter(({ verdict }) => verdict === 'could not tell');
  if (reports.length <= maxRowsWithoutTotals || diverging.length + inconclusive.length === 0) return [];
  const rules = diverging.flatMap(({ divergence }) => divergence?.rule?.name ?? []);
  const byRule = [...new Set(rules)].map((name) => `${rules.filter((rule) => rule === name).length} ${name}`);
  const detail = byRule.length === 0 ? '' : ` (${byRule.join(', ')})`;
  return [
    `${reports.length} runs: ${diverging.length} diverging${detail}, ${inconclusive.length} inconclusive`,
  ];
}

/** For a partitioned log, formats the totals, and why the listed instances are inconclusive. */
export function instanceTotals(report: TraceReport): readonly string[] {
  if (report.instances === undefined) return [];
  const reasons = report.instances.reports.flatMap(({ verdict, key, reason = '' }) =>
    verdict === 'could not tell' ? [`  inconclusive: ${withInstance(reason, key)}`] : [],
  );
  return [[`${filesText(report)}: ${instancesText(report.instances)}`, ...reasons].join('\n')];
}

/** Returns an execution's warnings about values that could not be compared. They are printed for every verdict. */
export function warningLines(report: TraceReport): readonly string[] {
  const { warnings, files } = escapeInvisible({ warnings: report.warnings, files: report.files });
  return warnings.map((warning) => withLocation(warning, files));
}

/** Formats the reason for an inconclusive verdict as an error message. Returns undefined for other verdicts. */
export function reasonLine(report: TraceReport): string | undefined {
  if (report.verdict !== 'could not tell') return undefined;
  const { reason, files } = escapeInvisible({ reason: report.reason, files: report.files });
  return withLocation(reason ?? 'inconclusive', files);
}

/** Prefixes a message with its file names, unless it already starts with a location. */
export function withLocation(message: string, files: readonly string[]): string {
  const names = files.map((file) => (file === '-' ? standardInput : file));
  const hasLocation = names.some((name) => message.startsWith(`${name}:`));
  return hasLocation ? message : `${filesText({ files: names })}: ${message}`;
}

const headings = ['trace', 'spec', 'against', 'events', 'matched', 'engine', 'time', 'verdict'];

/** Formats one row per execution, with the specification that it was checked against and the verdict. */
function reportTable(reports: readonly TraceReport[], colours: Colours): string {
  const names = reports.map((report) => filesText(report));
  const short = names.map((name) => shorten(name, 48));
  const distinct = new Set(short).size === new Set(names).size ? short : names;
  const rows = reports.map((report, index) => [
    distinct[index] as string,
    report.spec,
    report.against,
    thousands(report.events),
    report.verdict === 'could not tell' ? '–' : thousands(report.matched),
    engineText(report),
    `${report.seconds.toFixed(1)} s`,
    [verdictText(report, colours), ...(reports.length > 1 ? brokenRuleText(report) : [])].join(', '),
  ]);
  return plainTable(headings, rows, colours);
}

/** Formats the name of the validation engine, and the range of ballots if it is bounded. */
function engineText({ engine, ballots }: TraceReport): string {
  return ballots === undefined ? engine : `${engine}, ballots 0..${ballots}`;
}

function verdictText(report: TraceReport, colours: Colours): string {
  const { verdict } = report;
  const colour = { conforms: colours.green, diverges: colours.red, 'could not tell': colours.yellow }[
    verdict
  ];
  const invariants = (report.invariants ?? []).map(({ status, names }) =>
    status === 'violated'
      ? colours.red(`violates ${names.join(' or ')}`)
      : colours.yellow('invariants inconclusive'),
  );
  return [
    colour(verdict === 'could not tell' ? 'inconclusive' : verdict),
    ...invariants,
    skippedLinesText(report),
  ]
    .filter((part) => part !== undefined)
    .join(', ');
}
