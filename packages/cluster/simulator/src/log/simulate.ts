import type { Cluster, NodeId } from '@synod/roles';
import { type QuorumSystem, quorumSystem } from '@synod/roles/internal';
import { validateOptions } from '../errors.js';
import type { FaultName, Faults } from '../simulation/fault-rates.js';
import type { LogProtocol } from '../simulation/protocols.js';
import { drawChance, oneOf, seededRandom } from '../simulation/random.js';
import { repeat, Scheduler, type SharedEvent } from '../simulation/scheduler.js';
import type { ClientRequest } from './checker.js';
import {
  type ElectionCheck,
  type ElectionConditions,
  failoverCheck,
  recoveryCheck,
} from './election-check.js';
import { drawLogFaultRates, type LogFaultRates, productionTickMs } from './fault-rates.js';
import type { InFlightPacket } from './network.js';
import type { LogMessageName, LogMove, LogRun } from './run.js';
import { type LogWorld, openLogWorld } from './world.js';

export interface SimulateLogOptions {
  readonly cluster: Cluster;
  readonly faults: Faults;
  /** The maximum number of moves (simulation steps). Default: 50,000, which no run should reach. */
  readonly moves?: number | undefined;
  readonly protocol?: LogProtocol | undefined;
  /** Called for each injected fault. */
  readonly count?: ((fault: FaultName) => void) | undefined;
}

const optionNames: Record<keyof SimulateLogOptions, true> = {
  cluster: true,
  faults: true,
  moves: true,
  protocol: true,
  count: true,
};

/**
 * Runs one deterministic simulation of the replicated log. The same seed and options give the same run on every
 * machine.
 *
 * Clients on every node submit commands and reads while faults are injected. After the faults stop, the run ends when
 * every running node has executed the whole log, including a new command from one of its own clients. If crashes are
 * enabled, the leader then crashes, and the cluster must recover once more. Both elections (after the faults stop, and
 * after that crash) have a limit on ballots. The second also has its own limit on ticks.
 *
 * @param seed an integer from 0 to 2^53 - 1
 * @throws RangeError for an unknown option
 */
export function simulateLog(seed: number, options: SimulateLogOptions): LogRun {
  validateOptions(options, optionNames, 'simulateLog');
  return new LogScheduler(seed, options).run(seed, options.moves ?? 50_000);
}

/** The events that are specific to the replicated log. */
type LogSchedulerEvent =
  | { readonly type: 'tick'; readonly node: NodeId; readonly incarnation: number }
  /** Clients submit this many commands to a node; 0 means a read. */
  | { readonly type: 'clients'; readonly node: NodeId; readonly commands: number }
  /** A node takes a snapshot, `lagSlots` slots behind its last executed slot. */
  | { readonly type: 'snapshot'; readonly node: NodeId; readonly lagSlots: number }
  /** A process is paused until the given time, and then resumes with its stale state. */
  | { readonly type: 'pause'; readonly node: NodeId; readonly until: number };

/** All nodes must catch up within this many ticks after the last fault. */
const progressDeadlineTicks = 600;

/** The sync latencies at which elections must converge. A run uses one of them after its faults stop. */
const steadySyncLatenciesMs = [1, 10, 30, 100, 300];

class LogScheduler extends Scheduler<InFlightPacket, LogMove, LogSchedulerEvent, LogFaultRates> {
  protected readonly world: LogWorld;
  /** The time at which each paused node resumes. */
  private readonly resumeTimes = new Map<NodeId, number>();
  /** The number of commands proposed so far. */
  private commandCount = 0;
  /** Each node's probe: the command that its client submits after the faults stop. */
  private readonly probes = new Map<NodeId, ClientRequest | undefined>();
  private readonly steadySyncMs: number;
  private isFailoverPending: boolean;
  /** The time of the last fault. */
  private lastFaultMs: number;
  /** Checks the bounds on the election that follows the last fault. */
  private electionCheck: ElectionCheck | undefined;

