import { existsSync, realpathSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { standardInput, type TraceReport } from '@synod/conformance/internal';
import {
  divergencePlace,
  divergenceText,
  firstMismatch,
  headline,
  kinds,
  mismatchText,
  noColours,
  type ReportPlace,
  remediesText,
  specText,
  visible,
} from '@synod/conformance/text';
import { type JunitCase, junitXml } from '../../terminal/junit-xml.js';
import { posix } from '../init/repository.js';
import type { OtherFile } from './executions.js';
import { reasonLine, warningLines } from './print-reports.js';
import { filesLeftOut } from './trace-files.js';

/** The same for files of a folder that were left out: a warning, or an error with `--strict`. */
export function otherAnnotations(others: readonly OtherFile[], strict: boolean): readonly string[] {
  const left = filesLeftOut(others);
  if (left === undefined) return [];
  return [command(strict ? 'error' : 'warning', {}, 'some files were not checked', left, '')];
}

/**
 * Workflow commands of GitHub Actions, one a line, which show a divergence, what could not be told and each warning at
 * its file and line.
 *
 * @param top the files are named from there: GitHub looks for them from the top of the repository
 */
export function annotations(reports: readonly TraceReport[], top: string = workspace()): readonly string[] {
  return reports
    .map((report) => visible(report))
    .flatMap((report) => [
      ...divergenceAnnotation(report, top),
      ...reasonAnnotation(report, top),
      ...warningLines(report).map((line) => warningAnnotation(report, line, top)),
    ]);
}

function warningAnnotation(report: TraceReport, line: string, top: string): string {
  const invariant = report.invariants?.find(({ message }) => line.endsWith(message));
  const title =
    invariant === undefined ? 'some values could not be compared' : `invariant ${invariant.status}`;
  return command('warning', invariant ?? fileOf(report), `${specText(report)}: ${title}`, line, top);
}

/** The folder with the repository, as GitHub tells it: a step may run in one below. */
function workspace(told: string | undefined = process.env['GITHUB_WORKSPACE']): string {
  return told && existsSync(told) ? realpathSync(told) : process.cwd();
}

function divergenceAnnotation(report: TraceReport, top: string): readonly string[] {
  const message = headline(report);
  if (message === undefined) return [];
  const { divergence } = report;
  const mismatch = divergence && firstMismatch(divergence)?.mismatch;
  const place =
    divergence === undefined ? (report.invariants?.[0] ?? fileOf(report)) : divergencePlace(divergence);
  const title = `${specText(report)}: ${mismatch === undefined ? 'diverges' : kinds[mismatch.kind]}`;
  const why = mismatch === undefined ? [] : mismatchText(mismatch, noColours);
  const text = [message, ...why, ...remediesText(report, noColours)].join('\n');
  return [command('error', place, title, text, top)];
}

function reasonAnnotation(report: TraceReport, top: string): readonly string[] {
  const reason = reasonLine(report);
  if (reason === undefined) return [];
  return [command('error', fileOf(report), `${specText(report)}: could not tell`, reason, top)];
}

function fileOf({ files }: TraceReport): ReportPlace {
  const [file] = files;
  return file === undefined ? {} : { file };
}

/** `::error file=trace.ndjson,line=7,title=…::message`. */
function command(
  level: 'error' | 'warning',
  { file, line }: ReportPlace,
  title: string,
  message: string,
  top: string,
): string {
  // Standard input is not a file that could be shown.
  const isFile = file !== undefined && file !== '-' && file !== standardInput;
  const properties = [
    ...(isFile ? [`file=${property(fromTop(file, top))}`] : []),
    ...(isFile && line !== undefined ? [`line=${line}`] : []),
    `title=${property(title)}`,
  ];
  return `::${level} ${properties.join(',')}::${data(message)}`;
}

function fromTop(file: string, top: string): string {
  const path = posix(relative(top, resolve(file)));
  return path.startsWith('../') ? file : path;
}

function data(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function property(text: string): string {
  return data(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}

/** A report that CI servers read: a test case for each execution. */
export function reportsJunit(
  reports: readonly TraceReport[],
  others: readonly OtherFile[] = [],
  strict = false,
): string {
  const cases: JunitCase[] = reports.map((report) => {
    const shown = visible(report);
    const { files, seconds, verdict, reason } = shown;
    const message = headline(shown);
    const output = warningLines(shown).join('\n');
    return {
      name: files.join(', '),
      seconds,
      ...(message === undefined
        ? {}
        : { failure: { message, text: divergenceText(shown, noColours) ?? '' } }),
      ...(verdict === 'could not tell' ? { error: reason ?? 'it could not be told' } : {}),
      ...(output === '' ? {} : { output }),
    };
  });
  const left = filesLeftOut(others);
  if (left !== undefined)
    cases.push({ name: 'files left out', seconds: 0, ...(strict ? { error: left } : { output: left }) });
  return junitXml('validate', cases);
}
