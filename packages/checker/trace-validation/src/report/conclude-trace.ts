// The verdict on one trace, for every validation engine.

import {
  applyRemarkOptions,
  type Check,
  Checklist,
  describeCheck,
  type RemarkOptions,
  uncheckedLines,
} from '@synod/checklist/internal';
import type { Policy } from '@synod/compiler/internal';
import {
  type CheckedSpace,
  conjunctChecks,
  ignoredConjunctReason,
  type LoggedActions,
  modelChecklist,
  waiveDroppedGuards,
} from '@synod/state-space/internal';
import type { Place } from '@synod/tla';
import type { SafetyResult } from '../safety/invariants.js';
import type { Trace } from '../trace.js';
import type { Doubt } from './doubts.js';
import { droppedChecks } from './dropped-values.js';
import { earlierLoss, lossText } from './losses.js';
import { unusedReason } from './record-counts.js';
import type { TraceReport } from './report.js';

/** What trace validation does with each section of a cfg file. */
export const validatePolicy: Policy = {
  constants: 'apply',
  specification: 'apply',
  init: 'apply',
  next: 'apply',
  invariants: 'check',
  properties: 'check',
  constraints: 'apply',
  actionConstraints: 'apply',
  checkDeadlock: { remark: 'needs-search' },
  postconditions: { remark: 'needs-search' },
  possible: { remark: 'needs-search' },
  symmetry: { remark: 'not-applied' },
  view: { remark: 'not-applied' },
  alias: { remark: 'not-applied' },
  periodic: { remark: 'not-applied' },
};

/** What an engine found. Its `verdict` says only whether the events match; `concludeTrace` gives the final one. */
export type MatchReport = Omit<TraceReport, 'unchecked' | 'invariants' | 'leftOut'>;

/** What was checked besides the events. */
export interface TraceEvidence {
  /** Absent if the engine uses no model with a cfg file, or failed before it had one. */
  readonly space?: CheckedSpace | undefined;
  readonly safety?: SafetyResult | undefined;
  /** A message for each part of the trace that was skipped or not compared. */
  readonly uncompared?: readonly string[] | undefined;
  readonly actions?: LoggedActions | undefined;
  readonly doubts?: readonly Doubt[] | undefined;
  readonly dropped?: Trace['header']['dropped'];
  /** Whether timestamps order the events, and not their lines. */
  readonly byTime?: boolean | undefined;
  /** Set if the trace may conform only because events within one millisecond were reordered. */
  readonly reordered?: Place | undefined;
}

interface Enforcement {
  readonly strict?: boolean | undefined;
  readonly invariants?: boolean | undefined;
}

/** The names that reports give to the verdicts of a checklist. */
export const reportedVerdicts = {
  passed: 'conforms',
  violated: 'diverges',
  inconclusive: 'could not tell',
} as const;

/** Decides the model's checks for one trace, and derives the verdict from them. */
export function concludeTrace(
  match: MatchReport,
  {
    space,
    safety: found,
    byTime,
    reordered,
    actions,
    dropped,
    doubts = [],
    uncompared: [uncompared] = [],
  }: TraceEvidence = {},
  { strict, invariants: enforce }: Enforcement = {},
): TraceReport {
  const checklist = space === undefined ? new Checklist() : modelChecklist({ space }, validatePolicy);
  recordTrace(checklist, match);
  const isMatched = match.verdict === 'conforms';
  if (isMatched && uncompared !== undefined) {
    const check = { kind: 'comparison', name: 'the skipped or uncompared parts of the trace' } as const;
    checklist.add(check);
    if (strict === true) checklist.leaveUndecided(check, uncompared);
    else checklist.remark(check, 'skipped-lines');
  }
  if (isMatched && reordered !== undefined) {
    const place = reordered.line === undefined ? '' : ` (${reordered.file}:${reordered.line})`;
    const check = {
      kind: 'comparison',
      name: `the order of the events within a millisecond${place}`,
    } as const;
    checklist.add(check);
    checklist.remark(check, 'coarse-times');
  }
  if (isMatched && actions !== undefined) waiveDroppedGuards(checklist, space ?? {}, 'any', actions);
  for (const check of isMatched ? droppedChecks({ dropped }) : []) {
    checklist.add(check);
    checklist.remark(check, 'dropped-value', check.reason);
  }
  if (isMatched) recordDoubts(checklist, doubts);
  const unused = recordUnused(checklist, match);
  const safety = found && withoutDoubtfulViolations(found, match, match.order === 'total' && byTime !== true);
  recordSafety(checklist, isMatched, safety, enforce);
  if (enforce === true)
    for (const check of conjunctChecks(space ?? {})) checklist.leaveUndecided(check, ignoredConjunctReason);
  const { verdict, unchecked } = checklist.conclude();
  const problems = safety?.problems ?? [];
  const messages = problems.map(({ message }) => message);
  const undecided = unchecked.find(({ status }) => status === 'undecided');
  const reasons = {
    passed: undefined,
    violated: match.verdict === 'diverges' ? match.reason : messages[0],
    inconclusive:
      match.reason ??
      (strict === true ? uncompared : undefined) ??
      unused ??
      (enforce === true ? messages[0] : undefined) ??
      (undecided && `${describeCheck(undecided)} could not be checked: ${undecided.reason}`),
  };
  const reason = reasons[verdict];
  return {
    ...match,
    verdict: reportedVerdicts[verdict],
    ...(reason === undefined ? {} : { reason }),
    ...(problems.length === 0 ? {} : { invariants: problems }),
    warnings: [...match.warnings, ...messages.filter((message) => message !== reason)],
    unchecked,
  };
}

