import {
  type AcceptorState,
  type Cluster,
  type Input,
  type LearnerState,
  type Message,
  type Message1b,
  type NodeId,
  type NodeState,
  type ProposerState,
  type ReportedVote,
  requiresVoter,
} from '@synod/roles';
import { backoffDelay, selectRecoveryProposer } from '@synod/roles/internal';
import { findMessage, type InFlight, type Move } from '../paxos/run.js';
import type { DescribedEvent, StoryEvent, Vote } from './event.js';
import { lastVote, type NodeView, type View } from './view.js';

/**
 * Applies a move (one step of a simulator schedule), and describes it as an event for the narrator. The event types
 * are public API; `EventFields` defines each of them.
 *
 * @param next the following move. If it syncs this move's WAL records, it is applied too (`synced`), and both moves
 * are narrated as one event.
 * @returns undefined if the move is not enabled
 */
export function applyAndDescribe(
  view: View,
  cluster: Cluster,
  move: Move,
  next: Move | undefined,
): { readonly described: DescribedEvent | undefined; readonly synced: boolean } | undefined {
  const node = 'node' in move ? move.node : move.to;
  const message = 'type' in move ? view.world.messages[findMessage(view.world.messages, move)] : undefined;
  const before = view.inspect(node);
  if (!view.apply(move)) return undefined;
  const after = view.inspect(node);
  const event = eventOfMove(cluster, move, message, before, after);
  if (event === undefined) return { described: undefined, synced: false };
  const records = after.unsynced.slice(before.unsynced.length);
  const needsSync = records.length > 0 && move.move !== 'crash';
  if (!needsSync) return { described: { event, records: [], visibility: 'immediate' }, synced: false };
  const synced = next?.move === 'sync' && next.node === node && view.apply(next);
  return { described: { event, records, visibility: synced ? 'immediate' : 'after sync' }, synced };
}

function eventOfMove(
  cluster: Cluster,
  move: Move,
  message: InFlight | undefined,
  before: NodeView,
  after: NodeView,
): StoryEvent | undefined {
  switch (move.move) {
    case 'sync':
      return undefined;
    case 'lose':
    case 'duplicate':
      if (message === undefined) return undefined;
      return {
        type: move.move === 'lose' ? 'lost' : 'doubled',
        who: message.to,
        from: message.from,
        message: message.message,
      };
    case 'crash': {
      const { node, kept = 0, between, sync } = move;
      return { type: 'crashes', who: node, forgotten: before.unsynced, kept, between, sync };
    }
    case 'empty':
      // The node's WAL is wiped.
      return { type: 'is emptied', who: move.node };
    case 'greet':
      // The node stops if the identity handshake shows that it has lost its state.
      return after.isDown ? { type: 'is outcast', who: move.to } : undefined;
    case 'restart':
      return { type: 'restarts', who: move.node, records: after.durable };
    case 'deliver':
    case 'propose':
    case 'query':
    case 'timeout': {
      const node: NodeId = move.move === 'deliver' ? move.to : move.node;
      const input = inputOf(move, message, before);
      // A node that is not a voter yet ignores the input.
      if (input !== undefined && !before.isVoter && requiresVoter(input))
        return { type: 'stands by', who: node };
      return input === undefined ? undefined : eventOfInput(node, cluster, input, before.state, after.state);
    }
  }
}

function inputOf(
  move: Extract<Move, { readonly move: 'propose' | 'query' | 'deliver' | 'timeout' }>,
  message: InFlight | undefined,
  { state }: NodeView,
): Input | undefined {
  // `chance` is the random number that the node uses while it handles the input.
  const { chance = 0 } = move;
  switch (move.move) {
    case 'propose':
      return { type: 'propose', value: move.value, chance };
    case 'query':
      return { type: 'query', chance };
    case 'deliver':
      return message && { type: 'message', from: message.from, message: message.message, chance };
    case 'timeout': {
      const id = state[move.of]?.timer ?? 0;
      return { type: 'timeout', timer: { of: move.of, id }, chance };
    }
  }
}

/** Describes how a node handled an input, from the viewpoint of the role that it affected. */
function eventOfInput(
  node: NodeId,
  cluster: Cluster,
  input: Input,
  before: NodeState,
  after: NodeState,
): StoryEvent {
  const { acceptor, proposer, learner } = before;
  const response =
    input.type === 'message' && input.message.type === 'ask'
      ? queryResponseEvent(node, input.from, before)
      : undefined;
  return (
    response ??
    (input.type === 'message' && acceptor !== undefined
      ? acceptorEvent(node, acceptor, input.message)
      : undefined) ??
    (proposer !== undefined && after.proposer !== undefined
      ? proposerEvent(node, cluster, input, proposer, after.proposer)
      : undefined) ??
    (learner !== undefined && after.learner !== undefined
      ? learnerEvent(node, cluster, input, learner, after.learner)
      : undefined) ??
    (input.type === 'message'
      ? { type: 'ignores', who: node, from: input.from, message: input.message }
      : { type: 'idles', who: node })
  );
}

/** Describes a node's response to a learner's query. */
function queryResponseEvent(
  node: NodeId,
  to: NodeId,
  { acceptor, learner }: NodeState,
): StoryEvent | undefined {
  const vote = acceptor === undefined ? undefined : lastVote(acceptor);
  const chosen = to === node ? undefined : learner?.chosen?.val;
  return vote === undefined && chosen === undefined
    ? undefined
    : { type: 'tells', who: node, to, vote, chosen };
}

