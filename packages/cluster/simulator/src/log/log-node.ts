import type {
  LogAction,
  LogEffect,
  LogInput,
  LogRecord,
  LogStep,
  Replica,
  ReplicaLimits,
  ReplicaTiming,
} from '@synod/replica';
import type { Cluster, NodeId } from '@synod/roles';
import type { LogProtocol } from '../simulation/deployed-protocols.js';
import { Disk } from '../simulation/simulated-disk.js';
import { SimulatedNode } from '../simulation/simulated-node.js';
import type { LogJournal } from './log-journal.js';
import { follow, forgotten, newVoter, swallowed } from './log-journal.js';
import type { LogMail, LogSnapshot, ProgramState } from './log-run.js';

/** Everything that a host needs from the world around it. */
interface LogNodeEnvironment {
  readonly cluster: Cluster;
  readonly timing: Partial<ReplicaTiming>;
  readonly limits: Partial<ReplicaLimits>;
  readonly protocol: LogProtocol;
  readonly journal: LogJournal;
  send(from: NodeId, to: NodeId, message: LogMail): void;
  /** Called when something waits for a sync. */
  wrote(node: NodeId): void;
}

interface Waiting {
  /** The number of records that must be durable before. */
  readonly after: number;
  readonly effect: LogEffect;
}

/**
 * A process: a member of the log with its disk, its program and its trace. It keeps the order that `LogStep`
 * asks for.
 */
export class LogNode extends SimulatedNode {
  replica: Replica;
  /** The state of the program, which is in memory. */
  program: ProgramState = { slot: 0, index: 0 };
  /** The latest snapshot on the disk, and one that the next sync makes durable. */
  snapshot: LogSnapshot | undefined;
  private saving: { readonly snapshot: LogSnapshot; readonly isOwn: boolean } | undefined;
  /** The records of a new segment of the ledger. Once it is durable, the older one is deleted. */
  private segment: LogRecord[] | undefined;
  /** The numbers of records given to the disk, and of durable ones. */
  private written = 0;
  private durable = 0;
  private waiting: Waiting[] = [];
  private own: LogInput[] = [];
  private life = 0;
  private seq = 0;
  /** The last slot whose execution the trace has. */
  private traced = 0;
  private voter = newVoter();
  private readonly around: LogNodeEnvironment;

  constructor(id: NodeId, around: LogNodeEnvironment) {
    super(id, around.cluster, around.protocol);
    this.around = around;
    this.replica = this.open([]);
  }

  get isDirty(): boolean {
    return this.disk.dirty || this.saving !== undefined;
  }

  step(...inputs: readonly LogInput[]): void {
    if (!this.takesPart && inputs.some(this.around.protocol.asksToTakePartInLog)) return;
    this.apply(this.replica.step(...inputs));
    this.takeOwnMessages();
  }

  /** Takes the messages that the member has sent to itself. */
  private takeOwnMessages(): void {
    for (let next = this.own.shift(); next !== undefined; next = this.own.shift()) {
      this.apply(this.replica.step(next));
    }
  }

  private apply({ atOnce, records, afterSync }: LogStep): void {
    for (const effect of atOnce) this.takeEffect(effect);
    this.write(records);
    for (const effect of afterSync) this.waiting.push({ after: this.written, effect });
    this.release();
  }

  private write(records: readonly LogRecord[]): void {
    if (records.length === 0) return;
    for (const record of records) this.disk.write(() => this.around.protocol.encodeRecord(record));
    this.segment?.push(...records);
    this.written += records.length;
    this.around.wrote(this.id);
  }

  private release(): void {
    const { waiting, durable } = this;
    let released = 0;
    while (released < waiting.length && (waiting[released]?.after ?? 0) <= durable) released += 1;
    for (const { effect } of waiting.splice(0, released)) this.takeEffect(effect);
  }

