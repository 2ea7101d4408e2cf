// The verdict on one trace, for every validation engine.

import { type Check, Checklist, describeCheck, isDoubt } from '@synod/checklist/internal';
import type { Policy } from '@synod/compiler/internal';
import {
  type CheckedSpace,
  conjunctChecks,
  ignoredConjunctReason,
  type LoggedActions,
  listDroppedGuards,
  modelChecklist,
} from '@synod/state-space/internal';
import type { Place } from '@synod/tla';
import type { InvariantOptions, SafetyResult } from '../safety/invariants.js';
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
  symmetry: 'ignore',
  view: 'ignore',
  alias: 'ignore',
  periodic: 'ignore',
};

/** What an engine found. Its `verdict` says only whether the events match; `concludeTrace` gives the final one. */
export type MatchReport = Omit<TraceReport, 'unchecked' | 'invariants' | 'leftOut' | 'allowed'>;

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

/** The names that reports give to the verdicts of a checklist. */
export const reportedVerdicts = {
  passed: 'conforms',
  violated: 'diverges',
  inconclusive: 'could not tell',
} as const;

/**
 * Decides the model's checks for one trace, and derives the verdict from them. Doubts are only listed, because another run
 * or an allowance may lift them: `applyRemarks` gives the verdict that a user may see.
 */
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
  { invariants }: Pick<InvariantOptions, 'invariants'> = {},
): TraceReport {
  const checklist = space === undefined ? new Checklist() : modelChecklist({ space }, validatePolicy);
  recordTrace(checklist, match);
  const isMatched = match.verdict === 'conforms';
  if (isMatched && uncompared !== undefined) {
    checklist.remark(
      { kind: 'comparison', name: 'the skipped or uncompared parts of the trace' },
      'skipped-lines',
      uncompared,
    );
  }
  if (isMatched && reordered !== undefined) {
    const place = reordered.line === undefined ? '' : ` (${reordered.file}:${reordered.line})`;
    const check = {
      kind: 'comparison',
      name: `the order of the events within a millisecond${place}`,
    } as const;
    checklist.remark(check, 'coarse-times');
  }
  if (isMatched && actions !== undefined) listDroppedGuards(checklist, space ?? {}, 'any', actions);
  if (isMatched) checklist.addUnchecked(droppedChecks({ dropped }));
  if (isMatched) recordDoubts(checklist, doubts);
  const unused = recordUnused(checklist, match);
  const safety = found && withoutDoubtfulViolations(found, match, match.order === 'total' && byTime !== true);
  const isDisabled = invariants === false;
  recordSafety(checklist, isMatched, safety, isDisabled);
  if (!isDisabled)
    for (const check of conjunctChecks(space ?? {})) checklist.leaveUndecided(check, ignoredConjunctReason);
  const { violated, unchecked } = checklist.conclude();
  const problems = safety?.problems ?? [];
  const messages = problems.map(({ message }) => message);
  const undecided = unchecked.find(({ status, waiver }) => status === 'undecided' && !isDoubt(waiver));
  const verdict = violated.length > 0 ? 'violated' : undecided === undefined ? 'passed' : 'inconclusive';
  const reasons = {
    passed: undefined,
    violated: match.verdict === 'diverges' ? match.reason : messages[0],
    inconclusive:
      match.reason ??
      unused ??
      messages[0] ??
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
    ...(checklist.allowed.length > 0 && { allowed: checklist.allowed }),
  };
}

function recordDoubts(checklist: Checklist, doubts: readonly Doubt[]): void {
  for (const { name, waiver, reason } of doubts) {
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

/** Decides the invariants and properties. */
function recordSafety(
  checklist: Checklist,
  isMatched: boolean,
  safety: SafetyResult | undefined,
  isDisabled: boolean,
): void {
  const listed = checklist.pending('invariant', 'property');
  for (const { status, names, message } of safety?.problems ?? []) {
    // A name that is both an INVARIANT and a PROPERTY is a state predicate, and as a property it constrains only the initial state.
    const named = names.flatMap((name) => listed.find((check) => check.name === name) ?? []);
    const unlisted: Check = { kind: 'invariant', name: names.join(', ') || 'the invariants' };
    for (const check of named.length > 0 ? named : [unlisted]) {
      checklist.add(check);
      if (status === 'violated') checklist.fail(check);
      else checklist.leaveUndecided(check, message);
    }
  }
  for (const check of checklist.pending('invariant', 'property')) {
    const held = safety?.held.find(({ kind, name }) => kind === check.kind && name === check.name);
    if (isDisabled) checklist.remark(check, 'option', 'disabled by --no-invariants');
    else if (!isMatched) checklist.leaveUndecided(check, 'the trace did not match to its end');
    else if (held?.remainder !== undefined)
      checklist.remark(check, held.remainder.waiver, held.remainder.reason);
    else if (held !== undefined) checklist.pass(check, { unit: 'states', count: 1 });
    else if (check.kind === 'property' && safety?.lacksProperties === true)
      checklist.remark(check, 'no-module');
  }
}

/** Returns one message per kind of skipped line, for `TraceEvidence.uncompared`. */
export function skippedReasons({ leftOut: skippedLines = [] }: Pick<Trace, 'leftOut'>): readonly string[] {
  return skippedLines.map(({ file, count, lines, reason, isGap }) => {
    if (isGap === true) return `${file}: line ${lines[0]} marks a gap (${reason})`;
    const subject =
      count === 1 ? `line ${lines[0]} was` : `${count} lines, starting with line ${lines[0]}, were`;
    return `${file}: ${subject} skipped (${reason})`;
  });
}
