import { concludeTrace, logPartOf, type TraceReport } from '@synod/trace-validation/internal';

/** Makes a divergence inconclusive if an archive of the same log was skipped, because it may hold the missing steps. */
export function withSkippedArchives(report: TraceReport, skipped: readonly string[]): TraceReport {
  if (report.verdict !== 'diverges') return report;
  const archive = skipped
    .map(logPartOf)
    .find(({ style, log }) => style !== 'plain' && report.files.includes(log));
  if (archive === undefined) return report;
  const { divergence: _, invariants: __, instances: ___, ...rest } = report;
  const reason = `${archive.log} does not conform by itself, but its archive ${archive.file} was skipped. With --map, add --together; otherwise use "cat OLDER NEWER | synod validate -"`;
  return concludeTrace({ ...rest, verdict: 'could not tell', reason });
}
