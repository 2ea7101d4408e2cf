import { InputError } from '@synod/tla';
import { followsTruncatedFile } from './continuity.js';
import type { SegmentEvent } from './format.js';
import { formatPosition, type MemberCursor } from './member-cursor.js';

export interface StallContext {
  /**
   * What to make of events that are missing at the end of a file: they may still arrive (`wait`), they should have arrived
   * by now (`gap`), or the files are final and may have been copied at different times (`copy`).
   */
  readonly missingEnd: 'wait' | 'gap' | 'copy';
  /** Whether a member without files in this configuration is known to have recorded a trace before. */
  readonly isExpected: (member: string) => boolean;
  /** The number of configurations from this one to the member's last one with a file. Negative if that is an earlier one. */
  readonly laterConfigurations: (member: string) => number;
}

interface Stall extends StallContext {
  /** The last slot in which a step may be missing before a trusted checkpoint. */
  readonly trustedThrough: number;
  readonly hasGaps: boolean;
}

export type Diagnosis =
  | { readonly type: 'wait' }
  | {
      /** The end of the member's trace is `missing`, or the segment before its next header is `truncated`. */
      readonly type: 'missing' | 'truncated';
      readonly cursor: MemberCursor;
      readonly message: string;
      /** Whether this merely ends the consistent prefix. Otherwise it is a gap. */
      readonly isCopy: boolean;
    }
  /** The member's next entry is a restart that its trace does not explain, or is outside the window, or is a violation. */
  | { readonly type: 'restart' | 'uncheckable' | 'violation'; readonly cursor: MemberCursor };

/** A restart advances a member's clock entry by more than this, because the entry is then derived from the time. */
const minRestartJump = 1000;

/**
 * Decides why no cursor can advance. A violation that the files prove comes first, because each assumption about missing
 * events could excuse it. Any other rejected entry is a violation only if no missing event can explain it.
 *
 * @throws InputError if the vector clocks contradict each other
 */
export function diagnoseStall(cursors: readonly MemberCursor[], stall: Stall): Diagnosis {
  const find = (
    type: 'restart' | 'uncheckable',
    matches: (cursor: MemberCursor) => boolean,
  ): Diagnosis | undefined => {
    const cursor = cursors.find(matches);
    return cursor && { type, cursor };
  };
  const rejected = cursors.filter(({ violation }) => violation !== undefined);
  const diagnosis =
    violationAmong(rejected.filter((cursor) => isProven(cursor, cursors, stall))) ??
    awaitedEnd(cursors, stall) ??
    find('restart', ({ recoverySteps }) => recoverySteps !== undefined) ??
    truncatedFile(cursors, stall) ??
    find(
      'uncheckable',
      ({ head, violation }) => head?.type === 'event' && violation?.problem.type === 'unjudged',
    ) ??
    incompleteTrace(cursors, stall) ??
    endWithoutClock(rejected, cursors, stall) ??
    violationAmong(rejected);
  if (diagnosis !== undefined) return diagnosis;
  const head = cursors.find((cursor) => cursor.head !== undefined)?.head;
  throw new InputError('trace-order', 'the clocks of the members form a causal cycle here.', head);
}

/** Whether an event of the member at `index` happens after an unconsumed event of `cursor`. */
export function isAwaited(cursor: MemberCursor, index: number, { clock }: SegmentEvent): boolean {
  return (
    cursor.index !== index &&
    (clock[cursor.index] as number) > cursor.ownClock &&
    cursor.absenceReason === undefined
  );
}

/** The reason why the end of a member's trace is missing. Undefined if the trace is complete, or is an early copy. */
export function incompleteTraceReason(
  cursor: MemberCursor,
  isExpected: (member: string) => boolean,
): string | undefined {
  const { member, untracedMessage, header, absenceReason, isCut } = cursor;
  if (untracedMessage !== undefined)
    return `${formatPosition(untracedMessage)}: ${member} is running without recording a trace.`;
  if (header === undefined && !isExpected(member)) return `the trace of ${member} is missing.`;
  return isCut ? undefined : absenceReason;
}

/** Prefers an invariant or checkpoint violation: another member's guard may be false merely because that member is blocked. */
function violationAmong(rejected: readonly MemberCursor[]): Diagnosis | undefined {
  const cursor =
    rejected.find(
      ({ head, violation }) => head?.type === 'header' || violation?.problem.type === 'violated',
    ) ?? rejected[0];
  return cursor && { type: 'violation', cursor };
}

/**
 * Whether a rejected entry stays rejected whatever the missing events are. An event is checked only after all events that
 * its clock refers to, so that holds unless knowledge has travelled without a clock: through a restart, or through a member
 * that recorded no trace.
 */
