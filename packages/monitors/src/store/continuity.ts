import type { Problem } from '@synod/multipaxos';
import type { CheckpointWindow } from '@synod/multipaxos/internal';
import { InputError } from '@synod/tla';
import { checkpointOf } from './format.js';
import { formatPosition, type MemberCursor, type Restart } from './member-cursor.js';
import type { Entry, FilePosition } from './reader.js';

type HeaderEntry = Entry & { readonly type: 'header' };

/**
 * The number of restarts kept per member. Older ones are not compared with the peers' vector clocks, because the messages sent
 * before them were delivered long ago.
 */
const maxRestarts = 16;

/**
 * The most events that a crash may lose without leaving a gap. They are lost only if the member's trace writer is killed
 * too, and its pipe holds about this many.
 */
const maxLostEvents = 2000;
const eventsPerSlot = 10;

/** A restart whose checkpoint is trusted, because the crash lost the last events before it. */
export type LostTailListener = (cursor: MemberCursor, restart: Restart) => void;

/**
 * Checks the checkpoints in segment headers. A member's first checkpoint is trusted, and so is one that follows a gap. All
 * others are checked against the preceding events. No checkpoint may show that the member has lost a promise or a vote.
 *
 * A gap is a sequence of events that is missing from a member's trace.
 */
export class ContinuityCheck {
  readonly #window: CheckpointWindow;
  readonly #onGap: (message: string) => void;
  readonly #onLostTail: LostTailListener;

  /** @param onLostTail called before the checkpoint is trusted */
  constructor(window: CheckpointWindow, onGap: (message: string) => void, onLostTail: LostTailListener) {
    this.#onLostTail = onLostTail;
    this.#window = window;
    this.#onGap = onGap;
  }

