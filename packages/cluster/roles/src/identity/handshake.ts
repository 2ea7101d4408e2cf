import type { Cluster } from '../cluster.js';
import type { NodeId } from '../message.js';
import type { Input } from '../role.js';
import {
  type AcquaintanceRecord,
  type AcquaintanceState,
  createGreeting,
  type Greeting,
  isAdmitted,
  type Outcast,
  ownLedger,
  restoreHandshake,
} from './state.js';

/** An input to the identity handshake. */
export type AcquaintanceInput =
  /** The node has started. */
  | { readonly type: 'start' }
  /** A greeting from another node. Older versions send none. */
  | {
      readonly type: 'greeting';
      readonly from: NodeId;
      readonly greeting: Greeting | undefined;
      /** The position of this node's own ledger. */
      readonly position: number;
    }
  /** Another node has reported its ledger position outside a greeting. */
  | { readonly type: 'progress'; readonly from: NodeId; readonly position: number }
  /** A record from a `persist` effect is durable. */
  | { readonly type: 'written'; readonly record: AcquaintanceRecord }
  /** The retry timer has fired. */
  | { readonly type: 'timeout' }
  /** The ledger is being written anyway, so the positions of other ledgers can be persisted with it. */
  | { readonly type: 'note' };

/**
 * An effect for the host. Effects need not wait for each other, because greetings only report records that `written`
 * has confirmed.
 */
export type AcquaintanceEffect =
  | { readonly type: 'persist'; readonly record: AcquaintanceRecord }
  /** Send this node the result of `greeting`. */
  | { readonly type: 'greet'; readonly to: NodeId }
  /** The handshake is complete, and the node may now vote and propose. */
  | { readonly type: 'met' }
  /** The node has lost durable state and must stop immediately. */
  | ({ readonly type: 'outcast' } & { readonly why: Outcast });

export interface AcquaintanceStep {
  readonly state: AcquaintanceState;
  readonly effects: readonly AcquaintanceEffect[];
}

/**
 * The identity handshake, which keeps a node that has lost its ledger from voting again.
 *
 * Each ledger has a unique identity. A node participates only after every other acceptor has durably recorded that
 * identity, and each node keeps the first identity that it sees for a peer. An acceptor that has lost its ledger has a
 * new identity, which no node with an intact ledger confirms. It therefore never votes again, whichever other nodes are
 * running. The same applies to proposers, because one that forgot its ballots could propose two values in one ballot.
 *
 * A node with custom storage (`ownLedger`) is exempt: its identity is not recorded, and it confirms every node without
 * recording theirs. The other acceptors still detect a lost ledger.
 */
export interface Acquaintance {
  /** Restores the handshake state from the records of a ledger. */
  restored(identity: string, records: readonly AcquaintanceRecord[]): AcquaintanceState;
  step(state: AcquaintanceState, input: AcquaintanceInput): AcquaintanceStep;
  /**
   * Builds the greeting for another node.
   *
   * @param position the number of durable entries in this node's ledger
   * @param latestPosition the other node's ledger position, if the host knows a higher one than `state` does
   */
  greeting(state: AcquaintanceState, to: NodeId, position: number, latestPosition?: number): Greeting;
  /** Whether the node may promise, vote and start ballots. */
  takesPart(state: AcquaintanceState): boolean;
  /** Whether the node accepts messages from a peer. It does not if the peer's ledger identity has changed. */
  listensTo(state: AcquaintanceState, from: NodeId): boolean;
  /** The acceptors with which the handshake is not yet complete. */
  waitsFor(state: AcquaintanceState): readonly NodeId[];
}

/**
 * Creates the identity handshake of a node.
 *
 * @param id an acceptor or a proposer; a learner has no durable state to lose
 */
export function acquaintance(id: NodeId, { acceptors, proposers }: Cluster): Acquaintance {
  const peers = [...new Set([...acceptors, ...proposers])].filter((peer) => peer !== id);
  const voters = acceptors.filter((peer) => peer !== id);
  const waitsFor = (state: AcquaintanceState): readonly NodeId[] =>
    isAdmitted(state)
      ? []
      : voters.filter((peer) => !(state.confirmedBy.has(peer) && isRecorded(state, peer)));
  const step = (state: AcquaintanceState, input: AcquaintanceInput): AcquaintanceStep => {
    switch (input.type) {
      case 'start':
        return { state, effects: peers.map((to) => ({ type: 'greet', to })) };
      case 'greeting':
        if (!peers.includes(input.from)) return { state, effects: [] };
        return handleGreeting(state, input.from, input.greeting, input.position);
      case 'progress':
        return { state: recordPosition(state, input.from, input.position), effects: [] };
      case 'written':
        return handleWritten(state, input.record);
      case 'timeout':
        return { state, effects: waitsFor(state).map((to) => ({ type: 'greet', to })) };
      case 'note':
        return persistPositions(state);
    }
  };
  return {
    restored: restoreHandshake,
    greeting: createGreeting,
    takesPart: isAdmitted,
    waitsFor,
    listensTo: ({ known, present }, from) => !present.has(from) || present.get(from) === known.get(from),
    step(state, input) {
      const result = step(state, input);
      if (isAdmitted(result.state) || result.state.meeting || waitsFor(result.state).length > 0)
        return result;
      const record = { type: 'met' } as const;
      return {
        state: { ...result.state, meeting: true },
        effects: [...result.effects, { type: 'persist', record }],
      };
    },
  };
}

