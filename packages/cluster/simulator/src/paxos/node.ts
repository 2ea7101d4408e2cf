import {
  type Action,
  type Cluster,
  type Effect,
  type EffectQueue,
  type Input,
  type LedgerRecord,
  type Message,
  type NodeId,
  type NodeState,
  noTracedBallots,
  type ReadyEffect,
  type Role,
  requiresVoter,
  type TracedBallots,
  updateTracedBallots,
} from '@synod/roles';
import { type ParsedLedger, replaceSteps } from '@synod/roles/internal';
import { SimulatedNode } from '../simulation/node.js';
import type { Protocol } from '../simulation/protocols.js';
import { type EventOrigin, type PaxosChecker } from './checker.js';
import { checkAcceptorState, checkDurability, checkSend } from './refinement.js';
import type { Clock } from './run.js';

type ReleasedEffect = Exclude<Effect, { readonly type: 'persist' }>;

/** The services that the simulation provides to a node. */
export interface NodeEnvironment {
  readonly checker: PaxosChecker;
  send(from: NodeId, to: NodeId, message: Message, clock: Clock): void;
  /** Called when a timer is set. */
  onTimer(node: NodeId, roleName: 'proposer' | 'learner', id: number, delay: number): void;
  /** Called when a record needs a sync. */
  onWrite(node: NodeId, record: LedgerRecord): void;
  /** Called when an effect runs. */
  onEffect(node: NodeId, effect: ReleasedEffect): void;
}

function recordsOf({ entries }: ParsedLedger): readonly LedgerRecord[] {
  return entries.map(({ record }) => record);
}

/** A simulated process: a node's roles with their disk, timers and trace. */
export class PaxosNode extends SimulatedNode {
  /** The in-memory state. While the node is down, this is its last state before the crash. */
  state: NodeState;
  private readonly role: Role<NodeState>;
  private readonly protocol: Protocol;
  private readonly env: NodeEnvironment;
  private queue: EffectQueue<undefined>;
  /** The number of records written since the queue was created. The first `durable` of them are synced. */
  private written = 0;
  private durable = 0;
  private timers: Partial<Record<'proposer' | 'learner', number>> = {};
  private clock: Clock = {};
  /** The vector clock of the last trace event or WAL record. After a restart, `clock` resumes from this value. */
  private savedClock: Clock = {};
  private seq = 0;
  /** The ballots of the actions traced so far. A restart uses them to find durable actions that the trace lacks. */
  private traced: TracedBallots = noTracedBallots;
  private readonly cluster: Cluster;
  constructor(id: NodeId, cluster: Cluster, protocol: Protocol, env: NodeEnvironment) {
    super(id, cluster, protocol);
    this.cluster = cluster;
    this.role = protocol.node(id, cluster);
    this.protocol = protocol;
    this.env = env;
    this.state = this.role.initial;
    this.queue = this.newQueue();
    this.initWal();
  }

  get isDirty(): boolean {
    return this.disk.dirty;
  }

  /** Wipes the node's data directory, and starts a new WAL. */
  override empty(): void {
    super.empty();
    this.traced = noTracedBallots;
    this.initWal();
  }

  /** Writes the header of a new WAL. */
  private initWal(): void {
    this.disk.write(() => this.protocol.encodeLedgerHeader(this.cluster.name, this.id));
    this.disk.sync();
  }

  /** The number of effects that are waiting for a sync. */
  get waiting(): number {
    return this.queue.size;
  }

  /** The id of a role's pending timer, if any. */
  timer(roleName: 'proposer' | 'learner'): number | undefined {
    const id = this.timers[roleName];
    const role = this.state[roleName];
    if (id === undefined || role === undefined || role.timer !== id) return undefined;
    return 'waiting' in role && !role.waiting ? undefined : id;
  }

  step(input: Input): void {
    const isVoterInput = this.protocol.requiresVoter ?? requiresVoter;
    if (!this.takesPart && isVoterInput(input)) return;
    const { state, effects } = this.role.step(this.state, input);
    this.state = state;
    if (effects.length === 0) return;
    this.queue.push(undefined, effects);
    this.release();
  }