  /**
   * Consumes the segment header that is next in a member's trace.
   *
   * @returns the reason if the header is rejected. If `cursor.recoverySteps` is set, the header may still be accepted after
   * other members' events have been applied
   */
  consumeHeader(cursor: MemberCursor, entry: HeaderEntry): Problem | undefined {
    const { header } = entry;
    if (cursor.header === undefined) return this.#trust(cursor, entry);
    if (header.disk !== cursor.header.disk) rejectOtherDisk(cursor, entry);
    const reason = gapReason(cursor, entry);
    // A peer's trace can reveal a gap while the recovery steps of a restart are pending.
    if (cursor.recoverySteps !== undefined && reason === undefined)
      return this.#reconcile(cursor, entry, cursor.recoverySteps);
    const ownClock = header.clock[cursor.index] as number;
    if (ownClock < cursor.ownClock)
      throw new InputError('trace-order', `the clock of ${cursor.member} goes backwards here.`, entry);
    const checkpoint = checkpointOf(header);
    const lostState = this.#window.checkDurability(cursor.member, checkpoint);
    cursor.recoverySteps = undefined;
    if (lostState !== undefined) return lostState;
    if (reason !== undefined) return this.consumeAfterGap(cursor, entry, reason);
    const steps = this.#window.stepsTo(cursor.member, checkpoint);
    if (header.cause === 'start') return this.#reconcile(cursor, entry, steps.toReversed());
    if (steps.length > 0 || this.#window.stateOf(cursor.member).done !== checkpoint.done)
      return {
        type: 'violated',
        invariant: 'Next',
        because: 'this checkpoint does not match the state after the preceding events',
      };
    this.#beginSegment(cursor, entry);
    return undefined;
  }

  consumeAfterGap(cursor: MemberCursor, entry: HeaderEntry, reason: string): Problem | undefined {
    const problem = this.#trust(cursor, entry);
    if (problem === undefined && cursor.truncation !== 'copy') this.#reportGap(cursor, entry, reason);
    return problem;
  }

  /**
   * Consumes a restart whose recovered state does not follow from the trace. That is a gap, unless there is a sign that a
   * crash has lost the last events of the member, or of the leader whose message it recovered.
   */
  consumeUnexplainedRestart(
    cursor: MemberCursor,
    entry: HeaderEntry,
    cursors: readonly MemberCursor[],
  ): Problem | undefined {
    const restart = this.#restartAt(cursor, entry, false);
    const isObserved = cursors.some(({ head }) => {
      const clock = head?.type === 'event' ? (head.event.clock[cursor.index] as number) : 0;
      return isSkipped(cursor, restart, clock) && isInLostTail(restart, clock);
    });
    const { maxBal } = this.#window.stateOf(cursor.member);
    if (!isObserved && !(restart.isPreviousWhole && lacksOnlyLostProposals(cursor, maxBal, cursors)))
      return this.consumeAfterGap(
        cursor,
        entry,
        'its recovered state includes more unrecorded steps than a crash can explain',
      );
    restart.hasLostTail = true;
    this.#onLostTail(cursor, restart);
    const problem = this.#trust(cursor, entry);
    if (problem === undefined) cursor.restarts.splice(-1, 1, restart);
    return problem;
  }

  /** Handles a peer's clock that refers to an event that preceded a restart but is missing from the member's trace. */
  checkObservedClock(cursor: MemberCursor, observedClock: number, position: FilePosition): void {
    for (const restart of cursor.restarts) {
      if (!isSkipped(cursor, restart, observedClock)) continue;
      if (isInLostTail(restart, observedClock)) this.#markLostTail(cursor, restart);
      else this.#markRestartAsGap(cursor, restart, `${formatPosition(position)} depends on them`);
    }
  }

  /** Handles a peer's report that a member sent a message without tracing it, after the member's own clock reached `after`. */
  recordUntraced(cursor: MemberCursor, after: number, { file, line }: FilePosition): void {
    if (after < (cursor.firstHeader?.header.clock[cursor.index] ?? 0)) return;
    const restart = cursor.restarts.find(({ header }) => after < (header.clock[cursor.index] as number));
    if (restart === undefined) cursor.untracedMessage ??= { after, file, line };
    else this.#markRestartAsGap(cursor, restart, 'it ran without recording a trace');
  }

  /** Stops waiting for a member's events. Until its next checkpoint, the member may have taken any step. */
  markAbsent(cursor: MemberCursor, message: string): void {
    cursor.absenceReason = message;
    this.#window.setAbsent(cursor.member, true);
  }

  /** Called when the events of an absent member resume without a gap. */
  markPresent(cursor: MemberCursor): void {
    this.#onGap(`${cursor.absenceReason} The events of ${cursor.member} arrived too late.`);
    cursor.absenceReason = undefined;
    this.#window.setAbsent(cursor.member, false);
  }

  /** A crash can leave promises, votes and a snapshot on disk that are not in the trace. They are checked like events. */
  #reconcile(
    cursor: MemberCursor,
    entry: HeaderEntry,
    steps: NonNullable<MemberCursor['recoverySteps']>,
  ): Problem | undefined {
    cursor.recoverySteps = steps;
    for (let step = steps.at(-1); step !== undefined; step = steps.at(-1)) {
      const problem = this.#window.take(step);
      if (problem !== undefined) return problem;
      steps.pop();
    }
    this.#beginSegment(cursor, entry);
    this.#window.rewind(cursor.member);
    return undefined;
  }

  #trust(cursor: MemberCursor, entry: HeaderEntry): Problem | undefined {
    const { header } = entry;
    const checkpoint = checkpointOf(header);
    cursor.recoverySteps = undefined;
    const problem = this.#window.trust(cursor.member, checkpoint);
    if (problem !== undefined) return problem;
    this.#window.restore(cursor.member, checkpoint);
    this.#window.setAbsent(cursor.member, false);
    const isInitial = header.cause === 'start' && checkpoint.maxBal < 0 && checkpoint.done === 0;
    if (!isInitial || cursor.header !== undefined) cursor.trustedHeader = header;
    cursor.absenceReason = undefined;
    this.#beginSegment(cursor, entry, true);
    return undefined;
  }

  #beginSegment(cursor: MemberCursor, entry: HeaderEntry, isGap = false): void {
    const { header } = entry;
    const ownClock = header.clock[cursor.index] as number;
    if (cursor.header !== undefined && ownClock > cursor.ownClock)
      cursor.restarts.push(this.#restartAt(cursor, entry, isGap));
    if (cursor.restarts.length > maxRestarts) cursor.restarts.shift();
    if (cursor.untracedMessage !== undefined && isGap && ownClock > cursor.untracedMessage.after)
      cursor.untracedMessage = undefined;
    cursor.firstHeader ??= entry;
    cursor.header = header;
    cursor.segment = entry.number;
    cursor.ownClock = ownClock;
    cursor.isCorrupt = false;
  }

  #restartAt(cursor: MemberCursor, entry: HeaderEntry, isGap: boolean): Restart {
    const { header, file, line, isPreviousWhole = false } = entry;
    const { done: doneBefore } = this.#window.stateOf(cursor.member);
    const clockBefore = cursor.ownClock;
    return { clockBefore, header, file, line, isGap, isPreviousWhole, doneBefore, hasLostTail: false };
  }

  /** Called when events turn out to be missing before a restart that was already accepted. */
  #markRestartAsGap(cursor: MemberCursor, restart: Restart, reason: string): void {
    if (restart.isGap) return;
    restart.isGap = true;
    if (!restart.hasLostTail) this.#trustRestart(cursor, restart);
    this.#reportGap(cursor, restart, reason);
  }

  #markLostTail(cursor: MemberCursor, restart: Restart): void {
    if (restart.isGap || restart.hasLostTail) return;
    restart.hasLostTail = true;
    this.#onLostTail(cursor, restart);
    this.#trustRestart(cursor, restart);
  }

  #trustRestart(cursor: MemberCursor, { header }: Restart): void {
    // The checkpoint's votes were checked at the restart.
    this.#window.trust(cursor.member, checkpointOf(header));
    cursor.trustedHeader = header;
  }

  #reportGap({ member }: MemberCursor, position: FilePosition, reason: string): void {
    this.#onGap(
      `${formatPosition(position)}: events of ${member} are missing before this checkpoint: ${reason}.`,
    );
  }
}

