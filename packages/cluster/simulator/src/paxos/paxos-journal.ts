import {
  type AcceptorState,
  type Action,
  actionEvent,
  type Cluster,
  learnedEvent,
  type Message,
  type Message1b,
  type NodeId,
  type NodeState,
  newAcceptor,
  type PaxosMessage,
  type PaxosState,
  paxosState,
  type Traced,
  type TraceHeader,
  traceHeader,
} from '@synod/roles';
import type { Clock, Run, SimulatedEvent, Violation } from './paxos-run.js';

/** The origin of an entry: the node, the number of its event, and the events before it. */
export interface Place {
  readonly process: NodeId;
  readonly seq: number;
  readonly clock: Clock;
}

/** The results of a run, and the violations that are found while it is recorded. */
export class Journal {
  readonly mapped: PaxosMapping;
  readonly events: SimulatedEvent[] = [];
  readonly learned: Run['learned'][number][] = [];
  readonly proposed: string[] = [];
  readonly violations: Violation[] = [];
  private readonly moves: () => number;
  private readonly whole: boolean;

  /**
   * @param moves returns the number of moves made before the current one
   * @param whole whether events have the whole mapped state
   */
  constructor(cluster: Cluster, moves: () => number, whole: boolean) {
    this.mapped = new PaxosMapping(cluster);
    this.moves = moves;
    this.whole = whole;
  }

  action({ process, seq, clock }: Place, action: Action): void {
    const wrong = this.mapped.take(action);
    if (wrong !== undefined) this.violate('refinement', wrong);
    const { params = {}, state: own = {} } = actionEvent(action);
    const state = this.whole ? { ...this.mapped.state() } : own;
    this.events.push({ action: action.action, params, state, process, seq, clock });
  }

  learn(place: Place, bal: number, val: string): void {
    const { process: node } = place;
    const state = this.whole ? { state: { ...this.mapped.state() } } : {};
    this.events.push({ ...learnedEvent(val), ...state, ...place });
    const other = this.learned.find((before) => before.val !== val);
    this.learned.push({ node, val, bal });
    const knows = `${node} knows that ${val} is chosen,`;
    if (other !== undefined) this.violate('agreement', `${knows} ${other.node} knew ${other.val}.`);
    if (!this.proposed.includes(val)) this.violate('validity', `${knows} which nobody proposed.`);
    if (!isChosen(this.mapped, val)) this.violate('refinement', `${knows} and no quorum voted for it.`);
  }

  violate(type: Violation['type'], message: string): void {
    if (this.violations.some((before) => before.type === type)) return;
    this.violations.push({ type, message, moves: this.moves() + 1 });
  }
}

/** The joint state of the roles as a state of Paxos.tla, step by step. The roles do not know of it. */
class PaxosMapping {
  readonly acceptors: Map<NodeId, AcceptorState>;
  readonly msgs: PaxosMessage[] = [];
  readonly quorums: Facts['quorums'];

  constructor(cluster: Cluster) {
    this.acceptors = new Map(cluster.acceptors.map((id) => [id, newAcceptor]));
    this.quorums = factsOf(cluster).quorums;
  }

  /** Takes a step. Returns the problem if the specification does not allow it. */
  take(action: Action): string | undefined {
    const wrong = wrongStep(this, action);
    const { sent } = action;
    if (!wasSent(this, sent)) this.msgs.push(sent);
    if (sent.type === '1b') {
      const { maxVBal, maxVal } = this.acceptors.get(sent.acc) ?? newAcceptor;
      this.acceptors.set(sent.acc, { maxBal: sent.bal, maxVBal, maxVal });
    } else if (sent.type === '2b') {
      this.acceptors.set(sent.acc, { maxBal: sent.bal, maxVBal: sent.bal, maxVal: sent.val });
    }
    return wrong;
  }

  /** The whole state, as a trace has it. */
  state(): PaxosState {
    return paxosState(this.acceptors, new Map(this.msgs.map((message, at) => [String(at), message])));
  }
}

