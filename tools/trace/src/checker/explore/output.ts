import { formatError } from '@synod/tla';
import { withExcerpt } from '@synod/tla/internal';
import { exitCodeOf } from '../../terminal/conclusion.js';
import { wrapToTerminal } from '../../terminal/display.js';
import type { FinalOutput } from '../../terminal/supervisor.js';
import { countMismatch, mainTrace, type Report } from './report.js';
import { outcomeLine, summaryText } from './summary.js';

/** Formats a report. Formatters are imported lazily, so a passing check loads only the summary formatter. */
export async function outputOf(report: Report): Promise<FinalOutput> {
  const { result, conclusion } = report;
  const exitCode = exitCodeOf(conclusion);
  const error = result.verdict === 'inconclusive' ? result.error : undefined;
  const reason = error === undefined ? (countMismatch(report) ?? outcomeLine(report)) : formatError(error);
  const stderr =
    error !== undefined || exitCode === 2 ? withExcerpt(`synod: ${reason}`, error?.place ?? {}) : '';
  const notes =
    error === undefined
      ? []
      : (await import('./constant-notes.js')).constantNotes(error, report.source.config);
  return { stdout: await mainText(report), stderr: [stderr, ...notes].join('\n'), exitCode };
}

async function mainText(report: Report): Promise<string> {
  const { result, flags } = report;
  if (flags.json === true) return (await import('./json.js')).reportJson(report);
  const summary = wrapToTerminal(summaryText(report));
  const hasTrace =
    mainTrace(result) !== undefined || result.alwaysPossible !== undefined || result.unfairLoops.length > 0;
  return hasTrace ? (await import('./trace-text.js')).withTraces(report, summary) : summary;
}
