import {
  type CheckpointWindow,
  type LogEnd,
  type LogEvent,
  type LogStart,
  newCheckpointWindow,
  type WindowLimits,
} from '@synod/multipaxos';
import { InputError } from '@synod/tla';
import { ContinuityCheck } from './continuity.js';
import { diagnoseLateVotes, ExecutionCheck } from './executions.js';
import type { SegmentEvent, SegmentHeader, SegmentName } from './format.js';
import { formatPosition, MemberCursor, type Violation } from './member-cursor.js';
import type { Entry } from './reader.js';
import { ReadCheck } from './reads.js';
import { RecordChecks } from './records/dispatch.js';
import type { ClusterCheck } from './same-cluster.js';

type EventEntry = Entry & { readonly type: 'event' };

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

  /** @param header any header of the configuration */
  constructor(
    header: SegmentHeader,
    checkCluster: ClusterCheck,
    onGap: (message: string) => void,
    limits?: Partial<WindowLimits>,
  ) {
    const { members } = header;
    this.header = header;
    this.#checkCluster = checkCluster;
    this.cursors = members.map((member, index) => new MemberCursor(member, index));
    const leaderOf = (ballot: number): string | undefined => members[ballot % members.length];
    const quorums = subsets(members, Math.floor(members.length / 2) + 1);
    this.window = newCheckpointWindow({ acceptors: members, quorums, leaderOf }, limits);
    this.reads = new ReadCheck(this.cursors, this.window);
    this.executions = new ExecutionCheck(this.window);
    this.records = new RecordChecks(members);
    this.#onGap = (message) => {
      this.gapCount += 1;
      if (this.gaps.length < maxGaps) this.gaps.push(message);
      onGap(message);
    };
    this.#continuity = new ContinuityCheck(this.window, this.#onGap);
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

  /**
   * Called when all cursors are blocked. If a gap in the traces could explain the stall, assumes one such gap.
   * Otherwise records a divergence.
   *
   * @param isExpected whether a member without files in this configuration is known to have recorded a trace before
   */
  resolveStall(isExpected: (member: string) => boolean): void {
    if (this.#markAwaitedMemberAbsent() || this.#treatRestartAsGap() || this.#skipUncheckable()) return;
    const incompleteCursor = this.cursors.find(
      (cursor) =>
        cursor.absenceReason === undefined &&
        cursor.head === undefined &&
        incompleteTraceReason(cursor, isExpected) !== undefined,
    );
    if (incompleteCursor !== undefined)
      return this.#continuity.markAbsent(
        incompleteCursor,
        incompleteTraceReason(incompleteCursor, isExpected) as string,
      );
    // Prefer an invariant or checkpoint violation: another member's guard may be false merely because the violating
    // member is blocked.
    const rejected = this.cursors.filter(({ violation }) => violation !== undefined);
    this.divergedCursor =
      rejected.find(
        ({ head, violation }) => head?.type === 'header' || violation?.problem.type === 'violated',
      ) ?? rejected[0];
    if (this.divergedCursor !== undefined) return diagnoseLateVotes(this.divergedCursor, this.cursors);
    const head = this.cursors.find((cursor) => cursor.head !== undefined)?.head;
    throw new InputError('trace-order', 'the clocks of the members form a causal cycle here.', head);
  }

  close(): void {
    for (const { reader } of this.cursors) reader.close();
  }

  #markAwaitedMemberAbsent(): boolean {
    for (const { head, index } of this.cursors) {
      if (head?.type !== 'event') continue;
      const awaited = this.cursors.find(
        (cursor) => cursor.head === undefined && isAwaited(cursor, index, head.event),
      );
      if (awaited === undefined) continue;
      const message = `${formatPosition(head)}: this event depends on events of ${awaited.member} that are missing from the trace files.`;
      this.#continuity.markAbsent(awaited, message);
      return true;
    }
    return false;
  }

  #treatRestartAsGap(): boolean {
    const cursor = this.cursors.find(({ recoverySteps }) => recoverySteps !== undefined);
    if (cursor?.head?.type !== 'header') return false;
    const problem = this.#continuity.consumeAfterGap(
      cursor,
      cursor.head,
      'its recovered state includes more unrecorded steps than a crash can explain',
    );
    if (problem === undefined) this.#acceptHeader(cursor, cursor.head.header);
    else cursor.violation = { module: 'ReplicatedLog', problem };
    return true;
  }

  #skipUncheckable(): boolean {
    const cursor = this.cursors.find(({ violation }) => violation?.problem.type === 'unjudged');
    if (cursor?.head?.type !== 'event' || cursor.violation?.problem.type !== 'unjudged') return false;
    this.#onGap(
      `${formatPosition(cursor.head)}: this event cannot be checked: ${cursor.violation.problem.because}.`,
    );
    this.#force(cursor, cursor.head.event);
    this.#accept(cursor, cursor.head);
    return true;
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
    cursor.advance();
    return true;
  }

  #consumeEvent(cursor: MemberCursor, entry: EventEntry): boolean {
    const { event } = entry;
    for (const other of this.cursors) {
      if (isAwaited(other, cursor.index, event)) return false;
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
    cursor.clock = event.clock;
    if (event.action === 'Execute') this.lastSlot = Math.max(this.lastSlot, event.s);
    this.events += 1;
    cursor.ownClock += 1;
    cursor.advance();
    return true;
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

/** Whether an event of the member at `index` happens after an unconsumed event of `cursor`. */
function isAwaited(cursor: MemberCursor, index: number, { clock }: SegmentEvent): boolean {
  return (
    cursor.index !== index &&
    (clock[cursor.index] as number) > cursor.ownClock &&
    cursor.absenceReason === undefined
  );
}

/** The reason why the end of a member's trace is missing, or undefined if the trace is complete. */
export function incompleteTraceReason(
  cursor: MemberCursor,
  isExpected: (member: string) => boolean,
): string | undefined {
  const { member, untracedMessage, header, absenceReason } = cursor;
  if (untracedMessage !== undefined)
    return `${formatPosition(untracedMessage)}: ${member} is running without recording a trace.`;
  if (header === undefined && !isExpected(member)) return `the trace of ${member} is missing.`;
  return absenceReason;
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

function subsets(items: readonly string[], size: number): readonly (readonly string[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, i) => subsets(items.slice(i + 1), size - 1).map((rest) => [item, ...rest]));
}
