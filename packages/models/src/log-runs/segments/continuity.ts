import type { CheckpointWindow, Problem } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { checkpointOf } from './format.js';
import { formatPosition, type Lane, type Restart } from './lane.js';
import type { Entry, FilePosition } from './reader.js';

type HeaderEntry = Entry & { readonly type: 'header' };

/**
 * The number of restarts kept per member. Older ones are not compared with the peers' clocks, because the messages sent
 * before them were delivered long ago.
 */
const maxRestarts = 16;

/**
 * Checks the checkpoints in segment headers. A member's first checkpoint is trusted, and so is one that follows a gap. All
 * others are checked against the preceding events. No checkpoint may show that the member has lost a promise or a vote.
 */
export class ContinuityCheck {
  readonly #window: CheckpointWindow;
  readonly #onGap: (message: string) => void;

  constructor(window: CheckpointWindow, onGap: (message: string) => void) {
    this.#window = window;
    this.#onGap = onGap;
  }

  /**
   * Consumes the segment header that is next in a member's trace.
   *
   * @returns the reason if the header is rejected. If `lane.recoverySteps` is set, it may still be accepted after other
   * members' events have been applied
   */
  consumeHeader(lane: Lane, entry: HeaderEntry): Problem | undefined {
    const { header } = entry;
    if (lane.header === undefined) return this.#trust(lane, entry);
    if (header.disk !== lane.header.disk) rejectOtherDisk(lane, entry);
    const reason = gapReason(lane, entry);
    // A peer's trace can reveal a gap while the recovery steps of a restart are pending.
    if (lane.recoverySteps !== undefined && reason === undefined)
      return this.#reconcile(lane, entry, lane.recoverySteps);
    const ownClock = header.clock[lane.index] as number;
    if (ownClock < lane.ownClock)
      throw new InputError('trace-order', `the clock of ${lane.member} goes backwards here.`, entry);
    const checkpoint = checkpointOf(header);
    const lostState = this.#window.checkDurability(lane.member, checkpoint);
    lane.recoverySteps = undefined;
    if (lostState !== undefined) return lostState;
    if (reason !== undefined) return this.consumeAfterGap(lane, entry, reason);
    const steps = this.#window.stepsTo(lane.member, checkpoint);
    if (header.cause === 'start') return this.#reconcile(lane, entry, steps.toReversed());
    if (steps.length > 0 || this.#window.stateOf(lane.member).done !== checkpoint.done)
      return {
        type: 'violated',
        invariant: 'Next',
        because: 'the events before this checkpoint do not lead to it',
      };
    this.#beginSegment(lane, entry);
    return undefined;
  }

  consumeAfterGap(lane: Lane, entry: HeaderEntry, reason: string): Problem | undefined {
    const problem = this.#trust(lane, entry);
    if (problem === undefined) this.#reportGap(lane, entry, reason);
    return problem;
  }

  /** Reports a gap if a peer's clock refers to an event that preceded a restart but is missing from the member's trace. */
  checkObservedClock(lane: Lane, observedClock: number, position: FilePosition): void {
    for (const restart of lane.restarts)
      if (observedClock > restart.clockBefore && observedClock < (restart.header.clock[lane.index] as number))
        this.#markRestartAsGap(lane, restart, `${formatPosition(position)} depends on them`);
  }

  /** Handles a peer's report that a member sent an untraced message, at some point after the member's clock entry `after`. */
  recordUntraced(lane: Lane, after: number, { file, line }: FilePosition): void {
    if (after < (lane.firstHeader?.header.clock[lane.index] ?? 0)) return;
    const restart = lane.restarts.find(({ header }) => after < (header.clock[lane.index] as number));
    if (restart === undefined) lane.untracedMessage ??= { after, file, line };
    else this.#markRestartAsGap(lane, restart, 'it ran without recording a trace');
  }

  /** Stops waiting for a member's events. Until its next checkpoint, it may have taken any step. */
  markAbsent(lane: Lane, message: string): void {
    lane.absenceReason = message;
    this.#window.setAbsent(lane.member, true);
  }

  /** Called when the events of an absent member resume without a gap. */
  markPresent(lane: Lane): void {
    this.#onGap(`${lane.absenceReason} They arrived too late.`);
    lane.absenceReason = undefined;
    this.#window.setAbsent(lane.member, false);
  }

  /** A crash can leave promises, votes and a snapshot on disk that are not in the trace. They are checked like events. */
  #reconcile(lane: Lane, entry: HeaderEntry, steps: NonNullable<Lane['recoverySteps']>): Problem | undefined {
    lane.recoverySteps = steps;
    for (let step = steps.at(-1); step !== undefined; step = steps.at(-1)) {
      const problem = this.#window.take(step);
      if (problem !== undefined) return problem;
      steps.pop();
    }
    this.#window.rewind(lane.member);
    this.#beginSegment(lane, entry);
    return undefined;
  }

