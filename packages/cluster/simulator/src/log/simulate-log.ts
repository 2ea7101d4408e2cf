import type { LogMessage, ReplicaLimits, ReplicaTiming } from '@synod/replica';
import { type Cluster, type NodeId, type QuorumSystem, quorumSystem } from '@synod/roles';
import type { LogProtocol } from '../simulation/deployed-protocols.js';
import { drawFaultRates, type FaultName, type FaultRates, type Faults } from '../simulation/fault-rates.js';
import { repeat, Scheduler, type SharedEvent } from '../simulation/scheduler.js';
import { drawChance, oneOf, type Random, randomFrom } from '../simulation/seeded-random.js';
import { refuseUnknown } from '../simulator-errors.js';
import {
  type ElectionCheck,
  type ElectionConditions,
  failoverCheck,
  recoveryCheck,
} from './election-check.js';
import type { ClientRequest } from './log-journal.js';
import type { LogFlight, LogMessageName, LogMove, LogRun } from './log-run.js';
import { type LogWorld, openLogWorld } from './log-world.js';

export interface SimulateLogOptions {
  readonly cluster: Cluster;
  readonly faults: Faults;
  /** The largest number of moves in a run. Default: 50,000, which no run should need. */
  readonly moves?: number | undefined;
  readonly protocol?: LogProtocol | undefined;
  /** Called with each fault that happens. */
  readonly count?: ((fault: FaultName) => void) | undefined;
}

const names: Record<keyof SimulateLogOptions, true> = {
  cluster: true,
  faults: true,
  moves: true,
  protocol: true,
  count: true,
};

/**
 * Simulates one run of a cluster that keeps a log. The same seed and options give the same run on every machine.
 *
 * Clients of every node propose commands and read, while things go wrong. Then nothing does, and the run ends when
 * each node that is up has executed the whole log, with a new command of a client of its own. If crashes are among
 * the faults, the leader then crashes, and the cluster must recover once more. Both elections are bounded in
 * ballots and ticks.
 *
 * @param seed a whole number from 0 to 2^53 - 1
 */
export function simulateLog(seed: number, options: SimulateLogOptions): LogRun {
  refuseUnknown(options, names, 'simulateLog');
  return new LogScheduler(seed, options).run(seed, options.moves ?? 50_000);
}

/** The events that only clusters with a log have. */
type LogSchedulerEvent =
  | { readonly type: 'tick'; readonly node: NodeId; readonly life: number }
  /** Clients of a node propose so many commands, or read. */
  | { readonly type: 'clients'; readonly node: NodeId; readonly commands: number }
  | { readonly type: 'snapshot'; readonly node: NodeId; readonly behind: number }
  /** A process stands still until some time, and then goes on with what it knew. */
  | { readonly type: 'pause'; readonly node: NodeId; readonly until: number };

/** The time between two ticks of a deployed member, in milliseconds. */
const usualTick = 50;

/** After the last fault, all nodes must have got on within so many ticks. */
const patience = 600;

/** The disk latencies at which elections must converge, in milliseconds. A run keeps one after its faults stop. */
const steadySyncTimes = [1, 10, 30, 100, 300];

class LogScheduler extends Scheduler<LogFlight, LogMove, LogSchedulerEvent, LogFaultRates> {
  protected readonly world: LogWorld;
  private readonly paused = new Map<NodeId, number>();
  /** The number of commands that clients have proposed. */
  private commands = 0;
  /** The last command of a client of each node, after the faults. */
  private readonly last = new Map<NodeId, ClientRequest | undefined>();
  private readonly steadySyncMs: number;
  private isFailoverPending: boolean;
  /** The time of the last fault, and the bounds on the election that follows it. */
  private lastFault: number;
  private election: ElectionCheck | undefined;

  constructor(seed: number, { cluster, faults, protocol, count }: SimulateLogOptions) {
    const random = randomFrom(seed);
    const nodes = cluster.acceptors;
    const rates = drawLogFaultRates(random, faults, nodes.length);
    const crashing = faults.has('crash') && random.happens(128) ? oneOf(random, nodes) : undefined;
    const loses = faults.has('lost-ledger') && random.happens(256);
    const loser = loses ? (crashing ?? oneOf(random, nodes)) : undefined;
    super({ seed, cluster, nodes, random, faults, rates, mortal: crashing ?? loser, count });
    this.world = openLogWorld(cluster, {
      timing: rates.timing,
      limits: rates.limits,
      protocol,
      onSent: (flight) => this.sent(flight),
      onWrote: (node) => this.wrote(node),
    });
    this.steadySyncMs = faults.has('slow-disk') ? oneOf(random, steadySyncTimes) : 1;
    this.isFailoverPending = faults.has('crash');
    this.lastFault = rates.end;
    if (loser !== undefined) this.agenda.add(this.drawTime(), { type: 'replace', node: loser });
    this.plan();
  }