  constructor(seed: number, { cluster, faults, protocol, count }: SimulateLogOptions) {
    const random = seededRandom(seed);
    const nodes = cluster.acceptors;
    const rates = drawLogFaultRates(random, faults, nodes.length);
    const crashingNode = faults.has('crash') && random.bernoulli(128) ? oneOf(random, nodes) : undefined;
    const losesDisk = faults.has('lost-ledger') && random.bernoulli(256);
    const diskLossNode = losesDisk ? (crashingNode ?? oneOf(random, nodes)) : undefined;
    super({
      seed,
      cluster,
      nodes,
      random,
      faults,
      rates,
      permanentlyDown: crashingNode ?? diskLossNode,
      onFault: count,
    });
    this.world = openLogWorld(cluster, {
      timing: rates.timing,
      limits: rates.limits,
      protocol,
      onSent: (packet) => this.onSend(packet),
      onWrote: (node) => this.onWrite(node),
    });
    this.steadySyncMs = faults.has('slow-disk') ? oneOf(random, steadySyncLatenciesMs) : 1;
    this.isFailoverPending = faults.has('crash');
    this.lastFaultMs = rates.faultsEndMs;
    if (diskLossNode !== undefined) this.queue.add(this.drawTime(), { type: 'replace', node: diskLossNode });
    this.scheduleWorkload();
  }

  run(seed: number, maxMoves: number): LogRun {
    const { world, queue, cluster } = this;
    const quorums = quorumSystem(cluster.quorums, cluster.acceptors);
    for (let next = queue.pop(); next !== undefined; next = queue.pop()) {
      this.now = next.time;
      const resumeAt = this.pausedUntil(next.event);
      if (resumeAt === undefined) this.handle(next.event);
      else queue.add(resumeAt, next.event);
      if (!this.faultsEnded) continue;
      const [lagging] = this.laggingNodes(quorums);
      if (lagging === undefined) {
        if (this.crashLeader(quorums)) continue;
        break;
      }
      const ticks = (this.now - this.lastFaultMs) / productionTickMs;
      const isStuck = ticks >= progressDeadlineTicks || this.moves >= maxMoves;
      const problem = this.electionCheck?.(ticks) ?? (isStuck ? this.describeStall(lagging) : undefined);
      if (problem === undefined) continue;
      world.journal.violate('progress', problem);
      break;
    }
    return world.run(seed);
  }

  /**
   * Crashes the leader of the recovered cluster, at most once per run. The resulting election starts from a known
   * state, so its bounds are tight.
   *
   * @returns whether the run continues
   */
  private crashLeader(quorums: QuorumSystem): boolean {
    const { world, incarnations } = this;
    const live = this.liveNodes();
    const leader = live.find((id) => world.node(id).replica.status.isCurrent);
    if (!this.isFailoverPending || leader === undefined || !quorums.isQuorum(new Set(live))) return false;
    this.isFailoverPending = false;
    this.applyMove({ move: 'crash', node: leader });
    this.onFault('crash');
    incarnations.set(leader, (incarnations.get(leader) ?? 0) + 1);
    this.syncing.delete(leader);
    // Messages that earlier faults delayed would otherwise disturb this election.
    for (const packet of world.network.flights) this.applyMove({ move: 'lose', ...this.nameOf(packet) });
    if (!quorums.isQuorum(new Set(this.liveNodes()))) this.restart(leader);
    this.probes.clear();
    this.lastFaultMs = this.now;
    this.electionCheck = failoverCheck(world, this.electionConditions());
    return true;
  }

  private electionConditions(): ElectionConditions {
    return { timeout: this.rates.timing.patience, syncMs: this.steadySyncMs, tickMs: productionTickMs };
  }

  private liveNodes(): readonly NodeId[] {
    return this.nodes.filter((id) => this.world.node(id).up && this.world.node(id).takesPart);
  }

  /** The live nodes that have not caught up yet. Empty without a quorum, because no progress is required then. */
  private laggingNodes(quorums: QuorumSystem): readonly NodeId[] {
    const { world, probes } = this;
    const live = this.liveNodes();
    if (!quorums.isQuorum(new Set(live))) return [];
    const { length } = world.journal.slots;
    return live.filter(
      (id) => probes.get(id)?.outcome?.type !== 'executed' || world.node(id).program.slot < length,
    );
  }

  private describeStall(id: NodeId): string {
    const { program: machine, replica } = this.world.node(id);
    const { role, leader = 'none', ballot } = replica.status;
    const seconds = ((this.now - this.lastFaultMs) / 1000).toFixed(0);
    const state = `${id} (role ${role}, leader ${leader}, ballot ${ballot})`;
    return `${seconds} s after the last fault, ${state} has executed ${machine.slot} of ${this.world.journal.slots.length} slots, and its client is still waiting.`;
  }

