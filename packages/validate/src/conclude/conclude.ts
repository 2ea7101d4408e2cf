import { Checklist, type Conclusion } from '@synod/checklist/internal';
import { hingesOnRemarks, recordTrace, type TraceReport } from '@synod/trace-validation/internal';
import type { ShardReport, SkippedFile } from '../result.js';

/** The verdict on all executions. Without any, it is inconclusive, unless other shards have them. */
export function concludeReports(
  reports: readonly TraceReport[],
  skipped: readonly SkippedFile[],
  shard?: ShardReport,
  // A store's trace has a report per configuration, and a configuration may have no events.
  events: number = reports.reduce((sum, { matched }) => sum + matched, 0),
): Conclusion {
  const checklist = new Checklist();
  for (const report of reports) {
    recordTrace(checklist, hingesOnRemarks(report) ? { ...report, verdict: 'conforms' } : report, events);
    checklist.addUnchecked(uncheckedOf(report));
  }
  const othersCount = shard === undefined ? 0 : shard.total - shard.selected;
  if (othersCount > 0) {
    checklist.remark({ kind: 'trace', name: 'the other files' }, 'other-shards');
  }
  for (const { file, reason } of skipped) {
    const check = { kind: 'trace', name: file } as const;
    checklist.add(check);
    if (reports.length + othersCount === 0) checklist.leaveUndecided(check, reason);
    else checklist.remark(check, 'skipped-lines', reason);
  }
  return checklist.conclude();
}

/** What a report's verdict does not cover. The trace itself is left out, because its verdict is shown with the reason. */
export function uncheckedOf({ unchecked = [] }: TraceReport): NonNullable<TraceReport['unchecked']> {
  return unchecked.filter(({ kind }) => kind !== 'trace');
}
