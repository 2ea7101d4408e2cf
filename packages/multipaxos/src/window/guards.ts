import type { FalseGuard, LogEvent, Problem, Proposal } from './event.js';
import {
  type Acceptor,
  type AcceptorSet,
  findProposal,
  isProposed,
  type PromiseSummary,
  type SlotProposal,
  type WindowState,
} from './state.js';
import {
  assume,
  mayBeChosen,
  mayHaveProposed,
  mayHaveSnapshot,
  mayHaveStarted,
  possibleQuorums,
} from './unrecorded.js';

/**
 * Evaluates the guards of an event's action, as ReplicatedLog.tla defines them.
 *
 * @returns why the action is not enabled or cannot be checked, or undefined if it is enabled
 */
export function checkGuards(state: WindowState, event: LogEvent): Problem | undefined {
  const falseGuards = checkDomains(state, event);
  const inconclusive = falseGuards.length === 0 ? evaluateGuards(state, event, falseGuards) : undefined;
  return falseGuards.length === 0 ? inconclusive : { type: 'refused', guards: falseGuards };
}

/** Checks that the parameters are in the sets that `Next` quantifies over. */
function checkDomains({ acceptors }: WindowState, { params }: LogEvent): FalseGuard[] {
  const falseGuards: FalseGuard[] = [];
  if ('a' in params && !acceptors.has(params.a))
    falseGuards.push({
      guard: 'a \\in Acceptor',
      because: `the acceptors are ${[...acceptors.keys()].join(', ')}`,
    });
  if ('b' in params && !(Number.isSafeInteger(params.b) && params.b >= 0))
    falseGuards.push({
      guard: 'b \\in Ballot',
      because: `expected a ballot (0, 1, 2, ...), got ${params.b}`,
    });
  if ('s' in params && !(Number.isSafeInteger(params.s) && params.s >= 1))
    falseGuards.push({ guard: 's \\in Slot', because: `expected a slot (1, 2, 3, ...), got ${params.s}` });
  return falseGuards;
}

/**
 * Appends the false guards to `falseGuards`.
 *
 * @returns an inconclusive result if a guard depends on a slot that is no longer retained; it matters only if no guard is false
 */
function evaluateGuards(state: WindowState, event: LogEvent, falseGuards: FalseGuard[]): Problem | undefined {
  const fail = (guard: string, because: string): void => {
    falseGuards.push({ guard, because });
  };
  switch (event.action) {
    case 'Phase1a':
      return undefined;
    case 'Phase1b': {
      const { a, b } = event.params;
      const { maxBal } = acceptorOf(state, a);
      if (!(b > maxBal)) fail('b > maxBal[a]', `maxBal[${a}] is ${maxBal}`);
      else if (!state.ballots.has(b) && !assume(state, mayHaveStarted(state, b)))
        fail('[type |-> "1a", bal |-> b] \\in msgs', `ballot ${b} has not been started`);
      return undefined;
    }
    case 'Phase2a': {
      const { b, s, v } = event.params;
      const existingValue = findProposal(state, b, s)?.val;
      if (isProposed(state, b, s) || (existingValue ?? v) !== v) {
        fail(
          '~ Named(b, s)',
          `ballot ${b} already has a proposal for slot ${s}${existingValue === undefined ? '' : `: ${existingValue}`}`,
        );
      }
      return checkQuorumGuard(state, { b, s, v }, fail);
    }
    case 'Phase2b': {
      const { a, b, s, v } = event.params;
      const { base, maxBal } = acceptorOf(state, a);
      const proposal = findProposal(state, b, s);
      if (s >= state.firstSlot && !isSent(state, event.params, proposal)) {
        fail(
          '[type |-> "2a", bal |-> b, slot |-> s, val |-> v] \\in msgs',
          `ballot ${b} proposed ${proposal === undefined || proposal.val === v ? 'no command' : `command ${proposal.val}`} for slot ${s}`,
        );
      }
      if (!(b >= maxBal)) fail('b >= maxBal[a]', `maxBal[${a}] is ${maxBal}`);
      if (!(s > base)) fail('s > base[a]', `base[${a}] is ${base}`);
      return s < state.firstSlot ? outsideWindow(state, s) : undefined;
    }
    case 'Execute': {
      const { a, s, v } = event.params;
      const { done } = acceptorOf(state, a);
      const chosen = state.slots.get(s)?.chosen;
      if (s !== done + 1) fail('s = Len(done[a]) + 1', `Len(done[${a}]) is ${done}`);
      if (s >= state.firstSlot && chosen !== v && !assume(state, mayBeChosen(state, s, v)))
        fail('v \\in Chosen(s)', `${chosen ?? 'nothing'} is chosen for slot ${s}`);
      return s < state.firstSlot ? outsideWindow(state, s) : undefined;
    }
    case 'Snapshot': {
      const { a, s } = event.params;
      const { base, done } = acceptorOf(state, a);
      if (!(s > base)) fail('s > base[a]', `base[${a}] is ${base}`);
      if (!(s <= done)) fail('s <= Len(done[a])', `Len(done[${a}]) is ${done}`);
      return undefined;
    }
    case 'Install': {
      const { a, s } = event.params;
      const { done } = acceptorOf(state, a);
      if (!(s > done)) fail('s > Len(done[a])', `Len(done[${a}]) is ${done}`);
      else if (!state.snapshots.has(s) && !assume(state, mayHaveSnapshot(state, a, s)))
        fail('Len(m.log) = s', `no member has taken a snapshot of ${s} slots`);
      return undefined;
    }
    default:
      fail('Next', `the specification has no action ${(event as { readonly action: string }).action}`);
      return undefined;
  }
}