  private takeEffect(effect: LogEffect): void {
    const { id, around } = this;
    switch (effect.type) {
      case 'action':
        this.act(effect);
        return;
      case 'send':
        if (effect.to === id) this.own.push({ type: 'message', from: id, message: effect.message });
        else around.send(id, effect.to, effect.message);
        return;
      case 'execute':
        this.program = around.journal.execute(id, this.program, effect.slot, effect.batch, effect.index);
        return;
      case 'restore':
        if (this.snapshot !== undefined) this.program = around.journal.restore(id, this.snapshot, effect);
        return;
      case 'send-snapshot':
        if (this.snapshot !== undefined) around.send(id, effect.to, { type: 'state', ...this.snapshot });
        return;
      case 'answer':
        around.journal.answer(id, effect.id, effect.outcome);
        return;
      // Ticks remind it, too, and nobody ends a log here.
      case 'remind':
      case 'end':
      case 'leader':
    }
  }

  private act({ action, params }: LogAction): void {
    const step = { action, params } as LogAction;
    this.around.journal.act(this.id, this.seq, step);
    this.seq += 1;
    follow(this.voter, step);
    if (step.action === 'Execute' || step.action === 'Install') this.traced = step.params.s;
  }

  /** Receives the state of another node. It counts once it is durable. */
  receive(snapshot: LogSnapshot): void {
    const { slot = 0 } = this.saving?.snapshot ?? this.snapshot ?? {};
    if (snapshot.slot > slot) this.save(snapshot, false);
  }

  /** The program writes down the state that it had after some slot. */
  save(snapshot: LogSnapshot, isOwn: boolean): void {
    this.saving = { snapshot, isOwn };
    this.around.wrote(this.id);
  }

  sync(): void {
    const saved = this.flush();
    this.release();
    this.takeOwnMessages();
    if (saved === undefined) return;
    const { slot, index } = saved.snapshot;
    this.step({ type: saved.isOwn ? 'snapshot' : 'install', slot, index });
    // The older segment is kept until this one is durable.
    this.segment = [];
    this.write(this.replica.checkpoint());
  }

  /** Makes everything durable that the disk was given. */
  private flush(): { readonly snapshot: LogSnapshot; readonly isOwn: boolean } | undefined {
    this.disk.sync();
    this.durable = this.written;
    if (this.segment !== undefined) {
      this.disk = new Disk();
      for (const record of this.segment) this.disk.write(() => this.around.protocol.encodeRecord(record));
      this.disk.sync();
      this.segment = undefined;
    }
    const { saving } = this;
    this.saving = undefined;
    if (saving !== undefined) this.snapshot = saving.snapshot;
    return saving;
  }

  crash(kept: number, between: 'ledger' | 'trace' | undefined): void {
    if (between !== undefined) {
      this.flush();
      const { durable } = this;
      for (const { after, effect } of this.waiting) {
        if (between === 'trace' && after <= durable && effect.type === 'action') this.act(effect);
      }
    }
    this.disk.crash(kept);
    this.stop();
  }

  protected stop(): void {
    this.up = false;
    this.waiting = [];
    this.own = [];
    this.saving = undefined;
    this.segment = undefined;
    this.around.journal.leave(this.id);
  }

  restart(): void {
    const { protocol, cluster, journal } = this.around;
    const bytes = this.disk.read();
    const { records, rest } = protocol.readRecords(bytes);
    if (rest === 'damaged') throw new Error('its ledger is damaged.');
    const whole = new Disk();
    for (const record of records) whole.write(() => protocol.encodeRecord(record));
    this.disk.replace(whole.read(), protocol.replaceSteps);
    this.up = true;
    this.known?.restart();
    for (const action of swallowed(this.voter, records, this.id, cluster)) this.act(action);
    this.replica = this.open(records);
    if (this.hasLost) return;
    const wrong = forgotten(this.id, this.voter, this.replica.checkpoint(), this.snapshot?.slot ?? 0);
    if (wrong !== undefined) journal.violate('durability', wrong);
  }

  private open(records: readonly LogRecord[]): Replica {
    const { protocol, cluster, timing, limits } = this.around;
    const { id, snapshot, traced } = this;
    this.life += 1;
    this.written = 0;
    this.durable = 0;
    this.program = { slot: 0, index: 0 };
    const { replica, start } = protocol.openReplica(
      { id, cluster, life: this.life, timing, limits },
      { snapshot, records, traced, tracedBase: this.voter.base },
    );
    this.replica = replica;
    this.apply(start);
    this.takeOwnMessages();
    return replica;
  }

  /** The trace of the node lies elsewhere. */
  override empty(): void {
    super.empty();
    this.snapshot = undefined;
  }
}
