// The last step of every front end: remarks, and what the user says about them, decide the verdict.

import {
  allowancesOf,
  applyRemarkOptions,
  Checklist,
  type RemarkOptions,
  settle,
  uncheckedLines,
} from '@synod/checklist/internal';
import { recordTrace } from './conclude-trace.js';
import type { TraceReport } from './report.js';

/** Makes a conforming report inconclusive if it has a doubt that is not allowed, or a remark that is denied. */
export function applyRemarks(report: TraceReport, { allow = [], deny }: RemarkOptions): TraceReport {
  const options = { allow: [...(report.allowed ?? []), ...allow], deny };
  const unchecked = (report.unchecked ?? []).map((check) => applyRemarkOptions(check, options));
  const open = unchecked.filter(({ status }) => status === 'undecided');
  if (report.verdict !== 'conforms' || open.length === 0) return { ...report, unchecked };
  return { ...report, verdict: 'could not tell', reason: uncheckedLines(open).join('; '), unchecked };
}

/** `applyRemarks` for a call that has one trace, and so knows which allowances nothing needs. */
export function settleReport(report: TraceReport, options: RemarkOptions): TraceReport {
  const applied = applyRemarks(report, options);
  const judged = [...(options.allow ?? []), ...allowancesOf('trace', report.allowed)];
  if (report.verdict !== 'conforms' || judged.length === 0) return applied;
  const checklist = new Checklist();
  recordTrace(checklist, report);
  checklist.addUnchecked(applied.unchecked ?? []);
  const { unchecked } = settle(checklist.conclude(), options, judged);
  return applyRemarks({ ...report, unchecked }, options);
}

/** Whether a trace matches, and only a doubt or a denied remark makes it inconclusive. */
export function hingesOnRemarks({ verdict, unchecked = [] }: TraceReport): boolean {
  const open = unchecked.filter(({ status }) => status === 'undecided');
  return verdict === 'could not tell' && open.length > 0 && open.every(({ waiver }) => waiver !== undefined);
}
