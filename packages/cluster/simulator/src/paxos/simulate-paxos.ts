import type { Cluster, NodeId } from '@synod/roles';
import type { Protocol } from '../simulation/deployed-protocols.js';
import { drawFaultRates, type FaultName, type Faults } from '../simulation/fault-rates.js';
import { repeat, Scheduler, type SharedEvent } from '../simulation/scheduler.js';
import { drawChance, oneOf, randomFrom } from '../simulation/seeded-random.js';
import { refuseUnknown } from '../simulator-errors.js';
import { type InFlight, type MessageName, type Move, nameOf, type Run } from './paxos-run.js';
import { hookedWorld, type World } from './paxos-world.js';

export interface SimulateOptions {
  readonly cluster: Cluster;
  /** The values that clients propose, at least one. Nodes and times are random. */
  readonly values: readonly string[];
  readonly faults: Faults;
  /** The largest number of moves in a run. Default: 2000. */
  readonly moves?: number | undefined;
  /**
   * The part of the state that an event has: the part that its node sees (default), or all of it. With `all`,
   * validating the trace in its total order checks the refinement mapping at every step.
   */
  readonly observe?: 'own' | 'all' | undefined;
  readonly protocol?: Protocol | undefined;
  /** Called with each fault that happens. */
  readonly count?: ((fault: FaultName) => void) | undefined;
}

const names: Record<keyof SimulateOptions, true> = {
  cluster: true,
  values: true,
  faults: true,
  moves: true,
  observe: true,
  protocol: true,
  count: true,
};

/**
 * Simulates one run. The same seed and options give the same run on every machine. The run ends when nothing
 * goes wrong any more and every running learner knows the chosen value, or at a limit of moves or of
 * simulated time.
 *
 * @param seed a whole number from 0 to 2^53 - 1
 * @throws RangeError if there is no value to propose, or an unknown option
 */
export function simulate(seed: number, options: SimulateOptions): Run {
  refuseUnknown(options, names, 'simulate');
  if (options.values.length === 0) throw new RangeError('there is no value to propose: give at least one.');
  return new PaxosScheduler(seed, options).run(seed, options.moves ?? 2000);
}

/** The events that only clusters for single values have. `life` is the number of crashes when the timer was set. */
type PaxosEvent =
  | {
      readonly type: 'timer';
      readonly node: NodeId;
      readonly of: 'proposer' | 'learner';
      readonly id: number;
      readonly life: number;
    }
  | { readonly type: 'propose'; readonly node: NodeId; readonly value: string }
  | { readonly type: 'query'; readonly node: NodeId };

class PaxosScheduler extends Scheduler<InFlight, Move, PaxosEvent> {
  protected readonly world: World;
  private readonly values: readonly string[];

