import { isSubset } from '@synod/tla';
import type { Constants } from './state.js';

/** The advice for constants that violate QuorumAssumption. It is lazy, so that it never runs for valid ones. */
export function quorumAdvice(k: Constants): () => string {
  return () => wrongQuorums(k);
}

function wrongQuorums({ Acceptor, Quorum }: Constants): string {
  const stray = Quorum.elements.find((Q) => !isSubset(Q, Acceptor));
  if (stray !== undefined)
    return `the quorum ${stray.key} is not a subset of Acceptor = ${Acceptor.key}; change Quorum`;
  for (const Q1 of Quorum) {
    const Q2 = Quorum.elements.find((Q) => !Q.some((a) => Q1.has(a)));
    if (Q2 !== undefined) return `the quorums ${Q1.key} and ${Q2.key} are disjoint; change Quorum`;
  }
  return '';
}
