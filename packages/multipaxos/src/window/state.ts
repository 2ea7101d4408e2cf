import { InputError } from '@synod/tla';
import type { LogConstants, WindowLimits } from './event.js';

/** A set of acceptors as a bit mask, indexed by position in `acceptors`. */
export type AcceptorSet = number;

/** A command that a leader has proposed for a slot (2a), and the acceptors that have voted for it (2b). */
export interface SlotProposal {
  readonly bal: number;
  readonly val: string;
  voters: AcceptorSet;
  /** Set if the proposal was not recorded, but is inferred from votes. */
  isInferred?: boolean;
}

export interface Slot {
  /** At most one for each ballot. */
  readonly proposals: SlotProposal[];
  chosen: string | undefined;
}

export interface Acceptor {
  readonly name: string;
  readonly bit: AcceptorSet;
  maxBal: number;
  /** `Len(done[a])`. The length suffices, because `Agreement` makes every executed log a prefix of one log. */
  done: number;
  /** The last slot that the acceptor has compacted into a snapshot. */
  base: number;
  /** The highest slot in which the acceptor has ever voted. */
  lastVotedSlot: number;
  unrecorded: UnrecordedBounds;
}

/** Bounds on the unrecorded steps of an acceptor: those before its trace's checkpoint, or in a gap in its trace. */
export interface UnrecordedBounds {
  /** The acceptor may have started, promised, proposed or voted in the ballots up to this one. */
  readonly ballot: number;
  /** The acceptor may have proposed or voted in the slots up to this one. Its last vote is known for slots above `done`. */
  readonly slot: number;
  /** The acceptor may have executed the slots up to this one. Checkpoints omit its votes in those slots. */
  readonly done: number;
  /** The acceptor may have taken snapshots up to this slot. */
  readonly base: number;
  /** The ballot in which the acceptor is known to have proposed nothing above `slot`, if any. */
  readonly checkpointLeaderBallot?: number | undefined;
  /**
   * The ballot of the acceptor's last recorded proposal since the checkpoint. A leader never resumes a ballot after a restart, so
   * the checkpoint bounds its earlier proposals in this ballot too.
   */
  readonly recordedLeaderBallot?: number;
}

const nothingUnrecorded: UnrecordedBounds = { ballot: -1, slot: 0, done: 0, base: 0 };

/**
 * The promises of a set of acceptors. When they promised, they had compacted up to `base` and voted up to
 * `lastVotedSlot`.
 */
export interface PromiseSummary {
  readonly members: AcceptorSet;
  readonly base: number;
  readonly lastVotedSlot: number;
  /** The votes that `members` reported for the slots up to this one are not in the trace. */
  readonly unknownThrough?: number;
}

/**
 * A started ballot (1a) and its promises (1b). The reported votes are not stored: an acceptor casts no vote in a lower
 * ballot after promising, so they can be looked up in the slots.
 */
export interface Ballot {
  readonly promises: PromiseSummary[];
  /** The quorums whose members have all promised. */
  readonly quorums: PromiseSummary[];
  /** Every slot up to this one is proposed in this ballot or chosen. */
  filledThrough: number;
  /** The slots that were proposed in this ballot and have left the window, as a flat list of inclusive ranges: [from, to, from, to, …]. */
  readonly droppedRanges: number[];
}

/** The state of ReplicatedLog.tla, reduced to what later steps can depend on. */
export interface WindowState {
  readonly acceptors: ReadonlyMap<string, Acceptor>;
  readonly quorums: readonly AcceptorSet[];
  readonly noop: string;
  readonly limits: WindowLimits;
  readonly ballots: Map<number, Ballot>;
  readonly slots: Map<number, Slot>;
  /** The first slot in the sliding window of slots kept in memory. All earlier slots are chosen. */
  firstSlot: number;
  /** Every slot up to this one is chosen. */
  chosenThrough: number;
  /** The lengths of the snapshots. Each is a prefix of the chosen log. */
  readonly snapshots: Set<number>;
  readonly leaderOf: LogConstants['leaderOf'];
  /** The highest `ballot` and `slot` of the acceptors' unrecorded steps. */
  unrecorded: Pick<UnrecordedBounds, 'ballot' | 'slot'>;
  /** Set when a guard is false for the recorded steps, but unrecorded steps could make it true. */
  assumesUnrecordedSteps: boolean;
}

/**
 * The initial state (`Init`).
 *
 * @throws InputError if the constants violate an assumption of the module
 */
