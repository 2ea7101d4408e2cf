/**
 * The reason for which a message was not sent: the queue was full (the oldest message goes first), the
 * message was too long, other nodes would refuse it, or there is no such node.
 */
export type DropReason = (typeof drops)[number];

const drops = ['queue-full', 'too-large', 'malformed', 'unknown-node'] as const;

/** The reason for which a connection was closed, or a greeting refused. */
export type RefusalReason = (typeof refusals)[number];

const refusals = [
  /** The length of a frame is above the limit. */
  'too-large',
  /** A frame is not msgpack, or has an unknown form. */
  'malformed',
  /** A frame came at the wrong time: a second hello, or an envelope from a client. */
  'unexpected',
  /** A hello, or the rest of a frame, came too late; or the other side was silent, or does not read. */
  'slow',
  'other-version',
  'other-cluster',
  'other-configuration',
  /** The node is not in the cluster, or not the one expected at that address. */
  'stranger',
  /** The other node has this node's id. */
  'own-id',
  /** Another connection with that id is alive. */
  'duplicate-id',
  /** There are more connections than allowed. */
  'too-many',
  /** One side talks TLS and the other does not, or they cannot agree on it. */
  'tls',
  /** The certificate is missing, or it is not that of a member. */
  'certificate',
] as const;

/** Those that came later: the transports of earlier programs do not count them. */
type LaterReason = 'tls' | 'certificate';

/** Counters of a transport. They only rise. */
export interface Statistics {
  /** Envelopes handed to the operating system, including those to the node itself. */
  readonly sent: number;
  /** Envelopes delivered, including those from the node itself. */
  readonly received: number;
  readonly dropped: Readonly<Record<DropReason, number>>;
  /** Connections that this node refused, in both directions. */
  readonly refused: Readonly<
    Record<Exclude<RefusalReason, LaterReason>, number> & Partial<Record<LaterReason, number>>
  >;
  /** Connections of this node that another node refused. */
  readonly refusedByOthers: number;
  /** Connections to other nodes that were made again after one was lost. */
  readonly reconnects: number;
  readonly bytesSent: number;
  readonly bytesReceived: number;
  /** Requests of clients. */
  readonly requests: number;
}

/** The same counters, open to change. */
export type Counters = {
  -readonly [name in keyof Statistics]: Statistics[name] extends number
    ? number
    : { -readonly [reason in keyof Statistics[name]]-?: number };
};

export function newCounters(): Counters {
  return {
    sent: 0,
    received: 0,
    dropped: none(drops),
    refused: none(refusals),
    refusedByOthers: 0,
    reconnects: 0,
    bytesSent: 0,
    bytesReceived: 0,
    requests: 0,
  };
}

function none<Reason extends string>(reasons: readonly Reason[]): Record<Reason, number> {
  return Object.fromEntries(reasons.map((reason) => [reason, 0])) as Record<Reason, number>;
}
