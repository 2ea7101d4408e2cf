import { exceedsMaxJump } from './ballot.js';
import type { Cluster } from './cluster.js';
import type { Message1a, Message1b, Message2a, Message2b, NodeId } from './message.js';
import { type Input, type LedgerRecord, type Role, type Step, sendTo } from './role.js';

/** The state of an acceptor. All of it is persisted in the write-ahead log (WAL). */
export interface AcceptorState {
  /** The highest ballot that the acceptor has promised or voted in, or -1. */
  readonly maxBal: number;
  /** The ballot of its last vote, or -1. */
  readonly maxVBal: number;
  /** The value of that vote. */
  readonly maxVal: string | undefined;
}

/** Paxos!Init. */
export const newAcceptor: AcceptorState = { maxBal: -1, maxVBal: -1, maxVal: undefined };

/** The acceptor role: it promises and votes (Paxos!Phase1b and Phase2b). */
export function acceptor(id: NodeId, cluster: Cluster): Role<AcceptorState> {
  const learners = voteRecipients(cluster);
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
    if (message.type === 'ask') return reportLastVote(id, state, from);
  }
  return { state, effects: [] };
}

/** Replays one record. A compacted WAL may hold its records in any order, so no record lowers a ballot. */
function restore(state: AcceptorState, record: LedgerRecord): AcceptorState {
  if (record.type === 'ballot') return state;
  const { bal } = record;
  const promised = { ...state, maxBal: Math.max(state.maxBal, bal) };
  if (record.type === 'promise' || bal <= state.maxVBal) return promised;
  return { ...promised, maxVBal: bal, maxVal: record.val };
}

/**
 * Promises not to vote in a lower ballot.
 *
 * @spec Paxos!Phase1b
 */
function promise(
  acc: NodeId,
  state: AcceptorState,
  { bal }: Message1a,
  proposer: NodeId,
): Step<AcceptorState> {
  if (bal < state.maxBal || exceedsMaxJump(bal, state.maxBal)) return reject(state, bal, proposer); // m.bal > maxBal[a]
  const reply: Message1b = { type: '1b', acc, bal, mbal: state.maxVBal, mval: state.maxVal }; // Send([type |-> "1b", acc |-> a, bal |-> m.bal,
  const send = { type: 'send', to: proposer, message: reply } as const;
  if (bal === state.maxBal) {
    // A retransmitted 1a. Once the acceptor has voted in this ballot, its original reply is out of date.
    return { state, effects: state.maxVBal < bal ? [send] : [] };
  }
  return {
    state: { ...state, maxBal: bal }, // maxBal' = [maxBal EXCEPT ![a] = m.bal]
    effects: [
      { type: 'persist', record: { type: 'promise', bal } },
      { type: 'action', action: 'Phase1b', params: { a: acc }, sent: reply },
      send,
    ],
  };
}

/**
 * Votes for the proposed value, unless the acceptor has promised a higher ballot. No prior 1a is required.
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
  if (bal < state.maxBal || exceedsMaxJump(bal, state.maxBal)) return reject(state, bal, proposer); // m.bal >= maxBal[a]
  // For a retransmitted 2a, the acceptor repeats its vote.
  const isDuplicate = bal === state.maxVBal;
  const message: Message2b = { type: '2b', acc, bal, val: isDuplicate ? (state.maxVal ?? val) : val }; // Send([type |-> "2b", acc |-> a, bal |-> m.bal, val |-> m.val])
  const sends = sendTo(learners, message);
  if (isDuplicate) return { state, effects: sends };
  return {
    state: {
      maxBal: bal, // maxBal' = [maxBal EXCEPT ![a] = m.bal]
      maxVBal: bal, // maxVBal' = [maxVBal EXCEPT ![a] = m.bal]
      maxVal: val, // maxVal' = [maxVal EXCEPT ![a] = m.val]
    },
    effects: [
      { type: 'persist', record: { type: 'vote', bal, val } },
      { type: 'action', action: 'Phase2b', params: { a: acc }, sent: message },
      ...sends,
    ],
  };
}

/** Replies to a learner's query with the last vote, if there is one. */
function reportLastVote(acc: NodeId, state: AcceptorState, learner: NodeId): Step<AcceptorState> {
  const { maxVBal: bal, maxVal: val } = state;
  if (val === undefined) return { state, effects: [] };
  return { state, effects: [{ type: 'send', to: learner, message: { type: '2b', acc, bal, val } }] };
}

/**
 * Sends a NACK with `maxBal`, so that the proposer does not have to time out. This is not an action of the
 * specification. `maxBal` is either higher than the proposer's ballot, or so much lower that the proposer must first
 * raise `maxBal` through intermediate ballots (see `exceedsMaxJump`).
 */
function reject(state: AcceptorState, bal: number, proposer: NodeId): Step<AcceptorState> {
  const message = { type: 'rejected', bal, maxBal: Math.max(state.maxBal, 0) } as const;
  return { state, effects: [{ type: 'send', to: proposer, message }] };
}

/** The learners that acceptors send their votes to. */
function voteRecipients({ learning, learners }: Cluster): readonly NodeId[] {
  if (learning.type === 'distinguished') return [learning.learner];
  return learning.type === 'set' ? learning.learners : learners;
}
