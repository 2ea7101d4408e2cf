import { crc32 } from 'node:zlib';
import type { Recorder, VectorClock } from '@synod/recorder';
import type { Batch, LogAction, LogEffect, LogInput, LogRecord } from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { NodeLog } from '@synod/runtime';
import type { SyncMethod } from '@synod/runtime/internal';
import type { RotatingTraceOptions } from '../options.js';
import type { SyncSource, WrittenRecords } from '../storage/sync-report.js';
import type { ApplicationRecords } from './application-records.js';
import { ReadIndexTracker } from './read-index-tracker.js';
import { type ReadRecorder, ReadTracker } from './read-tracker.js';
import { type SegmentCause, SegmentWriter } from './segment-writer.js';
import { TraceSummary } from './summary.js';
import type { TraceChannel } from './trace-queue.js';

/** What a member needs from its trace, which is either a single file or a set of rotating segments. */
export interface MemberTrace extends Pick<Recorder, 'stamp' | 'flush' | 'close'> {
  /** Called for each effect, in order, before it runs. `next` is the effect that follows it. */
  observe(effect: LogEffect, next: LogEffect | undefined): void;
  /** Called for each message from a peer, with the sender's vector clock if the sender records a trace. */
  receive(from: NodeId, clock: VectorClock | undefined): void;
  /** Called for each input before the replica processes it. */
  onInput?(input: LogInput): void;
  /** Called when the application has applied a slot, or has restored a snapshot that ends at it. */
  onApplied?(slot: number): void;
  /** Whether events are being dropped, because the trace cannot be written. */
  readonly isDropping?: boolean;
}

export interface RotatingTraceContext {
  readonly id: NodeId;
  readonly cluster: Cluster;
  readonly configuration: number;
  /** The number of commands before this log, if it continues an earlier log that this member has executed. */
  readonly priorCommands: number | undefined;
  /** The identity of the member's data directory. */
  readonly disk: string;
  /** The identity of the cluster, or an empty string if it is not known. */
  readonly identity: () => string;
  /** False while a node with an empty disk does not know whether it is an initial member or must be added later. */
  readonly isMember: () => boolean;
  /** The recovered state: the snapshot's slot, the last executed slot, the promise, and the votes. */
  readonly base: number;
  readonly executed: number;
  readonly maxBal: number;
  readonly records: readonly LogRecord[];
  /** Undefined if the member keeps its log in memory. */
  readonly syncs?: SyncSource | undefined;
  readonly channel: TraceChannel;
  readonly log: NodeLog;
}

/** Bounds the buffer: during catch-up, a member records many slots without sending a message. */
const maxPendingLength = 8192;

/**
 * Records a member's trace in production, as segments that each start with a checkpoint (docs/internals/segment-format.md).
 * The first checkpoint describes what the replica has recovered, not what earlier segments imply, so that the validator
 * can compare the two.
 */
export class RotatingTrace implements MemberTrace {
  readonly #context: RotatingTraceContext;
  readonly #members: readonly NodeId[];
  readonly #self: number;
  /** The vector clock, in the order of the members. */
  readonly #clock: number[];
  readonly #initialClockValue: number;
  readonly #summary: TraceSummary;
  readonly #writer: SegmentWriter;
  /** The peers that were reported as untraced, and have not sent a clock since. */
  readonly #untraced = new Set<NodeId>();
  readonly #reads: ReadTracker;
  readonly #digests: RotatingTraceOptions['digests'];
  readonly #application: ApplicationRecords | undefined;
  readonly #readIndexes: ReadIndexTracker | undefined;
  /** The highest ballot and slot among the promises and votes that the member has written since it started. */
  #written: readonly [bal: number, slot: number] | undefined;
  #hasStarted = false;
  /** The member's own clock entry in the last message that it sent. */
  #lastSentClockValue = 0;
  /** The slot of the last recorded results digest, and the command index of the last recorded state digest. */
  #appliedSlot = -1;
  #stateIndex = -1;

