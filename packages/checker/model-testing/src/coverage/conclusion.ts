import {
  type Checklist,
  type Conclusion,
  concludeRun,
  type RemarkOptions,
  type Unchecked,
} from '@synod/checklist/internal';
import { modelChecklist, type StateSpace } from '@synod/state-space/internal';
import { coveragePolicy, listExcludedSteps } from '../graph-policy.js';
import type { CoverageReport, CoveredTrace } from './report.js';
import { missedThresholds, type Thresholds, undefinedMeasureReason } from './thresholds.js';

const noTraces: Unchecked = {
  kind: 'trace',
  name: 'the traces',
  status: 'undecided',
  reason: 'there are none',
};

/** Lists what measuring coverage leaves unchecked in a model. */
export function coverageChecklist(space: StateSpace): Checklist {
  const checklist = modelChecklist({ space }, coveragePolicy);
  listExcludedSteps(checklist, space);
  return checklist;
}

export function addTraceCheck(
  checklist: Checklist,
  { files, events, verdict, reason, exact }: CoveredTrace,
): void {
  const check = { kind: 'trace', name: files.join(', ') } as const;
  checklist.add(check);
  if (verdict === 'diverges') checklist.fail(check);
  else if (verdict === 'conforms') checklist.pass(check, { unit: 'events', count: events });
  else checklist.leaveUndecided(check, reason ?? 'inconclusive');
  if (exact) return;
  checklist.remark({ kind: 'transitions', name: `the transitions of ${check.name}` }, 'lower-bound');
}

/**
 * Decides a coverage run: its traces must conform, and meet the thresholds.
 *
 * @returns also a message for each missed threshold
 * @throws InputError if a threshold is invalid
 */
export function concludeCoverage(
  space: StateSpace,
  report: CoverageReport,
  { allow, deny, ...thresholds }: Thresholds & RemarkOptions,
): { readonly conclusion: Conclusion; readonly missed: readonly string[] } {
  const checklist = coverageChecklist(space);
  checklist.addUnchecked(report.unchecked ?? []);
  for (const trace of report.traces) addTraceCheck(checklist, trace);
  if (report.traces.length === 0) checklist.addUnchecked([noTraces]);
  const isConforming = report.traces.every(({ verdict }) => verdict === 'conforms');
  for (const check of checklist.pending('invariant', 'property')) {
    if (isConforming) checklist.pass(check, { unit: 'states', count: report.traces.length });
    else checklist.leaveUndecided(check, 'not every trace conforms');
  }
  if (isConforming && report.traces.length > 0 && report.actions.taken + report.actions.perhaps === 0)
    checklist.remark({ kind: 'trace', name: 'the traces' }, 'no-steps');
  const isMeasured = report.traces.some(({ verdict, events }) => verdict !== 'could not tell' && events > 0);
  const missed = (['actions', 'steps', 'states'] as const).flatMap((name) => {
    if (thresholds[name] === undefined) return [];
    const check = { kind: 'threshold', name } as const;
    const messages = missedThresholds(report, { [name]: thresholds[name] });
    checklist.add(check);
    const doubt = isMeasured ? doubtAbout(report, name, messages.length > 0) : 'no trace was measured';
    if (doubt !== undefined) checklist.leaveUndecided(check, doubt);
    else if (messages.length > 0) checklist.fail(check);
    else checklist.pass(check, { unit: 'runs', count: report.traces.length });
    return doubt === undefined ? messages : [];
  });
  return { conclusion: concludeRun(checklist, 'trace', { allow, deny }), missed };
}

/** Why a threshold cannot be decided for a model without a complete state graph. */
function doubtAbout(
  { unbounded, traces }: CoverageReport,
  measure: keyof Thresholds,
  isMissed: boolean,
): string | undefined {
  if (unbounded === undefined) return undefined;
  if (measure !== 'actions') return undefinedMeasureReason(unbounded);
  return isMissed && traces.some(({ exact }) => !exact)
    ? 'the actions that the traces name are too few, and their unnamed steps could not all be examined'
    : undefined;
}
