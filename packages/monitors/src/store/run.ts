import { majorities } from '@synod/models/internal';
import type { LogEnd, LogEvent, LogStart, WindowLimits } from '@synod/multipaxos';
import { type CheckpointWindow, newCheckpointWindow } from '@synod/multipaxos/internal';
import { InputError } from '@synod/tla';
import { ContinuityCheck, followsTruncatedFile } from './continuity.js';
import type { CopySkew } from './copy-skew.js';
import { diagnoseLateVotes, ExecutionCheck } from './executions.js';
import type { SegmentEvent, SegmentHeader, SegmentName } from './format.js';
import { formatPosition, MemberCursor, type Restart, type Violation } from './member-cursor.js';
import type { Entry } from './reader.js';
import { ReadCheck } from './reads.js';
import { RecordChecks } from './records/dispatch.js';
import type { ClusterCheck } from './same-cluster.js';
import { type Diagnosis, diagnoseStall, isAwaited, type StallContext } from './stall.js';

type EventEntry = Entry & { readonly type: 'event' };

interface SlotRange {
  readonly from: number;
  readonly to: number;
}

/** The longest consistent prefix of the traces, if events follow it that depend on the missing end of a member's files. */
interface Prefix {
  readonly events: number;
  readonly slots: SlotRange | undefined;
  readonly assumedEvents: number;
  /** Whether the configuration ends within the prefix. */
  readonly hasEnded: boolean;
  /** The members whose files end early. */
  readonly members: Set<string>;
}

/** The number of entries that a cursor may consume in each round. */
const entriesPerRound = 256;

/** The maximum number of gap messages to keep. Further gaps are only counted. */
const maxGaps = 20;

/**
 * Validates the trace segments of one cluster configuration. It merges the members' events in an order consistent with
 * their vector clocks; `EventMerger` explains why one order suffices. Each member has a cursor into its trace,
 * which reads one entry ahead.
 */
export class ConfigurationValidator {
  readonly header: SegmentHeader;
  readonly cursors: readonly MemberCursor[];
  /** The specification's state for a sliding window of recent slots, initialized from the members' checkpoints. */
  readonly window: CheckpointWindow;
  readonly reads: ReadCheck;
  readonly executions: ExecutionCheck;
  readonly records: RecordChecks;
  readonly gaps: string[] = [];
  readonly starts: LogStart[] = [];
  readonly ends: LogEnd[] = [];
  /** The first restarts at which a crash had lost the last events. */
  readonly lostTails: { readonly member: string; readonly restart: Restart }[] = [];
  prefix: Prefix | undefined;
  gapCount = 0;
  events = 0;
  installCount = 0;
  /** The last executed slot. */
  lastSlot = 0;
  /** The last slot with an event that was assumed to be valid, because it could not be fully checked. */
  lastAssumedSlot = 0;
  /** The number of events that could not be checked, because their slots had left the sliding window. */
  uncheckedCount = 0;
  /** The member whose next entry violates the specification. */
  divergedCursor: MemberCursor | undefined;
  readonly #continuity: ContinuityCheck;
  readonly #onGap: (message: string) => void;
  readonly #checkCluster: ClusterCheck;
  readonly #copySkew: CopySkew;
  /** The slots that were covered before the last lost tail. */
  #earlierSlots: SlotRange | undefined;
  /** The window's `trustedThrough` when no member was absent. */
  #trustedThrough = 0;

