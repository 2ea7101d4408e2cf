import type { LogConstants, LogEvent, Problem, Proposal, SlotVote, WindowLimits } from './event.js';
import { acceptorOf, checkGuards } from './guards.js';
import {
  addDropped,
  dropFirst,
  findProposal,
  initialState,
  prune,
  type Slot,
  type WindowState,
} from './state.js';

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

const defaultLimits: WindowLimits = { spare: 10_000, most: 1_000_000 };

/**
 * Creates a validator in the initial state.
 *
 * @throws InputError if the constants violate an assumption of the module
 */
export function newWindow(constants: LogConstants, limits: Partial<WindowLimits> = {}): Window {
  const state = initialState(constants, { ...defaultLimits, ...limits });
  return {
    take(event) {
      const problem = checkGuards(state, event) ?? checkInvariants(state, event);
      if (problem === undefined) apply(state, event);
      return problem;
    },
    get size() {
      return state.slots.size;
    },
  };
}

export function apply(state: WindowState, event: LogEvent): void {
  switch (event.action) {
    case 'Phase1a': {
      const { b } = event.params;
      if (!state.ballots.has(b)) state.ballots.set(b, { promises: [], quorums: [], settled: 0, dropped: [] });
      return;
    }
    case 'Phase1b':
      promise(state, event.params.a, event.params.b);
      return;
    case 'Phase2a': {
      const { b, s, v } = event.params;
      const ballot = state.ballots.get(b);
      if (s >= state.first) getOrCreateSlot(state, s).proposals.push({ bal: b, val: v, voters: 0 });
      else if (ballot !== undefined) addDropped(ballot, s);
      if (state.slots.size > state.limits.most && state.first <= state.chosen) dropFirst(state);
      return;
    }
    case 'Phase2b': {
      const { a, b, s } = event.params;
      vote(state, a, b, s);
      return;
    }
    case 'Execute':
      acceptorOf(state, event.params.a).done = event.params.s;
      return;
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

function promise(state: WindowState, a: string, b: number): void {
  const { bit, base, lastVotedSlot } = acceptorOf(state, a);
  acceptorOf(state, a).maxBal = b;
  const ballot = state.ballots.get(b);
  if (ballot === undefined) return;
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

function vote(state: WindowState, a: string, b: number, s: number): void {
  const acceptor = acceptorOf(state, a);
  acceptor.maxBal = b;
  acceptor.lastVotedSlot = Math.max(acceptor.lastVotedSlot, s);
  const proposal = findProposal(state, b, s);
  if (proposal === undefined) return;
  proposal.voters |= acceptor.bit;
  const slot = getOrCreateSlot(state, s);
  if (slot.chosen !== undefined) return;
  if (!state.quorums.some((quorum) => (proposal.voters & quorum) === quorum)) return;
  slot.chosen = proposal.val;
  while (state.slots.get(state.chosen + 1)?.chosen !== undefined) state.chosen += 1;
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
 * guards on it are these invariants. `VotesKept`: votes are looked up in the 2b messages.
 */
export function checkInvariants(state: WindowState, event: LogEvent): Problem | undefined {
  if (event.action === 'Phase2a') return checkNamedSafe(state, event.params);
  if (event.action === 'Phase2b') return checkAgreement(state, event.params);
  return undefined;
}

/** Checks that a vote does not choose a second command for a slot. */
function checkAgreement(state: WindowState, { a, b, s, v }: SlotVote): Problem | undefined {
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

/** `V(s)!SafeAt(b, v)`. It is stable, so it only needs to be checked when the command is proposed. */
function checkNamedSafe(
  { acceptors, quorums, slots }: WindowState,
  { b, s, v }: Proposal,
): Problem | undefined {
  for (const { bal, val, voters } of slots.get(s)?.proposals ?? []) {
    if (bal >= b || val === v) continue;
    let cannotVote = 0;
    for (const { bit, maxBal } of acceptors.values())
      if (maxBal > bal && (voters & bit) === 0) cannotVote |= bit;
    if (quorums.some((quorum) => (cannotVote & quorum) === quorum)) continue;
    const because = `ballot ${b} proposes ${v} for slot ${s}, but ballot ${bal} has chosen or can still choose ${val}`;
    return { type: 'violated', invariant: 'NamedSafe', because };
  }
  return undefined;
}