/** Describes how a learner handled an input. Returns undefined if there is nothing to narrate. */
function learnerEvent(
  node: NodeId,
  cluster: Cluster,
  input: Input,
  before: LearnerState,
  after: LearnerState,
): StoryEvent | undefined {
  if (input.type === 'query') {
    return before.chosen === undefined
      ? { type: 'inquires', who: node, client: true, helper: undefined }
      : { type: 'knows', who: node, val: before.chosen.val };
  }
  if (input.type === 'timeout' && after.timer > before.timer) {
    return {
      type: 'inquires',
      who: node,
      client: false,
      helper: selectRecoveryProposer(cluster, after, input.chance),
    };
  }
  if (input.type !== 'message' || before.chosen !== undefined) return undefined;
  const { from, message } = input;
  // No value was or will be chosen below this ballot.
  if (message.type === 'nothing') return { type: 'hears of nothing', who: node, bal: message.bal };
  if (message.type === 'chosen') {
    return { type: 'learns', who: node, from, bal: message.bal, val: message.val, voters: undefined };
  }
  if (message.type !== '2b') return undefined;
  const { bal, val, acc } = message;
  if (after.chosen === undefined) return { type: 'counts', who: node, from, bal, val };
  const voters = [...new Set(before.votes.get(bal)?.voters).add(acc)];
  return { type: 'learns', who: node, from, bal, val, voters };
}

/** Describes how an acceptor handled a message. Returns undefined if the message is not for acceptors. */
function acceptorEvent(node: NodeId, before: AcceptorState, message: Message): StoryEvent | undefined {
  const vote = lastVote(before);
  if (message.type === '1a') {
    const { bal } = message;
    if (bal < before.maxBal) return { type: 'refuses', who: node, bal, maxBal: before.maxBal };
    if (bal > before.maxBal) return { type: 'promises', who: node, bal, vote, again: false };
    return before.maxVBal < bal ? { type: 'promises', who: node, bal, vote, again: true } : undefined;
  }
  if (message.type === '2a') {
    const { bal } = message;
    if (bal < before.maxBal) return { type: 'refuses', who: node, bal, maxBal: before.maxBal };
    const isRepeat = bal === before.maxVBal;
    return {
      type: 'votes',
      who: node,
      bal,
      val: isRepeat ? (before.maxVal ?? message.val) : message.val,
      again: isRepeat,
    };
  }
  return undefined;
}

/** Describes how a proposer handled an input. Returns undefined if there is nothing to narrate. */
function proposerEvent(
  node: NodeId,
  cluster: Cluster,
  input: Input,
  before: ProposerState,
  after: ProposerState,
): StoryEvent | undefined {
  if (after.ballot > before.ballot) return ballotStartEvent(node, input, after);
  if (after.phase.type === 'waiting' && before.phase.type !== 'waiting') {
    const wasRejected = input.type === 'message' && input.message.type === 'rejected';
    return {
      type: 'waits',
      who: node,
      bal: before.ballot,
      higher: wasRejected ? after.highest : undefined,
      delay: backoffDelay(cluster.timing, before.attempts, input.chance),
    };
  }
  if (input.type === 'propose') {
    return { type: 'notes', who: node, value: input.value, decided: after.phase.type === 'decided' };
  }
  if (input.type === 'timeout' && input.timer.of === 'proposer' && after.timer > before.timer) {
    const requested = after.phase.type === 'preparing' ? 'promises' : 'votes';
    return { type: 'asks again', who: node, bal: after.ballot, for: requested };
  }
  if (input.type === 'message' && input.message.type === 'finish')
    return finishRequestEvent(node, input.from, before);
  return input.type === 'message' && input.message.type === '1b' && input.message.bal === before.ballot
    ? promiseEvent(node, input.message, before, after)
    : undefined;
}

/** Describes how a proposer handled a learner's request for a proposal (`finish`) without starting a new ballot. */
function finishRequestEvent(node: NodeId, from: NodeId, { phase }: ProposerState): StoryEvent | undefined {
  if (phase.type === 'decided')
    return { type: 'tells', who: node, to: from, vote: undefined, chosen: phase.val };
  // Unless it is idle, the proposer is already running a ballot.
  return phase.type === 'idle' ? undefined : { type: 'is at it', who: node, from };
}

function ballotStartEvent(node: NodeId, input: Input, { ballot: bal, value }: ProposerState): StoryEvent {
  const cause = input.type === 'propose' ? 'client' : input.type === 'timeout' ? 'time' : 'asker';
  return { type: 'begins', who: node, bal, why: cause, value };
}

function promiseEvent(
  node: NodeId,
  { acc, bal, mbal, mval }: Message1b,
  before: ProposerState,
  { phase, value: clientValue }: ProposerState,
): StoryEvent | undefined {
  if (before.phase.type !== 'preparing') return undefined;
  if (phase.type === 'preparing') return { type: 'hears', who: node, from: acc, bal };
  if (phase.type === 'idle') return { type: 'finds nothing', who: node, bal };
  if (phase.type !== 'proposing') return undefined;
  const promises = new Map(before.phase.promises).set(acc, { mbal, mval });
  const responses = Array.from(promises, ([acceptor, vote]) => ({ acceptor, vote: voteOf(vote) }));
  const votes = responses.flatMap(({ vote }) => (vote === undefined ? [] : [vote]));
  const highest = votes.toSorted((a, b) => b.bal - a.bal)[0];
  return {
    type: 'proposes',
    who: node,
    from: acc,
    bal,
    val: phase.val,
    wanted: clientValue,
    answers: responses,
    highest,
  };
}

function voteOf({ mbal, mval }: ReportedVote): Vote | undefined {
  return mval === undefined ? undefined : { bal: mbal, val: mval };
}
