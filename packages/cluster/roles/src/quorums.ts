import type { NodeId } from './message.js';

/** The configured rule for which sets of acceptors are quorums. */
export type Quorums =
  /** A quorum has more than half of the acceptors. */
  | { readonly type: 'majority' }
  /** A quorum has more than half of the weight. */
  | { readonly type: 'weighted'; readonly weights: Readonly<Record<NodeId, number>> }
  /** The acceptors form a grid. A quorum contains a full row and a full column. */
  | { readonly type: 'grid'; readonly rows: readonly (readonly NodeId[])[] }
  /** A quorum contains one of these sets, any two of which must intersect. */
  | { readonly type: 'explicit'; readonly quorums: readonly (readonly NodeId[])[] };

/** Decides which sets of acceptors are quorums. */
export interface QuorumSystem {
  /** Whether these acceptors include a quorum. */
  isQuorum(acceptors: ReadonlySet<NodeId>): boolean;
  /**
   * All minimal quorums: the constant `Quorum` of Paxos.tla. Their number can be exponential in the number of
   * acceptors, so use this only for clusters small enough to model.
   */
  smallest(): readonly (readonly NodeId[])[];
}

/** Creates the quorum system of a configuration, which must have passed `validateCluster`. */
export function quorumSystem(quorums: Quorums, acceptors: readonly NodeId[]): QuorumSystem {
  const isQuorum = createQuorumPredicate(quorums, acceptors);
  return { isQuorum, smallest: () => minimalSets(acceptors, isQuorum) };
}

function createQuorumPredicate(quorums: Quorums, acceptors: readonly NodeId[]): QuorumSystem['isQuorum'] {
  switch (quorums.type) {
    case 'majority':
      return (members) => 2 * count(acceptors, members) > acceptors.length;
    case 'weighted': {
      const weight = (nodes: readonly NodeId[]) =>
        sum(nodes.map((acceptor) => quorums.weights[acceptor] ?? 0));
      const totalWeight = weight(acceptors);
      return (members) => 2 * weight(acceptors.filter((acceptor) => members.has(acceptor))) > totalWeight;
    }
    case 'grid': {
      const { rows } = quorums;
      const columns = (rows[0] ?? []).map((_, column) => rows.map((row) => row[column] ?? ''));
      return (members) => containsOneOf(rows, members) && containsOneOf(columns, members);
    }
    case 'explicit':
      return (members) => containsOneOf(quorums.quorums, members);
  }
}

function count(acceptors: readonly NodeId[], members: ReadonlySet<NodeId>): number {
  return sum(acceptors.map((acceptor) => (members.has(acceptor) ? 1 : 0)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function containsOneOf(sets: readonly (readonly NodeId[])[], members: ReadonlySet<NodeId>): boolean {
  return sets.some((set) => set.every((acceptor) => members.has(acceptor)));
}

/**
 * A minimal quorum among these acceptors, if there is one. The specification uses the promises of exactly one quorum,
 * so promises from additional acceptors must be ignored.
 */
export function quorumAmong(
  quorums: QuorumSystem,
  acceptors: Iterable<NodeId>,
): ReadonlySet<NodeId> | undefined {
  const quorum = new Set(acceptors);
  if (!quorums.isQuorum(quorum)) return undefined;
  const needed = new Set(quorum);
  for (const acceptor of quorum) {
    needed.delete(acceptor);
    if (!quorums.isQuorum(needed)) needed.add(acceptor);
  }
  return needed;
}

/**
 * The minimal sets that satisfy a predicate, ordered by size. The predicate must be monotonic: it must also hold for
 * every superset.
 */
function minimalSets(
  nodes: readonly NodeId[],
  predicate: (set: ReadonlySet<NodeId>) => boolean,
): readonly (readonly NodeId[])[] {
  const minimal: NodeId[][] = [];
  for (const set of subsets(nodes)) {
    const satisfies = predicate(new Set(set));
    const isReducible =
      satisfies && set.some((node) => predicate(new Set(set.filter((other) => other !== node))));
    if (satisfies && !isReducible) minimal.push(set);
  }
  return minimal.toSorted((a, b) => a.length - b.length);
}

function* subsets(nodes: readonly NodeId[]): Iterable<NodeId[]> {
  const [first, ...rest] = nodes;
  if (first === undefined) return yield [];
  for (const set of subsets(rest)) yield [first, ...set];
  yield* subsets(rest);
}
