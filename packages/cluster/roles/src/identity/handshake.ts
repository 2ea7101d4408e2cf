import type { Cluster } from '../cluster.js';
import type { NodeId } from '../message.js';
import type { Input } from '../role.js';
import {
  createGreeting,
  customLedgerIdentity,
  type HandshakeRecord,
  type HandshakeState,
  type IdentityGreeting,
  isAdmitted,
  restoreHandshake,
  type StateLoss,
} from './state.js';

/** An input to the identity handshake. */
export type HandshakeInput =
  /** The node has started. */
  | { readonly type: 'start' }
  /** A greeting (the handshake message) from another node. `greeting` is undefined if that node runs an older version. */
  | {
      readonly type: 'greeting';
      readonly from: NodeId;
      readonly greeting: IdentityGreeting | undefined;
      /** This node's own write-ahead log (WAL) position. */
      readonly position: number;
    }
  /** Another node has reported its WAL position outside a greeting. */
  | { readonly type: 'progress'; readonly from: NodeId; readonly position: number }
  /** A record from a `persist` effect is durable. */
  | { readonly type: 'written'; readonly record: HandshakeRecord }
  /** The retry timer has fired. */
  | { readonly type: 'timeout' }
  /** The WAL is about to be synced anyway, so the peers' WAL positions can be persisted in the same write. */
  | { readonly type: 'note' };

/**
 * An effect for the host. Effects need not wait for each other, because greetings only report records that `written`
 * has confirmed.
 */
export type HandshakeEffect =
  | { readonly type: 'persist'; readonly record: HandshakeRecord }
  /** Send a greeting, built with `IdentityHandshake.greeting`, to the node `to`. */
  | { readonly type: 'greet'; readonly to: NodeId }
  /** The handshake is complete, and the node may now vote and propose. */
  | { readonly type: 'met' }
  /** The node has lost durable state and must stop immediately. `why` is the evidence. */
  | { readonly type: 'outcast'; readonly why: StateLoss };

export interface HandshakeStep {
  readonly state: HandshakeState;
  readonly effects: readonly HandshakeEffect[];
}

/**
 * The identity handshake, which keeps a node that has lost its write-ahead log (WAL) from voting again.
 *
 * Each WAL has a unique identity. A node participates only after every other acceptor has durably recorded that
 * identity, and each node keeps the first identity that it sees for a peer. An acceptor that has lost its WAL has a
 * new identity, which no node with an intact WAL confirms. It therefore never votes again, whichever other nodes are
 * running. The same applies to proposers, because one that forgot its ballots could propose two values in one ballot.
 *
 * A node with custom storage (`customLedgerIdentity`) is exempt: its identity is not recorded, and it confirms every
 * other node's identity without recording it. The other acceptors still detect a lost WAL.
 */
export interface IdentityHandshake {
  /** Restores the handshake state from the records of a WAL. */
  restored(identity: string, records: readonly HandshakeRecord[]): HandshakeState;
  step(state: HandshakeState, input: HandshakeInput): HandshakeStep;
  /**
   * Builds the greeting for another node.
   *
   * @param position the number of durable entries in this node's WAL
   * @param latestPosition the other node's WAL position, if the host knows a higher one than `state` does
   */
  greeting(state: HandshakeState, to: NodeId, position: number, latestPosition?: number): IdentityGreeting;
  /** Whether the node may promise, vote and start ballots. */
  takesPart(state: HandshakeState): boolean;
  /** Whether the node accepts messages from a peer. It does not if the peer's WAL identity has changed. */
  listensTo(state: HandshakeState, from: NodeId): boolean;
  /** The acceptors with which the handshake is not yet complete. */
  waitsFor(state: HandshakeState): readonly NodeId[];
}

/**
 * Creates the identity handshake of a node.
 *
 * @param id an acceptor or a proposer; a learner has no durable state to lose
 */
export function identityHandshake(id: NodeId, { acceptors, proposers }: Cluster): IdentityHandshake {
  const peers = [...new Set([...acceptors, ...proposers])].filter((peer) => peer !== id);
  const voters = acceptors.filter((peer) => peer !== id);
  const pendingPeers = (state: HandshakeState): readonly NodeId[] =>
    isAdmitted(state)
      ? []
      : voters.filter((peer) => !(state.confirmedBy.has(peer) && isRecorded(state, peer)));
  const step = (state: HandshakeState, input: HandshakeInput): HandshakeStep => {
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
        return { state, effects: pendingPeers(state).map((to) => ({ type: 'greet', to })) };
      case 'note':
        return persistPositions(state);
    }
  };
  return {
    restored: restoreHandshake,
    greeting: createGreeting,
    takesPart: isAdmitted,
    waitsFor: pendingPeers,
    listensTo: ({ known: identities, present: presentedIdentities }, from) =>
      !presentedIdentities.has(from) || presentedIdentities.get(from) === identities.get(from),
    step(state, input) {
      const result = step(state, input);
      if (isAdmitted(result.state) || result.state.meeting || pendingPeers(result.state).length > 0)
        return result;
      // No peer is pending, so persist the record that completes the handshake. `meeting` marks that write as in progress.
      const record = { type: 'met' } as const;
      return {
        state: { ...result.state, meeting: true },
        effects: [...result.effects, { type: 'persist', record }],
      };
    },
  };
}

