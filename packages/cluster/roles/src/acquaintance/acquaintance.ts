import type { Cluster } from '../paxos-cluster.js';
import type { NodeId } from '../paxos-message.js';
import type { Input } from '../role.js';
import {
  type AcquaintanceRecord,
  type AcquaintanceState,
  type Greeting,
  greetingTo,
  isMet,
  type Outcast,
  ownLedger,
  restored,
} from './acquaintance-state.js';

/** Everything that can happen to a node while it meets the others. */
export type AcquaintanceInput =
  /** The node has started. */
  | { readonly type: 'start' }
  /** Another node greets. An older program sends no greeting. */
  | {
      readonly type: 'greeting';
      readonly from: NodeId;
      readonly greeting: Greeting | undefined;
      /** The number of entries that this node's own ledger has. */
      readonly position: number;
    }
  /** Another node has said how many entries its ledger has, without a greeting. */
  | { readonly type: 'progress'; readonly from: NodeId; readonly position: number }
  /** A record that the node asked to write is durable. */
  | { readonly type: 'written'; readonly record: AcquaintanceRecord }
  /** The node has waited for a while. */
  | { readonly type: 'timeout' }
  /** The ledger is written anyway, so the progress of other ledgers can be written too. */
  | { readonly type: 'note' };

/**
 * Something for the host to do. Effects need not wait for each other: greetings tell only what `written` has
 * confirmed.
 */
export type AcquaintanceEffect =
  | { readonly type: 'persist'; readonly record: AcquaintanceRecord }
  /** Send the result of `greeting` to this node. */
  | { readonly type: 'greet'; readonly to: NodeId }
  /** The node takes part from now on. */
  | { readonly type: 'met' }
  /** The node must stop and do nothing more. */
  | ({ readonly type: 'outcast' } & { readonly why: Outcast });

export interface AcquaintanceStep {
  readonly state: AcquaintanceState;
  readonly effects: readonly AcquaintanceEffect[];
}

/**
 * The rules by which a node comes to take part, so that no node takes part with two ledgers.
 *
 * Each ledger has an identity. A node takes part only once every other acceptor has written down this
 * identity, and each node keeps the first identity that it hears. An acceptor that has lost its ledger has a
 * new identity, and no node with an intact ledger confirms that one: it never votes again, whoever else is
 * running. The same holds for proposers, since one that forgot its ballots could send two values in one
 * ballot.
 *
 * Where a program keeps the ledger in its own way (`ownLedger`), nobody remembers its identity, and it remembers none: it
 * confirms everybody. Whether a node has lost its ledger, the other acceptors say.
 */
export interface Acquaintance {
  /** The state of a node that has just opened its ledger. */
  restored(identity: string, records: readonly AcquaintanceRecord[]): AcquaintanceState;
  step(state: AcquaintanceState, input: AcquaintanceInput): AcquaintanceStep;
  /**
   * The greeting for another node.
   *
   * @param position the number of durable entries in this node's ledger
   * @param later the number of entries in the other's, if the host has heard of more than the state has
   */
  greeting(state: AcquaintanceState, to: NodeId, position: number, later?: number): Greeting;
  /** Whether the node promises, votes and begins ballots. */
  takesPart(state: AcquaintanceState): boolean;
  /** Whether the node accepts messages of another. It does not if that one has another ledger than before. */
  listensTo(state: AcquaintanceState, from: NodeId): boolean;
  /** The acceptors that the node has not met yet. */
  waitsFor(state: AcquaintanceState): readonly NodeId[];
}

/** @param id an acceptor or a proposer: a learner has nothing to forget */
export function acquaintance(id: NodeId, { acceptors, proposers }: Cluster): Acquaintance {
  const others = [...new Set([...acceptors, ...proposers])].filter((other) => other !== id);
  const voters = acceptors.filter((other) => other !== id);
  const waitsFor = (state: AcquaintanceState): readonly NodeId[] =>
    isMet(state) ? [] : voters.filter((other) => !(state.confirmedBy.has(other) && isKept(state, other)));
  const step = (state: AcquaintanceState, input: AcquaintanceInput): AcquaintanceStep => {
    switch (input.type) {
      case 'start':
        return { state, effects: others.map((to) => ({ type: 'greet', to })) };
      case 'greeting':
        if (!others.includes(input.from)) return { state, effects: [] };
        return hear(state, input.from, input.greeting, input.position);
      case 'progress':
        return { state: progress(state, input.from, input.position), effects: [] };
      case 'written':
        return write(state, input.record);
      case 'timeout':
        return { state, effects: waitsFor(state).map((to) => ({ type: 'greet', to })) };
      case 'note':
        return note(state);
    }
  };
  return {
    restored,
    greeting: greetingTo,
    takesPart: isMet,
    waitsFor,
    listensTo: ({ known, present }, from) => !present.has(from) || present.get(from) === known.get(from),
    step(state, input) {
      const stepped = step(state, input);
      if (isMet(stepped.state) || stepped.state.meeting || waitsFor(stepped.state).length > 0) return stepped;
      const record = { type: 'met' } as const;
      return {
        state: { ...stepped.state, meeting: true },
        effects: [...stepped.effects, { type: 'persist', record }],
      };
    },
  };
}