  #trust(lane: Lane, entry: HeaderEntry): Problem | undefined {
    const { header } = entry;
    const checkpoint = checkpointOf(header);
    lane.recoverySteps = undefined;
    const problem = this.#window.trust(lane.member, checkpoint);
    if (problem !== undefined) return problem;
    this.#window.restore(lane.member, checkpoint);
    this.#window.setAbsent(lane.member, false);
    const isInitial = header.cause === 'start' && checkpoint.maxBal < 0 && checkpoint.done === 0;
    if (!isInitial || lane.header !== undefined) lane.trustedHeader = header;
    lane.absenceReason = undefined;
    this.#beginSegment(lane, entry, true);
    return undefined;
  }

  #beginSegment(lane: Lane, entry: HeaderEntry, isGap = false): void {
    const { header, file, line } = entry;
    const ownClock = header.clock[lane.index] as number;
    if (lane.header !== undefined && ownClock > lane.ownClock)
      lane.restarts.push({ clockBefore: lane.ownClock, header, file, line, isGap });
    if (lane.restarts.length > maxRestarts) lane.restarts.shift();
    if (lane.untracedMessage !== undefined && isGap && ownClock > lane.untracedMessage.after)
      lane.untracedMessage = undefined;
    lane.firstHeader ??= entry;
    lane.header = header;
    lane.segment = entry.number;
    lane.ownClock = ownClock;
    lane.isCorrupt = false;
  }

  /** Called when events turn out to be missing before a restart that was already accepted. */
  #markRestartAsGap(lane: Lane, restart: Restart, reason: string): void {
    if (restart.isGap) return;
    restart.isGap = true;
    // The checkpoint's votes were checked at the restart.
    this.#window.trust(lane.member, checkpointOf(restart.header));
    lane.trustedHeader = restart.header;
    this.#reportGap(lane, restart, reason);
  }

  #reportGap({ member }: Lane, position: FilePosition, reason: string): void {
    this.#onGap(
      `${formatPosition(position)}: events of ${member} are missing before this checkpoint: ${reason}.`,
    );
  }
}

/** Why events are missing before a header, if that is known. */
function gapReason(lane: Lane, { header, number }: HeaderEntry): string | undefined {
  const { cause, error, clock } = header;
  const ownClock = clock[lane.index] as number;
  if (cause === 'gap') return `it could not write its trace (${String(error)})`;
  if (lane.isCorrupt) return 'the previous file is corrupt';
  if (cause === 'rotation') return ownClock === lane.ownClock ? undefined : 'a file was deleted or truncated';
  // The clock jumps at a restart, so it cannot reveal a missing file.
  if (number > lane.segment + 1) return 'the previous file was deleted or is empty';
  if (lane.untracedMessage !== undefined && ownClock > lane.untracedMessage.after)
    return 'it ran without recording a trace';
  return lane.absenceReason === undefined ? undefined : 'its trace ended early';
}

function rejectOtherDisk({ member }: Lane, { file, line }: FilePosition): never {
  const message = `${member} has a different data directory here than in its earlier files: use a separate trace directory for each cluster.`;
  throw new InputError('together', message, { file, line });
}
