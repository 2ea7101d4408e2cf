import type { CheckpointWindow } from '@synod/multipaxos';
import type { SegmentEvent } from './format.js';
import { falseGuard, formatPosition, type Lane, type Violation } from './lane.js';
import type { FilePosition } from './reader.js';

type Execute = SegmentEvent & { readonly action: 'Execute' };

/** The first digest that a member reported for a slot or a command index. */
interface Digest extends FilePosition {
  readonly member: string;
  readonly digest: number;
}

interface SlotRecord {
  /** The votes, with the voter's clock entry. Undefined once a member has executed the slot. */
  votes: { readonly lane: Lane; readonly b: number; readonly voterClock: number }[] | undefined;
  commands: Digest | undefined;
  results: Digest | undefined;
}

/** Members record state digests seconds apart, so this limit covers hours of traces. */
const maxStateDigests = 1024;

/**
 * Checks two properties that `CheckpointWindow` does not model: that a slot is executed only after its votes are durable, and that all members
 * execute the same bytes and reach the same state.
 */
export class ExecutionCheck {
  /** The number of digests that were compared with an earlier one. */
  readonly comparedCounts: { results: number; states: number } = { results: 0, states: 0 };
  readonly #window: CheckpointWindow;
  readonly #slots = new Map<number, SlotRecord>();
  readonly #states = new Map<number, Digest>();
  #pruneThreshold = 0;

  constructor(window: CheckpointWindow) {
    this.#window = window;
  }

  /** Checks an event of any type, without side effects. */
  check(lane: Lane, event: SegmentEvent): Violation | undefined {
    if (event.action === 'Execute') {
      const record = this.#slots.get(event.s);
      return (
        this.#checkVotes(lane, event, record) ??
        compareDigests(
          'SameCommands',
          `the commands of slot ${event.s}`,
          lane,
          event.digest,
          record?.commands,
        )
      );
    }
    if (event.action === 'Applied')
      return compareDigests(
        'SameResults',
        `the results up to slot ${event.s}`,
        lane,
        event.digest,
        this.#slots.get(event.s)?.results,
      );
    if (event.action !== 'State') return undefined;
    return compareDigests(
      'SameState',
      `the state after command ${event.index}`,
      lane,
      event.digest,
      this.#states.get(event.index),
    );
  }

  /** Applies an accepted event of any type. */
  apply(lane: Lane, event: SegmentEvent, { file, line }: FilePosition): void {
    const { member } = lane;
    if (event.action === 'Phase2b')
      this.#recordOf(event.s).votes?.push({ lane, b: event.b, voterClock: lane.ownClock + 1 });
    else if (event.action === 'Execute') {
      const record = this.#recordOf(event.s);
      record.votes = undefined;
      if (event.digest !== undefined) record.commands ??= { member, digest: event.digest, file, line };
    } else if (event.action === 'Applied') {
      const record = this.#recordOf(event.s);
      if (record.results === undefined) record.results = { member, digest: event.digest, file, line };
      else this.comparedCounts.results += 1;
    } else if (event.action === 'State') {
      if (this.#states.has(event.index)) this.comparedCounts.states += 1;
      else this.#states.set(event.index, { member, digest: event.digest, file, line });
      if (this.#states.size > maxStateDigests)
        this.#states.delete(this.#states.keys().next().value as number);
    }
  }

  /**
   * The window accepts an execution if a quorum of votes precedes it in some order of the events. This check is stricter:
   * a vote is recorded once it is durable, so it must happen before the execution. Only a slot's first execution is checked,
   * because it implies the later ones.
   */
  #checkVotes(lane: Lane, { s, v, clock }: Execute, record: SlotRecord | undefined): Violation | undefined {
    // A restart loses the member's clock, and untraced members do not propagate clocks.
    if (s <= (lane.header?.recovered ?? 0) || s <= this.#window.trustedThrough) return undefined;
    const lateVotes = record?.votes?.filter((vote) => vote.voterClock > (clock[vote.lane.index] as number));
    if (lateVotes === undefined || lateVotes.length === 0) return undefined;
    const votes = lateVotes.map(({ lane: { member }, b }) => ({ a: member, b }));
    if (this.#window.isChosenWithout(s, v, votes)) return undefined;
    return lateVotesViolation(
      lane,
      v,
      lateVotes.map((vote) => vote.lane),
    );
  }

  #recordOf(s: number): SlotRecord {
    const existing = this.#slots.get(s);
    if (existing !== undefined) return existing;
    if (this.#slots.size >= this.#pruneThreshold) {
      const { firstSlot } = this.#window;
      for (const slot of this.#slots.keys()) if (slot < firstSlot) this.#slots.delete(slot);
      this.#pruneThreshold = 1.25 * this.#slots.size + 10_000;
    }
    const record = { votes: [], commands: undefined, results: undefined };
    this.#slots.set(s, record);
    return record;
  }
}

function lateVotesViolation({ member }: Lane, v: string, voters: readonly Lane[]): Violation {
  const names = voters.map((voter) => voter.member).join(' and ');
  const because = `${member} executes ${v} without a quorum of durable votes: it cannot have seen the durable vote of ${names}`;
  return falseGuard('ReplicatedLog', 'v \\in Chosen(s)', because);
}

/** If an execution was rejected because some of its votes are recorded only later, names those voters in the violation. */
export function diagnoseLateVotes(diverged: Lane, lanes: readonly Lane[]): void {
  const event = diverged.head?.type === 'event' ? diverged.head.event : undefined;
  if (event?.action !== 'Execute' || !isUnchosen(diverged.violation, event.s)) return;
  const voters = lanes.filter(
    (lane) => lane !== diverged && lane.violation === undefined && hasUpcomingVote(lane, event),
  );
  if (voters.length > 0) diverged.violation = lateVotesViolation(diverged, event.v, voters);
}

function isUnchosen(violation: Violation | undefined, s: number): boolean {
  const guards = violation?.problem.type === 'refused' ? violation.problem.guards : [];
  return guards.length === 1 && guards[0]?.because === `nothing is chosen for slot ${s}`;
}

/** Consumes entries from the reader, so this member's trace cannot be validated further afterwards. */
function hasUpcomingVote(lane: Lane, { s, v }: Execute): boolean {
  for (
    let entry = lane.head, read = 0;
    entry?.type === 'event' && read < 1000;
    entry = lane.reader.next(), read += 1
  )
    if (entry.event.action === 'Phase2b' && entry.event.s === s && entry.event.v === v) return true;
  return false;
}

function compareDigests(
  invariant: string,
  subject: string,
  { member }: Lane,
  digest: number | undefined,
  first: Digest | undefined,
): Violation | undefined {
  if (digest === undefined || first === undefined || first.digest === digest) return undefined;
  const because = `the digest of ${subject} is ${digest} on ${member}, but ${first.digest} on ${first.member} (${formatPosition(first)})`;
  return { module: 'ReplicatedLog', problem: { type: 'violated', invariant, because }, isUnspecified: true };
}