export function initialState(
  { acceptors, quorums, noop = 'noop', leaderOf }: LogConstants,
  limits: WindowLimits,
): WindowState {
  if (acceptors.length === 0 || acceptors.length > 30)
    throw new InputError('constants', `expected 1 to 30 acceptors, got ${acceptors.length}.`);
  const byName = new Map(
    acceptors.map((name, i) => [
      name,
      { name, bit: 1 << i, maxBal: -1, done: 0, base: 0, lastVotedSlot: 0, unrecorded: nothingUnrecorded },
    ]),
  );
  const sets = quorums.map((quorum) => {
    const unknown = quorum.find((name) => !byName.has(name));
    if (unknown !== undefined)
      throw new InputError('constants', `${unknown} is in a quorum but is not an acceptor.`);
    return quorum.reduce((set, name) => set | (byName.get(name)?.bit ?? 0), 0);
  });
  if (sets.length === 0)
    throw new InputError('constants', 'there are no quorums, so no command could be chosen.');
  if (sets.some((a) => sets.some((b) => (a & b) === 0)))
    throw new InputError('constants', 'two quorums are disjoint, so they could choose different commands.');
  return {
    acceptors: byName,
    quorums: sets,
    noop,
    limits,
    ballots: new Map(),
    slots: new Map(),
    firstSlot: 1,
    chosenThrough: 0,
    snapshots: new Set(),
    leaderOf,
    unrecorded: nothingUnrecorded,
    assumesUnrecordedSteps: false,
  };
}

export function findProposal({ slots }: WindowState, b: number, s: number): SlotProposal | undefined {
  return slots.get(s)?.proposals.find(({ bal }) => bal === b);
}

/** `Named(b, s)`: whether `b` has a proposal for `s`. Also works for dropped slots. */
export function isProposed(state: WindowState, b: number, s: number): boolean {
  if (s >= state.firstSlot) {
    const proposal = findProposal(state, b, s);
    return proposal !== undefined && proposal.isInferred !== true;
  }
  const droppedRanges = state.ballots.get(b)?.droppedRanges ?? [];
  return droppedRanges.some((from, i) => i % 2 === 0 && s >= from && s <= (droppedRanges[i + 1] ?? 0));
}

/** Records that a dropped slot was proposed in a ballot. Usually this extends the last range. */
export function addDroppedSlot({ droppedRanges }: Ballot, s: number): void {
  if (droppedRanges.at(-1) === s - 1) droppedRanges[droppedRanges.length - 1] = s;
  else droppedRanges.push(s, s);
}

/**
 * Drops the state that no later step can depend on. Called after an acceptor compacts.
 *
 * Once all acceptors have compacted a slot, none executes it or votes in it, and every quorum of a new ballot reports
 * it as compacted. The leader of an old ballot may still propose for it. To check that, it suffices to know in which slots
 * the ballot has a proposal, unless its phase 1 reported a vote in the slot.
 */
export function prune(state: WindowState): void {
  const { acceptors, ballots, snapshots, limits } = state;
  let [base, maxBal] = [Infinity, Infinity];
  for (const acceptor of acceptors.values()) {
    base = Math.min(base, acceptor.base);
    maxBal = Math.min(maxBal, acceptor.maxBal);
  }
  while (state.firstSlot <= base - limits.spare) dropFirstSlot(state, base - limits.spare);
  // Compare with `base` rather than `done`, because a restart can roll an acceptor back to its snapshot.
  for (const length of snapshots) if (length <= base) snapshots.delete(length);
  // These ballots have no quorum of promises, and can no longer get one.
  for (const [b, { quorums }] of ballots)
    if (b <= maxBal && b > state.unrecorded.ballot && quorums.length === 0) ballots.delete(b);
}

/** Drops the oldest slot. It and all slots up to `limit` must be chosen. */
export function dropFirstSlot(state: WindowState, limit: number): void {
  const { ballots, slots } = state;
  if (!slots.has(state.firstSlot)) {
    // A trace that starts from checkpoints may lack billions of slots.
    let next = limit + 1;
    for (const slot of slots.keys()) next = Math.min(next, slot);
    state.firstSlot = next;
    return;
  }
  for (const { bal, isInferred } of slots.get(state.firstSlot)?.proposals ?? []) {
    const ballot = ballots.get(bal);
    if (ballot !== undefined && isInferred !== true) addDroppedSlot(ballot, state.firstSlot);
  }
  slots.delete(state.firstSlot);
  state.firstSlot += 1;
}
