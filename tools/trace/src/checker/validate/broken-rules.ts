// Keeps the text report short if many runs break the same rule.
import type { TraceReport } from '@synod/conformance';
import { placeText } from '@synod/conformance/text/internal';

/**
 * The runs that get only a row, because a run with no more events explains their cause. Without a rule, nothing
 * identifies the cause: different bugs falsify the same conjunct or invariant.
 */
export function repeatedRuns(reports: readonly TraceReport[]): ReadonlySet<TraceReport> {
  const causes = new Set<string>();
  const repeated = new Set<TraceReport>();
  for (const report of reports.toSorted((a, b) => a.events - b.events)) {
    const rule = report.divergence?.rule;
    // The other instances of a partitioned log may break other rules.
    if (rule === undefined || report.verdict !== 'diverges' || report.instances !== undefined) continue;
    // A harmless run must not stand for one that lost safety.
    const cause = JSON.stringify([report.spec, rule.name, lostProperty(report)]);
    if (causes.has(cause)) repeated.add(report);
    causes.add(cause);
  }
  return repeated;
}

/** Formats `OneVotePerTerm at a.ndjson:7`, and what was lost. Returns nothing if the run broke no named rule. */
export function brokenRuleText(report: TraceReport): readonly string[] {
  const { verdict, divergence } = report;
  if (verdict !== 'diverges' || divergence?.rule === undefined) return [];
  const lost = lostProperty(report);
  const place = `${divergence.rule.name} at ${placeText(divergence.first)}`;
  return [lost === undefined ? place : `${place}, ${lost} lost`];
}

function lostProperty({ divergence }: TraceReport): string | undefined {
  const safety = divergence?.rule?.safety;
  return safety?.lost === true ? (safety.property ?? 'safety') : undefined;
}

export const repeatedNote =
  'Only the shortest run of each broken rule is explained. To see why another run fails, check it alone.';
