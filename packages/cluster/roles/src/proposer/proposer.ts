import type { Cluster } from '../paxos-cluster.js';
import type { Message, Message1b, Message2a, NodeId } from '../paxos-message.js';
import { quorumAmong, quorumSystem } from '../quorum/quorums.js';
import { type Effect, type Input, type Role, type Step, sendTo, waiting } from '../role.js';
import { begin, tryAgain, yieldTo } from './ballots.js';
import { newProposer, type ProposerContext, type ProposerState, type Reported } from './proposer-state.js';

/** The role of a proposer: it begins ballots and proposes values in them (Paxos!Phase1a and Phase2a). */
export function proposer(id: NodeId, cluster: Cluster): Role<ProposerState> {
  const context: ProposerContext = { id, cluster, quorums: quorumSystem(cluster.quorums, cluster.acceptors) };
  return {
    initial: newProposer,
    step: (state, input) => step(context, state, input),
    // The proposer may have sent a value in a ballot, so it never begins that ballot again. Records may come
    // in any order.
    restore: (state, record) =>
      record.type === 'ballot' ? { ...state, ballot: Math.max(state.ballot, record.bal) } : state,
  };
}

function step(context: ProposerContext, state: ProposerState, input: Input): Step<ProposerState> {
  switch (input.type) {
    case 'propose':
      // The first value stays: the proposer proposes no other one in a later ballot.
      return want(context, { ...state, value: state.value ?? input.value });
    case 'decided':
      return decided(state, input.val);
    case 'timeout':
      return input.timer.of === 'proposer' && input.timer.id === state.timer
        ? tryAgain(context, state, input.chance)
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
  chance: number,
): Step<ProposerState> {
  if (message.type === '1b') return hear(context, state, message);
  if (message.type === 'rejected') return yieldTo(context, state, from, message, chance);
  // A proposer that knows the chosen value leaves the answer to the learner of its node, which knows it too.
  if (message.type === 'finish' && state.phase.type !== 'decided') {
    return want(context, { ...state, askers: [...new Set([...state.askers, from])] });
  }
  return { state, effects: [] };
}

function want(context: ProposerContext, state: ProposerState): Step<ProposerState> {
  return state.phase.type === 'idle' ? begin(context, state) : { state, effects: [] };
}

function decided(state: ProposerState, val: string): Step<ProposerState> {
  // Learners that asked are told by another learner, or ask again.
  return {
    state: { ...state, phase: { type: 'decided', val }, askers: [], timer: state.timer + 1 },
    effects: [],
  };
}

/**
 * Counts a promise. Once a quorum has promised, the proposer asks for votes.
 *
 * @spec Paxos!Phase2a (Q1b)
 */
function hear(context: ProposerContext, state: ProposerState, message: Message1b): Step<ProposerState> {
  const { phase } = state;
  if (phase.type !== 'preparing' || message.bal !== state.ballot) return { state, effects: [] }; // m.bal = b}
  // No acceptor promises a ballot after it has voted in it or above.
  if (message.mbal >= message.bal) return { state, effects: [] };
  const promises = new Map(phase.promises).set(message.acc, { mbal: message.mbal, mval: message.mval });
  const heard: ProposerState = { ...state, phase: { ...phase, promises } };
  const quorum = quorumAmong(context.quorums, promises.keys());
  if (quorum === undefined) return { state: heard, effects: [] }; // \A a \in Q : \E m \in Q1b : m.acc = a
  const reported = [...promises].filter(([acceptor]) => quorum.has(acceptor)).map(([, vote]) => vote);
  const val = safeValue(reported, state.value);
  return val === undefined ? nothingChosen(heard) : propose(context, heard, val);
}

/**
 * Answers learners that asked whether a value was chosen: none was, and none will be below this ballot. The
 * proposer has no value of its own to propose.
 */
function nothingChosen(state: ProposerState): Step<ProposerState> {
  const message = { type: 'nothing', bal: state.ballot } as const;
  return {
    state: { ...state, phase: { type: 'idle' }, askers: [], timer: state.timer + 1 },
    effects: sendTo(state.askers, message),
  };
}

/**
 * The value that may be proposed after a quorum has reported its last votes. It is the value of the highest
 * ballot among them, since that may have been chosen; if there is none, any value will do. The number of
 * votes for a value does not matter.
 *
 * @param own the value that the proposer proposes if it is free to choose
 * @spec Paxos!Phase2a (Q1bv)
 */
export function safeValue(reported: readonly Reported[], own: string | undefined): string | undefined {
  let highest: Reported = { mbal: -1, mval: undefined };
  for (const vote of reported) {
    if (vote.mbal > highest.mbal) highest = vote; // \A mm \in Q1bv : m.mbal >= mm.mbal
  }
  return highest.mbal >= 0 ? highest.mval : own; // m.mval = v
}

/**
 * Asks for votes, once in each ballot.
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
  return waiting('proposer', { ...state, phase }, effects, cluster.timing.retry);
}
