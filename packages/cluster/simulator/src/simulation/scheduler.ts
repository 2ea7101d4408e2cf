import type { Cluster, NodeId } from '@synod/roles';
import type { LogFlight } from '../log/log-run.js';
import type { InFlight, MessageName, Move } from '../paxos/paxos-run.js';
import { Agenda } from './agenda.js';
import {
  drawPartition,
  type FaultName,
  type FaultRates,
  type Faults,
  failingDisks,
  isCut,
  type Partition,
} from './fault-rates.js';
import { oneOf, type Random } from './seeded-random.js';
import type { Disk } from './simulated-disk.js';

/** The moves that the scheduler makes in clusters of all kinds. */
type SharedMove = Exclude<Move, { readonly move: 'propose' | 'query' | 'timeout' }>;

/** A cluster of any kind. `M` are the moves that only this kind has. */
interface ScheduledCluster<M> {
  apply(move: SharedMove | M): boolean;
  node(id: NodeId): {
    readonly up: boolean;
    readonly takesPart: boolean;
    readonly disk: Pick<Disk, 'durable' | 'length'>;
  };
}

/** An event that clusters of all kinds have. `life` is the number of crashes of the node when the event was planned. */
export type SharedEvent<F> =
  | { readonly type: 'arrival'; readonly flight: F }
  | { readonly type: 'sync'; readonly node: NodeId; readonly life: number }
  /** `replace`: the node's disk is replaced by an empty one. `greet`: it greets the others, and they greet it. */
  | { readonly type: 'crash' | 'restart' | 'replace' | 'greet'; readonly node: NodeId }
  | { readonly type: 'partition'; readonly until: number }
  | { readonly type: 'heal' }
  /** From now on nothing goes wrong. */
  | { readonly type: 'end of faults' };

export interface SchedulerOptions<R> {
  readonly seed: number;
  readonly cluster: Cluster;
  /** All nodes, each once. */
  readonly nodes: readonly NodeId[];
  readonly random: Random;
  readonly faults: Faults;
  readonly rates: R;
  /** The node that never starts again after a crash, if there is one. If a node loses its ledger, it is this one. */
  readonly mortal: NodeId | undefined;
  readonly count: ((fault: FaultName) => void) | undefined;
}

/**
 * Decides when messages arrive and disks finish, and what goes wrong. A subclass adds what only its kind of cluster
 * has: `F` are its messages on their way, `M` its moves, and `E` its events.
 */
export abstract class Scheduler<F extends InFlight | LogFlight, M, E, R extends FaultRates = FaultRates> {
  protected readonly cluster: Cluster;
  protected readonly nodes: readonly NodeId[];
  protected readonly random: Random;
  protected readonly rates: R;
  protected readonly mortal: NodeId | undefined;
  protected readonly count: (fault: FaultName) => void;
  protected readonly agenda: Agenda<SharedEvent<F> | E> = new Agenda();
  /** The simulated time, in milliseconds since the start. */
  protected now = 0;
  /** Whether nothing goes wrong any more. */
  protected faultsEnded = false;
  /** The number of moves made. */
  protected moves = 0;
  /** The number of crashes of each node. */
  protected readonly lives: Map<NodeId, number>;
  /** The nodes that wait for their disk. */
  protected readonly syncing: Set<NodeId> = new Set();
  private readonly faults: Faults;
  private readonly failsSync: () => boolean;
  private partition: Partition | undefined;
  /** The time at which the last message between two nodes arrives. */
  private readonly arrivals = new Map<string, number>();

