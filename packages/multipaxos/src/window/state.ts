import { InputError } from '@synod/tla';
import type { LogConstants, WindowLimits } from './event.js';

/** A set of acceptors as a bit mask, indexed by position in `acceptors`. */
export type AcceptorSet = number;

/** A command that a leader has proposed for a slot (2a), and the acceptors that have voted for it (2b). */
export interface SlotProposal {
  readonly bal: number;
  readonly val: string;
  voters: AcceptorSet;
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
  base: number;
  /** The highest slot in which it has ever voted. */
  lastVotedSlot: number;
}

/**
 * The promises of a set of acceptors. When they promised, they had compacted up to `base` and voted up to
 * `lastVotedSlot`.
 */
export interface PromiseSummary {
  readonly members: AcceptorSet;
  readonly base: number;
  readonly lastVotedSlot: number;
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
  settled: number;
  /** The dropped slots that were proposed in this ballot, as inclusive ranges: from, to, from, to, … */
  readonly dropped: number[];
}

/** The state of ReplicatedLog.tla, reduced to what later steps can depend on. */
export interface WindowState {
  readonly acceptors: ReadonlyMap<string, Acceptor>;
  readonly quorums: readonly AcceptorSet[];
  readonly noop: string;
  readonly limits: WindowLimits;
  readonly ballots: Map<number, Ballot>;
  readonly slots: Map<number, Slot>;
  /** The first slot in the window. All earlier slots are chosen. */
  first: number;
  /** Every slot up to this one is chosen. */
  chosen: number;
  /** The lengths of the snapshots. Each is a prefix of the chosen log. */
  readonly snapshots: Set<number>;
}

/**
 * The initial state (`Init`).
 *
 * @throws InputError if the constants violate an assumption of the module
 */
export function initialState(
  { acceptors, quorums, noop = 'noop' }: LogConstants,
  limits: WindowLimits,
): WindowState {
  if (acceptors.length === 0 || acceptors.length > 30)
    throw new InputError('constants', `expected 1 to 30 acceptors, got ${acceptors.length}.`);
  const byName = new Map(
    acceptors.map((name, i) => [name, { name, bit: 1 << i, maxBal: -1, done: 0, base: 0, lastVotedSlot: 0 }]),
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
    first: 1,
    chosen: 0,
    snapshots: new Set(),
  };
}

export function findProposal({ slots }: WindowState, b: number, s: number): SlotProposal | undefined {
  return slots.get(s)?.proposals.find(({ bal }) => bal === b);
}

/** `Named(b, s)`: whether `b` has a proposal for `s`. Also works for dropped slots. */
export function isProposed(state: WindowState, b: number, s: number): boolean {
  if (s >= state.first) return findProposal(state, b, s) !== undefined;
  const dropped = state.ballots.get(b)?.dropped ?? [];
  return dropped.some((from, i) => i % 2 === 0 && s >= from && s <= (dropped[i + 1] ?? 0));
}

/** Records that a dropped slot was proposed in a ballot. Usually this extends the last range. */
export function addDropped({ dropped }: Ballot, s: number): void {
  if (dropped.at(-1) === s - 1) dropped[dropped.length - 1] = s;
  else dropped.push(s, s);
}

/**
 * Drops the state that no later step can depend on. Called after an acceptor compacts.
 *
 * Once all acceptors have compacted a slot, none executes it or votes in it, and every quorum of a new ballot reports
 * it as compacted. The leader of an old ballot may still propose for it. To check that, it suffices to know which slots
 * the ballot has proposed, unless its phase 1 reported a vote in the slot.
 */
export function prune(state: WindowState): void {
  const { acceptors, ballots, snapshots, limits } = state;
  let [base, done, maxBal] = [Infinity, Infinity, Infinity];
  for (const acceptor of acceptors.values()) {
    base = Math.min(base, acceptor.base);
    done = Math.min(done, acceptor.done);
    maxBal = Math.min(maxBal, acceptor.maxBal);
  }
  while (state.first <= base - limits.spare) dropFirst(state);
  for (const length of snapshots) if (length <= done) snapshots.delete(length);
  // These ballots have no quorum of promises, and can no longer get one.
  for (const [b, { quorums }] of ballots) if (b <= maxBal && quorums.length === 0) ballots.delete(b);
}

/** Drops the oldest slot, which must be chosen. */
export function dropFirst(state: WindowState): void {
  const { ballots, slots } = state;
  for (const { bal } of slots.get(state.first)?.proposals ?? []) {
    const ballot = ballots.get(bal);
    if (ballot !== undefined) addDropped(ballot, state.first);
  }
  slots.delete(state.first);
  state.first += 1;
}
