import { isFar, longestLeap, nextBallot } from '../ballot.js';
import type { Timing } from '../paxos-cluster.js';
import type { Message, Message1a, NodeId, Rejection } from '../paxos-message.js';
import { type Effect, type Step, sendTo, waiting } from '../role.js';
import type { ProposerContext, ProposerState } from './proposer-state.js';

/**
 * Begins the proposer's next ballot above all that it has heard of. The ballot is in the ledger before
 * anybody hears of it.
 *
 * @spec Paxos!Phase1a
 */
export function begin(context: ProposerContext, state: ProposerState): Step<ProposerState> {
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
  return waiting('proposer', { ...state, ballot: bal, phase }, effects, cluster.timing.retry);
}

/** Whether the acceptors that can still take part in another ballot include a quorum. */
function hasQuorum({ cluster, quorums }: ProposerContext, { lost }: ProposerState): boolean {
  return lost === undefined || quorums.isQuorum(new Set(cluster.acceptors.filter((id) => !lost.has(id))));
}

/**
 * Stops beginning ballots. If the cluster has a last ballot, its model ends here; otherwise ballots were used
 * up by mistake.
 */
function stop({ cluster }: ProposerContext, state: ProposerState): Step<ProposerState> {
  const effects = cluster.lastBallot === undefined ? [{ type: 'exhausted' } as const] : [];
  return { state: { ...state, phase: { type: 'idle' } }, effects };
}

/** Asks again because time is up, or tries another ballot after some attempts in vain. */
export function tryAgain(
  context: ProposerContext,
  state: ProposerState,
  chance: number,
): Step<ProposerState> {
  const { phase, ballot: bal } = state;
  if (phase.type === 'waiting') return begin(context, state);
  if (phase.type !== 'preparing' && phase.type !== 'proposing') return { state, effects: [] };
  const { acceptors, timing } = context.cluster;
  // Each ballot gets more attempts than the last: otherwise all would fail if answers take longer than
  // `retry`.
  if (phase.asked >= timing.tries * (state.attempts + 1)) return wait(context, state, chance);
  const message: Message =
    phase.type === 'preparing' ? { type: '1a', bal } : { type: '2a', bal, val: phase.val };
  const silent = acceptors.filter((acceptor) => phase.type === 'proposing' || !phase.promises.has(acceptor));
  const asking = { ...state, phase: { ...phase, asked: phase.asked + 1 } };
  return waiting('proposer', asking, sendTo(silent, message), timing.retry);
}

/**
 * Gives way to a higher ballot: its proposer leads until time is up. But a ballot that is far higher may be a
 * mistake of one acceptor, and the others may still be a quorum: then this ballot goes on, and the next one
 * leaps towards the high one.
 */
export function yieldTo(
  context: ProposerContext,
  state: ProposerState,
  from: NodeId,
  { bal, maxBal }: Rejection,
  chance: number,
): Step<ProposerState> {
  const busy = state.phase.type === 'preparing' || state.phase.type === 'proposing';
  const current = busy && bal === state.ballot;
  if (maxBal < bal) return current ? lift(context, state, from, maxBal) : { state, effects: [] };
  if (isFar(maxBal, Math.max(state.ballot, state.highest))) {
    return current ? passOver(context, state, from, maxBal) : { state, effects: [] };
  }
  const heard = { ...state, highest: Math.max(state.highest, maxBal) };
  return current ? wait(context, heard, chance) : { state: heard, effects: [] };
}

/**
 * Goes on without an acceptor that takes part in a ballot far above. If this proposer has no ballot above
 * that one, the acceptor is lost for good, and the proposer stops unless the others include a quorum.
 */
function passOver(
  context: ProposerContext,
  state: ProposerState,
  acceptor: NodeId,
  maxBal: number,
): Step<ProposerState> {
  if (nextBallot(context.cluster, context.id, maxBal) !== undefined) {
    const highest = Math.max(state.highest, state.ballot + longestLeap);
    return { state: { ...state, highest }, effects: [] };
  }
  const without = { ...state, lost: new Set(state.lost).add(acceptor) };
  return hasQuorum(context, without) ? { state: without, effects: [] } : stop(context, without);
}

/** Waits before the next ballot, longer after every failure. */
function wait(
  { cluster: { timing } }: ProposerContext,
  state: ProposerState,
  chance: number,
): Step<ProposerState> {
  const after: ProposerState = { ...state, phase: { type: 'waiting' }, attempts: state.attempts + 1 };
  return waiting('proposer', after, [], backoffDelay(timing, state.attempts, chance));
}

/**
 * Brings up an acceptor that takes the current ballot for a mistake because it has only taken part in far
 * lower ones. The proposer begins a ballot in between that the acceptor does believe, and again until the
 * acceptor is near enough. No promises are counted for these ballots, and no value is proposed in them.
 *
 * @param maxBal the ballot that the acceptor takes part in
 * @spec Paxos!Phase1a
 */
function lift(
  { cluster: { proposers } }: ProposerContext,
  state: ProposerState,
  to: NodeId,
  maxBal: number,
): Step<ProposerState> {
  const { ballot } = state;
  // The acceptor has been brought up in the meantime.
  if (!isFar(ballot, maxBal)) return { state, effects: [] };
  const slice = ballot % proposers.length;
  const near = maxBal + longestLeap - slice;
  const message = { type: '1a', bal: near - (near % proposers.length) + slice } as const;
  return {
    state,
    effects: [
      { type: 'action', action: 'Phase1a', params: { b: message.bal }, sent: message },
      { type: 'send', to, message },
      { type: 'send', to, message: { type: '1a', bal: ballot } },
    ],
  };
}

/**
 * The time in milliseconds that a proposer waits before its next ballot: by chance, and longer after every
 * failure.
 */
export function backoffDelay({ backoff: { least, most } }: Timing, attempts: number, chance: number): number {
  const longest = Math.min(most, least * 2 ** Math.min(attempts, 30));
  return least + Math.floor(chance * (longest - least));
}