/** Whether a peer's identity has been durably recorded, or there is none to record. */
function isRecorded({ written: durablePeers, known: identities }: HandshakeState, peer: NodeId): boolean {
  return durablePeers.has(peer) || !identities.has(peer);
}

function handleGreeting(
  previous: HandshakeState,
  from: NodeId,
  greeting: IdentityGreeting | undefined,
  position: number,
): HandshakeStep {
  const identity = greeting?.identity;
  const isNew = !previous.present.has(from) || previous.present.get(from) !== identity;
  const presented = identity === customLedgerIdentity ? previous.known.get(from) : identity;
  const state = { ...previous, present: new Map(previous.present).set(from, presented) };
  if (greeting === undefined) return { state, effects: [] };
  const evidence = detectStateLoss(state, from, greeting, position);
  if (evidence !== undefined) return { state, effects: [{ type: 'outcast', why: evidence }] };
  const confirmedBy =
    greeting.confirms === previous.identity ? new Set(previous.confirmedBy).add(from) : previous.confirmedBy;
  if (identity === customLedgerIdentity) return { state: { ...state, confirmedBy }, effects: [] };
  const greet = { type: 'greet', to: from } as const;
  const recordedIdentity = previous.known.get(from);
  // `assumed` means that this node's WAL predates identities, so the cluster is not new. A peer that has never completed
  // a handshake must therefore have lost its WAL.
  const isLost = recordedIdentity === undefined && previous.met === 'assumed' && !greeting.met;
  if (isLost || (recordedIdentity !== undefined && recordedIdentity !== identity)) {
    return { state, effects: isNew || greeting.asks === true ? [greet] : [] };
  }
  const peerPosition = Math.max(greeting.position, previous.heard.get(from) ?? 0);
  const next: HandshakeState = {
    ...state,
    known: new Map(previous.known).set(from, greeting.identity),
    heard: new Map(previous.heard).set(from, peerPosition),
    confirmedBy,
  };
  if (recordedIdentity === undefined) {
    const record = { type: 'known', node: from, identity: greeting.identity } as const;
    return { state: next, effects: [{ type: 'persist', record }] };
  }
  // Reply if the peer requests it (an earlier greeting may have been lost) or rejects this node's identity.
  const isReplyRequested = greeting.asks === true && previous.written.has(from);
  return { state: next, effects: isReplyRequested || greeting.refuses !== undefined ? [greet] : [] };
}

/** Records a peer's WAL position, if its identity is known. */
function recordPosition(state: HandshakeState, from: NodeId, position: number): HandshakeState {
  if (!state.known.has(from) || (state.heard.get(from) ?? 0) >= position) return state;
  return { ...state, heard: new Map(state.heard).set(from, position) };
}

/** Checks a greeting for evidence that this node has lost durable state. */
function detectStateLoss(
  { identity, met, known: identities }: HandshakeState,
  peer: NodeId,
  greeting: IdentityGreeting,
  position: number,
): StateLoss | undefined {
  const { refuses: rejectedIdentity, confirms: confirmedIdentity, heard: observedPosition = 0 } = greeting;
  // The peer may have lost its own WAL, so after the handshake a node trusts only peers with a known identity.
  const isTrusted = met === undefined || (greeting.met && identities.get(peer) === greeting.identity);
  if (rejectedIdentity === identity && isTrusted) return { type: 'lost-ledger', by: peer };
  return confirmedIdentity === identity && observedPosition > position
    ? { type: 'old-ledger', by: peer, heard: observedPosition, position }
    : undefined;
}

function handleWritten(state: HandshakeState, record: HandshakeRecord): HandshakeStep {
  switch (record.type) {
    case 'known': {
      const durablePeers = new Set(state.written).add(record.node);
      return { state: { ...state, written: durablePeers }, effects: [{ type: 'greet', to: record.node }] };
    }
    case 'met':
      return { state: { ...state, met: 'met' }, effects: [{ type: 'met' }] };
    case 'heard':
      return { state, effects: [] };
  }
}

/** Persists each peer's WAL position (`heard`) that is ahead of the last persisted one (`noted`). */
function persistPositions(state: HandshakeState): HandshakeStep {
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
export function requiresVoter(input: Input): boolean {
  if (input.type === 'propose') return true;
  if (input.type === 'timeout') return input.timer.of === 'proposer';
  if (input.type !== 'message') return false;
  const { type } = input.message;
  return type === '1a' || type === '2a' || type === 'finish';
}