/** Whether a value of the member's clock entry belongs to an event that is missing before a restart. */
function isSkipped({ index }: MemberCursor, { clockBefore, header }: Restart, clock: number): boolean {
  return clock > clockBefore && clock < (header.clock[index] as number);
}

function isInLostTail({ isPreviousWhole, clockBefore }: Restart, clock: number): boolean {
  return isPreviousWhole && clock - clockBefore <= maxLostEvents;
}

/** Whether a crash can have lost the proposals of the member's recovered votes: they are few, and their leader has restarted. */
function lacksOnlyLostProposals(
  { recoverySteps = [], index }: MemberCursor,
  ballot: number,
  cursors: readonly MemberCursor[],
): boolean {
  const leader = cursors[ballot % cursors.length];
  if (leader === undefined || leader.index === index) return false;
  const { head, restarts } = leader;
  return (
    recoverySteps.length <= maxLostEvents / eventsPerSlot &&
    // A vote in a later ballot would mean that the cluster continued without a trace.
    recoverySteps.every(({ action, params }) => action === 'Phase2b' && params.b === ballot) &&
    [...restarts, ...(head?.type === 'header' ? [head] : [])].some(
      ({ header, isPreviousWhole }) =>
        header.cause === 'start' && isPreviousWhole === true && header.checkpoint.maxBal >= ballot,
    )
  );
}

/** Whether a header follows a segment whose end is missing from the file, although the member wrote it. */
export function followsTruncatedFile(cursor: MemberCursor, entry: HeaderEntry): boolean {
  const { header, number, isPreviousWhole } = entry;
  if (cursor.header === undefined || cursor.isCorrupt || number !== cursor.segment + 1) return false;
  const skipsEvents = header.cause === 'rotation' && (header.clock[cursor.index] as number) > cursor.ownClock;
  return isPreviousWhole === undefined ? skipsEvents : !isPreviousWhole;
}

/** Why events are missing before a header. Undefined if there is no evidence of a gap. */
function gapReason(cursor: MemberCursor, { header, number }: HeaderEntry): string | undefined {
  const { cause, error, clock } = header;
  const ownClock = clock[cursor.index] as number;
  if (cause === 'gap') return `it could not write its trace (${String(error)})`;
  if (cursor.isCorrupt) return 'the previous file is corrupt';
  if (cursor.truncation !== undefined) return 'a file was deleted or truncated';
  if (cause === 'rotation')
    return ownClock === cursor.ownClock ? undefined : 'a file was deleted or truncated';
  // The clock jumps at a restart, so it cannot reveal a missing file.
  if (number > cursor.segment + 1) return 'the previous file was deleted or is empty';
  if (cursor.untracedMessage !== undefined && ownClock > cursor.untracedMessage.after)
    return 'it ran without recording a trace';
  return cursor.absenceReason === undefined ? undefined : 'its trace ended early';
}

function rejectOtherDisk({ member }: MemberCursor, { file, line }: FilePosition): never {
  const message = `${member} has a different data directory here than in its earlier files: use a separate trace directory for each cluster.`;
  throw new InputError('together', message, { file, line });
}