/** Whether the 2a message is in `msgs`. */
function isSent(state: WindowState, { b, s, v }: Proposal, proposal: SlotProposal | undefined): boolean {
  if (proposal !== undefined && proposal.val !== v) return false;
  return (
    (proposal !== undefined && proposal.isInferred !== true) || assume(state, mayHaveProposed(state, b, s))
  );
}

/** Looks up an acceptor that `checkDomains` has already validated. */
export function acceptorOf({ acceptors }: WindowState, a: string): Acceptor {
  return acceptors.get(a) as Acceptor;
}

function outsideWindow({ firstSlot }: WindowState, s: number): Problem {
  const because = `the event refers to slot ${s}, but only the slots from ${firstSlot} on are retained`;
  return { type: 'unjudged', because };
}

/** `\E Q \in Quorum : Answered(b, Q) /\ Allows(b, Q, s, v)` */
function checkQuorumGuard(
  state: WindowState,
  proposal: Proposal,
  fail: (guard: string, because: string) => void,
): Problem | undefined {
  const { b, s } = proposal;
  const quorums = possibleQuorums(state, b);
  let isInconclusive = false;
  let isUnrecorded = false;
  const reasons = new Set<string>();
  for (const quorum of quorums) {
    const reason = allows(state, quorum, proposal);
    if (reason === undefined) return undefined;
    if (reason === 'dropped') isInconclusive = true;
    else if (reason === 'unrecorded') isUnrecorded = true;
    else reasons.add(reason);
  }
  if (assume(state, isUnrecorded)) return undefined;
  if (isInconclusive) return outsideWindow(state, s);
  const because = quorums.length === 0 ? `no quorum has promised ballot ${b}` : [...reasons].join('; ');
  fail('\\E Q \\in Quorum : Answered(b, Q) /\\ Allows(b, Q, s, v)', because);
  return undefined;
}

/**
 * `Allows(b, Q, s, v)`. Returns undefined if it holds, or the reason why it is false. If it cannot be evaluated, returns
 * `dropped` (the slot is no longer retained) or `unrecorded` (it depends on steps that are missing from the trace).
 */
function allows(
  state: WindowState,
  { members, base, lastVotedSlot, unknownThrough = 0 }: PromiseSummary,
  { b, s, v }: Proposal,
): string | undefined {
  const { noop } = state;
  if (s <= base) return `a member of a quorum that promised has compacted the slots up to ${base}`;
  if (s <= unknownThrough) return 'unrecorded';
  if (s <= lastVotedSlot) {
    if (s < state.firstSlot) return 'dropped';
    const last = lastVote(state, members, b, s);
    if (last !== undefined) {
      if (v === last.val) return undefined;
      return `the highest vote that a quorum reported for slot ${s} is for ${last.val}, in ballot ${last.bal}`;
    }
    if (s < lastVotedSlot)
      return v === noop
        ? undefined
        : `slot ${s} is a gap before slot ${lastVotedSlot}, so only ${noop} may be proposed`;
  }
  if (v === noop) return `slot ${s} is not a gap, so ${noop} may not be proposed`;
  const filledThrough = filledPrefixEnd(state, b, s - 1);
  if (filledThrough >= s - 1) return undefined;
  if (state.unrecorded.slot === Infinity) return 'unrecorded';
  return `slot ${filledThrough + 1} is neither proposed in ballot ${b} nor chosen`;
}

/** The proposal with the highest ballot below `b` that one of `members` voted for in a slot. */
function lastVote(
  { slots }: WindowState,
  members: AcceptorSet,
  b: number,
  s: number,
): SlotProposal | undefined {
  let last: SlotProposal | undefined;
  for (const proposal of slots.get(s)?.proposals ?? []) {
    if (proposal.bal < b && (proposal.voters & members) !== 0 && proposal.bal > (last?.bal ?? -1))
      last = proposal;
  }
  return last;
}

/** The end of the prefix of slots that are all proposed in `b` or chosen. Stops searching at `limit`. */
function filledPrefixEnd(state: WindowState, b: number, limit: number): number {
  const ballot = state.ballots.get(b);
  // If the trace starts from a checkpoint, the slots before the checkpoint are assumed to be filled.
  const assumedFilled = Number.isFinite(state.unrecorded.slot) ? state.unrecorded.slot : 0;
  let slot = Math.max(ballot?.filledThrough ?? 0, state.chosenThrough, assumedFilled);
  while (slot < limit && (state.slots.get(slot + 1)?.chosen !== undefined || isProposed(state, b, slot + 1)))
    slot += 1;
  if (ballot !== undefined) ballot.filledThrough = slot;
  return slot;
}
