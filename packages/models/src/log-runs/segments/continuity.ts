import type { CheckpointWindow, Problem } from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { checkpointOf } from './format.js';
import { type Lane, placeText, type Restart } from './lane.js';
import type { Entry, Place } from './reader.js';

type HeaderEntry = Entry & { readonly type: 'header' };

/** Restarts further back are not compared with the peers' clocks: their messages have long been delivered. */
const maxRestarts = 16;

/**
 * Decides what a checkpoint means. A member's first one is trusted, and so is one that follows a gap. Every other one is
 * checked against the events before it, and none may show that the member has lost a promise or a vote.
 */
export class Continuity {
  readonly #window: CheckpointWindow;
  readonly #onGap: (message: string) => void;

  constructor(window: CheckpointWindow, onGap: (message: string) => void) {
    this.#window = window;
    this.#onGap = onGap;
  }

  /**
   * Consumes the header at the head of a lane.
   *
   * @returns the reason if it is rejected. If `lane.steps` is set, the events of other members may still enable it
   */
  consumeHeader(lane: Lane, entry: HeaderEntry): Problem | undefined {
    const { header } = entry;
    if (lane.header === undefined) return this.#trust(lane, entry);
    if (header.disk !== lane.header.disk) rejectOtherDisk(lane, entry);
    const reason = gapReason(lane, entry);
    // A peer's trace can reveal a gap while the steps of a restart are waiting.
    if (lane.steps !== undefined && reason === undefined) return this.#reconcile(lane, entry, lane.steps);
    const count = header.clock[lane.index] as number;
    if (count < lane.count)
      throw new InputError('trace-order', `the clock of ${lane.member} goes backwards here.`, entry);
    const checkpoint = checkpointOf(header);
    const lostState = this.#window.checkDurability(lane.member, checkpoint);
    lane.steps = undefined;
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
    this.#enter(lane, entry);
    return undefined;
  }

  consumeAfterGap(lane: Lane, entry: HeaderEntry, reason: string): Problem | undefined {
    const problem = this.#trust(lane, entry);
    if (problem === undefined) this.#reportGap(lane, entry, reason);
    return problem;
  }

  /** Handles a peer's clock that refers to a member's event before its last restart. */
  checkSeen(lane: Lane, count: number, place: Place): void {
    for (const restart of lane.restarts)
      if (count > restart.after && count < (restart.header.clock[lane.index] as number))
        this.#openGap(lane, restart, `${placeText(place)} depends on them`);
  }

  /** Handles a peer's report that a member sent a message without recording, some time after its clock entry `after`. */
  noteUntraced(lane: Lane, after: number, { file, line }: Place): void {
    if (after < (lane.first?.header.clock[lane.index] ?? 0)) return;
    const restart = lane.restarts.find(({ header }) => after < (header.clock[lane.index] as number));
    if (restart === undefined) lane.untraced ??= { after, file, line };
    else this.#openGap(lane, restart, 'it ran without recording a trace');
  }

  /** Stops waiting for a member's events. Until its next checkpoint, it may have taken any step. */
  markAbsent(lane: Lane, message: string): void {
    lane.absence = message;
    this.#window.setAbsent(lane.member, true);
  }

  /** Called when the events of an absent member continue where they had stopped. */
  markPresent(lane: Lane): void {
    this.#onGap(`${lane.absence} They arrived too late.`);
    lane.absence = undefined;
    this.#window.setAbsent(lane.member, false);
  }

  /** A crash can leave promises, votes and a snapshot on disk that are not in the trace. They are checked like events. */
  #reconcile(lane: Lane, entry: HeaderEntry, steps: NonNullable<Lane['steps']>): Problem | undefined {
    lane.steps = steps;
    for (let step = steps.at(-1); step !== undefined; step = steps.at(-1)) {
      const problem = this.#window.take(step);
      if (problem !== undefined) return problem;
      steps.pop();
    }
    this.#window.rewind(lane.member);
    this.#enter(lane, entry);
    return undefined;
  }

  #trust(lane: Lane, entry: HeaderEntry): Problem | undefined {
    const { header } = entry;
    const checkpoint = checkpointOf(header);
    lane.steps = undefined;
    const problem = this.#window.trust(lane.member, checkpoint);
    if (problem !== undefined) return problem;
    this.#window.restore(lane.member, checkpoint);
    this.#window.setAbsent(lane.member, false);
    const isInitial = header.cause === 'start' && checkpoint.maxBal < 0 && checkpoint.done === 0;
    if (!isInitial || lane.header !== undefined) lane.trusted = header;
    lane.absence = undefined;
    this.#enter(lane, entry, true);
    return undefined;
  }

  #enter(lane: Lane, entry: HeaderEntry, isGap = false): void {
    const { header, file, line } = entry;
    const count = header.clock[lane.index] as number;
    if (lane.header !== undefined && count > lane.count)
      lane.restarts.push({ after: lane.count, header, file, line, isGap });
    if (lane.restarts.length > maxRestarts) lane.restarts.shift();
    if (lane.untraced !== undefined && isGap && count > lane.untraced.after) lane.untraced = undefined;
    lane.first ??= entry;
    lane.header = header;
    lane.segment = entry.number;
    lane.count = count;
    lane.isCorrupt = false;
  }

  /** A restart that looked complete turns out to follow missing events. */
  #openGap(lane: Lane, restart: Restart, reason: string): void {
    if (restart.isGap) return;
    restart.isGap = true;
    // Its votes were checked at the restart.
    this.#window.trust(lane.member, checkpointOf(restart.header));
    lane.trusted = restart.header;
    this.#reportGap(lane, restart, reason);
  }

  #reportGap({ member }: Lane, place: Place, reason: string): void {
    this.#onGap(`${placeText(place)}: events of ${member} are missing before this checkpoint: ${reason}.`);
  }
}

/** Why events are missing before a header, if that is known. */
function gapReason(lane: Lane, { header, number }: HeaderEntry): string | undefined {
  const { cause, error, clock } = header;
  const count = clock[lane.index] as number;
  if (cause === 'gap') return `it could not write its trace (${String(error)})`;
  if (lane.isCorrupt) return 'the previous file is corrupt';
  if (cause === 'rotation') return count === lane.count ? undefined : 'a file was deleted or truncated';
  // The clock jumps at a restart, so it cannot show this.
  if (number > lane.segment + 1) return 'the previous file was deleted or is empty';
  if (lane.untraced !== undefined && count > lane.untraced.after) return 'it ran without recording a trace';
  return lane.absence === undefined ? undefined : 'its trace ended early';
}

function rejectOtherDisk({ member }: Lane, { file, line }: Place): never {
  const message = `${member} has another data directory here than in its earlier files: use a separate trace directory for each cluster.`;
  throw new InputError('together', message, { file, line });
}
