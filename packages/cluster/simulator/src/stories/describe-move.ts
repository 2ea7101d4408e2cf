import {
  type AcceptorState,
  asksToTakePart,
  backoffDelay,
  type Cluster,
  helperOf,
  type Input,
  type LearnerState,
  type Message,
  type Message1b,
  type NodeId,
  type NodeState,
  type ProposerState,
  type Reported,
} from '@synod/roles';
import { findMessage, type InFlight, type Move } from '../paxos/run.js';
import type { Fact, TimedFact, Vote } from './fact.js';
import { lastVote, type NodeView, type View } from './view.js';

/**
 * Applies a move and describes what happened.
 *
 * @param next the following move. If it syncs this move's records, it is applied too (`synced`), and both are narrated
 * as one.
 * @returns undefined if the move is not enabled
 */
export function applyAndDescribe(
  view: View,
  cluster: Cluster,
  move: Move,
  next: Move | undefined,
): { readonly described: TimedFact | undefined; readonly synced: boolean } | undefined {
  const node = 'node' in move ? move.node : move.to;
  const message = 'type' in move ? view.world.messages[findMessage(view.world.messages, move)] : undefined;
  const before = view.inspect(node);
  if (!view.apply(move)) return undefined;
  const after = view.inspect(node);
  const fact = factOfMove(cluster, move, message, before, after);
  if (fact === undefined) return { described: undefined, synced: false };
  const records = after.unsynced.slice(before.unsynced.length);
  const needsSync = records.length > 0 && move.move !== 'crash';
  if (!needsSync) return { described: { fact, records: [], when: 'now' }, synced: false };
  const synced = next?.move === 'sync' && next.node === node && view.apply(next);
  return { described: { fact, records, when: synced ? 'now' : 'waiting' }, synced };
}

function factOfMove(
  cluster: Cluster,
  move: Move,
  message: InFlight | undefined,
  before: NodeView,
  after: NodeView,
): Fact | undefined {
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
      const { node: who, kept = 0, between, sync } = move;
      return { type: 'crashes', who, forgotten: before.unsynced, kept, between, sync };
    }
    case 'empty':
      return { type: 'is emptied', who: move.node };
    case 'greet':
      return after.down ? { type: 'is outcast', who: move.to } : undefined;
    case 'restart':
      return { type: 'restarts', who: move.node, records: after.durable };
    case 'deliver':
    case 'propose':
    case 'query':
    case 'timeout': {
      const who: NodeId = move.move === 'deliver' ? move.to : move.node;
      const input = inputOf(move, message, before);
      if (input !== undefined && !before.takesPart && asksToTakePart(input))
        return { type: 'stands by', who };
      return input === undefined ? undefined : factOfInput(who, cluster, input, before.state, after.state);
    }
  }
}

