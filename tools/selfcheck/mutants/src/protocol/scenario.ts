import { type Cluster, clusterOf, type NodeId } from '@synod/roles';
import type { FaultName } from '@synod/simulator';
import { checks } from '../services/service-checks.js';

/** A cluster, what clients propose there, and what goes wrong. */
export interface Scenario {
  readonly name: string;
  readonly cluster: Cluster;
  readonly values: readonly string[];
  /** All, unless they are given. */
  readonly faults?: readonly FaultName[];
  /** Whether a node starts again from a ledger that was compacted. */
  readonly compacted?: boolean;
  /** Whether the cluster keeps a log, whose mistakes are in `@synod/replica`. */
  readonly log?: boolean;
  /** The name of a check of the services, whose mistakes are in `@synod/services`. Nothing else of the scenario counts then. */
  readonly check?: string;
}

const values = ['A', 'B', 'C'];

function nodes(count: number): readonly NodeId[] {
  return Array.from({ length: count }, (_, at) => `n${at + 1}`);
}

function scenario(name: string, acceptors: number, options: Partial<Cluster> = {}): Scenario {
  return { name, cluster: clusterOf(nodes(acceptors), options), values };
}

const some: Partial<Cluster> = { proposers: nodes(3), learners: nodes(3) };

/** Three nodes, each proposer, acceptor and learner. */
export const three: Scenario = scenario('three nodes', 3);

/** Three nodes whose ledgers are compacted. */
export const compacted: Scenario = { ...three, name: 'three nodes, ledgers compacted', compacted: true };

/** Three nodes that keep a log. */
const log: Scenario = { ...scenario('a log on three nodes', 3), values: [], log: true };

export const scenarios: readonly Scenario[] = [
  // Proposers who give each other little time, and messages that get lost: votes in many ballots.
  {
    ...scenario('five nodes that duel', 5, {
      ...some,
      timing: { retry: 60, tries: 1, backoff: { least: 5, most: 40 } },
    }),
    faults: ['loss', 'duplication', 'delay', 'reordering'],
  },
  // Time enough to ask again in a ballot, and disks that take long.
  {
    ...scenario('three nodes with slow disks', 3, {
      timing: { retry: 60, tries: 3, backoff: { least: 5, most: 40 } },
    }),
    faults: ['loss', 'delay', 'reordering', 'slow-disk'],
  },
  three,
  // A majority is as large as a minority of two: there is more to mix up.
  scenario('five nodes', 5, some),
  // Of an even number exactly one half is not a majority.
  scenario('four nodes', 4, some),
  // n1 has half of the weight.
  scenario('weights 2, 1, 1', 3, { quorums: { type: 'weighted', weights: { n1: 2, n2: 1, n3: 1 } } }),
  // Any three of four, as rows and columns.
  scenario('a grid of 2 by 2', 4, { ...some, quorums: { type: 'grid', rows: sets('n1 n2', 'n3 n4') } }),
  // Everybody needs n1, or all others.
  scenario('explicit quorums', 4, {
    ...some,
    quorums: { type: 'explicit', quorums: sets('n1 n2', 'n1 n3', 'n1 n4', 'n2 n3 n4') },
  }),
  // Votes go to n1, who tells the others.
  scenario('one distinguished learner', 3, { learning: { type: 'distinguished', learner: 'n1' } }),
  compacted,
  // Syncs fail, and machines crash later.
  {
    ...three,
    name: 'three nodes whose disks fail',
    faults: ['loss', 'delay', 'reordering', 'slow-disk', 'crash', 'failed-sync'],
  },
  // Little is known to everybody when one of them loses its ledger.
  { ...three, name: 'three nodes, one without its ledger', faults: ['loss', 'crash', 'lost-ledger'] },
  log,
  // Leaders are cut off, and others take over.
  { ...log, name: 'a log on three nodes that are cut off and crash', faults: ['partition', 'crash'] },
  // Of four votes, two are not enough.
  { ...scenario('a log on four nodes', 4), values: [], log: true },
  // The services, with one of their checks each.
  ...Object.keys(checks).map((check) => ({ ...three, name: check, values: [], check })),
];

function sets(...names: readonly string[]): readonly (readonly NodeId[])[] {
  return names.map((set) => set.split(' '));
}

/** The package that runs in a scenario. */
export function packageIn({ log: hasLog = false, check }: Scenario): 'replica' | 'roles' | 'services' {
  if (check !== undefined) return 'services';
  return hasLog ? 'replica' : 'roles';
}
