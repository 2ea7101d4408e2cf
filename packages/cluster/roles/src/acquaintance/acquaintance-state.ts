import type { NodeId } from '../paxos-message.js';

/** A fact about other nodes that a node must not forget. No record is ever taken back. */
export type AcquaintanceRecord =
  /** The first identity of another node's ledger. The node accepts no other for it. */
  | { readonly type: 'known'; readonly node: NodeId; readonly identity: string }
  /**
   * All other acceptors have this node's identity, and it has theirs: it takes part. `assumed`: its ledger is
   * older than identities, and may have promised anything.
   */
  | { readonly type: 'met'; readonly assumed?: true }
  /** The ledger of another node had at least this many entries. */
  | { readonly type: 'heard'; readonly node: NodeId; readonly position: number };

/** The progress of a node in meeting the others. */
export interface AcquaintanceState {
  /** The identity of this node's ledger. */
  readonly identity: string;
  /** Whether the node has met all others, durably. `assumed`: its ledger is older than identities. */
  readonly met: 'met' | 'assumed' | undefined;
  /** Whether the record `met` is being written. */
  readonly meeting: boolean;
  /** The first identity heard of each node. `written` has the nodes whose identity is durable. */
  readonly known: ReadonlyMap<NodeId, string>;
  readonly written: ReadonlySet<NodeId>;
  /**
   * The number of entries in the ledgers of others. `noted` has the numbers that are written, or being
   * written.
   */
  readonly heard: ReadonlyMap<NodeId, number>;
  readonly noted: ReadonlyMap<NodeId, number>;
  /** The last identity that each node gave: none if its program is older. */
  readonly present: ReadonlyMap<NodeId, string | undefined>;
  /** The nodes that have written down this node's identity. */
  readonly confirmedBy: ReadonlySet<NodeId>;
}

export function isMet({ met }: AcquaintanceState): boolean {
  return met !== undefined;
}

/** The state of a node that has just opened its ledger. */
export function restored(identity: string, records: readonly AcquaintanceRecord[]): AcquaintanceState {
  const known = new Map<NodeId, string>();
  const heard = new Map<NodeId, number>();
  let met: AcquaintanceState['met'];
  for (const record of records) {
    if (record.type === 'known') known.set(record.node, known.get(record.node) ?? record.identity);
    else if (record.type === 'met') met = record.assumed === true ? 'assumed' : 'met';
    else heard.set(record.node, Math.max(record.position, heard.get(record.node) ?? 0));
  }
  return {
    identity,
    met,
    meeting: false,
    known,
    written: new Set(known.keys()),
    heard,
    noted: heard,
    present: new Map(),
    confirmedBy: new Set(),
  };
}

/**
 * Stands for the identity of a ledger that has none: a program keeps it in its own way, as all did before ledgers had
 * identities. Nobody can notice that it is lost, so the program must see to that.
 */
export const ownLedger = 'own';

/** Everything that a node tells another about its own ledger and about the other's. */
export interface Greeting {
  /** The identity of the sender's ledger. */
  readonly identity: string;
  /** Whether the sender takes part. */
  readonly met: boolean;
  /** The number of entries that the sender's ledger has had. Everything it has said so far rests on them. */
  readonly position: number;
  /** The receiver's identity, if the sender has written it down: the receiver may rely on that. */
  readonly confirms?: string;
  /** An identity of the receiver that the sender does not accept: the receiver has lost its ledger. */
  readonly refuses?: string;
  /** The number of entries in the receiver's ledger, as far as the sender has heard. */
  readonly heard?: number;
  /**
   * The sender wants a greeting: it has heard nothing of the receiver since it started, or the receiver has
   * not confirmed it.
   */
  readonly asks?: true;
}

/**
 * Whether two greetings say the same. `heard` does not count: the receiver knows its own ledger, unless it
 * has just started.
 */
export function saysTheSame(one: Greeting | undefined, other: Greeting | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  return (
    one.identity === other.identity &&
    one.met === other.met &&
    one.position === other.position &&
    one.confirms === other.confirms &&
    one.refuses === other.refuses &&
    one.asks === other.asks
  );
}

/** A reason for which a node must not go on. */
export type Outcast =
  /** Another node knows this node by another identity: this node has lost its ledger. */
  | { readonly type: 'lost-ledger'; readonly by: NodeId }
  /** Another node knows of entries that this node's ledger does not have: the ledger is an old copy. */
  | { readonly type: 'old-ledger'; readonly by: NodeId; readonly heard: number; readonly position: number };

/**
 * The greeting of one node for another.
 *
 * @param position the number of durable entries in the sender's ledger
 * @param later the number of entries in the receiver's ledger, if the sender has heard of more than the state has
 */
export function greetingTo(
  state: AcquaintanceState,
  to: NodeId,
  position: number,
  later: number = 0,
): Greeting {
  const { identity, known, written, present, confirmedBy } = state;
  const heard = Math.max(later, state.heard.get(to) ?? 0);
  const theirs = known.get(to);
  const said = present.get(to);
  const met = isMet(state);
  const isRefused = said !== undefined && said !== theirs;
  return {
    identity,
    met,
    position,
    ...(theirs !== undefined && written.has(to) ? { confirms: theirs, heard } : {}),
    ...(isRefused ? { refuses: said } : {}),
    ...(present.has(to) && (met || confirmedBy.has(to)) ? {} : { asks: true }),
  };
}
