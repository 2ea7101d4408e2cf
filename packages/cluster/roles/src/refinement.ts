import type { AcceptorState } from './acceptor.js';
import type { Cluster } from './cluster.js';
import type { NodeId, PaxosMessage } from './message.js';
import type { ReportedVote } from './proposer/state.js';
import { quorumSystem } from './quorums.js';
import type { Action, LedgerRecord } from './role.js';

/** A message as JSON in a trace. The model value None stands for "no value". */
export type TraceMessage = Readonly<Record<string, string | number>>;

/**
 * A state of Paxos.tla as JSON in a trace (docs/reference/trace-format.md). It is a type alias because TypeScript does
 * not accept an interface as JSON.
 */
export type PaxosState = {
  readonly maxBal: Readonly<Record<NodeId, number>>;
  readonly maxVBal: Readonly<Record<NodeId, number>>;
  readonly maxVal: Readonly<Record<NodeId, string>>;
  readonly msgs: { readonly '#set': readonly TraceMessage[] };
};

/** The model value that stands for "no value". */
export const none = 'None';

/**
 * The refinement mapping: maps the durable states of all acceptors to a state of Paxos.tla. Proposers and learners have
 * no variables in Paxos.tla; they affect only `msgs`.
 */
export function paxosState(acceptors: ReadonlyMap<NodeId, AcceptorState>, msgs: SentMessages): PaxosState {
  const byAcceptor = <T>(select: (state: AcceptorState) => T): Record<NodeId, T> =>
    Object.fromEntries(Array.from(acceptors, ([id, state]) => [id, select(state)]));
  return {
    maxBal: byAcceptor(({ maxBal }) => maxBal),
    maxVBal: byAcceptor(({ maxVBal }) => maxVBal),
    maxVal: byAcceptor(({ maxVal }) => maxVal ?? none),
    msgs: { '#set': Array.from(msgs.values(), traceMessage) },
  };
}

/** Converts a message to the form that Paxos!Message defines. */
function traceMessage(message: PaxosMessage): TraceMessage {
  return message.type === '1b' ? { ...message, mval: message.mval ?? none } : { ...message };
}

/**
 * The ghost variable `msgs`: the set of all specification messages ever sent. No node stores it, and the network may
 * have lost some of them. A message counts as sent once its write-ahead log record is durable.
 */
export type SentMessages = ReadonlyMap<string, PaxosMessage>;

/** Paxos!Init. */
export const noMessages: SentMessages = new Map();

/** Paxos!Send. */
export function addSentMessage(msgs: SentMessages, { sent: message }: Action): SentMessages {
  const key = JSON.stringify(message);
  return msgs.has(key) ? msgs : new Map(msgs).set(key, message);
}

/** The header line of a cluster's trace. `Value` contains all values that clients have proposed. */
export interface TraceHeader {
  readonly trace: 1;
  readonly spec: 'Paxos';
  readonly constants: {
    readonly Acceptor: readonly string[];
    readonly Value?: readonly string[];
    readonly Quorum: readonly (readonly string[])[];
  };
  readonly order?: 'clock';
}

/**
 * Creates the header line of a cluster's trace.
 *
 * @param values all values that may be proposed, if they are known
 */
export function traceHeader({ acceptors, quorums }: Cluster, values?: readonly string[]): TraceHeader {
  return {
    trace: 1,
    spec: 'Paxos',
    constants: {
      Acceptor: acceptors,
      ...(values === undefined ? {} : { Value: values }),
      Quorum: quorumSystem(quorums, acceptors).smallest(),
    },
  };
}

/** A trace event (docs/reference/trace-format.md), as observed by one node. */
export interface TraceEvent {
  readonly action?: string;
  readonly params?: Readonly<Record<string, string | number>>;
  readonly step?: false;
  readonly state?: Readonly<Record<string, unknown>>;
  readonly derived?: Readonly<Record<string, unknown>>;
}

/**
 * Creates the event for an action. It records what the node knows of the next state: its own variables and the message
 * sent.
 */
export function actionEvent({ action, params, sent: message }: Action): TraceEvent {
  const msgs = { '#contains': [traceMessage(message)] };
  return { action, params, state: { ...ownVariables(message), msgs } };
}

function ownVariables(message: Action['sent']): Readonly<Record<string, unknown>> {
  if (message.type === '1b') {
    const { acc, bal, mbal } = message;
    const { mval } = traceMessage(message);
    return { maxBal: { [acc]: bal }, maxVBal: { [acc]: mbal }, maxVal: { [acc]: mval } };
  }
  if (message.type === '2b') {
    const { acc, bal, val } = message;
    return { maxBal: { [acc]: bal }, maxVBal: { [acc]: bal }, maxVal: { [acc]: val } };
  }
  return {};
}

/**
 * Creates the event for a learned value. It is not an action: it asserts that the value is chosen in the current state.
 */
export function learnedEvent(val: string): TraceEvent {
  return { step: false, derived: { chosen: { '#contains': [val] } } };
}

/** A summary of a node's trace: the highest ballot of each kind of action, or -1 if there is no such action. */
export interface TracedBallots {
  /** The highest ballot of a Phase1a. */
  readonly ballot: number;
  /** The highest ballot of a Phase1b or a Phase2b. */
  readonly maxBal: number;
  /** The highest ballot of a Phase2b. */
  readonly maxVBal: number;
}

export const noTracedBallots: TracedBallots = { ballot: -1, maxBal: -1, maxVBal: -1 };

/** Adds an action to a trace summary. */
export function updateTracedBallots(summary: TracedBallots, { sent: message }: Action): TracedBallots {
  const { bal, type } = message;
  if (type === '1a') return { ...summary, ballot: Math.max(summary.ballot, bal) };
  if (type === '1b') return { ...summary, maxBal: Math.max(summary.maxBal, bal) };
  if (type === '2a') return summary;
  return { ...summary, maxBal: Math.max(summary.maxBal, bal), maxVBal: Math.max(summary.maxVBal, bal) };
}

/**
 * Returns the actions that are in a node's write-ahead log (WAL) but not in its trace, because it crashed between the
 * two writes. Append them to the trace before the node sends anything.
 *
 * @param records the WAL's records, in order
 */
export function missingActions(
  id: NodeId,
  records: Iterable<LedgerRecord>,
  trace: TracedBallots,
): readonly Action[] {
  const missing: Action[] = [];
  let vote: ReportedVote = { mbal: -1, mval: undefined };
  for (const record of records) {
    if (record.type === 'ballot' && record.bal > trace.ballot) missing.push(phase1a(record.bal));
    if (record.type === 'promise' && record.bal > trace.maxBal) missing.push(phase1b(id, record.bal, vote));
    if (record.type === 'vote') {
      if (record.bal > trace.maxVBal) missing.push(phase2b(id, record.bal, record.val));
      vote = { mbal: record.bal, mval: record.val };
    }
  }
  return missing;
}

function phase1a(bal: number): Action {
  return { action: 'Phase1a', params: { b: bal }, sent: { type: '1a', bal } };
}

function phase1b(a: NodeId, bal: number, { mbal, mval }: ReportedVote): Action {
  return { action: 'Phase1b', params: { a }, sent: { type: '1b', acc: a, bal, mbal, mval } };
}

function phase2b(a: NodeId, bal: number, val: string): Action {
  return { action: 'Phase2b', params: { a }, sent: { type: '2b', acc: a, bal, val } };
}