/** The facts that are computed once for a cluster, for all its runs. */
interface Facts {
  /** All nodes, each once. */
  readonly nodes: readonly NodeId[];
  /** The header without the values, which are known only at the end of a run. */
  readonly header: TraceHeader;
  /** The smallest quorums. */
  readonly quorums: readonly (readonly NodeId[])[];
}

const known = new WeakMap<Cluster, Facts>();

export function factsOf(cluster: Cluster): Facts {
  const before = known.get(cluster);
  if (before !== undefined) return before;
  const header = traceHeader(cluster);
  const nodes = [...new Set([...cluster.acceptors, ...cluster.proposers, ...cluster.learners])];
  const facts: Facts = { nodes, header, quorums: header.constants.Quorum };
  known.set(cluster, facts);
  return facts;
}

/**
 * Finds promises, votes and ballots that a node has forgotten after a restart, although others may know of
 * them.
 */
export function forgotten(
  id: NodeId,
  { acceptor, proposer }: NodeState,
  mapped: PaxosMapping,
  traced: Traced,
): string | undefined {
  if (proposer !== undefined && proposer.ballot < traced.ballot) {
    return `${id} had begun ballot ${traced.ballot}, and started again with ${proposer.ballot}.`;
  }
  const before = mapped.acceptors.get(id);
  if (acceptor === undefined || before === undefined) return undefined;
  if (acceptor.maxBal < before.maxBal) {
    return `${id} had taken part in ballot ${before.maxBal}, and started again with ${acceptor.maxBal}.`;
  }
  if (acceptor.maxVBal === before.maxVBal && acceptor.maxVal === before.maxVal) return undefined;
  return `${id} had voted for ${before.maxVal ?? 'nothing'} in ballot ${before.maxVBal}, and started again with ${acceptor.maxVal ?? 'nothing'} in ${acceptor.maxVBal}.`;
}

/** Finds an acceptor whose state does not follow from its steps, although none of them waits. */
export function strayed(id: NodeId, { acceptor }: NodeState, mapped: PaxosMapping): string | undefined {
  const steps = mapped.acceptors.get(id);
  if (acceptor === undefined || steps === undefined) return undefined;
  const { maxBal, maxVBal, maxVal } = acceptor;
  if (maxBal === steps.maxBal && maxVBal === steps.maxVBal && maxVal === steps.maxVal) return undefined;
  return `${id} has ${told(acceptor)}; its steps make it ${told(steps)}.`;
}

function told({ maxBal, maxVBal, maxVal }: AcceptorState): string {
  return `maxBal ${maxBal}, maxVBal ${maxVBal} and maxVal ${maxVal ?? 'None'}`;
}

/** Finds a message of the specification that is sent although no step has sent it. */
export function unsaid(id: NodeId, message: Message, mapped: PaxosMapping): string | undefined {
  if (!isPaxosMessage(message) || wasSent(mapped, message)) return undefined;
  return `${id} sends ${message.type} of ballot ${message.bal}, and no step did.`;
}

function isPaxosMessage(message: Message): message is PaxosMessage {
  const { type } = message;
  return type === '1a' || type === '1b' || type === '2a' || type === '2b';
}

/** The state before a step: what the acceptors have, and the messages that were really sent. */
interface StateBefore {
  readonly acceptors: ReadonlyMap<NodeId, AcceptorState>;
  readonly msgs: readonly PaxosMessage[];
  /** The smallest quorums. */
  readonly quorums: readonly (readonly NodeId[])[];
}

/** Compares the step that a role names with the guards of Paxos.tla. Returns the problem if it is not allowed. */
function wrongStep(before: StateBefore, { sent }: Action): string | undefined {
  switch (sent.type) {
    case '1a':
      return undefined;
    case '1b':
      return wrongPromise(before, sent);
    case '2a':
      return wrongProposal(before, sent.bal, sent.val);
    case '2b':
      return wrongVote(before, sent);
  }
}