  constructor(seed: number, { cluster, values, faults, observe, protocol, count }: SimulateOptions) {
    const random = randomFrom(seed);
    const nodes = [...new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners])];
    // This fault draws from its own random numbers, so that all other runs stay the same with and without it.
    const other = randomFrom((seed + 2 ** 52) % 2 ** 53);
    // With few ballots, runs should visit many states, and a cluster with one node less visits fewer.
    const loses = faults.has('lost-ledger') && cluster.lastBallot === undefined && other.happens(256);
    const rates = drawFaultRates(random, faults, nodes.length, cluster.lastBallot !== undefined);
    const crashing = faults.has('crash') && random.happens(128) ? oneOf(random, nodes) : undefined;
    const loser = loses ? (crashing ?? oneOf(other, nodes)) : undefined;
    super({ seed, cluster, nodes, random, faults, rates, mortal: crashing ?? loser, count });
    this.values = values;
    this.world = hookedWorld(cluster, { observe, protocol }, this);
    if (loser !== undefined) this.agenda.add(this.drawTime(other), { type: 'replace', node: loser });
    this.planClients();
    this.planFaults();
  }

  run(seed: number, mostMoves: number): Run {
    const { world, agenda, rates, cluster } = this;
    const end = lastMoment(rates.end, cluster);
    while (this.moves < mostMoves) {
      const due = agenda.take();
      if (due === undefined || due.time > end) break;
      this.now = due.time;
      this.handle(due.what);
      const isDone = this.faultsEnded && (!rates.drains || world.messages.length === 0);
      if (isDone && allKnow(world)) break;
    }
    return world.run(seed);
  }

  private planClients(): void {
    const { agenda, random, rates, cluster } = this;
    const { proposers, learners, lastBallot } = cluster;
    agenda.add(rates.end, { type: 'end of faults' });
    // Prefer the lowest ballots as the first ones: the others then overlap with them.
    const first = Math.min(random.below(proposers.length), random.below(proposers.length));
    this.planProposal(0, proposers[first] ?? oneOf(random, proposers));
    const together = 1 + (rates.latency << (random.below(5) + (lastBallot === undefined ? 0 : 1)));
    for (const node of proposers)
      if (random.happens(rates.rivals)) this.planProposal(random.below(together), node);
    repeat(random.below(3), () => this.planProposal(this.drawTime(), oneOf(random, proposers)));
    repeat(random.below(3), () =>
      agenda.add(this.drawTime(), { type: 'query', node: oneOf(random, learners) }),
    );
  }

  private planProposal(time: number, node: NodeId): void {
    this.agenda.add(time, { type: 'propose', node, value: oneOf(this.random, this.values) });
  }

  /** Decides when a timer runs out. */
  timer(node: NodeId, of: 'proposer' | 'learner', id: number, delay: number): void {
    const { rates, random, faultsEnded } = this;
    const speed = faultsEnded ? 100 : (rates.speed[this.nodes.indexOf(node)] ?? 100);
    if (speed !== 100) this.count('skew');
    const due =
      rates.isChaotic && !faultsEnded ? random.wait(rates.latency) : Math.floor((delay * 100) / speed);
    const time = this.now + (faultsEnded ? due : due * 2 ** rates.slowTimers);
    this.agenda.add(time, { type: 'timer', node, of, id, life: this.lives.get(node) ?? 0 });
  }

  protected override handle(event: SharedEvent<InFlight> | PaxosEvent): void {
    switch (event.type) {
      case 'timer': {
        const { node, of, id, life } = event;
        if (this.lives.get(node) !== life || this.world.node(node).timer(of) !== id) return;
        this.make({ move: 'timeout', node, of, chance: drawChance(this.random) });
        return;
      }
      case 'propose':
        this.make({ move: 'propose', node: event.node, value: event.value });
        return;
      case 'query':
        this.make({ move: 'query', node: event.node });
        return;
      case 'restart':
        return this.restartWithClient(event.node);
      default:
        super.handle(event);
    }
  }

  /** Starts a node. Its client may have got no answer, and tries again. */
  private restartWithClient(node: NodeId): void {
    const { random, values } = this;
    if (!this.restart(node) || !this.cluster.proposers.includes(node) || !random.happens(512)) return;
    this.make({ move: 'propose', node, value: oneOf(random, values) });
  }

  protected override replaceDisk(node: NodeId): void {
    super.replaceDisk(node);
    // Only when somebody wants another value does it show whether the chosen value stays.
    for (const proposer of this.cluster.proposers)
      this.planProposal(this.now + this.random.wait(4 * this.rates.latency), proposer);
  }

  /** A value can be chosen now, and every learner can know it. */
  protected recover(): void {
    const { world, agenda, random, cluster, now } = this;
    const up = this.nodes.filter((node) => world.node(node).up || node !== this.mortal);
    for (const node of up) {
      if (!world.node(node).up) this.restart(node);
      if (world.node(node).state.learner?.chosen === undefined && cluster.learners.includes(node))
        agenda.add(now + random.below(100), { type: 'query', node });
    }
    const proposers = cluster.proposers.filter((node) => up.includes(node));
    if (proposers.length > 0) this.planProposal(now + random.below(100), oneOf(random, proposers));
  }

  protected nameOf(flight: InFlight): MessageName {
    return nameOf(flight);
  }

  protected override chanceFor(type: string): { readonly chance?: number } {
    return type === 'rejected' ? { chance: drawChance(this.random) } : {};
  }

  protected drawDownTime(): number {
    return this.random.wait(this.rates.latency << this.random.below(6));
  }
}

/**
 * The time at which a run ends at the latest. If proposers run out of ballots, learners would ask for ever.
 */
function lastMoment(end: number, { timing, lastBallot }: Cluster): number {
  const { retry, tries, backoff } = timing;
  return end + (lastBallot === undefined ? 60 * retry + 4 * backoff.most : (tries + 2) * retry);
}

/** A learner's value counts once the learner has reported it, which waits for the disk. */
export function allKnow(world: World): boolean {
  return world.cluster.learners.every((id) => {
    const { up, state, waiting } = world.node(id);
    return !up || (waiting === 0 && state.learner?.chosen !== undefined);
  });
}
