import { existsSync } from 'node:fs';
import { isAbsolute, relative, sep } from 'node:path';
import { uncheckedLines } from '@synod/checklist/internal';
import type { Conjunct, TraceReport } from '@synod/conformance/internal';
import { divergenceText, noColours } from '@synod/conformance/text';
import {
  causalText,
  divergencePlace,
  escapeInvisible,
  firstMismatch,
  headline,
  listedRuns,
  mismatchLabels,
  mismatchText,
  type ReportPlace,
  remediesText,
  specText,
  violationsText,
  violationText,
} from '@synod/conformance/text/internal';
import { type SkippedFile, uncheckedOf } from '@synod/validate/internal';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { workflowCommand, workspace } from '../reports/annotations.js';
import { cfgLines, instanceTotals, reasonLine, warningLines, withLocation } from './print-reports.js';
import { recordLines, skippedFilesText } from './skipped-text.js';

/** Returns the annotation for skipped files: an error, or a warning if they are allowed. */
export function skippedFileAnnotations(skipped: readonly SkippedFile[], isError: boolean): readonly string[] {
  const skippedText = skippedFilesText(skipped);
  if (skippedText === undefined) return [];
  return [workflowCommand(isError ? 'error' : 'warning', {}, 'some files were not checked', skippedText, '')];
}

interface Annotation {
  readonly level: 'error' | 'warning';
  readonly place: ReportPlace;
  readonly title: string;
  readonly text: string;
  /** The false conjuncts, whose lines are annotated too. */
  readonly conjuncts?: readonly Conjunct[] | undefined;
}

/**
 * Returns GitHub Actions workflow commands, one per line, that annotate divergences, inconclusive results and warnings
 * at their file and line. A generated trace is in no diff, so each false conjunct's line is annotated as well, once.
 *
 * @param root the repository root, against which GitHub resolves paths
 */
export function annotations(reports: readonly TraceReport[], root: string = workspace()): readonly string[] {
  const annotatedLines = new Set<string>();
  return reports
    .map((report) => escapeInvisible(report))
    .flatMap((report) => [
      ...listedRuns(report).flatMap(divergenceAnnotation),
      ...reasonAnnotation(report),
      ...warningAnnotations(report),
    ])
    .flatMap(({ level, place, title, text, conjuncts = [] }) => {
      const places = [place];
      for (const { file, line } of conjuncts) {
        const id = `${level} ${line} ${file}`;
        if (!annotatedLines.has(id) && isInRepository(file, root)) places.push({ file, line });
        annotatedLines.add(id);
      }
      return places.map((annotated) => workflowCommand(level, annotated, title, text, root));
    });
}

/** False for the specifications that come with an installed package. */
function isInRepository(file: string, root: string): boolean {
  const path = relative(root, file);
  const directories = path.split(sep);
  const isOutside = isAbsolute(path) || directories[0] === '..';
  return !isOutside && !directories.includes('node_modules') && existsSync(file);
}

function warningAnnotations(report: TraceReport): readonly Annotation[] {
  const { invariants = [], reason, files } = report;
  const spec = specText(report);
  // A report repeats each problem as its reason or as a warning.
  const repeated = new Set(invariants.map(({ message }) => message));
  const others = warningLines({ ...report, warnings: report.warnings.filter((line) => !repeated.has(line)) });
  const title = `${spec}: some values could not be compared`;
  return [
    ...others.map((text): Annotation => ({ level: 'warning', place: fileOf(report), title, text })),
    ...invariants
      .filter(({ message }) => message !== reason)
      .map(
        (problem): Annotation => ({
          level: 'warning',
          place: problem,
          title: `${spec}: invariant ${problem.status}`,
          text: [withLocation(problem.message, files), ...violationText(problem, noColours)].join('\n'),
          conjuncts: problem.explanation?.conjuncts,
        }),
      ),
  ];
}

function divergenceAnnotation(report: TraceReport): readonly Annotation[] {
  const message = headline(report);
  if (message === undefined) return [];
  const { divergence } = report;
  const mismatch = divergence && firstMismatch(divergence)?.mismatch;
  const violation = divergence === undefined ? report.invariants?.[0] : undefined;
  const place = divergence === undefined ? (violation ?? fileOf(report)) : divergencePlace(divergence);
  const title = `${specText(report)}: ${mismatch === undefined ? 'diverges' : mismatchLabels[mismatch.kind]}`;
  const text = [
    message,
    ...(mismatch === undefined ? [] : mismatchText(mismatch, noColours)),
    ...causalText(divergence?.first, divergence?.causal, noColours),
    ...(violation === undefined ? [] : violationText(violation, noColours)),
    ...remediesText(report, noColours),
  ].join('\n');
  return [{ level: 'error', place, title, text, conjuncts: (mismatch ?? violation?.explanation)?.conjuncts }];
}

function reasonAnnotation(report: TraceReport): readonly Annotation[] {
  const text = reasonLine(report);
  if (text === undefined) return [];
  // The specification is unknown if the trace could not be read.
  const spec = specText(report);
  const title = spec === '' ? 'inconclusive' : `${spec}: inconclusive`;
  return [{ level: 'error', place: fileOf(report), title, text }];
}

function fileOf({ files }: TraceReport): ReportPlace {
  const [file] = files;
  return file === undefined ? {} : { file };
}

/** One test case per execution. */
export function junitCases(
  reports: readonly TraceReport[],
  skipped: readonly SkippedFile[] = [],
  isError = false,
  shardLine?: string,
): readonly JunitCase[] {
  const cases: JunitCase[] = reports.map((report) => {
    const printable = escapeInvisible(report);
    const { files, seconds, verdict, reason } = printable;
    const message = headline(printable);
    const output = [
      ...cfgLines([printable]),
      ...instanceTotals(printable),
      ...recordLines(report),
      ...warningLines(printable),
      ...(message === undefined ? violationsText(printable, noColours) : []),
      ...uncheckedLines(uncheckedOf(printable)),
    ].join('\n');
    return {
      name: files.join(', '),
      seconds,
      ...(message === undefined
        ? {}
        : { failure: { message, text: divergenceText(printable, noColours) ?? '' } }),
      ...(verdict === 'could not tell' ? { error: reason ?? 'inconclusive' } : {}),
      ...(output === '' ? {} : { output }),
    };
  });
  const skippedText = skippedFilesText(skipped);
  if (skippedText !== undefined)
    cases.push({
      name: 'skipped files',
      seconds: 0,
      ...(isError ? { error: skippedText } : { output: skippedText }),
    });
  // Some CI servers reject a report without a test case, which an empty shard would have.
  if (shardLine !== undefined) cases.push({ name: shardLine, seconds: 0 });
  return cases;
}