  /** Merges the vector clock of a received message. */
  receive(clock: Clock): void {
    const local = this.clock;
    let merged: Record<NodeId, number> | undefined;
    for (const process in clock) {
      const remote = clock[process] ?? 0;
      if (remote <= (local[process] ?? 0)) continue;
      merged ??= { ...local };
      merged[process] = remote;
    }
    if (merged !== undefined) this.clock = merged;
  }

  sync(): void {
    this.disk.sync();
    this.durable = this.written;
    this.release();
  }

  /**
   * Crashes the machine. The first `keptBytes` unsynced bytes survive.
   *
   * @param crashPoint when the crash occurs: after the WAL sync but before tracing (`ledger`), or after tracing but
   * before sending (`trace`)
   */
  crash(keptBytes: number, crashPoint: 'ledger' | 'trace' | undefined): void {
    if (crashPoint !== undefined) {
      this.disk.sync();
      if (crashPoint === 'trace') this.traceEffects(this.queue.release(this.written));
    }
    this.disk.crash(keptBytes);
    this.stop();
  }

  protected stop(): void {
    this.up = false;
    this.queue = this.newQueue();
    this.written = 0;
    this.durable = 0;
    this.timers = {};
    this.clock = this.savedClock;
  }

  restart(): void {
    const { checker } = this.env;
    const records = this.recover();
    this.state = records.reduce((state, record) => this.role.restore(state, record), this.role.initial);
    this.up = true;
    for (const action of this.protocol.missingActions(this.id, records, this.traced))
      this.traceAction(action);
    this.handshake?.restart();
    if (this.hasLostWal) return;
    const violation = checkDurability(this.id, this.state, checker.mapping, this.traced);
    if (violation !== undefined) checker.violate('durability', violation);
  }

  /** The complete records on the disk. */
  records(): readonly LedgerRecord[] {
    return recordsOf(this.protocol.readLedger(this.disk.read()));
  }

  /** Reads the WAL, and rewrites it without a torn tail. */
  private recover(): readonly LedgerRecord[] {
    const bytes = this.disk.read();
    const contents = this.protocol.readLedger(bytes);
    if (contents.rest === 'damaged')
      throw new Error(`its write-ahead log is corrupt: ${contents.reason ?? ''}`);
    this.disk.replace(
      contents.rest === 'torn' ? this.protocol.truncateTornTail(bytes, contents) : bytes,
      this.protocol.replaceSteps ?? replaceSteps,
    );
    return recordsOf(contents);
  }

  private newQueue(): EffectQueue<undefined> {
    return this.protocol.effectQueue<undefined>((_, record) => {
      this.disk.write(() => this.protocol.encodeEntry({ record }));
      this.savedClock = this.clock;
      this.written += 1;
      this.env.onWrite(this.id, record);
    });
  }

  private release(): void {
    const released = this.queue.release(this.durable);
    if (released.length === 0) return;
    this.traceEffects(released);
    for (const { effect } of released) {
      this.env.onEffect(this.id, effect);
      if (effect.type === 'send') this.send(effect.to, effect.message);
      if (effect.type === 'timer') {
        this.timers[effect.timer.of] = effect.timer.id;
        this.env.onTimer(this.id, effect.timer.of, effect.timer.id, effect.delay);
      }
    }
    if (this.queue.size > 0 || this.hasLostWal) return;
    const { checker } = this.env;
    const violation = checkAcceptorState(this.id, this.state, checker.mapping);
    if (violation !== undefined) checker.violate('refinement', violation);
  }

  private send(to: NodeId, message: Message): void {
    const { checker } = this.env;
    const violation = checkSend(this.id, message, checker.mapping);
    if (violation !== undefined) checker.violate('refinement', violation);
    this.env.send(this.id, to, message, this.clock);
  }

  private traceEffects(released: readonly ReadyEffect<undefined>[]): void {
    for (const { effect } of released) {
      if (effect.type === 'action') this.traceAction(effect);
      if (effect.type === 'learned') this.env.checker.learn(this.nextOrigin(), effect.bal, effect.val);
    }
  }

  private traceAction(action: Action): void {
    this.traced = updateTracedBallots(this.traced, action);
    this.env.checker.action(this.nextOrigin(), action);
  }

  private nextOrigin(): EventOrigin {
    const { id: process, seq } = this;
    this.seq += 1;
    this.clock = { ...this.clock, [process]: this.seq };
    this.savedClock = this.clock;
    return { process, seq, clock: this.clock };
  }
}
