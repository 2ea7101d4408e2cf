// JUnit XML and annotations. Both follow from the conclusion, as the exit code does.
import { uncheckedLines } from '@synod/checklist/internal';
import { EvaluationError, formatError, InputError, type Place } from '@synod/tla';
import { type JunitCase, junitXml } from '../../terminal/junit-xml.js';
import { writeReportFile } from '../../terminal/report-file.js';
import { workflowCommand, workspace } from '../annotations.js';
import type { ExploreFlags } from './flags.js';
import { mainTrace, perViolation, type Report } from './report.js';
import { outcomeLine, summaryText } from './summary.js';
import { causeLines, withTraces } from './trace-text.js';

export async function reportToCi(report: Report): Promise<void> {
  const { conclusion, result, source, flags } = report;
  const text = withTraces({ ...report, flags: { ...flags, color: false } }, summaryText(report));
  const test = { name: source.cfg, seconds: result.stats.durationMs / 1000 };
  const unchecked = uncheckedLines(conclusion.unchecked);
  if (conclusion.verdict === 'passed') {
    for (const line of unchecked) annotate('warning', { file: source.cfg }, result.model, line);
    return writeJunit(flags, { ...test, output: text });
  }
  if (conclusion.verdict === 'inconclusive') {
    const cause = result.verdict === 'inconclusive' ? result.error : undefined;
    const trace = mainTrace(result);
    const reasons = cause === undefined ? [outcomeLine(report), ...unchecked] : [formatError(cause)];
    const error = [...reasons, ...(trace ? causeLines(trace) : [])].join('\n');
    annotate('error', cause?.place ?? { file: source.cfg }, `${result.model}: inconclusive`, error);
    return writeJunit(flags, { ...test, error, output: text });
  }
  for (const single of perViolation(report)) {
    const { message, counterexample: trace } = single.result;
    const places = [trace?.unmatched, trace?.lastMatched, trace?.falseConditions[0]];
    const { file = source.file, line = 1 } = places.find((place) => place?.file !== undefined) ?? {};
    annotate('error', { file, line }, message, [message, ...(trace ? causeLines(trace) : [])].join('\n'));
  }
  return writeJunit(flags, { ...test, failure: { message: result.message, text } });
}

/** Reports a run that has no result, so that the report of an earlier run does not stand in for it. */
export async function reportErrorToCi(model: string, flags: ExploreFlags, cause: unknown): Promise<void> {
  const hasPlace = cause instanceof InputError || cause instanceof EvaluationError;
  const error = hasPlace ? formatError(cause) : String(cause);
  annotate('error', hasPlace ? cause.place : {}, `${model}: inconclusive`, error);
  await writeJunit(flags, { name: model, seconds: 0, error });
}

function annotate(level: 'error' | 'warning', place: Place, title: string, text: string): void {
  if (process.env['GITHUB_ACTIONS'] === 'true')
    console.error(workflowCommand(level, place, title, text, workspace()));
}

async function writeJunit({ junit }: ExploreFlags, test: JunitCase): Promise<void> {
  if (junit !== undefined) await writeReportFile(junit, junitXml('explore', [test]));
}