/** Whether a peer's identity is durable, or there is none to record. */
function isRecorded({ written, known }: AcquaintanceState, peer: NodeId): boolean {
  return written.has(peer) || !known.has(peer);
}

function handleGreeting(
  before: AcquaintanceState,
  from: NodeId,
  greeting: Greeting | undefined,
  position: number,
): AcquaintanceStep {
  const identity = greeting?.identity;
  const isNew = !before.present.has(from) || before.present.get(from) !== identity;
  const presented = identity === ownLedger ? before.known.get(from) : identity;
  const state = { ...before, present: new Map(before.present).set(from, presented) };
  if (greeting === undefined) return { state, effects: [] };
  const evidence = detectStateLoss(state, from, greeting, position);
  if (evidence !== undefined) return { state, effects: [{ type: 'outcast', why: evidence }] };
  const confirmedBy =
    greeting.confirms === before.identity ? new Set(before.confirmedBy).add(from) : before.confirmedBy;
  if (identity === ownLedger) return { state: { ...state, confirmedBy }, effects: [] };
  const greet = { type: 'greet', to: from } as const;
  const known = before.known.get(from);
  // This node's ledger predates identities, so the cluster is not new. A peer that has never completed a handshake must
  // therefore have lost its ledger.
  const isLost = known === undefined && before.met === 'assumed' && !greeting.met;
  if (isLost || (known !== undefined && known !== identity)) {
    return { state, effects: isNew || greeting.asks === true ? [greet] : [] };
  }
  const peerPosition = Math.max(greeting.position, before.heard.get(from) ?? 0);
  const after: AcquaintanceState = {
    ...state,
    known: new Map(before.known).set(from, greeting.identity),
    heard: new Map(before.heard).set(from, peerPosition),
    confirmedBy,
  };
  if (known === undefined) {
    const record = { type: 'known', node: from, identity: greeting.identity } as const;
    return { state: after, effects: [{ type: 'persist', record }] };
  }
  // Reply if an earlier greeting was lost, or if the peer rejects this node's identity.
  const isReplyRequested = greeting.asks === true && before.written.has(from);
  return { state: after, effects: isReplyRequested || greeting.refuses !== undefined ? [greet] : [] };
}

/** Records a peer's ledger position, if its identity is known. */
function recordPosition(state: AcquaintanceState, from: NodeId, position: number): AcquaintanceState {
  if (!state.known.has(from) || (state.heard.get(from) ?? 0) >= position) return state;
  return { ...state, heard: new Map(state.heard).set(from, position) };
}

/** Checks a greeting for evidence that this node has lost durable state. */
function detectStateLoss(
  { identity, met, known }: AcquaintanceState,
  by: NodeId,
  greeting: Greeting,
  position: number,
): Outcast | undefined {
  const { refuses, confirms, heard = 0 } = greeting;
  // The peer may have lost its own ledger, so an admitted node trusts only peers whose identity it knows.
  const isTrusted = met === undefined || (greeting.met && known.get(by) === greeting.identity);
  if (refuses === identity && isTrusted) return { type: 'lost-ledger', by };
  return confirms === identity && heard > position ? { type: 'old-ledger', by, heard, position } : undefined;
}

function handleWritten(state: AcquaintanceState, record: AcquaintanceRecord): AcquaintanceStep {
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

function persistPositions(state: AcquaintanceState): AcquaintanceStep {
  const advanced = [...state.heard].filter(([node, position]) => position > (state.noted.get(node) ?? 0));
  return {
    state: { ...state, noted: state.heard },
    effects: advanced.map(([node, position]) => ({
      type: 'persist',
      record: { type: 'heard', node, position },
    })),
  };
}

/**
 * Whether an input requires a voting node: it could make an acceptor promise or vote, or a proposer start a ballot. A
 * node ignores such inputs until the identity handshake is complete.
 */
export function asksToTakePart(input: Input): boolean {
  if (input.type === 'propose') return true;
  if (input.type === 'timeout') return input.timer.of === 'proposer';
  if (input.type !== 'message') return false;
  const { type } = input.message;
  return type === '1a' || type === '2a' || type === 'finish';
}
