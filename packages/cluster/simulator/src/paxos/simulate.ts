import type { Cluster, NodeId } from '@synod/roles';
import { validateOptions } from '../errors.js';
import { drawFaultRates, type FaultName, type Faults } from '../simulation/fault-rates.js';
import type { Protocol } from '../simulation/protocols.js';
import { drawChance, oneOf, seededRandom } from '../simulation/random.js';
import { repeat, Scheduler, type SharedEvent } from '../simulation/scheduler.js';
import { type InFlight, type MessageName, type Move, nameOf, type Run } from './run.js';
import { openWorldWithHooks, type World } from './world.js';

export interface SimulateOptions {
  readonly cluster: Cluster;
  /** The values that clients propose, to random nodes at random times. Must not be empty. */
  readonly values: readonly string[];
  readonly faults: Faults;
  /** The maximum number of moves (simulator steps, such as a message delivery or a crash). Default: 2000. */
  readonly moves?: number | undefined;
  /**
   * How much state each event records: its own node's (`own`, the default) or the whole state (`all`). With `all`,
   * validating the trace in total order checks the refinement mapping at every step.
   */
  readonly observe?: 'own' | 'all' | undefined;
  readonly protocol?: Protocol | undefined;
  /** Called for each injected fault. */
  readonly count?: ((fault: FaultName) => void) | undefined;
}

const optionNames: Record<keyof SimulateOptions, true> = {
  cluster: true,
  values: true,
  faults: true,
  moves: true,
  observe: true,
  protocol: true,
  count: true,
};

/**
 * Runs one deterministic simulation of single-decree Paxos. The same seed and options give the same run on every
 * machine. The run ends when the faults have stopped and every running learner has learned the chosen value, or at a
 * limit on moves or simulated time.
 *
 * @param seed an integer from 0 to 2^53 - 1
 * @throws RangeError if `values` is empty, or for an unknown option
 */
export function simulate(seed: number, options: SimulateOptions): Run {
  validateOptions(options, optionNames, 'simulate');
  if (options.values.length === 0) throw new RangeError('values must contain at least one value to propose.');
  return new PaxosScheduler(seed, options).run(seed, options.moves ?? 2000);
}

/** The events that are specific to single-decree Paxos. A timer is ignored if its node's incarnation has changed. */
type PaxosEvent =
  | {
      readonly type: 'timer';
      readonly node: NodeId;
      readonly of: 'proposer' | 'learner';
      readonly id: number;
      readonly incarnation: number;
    }
  | { readonly type: 'propose'; readonly node: NodeId; readonly value: string }
  | { readonly type: 'query'; readonly node: NodeId };

class PaxosScheduler extends Scheduler<InFlight, Move, PaxosEvent> {
  protected readonly world: World;
  private readonly values: readonly string[];

