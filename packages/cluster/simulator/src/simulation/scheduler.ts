import type { Cluster, NodeId } from '@synod/roles';
import type { InFlightPacket } from '../log/network.js';
import type { InFlight, MessageName, Move } from '../paxos/run.js';
import type { Disk } from './disk.js';
import { EventQueue } from './event-queue.js';
import {
  drawPartition,
  type FaultName,
  type FaultRates,
  type Faults,
  isBlocked,
  type Partition,
  syncFailureInjector,
} from './fault-rates.js';
import { oneOf, type Random } from './random.js';

/** The moves (simulator steps) common to the simulations of single-decree Paxos and of the replicated log. */
type SharedMove = Exclude<Move, { readonly move: 'propose' | 'query' | 'timeout' }>;

/** The scheduler's view of a simulated cluster. `M` is the type of its protocol-specific moves. */
interface ScheduledCluster<M> {
  apply(move: SharedMove | M): boolean;
  node(id: NodeId): {
    readonly up: boolean;
    /** Whether the node is a voter. */
    readonly takesPart: boolean;
    readonly disk: Pick<Disk, 'durable' | 'length'>;
  };
}

/** The events common to both kinds of simulation. A sync is ignored if its node's incarnation has changed. */
export type SharedEvent<F> =
  | { readonly type: 'arrival'; readonly packet: F }
  | { readonly type: 'sync'; readonly node: NodeId; readonly incarnation: number }
  /**
   * `replace`: the node's disk is replaced with an empty one. `handshake`: the node runs the identity handshake with
   * its peers.
   */
  | { readonly type: 'crash' | 'restart' | 'replace' | 'handshake'; readonly node: NodeId }
  | { readonly type: 'partition'; readonly until: number }
  | { readonly type: 'heal' }
  /** Fault injection stops. */
  | { readonly type: 'end of faults' };

export interface SchedulerOptions<R> {
  readonly seed: number;
  readonly cluster: Cluster;
  /** All nodes, without duplicates. */
  readonly nodes: readonly NodeId[];
  readonly random: Random;
  readonly faults: Faults;
  readonly rates: R;
  /** The node, if any, that is not restarted after a crash. Only this node can lose its disk. */
  readonly permanentlyDown: NodeId | undefined;
  /** Called for each injected fault. */
  readonly onFault: ((fault: FaultName) => void) | undefined;
}

/**
 * The discrete-event scheduler: it decides when messages arrive, when syncs complete and which faults occur. A subclass
 * adds the protocol-specific parts: `F` is its type of in-flight message, `M` its moves and `E` its events.
 */
export abstract class Scheduler<
  F extends InFlight | InFlightPacket,
  M,
  E,
  R extends FaultRates = FaultRates,