  /** Schedules the ticks, client requests, snapshots and faults. */
  private scheduleWorkload(): void {
    const { queue, random, rates, nodes } = this;
    const node = (): NodeId => oneOf(random, nodes);
    for (const id of nodes)
      queue.add(random.below(productionTickMs), { type: 'tick', node: id, incarnation: 0 });
    queue.add(rates.faultsEndMs, { type: 'end of faults' });
    repeat(rates.submissions, () => {
      const commands = random.bernoulli(256) ? 0 : 1 + random.below(1 << random.below(5));
      queue.add(this.drawTime(), { type: 'clients', node: node(), commands });
    });
    repeat(rates.snapshots, () => {
      const lagSlots = random.bernoulli(512) ? 0 : random.below(4);
      queue.add(this.drawTime(), { type: 'snapshot', node: node(), lagSlots });
    });
    this.scheduleFaults();
    repeat(rates.pauses, () => {
      const [from, until] = this.drawInterval();
      queue.add(from, { type: 'pause', node: node(), until });
    });
  }

  /** If the event's node is paused, the time at which it resumes. */
  private pausedUntil(event: SharedEvent<InFlightPacket> | LogSchedulerEvent): number | undefined {
    const node = event.type === 'arrival' ? event.packet.to : 'node' in event ? event.node : undefined;
    const until = node === undefined ? undefined : this.resumeTimes.get(node);
    return until !== undefined && until > this.now && event.type !== 'crash' ? until : undefined;
  }

  protected override handle(event: SharedEvent<InFlightPacket> | LogSchedulerEvent): void {
    switch (event.type) {
      case 'tick':
        return this.tick(event.node, event.incarnation);
      case 'clients':
        return this.submit(event.node, event.commands);
      case 'snapshot':
        if (!this.faultsEnded) this.applyMove({ move: 'snapshot', node: event.node, behind: event.lagSlots });
        return;
      case 'pause':
        if (!this.faultsEnded) this.resumeTimes.set(event.node, event.until);
        this.onFault('skew');
        return;
      default:
        super.handle(event);
    }
  }

  private tick(node: NodeId, incarnation: number): void {
    const { faultsEnded, rates, random } = this;
    if (this.incarnations.get(node) !== incarnation) return;
    this.applyMove({ move: 'tick', node, chance: drawChance(random) });
    if (faultsEnded) this.submitProbe(node);
    const speed = faultsEnded ? 100 : (rates.clockSpeedPercent[this.nodes.indexOf(node)] ?? 100);
    if (speed !== 100) this.onFault('skew');
    const tickMs = faultsEnded ? productionTickMs : rates.tickMs;
    const time =
      rates.isChaotic && !faultsEnded ? random.exponential(tickMs) : Math.floor((tickMs * 100) / speed);
    this.queue.add(this.now + 1 + time, { type: 'tick', node, incarnation });
  }

  /** After the faults stop, each node's client keeps retrying until a command is executed. */
  private submitProbe(node: NodeId): void {
    const { world, probes } = this;
    const request = probes.get(node);
    const isPending = request !== undefined && request.outcome === undefined;
    if (isPending || request?.outcome?.type === 'executed' || !world.node(node).takesPart) return;
    this.submit(node, 1);
    probes.set(node, world.journal.requests.at(-1));
  }

  private submit(node: NodeId, count: number): void {
    if (!this.world.node(node).up) return;
    const commands = Array.from({ length: count }, (_, i) => `c${this.commandCount + i + 1}`);
    this.commandCount += count;
    this.applyMove(count === 0 ? { move: 'read', node } : { move: 'propose', node, commands });
  }

  protected override restart(node: NodeId): boolean {
    const restarted = super.restart(node);
    if (restarted)
      this.queue.add(this.now + 1, { type: 'tick', node, incarnation: this.incarnations.get(node) ?? 0 });
    return restarted;
  }

  protected recover(): void {
    const { world, syncing, queue, now, incarnations } = this;
    this.resumeTimes.clear();
    this.electionCheck = recoveryCheck(world, this.electionConditions());
    for (const node of this.nodes) {
      // Pending ticks and syncs may be far in the future. Invalidate them, and schedule new ones now.
      const incarnation = (incarnations.get(node) ?? 0) + 1;
      incarnations.set(node, incarnation);
      if (world.node(node).up) queue.add(now + 1, { type: 'tick', node, incarnation });
      else if (node !== this.permanentlyDown) this.restart(node);
      if (syncing.has(node)) queue.add(now + 1, { type: 'sync', node, incarnation });
    }
  }

  protected override drawSteadySyncTime(): number {
    // Little jitter: similar sync latencies keep two candidates in lockstep, which is the worst case for an election.
    return Math.floor((this.steadySyncMs * (90 + this.random.below(21))) / 100);
  }

  protected nameOf(packet: InFlightPacket): LogMessageName {
    return this.world.network.nameOf(packet);
  }

  protected drawDownTime(): number {
    return this.random.exponential(this.rates.tickMs << this.random.below(5));
  }
}
