import type { NodeId } from '../paxos-message.js';

/** The rule in a configuration that decides which sets of acceptors are quorums. */
export type Quorums =
  /** A quorum has more than half of the acceptors. */
  | { readonly type: 'majority' }
  /** A quorum has more than half of the weight. */
  | { readonly type: 'weighted'; readonly weights: Readonly<Record<NodeId, number>> }
  /** The acceptors stand in rows of equal length. A quorum has a whole row and a whole column. */
  | { readonly type: 'grid'; readonly rows: readonly (readonly NodeId[])[] }
  /** A quorum has all acceptors of one of these sets, any two of which must intersect. */
  | { readonly type: 'explicit'; readonly quorums: readonly (readonly NodeId[])[] };

/** Decides which sets of acceptors are quorums. */
export interface QuorumSystem {
  /** Whether these acceptors include a quorum. */
  isQuorum(acceptors: ReadonlySet<NodeId>): boolean;
  /**
   * All quorums that need each of their members: the constant `Quorum` of Paxos.tla. Their number can grow
   * with two to the power of the acceptors, so this is for clusters small enough to model.
   */
  smallest(): readonly (readonly NodeId[])[];
}

/** The quorums of a configuration in which `clusterProblems` finds no problem. */
export function quorumSystem(quorums: Quorums, acceptors: readonly NodeId[]): QuorumSystem {
  const isQuorum = quorumTest(quorums, acceptors);
  return { isQuorum, smallest: () => smallestSets(acceptors, isQuorum) };
}

function quorumTest(quorums: Quorums, acceptors: readonly NodeId[]): QuorumSystem['isQuorum'] {
  switch (quorums.type) {
    case 'majority':
      return (among) => 2 * count(acceptors, among) > acceptors.length;
    case 'weighted': {
      const weight = (of: readonly NodeId[]) => sum(of.map((acceptor) => quorums.weights[acceptor] ?? 0));
      const all = weight(acceptors);
      return (among) => 2 * weight(acceptors.filter((acceptor) => among.has(acceptor))) > all;
    }
    case 'grid': {
      const { rows } = quorums;
      const columns = (rows[0] ?? []).map((_, column) => rows.map((row) => row[column] ?? ''));
      return (among) => someWhole(rows, among) && someWhole(columns, among);
    }
    case 'explicit':
      return (among) => someWhole(quorums.quorums, among);
  }
}

function count(acceptors: readonly NodeId[], among: ReadonlySet<NodeId>): number {
  return sum(acceptors.map((acceptor) => (among.has(acceptor) ? 1 : 0)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}

function someWhole(sets: readonly (readonly NodeId[])[], among: ReadonlySet<NodeId>): boolean {
  return sets.some((set) => set.every((acceptor) => among.has(acceptor)));
}

/**
 * A quorum among these acceptors that needs each of its members. Reports of other acceptors do not count: the
 * specification asks one quorum, and no larger set.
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
 * The smallest sets that pass a test, in order of size: without any one member they fail. Every superset of a
 * set that passes must pass too.
 */
function smallestSets(
  all: readonly NodeId[],
  passes: (set: ReadonlySet<NodeId>) => boolean,
): readonly (readonly NodeId[])[] {
  const found: NodeId[][] = [];
  for (const set of subsets(all)) {
    const enough = passes(new Set(set));
    const spare = enough && set.some((one) => passes(new Set(set.filter((other) => other !== one))));
    if (enough && !spare) found.push(set);
  }
  return found.toSorted((one, other) => one.length - other.length);
}

function* subsets(all: readonly NodeId[]): Iterable<NodeId[]> {
  const [first, ...rest] = all;
  if (first === undefined) return yield [];
  for (const set of subsets(rest)) yield [first, ...set];
  yield* subsets(rest);
}
