import { writeFile } from 'node:fs/promises';
import type { TraceReport } from '@synod/conformance';
import { standardInput } from '@synod/conformance/judge';
import { divergenceText, filesText, shorten, visible } from '@synod/conformance/text';
import type { JudgedLog } from '@synod/page';
import { InputError, thousands } from '@synod/tla';
import type { Colours } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-frame.js';
import { plainTable } from '../../terminal/table.js';
import type { ValidateOptions } from './command.js';
import type { OtherFile } from './executions.js';
import { filesLeftOut, linesLeftOut } from './trace-files.js';

/**
 * Prints what validating executions came to, and writes the files that were asked for.
 *
 * @param others files of folders that were left out
 * @param logs the reports with the states of their logs, as far as there are some
 * @returns the exit code
 */
export async function printReports(
  reports: readonly TraceReport[],
  options: ValidateOptions,
  colours: Colours,
  others: readonly OtherFile[] = [],
  logs: readonly JudgedLog[] = [],
): Promise<0 | 1 | 2> {
  const strict = options.strict === true;
  const left = filesLeftOut(others);
  for (const report of reports) {
    for (const line of warningLines(report)) console.error(`synod: warning: ${line}`);
    const reason = reasonLine(report);
    if (reason !== undefined) console.error(`synod: ${reason}`);
  }
  if (left !== undefined && strict) console.error(`synod: ${left}: --strict allows nothing to be left out`);
  // A form that nobody asks for is not loaded.
  if (options.json === true) console.log(reportsJson(reports, others, strict));
  // Where nothing was judged, the lines above say all there is.
  else if (reports.some(({ verdict, reason }) => verdict !== 'could not tell' || reason === undefined))
    console.log([reportText(reports, colours), ...(left === undefined ? [] : [left])].join('\n\n'));
  if (process.env['GITHUB_ACTIONS'] === 'true') {
    const { annotations, otherAnnotations } = await import('./ci-reports.js');
    for (const line of [...annotations(reports), ...otherAnnotations(others, strict)]) console.error(line);
  }
  if (options.junit !== undefined) {
    const { reportsJunit } = await import('./ci-reports.js');
    await write(options.junit, reportsJunit(reports, others, strict));
  }
  if (options.html !== undefined) {
    const { judgedLog, pageText } = await import('@synod/page');
    const judged = reports.map(
      (report) => logs.find((one) => one.report === report) ?? judgedLog(report, undefined),
    );
    await write(options.html, pageText({ judged }));
  }
  return exitCode(reports, others, strict);
}

/** The reports for a program. Values of TLA+ are canonical text. */
export function reportsJson(
  reports: readonly TraceReport[],
  others: readonly OtherFile[] = [],
  strict = false,
): string {
  const leftOut = others.length === 0 ? {} : { leftOut: others };
  return resultJson(exitCode(reports, others, strict), { executions: reports, ...leftOut });
}

/** 1 if an execution diverges, else 2 if one could not be judged, else 0. With `strict`, files that were left out stand in the way too. */
export function exitCode(
  reports: readonly Pick<TraceReport, 'verdict'>[],
  others: readonly OtherFile[] = [],
  strict = false,
): 0 | 1 | 2 {
  if (reports.some(({ verdict }) => verdict === 'diverges')) return 1;
  // To have compared nothing is not to conform.
  const isUnknown = reports.length === 0 || (strict && others.length > 0);
  return isUnknown || reports.some(({ verdict }) => verdict === 'could not tell') ? 2 : 0;
}

async function write(file: string, text: string): Promise<void> {
  try {
    await writeFile(file, text);
  } catch (cause) {
    const message = `the report cannot be written: ${(cause as Error).message}`;
    throw new InputError('report', message, { file }, { cause });
  }
}

/** For the terminal: every divergence, then a table with a row for each execution. */
export function reportText(reports: readonly TraceReport[], colours: Colours): string {
  const divergences = reports.flatMap((report) => divergenceText(report, colours) ?? []);
  const seen = reports.map((report) => visible(report));
  return [...divergences, reportTable(seen, colours)].join('\n\n');
}

/**
 * Warnings about an execution for standard error, whatever the verdict is: the parts that could not be
 * compared.
 */
export function warningLines(report: TraceReport): readonly string[] {
  const { warnings, files } = visible({ warnings: report.warnings, files: report.files });
  return warnings.map((warning) => placed(warning, files));
}

/** Why it could not be told, for standard error. Nothing if it could. */
export function reasonLine(report: TraceReport): string | undefined {
  if (report.verdict !== 'could not tell') return undefined;
  const { reason, files } = visible({ reason: report.reason, files: report.files });
  return placed(reason ?? 'it could not be told', files);
}

/** A sentence that says which file it is about; many do so themselves, and name the line. */
export function placed(sentence: string, files: readonly string[]): string {
  const names = files.map((file) => (file === '-' ? standardInput : file));
  const isPlaced = names.some((name) => sentence.startsWith(`${name}:`));
  return isPlaced ? sentence : `${filesText({ files: names })}: ${sentence}`;
}

const heads = ['trace', 'spec', 'against', 'events', 'matched', 'engine', 'time', 'verdict'];

/** One row an execution: what it was held against, and what came of it. */
function reportTable(reports: readonly TraceReport[], colours: Colours): string {
  const rows = reports.map((report) => [
    shorten(filesText(report), 48),
    report.spec,
    report.against,
    thousands(report.events),
    report.verdict === 'could not tell' ? '–' : thousands(report.matched),
    engineText(report),
    `${report.seconds.toFixed(1)} s`,
    verdictText(report, colours),
  ]);
  return plainTable(heads, rows, colours);
}

/** The engine, and the bound that it was given. */
function engineText({ engine, ballots }: TraceReport): string {
  return ballots === undefined ? engine : `${engine}, ballots 0..${ballots}`;
}

function verdictText(report: TraceReport, colours: Colours): string {
  const { verdict } = report;
  const shade = { conforms: colours.green, diverges: colours.red, 'could not tell': colours.yellow }[verdict];
  const invariants = (report.invariants ?? []).map(({ status, names }) =>
    status === 'violated'
      ? colours.red(`violates ${names.join(' or ')}`)
      : colours.yellow('invariants undecided'),
  );
  return [shade(verdict), ...invariants, linesLeftOut(report)]
    .filter((part) => part !== undefined)
    .join(', ');
}
