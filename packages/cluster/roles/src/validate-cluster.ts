import type { Cluster, Timing } from './cluster.js';
import type { NodeId } from './message.js';
import { type Quorums, quorumSystem } from './quorums.js';

/** A trace header lists all quorums, and their number can be exponential in the number of acceptors. */
const maxAcceptors = 16;

/**
 * Validates a configuration, and returns one message per problem. If quorums did not intersect, or two proposers shared
 * a ballot, two values could be chosen.
 */
export function validateCluster(cluster: Cluster): readonly string[] {
  const { acceptors, proposers, learners, quorums, learning, timing } = cluster;
  const problems: string[] = [];
  const reportIf = (isInvalid: boolean, message: string): void => {
    if (isInvalid) problems.push(message);
  };
  for (const [name, nodes] of Object.entries({ acceptors, proposers, learners })) {
    reportIf(nodes.length === 0, `there are no ${name}.`);
    const duplicate = nodes.find((node, i) => nodes.indexOf(node) !== i);
    reportIf(duplicate !== undefined, `${duplicate} is listed twice in ${name}.`);
  }
  const nonLearner = proposers.find((node) => !learners.includes(node));
  reportIf(
    nonLearner !== undefined,
    `proposer ${nonLearner} must also be a learner, so that it stops once a value is chosen.`,
  );
  const recipients =
    learning.type === 'all' ? [] : learning.type === 'set' ? learning.learners : [learning.learner];
  const unknownNode = recipients.find((node) => !learners.includes(node));
  reportIf(unknownNode !== undefined, `${unknownNode} is configured to receive votes, but is not a learner.`);
  reportIf(learning.type === 'set' && recipients.length === 0, 'no learner is configured to receive votes.');
  reportIf(
    acceptors.length > maxAcceptors,
    `at most ${maxAcceptors} acceptors are supported, because a trace header lists every quorum.`,
  );
  return [...problems, ...validateTiming(timing), ...validateQuorums(quorums, acceptors)];
}

function validateTiming({ retry, tries, backoff: { least, most } }: Timing): readonly string[] {
  const invalid = Object.entries({ retry, tries, least, most }).find(
    ([, number]) => !Number.isFinite(number) || number <= 0,
  );
  if (invalid !== undefined) return [`timing: ${invalid[0]} must be a positive number.`];
  return most < least ? ['timing: the maximum backoff is less than the minimum.'] : [];
}

/** Validates a quorum system, and returns at most one message. If it is valid, any two quorums intersect. */
export function validateQuorums(quorums: Quorums, acceptors: readonly NodeId[]): readonly string[] {
  switch (quorums.type) {
    case 'majority':
      return [];
    case 'weighted':
      return validateWeights(quorums.weights, acceptors);
    case 'grid':
      return validateGrid(quorums.rows, acceptors);
    case 'explicit':
      return validateExplicitQuorums(quorums.quorums, acceptors);
  }
}

function validateWeights(
  weights: Readonly<Record<NodeId, number>>,
  acceptors: readonly NodeId[],
): readonly string[] {
  const unknownNode = Object.keys(weights).find((node) => !acceptors.includes(node));
  if (unknownNode !== undefined) return [`${unknownNode} has a weight, but is not an acceptor.`];
  const invalid = acceptors.find((node) => !Number.isInteger(weights[node]) || (weights[node] ?? -1) < 0);
  if (invalid !== undefined) return [`the weight of ${invalid} must be a non-negative integer.`];
  // The sum must be exact: with rounding, two halves could each exceed half of the total.
  const sum = Object.values(weights).reduce((total, weight) => total + weight, 0);
  if (!Number.isSafeInteger(2 * sum)) return ['the sum of the weights is too large.'];
  const system = quorumSystem({ type: 'weighted', weights }, acceptors);
  return system.isQuorum(new Set(acceptors)) ? [] : ['at least one acceptor must have a positive weight.'];
}

function validateGrid(rows: readonly (readonly NodeId[])[], acceptors: readonly NodeId[]): readonly string[] {
  const cells = rows.flat();
  if (rows.some((row) => row.length !== rows[0]?.length)) return ['all grid rows must have the same length.'];
  const nonAcceptor = cells.find((node) => !acceptors.includes(node));
  if (nonAcceptor !== undefined) return [`${nonAcceptor} is in the grid, but is not an acceptor.`];
  const missingOrRepeated = acceptors.find((node) => cells.filter((other) => other === node).length !== 1);
  return missingOrRepeated === undefined
    ? []
    : [`${missingOrRepeated} must appear in the grid exactly once.`];
}

function validateExplicitQuorums(
  family: readonly (readonly NodeId[])[],
  acceptors: readonly NodeId[],
): readonly string[] {
  if (family.length === 0) return ['there are no quorums.'];
  const nonAcceptor = family.flat().find((node) => !acceptors.includes(node));
  if (nonAcceptor !== undefined) return [`${nonAcceptor} is in a quorum, but is not an acceptor.`];
  for (const [i, quorum] of family.entries()) {
    const disjoint = family.slice(i).find((other) => !other.some((node) => quorum.includes(node)));
    if (disjoint !== undefined) {
      return [
        `quorums {${quorum.join(', ')}} and {${disjoint.join(', ')}} do not intersect, ` +
          'so they could choose different values.',
      ];
    }
  }
  return [];
}
