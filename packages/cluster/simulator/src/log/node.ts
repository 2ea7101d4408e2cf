import type { LogAction, LogEffect, LogInput, LogRecord, LogStep, Replica } from '@synod/replica';
import type { ReplicaLimits } from '@synod/replica/internal';
import type { Cluster, NodeId } from '@synod/roles';
import { Disk } from '../simulation/disk.js';
import { SimulatedNode } from '../simulation/node.js';
import type { LogProtocol } from '../simulation/protocols.js';
import type { LogChecker } from './checker.js';
import { checkDurability, newTracedVotes, recordAction, untracedActions } from './durability.js';
import type { Packet } from './network.js';
import type { LogSnapshot, MachineState } from './run.js';
import { type ReplicaTiming, toTimingOptions } from './timing.js';

/** The services that the simulation provides to a node. */
interface LogNodeEnvironment {
  readonly cluster: Cluster;
  readonly timing: Partial<ReplicaTiming>;
  readonly limits: Partial<ReplicaLimits>;
  readonly protocol: LogProtocol;
  readonly checker: LogChecker;
  send(from: NodeId, to: NodeId, message: Packet): void;
  /** Called when a write needs a sync. */
  onWrite(node: NodeId): void;
}

interface DeferredEffect {
  /** The effect is released once this many records are durable. */
  readonly requiredRecords: number;
  readonly effect: LogEffect;
}

/**
 * A simulated process: a replica with its disk, state machine and trace. It runs effects in the order that `LogStep`
 * requires.
 */
export class LogNode extends SimulatedNode {
  replica: Replica;
  /** The in-memory state of the state machine. */
  program: MachineState = { slot: 0, index: 0 };
  /** The latest durable snapshot. `pendingSnapshot` becomes durable with the next sync. */
  snapshot: LogSnapshot | undefined;
  private pendingSnapshot: { readonly snapshot: LogSnapshot; readonly isLocal: boolean } | undefined;
  /** The records of a new WAL segment. The old segment is deleted once the new one is durable. */
  private segment: LogRecord[] | undefined;
  /** The number of records written. The first `durable` of them are synced. */
  private written = 0;
  private durable = 0;
  private deferred: DeferredEffect[] = [];
  private loopback: LogInput[] = [];
  private incarnation = 0;
  private seq = 0;
  /** The last slot whose execution is in the trace. */
  private tracedSlot = 0;
  private tracedVotes = newTracedVotes();
  private readonly env: LogNodeEnvironment;

  constructor(id: NodeId, env: LogNodeEnvironment) {
    super(id, env.cluster, env.protocol);
    this.env = env;
    this.replica = this.open([]);
  }

  get isDirty(): boolean {
    return this.disk.dirty || this.pendingSnapshot !== undefined;
  }

  step(...inputs: readonly LogInput[]): void {
    const { requiresLogVoter: requiresVoter } = this.env.protocol;
    if (!this.takesPart && inputs.some(requiresVoter)) return;
    this.apply(this.replica.step(...inputs));
    this.drainLoopback();
  }

  /** Delivers the messages that the replica has sent to itself. */
  private drainLoopback(): void {
    for (let next = this.loopback.shift(); next !== undefined; next = this.loopback.shift()) {
      this.apply(this.replica.step(next));
    }
  }

  private apply({ atOnce: immediate, records, afterSync }: LogStep): void {
    for (const effect of immediate) this.runEffect(effect);
    this.write(records);
    for (const effect of afterSync) this.deferred.push({ requiredRecords: this.written, effect });
    this.release();
  }

  private write(records: readonly LogRecord[]): void {
    if (records.length === 0) return;
    for (const record of records) this.disk.write(() => this.env.protocol.encodeRecord(record));
    this.segment?.push(...records);
    this.written += records.length;
    this.env.onWrite(this.id);
  }

  private release(): void {
    const { deferred, durable } = this;
    let released = 0;
    while (released < deferred.length && (deferred[released]?.requiredRecords ?? 0) <= durable) released += 1;
    for (const { effect } of deferred.splice(0, released)) this.runEffect(effect);
  }

  private runEffect(effect: LogEffect): void {
    const { id, env } = this;
    switch (effect.type) {
      case 'action':
        this.traceAction(effect);
        return;
      case 'send':
        if (effect.to === id) this.loopback.push({ type: 'message', from: id, message: effect.message });
        else env.send(id, effect.to, effect.message);
        return;
      case 'execute':
        this.program = env.checker.execute(id, this.program, effect.slot, effect.batch, effect.index);
        return;
      case 'restore':
        if (this.snapshot !== undefined) this.program = env.checker.restore(id, this.snapshot, effect);
        return;
      case 'send-snapshot':
        if (this.snapshot !== undefined) env.send(id, effect.to, { type: 'state', ...this.snapshot });
        return;
      case 'answer':
        env.checker.answer(id, effect.id, effect.outcome);
        return;
      // `remind` (set the slow-peer timer) is ignored because ticks also drive that timer. `end` (seal the log) is
      // ignored because the simulator never reconfigures a log.
      case 'remind':
      case 'end':
      case 'leader':
    }
  }

