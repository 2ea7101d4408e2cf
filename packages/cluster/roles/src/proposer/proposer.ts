import type { Cluster } from '../cluster.js';
import type { Message, Message1b, Message2a, NodeId } from '../message.js';
import { quorumAmong, quorumSystem } from '../quorums.js';
import { type Effect, type Input, type Role, type Step, sendTo, withTimer } from '../role.js';
import { handleRejection, handleTimeout, startBallot } from './ballots.js';
import { newProposer, type ProposerContext, type ProposerState, type ReportedVote } from './state.js';

/** The proposer role: it starts ballots and proposes values in them (Paxos!Phase1a and Phase2a). */
export function proposer(id: NodeId, cluster: Cluster): Role<ProposerState> {
  const context: ProposerContext = { id, cluster, quorums: quorumSystem(cluster.quorums, cluster.acceptors) };
  return {
    initial: newProposer,
    step: (state, input) => step(context, state, input),
    // The proposer may have proposed a value in a persisted ballot, so it never reuses one. Records may come in any
    // order.
    restore: (state, record) =>
      record.type === 'ballot' ? { ...state, ballot: Math.max(state.ballot, record.bal) } : state,
  };
}

function step(context: ProposerContext, state: ProposerState, input: Input): Step<ProposerState> {
  switch (input.type) {
    case 'propose':
      // The proposer keeps the first value, even in later ballots.
      return startIfIdle(context, { ...state, value: state.value ?? input.value });
    case 'decided':
      return handleDecided(state, input.val);
    case 'timeout':
      return input.timer.of === 'proposer' && input.timer.id === state.timer
        ? handleTimeout(context, state, input.chance)
        : { state, effects: [] };
    case 'message':
      return receive(context, state, input.from, input.message, input.chance);
    case 'query':
      return { state, effects: [] };
  }
}

function receive(
  context: ProposerContext,
  state: ProposerState,
  from: NodeId,
  message: Message,
  random: number,
): Step<ProposerState> {
  if (message.type === '1b') return handlePromise(context, state, message);
  if (message.type === 'rejected') return handleRejection(context, state, from, message, random);
  // Once the value is chosen, the node's learner knows it too, and sends the reply.
  if (message.type === 'finish' && state.phase.type !== 'decided') {
    return startIfIdle(context, { ...state, askers: [...new Set([...state.askers, from])] });
  }
  return { state, effects: [] };
}

function startIfIdle(context: ProposerContext, state: ProposerState): Step<ProposerState> {
  return state.phase.type === 'idle' ? startBallot(context, state) : { state, effects: [] };
}

function handleDecided(state: ProposerState, val: string): Step<ProposerState> {
  // Waiting learners are notified by another learner, or query again.
  return {
    state: { ...state, phase: { type: 'decided', val }, askers: [], timer: state.timer + 1 },
    effects: [],
  };
}

/**
 * Counts a promise, and starts phase 2 once a quorum has promised.
 *
 * @spec Paxos!Phase2a (Q1b)
 */
function handlePromise(
  context: ProposerContext,
  state: ProposerState,
  message: Message1b,
): Step<ProposerState> {
  const { phase } = state;
  if (phase.type !== 'preparing' || message.bal !== state.ballot) return { state, effects: [] }; // m.bal = b}
  // No correct acceptor promises a ballot after voting in it or in a higher one.
  if (message.mbal >= message.bal) return { state, effects: [] };
  const promises = new Map(phase.promises).set(message.acc, { mbal: message.mbal, mval: message.mval });
  const updated: ProposerState = { ...state, phase: { ...phase, promises } };
  const quorum = quorumAmong(context.quorums, promises.keys());
  if (quorum === undefined) return { state: updated, effects: [] }; // \A a \in Q : \E m \in Q1b : m.acc = a
  const reported = [...promises].filter(([acceptor]) => quorum.has(acceptor)).map(([, vote]) => vote);
  const val = safeValue(reported, state.value);
  return val === undefined ? nothingChosen(updated) : propose(context, updated, val);
}

/**
 * Notifies the waiting learners that no value was or will be chosen below this ballot. The proposer has no value of its
 * own to propose.
 */
function nothingChosen(state: ProposerState): Step<ProposerState> {
  const message = { type: 'nothing', bal: state.ballot } as const;
  return {
    state: { ...state, phase: { type: 'idle' }, askers: [], timer: state.timer + 1 },
    effects: sendTo(state.askers, message),
  };
}

/**
 * The value that is safe to propose after a quorum has reported its last votes. It is the value of the vote with the
 * highest ballot, because that value may have been chosen. If there is no vote, any value is safe. The number of votes
 * for a value does not matter.
 *
 * @param ownValue the value to propose if any value is safe
 * @spec Paxos!Phase2a (Q1bv)
 */
export function safeValue(
  reported: readonly ReportedVote[],
  ownValue: string | undefined,
): string | undefined {
  let highest: ReportedVote = { mbal: -1, mval: undefined };
  for (const vote of reported) {
    if (vote.mbal > highest.mbal) highest = vote; // \A mm \in Q1bv : m.mbal >= mm.mbal
  }
  return highest.mbal >= 0 ? highest.mval : ownValue; // m.mval = v
}

/**
 * Proposes a value, once per ballot.
 *
 * @spec Paxos!Phase2a
 */
function propose({ cluster }: ProposerContext, state: ProposerState, val: string): Step<ProposerState> {
  const message: Message2a = { type: '2a', bal: state.ballot, val }; // Send([type |-> "2a", bal |-> b, val |-> v])
  const effects: readonly Effect[] = [
    { type: 'action', action: 'Phase2a', params: { b: state.ballot, v: val }, sent: message },
    ...sendTo(cluster.acceptors, message),
  ];
  const phase = { type: 'proposing', val, asked: 1 } as const;
  return withTimer('proposer', { ...state, phase }, effects, cluster.timing.retry);
}