  constructor({ seed, cluster, nodes, random, faults, rates, mortal, count }: SchedulerOptions<R>) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.random = random;
    this.faults = faults;
    this.rates = rates;
    this.mortal = mortal;
    this.count = count ?? (() => {});
    this.lives = new Map(nodes.map((node) => [node, 0]));
    this.failsSync = failingDisks(seed, faults);
  }

  protected abstract readonly world: ScheduledCluster<M>;
  /** The name by which a move can mean a message. */
  protected abstract nameOf(flight: F): MessageName;
  /** Draws how long a node is down. */
  protected abstract drawDownTime(): number;
  /** Starts what is down, and lets clients ask for what they still want. */
  protected abstract recover(): void;

  /** The random number that the receiver of a message draws, if it draws one. */
  protected chanceFor(_type: string): { readonly chance?: number } {
    return {};
  }

  protected make(move: SharedMove | M): boolean {
    if (!this.world.apply(move)) return false;
    this.moves += 1;
    return true;
  }

  /** A time before the end of faults. */
  protected drawTime(random: Random = this.random): number {
    return Math.floor((random.below(65536) * this.rates.end) / 65536);
  }

  protected drawSpan(): readonly [from: number, until: number] {
    const [one, other] = [this.drawTime(), this.drawTime()];
    return [Math.min(one, other), Math.max(one, other)];
  }

  protected planFaults(): void {
    const { agenda, rates, random, nodes } = this;
    repeat(rates.crashes, () => agenda.add(this.drawTime(), { type: 'crash', node: oneOf(random, nodes) }));
    repeat(rates.partitions, () => {
      const [from, until] = this.drawSpan();
      agenda.add(from, { type: 'partition', until });
    });
  }

  protected handle(event: SharedEvent<F>): void {
    switch (event.type) {
      case 'arrival':
        return this.deliver(event.flight);
      case 'sync':
        return this.sync(event.node, event.life);
      case 'crash':
        if (!this.faultsEnded) this.crash(event.node, 'disk');
        return;
      case 'restart':
        this.restart(event.node);
        return;
      case 'replace':
        if (!this.faultsEnded) this.replaceDisk(event.node);
        return;
      case 'greet':
        return this.greet(event.node);
      case 'partition':
        if (this.faultsEnded) return;
        this.partition = drawPartition(this.random, this.faults, this.nodes);
        this.agenda.add(event.until, { type: 'heal' });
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

  /** Plans the arrival of a message. */
  sent(flight: F): void {
    const link = `${flight.from} ${flight.to}`;
    const before = this.arrivals.get(link) ?? 0;
    const time = this.drawArrival(flight, before);
    this.arrivals.set(link, Math.max(time, before));
    this.agenda.add(time, { type: 'arrival', flight });
  }

  /** @param before the arrival of the last message between the two nodes */
  private drawArrival({ from, to, message }: F, before: number): number {
    const { random, now } = this;
    if (from === to) return Math.max(now, before);
    if (this.faultsEnded) return now + 1 + random.below(8);
    const { isChaotic, delayed, reorders, slowTypes, slowNodes } = this.rates;
    const slowness = Math.max(slowTypes[message.type] ?? 0, slowNodes[this.nodes.indexOf(to)] ?? 0);
    const latency = this.rates.latency << slowness;
    let time = now + (isChaotic ? random.wait(latency) : 1 + random.below(2 * latency));
    if (random.happens(delayed)) {
      this.count('delay');
      time += random.wait(32 * latency);
    }
    if (!reorders) return Math.max(time, before);
    if (time < before) this.count('reordering');
    return time;
  }

  /** Plans when the disk of a node has written what it was given. */
  wrote(node: NodeId): void {
    const { syncing, faultsEnded } = this;
    if (syncing.has(node)) return;
    syncing.add(node);
    const time = faultsEnded ? this.drawSteadySyncTime() : this.drawFaultySyncTime(node);
    this.agenda.add(this.now + time, { type: 'sync', node, life: this.lives.get(node) ?? 0 });
  }

  /** The duration of a sync after faults have stopped, in milliseconds. */
  protected drawSteadySyncTime(): number {
    return this.random.below(2);
  }

  private drawFaultySyncTime(node: NodeId): number {
    const { rates, random } = this;
    const usual = rates.disk[this.nodes.indexOf(node)] ?? 1;
    const hangs = rates.hangs !== undefined && random.happens(rates.hangs.parts);
    if (usual > 4 || hangs) this.count('slow-disk');
    const time = rates.isChaotic ? random.wait(rates.latency) : random.below(2 * usual);
    return time + (hangs ? rates.hangs.unit * random.below(200) : 0);
  }

  private deliver(flight: F): void {
    const { random, rates, faultsEnded } = this;
    const { from, to, message } = flight;
    const isApart = !faultsEnded && isCut(this.partition, from, to);
    if (isApart) this.count(this.partition?.oneWay === true ? 'one-way' : 'partition');
    const isLost = !faultsEnded && from !== to && random.happens(rates.loss[message.type] ?? 0);
    if (isLost) this.count('loss');
    const name = this.nameOf(flight);
    if (isApart || isLost || !this.world.node(to).up) {
      this.make({ move: 'lose', ...name });
      return;
    }
    if (!faultsEnded && from !== to && random.happens(rates.duplicated)) {
      this.count('duplication');
      this.make({ move: 'duplicate', ...name });
    }
    this.make({ move: 'deliver', ...name, ...this.chanceFor(message.type) });
  }

  private sync(node: NodeId, life: number): void {
    if (this.lives.get(node) !== life) return;
    this.syncing.delete(node);
    const { random, rates, faultsEnded } = this;
    if (!faultsEnded && this.failsSync()) this.failSync(node);
    else if (faultsEnded || !random.happens(rates.crashAtSync)) this.make({ move: 'sync', node });
    else this.crash(node, oneOf(random, ['ledger', 'trace', 'disk'] as const));
  }

  /** Fails a sync, and stops the node. Soon after it has started again, the machine may crash. */
  private failSync(node: NodeId): void {
    const { random, rates } = this;
    if (!this.make({ move: 'crash', node, sync: 'failed' })) return;
    this.count('failed-sync');
    const back = this.goDown(node);
    if (back === undefined || !this.faults.has('crash')) return;
    this.agenda.add(back + random.wait(rates.latency << random.below(6)), { type: 'crash', node });
  }

  /** @param moment right after a sync, before the trace or after it; or while the disk has something to write */
  private crash(node: NodeId, moment: 'ledger' | 'trace' | 'disk'): void {
    const { durable, length } = this.world.node(node).disk;
    const unsynced = length - durable;
    const isTorn = moment === 'disk' && this.faults.has('torn');
    const kept = isTorn ? this.random.below(Math.min(unsynced, 65535) + 1) : 0;
    const how = moment === 'disk' ? (kept > 0 ? { kept } : {}) : { between: moment };
    if (!this.make({ move: 'crash', node, ...how })) return;
    this.count('crash');
    if (kept > 0 && kept < unsynced) this.count('torn');
    this.goDown(node);
  }

  /** @returns the time at which the node starts again; undefined if it never does */
  private goDown(node: NodeId): number | undefined {
    this.lives.set(node, (this.lives.get(node) ?? 0) + 1);
    this.syncing.delete(node);
    if (node === this.mortal) return undefined;
    const time = this.now + this.drawDownTime();
    this.agenda.add(time, { type: 'restart', node });
    return time;
  }

  protected restart(node: NodeId): boolean {
    return this.make({ move: 'restart', node });
  }

  /** Replaces a node's disk: its promises and votes are gone, and it starts again with a new ledger. */
  protected replaceDisk(node: NodeId): void {
    if (this.world.node(node).up) {
      this.make({ move: 'crash', node });
      this.goDown(node);
    }
    this.make({ move: 'empty', node });
    this.count('lost-ledger');
    this.restart(node);
    this.agenda.add(this.now + this.random.wait(this.rates.latency), { type: 'greet', node });
  }

  /** Lets a node meet the others that can hear it. As long as none can, it tries again. */
  private greet(node: NodeId): void {
    const { cluster, random, rates } = this;
    for (const other of new Set([...cluster.acceptors, ...cluster.proposers])) {
      if (!isCut(this.partition, node, other)) this.make({ move: 'greet', from: node, to: other });
      if (!isCut(this.partition, other, node)) this.make({ move: 'greet', from: other, to: node });
    }
    const { up, takesPart } = this.world.node(node);
    if (!up || takesPart) return;
    this.agenda.add(this.now + 1 + random.wait(8 * rates.latency), { type: 'greet', node });
  }
}

export function repeat(times: number, add: () => void): void {
  for (let left = times; left > 0; left -= 1) add();
}