/** Whether the identity of another node is durable, or it has none. */
function isKept({ written, known }: AcquaintanceState, other: NodeId): boolean {
  return written.has(other) || !known.has(other);
}

function hear(
  before: AcquaintanceState,
  from: NodeId,
  greeting: Greeting | undefined,
  position: number,
): AcquaintanceStep {
  const identity = greeting?.identity;
  const isNew = !before.present.has(from) || before.present.get(from) !== identity;
  const said = identity === ownLedger ? before.known.get(from) : identity;
  const state = { ...before, present: new Map(before.present).set(from, said) };
  if (greeting === undefined) return { state, effects: [] };
  const why = outcast(state, from, greeting, position);
  if (why !== undefined) return { state, effects: [{ type: 'outcast', why }] };
  const confirmedBy =
    greeting.confirms === before.identity ? new Set(before.confirmedBy).add(from) : before.confirmedBy;
  if (identity === ownLedger) return { state: { ...state, confirmedBy }, effects: [] };
  const greet = { type: 'greet', to: from } as const;
  const known = before.known.get(from);
  // This node counts as having met the others, and the other one has not met anybody: that one has lost its
  // ledger.
  const isLost = known === undefined && before.met === 'assumed' && !greeting.met;
  if (isLost || (known !== undefined && known !== identity)) {
    return { state, effects: isNew || greeting.asks === true ? [greet] : [] };
  }
  const heard = Math.max(greeting.position, before.heard.get(from) ?? 0);
  const after: AcquaintanceState = {
    ...state,
    known: new Map(before.known).set(from, greeting.identity),
    heard: new Map(before.heard).set(from, heard),
    confirmedBy,
  };
  if (known === undefined) {
    const record = { type: 'known', node: from, identity: greeting.identity } as const;
    return { state: after, effects: [{ type: 'persist', record }] };
  }
  // The other node asks for a greeting that was lost on the way, or it was taken for another node.
  const answers = greeting.asks === true && before.written.has(from);
  return { state: after, effects: answers || greeting.refuses !== undefined ? [greet] : [] };
}

/** Only ledgers that this node knows make progress. */
function progress(state: AcquaintanceState, from: NodeId, position: number): AcquaintanceState {
  if (!state.known.has(from) || (state.heard.get(from) ?? 0) >= position) return state;
  return { ...state, heard: new Map(state.heard).set(from, position) };
}

/** The reason for which this node must stop, if another node has given one. */
function outcast(
  { identity, met, known }: AcquaintanceState,
  by: NodeId,
  greeting: Greeting,
  position: number,
): Outcast | undefined {
  const { refuses, confirms, heard = 0 } = greeting;
  // The other node may have lost its own ledger. A node that takes part believes only those it knows.
  const isBelieved = met === undefined || (greeting.met && known.get(by) === greeting.identity);
  if (refuses === identity && isBelieved) return { type: 'lost-ledger', by };
  return confirms === identity && heard > position ? { type: 'old-ledger', by, heard, position } : undefined;
}

function write(state: AcquaintanceState, record: AcquaintanceRecord): AcquaintanceStep {
  switch (record.type) {
    case 'known': {
      const written = new Set(state.written).add(record.node);
      return { state: { ...state, written }, effects: [{ type: 'greet', to: record.node }] };
    }
    case 'met':
      return { state: { ...state, met: 'met' }, effects: [{ type: 'met' }] };
    case 'heard':
      return { state, effects: [] };
  }
}

function note(state: AcquaintanceState): AcquaintanceStep {
  const news = [...state.heard].filter(([node, position]) => position > (state.noted.get(node) ?? 0));
  return {
    state: { ...state, noted: state.heard },
    effects: news.map(([node, position]) => ({
      type: 'persist',
      record: { type: 'heard', node, position },
    })),
  };
}

/**
 * Whether an input could make an acceptor promise or vote, or a proposer begin a ballot. A node ignores such
 * inputs until it has met the others.
 */
export function asksToTakePart(input: Input): boolean {
  if (input.type === 'propose') return true;
  if (input.type === 'timeout') return input.timer.of === 'proposer';
  if (input.type !== 'message') return false;
  const { type } = input.message;
  return type === '1a' || type === '2a' || type === 'finish';
}
