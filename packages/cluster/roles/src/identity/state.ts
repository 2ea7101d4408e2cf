import type { NodeId } from '../message.js';

/**
 * A durable record of the identity handshake, in which nodes exchange the unique IDs (identities) of their write-ahead
 * logs (WALs) to detect a lost or stale WAL. Records are never retracted.
 */
export type HandshakeRecord =
  /** The first WAL identity seen for another node. No other identity is accepted for that node. */
  | { readonly type: 'known'; readonly node: NodeId; readonly identity: string }
  /**
   * The handshake is complete: this node and all other acceptors have recorded each other's identities, so this
   * node may vote. `assumed` is set if this node's WAL predates WAL identities; such a WAL may contain any promise.
   */
  | { readonly type: 'met'; readonly assumed?: true }
  /** Another node's WAL had at least this many entries. */
  | { readonly type: 'heard'; readonly node: NodeId; readonly position: number };

/** A node's state in the identity handshake. */
export interface HandshakeState {
  /** The identity of this node's WAL. */
  readonly identity: string;
  /** Set once the handshake is complete and that fact is durable. `assumed` if the WAL predates WAL identities. */
  readonly met: 'met' | 'assumed' | undefined;
  /** Whether the `met` record is being written. */
  readonly meeting: boolean;
  /** The first identity seen for each node. */
  readonly known: ReadonlyMap<NodeId, string>;
  /** The nodes whose entry in `known` is durable. */
  readonly written: ReadonlySet<NodeId>;
  /** The highest known WAL position (number of entries) of each peer. */
  readonly heard: ReadonlyMap<NodeId, number>;
  /** The highest position of each peer that this node has persisted or is persisting. */
  readonly noted: ReadonlyMap<NodeId, number>;
  /** The identity that each node last presented: undefined if it runs an older version. */
  readonly present: ReadonlyMap<NodeId, string | undefined>;
  /** The nodes that have durably recorded this node's identity. */
  readonly confirmedBy: ReadonlySet<NodeId>;
}

/** Whether this node has completed the handshake, and may therefore vote. */
export function isAdmitted({ met }: HandshakeState): boolean {
  return met !== undefined;
}

/** Restores the handshake state from the records of a WAL. */
export function restoreHandshake(identity: string, records: readonly HandshakeRecord[]): HandshakeState {
  const identities = new Map<NodeId, string>();
  const positions = new Map<NodeId, number>();
  let met: HandshakeState['met'];
  for (const record of records) {
    if (record.type === 'known') identities.set(record.node, identities.get(record.node) ?? record.identity);
    else if (record.type === 'met') met = record.assumed === true ? 'assumed' : 'met';
    else positions.set(record.node, Math.max(record.position, positions.get(record.node) ?? 0));
  }
  return {
    identity,
    met,
    meeting: false,
    known: identities,
    written: new Set(identities.keys()),
    heard: positions,
    noted: positions,
    present: new Map(),
    confirmedBy: new Set(),
  };
}

/**
 * The placeholder identity of a node with custom storage. Other nodes cannot detect the loss of such a WAL, so the
 * application must prevent it.
 */
export const customLedgerIdentity = 'own';

/** The handshake message (the `greeting` frame): what a node knows about its own WAL and about the receiver's. */
export interface IdentityGreeting {
  /** The identity of the sender's WAL. */
  readonly identity: string;
  /** Whether the sender has completed the handshake. */
  readonly met: boolean;
  /** The number of entries that the sender has ever made durable in its WAL. The messages it has sent depend on those entries. */
  readonly position: number;
  /** The receiver's identity, if the sender has durably recorded it. */
  readonly confirms?: string;
  /** An identity of the receiver that the sender rejects, which means that the receiver has lost its WAL. */
  readonly refuses?: string;
  /** The highest position of the receiver's WAL that the sender knows of. */
  readonly heard?: number;
  /** Requests a greeting in return: the sender has received none since it started, or its identity is unconfirmed. */
  readonly asks?: true;
}

/**
 * Whether two greetings are equivalent. `heard` is ignored, because it only matters to a receiver that has just
 * started.
 */
export function isSameGreeting(a: IdentityGreeting | undefined, b: IdentityGreeting | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return (
    a.identity === b.identity &&
    a.met === b.met &&
    a.position === b.position &&
    a.confirms === b.confirms &&
    a.refuses === b.refuses &&
    a.asks === b.asks
  );
}

/** Evidence that this node has lost durable state and must stop. */
export type StateLoss =
  /** The node `by` has recorded a different identity for this node: the WAL was lost. */
  | { readonly type: 'lost-ledger'; readonly by: NodeId }
  /** The node `by` has seen position `heard`, but this WAL ends at `position`: it is a stale copy. */
  | { readonly type: 'old-ledger'; readonly by: NodeId; readonly heard: number; readonly position: number };

/**
 * Builds the greeting for another node.
 *
 * @param position the number of durable entries in the sender's WAL
 * @param latestPosition the receiver's WAL position, if the host knows a higher one than `state` does
 */
export function createGreeting(
  state: HandshakeState,
  to: NodeId,
  position: number,
  latestPosition: number = 0,
): IdentityGreeting {
  const {
    identity,
    known: identities,
    written: durablePeers,
    present: presentedIdentities,
    confirmedBy,
  } = state;
  const peerPosition = Math.max(latestPosition, state.heard.get(to) ?? 0);
  const recorded = identities.get(to);
  const presented = presentedIdentities.get(to);
  const met = isAdmitted(state);
  const isRefused = presented !== undefined && presented !== recorded;
  return {
    identity,
    met,
    position,
    ...(recorded !== undefined && durablePeers.has(to) ? { confirms: recorded, heard: peerPosition } : {}),
    ...(isRefused ? { refuses: presented } : {}),
    ...(presentedIdentities.has(to) && (met || confirmedBy.has(to)) ? {} : { asks: true }),
  };
}
