import { Checklist, type Conclusion } from '@synod/checklist/internal';
import type { TraceReport } from '@synod/conformance';
import { recordTrace } from '@synod/conformance/internal';
import type { SkippedFile } from './result.js';

/** The verdict on all executions. Without any, it is inconclusive. */
export function concludeReports(
  reports: readonly TraceReport[],
  skipped: readonly SkippedFile[],
  strict: boolean,
): Conclusion {
  const checklist = new Checklist();
  // A store's trace has a report per configuration, and a configuration may have no events.
  const events = reports.reduce((sum, { matched }) => sum + matched, 0);
  for (const report of reports) {
    recordTrace(checklist, report, events);
    for (const check of uncheckedOf(report)) {
      checklist.add(check);
      if (check.waiver === undefined) checklist.leaveUndecided(check, check.reason);
      else checklist.waive(check, check.waiver, check.reason);
    }
  }
  for (const { file, reason } of skipped) {
    const check = { kind: 'trace', name: file } as const;
    checklist.add(check);
    if (strict || reports.length === 0) checklist.leaveUndecided(check, reason);
    else checklist.waive(check, 'not-strict', reason);
  }
  return checklist.conclude();
}

/** What a report's verdict does not cover. The trace itself is left out, because its verdict is shown with the reason. */
export function uncheckedOf({ unchecked = [] }: TraceReport): NonNullable<TraceReport['unchecked']> {
  return unchecked.filter(({ kind }) => kind !== 'trace');
}
