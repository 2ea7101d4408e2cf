/**
 * Why a message was dropped: the queue was full (the oldest message is dropped first), the message was too large, peers
 * would reject it, or the recipient is unknown.
 */
export type DropReason = (typeof dropReasons)[number];

const dropReasons = ['queue-full', 'too-large', 'malformed', 'unknown-node'] as const;

/** Why a connection was closed or its handshake message (hello) was rejected. */
export type RefusalReason = (typeof refusalReasons)[number];

const refusalReasons = [
  /** A frame exceeds the size limit. */
  'too-large',
  /** A frame is not valid msgpack, or has an unknown structure. */
  'malformed',
  /** A frame is not allowed at this point: a second hello, or an envelope (a node-to-node message) from a client. */
  'unexpected',
  /** The handshake or a partly received frame timed out, or the other side stopped answering pings or reading. */
  'slow',
  /** The wire protocol version is not supported. */
  'other-version',
  /** The cluster names differ. */
  'other-cluster',
  /** The two nodes have different configurations for the same cluster. */
  'other-configuration',
  /** The node is not in the cluster, or is not the one expected at that address. */
  'stranger',
  /** The other node has this node's ID. */
  'own-id',
  /** Another live connection has the same node ID. */
  'duplicate-id',
  /** The connection limit is reached. */
  'too-many',
  /** Only one side uses TLS, or the handshake failed. */
  'tls',
  /** The certificate is missing, or is not a member's. */
  'certificate',
] as const;

/** The counters of a transport. They only increase. */
export interface Statistics {
  /** Envelopes handed to the operating system, including those to the node itself. */
  readonly sent: number;
  /** Envelopes delivered, including those from the node itself. */
  readonly received: number;
  readonly dropped: Readonly<Record<DropReason, number>>;
  /** Connections that this node rejected, incoming and outgoing. */
  readonly refused: Readonly<Record<RefusalReason, number>>;
  /** Outgoing connections that another node rejected. */
  readonly refusedByOthers: number;
  /** Connections to other nodes that were re-established. */
  readonly reconnects: number;
  readonly bytesSent: number;
  readonly bytesReceived: number;
  /** Client requests. */
  readonly requests: number;
}

/** The same counters, mutable. */
export type Counters = {
  -readonly [name in keyof Statistics]: Statistics[name] extends number
    ? number
    : { -readonly [reason in keyof Statistics[name]]: number };
};

export function newCounters(): Counters {
  return {
    sent: 0,
    received: 0,
    dropped: zeroCounts(dropReasons),
    refused: zeroCounts(refusalReasons),
    refusedByOthers: 0,
    reconnects: 0,
    bytesSent: 0,
    bytesReceived: 0,
    requests: 0,
  };
}

function zeroCounts<Reason extends string>(reasons: readonly Reason[]): Record<Reason, number> {
  return Object.fromEntries(reasons.map((reason) => [reason, 0])) as Record<Reason, number>;
}
