import {
  type AcceptorState,
  type Action,
  type Cluster,
  type Message,
  type Message1b,
  type NodeId,
  type NodeState,
  type PaxosMessage,
  type PaxosState,
  paxosState,
  type TracedBallots,
} from '@synod/roles';
import { newAcceptor } from '@synod/roles/internal';
import { type ClusterInfo, clusterInfo } from './cluster-info.js';

/** The refinement mapping: tracks the Paxos.tla state that corresponds to the cluster. The code under test cannot see it. */
export class PaxosMapping {
  readonly acceptors: Map<NodeId, AcceptorState>;
  readonly msgs: PaxosMessage[] = [];
  readonly quorums: ClusterInfo['quorums'];

  constructor(cluster: Cluster) {
    this.acceptors = new Map(cluster.acceptors.map((id) => [id, newAcceptor]));
    this.quorums = clusterInfo(cluster).quorums;
  }

  /** Applies an action. Returns an error message if the specification does not allow it. */
  apply(action: Action): string | undefined {
    const violation = checkAction(this, action);
    const { sent } = action;
    if (!wasSent(this, sent)) this.msgs.push(sent);
    if (sent.type === '1b') {
      const { maxVBal, maxVal } = this.acceptors.get(sent.acc) ?? newAcceptor;
      this.acceptors.set(sent.acc, { maxBal: sent.bal, maxVBal, maxVal });
    } else if (sent.type === '2b') {
      this.acceptors.set(sent.acc, { maxBal: sent.bal, maxVBal: sent.bal, maxVal: sent.val });
    }
    return violation;
  }

  /** The whole state, encoded as in a trace. */
  state(): PaxosState {
    return paxosState(this.acceptors, new Map(this.msgs.map((message, i) => [String(i), message])));
  }
}

/**
 * Checks that a restarted node has kept the promises, votes and ballots that others may rely on. Returns an error
 * message if it has not.
 */
export function checkDurability(
  id: NodeId,
  { acceptor, proposer }: NodeState,
  mapping: PaxosMapping,
  traced: TracedBallots,
): string | undefined {
  if (proposer !== undefined && proposer.ballot < traced.ballot) {
    return `${id} had started ballot ${traced.ballot}, but restarted with ballot ${proposer.ballot}.`;
  }
  const before = mapping.acceptors.get(id);
  if (acceptor === undefined || before === undefined) return undefined;
  if (acceptor.maxBal < before.maxBal) {
    return `${id} had promised ballot ${before.maxBal}, but restarted with maxBal ${acceptor.maxBal}.`;
  }
  if (acceptor.maxVBal === before.maxVBal && acceptor.maxVal === before.maxVal) return undefined;
  return `${id} had voted for ${before.maxVal ?? 'None'} in ballot ${before.maxVBal}, but restarted with ${acceptor.maxVal ?? 'None'} in ballot ${acceptor.maxVBal}.`;
}

/** Checks that an acceptor with no pending effects has the state that its actions imply. */
export function checkAcceptorState(
  id: NodeId,
  { acceptor }: NodeState,
  mapping: PaxosMapping,
): string | undefined {
  const expected = mapping.acceptors.get(id);
  if (acceptor === undefined || expected === undefined) return undefined;
  const { maxBal, maxVBal, maxVal } = acceptor;
  if (maxBal === expected.maxBal && maxVBal === expected.maxVBal && maxVal === expected.maxVal)
    return undefined;
  return `${id} has ${formatAcceptor(acceptor)}, but its recorded steps imply ${formatAcceptor(expected)}.`;
}

function formatAcceptor({ maxBal, maxVBal, maxVal }: AcceptorState): string {
  return `maxBal ${maxBal}, maxVBal ${maxVBal} and maxVal ${maxVal ?? 'None'}`;
}

/** Checks that a Paxos message is sent only if an action has added it to `msgs`. */
export function checkSend(id: NodeId, message: Message, mapping: PaxosMapping): string | undefined {
  if (!isPaxosMessage(message) || wasSent(mapping, message)) return undefined;
  return `${id} sent a ${message.type} message for ballot ${message.bal} without a corresponding specification step.`;
}

function isPaxosMessage(message: Message): message is PaxosMessage {
  const { type } = message;
  return type === '1a' || type === '1b' || type === '2a' || type === '2b';
}

/** The state before a step: the acceptors' variables and the messages sent so far. */
interface StateBefore {
  readonly acceptors: ReadonlyMap<NodeId, AcceptorState>;
  readonly msgs: readonly PaxosMessage[];
  /** The minimal quorums. */
  readonly quorums: readonly (readonly NodeId[])[];
}