  /** @param header any header of the configuration */
  constructor(
    header: SegmentHeader,
    checkCluster: ClusterCheck,
    copySkew: CopySkew,
    onGap: (message: string) => void,
    limits?: Partial<WindowLimits>,
  ) {
    const { members } = header;
    this.header = header;
    this.#checkCluster = checkCluster;
    this.#copySkew = copySkew;
    this.cursors = members.map((member, index) => new MemberCursor(member, index));
    const leaderOf = (ballot: number): string | undefined => members[ballot % members.length];
    const quorums = majorities(members);
    this.window = newCheckpointWindow({ acceptors: members, quorums, leaderOf }, limits);
    this.reads = new ReadCheck(this.cursors, this.window);
    this.executions = new ExecutionCheck(this.window);
    this.records = new RecordChecks(members);
    this.#onGap = (message) => {
      this.gapCount += 1;
      if (this.gaps.length < maxGaps) this.gaps.push(message);
      onGap(message);
    };
    this.#continuity = new ContinuityCheck(this.window, this.#onGap, ({ member }, restart) => {
      this.#earlierSlots = this.#slotsThrough(Math.min(this.lastSlot, restart.doneBefore));
      if (this.prefix === undefined && this.lostTails.length < maxGaps)
        this.lostTails.push({ member, restart });
    });
  }

  /** The latest range of slots in which every step of every member was checked. */
  get coveredSlots(): SlotRange | undefined {
    return this.prefix === undefined ? this.#slotsThrough(this.lastSlot) : this.prefix.slots;
  }

  /** The number of events that could be checked only in part. */
  get assumedEvents(): number {
    return (
      this.prefix?.assumedEvents ?? this.window.assumedCount + this.uncheckedCount + this.reads.assumedCount
    );
  }

  /**
   * @param segments the configuration's current segment files, in order
   * @param isLast whether to make the current end of each member's trace its read limit, so that later data may be ignored
   */
  update(segments: readonly SegmentName[], isLast: boolean): void {
    const foreignSegment = segments.find(({ member }) => !this.header.members.includes(member));
    if (foreignSegment !== undefined) this.#rejectOtherCluster(foreignSegment);
    for (const { member, reader } of this.cursors)
      reader.update(
        segments.filter((name) => name.member === member),
        isLast,
      );
  }

  /** Consumes one round of entries from each member. @returns whether any entry was consumed */
  step(): boolean {
    let hasProgressed = false;
    // Events are checked against the bounds that checkpoints set, so the first checkpoints precede all events.
    for (const cursor of this.cursors)
      if (cursor.header === undefined && this.#consumeNext(cursor)) hasProgressed = true;
    if (hasProgressed) return true;
    for (const cursor of this.cursors)
      for (let consumed = 0; consumed < entriesPerRound && this.#consumeNext(cursor); consumed += 1)
        hasProgressed = true;
    return hasProgressed;
  }

  /** Whether all entries up to the files' read limits have been consumed. */
  get isAtReadLimit(): boolean {
    return this.cursors.every((cursor) => cursor.peek() === undefined || cursor.reader.isPastReadLimit);
  }

  /** Called when all cursors are blocked. Makes one assumption about missing events, or records a divergence. */
  resolveStall(context: StallContext): void {
    if (Number.isFinite(this.window.trustedThrough)) this.#trustedThrough = this.window.trustedThrough;
    const state = { trustedThrough: this.#trustedThrough, hasGaps: this.gapCount > 0 };
    const diagnosis = diagnoseStall(this.cursors, { ...context, ...state });
    switch (diagnosis.type) {
      case 'wait':
        return;
      case 'missing':
      case 'truncated':
        return this.#continueWithout(diagnosis);
      case 'restart':
        return this.#acceptUnexplainedRestart(diagnosis.cursor);
      case 'uncheckable':
        return this.#skipUncheckable(diagnosis.cursor);
      case 'violation':
        this.divergedCursor = diagnosis.cursor;
        return diagnoseLateVotes(diagnosis.cursor, this.cursors);
    }
  }

  close(): void {
    for (const { reader } of this.cursors) reader.close();
  }

  #slotsThrough(to: number): SlotRange | undefined {
    const from = Math.max(this.window.trustedThrough, this.lastAssumedSlot) + 1;
    const isCovered = from <= to && this.cursors.every(({ firstHeader }) => firstHeader !== undefined);
    return isCovered ? { from, to } : this.#earlierSlots;
  }

  /** Later events are still checked, as far as the missing ones cannot have enabled them. */
  #continueWithout({ type, cursor, message, isCopy }: Diagnosis & { type: 'missing' | 'truncated' }): void {
    if (isCopy) {
      // All cursors are blocked, so the consumed events are the longest consistent prefix.
      const { events, coveredSlots: slots, assumedEvents, ends } = this;
      this.prefix ??= { events, slots, assumedEvents, hasEnded: ends.length > 0, members: new Set() };
      this.prefix.members.add(cursor.member);
      this.#copySkew.start(message);
    }
    if (type === 'missing') {
      cursor.isCut = isCopy;
      this.#continuity.markAbsent(cursor, message);
    } else {
      cursor.truncation = isCopy ? 'copy' : 'gap';
      cursor.reader.skipPrevious();
    }
  }

  #acceptUnexplainedRestart(cursor: MemberCursor): void {
    const entry = cursor.head as Entry & { readonly type: 'header' };
    const problem = this.#continuity.consumeUnexplainedRestart(cursor, entry, this.cursors);
    if (problem === undefined) this.#acceptHeader(cursor, entry.header);
    else cursor.violation = { module: 'ReplicatedLog', problem };
  }

  #skipUncheckable(cursor: MemberCursor): void {
    const entry = cursor.head as EventEntry;
    const { because } = (cursor.violation as Violation).problem as { readonly because: string };
    this.#onGap(`${formatPosition(entry)}: this event cannot be checked: ${because}.`);
    this.#force(cursor, entry.event);
    this.#accept(cursor, entry);
  }

  #force({ member }: MemberCursor, event: SegmentEvent): void {
    this.window.force(toLogEvent(member, event) as LogEvent);
    this.uncheckedCount += 1;
    if ('s' in event) this.lastAssumedSlot = Math.max(this.lastAssumedSlot, event.s);
  }

  #consumeNext(cursor: MemberCursor): boolean {
    const entry = cursor.peek();
    if (entry === undefined) return false;
    if (entry.type === 'header') return this.#consumeHeader(cursor, entry);
    if (entry.type === 'event' && entry.event.clock[cursor.index] === cursor.ownClock + 1)
      return this.#consumeEvent(cursor, entry);
    const problem =
      entry.type === 'event' ? 'events are missing or repeated before this line' : 'this line is corrupt';
    this.#onGap(`${formatPosition(entry)}: ${problem}, so the rest of the file was skipped.`);
    cursor.reader.close();
    cursor.isCorrupt = true;
    cursor.head = undefined;
    return true;
  }

  #consumeHeader(cursor: MemberCursor, entry: Entry & { readonly type: 'header' }): boolean {
    const { members, configuration: number, before, untraced, clock } = entry.header;
    this.#checkCluster(entry.header, entry.file);
    if (members.join() !== this.header.members.join()) this.#rejectOtherCluster(entry);
    // Only the recovery steps of a restart can become enabled later.
    if (cursor.violation !== undefined && cursor.recoverySteps === undefined) return false;
    if (cursor.truncation === undefined && followsTruncatedFile(cursor, entry)) {
      if (!cursor.reader.resumePrevious()) return false;
      cursor.head = cursor.blockedSince = undefined;
      return true;
    }
    const isFirst = cursor.header === undefined;
    const problem = this.#continuity.consumeHeader(cursor, entry);
    if (problem !== undefined) {
      cursor.violation = { module: 'ReplicatedLog', problem };
      return false;
    }
    if (isFirst) {
      // When following live traces, events may have been accepted on the assumption that this file does not exist.
      if (this.cursors.some((other) => (other.clock[cursor.index] ?? 0) > cursor.ownClock))
        this.#onGap(
          `${formatPosition(entry)}: this file arrived after the events that depend on it were checked.`,
        );
      this.starts.push({ number, members, ...(before !== undefined && { before }) });
      for (const member of untraced) this.#recordUntraced(cursor, member, clock, entry);
    }
    return this.#acceptHeader(cursor, entry.header);
  }

  #acceptHeader(cursor: MemberCursor, header: SegmentHeader): true {
    this.records.onHeader(cursor, header);
    return this.#advance(cursor);
  }

  #advance(cursor: MemberCursor): true {
    const gap = this.#copySkew.observe(cursor, cursor.head as Entry);
    if (gap !== undefined) this.#onGap(gap);
    cursor.advance();
    return true;
  }

  #consumeEvent(cursor: MemberCursor, entry: EventEntry): boolean {
    const { event } = entry;
    for (const other of this.cursors) {
      if (isAwaited(other, cursor.index, event)) return false;
      if (other.absenceReason !== undefined)
        other.observedClock = Math.max(other.observedClock, event.clock[other.index] as number);
      if (other !== cursor && other.restarts.length > 0)
        this.#continuity.checkObservedClock(other, event.clock[other.index] as number, entry);
    }
    if (cursor.absenceReason !== undefined) this.#continuity.markPresent(cursor);
    const violation = this.#check(cursor, entry);
    if (violation === undefined) return this.#accept(cursor, entry);
    const isUncheckable = violation.problem.type === 'unjudged';
    if (isUncheckable && cursor.violation === undefined && this.uncheckedCount > 0) {
      // The first uncheckable event was already reported as a gap.
      this.#force(cursor, event);
      return this.#accept(cursor, entry);
    }
    // An event stays rejected if its slot leaves the window while it waits.
    if (!isUncheckable || cursor.violation === undefined) cursor.violation = violation;
    return false;
  }

  #check(cursor: MemberCursor, entry: EventEntry): Violation | undefined {
    const { event } = entry;
    if (event.action === 'Untraced') this.#recordUntraced(cursor, event.member, event.clock, entry);
    if (event.action === 'Stop' && this.ends.length < 100) this.ends.push(event);
    const violation =
      this.reads.check(cursor, event) ??
      this.executions.check(cursor, event) ??
      this.records.check(cursor, entry);
    const step = toLogEvent(cursor.member, event);
    if (violation !== undefined || step === undefined) return violation;
    const { assumedCount } = this.window;
    const problem = this.window.take(step);
    if (problem !== undefined) return { module: 'ReplicatedLog', problem };
    if (this.window.assumedCount > assumedCount && 's' in event)
      this.lastAssumedSlot = Math.max(this.lastAssumedSlot, event.s);
    return undefined;
  }

  #accept(cursor: MemberCursor, entry: EventEntry): true {
    const { event } = entry;
    this.executions.apply(cursor, event, entry);
    if (event.action === 'Install') this.installCount += 1;
    if (event.action === 'Stop') cursor.hasStopped = true;
    cursor.clock = event.clock;
    if (event.action === 'Execute') this.lastSlot = Math.max(this.lastSlot, event.s);
    this.events += 1;
    cursor.ownClock += 1;
    return this.#advance(cursor);
  }

  #recordUntraced(observer: MemberCursor, member: string, clock: readonly number[], entry: Entry): void {
    const cursor = this.cursors.find((other) => other.member === member);
    if (cursor === undefined) return;
    // Clock entries start from wall-clock time, so use the observer's own entry if its clock has none for the member.
    const observedClock = clock[cursor.index] as number;
    this.#continuity.recordUntraced(
      cursor,
      observedClock > 0 ? observedClock : (clock[observer.index] as number),
      entry,
    );
  }

  #rejectOtherCluster({ file }: { readonly file: string }): never {
    const { cluster, configuration, members } = this.header;
    const message = `this file does not belong to configuration ${configuration} of cluster "${cluster}" (${members.join(', ')}): use a separate trace directory for each cluster.`;
    throw new InputError('together', message, { file });
  }
}

/** Converts an event of member `a`. Returns undefined if it is not an action of ReplicatedLog.tla. */
function toLogEvent(a: string, event: SegmentEvent): LogEvent | undefined {
  const { action } = event;
  switch (action) {
    case 'Phase1a':
      return { action, params: { b: event.b } };
    case 'Phase1b':
      return { action, params: { a, b: event.b } };
    case 'Phase2a':
      return { action, params: { b: event.b, s: event.s, v: event.v } };
    case 'Phase2b':
      return { action, params: { a, b: event.b, s: event.s, v: event.v } };
    case 'Execute':
      return { action, params: { a, s: event.s, v: event.v } };
    case 'Snapshot':
    case 'Install':
      return { action, params: { a, s: event.s } };
    default:
      return undefined;
  }
}
