import type { CheckpointWindow } from '@synod/multipaxos/internal';
import type { SegmentEvent, SegmentHeader } from './format.js';
import { falseGuard, type MemberCursor, type Violation } from './member-cursor.js';

type Answer = SegmentEvent & { readonly action: 'Answer' };

/** Two entries of a `Confirm` event's vector clock: those of the confirming member and of the ballot's leader. */
interface Confirmation {
  readonly ownClock: number;
  readonly leaderClock: number;
}

/** The confirmations kept per ballot and member. The limit is reached only while the leader's own events are missing. */
const maxConfirmations = 10_000;

/**
 * Checks the guards of Reads.tla. The specification models a single read, whereas a trace has many, which share leadership
 * confirmations. A member has confirmed a read (is in `read.yes`) if one of its `Confirm` events happens after the read
 * arrived and before the response (`Answer`).
 */
export class ReadCheck {
  /** The number of responses that were checked completely. */
  checkedCount = 0;
  /** The number of responses that are assumed to be correct, because they depend on missing events. */
  assumedCount = 0;
  readonly #cursors: readonly MemberCursor[];
  readonly #window: CheckpointWindow;
  /** For each ballot and member, the confirmations that a response may still rely on. */
  readonly #confirmations = new Map<number, Confirmation[][]>();
  /**
   * A checkpoint that follows missing events cannot be verified, and is trusted. For each such checkpoint and each
   * member, this holds the member's own clock entry at its first event that causally depends on the checkpoint.
   */
  readonly #firstDependentClocks = new WeakMap<SegmentHeader, number[]>();

  constructor(cursors: readonly MemberCursor[], window: CheckpointWindow) {
    this.#cursors = cursors;
    this.#window = window;
  }

  /** Call this for every event. Checks the guards of `Confirm` and `Answer` events, and records those that pass. */
  check(cursor: MemberCursor, event: SegmentEvent): Violation | undefined {
    for (const { trustedHeader, index } of this.#cursors) {
      if (
        trustedHeader === undefined ||
        (event.clock[index] as number) < (trustedHeader.clock[index] as number)
      )
        continue;
      const firstDependentClocks = this.#firstDependentClocks.get(trustedHeader) ?? [];
      if (firstDependentClocks[cursor.index] !== undefined) continue;
      firstDependentClocks[cursor.index] = cursor.ownClock + 1;
      this.#firstDependentClocks.set(trustedHeader, firstDependentClocks);
    }
    if (event.action === 'Confirm') return this.#checkConfirm(cursor, event.b, event.clock);
    return event.action === 'Answer' ? this.#checkAnswer(cursor, event) : undefined;
  }

  #leaderOf(b: number): MemberCursor | undefined {
    return this.#cursors[b % this.#cursors.length];
  }

  #checkConfirm(cursor: MemberCursor, b: number, clock: readonly number[]): Violation | undefined {
    const { maxBal } = this.#window.stateOf(cursor.member);
    if (maxBal > b)
      return falseGuard('Reads', 'maxBal[a] <= read.bal', `maxBal[${cursor.member}] is ${maxBal}`);
    const leader = this.#leaderOf(b) as MemberCursor;
    const list = (this.#confirmations.get(b) ?? this.#addBallot(b))[cursor.index] as Confirmation[];
    list.push({ ownClock: cursor.ownClock + 1, leaderClock: clock[leader.index] as number });
    // Drop the confirmations that the leader has received, except the latest.
    const received = leader.clock[cursor.index] ?? 0;
    while ((list[1]?.ownClock ?? Infinity) <= received || list.length > maxConfirmations) list.shift();
    return undefined;
  }

  #addBallot(b: number): Confirmation[][] {
    for (const old of this.#confirmations.keys())
      if (this.#window.stateOf((this.#leaderOf(old) as MemberCursor).member).maxBal > old)
        this.#confirmations.delete(old);
    const lists = this.#cursors.map((): Confirmation[] => []);
    this.#confirmations.set(b, lists);
    return lists;
  }

  #checkAnswer(leader: MemberCursor, answer: Answer): Violation | undefined {
    const { b, index, seen: executedAtArrival } = answer;
    const { member } = leader;
    const { done, maxBal } = this.#window.stateOf(member);
    const status = this.#leaderOf(b) === leader ? this.#window.leaderStatus(b, done) : 'not-leading';
    if (status === 'not-leading')
      return falseGuard('Reads', 'Leads(read.bal)', `${member} has no quorum of promises for ballot ${b}`);
    if (status === 'behind')
      return falseGuard(
        'Reads',
        'CaughtUp(read.bal)',
        `${member} has executed ${done} slots, and phase 1 reported a vote in a later one`,
      );
    if (index < executedAtArrival)
      return falseGuard(
        'Reads',
        'run[read.bal]',
        `the read returns index ${index}, but ${member} had executed ${executedAtArrival} commands when it arrived`,
      );
    const confirmers = this.#cursors.filter((cursor) =>
      cursor === leader ? maxBal <= b : this.#hasConfirmed(cursor, answer),
    );
    const isQuorum = ({ length }: readonly MemberCursor[]): boolean => 2 * length > this.#cursors.length;
    if (isQuorum(confirmers) && status === 'caught-up') this.checkedCount += 1;
    else if (
      isQuorum(
        this.#cursors.filter(
          (cursor) => confirmers.includes(cursor) || this.#mayHaveConfirmed(cursor, leader, answer),
        ),
      )
    )
      this.assumedCount += 1;
    else {
      const names =
        confirmers.length === 0
          ? 'no member'
          : `only ${confirmers.map((cursor) => cursor.member).join(', ')}`;
      return falseGuard(
        'Reads',
        'Confirmed',
        `${names} confirmed ballot ${b} between the arrival of the read and the response`,
      );
    }
    return undefined;
  }

  #hasConfirmed({ index }: MemberCursor, { b, clock, asked: arrivalClock }: Answer): boolean {
    const list = this.#confirmations.get(b)?.[index] ?? [];
    return list.some(
      ({ ownClock, leaderClock }) => ownClock <= (clock[index] as number) && leaderClock >= arrivalClock,
    );
  }

  /** Whether a member's confirmation could be among its missing events. */
  #mayHaveConfirmed(
    cursor: MemberCursor,
    leader: MemberCursor,
    { asked: arrivalClock, clock }: Answer,
  ): boolean {
    const { trustedHeader, absenceReason } = cursor;
    if (cursor === leader) return false;
    if (absenceReason !== undefined) return true;
    if (trustedHeader === undefined) return false;
    // A restart resets the leader's entry in the member's clock, and before the restart the member may have had no clock at all.
    if (trustedHeader.cause === 'rotation' && (clock[cursor.index] as number) >= (trustedHeader.started ?? 0))
      return (trustedHeader.clock[leader.index] as number) >= arrivalClock;
    return arrivalClock < (this.#firstDependentClocks.get(trustedHeader)?.[leader.index] ?? Infinity);
  }
}