> {
  protected readonly cluster: Cluster;
  protected readonly nodes: readonly NodeId[];
  protected readonly random: Random;
  protected readonly rates: R;
  protected readonly permanentlyDown: NodeId | undefined;
  protected readonly onFault: (fault: FaultName) => void;
  protected readonly queue: EventQueue<SharedEvent<F> | E> = new EventQueue();
  /** The simulated time, in milliseconds since the start. */
  protected now = 0;
  protected faultsEnded = false;
  /** The number of moves applied so far. */
  protected moves = 0;
  /** Each node's incarnation, which increases on every crash and invalidates its pending timers and syncs. */
  protected readonly incarnations: Map<NodeId, number>;
  /** The nodes with a pending sync. */
  protected readonly syncing: Set<NodeId> = new Set();
  private readonly faults: Faults;
  private readonly shouldFailSync: () => boolean;
  private partition: Partition | undefined;
  /** The latest scheduled arrival time on each link. */
  private readonly lastArrivals = new Map<string, number>();

  constructor({
    seed,
    cluster,
    nodes,
    random,
    faults,
    rates,
    permanentlyDown,
    onFault,
  }: SchedulerOptions<R>) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.random = random;
    this.faults = faults;
    this.rates = rates;
    this.permanentlyDown = permanentlyDown;
    this.onFault = onFault ?? (() => {});
    this.incarnations = new Map(nodes.map((node) => [node, 0]));
    this.shouldFailSync = syncFailureInjector(seed, faults);
  }

  protected abstract readonly world: ScheduledCluster<M>;
  /** The selector that identifies the message in a move. */
  protected abstract nameOf(packet: F): MessageName;
  /** Draws how long a crashed node stays down, in milliseconds. */
  protected abstract drawDownTime(): number;
  /** Called when the faults stop. Restarts crashed nodes, and lets clients retry. */
  protected abstract recover(): void;

  /** Draws the random number (`chance`) that is delivered with a message of this type, if the receiver needs one. */
  protected drawRandomInput(_type: string): { readonly chance?: number } {
    return {};
  }

  protected applyMove(move: SharedMove | M): boolean {
    if (!this.world.apply(move)) return false;
    this.moves += 1;
    return true;
  }

  /** Draws a random time within the fault-injection period. */
  protected drawTime(random: Random = this.random): number {
    return Math.floor((random.below(65536) * this.rates.faultsEndMs) / 65536);
  }

  protected drawInterval(): readonly [from: number, until: number] {
    const [a, b] = [this.drawTime(), this.drawTime()];
    return [Math.min(a, b), Math.max(a, b)];
  }

  protected scheduleFaults(): void {
    const { queue, rates, random, nodes } = this;
    repeat(rates.crashes, () => queue.add(this.drawTime(), { type: 'crash', node: oneOf(random, nodes) }));
    repeat(rates.partitions, () => {
      const [from, until] = this.drawInterval();
      queue.add(from, { type: 'partition', until });
    });
  }

  protected handle(event: SharedEvent<F>): void {
    switch (event.type) {
      case 'arrival':
        return this.deliver(event.packet);
      case 'sync':
        return this.sync(event.node, event.incarnation);
      case 'crash':
        if (!this.faultsEnded) this.crash(event.node, 'disk');
        return;
      case 'restart':
        this.restart(event.node);
        return;
      case 'replace':
        if (!this.faultsEnded) this.replaceDisk(event.node);
        return;
      case 'handshake':
        return this.runHandshake(event.node);
      case 'partition':
        if (this.faultsEnded) return;
        this.partition = drawPartition(this.random, this.faults, this.nodes);
        this.queue.add(event.until, { type: 'heal' });
        return;
      case 'heal':
        this.partition = undefined;
        return;
      case 'end of faults':
        this.faultsEnded = true;
        this.partition = undefined;
        this.recover();
    }
  }

  /** Schedules the arrival of a message. */
  onSend(packet: F): void {
    const link = `${packet.from} ${packet.to}`;
    const lastArrival = this.lastArrivals.get(link) ?? 0;
    const time = this.drawArrival(packet, lastArrival);
    this.lastArrivals.set(link, Math.max(time, lastArrival));
    this.queue.add(time, { type: 'arrival', packet });
  }

  /** @param lastArrival the latest scheduled arrival on this link */
  private drawArrival({ from, to, message }: F, lastArrival: number): number {
    const { random, now } = this;
    if (from === to) return Math.max(now, lastArrival);
    if (this.faultsEnded) return now + 1 + random.below(8);
    const { isChaotic, delayRate, reorders, slowdownByType, slowdownByNode } = this.rates;
    const slowdown = Math.max(slowdownByType[message.type] ?? 0, slowdownByNode[this.nodes.indexOf(to)] ?? 0);
    const latency = this.rates.latencyMs << slowdown;
    let time = now + (isChaotic ? random.exponential(latency) : 1 + random.below(2 * latency));
    if (random.bernoulli(delayRate)) {
      this.onFault('delay');
      time += random.exponential(32 * latency);
    }
    if (!reorders) return Math.max(time, lastArrival);
    if (time < lastArrival) this.onFault('reordering');
    return time;
  }

  /** Schedules a sync for a node, unless one is pending. */
  onWrite(node: NodeId): void {
    const { syncing, faultsEnded } = this;
    if (syncing.has(node)) return;
    syncing.add(node);
    const time = faultsEnded ? this.drawSteadySyncTime() : this.drawFaultySyncTime(node);
    this.queue.add(this.now + time, { type: 'sync', node, incarnation: this.incarnations.get(node) ?? 0 });
  }

  /** The duration of a sync after faults have stopped, in milliseconds. */
  protected drawSteadySyncTime(): number {
    return this.random.below(2);
  }

  private drawFaultySyncTime(node: NodeId): number {
    const { rates, random } = this;
    const meanMs = rates.syncMs[this.nodes.indexOf(node)] ?? 1;
    const hangs = rates.hangs !== undefined && random.bernoulli(rates.hangs.rate);
    if (meanMs > 4 || hangs) this.onFault('slow-disk');
    const time = rates.isChaotic ? random.exponential(rates.latencyMs) : random.below(2 * meanMs);
    return time + (hangs ? rates.hangs.unitMs * random.below(200) : 0);
  }

  private deliver(packet: F): void {
    const { random, rates, faultsEnded } = this;
    const { from, to, message } = packet;
    const isPartitioned = !faultsEnded && isBlocked(this.partition, from, to);
    if (isPartitioned) this.onFault(this.partition?.oneWay === true ? 'one-way' : 'partition');
    const isLost = !faultsEnded && from !== to && random.bernoulli(rates.loss[message.type] ?? 0);
    if (isLost) this.onFault('loss');
    const name = this.nameOf(packet);
    if (isPartitioned || isLost || !this.world.node(to).up) {
      this.applyMove({ move: 'lose', ...name });
      return;
    }
    if (!faultsEnded && from !== to && random.bernoulli(rates.duplicationRate)) {
      this.onFault('duplication');
      this.applyMove({ move: 'duplicate', ...name });
    }
    this.applyMove({ move: 'deliver', ...name, ...this.drawRandomInput(message.type) });
  }

  private sync(node: NodeId, incarnation: number): void {
    if (this.incarnations.get(node) !== incarnation) return;
    this.syncing.delete(node);
    const { random, rates, faultsEnded } = this;
    if (!faultsEnded && this.shouldFailSync()) this.failSync(node);
    else if (faultsEnded || !random.bernoulli(rates.crashAtSync)) this.applyMove({ move: 'sync', node });
    else this.crash(node, oneOf(random, ['ledger', 'trace', 'disk'] as const));
  }

  /** Fails a sync, which stops the node. The machine may crash soon after the node restarts. */
  private failSync(node: NodeId): void {
    const { random, rates } = this;
    if (!this.applyMove({ move: 'crash', node, sync: 'failed' })) return;
    this.onFault('failed-sync');
    const restartTime = this.markDown(node);
    if (restartTime === undefined || !this.faults.has('crash')) return;
    this.queue.add(restartTime + random.exponential(rates.latencyMs << random.below(6)), {
      type: 'crash',
      node,
    });
  }

  /**
   * @param point when the node crashes: just after a sync and before tracing (`ledger`), just after tracing (`trace`),
   * or while writes may be unsynced (`disk`)
   */
  private crash(node: NodeId, point: 'ledger' | 'trace' | 'disk'): void {
    const { durable, length } = this.world.node(node).disk;
    const unsynced = length - durable;
    const isTorn = point === 'disk' && this.faults.has('torn');
    const keptBytes = isTorn ? this.random.below(Math.min(unsynced, 65535) + 1) : 0;
    const details = point === 'disk' ? (keptBytes > 0 ? { kept: keptBytes } : {}) : { between: point };
    if (!this.applyMove({ move: 'crash', node, ...details })) return;
    this.onFault('crash');
    if (keptBytes > 0 && keptBytes < unsynced) this.onFault('torn');
    this.markDown(node);
  }

  /** @returns the restart time, or undefined if the node stays down */
  private markDown(node: NodeId): number | undefined {
    this.incarnations.set(node, (this.incarnations.get(node) ?? 0) + 1);
    this.syncing.delete(node);
    if (node === this.permanentlyDown) return undefined;
    const time = this.now + this.drawDownTime();
    this.queue.add(time, { type: 'restart', node });
    return time;
  }

  protected restart(node: NodeId): boolean {
    return this.applyMove({ move: 'restart', node });
  }

  /** Replaces a node's disk. The node loses its promises and votes, and restarts with an empty WAL. */
  protected replaceDisk(node: NodeId): void {
    if (this.world.node(node).up) {
      this.applyMove({ move: 'crash', node });
      this.markDown(node);
    }
    this.applyMove({ move: 'empty', node });
    this.onFault('lost-ledger');
    this.restart(node);
    this.queue.add(this.now + this.random.exponential(this.rates.latencyMs), { type: 'handshake', node });
  }

  /** Runs the identity handshake with all reachable peers, and retries until the node is a voter. */
  private runHandshake(node: NodeId): void {
    const { cluster, random, rates } = this;
    for (const peer of new Set([...cluster.acceptors, ...cluster.proposers])) {
      if (!isBlocked(this.partition, node, peer)) this.applyMove({ move: 'greet', from: node, to: peer });
      if (!isBlocked(this.partition, peer, node)) this.applyMove({ move: 'greet', from: peer, to: node });
    }
    const { up, takesPart: isVoter } = this.world.node(node);
    if (!up || isVoter) return;
    this.queue.add(this.now + 1 + random.exponential(8 * rates.latencyMs), { type: 'handshake', node });
  }
}

export function repeat(times: number, action: () => void): void {
  for (let remaining = times; remaining > 0; remaining -= 1) action();
}
