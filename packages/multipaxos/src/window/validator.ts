import type { LogConstants, LogEvent, Problem, Proposal, SlotVote, WindowLimits } from './event.js';
import { acceptorOf, checkGuards } from './guards.js';
import {
  addDroppedSlot,
  type Ballot,
  dropFirstSlot,
  findProposal,
  initialState,
  prune,
  type Slot,
  type WindowState,
} from './state.js';
import { recordLeaderBallot } from './unrecorded.js';

/**
 * An incremental trace validator for ReplicatedLog.tla. It keeps a sliding window of slots, so a trace can have any
 * length.
 */
export interface Window {
  /**
   * Validates and applies the next event.
   *
   * @returns undefined if the event is accepted. Otherwise the reason; the state is then unchanged, so another event
   * can be tried.
   */
  take(event: LogEvent): Problem | undefined;
  /** The number of slots in the window. */
  readonly size: number;
}

/** Retain 10,000 slots after all acceptors have compacted them, and at most 1,000,000 slots in total. */
export const defaultLimits: WindowLimits = { spare: 10_000, most: 1_000_000 };

/**
 * Creates a validator in the initial state.
 *
 * @throws InputError if the constants violate an assumption of the module
 */
export function newWindow(constants: LogConstants, limits: Partial<WindowLimits> = {}): Window {
  const state = initialState(constants, { ...defaultLimits, ...limits });
  return {
    take: (event) => applyIfValid(state, event),
    get size() {
      return state.slots.size;
    },
  };
}

export function applyIfValid(state: WindowState, event: LogEvent): Problem | undefined {
  const problem = checkGuards(state, event) ?? checkInvariants(state, event);
  if (problem === undefined) apply(state, event);
  return problem;
}

export function apply(state: WindowState, event: LogEvent): void {
  switch (event.action) {
    case 'Phase1a':
      getOrCreateBallot(state, event.params.b);
      return;
    case 'Phase1b':
      addPromise(state, event.params.a, event.params.b);
      return;
    case 'Phase2a': {
      const { b, s, v } = event.params;
      const ballot = getOrCreateBallot(state, b);
      const inferred = findProposal(state, b, s);
      if (inferred !== undefined) inferred.isInferred = false;
      else if (s >= state.firstSlot) getOrCreateSlot(state, s).proposals.push({ bal: b, val: v, voters: 0 });
      else addDroppedSlot(ballot, s);
      recordLeaderBallot(state, b);
      limitSize(state);
      return;
    }
    case 'Phase2b':
      acceptorOf(state, event.params.a).maxBal = event.params.b;
      addVote(state, event.params);
      return;
    case 'Execute': {
      const { a, s, v } = event.params;
      acceptorOf(state, a).done = s;
      // The slot is already marked as chosen, unless some of its votes are missing from the trace.
      if (s >= state.firstSlot) getOrCreateSlot(state, s).chosen = v;
      markChosen(state, s);
      limitSize(state);
      return;
    }
    case 'Snapshot':
    case 'Install': {
      const { a, s } = event.params;
      const acceptor = acceptorOf(state, a);
      acceptor.base = s;
      if (event.action === 'Install') acceptor.done = s;
      else state.snapshots.add(s);
      prune(state);
    }
  }
}

function addPromise(state: WindowState, a: string, b: number): void {
  const { bit, base, lastVotedSlot } = acceptorOf(state, a);
  acceptorOf(state, a).maxBal = b;
  const ballot = getOrCreateBallot(state, b);
  ballot.promises.push({ members: bit, base, lastVotedSlot });
  const promised = ballot.promises.reduce((set, { members }) => set | members, 0);
  for (const quorum of state.quorums) {
    if ((quorum & bit) === 0 || (promised & quorum) !== quorum) continue;
    const promises = ballot.promises.filter(({ members }) => (members & quorum) !== 0);
    ballot.quorums.push({
      members: quorum,
      base: Math.max(...promises.map((summary) => summary.base)),
      lastVotedSlot: Math.max(...promises.map((summary) => summary.lastVotedSlot)),
    });
  }
}

