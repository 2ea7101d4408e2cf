import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import type { FaultName } from '@synod/simulator/internal';
import { checks } from '../services/checks.js';

/** A simulated cluster, the values that clients propose, and the faults to inject. */
export interface Scenario {
  /** Identifies the scenario in JSON, and stays the same across releases. */
  readonly name: string;
  /** The text that reports show. Defaults to the name. */
  readonly label?: string;
  readonly cluster: Cluster;
  readonly values: readonly string[];
  /** Defaults to all faults. */
  readonly faults?: readonly FaultName[];
  /** Whether nodes restart from a compacted WAL. */
  readonly compacted?: boolean;
  /** Whether the cluster runs a replicated log. If so, the scenario's seeded bugs patch `@synod/replica`. */
  readonly log?: boolean;
  /**
   * The name of a test in `checks` to run instead of a simulation. If set, the scenario's seeded bugs patch
   * `@synod/services`, and the other fields are ignored.
   */
  readonly check?: string;
}

const values = ['A', 'B', 'C'];

function nodes(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, i) => `n${i + 1}`);
}

function scenario(name: string, acceptors: number, options: Partial<Cluster> = {}): Scenario {
  return { name, cluster: clusterOf(nodes(acceptors), options), values };
}

const threeProposers: Partial<Cluster> = { proposers: nodes(3), learners: nodes(3) };

/** Three nodes, each of which is a proposer, an acceptor and a learner. */
export const threeNodes: Scenario = scenario('three nodes', 3);

export const compacted: Scenario = { ...threeNodes, name: 'three nodes, ledgers compacted', compacted: true };

/** A replicated log on three nodes. */
const log: Scenario = { ...scenario('a log on three nodes', 3), values: [], log: true };

const definitions: readonly Scenario[] = [
  // Short timeouts and message loss produce votes in many ballots.
  {
    ...scenario('five nodes that duel', 5, {
      ...threeProposers,
      timing: { retry: 60, tries: 1, backoff: { least: 5, most: 40 } },
    }),
    faults: ['loss', 'duplication', 'delay', 'reordering'],
  },
  // Several retries within a ballot, and slow disks.
  {
    ...scenario('three nodes with slow disks', 3, {
      timing: { retry: 60, tries: 3, backoff: { least: 5, most: 40 } },
    }),
    faults: ['loss', 'delay', 'reordering', 'slow-disk'],
  },
  threeNodes,
  // With five nodes, a minority has two members, which exposes more bugs.
  scenario('five nodes', 5, threeProposers),
  // With an even number of nodes, exactly half is not a majority.
  scenario('four nodes', 4, threeProposers),
  // n1 has half of the weight.
  scenario('weights 2, 1, 1', 3, { quorums: { type: 'weighted', weights: { n1: 2, n2: 1, n3: 1 } } }),
  // A quorum is a row plus a column, which is any three of the four nodes.
  scenario('a grid of 2 by 2', 4, {
    ...threeProposers,
    quorums: { type: 'grid', rows: sets('n1 n2', 'n3 n4') },
  }),
  // A quorum is n1 with any other node, or all the others.
  scenario('explicit quorums', 4, {
    ...threeProposers,
    quorums: { type: 'explicit', quorums: sets('n1 n2', 'n1 n3', 'n1 n4', 'n2 n3 n4') },
  }),
  // Votes go to n1, which notifies the other learners.
  scenario('one distinguished learner', 3, { learning: { type: 'distinguished', learner: 'n1' } }),
  compacted,
  // Syncs fail, and machines crash later.
  {
    ...threeNodes,
    name: 'three nodes whose disks fail',
    faults: ['loss', 'delay', 'reordering', 'slow-disk', 'crash', 'failed-sync'],
  },
  // One node loses its WAL. Message loss makes it likelier that its peers have not seen the lost state.
  { ...threeNodes, name: 'three nodes, one without its ledger', faults: ['loss', 'crash', 'lost-ledger'] },
  log,
  // Leaders are partitioned and replaced.
  { ...log, name: 'a log on three nodes that are cut off and crash', faults: ['partition', 'crash'] },
  // Two of four votes are not a quorum.
  { ...scenario('a log on four nodes', 4), values: [], log: true },
  // One scenario per service check.
  ...Object.keys(checks).map((check) => ({ ...threeNodes, name: check, values: [], check })),
];

/** Report labels by scenario name. The names themselves appear in JSON, and cannot change. */
const labels: Readonly<Record<string, string>> = {
  'five nodes that duel': 'five nodes, duelling proposers',
  'three nodes with slow disks': 'three nodes, slow disks',
  'weights 2, 1, 1': 'weighted quorums (2, 1, 1)',
  'a grid of 2 by 2': 'grid quorums (2 by 2)',
  'one distinguished learner': 'distinguished learner',
  'three nodes, ledgers compacted': 'three nodes, WAL compaction',
  'three nodes whose disks fail': 'three nodes, failed syncs',
  'three nodes, one without its ledger': 'three nodes, lost WAL',
  'a log on three nodes': 'three-node log',
  'a log on three nodes that are cut off and crash': 'three-node log, partitions and crashes',
  'a log on four nodes': 'four-node log',
  'ended sessions': 'session expiry',
  'waiting reads': 'linearizable reads',
  'lost places in a queue': 'expired lock waiters',
  'decided names': 'write-once registers',
  'members that are cut off': 'partitioned members',
  'a leader that was replaced': 'deposed leader',
  'leases on all members': 'replicated lease expiry',
  'times of sessions': 'session timeouts',
};

export const scenarios: readonly Scenario[] = definitions.map((definition) => {
  const label = labels[definition.name];
  return label === undefined ? definition : { ...definition, label };
});

function sets(...names: readonly string[]): readonly (readonly NodeId[])[] {
  return names.map((set) => set.split(' '));
}

/** The package that a scenario tests. */
export function packageUnderTest({ log: hasLog = false, check }: Scenario): 'replica' | 'roles' | 'services' {
  if (check !== undefined) return 'services';
  return hasLog ? 'replica' : 'roles';
}