  constructor(
    options: RotatingTraceOptions,
    context: RotatingTraceContext,
    application?: ApplicationRecords,
  ) {
    const { digests } = options;
    const { id, cluster, maxBal, base, records, channel, log } = context;
    // The records hold the whole recovered log, so they must not be retained.
    this.#context = { ...context, records: [] };
    this.#members = cluster.acceptors;
    this.#self = this.#members.indexOf(id);
    this.#initialClockValue = initialClockValue(channel.clockUpperBound);
    this.#clock = this.#members.map((member) => (member === id ? this.#initialClockValue : 0));
    this.#summary = new TraceSummary(maxBal, base, records);
    this.#digests = digests;
    const recorder: ReadRecorder = {
      record: (action, fields) => this.#record(action, fields),
      freshClockValue: () => this.#freshClockValue(),
      clockEntryOf: (member) => this.#clock[this.#members.indexOf(member)] ?? 0,
    };
    this.#reads = new ReadTracker(id, recorder);
    if (application !== undefined) {
      const isLatest = application.attach((action, fields) => {
        this.#record(action, fields);
        if (this.#writer.pendingLength > maxPendingLength) this.#writer.flush();
      });
      this.#readIndexes = new ReadIndexTracker(id, recorder, application.reads, isLatest);
    }
    this.#application = application;
    context.syncs?.reportSyncsTo((written, method) => this.#recordSync(written, method));
    this.#writer = new SegmentWriter(channel, (cause) => this.#header(cause), log);
    this.#ensureStarted();
  }

  observe(effect: LogEffect, next: LogEffect | undefined): void {
    if (effect.type === 'end') this.#recordEnd(effect);
    if (effect.type !== 'action') {
      this.#reads.onEffect(effect);
      return this.#readIndexes?.onEffect(effect);
    }
    this.#ensureStarted(true);
    this.#summary.apply(effect);
    if (effect.action !== 'Execute') return this.#record(effect.action, fieldsOf(effect));
    const applied = next?.type === 'execute' ? `,"digest":${digestOf(next.batch)}` : '';
    this.#record('Execute', fieldsOf(effect) + applied);
    if (this.#writer.pendingLength > maxPendingLength) this.#writer.flush();
  }

  onInput(input: LogInput): void {
    this.#reads.onInput(input);
    this.#readIndexes?.onInput(input);
  }

  onApplied(slot: number): void {
    if (this.#digests === undefined || slot <= this.#appliedSlot) return;
    this.#appliedSlot = slot;
    const { results, state } = this.#digests();
    this.#record('Applied', `"s":${slot},"digest":${results}`);
    if (state !== undefined && state.index > this.#stateIndex) {
      this.#stateIndex = state.index;
      this.#record('State', `"index":${state.index},"digest":${state.digest}`);
    }
    if (this.#writer.pendingLength > maxPendingLength) this.#writer.flush();
  }

  receive(from: NodeId, clock: VectorClock | undefined): void {
    if (clock === undefined) {
      if (!this.#ensureStarted()) return;
      if (!this.#untraced.has(from)) this.#record('Untraced', `"member":${JSON.stringify(from)}`);
      this.#untraced.add(from);
      return;
    }
    this.#untraced.delete(from);
    for (const [index, member] of this.#members.entries())
      if (index !== this.#self) this.#clock[index] = Math.max(this.#clock[index] ?? 0, clock[member] ?? 0);
  }

  stamp(): VectorClock {
    this.#lastSentClockValue = this.#ownClockValue;
    const clock: Record<string, number> = {};
    for (const [index, member] of this.#members.entries()) clock[member] = this.#clock[index] ?? 0;
    // No peer may depend on a clock entry that has not been written to a file.
    if (!this.#hasStarted) clock[this.#context.id] = 0;
    return clock;
  }

  flush(): void {
    if (this.#ensureStarted()) this.#writer.flush();
  }

  get isDropping(): boolean {
    return this.#writer.isDropping;
  }

  close(): void {
    this.#application?.flush();
    this.#writer.close();
  }

  /**
   * Writes the first checkpoint once the node is a member. A node that waits to be added must not record a trace for a
   * configuration that it never belonged to.
   *
   * @param hasActed whether the node is taking a step of the specification, which is always recorded
   * @returns whether the trace has started
   */
  #ensureStarted(hasActed = false): boolean {
    if (!this.#hasStarted && (hasActed || this.#context.isMember())) {
      this.#hasStarted = true;
      this.#writer.start();
    }
    return this.#hasStarted;
  }

  get #ownClockValue(): number {
    return this.#clock[this.#self] ?? 0;
  }

  /**
   * Returns a clock value that no peer has seen yet, to timestamp the arrival of a read. If no event was recorded since
   * the last message was sent, it first records an `Ask` (read request) event to advance the clock.
   */
  #freshClockValue(): number {
    if (this.#ownClockValue <= this.#lastSentClockValue) this.#record('Ask', '');
    return this.#ownClockValue;
  }

  /** Lines are built by hand, because `JSON.stringify` would be most of the cost of recording. */
  #record(action: string, fields: string): void {
    if (!this.#ensureStarted()) return;
    this.#clock[this.#self] = this.#ownClockValue + 1;
    this.#writer.add(`{"clock":[${this.#clock.join(',')}],"action":"${action}"${fields && ','}${fields}}\n`);
  }

  #recordSync({ promises, votes }: WrittenRecords, method: SyncMethod): void {
    if (promises.length + votes.length === 0) return;
    let [maxBal, maxSlot] = this.#written ?? [0, 0];
    let runs = '';
    for (const bal of promises) maxBal = Math.max(maxBal, bal);
    for (const [from, to, bal] of votes) {
      maxBal = Math.max(maxBal, bal);
      maxSlot = Math.max(maxSlot, to);
      runs += `${runs && ','}[${from},${to},${bal}]`;
    }
    this.#written = [maxBal, maxSlot];
    const promised = promises.length === 0 ? '' : `,"promises":[${promises.join(',')}]`;
    this.#record('Sync', `"by":"${method}"${promised}${runs && `,"votes":[${runs}]`}`);
  }

  #recordEnd({ index, next }: LogEffect & { readonly type: 'end' }): void {
    const { number, members } = JSON.parse(new TextDecoder().decode(next)) as {
      readonly number: number;
      readonly members: object;
    };
    this.#record('Stop', JSON.stringify({ index, number, members: Object.keys(members) }).slice(1, -1));
  }

  #header(cause: SegmentCause): string {
    // The end of a gap must come after the `trace-gap` messages that were sent during it, even if no event was dropped.
    if (cause.cause === 'gap') this.#clock[this.#self] = this.#ownClockValue + 1;
    const { id, cluster, configuration, priorCommands, disk, executed } = this.#context;
    const header = {
      segment: 1,
      clock: this.#clock,
      cluster: cluster.name,
      identity: this.#context.identity(),
      configuration,
      before: priorCommands,
      members: this.#members,
      member: id,
      disk,
      time: new Date().toISOString(),
      ...cause,
      recovered: Math.max(executed, 0),
      started: this.#initialClockValue,
      untraced: [...this.#untraced],
      records: [
        ...(this.#context.syncs === undefined ? [] : ['syncs']),
        ...(this.#application?.classes ?? []),
      ],
      written: this.#written,
      ...this.#application?.headerFields,
      checkpoint: this.#summary.checkpoint(),
    };
    return `${JSON.stringify(header)}\n`;
  }
}

/**
 * The member's own clock entry at startup. It must exceed every value that a peer has seen, even if the segments with
 * those events were lost, so it is derived from the time: 100 per millisecond since 2025. Messages encode the entry in
 * 48 bits.
 */
function initialClockValue(upperBound: number): number {
  const fromTime = Math.min(Math.max(1, (Date.now() - Date.UTC(2025, 0)) * 100), 2 ** 47);
  return Math.max(fromTime, Math.min(upperBound + 1, 2 ** 47 + 2 ** 46));
}

/** The parameters of an action, except for the acceptor, which is always this member. */
function fieldsOf({ action, params }: LogAction): string {
  switch (action) {
    case 'Phase1a':
    case 'Phase1b':
      return `"b":${params.b}`;
    case 'Phase2a':
    case 'Phase2b':
      return `"b":${params.b},"s":${params.s},"v":"${params.v}"`;
    case 'Execute':
      return `"s":${params.s},"v":"${params.v}"`;
    case 'Snapshot':
    case 'Install':
      return `"s":${params.s}`;
  }
}

function digestOf({ commands }: Batch): number {
  let digest = commands.length;
  // `crc32` can return 0 for an empty buffer, whatever the initial value.
  for (const command of commands) if (command.length > 0) digest = crc32(command, digest);
  return digest;
}