  private traceAction({ action, params }: LogAction): void {
    const step = { action, params } as LogAction;
    this.env.checker.act(this.id, this.seq, step);
    this.seq += 1;
    recordAction(this.tracedVotes, step);
    if (step.action === 'Execute' || step.action === 'Install') this.tracedSlot = step.params.s;
  }

  /** Receives a snapshot from another node. It is installed once it is durable. */
  receive(snapshot: LogSnapshot): void {
    const { slot = 0 } = this.pendingSnapshot?.snapshot ?? this.snapshot ?? {};
    if (snapshot.slot > slot) this.save(snapshot, false);
  }

  /** Writes a snapshot. `isLocal` is false if it came from another node. */
  save(snapshot: LogSnapshot, isLocal: boolean): void {
    this.pendingSnapshot = { snapshot, isLocal };
    this.env.onWrite(this.id);
  }

  sync(): void {
    const saved = this.flush();
    this.release();
    this.drainLoopback();
    if (saved === undefined) return;
    const { slot, index } = saved.snapshot;
    this.step({ type: saved.isLocal ? 'snapshot' : 'install', slot, index });
    // Start a new WAL segment. The old segment is kept until the new one is durable.
    this.segment = [];
    this.write(this.replica.checkpoint());
  }

  /** Makes all pending writes durable. Returns the snapshot that became durable, if any. */
  private flush(): { readonly snapshot: LogSnapshot; readonly isLocal: boolean } | undefined {
    this.disk.sync();
    this.durable = this.written;
    if (this.segment !== undefined) {
      this.disk = new Disk();
      for (const record of this.segment) this.disk.write(() => this.env.protocol.encodeRecord(record));
      this.disk.sync();
      this.segment = undefined;
    }
    const { pendingSnapshot } = this;
    this.pendingSnapshot = undefined;
    if (pendingSnapshot !== undefined) this.snapshot = pendingSnapshot.snapshot;
    return pendingSnapshot;
  }

  /** `between` places the crash just after a WAL sync (`ledger`), or after the trace write that follows it (`trace`). */
  crash(keptBytes: number, between: 'ledger' | 'trace' | undefined): void {
    if (between !== undefined) {
      this.flush();
      const { durable } = this;
      for (const { requiredRecords, effect } of this.deferred) {
        if (between === 'trace' && requiredRecords <= durable && effect.type === 'action')
          this.traceAction(effect);
      }
    }
    this.disk.crash(keptBytes);
    this.stop();
  }

  protected stop(): void {
    this.up = false;
    this.deferred = [];
    this.loopback = [];
    this.pendingSnapshot = undefined;
    this.segment = undefined;
    this.env.checker.leave(this.id);
  }

  restart(): void {
    const { protocol, cluster, checker } = this.env;
    const bytes = this.disk.read();
    const { records, rest: tail } = protocol.readRecords(bytes);
    if (tail === 'damaged') throw new Error('its write-ahead log is corrupt.');
    const intact = new Disk();
    for (const record of records) intact.write(() => protocol.encodeRecord(record));
    this.disk.replace(intact.read(), protocol.replaceSteps);
    this.up = true;
    this.handshake?.restart();
    for (const action of untracedActions(this.tracedVotes, records, this.id, cluster))
      this.traceAction(action);
    this.replica = this.open(records);
    if (this.hasLostWal) return;
    const violation = checkDurability(
      this.id,
      this.tracedVotes,
      this.replica.checkpoint(),
      this.snapshot?.slot ?? 0,
    );
    if (violation !== undefined) checker.violate('durability', violation);
  }

  private open(records: readonly LogRecord[]): Replica {
    const { protocol, cluster, timing, limits } = this.env;
    const { id, snapshot, tracedSlot } = this;
    this.incarnation += 1;
    this.written = 0;
    this.durable = 0;
    this.program = { slot: 0, index: 0 };
    const { replica, start } = protocol.openReplica(
      { id, cluster, life: this.incarnation, timing: toTimingOptions(timing), limits },
      { snapshot, records, traced: tracedSlot, tracedBase: this.tracedVotes.base },
    );
    this.replica = replica;
    this.apply(start);
    this.drainLoopback();
    return replica;
  }

  /** Wipes the data directory. The trace survives, because it is stored elsewhere. */
  override empty(): void {
    super.empty();
    this.snapshot = undefined;
  }
}