/** Checks an action against its guards in Paxos.tla. Returns an error message if it is not enabled. */
function checkAction(before: StateBefore, { sent }: Action): string | undefined {
  switch (sent.type) {
    case '1a':
      return undefined;
    case '1b':
      return checkPhase1b(before, sent);
    case '2a':
      return checkPhase2a(before, sent.bal, sent.val);
    case '2b':
      return checkPhase2b(before, sent);
  }
}

function wasSent({ msgs }: Pick<StateBefore, 'msgs'>, message: PaxosMessage): boolean {
  return msgs.some((other) => equalMessages(other, message));
}

function checkPhase1b(before: StateBefore, { acc, bal, mbal, mval }: Message1b): string | undefined {
  const state = before.acceptors.get(acc);
  if (state === undefined) return `${acc} sent a promise, but is not an acceptor.`;
  if (!wasSent(before, { type: '1a', bal })) return `${acc} promised ballot ${bal}, which was never started.`;
  if (bal <= state.maxBal)
    return `${acc} promised ballot ${bal} after it had promised ballot ${state.maxBal}.`;
  if (mbal === state.maxVBal && mval === state.maxVal) return undefined;
  return `${acc} reported ${formatVote(mbal, mval)} in its promise for ballot ${bal}; expected ${formatVote(state.maxVBal, state.maxVal)}.`;
}

function checkPhase2b(
  before: StateBefore,
  { acc, bal, val }: PaxosMessage & { readonly type: '2b' },
): string | undefined {
  const state = before.acceptors.get(acc);
  if (state === undefined) return `${acc} voted, but is not an acceptor.`;
  if (!wasSent(before, { type: '2a', bal, val }))
    return `${acc} voted for ${val} in ballot ${bal}, but it was not proposed in that ballot.`;
  return bal < state.maxBal
    ? `${acc} voted in ballot ${bal} after it had promised ballot ${state.maxBal}.`
    : undefined;
}

function checkPhase2a({ msgs, quorums }: StateBefore, bal: number, val: string): string | undefined {
  const other = msgs.find((message) => message.type === '2a' && message.bal === bal);
  if (other?.type === '2a')
    return `${val} was proposed in ballot ${bal}, but ${other.val} had already been proposed in that ballot.`;
  const promises = msgs.filter((message) => message.type === '1b' && message.bal === bal) as Message1b[];
  const isSafe = quorums.some((quorum) => showsSafe(promises, quorum, val));
  return isSafe
    ? undefined
    : `${val} was proposed in ballot ${bal}, but no quorum shows that it is safe at that ballot.`;
}

/** Whether all members of the quorum have promised, and their last votes allow the value. */
function showsSafe(promises: readonly Message1b[], quorum: readonly NodeId[], val: string): boolean {
  const fromQuorum = promises.filter(({ acc }) => quorum.includes(acc));
  if (!quorum.every((acceptor) => fromQuorum.some(({ acc }) => acc === acceptor))) return false;
  const highest = Math.max(...fromQuorum.map(({ mbal }) => mbal));
  return highest < 0 || fromQuorum.some(({ mbal, mval }) => mbal === highest && mval === val);
}

/** Whether a quorum has voted for a value in one ballot. */
export function isChosen({ msgs, quorums }: Omit<StateBefore, 'acceptors'>, val: string): boolean {
  const voters = new Map<number, NodeId[]>();
  for (const message of msgs) {
    if (message.type !== '2b' || message.val !== val) continue;
    const ballotVoters = voters.get(message.bal);
    if (ballotVoters === undefined) voters.set(message.bal, [message.acc]);
    else ballotVoters.push(message.acc);
  }
  const voterLists = [...voters.values()];
  return quorums.some((quorum) =>
    voterLists.some((ballotVoters) => quorum.every((acceptor) => ballotVoters.includes(acceptor))),
  );
}

function formatVote(bal: number, val: string | undefined): string {
  return bal < 0 ? 'no vote' : `a vote for ${val ?? 'None'} in ballot ${bal}`;
}

function equalMessages(a: PaxosMessage, b: PaxosMessage): boolean {
  if (a === b) return true;
  if (a.type !== b.type || a.bal !== b.bal) return false;
  switch (a.type) {
    case '1a':
      return true;
    case '1b':
      return b.type === '1b' && a.acc === b.acc && a.mbal === b.mbal && a.mval === b.mval;
    case '2a':
      return b.type === '2a' && a.val === b.val;
    case '2b':
      return b.type === '2b' && a.acc === b.acc && a.val === b.val;
  }
}
