import type { LogInput, LogStep, Replica } from '@synod/replica';
import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import { type Cost, costOfCommand, costOfValue, messageTime, type ValueRun } from './simulated-cost.js';
import { deployed, deployedLog, type LogProtocol, type Protocol } from './simulation/deployed-protocols.js';
import { randomFrom } from './simulation/seeded-random.js';
import { refuseUnknown } from './simulator-errors.js';

/** An optimisation of Paxos, with what it costs to agree without and with it. */
export interface Saving {
  readonly optimisation: string;
  /** Where both were measured. */
  readonly situation: string;
  readonly without: Cost;
  readonly with: Cost;
}

export interface SavingsOptions {
  /** The number of runs of what depends on chance, each with a seed of its own. */
  readonly runs: number;
}

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const [first, second] = ['n1', 'n2'];
const cluster = clusterOf(nodes);
/** The commands of a log, over which phase 1 is spread. */
const commands = 10;

/** Measures in simulated clusters of five nodes what each optimisation of Paxos saves. */
export function savings(options: SavingsOptions): readonly Saving[] {
  const { runs } = options;
  refuseUnknown(options, { runs: true } satisfies Record<keyof SavingsOptions, true>, 'savings');
  return [distinguishedProposer(runs), refusals(), phase1Once(), votesToAll(), smallerQuorums()];
}

function distinguishedProposer(runs: number): Saving {
  const cost = (nodeOf: (node: NodeId) => NodeId): Cost =>
    average(runs, (seed) => costOfValue({ cluster, moves: clients(seed, nodeOf) }, seed));
  return {
    optimisation: 'one proposer for all clients',
    situation: 'five clients come within four delays',
    without: cost((node) => node),
    with: cost(() => first),
  };
}

/** A client for each node. The first comes at once, the others by chance while its ballot lasts. */
function clients(seed: number, nodeOf: (node: NodeId) => NodeId): ValueRun['moves'] {
  const random = randomFrom(seed);
  const start = random.below(nodes.length);
  return nodes.map((node, at) => ({
    time: at === start ? 0 : random.below(4 * messageTime),
    move: { move: 'propose', node: nodeOf(node), value: `value of ${node}` },
  }));
}

/** The average cost of some runs, to three decimals. */
function average(runs: number, cost: (seed: number) => Cost): Cost {
  const costs = Array.from({ length: runs }, (_, at) => cost(at + 1));
  const mean = (of: keyof Cost): number => {
    const sum = costs.reduce((total, one) => total + one[of], 0);
    return Math.round((1000 * sum) / runs) / 1000;
  };
  return { messages: mean('messages'), delays: mean('delays') };
}

function refusals(): Saving {
  // The first node does not hear of the second one's ballot, which is higher than its own will be.
  const moves: ValueRun['moves'] = [
    { time: -2.5 * messageTime, move: { move: 'propose', node: second, value: 'lost' } },
    { time: -2 * messageTime, move: { move: 'lose', from: second, to: first, type: '1a' } },
    { time: -messageTime, move: { move: 'crash', node: second } },
    { time: 0, move: { move: 'propose', node: first, value: 'new' } },
  ];
  return {
    optimisation: 'acceptors that refuse',
    situation: 'a proposer has crashed in a higher ballot',
    without: costOfValue({ cluster, moves, protocol: silentAcceptors }, 0),
    with: costOfValue({ cluster, moves }, 0),
  };
}

function phase1Once(): Saving {
  return {
    optimisation: 'phase 1 once for all slots',
    situation: 'a command of a log, on average of ten',
    without: costOfCommand({ cluster, protocol: logWithPhase1('each time') }, commands),
    with: costOfCommand({ cluster, protocol: logWithPhase1('once') }, commands),
  };
}

function votesToAll(): Saving {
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

/** The first two nodes are near each other. The other three are far away. */
const isNear = (node: NodeId): boolean => node === first || node === second;
const distance = (from: NodeId, to: NodeId): number => (isNear(from) === isNear(to) ? 1 : 3);

function smallerQuorums(): Saving {
  return {
    optimisation: 'smaller quorums for phase 2',
    situation: 'the same log, with three nodes far away',
    without: costWithQuorums(3, 3),
    with: costWithQuorums(4, 2),
  };
}

/** The cost of a command if so many promises and so many votes are enough. The leader asks for no more votes than that. */
function costWithQuorums(promises: number, votes: number): Cost {
  const open = openFlexible(setsOf(promises, nodes), setsOf(votes, nodes));
  const protocol = logWithPhase1('once', open);
  return costOfCommand({ cluster, protocol, limits: { spare: 0 }, distance }, commands);
}

/** All sets of so many nodes. */
function setsOf(size: number, among: readonly NodeId[]): readonly (readonly NodeId[])[] {
  const [one, ...others] = among;
  if (size === 0) return [[]];
  if (one === undefined) return [];
  return [...setsOf(size - 1, others).map((set) => [one, ...set]), ...setsOf(size, others)];
}

/** Acceptors that say nothing to a proposer whose ballot they refuse. */
const silentAcceptors: Protocol = {
  ...deployed,
  node(id, of) {
    const role = deployed.node(id, of);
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

/** When a leader goes through phase 1: once, or again for each command. */
type Phase1 = 'once' | 'each time';

const paxosTypes = new Set(['1a', '1b', '2a', '2b']);

/**
 * A log whose leader begins when its first client comes. Its members send only the messages of Paxos: signs of life, and
 * what brings up those that are behind, cost the same whatever is proposed.
 */
function logWithPhase1(
  when: Phase1,
  openReplica: LogProtocol['openReplica'] = deployedLog.openReplica,
): LogProtocol {
  return {
    ...deployedLog,
    openReplica(options, recovered) {
      const { replica, start } = openReplica(options, recovered);
      const step = (...inputs: readonly LogInput[]): LogStep => {
        const begins = inputs.some(({ type }) => type === 'propose') ? begin(options.id, replica, when) : [];
        const { atOnce, ...rest } = replica.step(...begins, ...inputs);
        const said = atOnce.filter((effect) => effect.type !== 'send' || paxosTypes.has(effect.message.type));
        return { ...rest, atOnce: said };
      };
      return { replica: withStep(replica, step), start };
    },
  };
}

/** The input that makes a member begin a ballot. One that leads takes it only from the leader: from itself. */
function begin(id: NodeId, { status }: Replica, when: Phase1): readonly LogInput[] {
  if (status.leader === undefined) return [{ type: 'lead' }];
  return when === 'once'
    ? []
    : [{ type: 'message', from: id, message: { type: 'lead', bal: status.ballot } }];
}

/**
 * Members that count promises by one family of quorums and votes by another, as FlexiblePaxos.tla does. A member has
 * one family; here it finds in it the one for what it is about to count.
 */
function openFlexible(
  promises: readonly (readonly NodeId[])[],
  votes: readonly (readonly NodeId[])[],
): LogProtocol['openReplica'] {
  return (options, recovered) => {
    let counted = promises;
    const quorums = {
      type: 'explicit',
      get quorums() {
        return counted;
      },
    } as const;
    const flexible = { ...options.cluster, quorums };
    const { replica, start } = deployedLog.openReplica({ ...options, cluster: flexible }, recovered);
    const step = (...inputs: readonly LogInput[]): LogStep => {
      const isVote = inputs.some((input) => input.type === 'message' && input.message.type === '2b');
      counted = isVote ? votes : promises;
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
