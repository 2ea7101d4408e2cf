import {
  type Action,
  asksToTakePart,
  type Cluster,
  type Effect,
  type EffectQueue,
  type Input,
  type LedgerReading,
  type LedgerRecord,
  type Message,
  type NodeId,
  type NodeState,
  nothingTraced,
  type Released,
  type Role,
  replaceSteps,
  type Traced,
  traced,
} from '@synod/roles';
import type { Protocol } from '../simulation/deployed-protocols.js';
import { SimulatedNode } from '../simulation/simulated-node.js';
import { forgotten, type Journal, type Place, strayed, unsaid } from './paxos-journal.js';
import type { Clock } from './paxos-run.js';

type Taken = Exclude<Effect, { readonly type: 'persist' }>;

/** The services that a host needs from the world around it. */
export interface NodeEnvironment {
  readonly journal: Journal;
  send(from: NodeId, to: NodeId, message: Message, clock: Clock): void;
  /** Called when a timer is set; or, without a delay, when a write to the disk waits for a sync. */
  timer(node: NodeId, of: 'proposer' | 'learner', id: number, delay: number): void;
  wrote(node: NodeId, record: LedgerRecord): void;
  took(node: NodeId, effect: Taken): void;
}

function recordsOf({ entries }: LedgerReading): readonly LedgerRecord[] {
  return entries.map(({ record }) => record);
}

/** A process: the roles of a node with a disk, timers and a trace. */
export class PaxosNode extends SimulatedNode {
  /** The state in memory. If the node is down, it is the last one before that. */
  state: NodeState;
  private readonly role: Role<NodeState>;
  private readonly protocol: Protocol;
  private readonly around: NodeEnvironment;
  private queue: EffectQueue<undefined>;
  /** The number of records given to the disk since the queue was made. `durable` of them are durable. */
  private written = 0;
  private durable = 0;
  private timers: Partial<Record<'proposer' | 'learner', number>> = {};
  private clock: Clock = {};
  /** The clock in the last line of the trace. After a restart, nothing else is known. */
  private tracedClock: Clock = {};
  private seq = 0;
  private traced: Traced = nothingTraced;
  private readonly cluster: Cluster;
  constructor(id: NodeId, cluster: Cluster, protocol: Protocol, around: NodeEnvironment) {
    super(id, cluster, protocol);
    this.cluster = cluster;
    this.role = protocol.node(id, cluster);
    this.protocol = protocol;
    this.around = around;
    this.state = this.role.initial;
    this.queue = this.newQueue();
    this.begin();
  }

  get isDirty(): boolean {
    return this.disk.dirty;
  }

  override empty(): void {
    super.empty();
    this.traced = nothingTraced;
    this.begin();
  }

  /** Begins a new ledger. */
  private begin(): void {
    this.disk.write(() => this.protocol.encodeHead(this.cluster.name, this.id));
    this.disk.sync();
  }

  /** The number of effects that wait for the disk. */
  get waiting(): number {
    return this.queue.size;
  }

  /** The timer that a role waits for, if any. */
  timer(of: 'proposer' | 'learner'): number | undefined {
    const id = this.timers[of];
    const role = this.state[of];
    if (id === undefined || role === undefined || role.timer !== id) return undefined;
    return 'waiting' in role && !role.waiting ? undefined : id;
  }

  step(input: Input): void {
    const { asksToTakePart: asks = asksToTakePart } = this.protocol;
    if (!this.takesPart && asks(input)) return;
    const { state, effects } = this.role.step(this.state, input);
    this.state = state;
    if (effects.length === 0) return;
    this.queue.push(undefined, effects);
    this.release();
  }

  /** Merges the clock of a message's sender. */
  receive(clock: Clock): void {
    const own = this.clock;
    let merged: Record<NodeId, number> | undefined;
    for (const process in clock) {
      const theirs = clock[process] ?? 0;
      if (theirs <= (own[process] ?? 0)) continue;
      merged ??= { ...own };
      merged[process] = theirs;
    }
    if (merged !== undefined) this.clock = merged;
  }

  sync(): void {
    this.disk.sync();
    this.durable = this.written;
    this.release();
  }

  crash(kept: number, between: 'ledger' | 'trace' | undefined): void {
    if (between !== undefined) {
      this.disk.sync();
      if (between === 'trace') this.toTrace(this.queue.release(this.written));
    }
    this.disk.crash(kept);
    this.stop();
  }

  protected stop(): void {
    this.up = false;
    this.queue = this.newQueue();
    this.written = 0;
    this.durable = 0;
    this.timers = {};
    this.clock = this.tracedClock;
  }

  restart(): void {
    const { journal } = this.around;
    const records = this.recover();
    this.state = records.reduce((state, record) => this.role.restore(state, record), this.role.initial);
    this.up = true;
    for (const action of this.protocol.missingActions(this.id, records, this.traced)) this.act(action);
    this.known?.restart();
    if (this.hasLost) return;
    const wrong = forgotten(this.id, this.state, journal.mapped, this.traced);
    if (wrong !== undefined) journal.violate('durability', wrong);
  }

  /** The whole records on the disk. */
  records(): readonly LedgerRecord[] {
    return recordsOf(this.protocol.readLedger(this.disk.read()));
  }

  /** Reads the ledger, and writes it anew without a torn end. */
  private recover(): readonly LedgerRecord[] {
    const bytes = this.disk.read();
    const reading = this.protocol.readLedger(bytes);
    if (reading.rest === 'damaged') throw new Error(`its ledger is damaged: ${reading.reason ?? ''}`);
    this.disk.replace(
      reading.rest === 'torn' ? this.protocol.mendLedger(bytes, reading) : bytes,
      this.protocol.replaceSteps ?? replaceSteps,
    );
    return recordsOf(reading);
  }

  private newQueue(): EffectQueue<undefined> {
    return this.protocol.effectQueue<undefined>((_, record) => {
      this.disk.write(() => this.protocol.encodeEntry({ record }));
      this.written += 1;
      this.around.wrote(this.id, record);
    });
  }

  private release(): void {
    const released = this.queue.release(this.durable);
    if (released.length === 0) return;
    this.toTrace(released);
    for (const { effect } of released) {
      this.around.took(this.id, effect);
      if (effect.type === 'send') this.send(effect.to, effect.message);
      if (effect.type === 'timer') {
        this.timers[effect.timer.of] = effect.timer.id;
        this.around.timer(this.id, effect.timer.of, effect.timer.id, effect.delay);
      }
    }
    if (this.queue.size > 0 || this.hasLost) return;
    const { journal } = this.around;
    const wrong = strayed(this.id, this.state, journal.mapped);
    if (wrong !== undefined) journal.violate('refinement', wrong);
  }

  private send(to: NodeId, message: Message): void {
    const { journal } = this.around;
    const wrong = unsaid(this.id, message, journal.mapped);
    if (wrong !== undefined) journal.violate('refinement', wrong);
    this.around.send(this.id, to, message, this.clock);
  }

  private toTrace(released: readonly Released<undefined>[]): void {
    for (const { effect } of released) {
      if (effect.type === 'action') this.act(effect);
      if (effect.type === 'learned') this.around.journal.learn(this.place(), effect.bal, effect.val);
    }
  }

  private act(action: Action): void {
    this.traced = traced(this.traced, action);
    this.around.journal.action(this.place(), action);
  }

  private place(): Place {
    const { id: process, seq } = this;
    this.seq += 1;
    this.clock = { ...this.clock, [process]: this.seq };
    this.tracedClock = this.clock;
    return { process, seq, clock: this.clock };
  }
}
