import type { LogInput, LogStep, Replica } from '@synod/replica';
import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { validateOptions } from '../errors.js';
import {
  type LogProtocol,
  type Protocol,
  productionLogProtocol,
  productionProtocol,
} from '../simulation/protocols.js';
import { seededRandom } from '../simulation/random.js';
import { type Cost, costOfCommand, costOfValue, messageDelayMs, type ValueScenario } from './cost.js';

/** A Paxos optimisation, and the cost of consensus without and with it. */
export interface Saving {
  /**
   * One of:
   * - `one proposer for all clients`: a distinguished proposer
   * - `acceptors that refuse`: explicit rejections (NACKs)
   * - `phase 1 once for all slots`: Multi-Paxos
   * - `votes sent to all learners`: broadcast votes, instead of a distinguished learner
   * - `smaller quorums for phase 2`: Flexible Paxos
   */
  readonly optimisation: string;
  /** The scenario in which both costs were measured. */
  readonly situation: string;
  readonly without: Cost;
  readonly with: Cost;
}

export interface SavingsOptions {
  /** The number of seeds over which randomized scenarios are averaged. */
  readonly runs: number;
}

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const [first, second] = ['n1', 'n2'];
const cluster = clusterOf(nodes);
/** The number of commands over which phase 1 is amortized. */
const commands = 10;

/**
 * Measures the messages and message delays that each Paxos optimisation saves in a simulated five-node cluster.
 *
 * @throws RangeError for an unknown option
 */
export function savings(options: SavingsOptions): readonly Saving[] {
  const { runs } = options;
  validateOptions(options, { runs: true } satisfies Record<keyof SavingsOptions, true>, 'savings');
  return [distinguishedProposer(runs), rejections(), multiPaxos(), broadcastVotes(), flexiblePaxos()];
}

function distinguishedProposer(runs: number): Saving {
  const cost = (proposerFor: (node: NodeId) => NodeId): Cost =>
    average(runs, (seed) => costOfValue({ cluster, moves: clientProposals(seed, proposerFor) }, seed));
  return {
    optimisation: 'one proposer for all clients',
    situation: 'five clients within four message delays',
    without: cost((node) => node),
    with: cost(() => first),
  };
}

/** One client per node. A random client proposes at time 0, and the others at random times during its ballot. */
function clientProposals(seed: number, proposerFor: (node: NodeId) => NodeId): ValueScenario['moves'] {
  const random = seededRandom(seed);
  const start = random.below(nodes.length);
  return nodes.map((node, i) => ({
    time: i === start ? 0 : random.below(4 * messageDelayMs),
    move: { move: 'propose', node: proposerFor(node), value: `value of ${node}` },
  }));
}

/** The mean cost over seeds 1..runs, rounded to three decimals. */
function average(runs: number, cost: (seed: number) => Cost): Cost {
  const costs = Array.from({ length: runs }, (_, i) => cost(i + 1));
  const mean = (field: keyof Cost): number => {
    const sum = costs.reduce((total, sample) => total + sample[field], 0);
    return Math.round((1000 * sum) / runs) / 1000;
  };
  return { messages: mean('messages'), delays: mean('delays') };
}

function rejections(): Saving {
  // The first node misses the second node's 1a, so it later starts a lower ballot.
  const moves: ValueScenario['moves'] = [
    { time: -2.5 * messageDelayMs, move: { move: 'propose', node: second, value: 'lost' } },
    { time: -2 * messageDelayMs, move: { move: 'lose', from: second, to: first, type: '1a' } },
    { time: -messageDelayMs, move: { move: 'crash', node: second } },
    { time: 0, move: { move: 'propose', node: first, value: 'new' } },
  ];
  return {
    optimisation: 'acceptors that refuse',
    situation: 'a proposer crashed in a higher ballot',
    without: costOfValue({ cluster, moves, protocol: silentAcceptors }, 0),
    with: costOfValue({ cluster, moves }, 0),
  };
}

function multiPaxos(): Saving {
  return {
    optimisation: 'phase 1 once for all slots',
    situation: 'per log command, averaged over ten',
    without: costOfCommand({ cluster, protocol: logWithPhase1('each time') }, commands),
    with: costOfCommand({ cluster, protocol: logWithPhase1('once') }, commands),
  };
}

function broadcastVotes(): Saving {
  const cost = (learning: Cluster['learning']): Cost => {
    const moves = [{ time: 0, move: { move: 'propose', node: first, value: 'new' } }] as const;
    return costOfValue({ cluster: { ...cluster, learning }, moves }, 0);
  };
  return {
    optimisation: 'votes sent to all learners',
    situation: 'one client',
    without: cost({ type: 'distinguished', learner: first }),
    with: cost({ type: 'all' }),
  };
}

