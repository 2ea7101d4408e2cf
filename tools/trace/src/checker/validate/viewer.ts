import type { TraceReport } from '@synod/conformance';
import { toValidatedTrace, type ValidatedTrace } from '@synod/page';

/** Each report as the trace viewer shows it, with its states if they were recorded. */
export function forViewer(
  reports: readonly TraceReport[],
  recorded: readonly ValidatedTrace[],
): readonly ValidatedTrace[] {
  return reports.map((report) => {
    // A report may have been amended since its states were recorded.
    const viewed = recorded.find(
      (trace) => trace.report.files === report.files && trace.report.verdict === report.verdict,
    );
    return viewed === undefined ? toValidatedTrace(report, undefined) : { ...viewed, report };
  });
}