function isProven(cursor: MemberCursor, cursors: readonly MemberCursor[], stall: Stall): boolean {
  const { head, violation, recoverySteps } = cursor;
  if (recoverySteps !== undefined || violation?.problem.type === 'unjudged') return false;
  if (head?.type !== 'event' || violation?.isUnspecified === true) return true;
  if (stall.hasGaps || ('s' in head.event && head.event.s <= stall.trustedThrough)) return false;
  if (isRecovered(cursor) && cursors.some((other) => mayEndBeforeRestart(other, cursor))) return false;
  return !cursors.some(
    (other) => mayHaveRestarted(other) || incompleteTraceReason(other, stall.isExpected) !== undefined,
  );
}

/** Whether the member's next event executes a slot from its own disk, after a restart that has reset its clock. */
function isRecovered({ head, header }: MemberCursor): boolean {
  return (
    head?.type === 'event' && head.event.action === 'Execute' && head.event.s <= (header?.recovered ?? 0)
  );
}

function mayEndBeforeRestart(other: MemberCursor, { index, header }: MemberCursor): boolean {
  return other.index !== index && (other.clock[index] ?? 0) < (header?.started ?? 0);
}

/** Whether the missing end of a member's trace may include a restart. */
function mayHaveRestarted({ isCut, observedClock, ownClock }: MemberCursor): boolean {
  return isCut && observedClock - ownClock >= minRestartJump;
}

function hasEnded({ head, absenceReason }: MemberCursor): boolean {
  return head === undefined && absenceReason === undefined;
}

/** A member whose files end before an event on which the next event of another member depends. */
function awaitedEnd(cursors: readonly MemberCursor[], stall: Stall): Diagnosis | undefined {
  for (const { head, index } of cursors) {
    if (head?.type !== 'event') continue;
    const cursor = cursors.find((other) => hasEnded(other) && isAwaited(other, index, head.event));
    if (cursor === undefined) continue;
    const message = `${formatPosition(head)}: this event depends on events of ${cursor.member} that are missing from the trace files.`;
    return missingEnd(cursor, message, stall);
  }
  return undefined;
}

function missingEnd(cursor: MemberCursor, message: string, stall: Stall): Diagnosis {
  // After its `Stop`, a member writes to two configurations. Any other later file shows that this is no end.
  const isEnd =
    incompleteTraceReason(cursor, stall.isExpected) === undefined &&
    stall.laterConfigurations(cursor.member) <= (cursor.hasStopped ? 1 : 0);
  if (isEnd && stall.missingEnd === 'wait') return { type: 'wait' };
  return { type: 'missing', cursor, message, isCopy: isEnd && stall.missingEnd === 'copy' };
}

/** A copy can have a half-written segment and its successor, if the member rotated while its files were being copied. */
function truncatedFile(cursors: readonly MemberCursor[], stall: Stall): Diagnosis | undefined {
  for (const cursor of cursors) {
    const { head, member, reader, truncation } = cursor;
    if (head?.type !== 'header' || truncation !== undefined || !followsTruncatedFile(cursor, head)) continue;
    if (stall.missingEnd === 'wait') return { type: 'wait' };
    const isLast = reader.isInLastSegment && stall.laterConfigurations(member) === 0;
    const isCopy = stall.missingEnd === 'copy' && head.header.cause === 'rotation' && isLast;
    const message = `${formatPosition(head)}: events of ${member} are missing before this checkpoint.`;
    return { type: 'truncated', cursor, message, isCopy };
  }
  return undefined;
}

function incompleteTrace(cursors: readonly MemberCursor[], { isExpected }: Stall): Diagnosis | undefined {
  for (const cursor of cursors.filter(hasEnded)) {
    const message = incompleteTraceReason(cursor, isExpected);
    if (message !== undefined) return { type: 'missing', cursor, message, isCopy: false };
  }
  return undefined;
}

/** A member whose files may end before the steps that enabled a rejected event, although no clock shows it. */
function endWithoutClock(
  rejected: readonly MemberCursor[],
  cursors: readonly MemberCursor[],
  stall: Stall,
): Diagnosis | undefined {
  const isAfterPrefix = cursors.some(mayHaveRestarted);
  for (const blocked of rejected) {
    // If the trace is written synchronously, the events before the restart have the clocks that the restart has lost.
    const mayLackClocks =
      isRecovered(blocked) &&
      (blocked.header?.previousBytes !== undefined || blocked.trustedHeader !== undefined);
    const cursor = cursors.find(
      (other) => hasEnded(other) && (isAfterPrefix || (mayLackClocks && mayEndBeforeRestart(other, blocked))),
    );
    if (cursor === undefined || blocked.head?.type !== 'event') continue;
    const message = `${formatPosition(blocked.head)}: this event is not enabled, unless it depends on events of ${cursor.member} that are missing from the trace files.`;
    // Nothing shows that events are missing, so this does not pass unless the prefix has ended already.
    const isCopy = cursors.some(({ isCut }) => isCut);
    return stall.missingEnd === 'wait' ? { type: 'wait' } : { type: 'missing', cursor, message, isCopy };
  }
  return undefined;
}