  constructor(seed: number, { cluster, values, faults, observe, protocol, count }: SimulateOptions) {
    const random = seededRandom(seed);
    const nodes = [...new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners])];
    // Disk loss uses a separate random stream, so that enabling this fault changes only the runs that lose a disk.
    const diskLossRandom = seededRandom((seed + 2 ** 52) % 2 ** 53);
    // No disk is lost if ballots are bounded: those runs aim at state coverage, and losing a node reduces it.
    const losesDisk =
      faults.has('lost-ledger') && cluster.lastBallot === undefined && diskLossRandom.bernoulli(256);
    const rates = drawFaultRates(random, faults, nodes.length, cluster.lastBallot !== undefined);
    const crashingNode = faults.has('crash') && random.bernoulli(128) ? oneOf(random, nodes) : undefined;
    const diskLossNode = losesDisk ? (crashingNode ?? oneOf(diskLossRandom, nodes)) : undefined;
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
    this.values = values;
    this.world = openWorldWithHooks(cluster, { observe, protocol }, this);
    if (diskLossNode !== undefined)
      this.queue.add(this.drawTime(diskLossRandom), { type: 'replace', node: diskLossNode });
    this.scheduleClients();
    this.scheduleFaults();
  }

  run(seed: number, maxMoves: number): Run {
    const { world, queue, rates, cluster } = this;
    const deadlineMs = runDeadlineMs(rates.faultsEndMs, cluster);
    while (this.moves < maxMoves) {
      const next = queue.pop();
      if (next === undefined || next.time > deadlineMs) break;
      this.now = next.time;
      this.handle(next.event);
      const isDone = this.faultsEnded && (!rates.drainsNetwork || world.messages.length === 0);
      if (isDone && allLearned(world)) break;
    }
    return world.run(seed);
  }

  private scheduleClients(): void {
    const { queue, random, rates, cluster } = this;
    const { proposers, learners, lastBallot } = cluster;
    queue.add(rates.faultsEndMs, { type: 'end of faults' });
    // Bias the first proposal towards low ballots, so that later ballots overlap with it.
    const first = Math.min(random.below(proposers.length), random.below(proposers.length));
    this.scheduleProposal(0, proposers[first] ?? oneOf(random, proposers));
    const contentionWindowMs =
      1 + (rates.latencyMs << (random.below(5) + (lastBallot === undefined ? 0 : 1)));
    for (const node of proposers)
      if (random.bernoulli(rates.contention)) this.scheduleProposal(random.below(contentionWindowMs), node);
    repeat(random.below(3), () => this.scheduleProposal(this.drawTime(), oneOf(random, proposers)));
    repeat(random.below(3), () =>
      queue.add(this.drawTime(), { type: 'query', node: oneOf(random, learners) }),
    );
  }

  private scheduleProposal(time: number, node: NodeId): void {
    this.queue.add(time, { type: 'propose', node, value: oneOf(this.random, this.values) });
  }

  /** Schedules the expiry of a timer. */
  onTimer(node: NodeId, of: 'proposer' | 'learner', id: number, delay: number): void {
    const { rates, random, faultsEnded } = this;
    const speed = faultsEnded ? 100 : (rates.clockSpeedPercent[this.nodes.indexOf(node)] ?? 100);
    if (speed !== 100) this.onFault('skew');
    const delayMs =
      rates.isChaotic && !faultsEnded
        ? random.exponential(rates.latencyMs)
        : Math.floor((delay * 100) / speed);
    const time = this.now + (faultsEnded ? delayMs : delayMs * 2 ** rates.timerSlowdown);
    this.queue.add(time, { type: 'timer', node, of, id, incarnation: this.incarnations.get(node) ?? 0 });
  }

  protected override handle(event: SharedEvent<InFlight> | PaxosEvent): void {
    switch (event.type) {
      case 'timer': {
        const { node, of, id, incarnation } = event;
        if (this.incarnations.get(node) !== incarnation || this.world.node(node).timer(of) !== id) return;
        this.applyMove({ move: 'timeout', node, of, chance: drawChance(this.random) });
        return;
      }
      case 'propose':
        this.applyMove({ move: 'propose', node: event.node, value: event.value });
        return;
      case 'query':
        this.applyMove({ move: 'query', node: event.node });
        return;
      case 'restart':
        return this.restartWithClient(event.node);
      default:
        super.handle(event);
    }
  }

  /** Restarts a node. A proposer's client may then retry, because the crash may have left its request unanswered. */
  private restartWithClient(node: NodeId): void {
    const { random, values } = this;
    if (!this.restart(node) || !this.cluster.proposers.includes(node) || !random.bernoulli(512)) return;
    this.applyMove({ move: 'propose', node, value: oneOf(random, values) });
  }

  protected override replaceDisk(node: NodeId): void {
    super.replaceDisk(node);
    // A lost vote is detectable only if a different value is proposed afterwards.
    for (const proposer of this.cluster.proposers)
      this.scheduleProposal(this.now + this.random.exponential(4 * this.rates.latencyMs), proposer);
  }

  /** Restores the conditions under which a value can be chosen and every learner can learn it. */
  protected recover(): void {
    const { world, queue, random, cluster, now } = this;
    const up = this.nodes.filter((node) => world.node(node).up || node !== this.permanentlyDown);
    for (const node of up) {
      if (!world.node(node).up) this.restart(node);
      if (world.node(node).state.learner?.chosen === undefined && cluster.learners.includes(node))
        queue.add(now + random.below(100), { type: 'query', node });
    }
    const proposers = cluster.proposers.filter((node) => up.includes(node));
    if (proposers.length > 0) this.scheduleProposal(now + random.below(100), oneOf(random, proposers));
  }

  protected nameOf(packet: InFlight): MessageName {
    return nameOf(packet);
  }

  protected override drawRandomInput(type: string): { readonly chance?: number } {
    return type === 'rejected' ? { chance: drawChance(this.random) } : {};
  }

  protected drawDownTime(): number {
    return this.random.exponential(this.rates.latencyMs << this.random.below(6));
  }
}

/** The time limit of a run. Without it, learners would query forever once the proposers run out of ballots. */
function runDeadlineMs(faultsEndMs: number, { timing, lastBallot }: Cluster): number {
  const { retry, tries, backoff } = timing;
  return faultsEndMs + (lastBallot === undefined ? 60 * retry + 4 * backoff.most : (tries + 2) * retry);
}

/** Whether every running learner has reported the chosen value, which it does only after its pending WAL syncs. */
export function allLearned(world: World): boolean {
  return world.cluster.learners.every((id) => {
    const { up, state, waiting } = world.node(id);
    return !up || (waiting === 0 && state.learner?.chosen !== undefined);
  });
}