  run(seed: number, mostMoves: number): LogRun {
    const { world, agenda, cluster } = this;
    const quorums = quorumSystem(cluster.quorums, cluster.acceptors);
    for (let due = agenda.take(); due !== undefined; due = agenda.take()) {
      this.now = due.time;
      const later = this.standsStill(due.what);
      if (later === undefined) this.handle(due.what);
      else agenda.add(later, due.what);
      if (!this.faultsEnded) continue;
      const [late] = this.lateNodes(quorums);
      if (late === undefined) {
        if (this.crashLeader(quorums)) continue;
        break;
      }
      const ticks = (this.now - this.lastFault) / usualTick;
      const isStuck = ticks >= patience || this.moves >= mostMoves;
      const problem = this.election?.(ticks) ?? (isStuck ? this.stuckText(late) : undefined);
      if (problem === undefined) continue;
      world.journal.violate('progress', problem);
      break;
    }
    return world.run(seed);
  }

  /**
   * Crashes the leader of the recovered cluster, once. This election starts from a known state, so its bounds are tight.
   *
   * @returns whether the run continues
   */
  private crashLeader(quorums: QuorumSystem): boolean {
    const { world, lives } = this;
    const live = this.liveNodes();
    const leader = live.find((id) => world.node(id).replica.status.isCurrent);
    if (!this.isFailoverPending || leader === undefined || !quorums.isQuorum(new Set(live))) return false;
    this.isFailoverPending = false;
    this.make({ move: 'crash', node: leader });
    this.count('crash');
    lives.set(leader, (lives.get(leader) ?? 0) + 1);
    this.syncing.delete(leader);
    // Messages that earlier faults delayed would otherwise disturb this election.
    for (const flight of world.network.flights) this.make({ move: 'lose', ...this.nameOf(flight) });
    if (!quorums.isQuorum(new Set(this.liveNodes()))) this.restart(leader);
    this.last.clear();
    this.lastFault = this.now;
    this.election = failoverCheck(world, this.electionConditions());
    return true;
  }

  private electionConditions(): ElectionConditions {
    return { timeout: this.rates.timing.patience, syncMs: this.steadySyncMs, tickMs: usualTick };
  }

  private liveNodes(): readonly NodeId[] {
    return this.nodes.filter((id) => this.world.node(id).up && this.world.node(id).takesPart);
  }

  /** The nodes that should still get on. Without a quorum, nobody can. */
  private lateNodes(quorums: QuorumSystem): readonly NodeId[] {
    const { world, last } = this;
    const live = this.liveNodes();
    if (!quorums.isQuorum(new Set(live))) return [];
    const { length } = world.journal.slots;
    return live.filter(
      (id) => last.get(id)?.outcome?.type !== 'executed' || world.node(id).program.slot < length,
    );
  }

  private stuckText(id: NodeId): string {
    const { program, replica } = this.world.node(id);
    const { role, leader = 'nobody', ballot } = replica.status;
    const seconds = ((this.now - this.lastFault) / 1000).toFixed(0);
    const state = `${id} (${role}, follows ${leader}, ballot ${ballot})`;
    return `${seconds} s after the last fault, ${state} has executed ${program.slot} of ${this.world.journal.slots.length} slots, and its client still waits.`;
  }

  /** Puts ticks, clients, snapshots and faults on the agenda. */
  private plan(): void {
    const { agenda, random, rates, nodes } = this;
    const node = (): NodeId => oneOf(random, nodes);
    for (const id of nodes) agenda.add(random.below(usualTick), { type: 'tick', node: id, life: 0 });
    agenda.add(rates.end, { type: 'end of faults' });
    repeat(rates.visits, () => {
      const commands = random.happens(256) ? 0 : 1 + random.below(1 << random.below(5));
      agenda.add(this.drawTime(), { type: 'clients', node: node(), commands });
    });
    repeat(rates.snapshots, () => {
      const behind = random.happens(512) ? 0 : random.below(4);
      agenda.add(this.drawTime(), { type: 'snapshot', node: node(), behind });
    });
    this.planFaults();
    repeat(rates.pauses, () => {
      const [from, until] = this.drawSpan();
      agenda.add(from, { type: 'pause', node: node(), until });
    });
  }

  /** The time until which the node of an event stands still, if it does. */
  private standsStill(event: SharedEvent<LogFlight> | LogSchedulerEvent): number | undefined {
    const node = event.type === 'arrival' ? event.flight.to : 'node' in event ? event.node : undefined;
    const until = node === undefined ? undefined : this.paused.get(node);
    return until !== undefined && until > this.now && event.type !== 'crash' ? until : undefined;
  }

  protected override handle(event: SharedEvent<LogFlight> | LogSchedulerEvent): void {
    switch (event.type) {
      case 'tick':
        return this.tick(event.node, event.life);
      case 'clients':
        return this.visit(event.node, event.commands);
      case 'snapshot':
        if (!this.faultsEnded) this.make({ move: 'snapshot', node: event.node, behind: event.behind });
        return;
      case 'pause':
        if (!this.faultsEnded) this.paused.set(event.node, event.until);
        this.count('skew');
        return;
      default:
        super.handle(event);
    }
  }