export function addVote(state: WindowState, { a, b, s, v }: SlotVote): void {
  const acceptor = acceptorOf(state, a);
  acceptor.lastVotedSlot = Math.max(acceptor.lastVotedSlot, s);
  if (s < state.firstSlot) return;
  const slot = getOrCreateSlot(state, s);
  const existing = findProposal(state, b, s);
  const proposal = existing ?? { bal: b, val: v, voters: 0, isInferred: true };
  if (existing === undefined) slot.proposals.push(proposal);
  proposal.voters |= acceptor.bit;
  if (slot.chosen !== undefined) return;
  if (!state.quorums.some((quorum) => (proposal.voters & quorum) === quorum)) return;
  slot.chosen = proposal.val;
  markChosen(state, 0);
}

/** Records that all slots up to `through` are chosen, and extends that prefix as far as possible. */
export function markChosen(state: WindowState, through: number): void {
  state.chosenThrough = Math.max(state.chosenThrough, through);
  while (state.slots.get(state.chosenThrough + 1)?.chosen !== undefined) state.chosenThrough += 1;
}

function limitSize(state: WindowState): void {
  if (state.slots.size > state.limits.most && state.firstSlot <= state.chosenThrough)
    dropFirstSlot(state, state.chosenThrough);
}

function getOrCreateBallot({ ballots }: WindowState, b: number): Ballot {
  const ballot = ballots.get(b) ?? { promises: [], quorums: [], filledThrough: 0, droppedRanges: [] };
  ballots.set(b, ballot);
  return ballot;
}

function getOrCreateSlot({ slots }: WindowState, s: number): Slot {
  let slot = slots.get(s);
  if (slot === undefined) {
    slot = { proposals: [], chosen: undefined };
    slots.set(s, slot);
  }
  return slot;
}

/**
 * Checks the invariants of ReplicatedLog.tla that an event could violate. They follow from the guards, so this is a
 * safety net against a bug in the guards here.
 *
 * The other invariants hold by construction. `OneCommandPerBallot`: a slot has one proposal per ballot.
 * `ExecutedChosen`, `ForgottenChosen` and `ForgottenExecuted`: only the length of each executed log is stored, and the
 * guards on that length enforce these invariants. `VotesKept`: votes are looked up in the 2b messages.
 */
export function checkInvariants(state: WindowState, event: LogEvent): Problem | undefined {
  if (event.action === 'Phase2a') return checkNamedSafe(state, event.params);
  if (event.action === 'Phase2b') {
    const { b, s } = event.params;
    // If the proposal was not recorded, this vote is the first evidence of it, so check its safety now.
    const unsafe = findProposal(state, b, s) === undefined ? checkNamedSafe(state, event.params) : undefined;
    return unsafe ?? checkAgreement(state, event.params);
  }
  return undefined;
}

/** Checks that a vote does not choose a second command for a slot. */
export function checkAgreement(state: WindowState, { a, b, s, v }: SlotVote): Problem | undefined {
  const chosen = state.slots.get(s)?.chosen;
  if (chosen === undefined || chosen === v) return undefined;
  const voters = (findProposal(state, b, s)?.voters ?? 0) | acceptorOf(state, a).bit;
  if (!state.quorums.some((quorum) => (voters & quorum) === quorum)) return undefined;
  return {
    type: 'violated',
    invariant: 'Agreement',
    because: `both ${chosen} and ${v} are chosen for slot ${s}`,
  };
}

/**
 * Checks the invariant `NamedSafe`: no lower ballot has chosen or can still choose another command for the slot
 * (`V(s)!SafeAt(b, v)`). Once true, it stays true, so it only needs to be checked when the command is proposed.
 */
function checkNamedSafe(
  { acceptors, quorums, slots }: WindowState,
  { b, s, v }: Proposal,
): Problem | undefined {
  for (const { bal, val, voters } of slots.get(s)?.proposals ?? []) {
    if (bal >= b || val === v) continue;
    let cannotVote = 0;
    for (const { bit, maxBal, unrecorded } of acceptors.values())
      if (Math.max(maxBal, unrecorded.ballot) > bal && (voters & bit) === 0) cannotVote |= bit;
    if (quorums.some((quorum) => (cannotVote & quorum) === quorum)) continue;
    const because = `ballot ${b} proposes ${v} for slot ${s}, but ballot ${bal} has chosen or can still choose ${val}`;
    return { type: 'violated', invariant: 'NamedSafe', because };
  }
  return undefined;
}
