import { exceedsMaxJump, maxBallotJump, nextBallot } from '../ballot.js';
import type { Timing } from '../cluster.js';
import type { Message, Message1a, NodeId, Rejection } from '../message.js';
import { type Effect, type Step, sendTo, withTimer } from '../role.js';
import type { ProposerContext, ProposerState } from './state.js';

/**
 * Starts the proposer's next ballot, above every ballot it has seen. The ballot is durable before any 1a is sent.
 *
 * @spec Paxos!Phase1a
 */
export function startBallot(context: ProposerContext, state: ProposerState): Step<ProposerState> {
  const { id, cluster } = context;
  const bal = hasQuorum(context, state)
    ? nextBallot(cluster, id, Math.max(state.ballot, state.highest))
    : undefined;
  if (bal === undefined) return stop(context, state);
  const message: Message1a = { type: '1a', bal }; // Send([type |-> "1a", bal |-> b])
  const effects: readonly Effect[] = [
    { type: 'persist', record: { type: 'ballot', bal } },
    { type: 'action', action: 'Phase1a', params: { b: bal }, sent: message },
    ...sendTo(cluster.acceptors, message),
  ];
  const phase = { type: 'preparing', promises: new Map(), asked: 1 } as const;
  return withTimer('proposer', { ...state, ballot: bal, phase }, effects, cluster.timing.retry);
}

/** Whether the acceptors that can still promise a new ballot include a quorum. */
function hasQuorum({ cluster, quorums }: ProposerContext, { lost: lostAcceptors }: ProposerState): boolean {
  return (
    lostAcceptors === undefined ||
    quorums.isQuorum(new Set(cluster.acceptors.filter((id) => !lostAcceptors.has(id))))
  );
}

/**
 * Makes the proposer idle, because the usable acceptors form no quorum, or it has no ballot left. The latter is
 * expected if `lastBallot` limits the ballots; otherwise a fault has exhausted the ballot numbers.
 */
function stop({ cluster }: ProposerContext, state: ProposerState): Step<ProposerState> {
  const effects = cluster.lastBallot === undefined ? [{ type: 'exhausted' } as const] : [];
  return { state: { ...state, phase: { type: 'idle' } }, effects };
}

/** Handles a timeout: retransmits, abandons the ballot after too many attempts, or ends the backoff. */
export function handleTimeout(
  context: ProposerContext,
  state: ProposerState,
  random: number,
): Step<ProposerState> {
  const { phase, ballot: bal } = state;
  if (phase.type === 'waiting') return startBallot(context, state);
  if (phase.type !== 'preparing' && phase.type !== 'proposing') return { state, effects: [] };
  const { acceptors, timing } = context.cluster;
  // Each ballot gets more attempts than the previous one. Otherwise slow replies would make every ballot fail.
  if (phase.asked >= timing.tries * (state.attempts + 1)) return backOff(context, state, random);
  const message: Message =
    phase.type === 'preparing' ? { type: '1a', bal } : { type: '2a', bal, val: phase.val };
  const recipients = acceptors.filter(
    (acceptor) => phase.type === 'proposing' || !phase.promises.has(acceptor),
  );
  const next = { ...state, phase: { ...phase, asked: phase.asked + 1 } };
  return withTimer('proposer', next, sendTo(recipients, message), timing.retry);
}

/**
 * Backs off when preempted by a higher ballot, so that the other proposer can finish. An implausibly high ballot may
 * come from one faulty acceptor, while the others still form a quorum. In that case the current ballot continues, and
 * the next ballot jumps towards the reported one.
 */
export function handleRejection(
  context: ProposerContext,
  state: ProposerState,
  from: NodeId,
  { bal, maxBal }: Rejection,
  random: number,
): Step<ProposerState> {
  const isActive = state.phase.type === 'preparing' || state.phase.type === 'proposing';
  const isCurrentBallot = isActive && bal === state.ballot;
  if (maxBal < bal)
    return isCurrentBallot ? raiseAcceptorBallot(context, state, from, maxBal) : { state, effects: [] };
  if (exceedsMaxJump(maxBal, Math.max(state.ballot, state.highest))) {
    return isCurrentBallot ? skipAcceptor(context, state, from, maxBal) : { state, effects: [] };
  }
  const updated = { ...state, highest: Math.max(state.highest, maxBal) };
  return isCurrentBallot ? backOff(context, updated, random) : { state: updated, effects: [] };
}

/**
 * Continues without an acceptor whose ballot is implausibly high. If this proposer owns no higher ballot, it marks the
 * acceptor as permanently lost, and stops unless the remaining acceptors include a quorum.
 */
function skipAcceptor(
  context: ProposerContext,
  state: ProposerState,
  acceptor: NodeId,
  maxBal: number,
): Step<ProposerState> {
  if (nextBallot(context.cluster, context.id, maxBal) !== undefined) {
    const highest = Math.max(state.highest, state.ballot + maxBallotJump);
    return { state: { ...state, highest }, effects: [] };
  }
  const withoutAcceptor = { ...state, lost: new Set(state.lost).add(acceptor) };
  return hasQuorum(context, withoutAcceptor)
    ? { state: withoutAcceptor, effects: [] }
    : stop(context, withoutAcceptor);
}

/** Waits before the next ballot, longer after each failure. */
function backOff(
  { cluster: { timing } }: ProposerContext,
  state: ProposerState,
  random: number,
): Step<ProposerState> {
  const next: ProposerState = { ...state, phase: { type: 'waiting' }, attempts: state.attempts + 1 };
  return withTimer('proposer', next, [], backoffDelay(timing, state.attempts, random));
}

/**
 * Raises the ballot of an acceptor that rejects the current ballot as implausibly high. The proposer starts an
 * intermediate ballot that the acceptor will promise, and repeats this until the gap is at most `maxBallotJump`. It
 * counts no promises and proposes no value in these ballots.
 *
 * @param maxBal the acceptor's ballot
 * @spec Paxos!Phase1a
 */
function raiseAcceptorBallot(
  { cluster: { proposers } }: ProposerContext,
  state: ProposerState,
  to: NodeId,
  maxBal: number,
): Step<ProposerState> {
  const { ballot } = state;
  // The acceptor's ballot has been raised in the meantime.
  if (!exceedsMaxJump(ballot, maxBal)) return { state, effects: [] };
  const offset = ballot % proposers.length;
  const limit = maxBal + maxBallotJump - offset;
  const message = { type: '1a', bal: limit - (limit % proposers.length) + offset } as const;
  return {
    state,
    effects: [
      { type: 'action', action: 'Phase1a', params: { b: message.bal }, sent: message },
      { type: 'send', to, message },
      { type: 'send', to, message: { type: '1a', bal: ballot } },
    ],
  };
}

/** The delay in milliseconds before a proposer's next ballot: exponential backoff with jitter. */
export function backoffDelay(
  { backoff: { least: min, most: max } }: Timing,
  attempts: number,
  random: number,
): number {
  const upperBound = Math.min(max, min * 2 ** Math.min(attempts, 30));
  return min + Math.floor(random * (upperBound - min));
}
