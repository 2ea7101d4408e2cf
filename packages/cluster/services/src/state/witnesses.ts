import { unknownOrigin } from './divergence-record.js';

/** A member, as a witness of the correct state. */
export interface Witness {
  readonly replica: number;
  /** The replicas of which its state is an unverified copy. */
  readonly origins: readonly number[];
  /** Its digest at a checkpoint, or undefined if it has not reported one. */
  readonly digest: number | undefined;
}

/**
 * The digest of a clear majority: at least two independent witnesses, and more than half of all independent witnesses,
 * including those that have not reported. A copy of a state repeats its faults, so it counts together with its origin.
 */
export function majorityDigest(witnesses: readonly Witness[]): number | undefined {
  const total = countIndependent(witnesses);
  const majorities = [...new Set(witnesses.map(({ digest }) => digest))].filter((candidate) => {
    // A copy of unknown origin may repeat any other member.
    const agreeing = witnesses.filter(
      ({ digest, origins }) => digest === candidate && !origins.includes(unknownOrigin),
    );
    const support = countIndependent(agreeing);
    return candidate !== undefined && support >= 2 && 2 * support > total;
  });
  // Two digests can both qualify if copies have come to differ from their origins.
  return majorities.length === 1 ? majorities[0] : undefined;
}

export function hasMismatch(witnesses: readonly Witness[]): boolean {
  return new Set(witnesses.flatMap(({ digest }) => digest ?? [])).size > 1;
}

/** The number of groups that share no origin. */
function countIndependent(witnesses: readonly Witness[]): number {
  let groups: (readonly number[])[] = [];
  for (const { replica, origins } of witnesses) {
    const lineage = [replica, ...origins];
    const isRelated = (group: readonly number[]): boolean => group.some((other) => lineage.includes(other));
    groups = [...groups.filter((group) => !isRelated(group)), [lineage, ...groups.filter(isRelated)].flat()];
  }
  return groups.length;
}
