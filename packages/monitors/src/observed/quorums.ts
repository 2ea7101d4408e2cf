/** The sizes of the quorums among a number of voters, for a library that does not use majorities. */
export interface QuorumSizes {
  readonly voters: number;
  readonly election: number;
  readonly commit: number;
}

export type Purpose = 'election' | 'commit';

/** Whether enough of the voters satisfy the predicate. */
export function hasQuorum(
  quorums: readonly QuorumSizes[],
  purpose: Purpose,
  voters: readonly string[],
  has: (server: string) => boolean,
): boolean {
  let count = 0;
  for (const voter of voters) if (has(voter)) count += 1;
  const declared = quorums.find((sizes) => sizes.voters === voters.length);
  return declared === undefined ? 2 * count > voters.length : count >= declared[purpose];
}

/** Reads the header's constant Quorums. */
export function readQuorums(json: unknown, fail: (problem: string) => never): readonly QuorumSizes[] {
  if (!Array.isArray(json) || !json.every(isQuorumSizes))
    return fail(
      'expected an array such as [{"voters": 4, "election": 3, "commit": 2}], with sizes from 1 to "voters"',
    );
  if (new Set(json.map(({ voters }) => voters)).size < json.length)
    fail('a number of voters is listed twice');
  for (const { voters, election, commit } of json) {
    if (election + commit <= voters)
      fail(
        `quorums of ${election} and ${commit} out of ${voters} need not intersect, so a leader could lack committed entries`,
      );
  }
  return json;
}

function isQuorumSizes(json: unknown): json is QuorumSizes {
  const { voters, election, commit, ...others } = Object(json) as QuorumSizes;
  const isSize = (size: number): boolean => Number.isInteger(size) && size >= 1 && size <= voters;
  return [voters, election, commit].every(isSize) && Object.keys(others).length === 0;
}
