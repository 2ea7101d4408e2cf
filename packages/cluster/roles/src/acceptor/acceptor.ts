import { isFar } from '../ballot.js';
import type { Cluster } from '../paxos-cluster.js';
import type { Message1a, Message1b, Message2a, Message2b, NodeId } from '../paxos-message.js';
import { type Input, type LedgerRecord, type Role, type Step, sendTo } from '../role.js';

/** The state of an acceptor. All of it is in the ledger. */
export interface AcceptorState {
  /** The highest ballot that the acceptor has taken part in, or -1. */
  readonly maxBal: number;
  /** The ballot of its last vote, or -1. */
  readonly maxVBal: number;
  /** The value of that vote. */
  readonly maxVal: string | undefined;
}

/** Paxos!Init. */
export const newAcceptor: AcceptorState = { maxBal: -1, maxVBal: -1, maxVal: undefined };

/** The role of an acceptor: it promises and votes (Paxos!Phase1b and Phase2b). */
export function acceptor(id: NodeId, cluster: Cluster): Role<AcceptorState> {
  const learners = votesGoTo(cluster);
  return {
    initial: newAcceptor,
    step: (state, input) => step(id, learners, state, input),
    restore,
  };
}

function step(
  id: NodeId,
  learners: readonly NodeId[],
  state: AcceptorState,
  input: Input,
): Step<AcceptorState> {
  if (input.type === 'message') {
    const { from, message } = input;
    if (message.type === '1a') return promise(id, state, message, from);
    if (message.type === '2a') return vote(id, state, message, from, learners);
    if (message.type === 'ask') return tell(id, state, from);
  }
  return { state, effects: [] };
}

/**
 * Restores the state from one record. A compacted ledger may have its records in any order, so no record
 * lowers a ballot.
 */
function restore(state: AcceptorState, record: LedgerRecord): AcceptorState {
  if (record.type === 'ballot') return state;
  const { bal } = record;
  const promised = { ...state, maxBal: Math.max(state.maxBal, bal) };
  if (record.type === 'promise' || bal <= state.maxVBal) return promised;
  return { ...promised, maxVBal: bal, maxVal: record.val };
}

/**
 * Promises to take part in no ballot below this one.
 *
 * @spec Paxos!Phase1b
 */
function promise(
  acc: NodeId,
  state: AcceptorState,
  { bal }: Message1a,
  proposer: NodeId,
): Step<AcceptorState> {
  if (bal < state.maxBal || isFar(bal, state.maxBal)) return rejected(state, bal, proposer); // m.bal > maxBal[a]
  const answer: Message1b = { type: '1b', acc, bal, mbal: state.maxVBal, mval: state.maxVal }; // Send([type |-> "1b", acc |-> a, bal |-> m.bal,
  const send = { type: 'send', to: proposer, message: answer } as const;
  if (bal === state.maxBal) {
    // The proposer asks again. Once the acceptor has voted in this ballot, its first answer is no longer
    // true.
    return { state, effects: state.maxVBal < bal ? [send] : [] };
  }
  return {
    state: { ...state, maxBal: bal }, // maxBal' = [maxBal EXCEPT ![a] = m.bal]
    effects: [
      { type: 'persist', record: { type: 'promise', bal } },
      { type: 'action', action: 'Phase1b', params: { a: acc }, sent: answer },
      send,
    ],
  };
}

/**
 * Votes for the value of a ballot, unless the acceptor takes part in a higher one. A promise need not come
 * first.
 *
 * @spec Paxos!Phase2b
 */
function vote(
  acc: NodeId,
  state: AcceptorState,
  { bal, val }: Message2a,
  proposer: NodeId,
  learners: readonly NodeId[],
): Step<AcceptorState> {
  if (bal < state.maxBal || isFar(bal, state.maxBal)) return rejected(state, bal, proposer); // m.bal >= maxBal[a]
  // The proposer asks again: the acceptor repeats its vote.
  const again = bal === state.maxVBal;
  const message: Message2b = { type: '2b', acc, bal, val: again ? (state.maxVal ?? val) : val }; // Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])
  const told = sendTo(learners, message);
  if (again) return { state, effects: told };
  return {
    state: {
      maxBal: bal, // maxBal' = [maxBal EXCEPT ![a] = m.bal]
      maxVBal: bal, // maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
      maxVal: val, // maxVal' = [maxVal EXCEPT ![a] = m.val]
    },
    effects: [
      { type: 'persist', record: { type: 'vote', bal, val } },
      { type: 'action', action: 'Phase2b', params: { a: acc }, sent: message },
      ...told,
    ],
  };
}

/** Tells a learner that asks the last vote, if there is one. */
function tell(acc: NodeId, state: AcceptorState, learner: NodeId): Step<AcceptorState> {
  const { maxVBal: bal, maxVal: val } = state;
  if (val === undefined) return { state, effects: [] };
  return { state, effects: [{ type: 'send', to: learner, message: { type: '2b', acc, bal, val } }] };
}

/**
 * Tells a proposer which ballot the acceptor takes part in, so that the proposer does not wait in vain. This
 * is not a step of the specification. That ballot is higher than the proposer's, or so far below it that the
 * proposer must first lift the acceptor.
 */
function rejected(state: AcceptorState, bal: number, proposer: NodeId): Step<AcceptorState> {
  const message = { type: 'rejected', bal, maxBal: Math.max(state.maxBal, 0) } as const;
  return { state, effects: [{ type: 'send', to: proposer, message }] };
}

/** The learners to whom acceptors send their votes. */
function votesGoTo({ learning, learners }: Cluster): readonly NodeId[] {
  if (learning.type === 'distinguished') return [learning.learner];
  return learning.type === 'set' ? learning.learners : learners;
}