function recordDoubts(checklist: Checklist, doubts: readonly Doubt[]): void {
  for (const { name, waiver, reason } of doubts) {
    checklist.add({ kind: 'comparison', name });
    checklist.remark({ kind: 'comparison', name }, waiver, reason);
  }
}

/** Lists the use of the mapping's rules, if it must be complete and is not. Returns the reason. */
function recordUnused(checklist: Checklist, { records, verdict }: MatchReport): string | undefined {
  const reason = verdict === 'conforms' ? unusedReason(records) : undefined;
  if (reason === undefined) return undefined;
  const check = { kind: 'comparison', name: 'the unused parts of the mapping' } as const;
  checklist.add(check);
  checklist.leaveUndecided(check, reason);
  return reason;
}

/** A step that is missing from the log may be what keeps an invariant true. */
function withoutDoubtfulViolations(
  safety: SafetyResult,
  { skippedLines = [] }: MatchReport,
  isInLineOrder: boolean,
): SafetyResult {
  const problems = safety.problems.map((problem) => {
    const loss =
      problem.status === 'violated' ? earlierLoss(skippedLines, isInLineOrder ? problem : {}) : undefined;
    if (loss === undefined) return problem;
    const { explanation: _, ...rest } = problem;
    return { ...rest, status: 'unknown', message: `${problem.message}; but ${lossText(loss)}` } as const;
  });
  return { ...safety, problems };
}

/** Applies the option `deny` to a finished report, whichever engine made it. */
export function denyInReport(report: TraceReport, options: RemarkOptions): TraceReport {
  if (options.deny === undefined || report.verdict !== 'conforms') return report;
  const unchecked = (report.unchecked ?? []).map((check) => applyRemarkOptions(check, options));
  const denied = unchecked.filter(({ status }) => status === 'undecided');
  if (denied.length === 0) return report;
  return { ...report, verdict: 'could not tell', reason: uncheckedLines(denied).join('; '), unchecked };
}

/**
 * Lists a trace, with the outcome that its report gives.
 *
 * @param examined the number of events that a conforming trace's verdict rests on
 */
export function recordTrace(
  checklist: Checklist,
  { files, verdict, reason, matched }: Pick<TraceReport, 'files' | 'verdict' | 'reason' | 'matched'>,
  examined: number = matched,
): void {
  const check = { kind: 'trace', name: files.join(', ') } as const;
  checklist.add(check);
  if (verdict === 'conforms') checklist.pass(check, { unit: 'events', count: examined });
  else if (verdict === 'diverges') checklist.fail(check);
  else checklist.leaveUndecided(check, reason ?? 'inconclusive');
}

/** Decides the invariants and properties. Only `enforce` lets them fail the trace, or make it inconclusive. */
function recordSafety(
  checklist: Checklist,
  isMatched: boolean,
  safety: SafetyResult | undefined,
  enforce: boolean | undefined,
): void {
  const listed = checklist.pending('invariant', 'property');
  for (const { status, names, message } of safety?.problems ?? []) {
    // A name that is both an INVARIANT and a PROPERTY is a state predicate, and as a property it constrains only the initial state.
    const named = names.flatMap((name) => listed.find((check) => check.name === name) ?? []);
    const unlisted: Check = { kind: 'invariant', name: names.join(', ') || 'the invariants' };
    for (const check of named.length > 0 ? named : [unlisted]) {
      checklist.add(check);
      const finding = status === 'violated' ? 'violated' : 'inconclusive';
      if (enforce !== true)
        checklist.remark(check, 'not-enforced', `${finding}, but not enforced without --invariants`);
      else if (status === 'violated') checklist.fail(check);
      else checklist.leaveUndecided(check, message);
    }
  }
  for (const check of checklist.pending('invariant', 'property')) {
    const held = safety?.held.find(({ kind, name }) => kind === check.kind && name === check.name);
    if (enforce === false) checklist.remark(check, 'option', 'disabled by --no-invariants');
    else if (!isMatched) checklist.leaveUndecided(check, 'the trace did not match to its end');
    else if (held?.remainder !== undefined)
      checklist.remark(check, held.remainder.waiver, held.remainder.reason);
    else if (held !== undefined) checklist.pass(check, { unit: 'states', count: 1 });
    else if (check.kind === 'property' && safety?.lacksProperties === true)
      checklist.remark(check, 'no-module');
    else if (enforce !== true) checklist.remark(check, 'not-enforced');
  }
}

/** Returns one message per kind of skipped line, for `TraceEvidence.uncompared`. */
export function strictReasons({ leftOut: skippedLines = [] }: Pick<Trace, 'leftOut'>): readonly string[] {
  return skippedLines.map(({ file, count, lines, reason, isGap }) => {
    if (isGap === true)
      return `${file}: line ${lines[0]} marks a gap (${reason}), which --strict does not allow`;
    const subject =
      count === 1 ? `line ${lines[0]} was` : `${count} lines, starting with line ${lines[0]}, were`;
    return `${file}: ${subject} skipped (${reason}), which --strict does not allow`;
  });
}
