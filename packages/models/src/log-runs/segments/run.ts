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
import { formatPosition, Lane, type Violation } from './lane.js';
import type { Entry } from './reader.js';
import { ReadCheck } from './reads.js';
import type { ClusterCheck } from './same-cluster.js';

type EventEntry = Entry & { readonly type: 'event' };

/** The number of entries that a lane may consume in each round. */
const entriesPerRound = 256;

/** The maximum number of gap messages to keep. Further gaps are only counted. */
const maxGaps = 20;

/**
 * Validates the trace segments of one cluster configuration. It merges the members' events in an order consistent with
 * their vector clocks; `EventMerger` explains why one order suffices. Each member has a lane: a cursor into its trace,
 * which reads one entry ahead.
 */
export class ConfigurationRun {
  readonly header: SegmentHeader;
  readonly lanes: readonly Lane[];
  readonly window: CheckpointWindow;
  readonly reads: ReadCheck;
  readonly executions: ExecutionCheck;
  readonly gaps: string[] = [];
  readonly starts: LogStart[] = [];
  readonly ends: LogEnd[] = [];
  gapCount = 0;
  events = 0;
  installCount = 0;
  /** The last executed slot. */
  lastSlot = 0;
  /** The last slot with an event that was not fully checked. */
  lastAssumedSlot = 0;
  /** The number of events whose slots had left the window. */
  uncheckedCount = 0;
  /** The member whose next entry violates the specification. */
  divergedLane: Lane | undefined;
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
    this.lanes = members.map((member, index) => new Lane(member, index));
    const leaderOf = (ballot: number): string | undefined => members[ballot % members.length];
    const quorums = subsets(members, Math.floor(members.length / 2) + 1);
    this.window = newCheckpointWindow({ acceptors: members, quorums, leaderOf }, limits);
    this.reads = new ReadCheck(this.lanes, this.window);
    this.executions = new ExecutionCheck(this.window);
    this.#onGap = (message) => {
      this.gapCount += 1;
      if (this.gaps.length < maxGaps) this.gaps.push(message);
      onGap(message);
    };
    this.#continuity = new ContinuityCheck(this.window, this.#onGap);
  }

  /**
   * @param segments the configuration's current segment files, in order
   * @param isLast whether to record their current end as the read limit
   */
  update(segments: readonly SegmentName[], isLast: boolean): void {
    const foreignSegment = segments.find(({ member }) => !this.header.members.includes(member));
    if (foreignSegment !== undefined) this.#rejectOtherCluster(foreignSegment);
    for (const { member, reader } of this.lanes)
      reader.update(
        segments.filter((name) => name.member === member),
        isLast,
      );
  }

  /** Consumes one round of entries from each member. @returns whether any entry was consumed */
  step(): boolean {
    let hasProgressed = false;
    // Events are checked against the bounds that checkpoints set, so the first checkpoints precede all events.
    for (const lane of this.lanes)
      if (lane.header === undefined && this.#consumeNext(lane)) hasProgressed = true;
    if (hasProgressed) return true;
    for (const lane of this.lanes)
      for (let consumed = 0; consumed < entriesPerRound && this.#consumeNext(lane); consumed += 1)
        hasProgressed = true;
    return hasProgressed;
  }

  /** Whether all entries up to the files' read limits have been consumed. */
  get isAtReadLimit(): boolean {
    return this.lanes.every((lane) => lane.peek() === undefined || lane.reader.isPastReadLimit);
  }

  /**
   * Called when all lanes are blocked. Assumes one gap in the traces that could explain the stall. If there is none,
   * records a divergence.
   *
   * @param isExpected whether a member without files in this configuration is known to have recorded a trace before
   */
  resolveStall(isExpected: (member: string) => boolean): void {
    if (this.#markAwaitedMemberAbsent() || this.#treatRestartAsGap() || this.#skipUncheckable()) return;
    const incompleteLane = this.lanes.find(
      (lane) =>
        lane.absenceReason === undefined &&
        lane.head === undefined &&
        incompleteTraceReason(lane, isExpected) !== undefined,
    );
    if (incompleteLane !== undefined)
      return this.#continuity.markAbsent(
        incompleteLane,
        incompleteTraceReason(incompleteLane, isExpected) as string,
      );
    // Prefer an invariant or checkpoint violation: another member's guard may be false merely because the violating
    // member is blocked.
    const rejected = this.lanes.filter(({ violation }) => violation !== undefined);
    this.divergedLane =
      rejected.find(
        ({ head, violation }) => head?.type === 'header' || violation?.problem.type === 'violated',
      ) ?? rejected[0];
    if (this.divergedLane !== undefined) return diagnoseLateVotes(this.divergedLane, this.lanes);
    const head = this.lanes.find((lane) => lane.head !== undefined)?.head;
    throw new InputError('trace-order', 'the clocks of the members form a causal cycle here.', head);
  }

  close(): void {
    for (const { reader } of this.lanes) reader.close();
  }

  #markAwaitedMemberAbsent(): boolean {
    for (const { head, index } of this.lanes) {
      if (head?.type !== 'event') continue;
      const awaited = this.lanes.find(
        (lane) => lane.head === undefined && isAwaited(lane, index, head.event),
      );
      if (awaited === undefined) continue;
      const message = `${formatPosition(head)}: this event depends on events of ${awaited.member} that are missing from the trace files.`;
      this.#continuity.markAbsent(awaited, message);
      return true;
    }
    return false;
  }

  #treatRestartAsGap(): boolean {
    const lane = this.lanes.find(({ recoverySteps }) => recoverySteps !== undefined);
    if (lane?.head?.type !== 'header') return false;
    const problem = this.#continuity.consumeAfterGap(
      lane,
      lane.head,
      'its recovered state includes more unrecorded steps than a crash can explain',
    );
    if (problem === undefined) lane.advance();
    else lane.violation = { module: 'ReplicatedLog', problem };
    return true;
  }

  #skipUncheckable(): boolean {
    const lane = this.lanes.find(({ violation }) => violation?.problem.type === 'unjudged');
    if (lane?.head?.type !== 'event' || lane.violation?.problem.type !== 'unjudged') return false;
    this.#onGap(
      `${formatPosition(lane.head)}: this event cannot be checked: ${lane.violation.problem.because}.`,
    );
    this.#force(lane, lane.head.event);
    this.#accept(lane, lane.head);
    return true;
  }

  #force({ member }: Lane, event: SegmentEvent): void {
    this.window.force(toLogEvent(member, event) as LogEvent);
    this.uncheckedCount += 1;
    if ('s' in event) this.lastAssumedSlot = Math.max(this.lastAssumedSlot, event.s);
  }

  #consumeNext(lane: Lane): boolean {
    const entry = lane.peek();
    if (entry === undefined) return false;
    if (entry.type === 'header') return this.#consumeHeader(lane, entry);
    if (entry.type === 'event' && entry.event.clock[lane.index] === lane.ownClock + 1)
      return this.#consumeEvent(lane, entry);
    const problem =
      entry.type === 'event' ? 'events are missing or repeated before this line' : 'this line is corrupt';
    this.#onGap(`${formatPosition(entry)}: ${problem}, so the rest of the file was skipped.`);
    lane.reader.close();
    lane.isCorrupt = true;
    lane.head = undefined;
    return true;
  }

  #consumeHeader(lane: Lane, entry: Entry & { readonly type: 'header' }): boolean {
    const { members, configuration: number, before, untraced, clock } = entry.header;
    this.#checkCluster(entry.header, entry.file);
    if (members.join() !== this.header.members.join()) this.#rejectOtherCluster(entry);
    // Only the recovery steps of a restart can become enabled later.
    if (lane.violation !== undefined && lane.recoverySteps === undefined) return false;
    const isFirst = lane.header === undefined;
    const problem = this.#continuity.consumeHeader(lane, entry);
    if (problem !== undefined) {
      lane.violation = { module: 'ReplicatedLog', problem };
      return false;
    }
    if (isFirst) {
      // With `follow`, events may have been accepted on the assumption that this file does not exist.
      if (this.lanes.some((other) => (other.clock[lane.index] ?? 0) > lane.ownClock))
        this.#onGap(
          `${formatPosition(entry)}: this file arrived after the events that depend on it were checked.`,
        );
      this.starts.push({ number, members, ...(before !== undefined && { before }) });
      for (const member of untraced) this.#recordUntraced(lane, member, clock, entry);
    }
    lane.advance();
    return true;
  }

  #consumeEvent(lane: Lane, entry: EventEntry): boolean {
    const { event } = entry;
    for (const other of this.lanes) {
      if (isAwaited(other, lane.index, event)) return false;
      if (other !== lane && other.restarts.length > 0)
        this.#continuity.checkObservedClock(other, event.clock[other.index] as number, entry);
    }
    if (lane.absenceReason !== undefined) this.#continuity.markPresent(lane);
    const violation = this.#check(lane, entry);
    if (violation === undefined) return this.#accept(lane, entry);
    const isUncheckable = violation.problem.type === 'unjudged';
    if (isUncheckable && lane.violation === undefined && this.uncheckedCount > 0) {
      // The first uncheckable event was already reported as a gap.
      this.#force(lane, event);
      return this.#accept(lane, entry);
    }
    // An event stays rejected if its slot leaves the window while it waits.
    if (!isUncheckable || lane.violation === undefined) lane.violation = violation;
    return false;
  }

  #check(lane: Lane, entry: EventEntry): Violation | undefined {
    const { event } = entry;
    if (event.action === 'Untraced') this.#recordUntraced(lane, event.member, event.clock, entry);
    if (event.action === 'Stop' && this.ends.length < 100) this.ends.push(event);
    const violation = this.reads.check(lane, event) ?? this.executions.check(lane, event);
    const step = toLogEvent(lane.member, event);
    if (violation !== undefined || step === undefined) return violation;
    const { assumedCount } = this.window;
    const problem = this.window.take(step);
    if (problem !== undefined) return { module: 'ReplicatedLog', problem };
    if (this.window.assumedCount > assumedCount && 's' in event)
      this.lastAssumedSlot = Math.max(this.lastAssumedSlot, event.s);
    return undefined;
  }

  #accept(lane: Lane, entry: EventEntry): true {
    const { event } = entry;
    this.executions.apply(lane, event, entry);
    if (event.action === 'Install') this.installCount += 1;
    lane.clock = event.clock;
    if (event.action === 'Execute') this.lastSlot = Math.max(this.lastSlot, event.s);
    this.events += 1;
    lane.ownClock += 1;
    lane.advance();
    return true;
  }

  #recordUntraced(observer: Lane, member: string, clock: readonly number[], entry: Entry): void {
    const lane = this.lanes.find((other) => other.member === member);
    if (lane === undefined) return;
    // Clock entries start from wall-clock time, so use the observer's own entry if its clock has none for the member.
    const observedClock = clock[lane.index] as number;
    this.#continuity.recordUntraced(
      lane,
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

/** Whether an event of the member at `index` happens after an unconsumed event of `lane`. */
function isAwaited(lane: Lane, index: number, { clock }: SegmentEvent): boolean {
  return (
    lane.index !== index && (clock[lane.index] as number) > lane.ownClock && lane.absenceReason === undefined
  );
}

/** The reason why the end of a member's trace is missing, or undefined if the trace is complete. */
export function incompleteTraceReason(
  lane: Lane,
  isExpected: (member: string) => boolean,
): string | undefined {
  const { member, untracedMessage, header, absenceReason } = lane;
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
