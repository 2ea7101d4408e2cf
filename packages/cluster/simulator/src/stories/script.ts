import type { Cluster, NodeId } from '@synod/roles';
import { defaultTiming } from '@synod/roles/internal';
import type { Move } from '../paxos/run.js';

/**
 * A cluster with acceptors a1, a2, … and N proposers p0, p1, …, where pI owns the ballots I, I+N, I+2N, …. Acceptors
 * send their votes to the learner l.
 */
export function storyCluster(
  acceptors: number,
  proposers: number,
  overrides: Partial<Cluster> = {},
): Cluster {
  const proposerIds = numbered(proposers, (i) => `p${i}`);
  return {
    name: 'story',
    acceptors: numbered(acceptors, (i) => `a${i + 1}`),
    proposers: proposerIds,
    learners: ['l', ...proposerIds],
    quorums: { type: 'majority' },
    learning: { type: 'distinguished', learner: 'l' },
    timing: defaultTiming,
    ...overrides,
  };
}

function numbered(count: number, name: (i: number) => string): readonly string[] {
  return Array.from({ length: count }, (_, i) => name(i));
}

// Building blocks for stories (scripted simulation scenarios). A `Move` is one simulator event, and `chance` is the
// random number that the node draws while handling it. Every disk write is synced immediately.

/** A client proposes a value to a proposer, which starts a ballot. */
export function propose(node: NodeId, value: string): readonly Move[] {
  return [{ move: 'propose', node, value }, sync(node)];
}

/** Delivers a message, and syncs the receiver's disk. */
export function deliver(type: string, bal: number, from: NodeId, to: NodeId, chance = 0): readonly Move[] {
  return [{ move: 'deliver', from, to, type, bal, ...(chance === 0 ? {} : { chance }) }, sync(to)];
}

/** Delivers a proposer's message to each acceptor in turn. */
export function deliverRequests(
  type: '1a' | '2a',
  bal: number,
  proposer: NodeId,
  acceptors: readonly NodeId[],
): readonly Move[] {
  return acceptors.flatMap((acceptor) => deliver(type, bal, proposer, acceptor));
}

/** Delivers each acceptor's response in turn. */
export function deliverResponses(
  type: '1b' | '2b' | 'rejected',
  bal: number,
  acceptors: readonly NodeId[],
  to: NodeId,
): readonly Move[] {
  return acceptors.flatMap((acceptor) => deliver(type, bal, acceptor, to));
}

/** Runs phase 1 with a quorum of acceptors, after which the proposer sends its 2a. */
export function prepare(bal: number, proposer: NodeId, acceptors: readonly NodeId[]): readonly Move[] {
  return [
    ...deliverRequests('1a', bal, proposer, acceptors),
    ...deliverResponses('1b', bal, acceptors, proposer),
  ];
}

/** Fires a role's timer. */
export function fireTimer(
  node: NodeId,
  of: 'proposer' | 'learner' = 'proposer',
  chance = 0,
): readonly Move[] {
  return [{ move: 'timeout', node, of, ...(chance === 0 ? {} : { chance }) }, sync(node)];
}

export function crash(...nodes: readonly NodeId[]): readonly Move[] {
  return nodes.map((node) => ({ move: 'crash', node }));
}

/** Drops the message from each sender to each receiver. */
export function lose(
  type: string,
  bal: number,
  from: readonly NodeId[],
  to: readonly NodeId[],
): readonly Move[] {
  return from.flatMap((sender) =>
    to.map((node): Move => ({ move: 'lose', from: sender, to: node, type, bal })),
  );
}

function sync(node: NodeId): Move {
  return { move: 'sync', node };
}
