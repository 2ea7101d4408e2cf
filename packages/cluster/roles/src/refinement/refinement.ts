import type { AcceptorState } from '../acceptor/acceptor.js';
import type { Cluster } from '../paxos-cluster.js';
import type { NodeId, PaxosMessage } from '../paxos-message.js';
import type { Reported } from '../proposer/proposer-state.js';
import { quorumSystem } from '../quorum/quorums.js';
import type { Action, LedgerRecord } from '../role.js';

/** A message as JSON in a trace. The model value None stands for "no value". */
export type TraceMessage = Readonly<Record<string, string | number>>;

/**
 * A state of Paxos.tla as JSON in a trace (docs/trace-format.md). It is a type alias because TypeScript does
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
 * The refinement mapping: maps the states of all acceptors, as their ledgers have them, to a state of
 * Paxos.tla. Proposers and learners have no variables there; only their messages count.
 */
export function paxosState(acceptors: ReadonlyMap<NodeId, AcceptorState>, msgs: Ghost): PaxosState {
  const each = <T>(of: (state: AcceptorState) => T): Record<NodeId, T> =>
    Object.fromEntries(Array.from(acceptors, ([id, state]) => [id, of(state)]));
  return {
    maxBal: each(({ maxBal }) => maxBal),
    maxVBal: each(({ maxVBal }) => maxVBal),
    maxVal: each(({ maxVal }) => maxVal ?? none),
    msgs: { '#set': Array.from(msgs.values(), traceMessage) },
  };
}

/** Writes a message as Paxos!Message defines it. */
export function traceMessage(message: PaxosMessage): TraceMessage {
  return message.type === '1b' ? { ...message, mval: message.mval ?? none } : { ...message };
}

/**
 * All messages of the specification that were ever sent, each once: its variable `msgs`. No node keeps them,
 * and the network may have lost some. A message counts as sent once its record is in a ledger.
 */
export type Ghost = ReadonlyMap<string, PaxosMessage>;

/** Paxos!Init. */
export const noMessages: Ghost = new Map();

/** Paxos!Send. */
export function sent(ghost: Ghost, { sent: message }: Action): Ghost {
  const key = JSON.stringify(message);
  return ghost.has(key) ? ghost : new Map(ghost).set(key, message);
}

/** The first line of a cluster's trace. `Value` has all values that clients have proposed. */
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
 * Makes the first line of a cluster's trace.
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

/** An event of a trace (docs/trace-format.md) as one node sees it. */
export interface TraceEvent {
  readonly action?: string;
  readonly params?: Readonly<Record<string, string | number>>;
  readonly state?: Readonly<Record<string, unknown>>;
  readonly derived?: Readonly<Record<string, unknown>>;
}

/**
 * Makes the event of an action. It has all that the node knows of the state afterwards: its own variables and
 * the message sent.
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
 * Makes the event of a learner that knows the chosen value. It is not a step; it says that the value must be
 * chosen in the current state.
 */
export function learnedEvent(val: string): TraceEvent {
  return { derived: { chosen: { '#contains': [val] } } };
}

/** The highest ballots in a node's trace, or -1. */
export interface Traced {
  /** The highest ballot of a Phase1a. */
  readonly ballot: number;
  /** The highest ballot of a Phase1b or a Phase2b. */
  readonly maxBal: number;
  /** The highest ballot of a Phase2b. */
  readonly maxVBal: number;
}

export const nothingTraced: Traced = { ballot: -1, maxBal: -1, maxVBal: -1 };

/** Adds an action to a summary of a trace. */
export function traced(before: Traced, { sent: message }: Action): Traced {
  const { bal, type } = message;
  if (type === '1a') return { ...before, ballot: Math.max(before.ballot, bal) };
  if (type === '1b') return { ...before, maxBal: Math.max(before.maxBal, bal) };
  if (type === '2a') return before;
  return { ...before, maxBal: Math.max(before.maxBal, bal), maxVBal: Math.max(before.maxVBal, bal) };
}

/**
 * The steps that a node's ledger has and its trace lacks, because the node crashed in between. They must go
 * to the trace before the node sends anything.
 *
 * @param records the records of the ledger, in their order
 */
export function missingActions(
  id: NodeId,
  records: Iterable<LedgerRecord>,
  trace: Traced,
): readonly Action[] {
  const missing: Action[] = [];
  let vote: Reported = { mbal: -1, mval: undefined };
  for (const record of records) {
    if (record.type === 'ballot' && record.bal > trace.ballot) missing.push(begun(record.bal));
    if (record.type === 'promise' && record.bal > trace.maxBal) missing.push(promised(id, record.bal, vote));
    if (record.type === 'vote') {
      if (record.bal > trace.maxVBal) missing.push(voted(id, record.bal, record.val));
      vote = { mbal: record.bal, mval: record.val };
    }
  }
  return missing;
}

function begun(bal: number): Action {
  return { action: 'Phase1a', params: { b: bal }, sent: { type: '1a', bal } };
}

function promised(a: NodeId, bal: number, { mbal, mval }: Reported): Action {
  return { action: 'Phase1b', params: { a }, sent: { type: '1b', acc: a, bal, mbal, mval } };
}

function voted(a: NodeId, bal: number, val: string): Action {
  return { action: 'Phase2b', params: { a }, sent: { type: '2b', acc: a, bal, val } };
}