  private tick(node: NodeId, life: number): void {
    const { faultsEnded, rates, random } = this;
    if (this.lives.get(node) !== life) return;
    this.make({ move: 'tick', node, chance: drawChance(random) });
    if (faultsEnded) this.askLast(node);
    const speed = faultsEnded ? 100 : (rates.speed[this.nodes.indexOf(node)] ?? 100);
    if (speed !== 100) this.count('skew');
    const usual = faultsEnded ? usualTick : rates.tick;
    const time = rates.isChaotic && !faultsEnded ? random.wait(usual) : Math.floor((usual * 100) / speed);
    this.agenda.add(this.now + 1 + time, { type: 'tick', node, life });
  }

  /** When nothing goes wrong any more, a client of each node goes on until its command is executed. */
  private askLast(node: NodeId): void {
    const { world, last } = this;
    const request = last.get(node);
    const isOpen = request !== undefined && request.outcome === undefined;
    if (isOpen || request?.outcome?.type === 'executed' || !world.node(node).takesPart) return;
    this.visit(node, 1);
    last.set(node, world.journal.requests.at(-1));
  }

  private visit(node: NodeId, count: number): void {
    if (!this.world.node(node).up) return;
    const commands = Array.from({ length: count }, (_, at) => `c${this.commands + at + 1}`);
    this.commands += count;
    this.make(count === 0 ? { move: 'read', node } : { move: 'propose', node, commands });
  }

  protected override restart(node: NodeId): boolean {
    const isMade = super.restart(node);
    if (isMade) this.agenda.add(this.now + 1, { type: 'tick', node, life: this.lives.get(node) ?? 0 });
    return isMade;
  }

  protected recover(): void {
    const { world, syncing, agenda, now, lives } = this;
    this.paused.clear();
    this.election = recoveryCheck(world, this.electionConditions());
    for (const node of this.nodes) {
      // Ticks and syncs may be far away: they come anew, and soon.
      const life = (lives.get(node) ?? 0) + 1;
      lives.set(node, life);
      if (world.node(node).up) agenda.add(now + 1, { type: 'tick', node, life });
      else if (node !== this.mortal) this.restart(node);
      if (syncing.has(node)) agenda.add(now + 1, { type: 'sync', node, life });
    }
  }

  protected override drawSteadySyncTime(): number {
    // Little jitter: similar disks keep two candidates in step, which is the hard case.
    return Math.floor((this.steadySyncMs * (90 + this.random.below(21))) / 100);
  }

  protected nameOf(flight: LogFlight): LogMessageName {
    return this.world.network.nameOf(flight);
  }

  protected drawDownTime(): number {
    return this.random.wait(this.rates.tick << this.random.below(5));
  }
}

/** The rates of all faults in one run, and the waiting times and limits of its members. */
interface LogFaultRates extends FaultRates {
  readonly timing: ReplicaTiming;
  readonly limits: Partial<ReplicaLimits>;
  /** The usual time between two ticks, in milliseconds. */
  readonly tick: number;
  /** The numbers of times that clients come, programs write down their state, and processes stand still. */
  readonly visits: number;
  readonly snapshots: number;
  readonly pauses: number;
}

const types: readonly (LogMessage['type'] | 'state')[] = [
  '1a',
  '1b',
  '2a',
  '2b',
  'rejected',
  'heartbeat',
  'alive',
  'ask',
  'consent',
  'fetch',
  'chosen',
  'request',
  'answer',
  'state',
];

function drawLogFaultRates(random: Random, faults: Faults, nodes: number): LogFaultRates {
  const rates = drawFaultRates(random, faults, nodes, false, types);
  const { isChaotic, latency, slowTimers } = rates;
  const tick = (isChaotic ? latency : usualTick) * 2 ** slowTimers;
  const least = 3 + random.below(4);
  // With so many types, one of them would be lost nearly always in most runs, and hardly anything executed.
  const most = random.happens(768) ? 64 : 1024;
  const loss = Object.entries(rates.loss).map(([type, parts]) => [type, Math.min(parts, most)] as const);
  return {
    ...rates,
    loss: Object.fromEntries(loss),
    tick,
    timing: {
      heartbeat: 1 + random.below(2),
      patience: { least, most: least + 2 + random.below(6) },
      resend: 2 + random.below(3),
      outcome: 20 + random.below(80),
    },
    limits: {
      inFlight: 1 << random.below(4),
      batchBytes: 4 << random.below(6),
      waitingBytes: random.happens(128) ? 64 : 65_536,
      kept: random.happens(512) ? 0 : random.below(12),
      keptBytes: random.happens(256) ? 128 : 65_536,
      behindBytes: random.happens(256) ? 256 : 65_536,
    },
    end: faults.size === 0 ? 0 : tick * (20 + random.below(300)),
    visits: 1 << random.below(7),
    snapshots: random.below(1 << random.below(7)),
    pauses: faults.has('skew') && random.happens(384) ? 1 + random.below(3) : 0,
    hangs: {
      parts: faults.has('slow-disk') && random.happens(256) ? 8 << random.below(4) : 0,
      unit: tick,
    },
  };
}
