import type { CheckpointWindow } from '@synod/multipaxos';
import type { SegmentEvent, SegmentHeader } from './format.js';
import { falseGuard, type Lane, type Violation } from './lane.js';

type Answer = SegmentEvent & { readonly action: 'Answer' };

/** Two entries of a `Confirm` event's vector clock: those of the confirming member and of the ballot's leader. */
interface Confirmation {
  readonly ownClock: number;
  readonly leaderClock: number;
}

/** This limit is reached only while the leader's own events are missing. */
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
  readonly #lanes: readonly Lane[];
  readonly #window: CheckpointWindow;
  /** For each ballot and member, the confirmations that a response may still rely on. */
  readonly #confirmations = new Map<number, Confirmation[][]>();
  /** For each trusted checkpoint and member, the member's own clock entry when it first depended on the checkpoint. */
  readonly #firstDependentClocks = new WeakMap<SegmentHeader, number[]>();

  constructor(lanes: readonly Lane[], window: CheckpointWindow) {
    this.#lanes = lanes;
    this.#window = window;
  }

  /** Checks any event. `Confirm` and `Answer` are also applied, unless they are rejected. */
  check(lane: Lane, event: SegmentEvent): Violation | undefined {
    for (const { trustedHeader, index } of this.#lanes) {
      if (
        trustedHeader === undefined ||
        (event.clock[index] as number) < (trustedHeader.clock[index] as number)
      )
        continue;
      const firstDependentClocks = this.#firstDependentClocks.get(trustedHeader) ?? [];
      if (firstDependentClocks[lane.index] !== undefined) continue;
      firstDependentClocks[lane.index] = lane.ownClock + 1;
      this.#firstDependentClocks.set(trustedHeader, firstDependentClocks);
    }
    if (event.action === 'Confirm') return this.#checkConfirm(lane, event.b, event.clock);
    return event.action === 'Answer' ? this.#checkAnswer(lane, event) : undefined;
  }

  #leaderOf(b: number): Lane | undefined {
    return this.#lanes[b % this.#lanes.length];
  }

  #checkConfirm(lane: Lane, b: number, clock: readonly number[]): Violation | undefined {
    const { maxBal } = this.#window.stateOf(lane.member);
    if (maxBal > b)
      return falseGuard('Reads', 'maxBal[a] <= read.bal', `maxBal[${lane.member}] is ${maxBal}`);
    const leader = this.#leaderOf(b) as Lane;
    const list = (this.#confirmations.get(b) ?? this.#addBallot(b))[lane.index] as Confirmation[];
    list.push({ ownClock: lane.ownClock + 1, leaderClock: clock[leader.index] as number });
    // Keep only the latest of the confirmations that the leader has received.
    const received = leader.clock[lane.index] ?? 0;
    while ((list[1]?.ownClock ?? Infinity) <= received || list.length > maxConfirmations) list.shift();
    return undefined;
  }

  #addBallot(b: number): Confirmation[][] {
    for (const old of this.#confirmations.keys())
      if (this.#window.stateOf((this.#leaderOf(old) as Lane).member).maxBal > old)
        this.#confirmations.delete(old);
    const lists = this.#lanes.map((): Confirmation[] => []);
    this.#confirmations.set(b, lists);
    return lists;
  }

  #checkAnswer(leader: Lane, answer: Answer): Violation | undefined {
    const { b, index, seen } = answer;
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
    if (index < seen)
      return falseGuard(
        'Reads',
        'run[read.bal]',
        `the read returns index ${index}, but ${member} had executed ${seen} commands when it arrived`,
      );
    const confirmers = this.#lanes.filter((lane) =>
      lane === leader ? maxBal <= b : this.#hasConfirmed(lane, answer),
    );
    const isQuorum = ({ length }: readonly Lane[]): boolean => 2 * length > this.#lanes.length;
    if (isQuorum(confirmers) && status === 'caught-up') this.checkedCount += 1;
    else if (
      isQuorum(
        this.#lanes.filter(
          (lane) => confirmers.includes(lane) || this.#mayHaveConfirmed(lane, leader, answer),
        ),
      )
    )
      this.assumedCount += 1;
    else {
      const names =
        confirmers.length === 0 ? 'no member' : `only ${confirmers.map((lane) => lane.member).join(', ')}`;
      return falseGuard(
        'Reads',
        'Confirmed',
        `${names} confirmed ballot ${b} between the arrival of the read and the response`,
      );
    }
    return undefined;
  }

  #hasConfirmed({ index }: Lane, { b, clock, asked }: Answer): boolean {
    const list = this.#confirmations.get(b)?.[index] ?? [];
    return list.some(
      ({ ownClock, leaderClock }) => ownClock <= (clock[index] as number) && leaderClock >= asked,
    );
  }

  /** Whether a member's confirmation could be among its missing events. */
  #mayHaveConfirmed(lane: Lane, leader: Lane, { asked, clock }: Answer): boolean {
    const { trustedHeader, absenceReason } = lane;
    if (lane === leader) return false;
    if (absenceReason !== undefined) return true;
    if (trustedHeader === undefined) return false;
    // A restart resets the leader's entry in the member's clock, and before the restart the member may have had no clock at all.
    if (trustedHeader.cause === 'rotation' && (clock[lane.index] as number) >= (trustedHeader.started ?? 0))
      return (trustedHeader.clock[leader.index] as number) >= asked;
    return asked < (this.#firstDependentClocks.get(trustedHeader)?.[leader.index] ?? Infinity);
  }
}
