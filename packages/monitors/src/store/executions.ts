import type { CheckpointWindow } from '@synod/multipaxos/internal';
import type { SegmentEvent } from './format.js';
import { falseGuard, formatPosition, type MemberCursor, type Violation } from './member-cursor.js';
import type { FilePosition } from './reader.js';

type Execute = SegmentEvent & { readonly action: 'Execute' };

/** The first digest that a member reported for a slot or a command index. */
interface Digest extends FilePosition {
  readonly member: string;
  readonly digest: number;
}

interface SlotRecord {
  /** The votes, each with the voter's own vector clock entry. Undefined once a member has executed the slot. */
  votes: { readonly cursor: MemberCursor; readonly b: number; readonly voterClock: number }[] | undefined;
  commands: Digest | undefined;
  results: Digest | undefined;
}

/** Members record state digests seconds apart, so this limit covers hours of traces. */
const maxStateDigests = 1024;

/**
 * Checks two properties that the trace validator (`CheckpointWindow`) does not model: that a slot is executed only after its votes are durable, and that all members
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
  check(cursor: MemberCursor, event: SegmentEvent): Violation | undefined {
    if (event.action === 'Execute') {
      const record = this.#slots.get(event.s);
      return (
        this.#checkVotes(cursor, event, record) ??
        compareDigests(
          'SameCommands',
          `the commands of slot ${event.s}`,
          cursor,
          event.digest,
          record?.commands,
        )
      );
    }
    if (event.action === 'Applied')
      return compareDigests(
        'SameResults',
        `the results up to slot ${event.s}`,
        cursor,
        event.digest,
        this.#slots.get(event.s)?.results,
      );
    if (event.action !== 'State') return undefined;
    return compareDigests(
      'SameState',
      `the state after command ${event.index}`,
      cursor,
      event.digest,
      this.#states.get(event.index),
    );
  }

  /** Applies an accepted event of any type. */
  apply(cursor: MemberCursor, event: SegmentEvent, { file, line }: FilePosition): void {
    const { member } = cursor;
    if (event.action === 'Phase2b')
      this.#recordOf(event.s).votes?.push({ cursor, b: event.b, voterClock: cursor.ownClock + 1 });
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
   * `CheckpointWindow` accepts an execution if a quorum of votes precedes it in some order of the events. This check is stricter:
   * a vote is recorded once it is durable, so it must happen before the execution. Only a slot's first execution is checked,
   * because the votes that justify it also justify the later ones.
   */
  #checkVotes(
    cursor: MemberCursor,
    { s, v, clock }: Execute,
    record: SlotRecord | undefined,
  ): Violation | undefined {
    // A restart loses the member's clock, and untraced members do not propagate clocks.
    if (s <= (cursor.header?.recovered ?? 0) || s <= this.#window.trustedThrough) return undefined;
    const lateVotes = record?.votes?.filter((vote) => vote.voterClock > (clock[vote.cursor.index] as number));
    if (lateVotes === undefined || lateVotes.length === 0) return undefined;
    const votes = lateVotes.map(({ cursor: { member }, b }) => ({ a: member, b }));
    if (this.#window.isChosenWithout(s, v, votes)) return undefined;
    return lateVotesViolation(
      cursor,
      v,
      lateVotes.map((vote) => vote.cursor),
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

function lateVotesViolation({ member }: MemberCursor, v: string, voters: readonly MemberCursor[]): Violation {
  const names = voters.map((voter) => voter.member).join(' and ');
  const because = `${member} executes ${v} without a quorum of durable votes: it cannot have seen the durable vote of ${names}`;
  return falseGuard('ReplicatedLog', 'v \\in Chosen(s)', because);
}

/** If an execution was rejected because some of its votes are recorded only later, names those voters in the violation. */
export function diagnoseLateVotes(diverged: MemberCursor, cursors: readonly MemberCursor[]): void {
  const event = diverged.head?.type === 'event' ? diverged.head.event : undefined;
  if (event?.action !== 'Execute' || !isUnchosen(diverged.violation, event.s)) return;
  const voters = cursors.filter(
    (cursor) => cursor !== diverged && cursor.violation === undefined && hasUpcomingVote(cursor, event),
  );
  if (voters.length > 0) diverged.violation = lateVotesViolation(diverged, event.v, voters);
}

function isUnchosen(violation: Violation | undefined, s: number): boolean {
  const guards = violation?.problem.type === 'refused' ? violation.problem.guards : [];
  return guards.length === 1 && guards[0]?.because === `nothing is chosen for slot ${s}`;
}

/** Consumes entries from the reader, so this member's trace cannot be validated further afterwards. */
function hasUpcomingVote(cursor: MemberCursor, { s, v }: Execute): boolean {
  for (
    let entry = cursor.head, read = 0;
    entry?.type === 'event' && read < 1000;
    entry = cursor.reader.next(), read += 1
  )
    if (entry.event.action === 'Phase2b' && entry.event.s === s && entry.event.v === v) return true;
  return false;
}

function compareDigests(
  invariant: string,
  subject: string,
  { member }: MemberCursor,
  digest: number | undefined,
  first: Digest | undefined,
): Violation | undefined {
  if (digest === undefined || first === undefined || first.digest === digest) return undefined;
  const because = `the digest of ${subject} is ${digest} on ${member}, but ${first.digest} on ${first.member} (${formatPosition(first)})`;
  return { module: 'ReplicatedLog', problem: { type: 'violated', invariant, because }, isUnspecified: true };
}
