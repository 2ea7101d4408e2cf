import type { Acceptor, AcceptorSet, PromiseSummary, WindowState } from './state.js';

// A trace that starts from checkpoints lacks some steps. These functions decide whether those steps could have made a
// guard true. If they could not, the guard is false, and the event is rejected as in a complete trace.

/** Returns `isPossible`. If it is true, records that the current event relies on unrecorded steps. */
export function assume(state: WindowState, isPossible: boolean): boolean {
  if (isPossible) state.assumesUnrecordedSteps = true;
  return isPossible;
}

function leadersOf({ acceptors, leaderOf }: WindowState, b: number): readonly Acceptor[] {
  return [...acceptors.values()].filter(({ name }) => leaderOf === undefined || leaderOf(b) === name);
}

export function mayHaveStarted(state: WindowState, b: number): boolean {
  return leadersOf(state, b).some(({ unrecorded }) => b <= unrecorded.ballot);
}

/**
 * A crashed leader may have sent a proposal that it had not persisted, so the bound `unrecorded.slot` applies only to a
 * ballot that the leader was still leading at its checkpoint.
 */
export function mayHaveProposed(state: WindowState, b: number, s: number): boolean {
  return leadersOf(state, b).some(
    ({ unrecorded }) =>
      b <= unrecorded.ballot &&
      (s <= unrecorded.slot ||
        (b !== unrecorded.checkpointLeaderBallot && b !== unrecorded.recordedLeaderBallot)),
  );
}

/** Called for each recorded proposal. Remembers its ballot `b` if the leader may have started `b` before its checkpoint. */
export function recordLeaderBallot(state: WindowState, b: number): void {
  if (b > state.unrecorded.ballot || state.leaderOf === undefined) return;
  const leader = state.acceptors.get(state.leaderOf(b) ?? '');
  if (leader !== undefined && leader.unrecorded.recordedLeaderBallot !== b)
    leader.unrecorded = { ...leader.unrecorded, recordedLeaderBallot: b };
}

/** Whether an acceptor other than `a` may have taken an unrecorded snapshot of `s` slots. */
export function mayHaveSnapshot({ acceptors }: WindowState, a: string, s: number): boolean {
  return [...acceptors.values()].some(({ name, unrecorded }) => name !== a && s <= unrecorded.base);
}

/** Whether the recorded votes for `v`, together with unrecorded votes, could form a quorum in one ballot. */
export function mayBeChosen({ acceptors, quorums, slots }: WindowState, s: number, v: string): boolean {
  const slot = slots.get(s);
  if (slot?.chosen !== undefined) return false;
  const proposals = slot?.proposals ?? [];
  const isPossible = (bal: number, voters: AcceptorSet): boolean => {
    let possible = voters;
    for (const { bit, unrecorded } of acceptors.values()) {
      if (s > unrecorded.slot || bal > unrecorded.ballot) continue;
      // For each unexecuted slot, a checkpoint has the acceptor's last vote, so only a superseded vote can be unrecorded.
      const isSuperseded = proposals.some(
        (p) => (p.voters & bit) !== 0 && p.bal > bal && p.bal <= unrecorded.ballot,
      );
      if (s <= unrecorded.done || isSuperseded) possible |= bit;
    }
    return quorums.some((quorum) => (possible & quorum) === quorum);
  };
  return isPossible(0, 0) || proposals.some((p) => p.val === v && isPossible(p.bal, p.voters));
}

/**
 * The quorums that have or may have promised ballot `b`. An acceptor whose checkpoint has a ballot of at least `b`
 * counts as having promised `b`. For the slots above `unrecorded.slot`, this is equivalent to a promise that reports no
 * votes: the acceptor had not voted in those slots, and can no longer vote in a lower ballot.
 */
export function possibleQuorums(state: WindowState, b: number): readonly PromiseSummary[] {
  const ballot = state.ballots.get(b);
  if (state.unrecorded.ballot < 0 && state.unrecorded.slot === 0) return ballot?.quorums ?? [];
  const summaries: PromiseSummary[] = [];
  for (const members of state.quorums) {
    const summary = { members, base: 0, lastVotedSlot: 0, unknownThrough: 0 };
    let hasPromised = true;
    for (const { bit, unrecorded } of state.acceptors.values()) {
      if ((members & bit) === 0) continue;
      const promise = ballot?.promises.find((one) => one.members === bit);
      hasPromised &&= promise !== undefined || b <= unrecorded.ballot;
      summary.base = Math.max(summary.base, promise?.base ?? 0);
      summary.lastVotedSlot = Math.max(summary.lastVotedSlot, promise?.lastVotedSlot ?? 0);
      summary.unknownThrough = Math.max(
        summary.unknownThrough,
        b <= unrecorded.ballot ? unrecorded.slot : unrecorded.done,
      );
    }
    if (hasPromised) summaries.push(summary);
  }
  return summaries;
}