function inputOf(
  move: Extract<Move, { readonly move: 'propose' | 'query' | 'deliver' | 'timeout' }>,
  message: InFlight | undefined,
  { state }: NodeView,
): Input | undefined {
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
function factOfInput(who: NodeId, cluster: Cluster, input: Input, before: NodeState, after: NodeState): Fact {
  const { acceptor, proposer, learner } = before;
  const response =
    input.type === 'message' && input.message.type === 'ask'
      ? queryResponseFact(who, input.from, before)
      : undefined;
  return (
    response ??
    (input.type === 'message' && acceptor !== undefined
      ? acceptorFact(who, acceptor, input.message)
      : undefined) ??
    (proposer !== undefined && after.proposer !== undefined
      ? proposerFact(who, cluster, input, proposer, after.proposer)
      : undefined) ??
    (learner !== undefined && after.learner !== undefined
      ? learnerFact(who, cluster, input, learner, after.learner)
      : undefined) ??
    (input.type === 'message'
      ? { type: 'ignores', who, from: input.from, message: input.message }
      : { type: 'idles', who })
  );
}

/** Describes a node's response to a learner's query. */
function queryResponseFact(who: NodeId, to: NodeId, { acceptor, learner }: NodeState): Fact | undefined {
  const vote = acceptor === undefined ? undefined : lastVote(acceptor);
  const chosen = to === who ? undefined : learner?.chosen?.val;
  return vote === undefined && chosen === undefined ? undefined : { type: 'tells', who, to, vote, chosen };
}

/** Describes how a learner handled an input. Returns undefined if there is nothing to narrate. */
function learnerFact(
  who: NodeId,
  cluster: Cluster,
  input: Input,
  before: LearnerState,
  after: LearnerState,
): Fact | undefined {
  if (input.type === 'query') {
    return before.chosen === undefined
      ? { type: 'inquires', who, client: true, helper: undefined }
      : { type: 'knows', who, val: before.chosen.val };
  }
  if (input.type === 'timeout' && after.timer > before.timer) {
    return { type: 'inquires', who, client: false, helper: helperOf(cluster, after, input.chance) };
  }
  if (input.type !== 'message' || before.chosen !== undefined) return undefined;
  const { from, message } = input;
  if (message.type === 'nothing') return { type: 'hears of nothing', who, bal: message.bal };
  if (message.type === 'chosen') {
    return { type: 'learns', who, from, bal: message.bal, val: message.val, voters: undefined };
  }
  if (message.type !== '2b') return undefined;
  const { bal, val, acc } = message;
  if (after.chosen === undefined) return { type: 'counts', who, from, bal, val };
  const voters = [...new Set(before.votes.get(bal)?.voters).add(acc)];
  return { type: 'learns', who, from, bal, val, voters };
}

/** Describes how an acceptor handled a message. Returns undefined if the message is not for acceptors. */
function acceptorFact(who: NodeId, before: AcceptorState, message: Message): Fact | undefined {
  const vote = lastVote(before);
  if (message.type === '1a') {
    const { bal } = message;
    if (bal < before.maxBal) return { type: 'refuses', who, bal, maxBal: before.maxBal };
    if (bal > before.maxBal) return { type: 'promises', who, bal, vote, again: false };
    return before.maxVBal < bal ? { type: 'promises', who, bal, vote, again: true } : undefined;
  }
  if (message.type === '2a') {
    const { bal } = message;
    if (bal < before.maxBal) return { type: 'refuses', who, bal, maxBal: before.maxBal };
    const again = bal === before.maxVBal;
    return { type: 'votes', who, bal, val: again ? (before.maxVal ?? message.val) : message.val, again };
  }
  return undefined;
}

/** Describes how a proposer handled an input. Returns undefined if there is nothing to narrate. */
function proposerFact(
  who: NodeId,
  cluster: Cluster,
  input: Input,
  before: ProposerState,
  after: ProposerState,
): Fact | undefined {
  if (after.ballot > before.ballot) return ballotStartFact(who, input, after);
  if (after.phase.type === 'waiting' && before.phase.type !== 'waiting') {
    const wasRejected = input.type === 'message' && input.message.type === 'rejected';
    return {
      type: 'waits',
      who,
      bal: before.ballot,
      higher: wasRejected ? after.highest : undefined,
      delay: backoffDelay(cluster.timing, before.attempts, input.chance),
    };
  }
  if (input.type === 'propose') {
    return { type: 'notes', who, value: input.value, decided: after.phase.type === 'decided' };
  }
  if (input.type === 'timeout' && input.timer.of === 'proposer' && after.timer > before.timer) {
    const requested = after.phase.type === 'preparing' ? 'promises' : 'votes';
    return { type: 'asks again', who, bal: after.ballot, for: requested };
  }
  if (input.type === 'message' && input.message.type === 'finish')
    return finishRequestFact(who, input.from, before);
  return input.type === 'message' && input.message.type === '1b' && input.message.bal === before.ballot
    ? promiseFact(who, input.message, before, after)
    : undefined;
}

/** Describes a learner's request for a proposal that does not start a ballot. */
function finishRequestFact(who: NodeId, from: NodeId, { phase }: ProposerState): Fact | undefined {
  if (phase.type === 'decided') return { type: 'tells', who, to: from, vote: undefined, chosen: phase.val };
  return phase.type === 'idle' ? undefined : { type: 'is at it', who, from };
}

function ballotStartFact(who: NodeId, input: Input, { ballot: bal, value }: ProposerState): Fact {
  const why = input.type === 'propose' ? 'client' : input.type === 'timeout' ? 'time' : 'asker';
  return { type: 'begins', who, bal, why, value };
}

function promiseFact(
  who: NodeId,
  { acc, bal, mbal, mval }: Message1b,
  before: ProposerState,
  { phase, value: wanted }: ProposerState,
): Fact | undefined {
  if (before.phase.type !== 'preparing') return undefined;
  if (phase.type === 'preparing') return { type: 'hears', who, from: acc, bal };
  if (phase.type === 'idle') return { type: 'finds nothing', who, bal };
  if (phase.type !== 'proposing') return undefined;
  const promises = new Map(before.phase.promises).set(acc, { mbal, mval });
  const answers = Array.from(promises, ([acceptor, vote]) => ({ acceptor, vote: voteOf(vote) }));
  const votes = answers.flatMap(({ vote }) => (vote === undefined ? [] : [vote]));
  const highest = votes.toSorted((a, b) => b.bal - a.bal)[0];
  return { type: 'proposes', who, from: acc, bal, val: phase.val, wanted, answers, highest };
}

function voteOf({ mbal, mval }: Reported): Vote | undefined {
  return mval === undefined ? undefined : { bal: mbal, val: mval };
}
