// JUnit XML and annotations. Both follow from the conclusion, as the exit code does.
import { uncheckedLines } from '@synod/checklist/internal';
import { formatError, type Place } from '@synod/tla';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { workflowCommand, workspace } from '../reports/annotations.js';
import { mainTrace, perViolation, type Report } from './report.js';
import { outcomeLine, summaryText } from './summary.js';
import { causeLines, withTraces } from './trace-text.js';

export function junitCase(report: Report): JunitCase {
  const { conclusion, result, source, flags } = report;
  const text = withTraces({ ...report, flags: { ...flags, color: false } }, summaryText(report));
  const test = { name: source.cfg, seconds: result.stats.durationMs / 1000 };
  if (conclusion.verdict === 'violated') return { ...test, failure: { message: result.message, text } };
  if (conclusion.verdict === 'inconclusive')
    return { ...test, error: inconclusiveText(report), output: text };
  return { ...test, output: text };
}

/** @param model tells the models of one module apart */
export function annotations(report: Report, model?: string): readonly string[] {
  const { conclusion, result, source } = report;
  const cfg = { file: source.cfg };
  if (conclusion.verdict === 'passed')
    return uncheckedLines(conclusion.unchecked).map((line) => annotation('warning', cfg, result.model, line));
  if (conclusion.verdict === 'inconclusive') {
    const place = result.verdict === 'inconclusive' ? result.error?.place : undefined;
    return [
      annotation('error', place ?? cfg, `${model ?? result.model}: inconclusive`, inconclusiveText(report)),
    ];
  }
  return perViolation(report).map((single) => {
    const { message, counterexample: trace } = single.result;
    const cause = trace?.abstractStep?.place ?? trace?.falseConditions[0];
    const places = [trace?.unmatched, trace?.lastMatched, cause];
    const { file = source.file, line = 1 } = places.find((place) => place?.file !== undefined) ?? {};
    return annotation(
      'error',
      { file, line },
      model ?? message,
      [message, ...(trace ? causeLines(trace) : [])].join('\n'),
    );
  });
}

function inconclusiveText(report: Report): string {
  const { conclusion, result } = report;
  const cause = result.verdict === 'inconclusive' ? result.error : undefined;
  const trace = mainTrace(result);
  const reasons =
    cause === undefined
      ? [outcomeLine(report), ...uncheckedLines(conclusion.unchecked)]
      : [formatError(cause)];
  return [...reasons, ...(trace ? causeLines(trace) : [])].join('\n');
}

function annotation(level: 'error' | 'warning', place: Place, title: string, text: string): string {
  return workflowCommand(level, place, title, text, workspace());
}