/** The first two nodes are close to each other, and the other three are far away. */
const isInLeaderRegion = (node: NodeId): boolean => node === first || node === second;
const distance = (from: NodeId, to: NodeId): number =>
  isInLeaderRegion(from) === isInLeaderRegion(to) ? 1 : 3;

function flexiblePaxos(): Saving {
  return {
    optimisation: 'smaller quorums for phase 2',
    situation: 'the same log, with three distant nodes',
    without: costWithQuorums(3, 3),
    with: costWithQuorums(4, 2),
  };
}

/**
 * The cost of a command with the given phase 1 and phase 2 quorum sizes. The leader is thrifty: it sends each 2a to one
 * quorum only.
 */
function costWithQuorums(phase1Size: number, phase2Size: number): Cost {
  const open = withFlexibleQuorums(combinations(phase1Size, nodes), combinations(phase2Size, nodes));
  const protocol = logWithPhase1('once', open);
  return costOfCommand({ cluster, protocol, limits: { spare: 0 }, distance }, commands);
}

/** All subsets of the given size. */
function combinations(size: number, candidates: readonly NodeId[]): readonly (readonly NodeId[])[] {
  const [head, ...tail] = candidates;
  if (size === 0) return [[]];
  if (head === undefined) return [];
  return [...combinations(size - 1, tail).map((set) => [head, ...set]), ...combinations(size, tail)];
}

/** Acceptors that ignore a stale ballot instead of rejecting it. */
const silentAcceptors: Protocol = {
  ...productionProtocol,
  node(id, nodeCluster) {
    const role = productionProtocol.node(id, nodeCluster);
    return {
      ...role,
      step(state, input) {
        const step = role.step(state, input);
        const effects = step.effects.filter(
          (effect) => effect.type !== 'send' || effect.message.type !== 'rejected',
        );
        return { ...step, effects };
      },
    };
  },
};

/** How often a leader runs phase 1: once, or for every command. */
type Phase1Frequency = 'once' | 'each time';

const paxosTypes = new Set(['1a', '1b', '2a', '2b']);

/**
 * A log whose leader starts phase 1 on its first client request. Only Paxos messages are sent, because the cost of
 * heartbeats and catch-up does not depend on the commands.
 */
function logWithPhase1(
  frequency: Phase1Frequency,
  openReplica: LogProtocol['openReplica'] = productionLogProtocol.openReplica,
): LogProtocol {
  return {
    ...productionLogProtocol,
    openReplica(options, recovered) {
      const { replica, start } = openReplica(options, recovered);
      const step = (...inputs: readonly LogInput[]): LogStep => {
        const startInputs = inputs.some(({ type }) => type === 'propose')
          ? startBallot(options.id, replica, frequency)
          : [];
        const { atOnce: immediate, ...rest } = replica.step(...startInputs, ...inputs);
        const paxosEffects = immediate.filter(
          (effect) => effect.type !== 'send' || paxosTypes.has(effect.message.type),
        );
        return { ...rest, atOnce: paxosEffects };
      };
      return { replica: withStep(replica, step), start };
    },
  };
}

/**
 * The input that makes a replica start a ballot. Once there is a leader, only a leadership transfer starts one, so
 * the leader transfers leadership to itself.
 */
function startBallot(id: NodeId, { status }: Replica, frequency: Phase1Frequency): readonly LogInput[] {
  if (status.leader === undefined) return [{ type: 'lead' }];
  return frequency === 'once'
    ? []
    : [{ type: 'message', from: id, message: { type: 'lead', bal: status.ballot } }];
}

/**
 * Replicas with separate phase 1 and phase 2 quorums, as in FlexiblePaxos.tla. A replica has only one quorum system, so
 * this wrapper switches between the two sets of quorums according to the messages in each step.
 */
function withFlexibleQuorums(
  phase1Quorums: readonly (readonly NodeId[])[],
  phase2Quorums: readonly (readonly NodeId[])[],
): LogProtocol['openReplica'] {
  return (options, recovered) => {
    let activeQuorums = phase1Quorums;
    const quorums = {
      type: 'explicit',
      get quorums() {
        return activeQuorums;
      },
    } as const;
    const flexible = { ...options.cluster, quorums };
    const { replica, start } = productionLogProtocol.openReplica(
      { ...options, cluster: flexible },
      recovered,
    );
    const step = (...inputs: readonly LogInput[]): LogStep => {
      const isVote = inputs.some((input) => input.type === 'message' && input.message.type === '2b');
      activeQuorums = isVote ? phase2Quorums : phase1Quorums;
      return replica.step(...inputs);
    };
    return { replica: withStep(replica, step), start };
  };
}

function withStep(replica: Replica, step: Replica['step']): Replica {
  return {
    step,
    checkpoint: () => replica.checkpoint(),
    get status() {
      return replica.status;
    },
  };
}