function wasSent({ msgs }: Pick<StateBefore, 'msgs'>, message: PaxosMessage): boolean {
  return msgs.some((other) => same(other, message));
}

function wrongPromise(before: StateBefore, { acc, bal, mbal, mval }: Message1b): string | undefined {
  const state = before.acceptors.get(acc);
  if (state === undefined) return `${acc} promises, and is not an acceptor.`;
  if (!wasSent(before, { type: '1a', bal })) return `${acc} promises ballot ${bal}, which nobody has begun.`;
  if (bal <= state.maxBal) return `${acc} promises ballot ${bal} after it took part in ${state.maxBal}.`;
  if (mbal === state.maxVBal && mval === state.maxVal) return undefined;
  return `${acc} reports ${vote(mbal, mval)} with its promise of ballot ${bal}; it was ${vote(state.maxVBal, state.maxVal)}.`;
}

function wrongVote(
  before: StateBefore,
  { acc, bal, val }: PaxosMessage & { readonly type: '2b' },
): string | undefined {
  const state = before.acceptors.get(acc);
  if (state === undefined) return `${acc} votes, and is not an acceptor.`;
  if (!wasSent(before, { type: '2a', bal, val }))
    return `${acc} votes for ${val} in ballot ${bal}, which nobody proposed there.`;
  return bal < state.maxBal
    ? `${acc} votes in ballot ${bal} after it took part in ${state.maxBal}.`
    : undefined;
}

function wrongProposal({ msgs, quorums }: StateBefore, bal: number, val: string): string | undefined {
  const other = msgs.find((message) => message.type === '2a' && message.bal === bal);
  if (other?.type === '2a')
    return `${val} is proposed in ballot ${bal}, in which ${other.val} was proposed before.`;
  const promises = msgs.filter((message) => message.type === '1b' && message.bal === bal) as Message1b[];
  const shown = quorums.some((quorum) => shows(promises, quorum, val));
  return shown
    ? undefined
    : `${val} is proposed in ballot ${bal}, and no quorum shows that it is safe there.`;
}

/** Whether a quorum has promised and its last votes, if any, allow the value. */
function shows(promises: readonly Message1b[], quorum: readonly NodeId[], val: string): boolean {
  const among = promises.filter(({ acc }) => quorum.includes(acc));
  if (!quorum.every((acceptor) => among.some(({ acc }) => acc === acceptor))) return false;
  const highest = Math.max(...among.map(({ mbal }) => mbal));
  return highest < 0 || among.some(({ mbal, mval }) => mbal === highest && mval === val);
}

/** Whether a quorum has voted for a value in one ballot. */
function isChosen({ msgs, quorums }: Omit<StateBefore, 'acceptors'>, val: string): boolean {
  const voters = new Map<number, NodeId[]>();
  for (const message of msgs) {
    if (message.type !== '2b' || message.val !== val) continue;
    const of = voters.get(message.bal);
    if (of === undefined) voters.set(message.bal, [message.acc]);
    else of.push(message.acc);
  }
  const all = [...voters.values()];
  return quorums.some((quorum) => all.some((of) => quorum.every((acceptor) => of.includes(acceptor))));
}

function vote(bal: number, val: string | undefined): string {
  return bal < 0 ? 'no vote' : `a vote for ${val ?? 'nothing'} in ballot ${bal}`;
}

function same(one: PaxosMessage, other: PaxosMessage): boolean {
  if (one === other) return true;
  if (one.type !== other.type || one.bal !== other.bal) return false;
  switch (one.type) {
    case '1a':
      return true;
    case '1b':
      return (
        other.type === '1b' && one.acc === other.acc && one.mbal === other.mbal && one.mval === other.mval
      );
    case '2a':
      return other.type === '2a' && one.val === other.val;
    case '2b':
      return other.type === '2b' && one.acc === other.acc && one.val === other.val;
  }
}
