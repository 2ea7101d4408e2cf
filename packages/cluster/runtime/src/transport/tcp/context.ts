import type { Socket } from 'node:net';
import { namesOf } from '@synod/options';
import type { Cluster, IdentityGreeting, NodeId } from '@synod/roles';
import { rejectUnknownOptions } from '../../config/check-options.js';
import { clusterDigest } from '../../config/digest.js';
import { RuntimeError } from '../../error.js';
import { type Address, validateAddress } from '../address.js';
import type { ChannelInput } from '../byte-channel.js';
import { defaultLimits, type Limits } from '../limits.js';
import { createRateLimitedLog, type Log, type LogLine } from '../logging.js';
import type { Counters } from '../statistics.js';
import { type CurrentCredentials, credentials, type TlsFiles } from '../tls/credentials.js';
import type { ClientRequestHandler, Envelope } from '../transport.js';
import { type NodeHello, wireVersion } from '../wire/frame.js';
import { nameProblem } from '../wire/validators.js';

/** Options of the TCP transport. */
export interface TcpOptions {
  readonly id: NodeId;
  readonly cluster: Cluster;
  /** The addresses of all nodes in the cluster. They are read again for every connection attempt. */
  readonly addresses: Readonly<Record<NodeId, Address>>;
  /** The address to listen on, if it differs from the advertised one. */
  readonly listen?: Address;
  /** Returns a random number in [0, 1), for the jitter of the reconnection backoff. */
  readonly random?: () => number;
  readonly log?: Log;
  readonly limits?: Partial<Limits>;
  /** This node's certificates (default: none, and no encryption). With them, all connections use mutual TLS. */
  readonly tls?: TlsFiles;
  /** Allows a port without `tls` on an address other than loopback. Anyone who can reach it can read and write. */
  readonly insecure?: boolean | undefined;
  /**
   * The number or name of the membership configuration, if the nodes run a replicated log. Connections from nodes in
   * other configurations, and from single-decree Paxos nodes, are rejected.
   */
  readonly logConfiguration?: number | string;
}

const optionNames = namesOf<TcpOptions>()(
  'id cluster addresses listen random log limits tls insecure logConfiguration',
);

/**
 * Validates the options, and returns the address to listen on.
 *
 * @throws RuntimeError `bad-name`, `bad-address`, `unknown-option`, or `stranger` if `id` is not in the cluster
 */
export function validateTcpOptions(options: TcpOptions, nodes: ReadonlySet<NodeId>): Address {
  const { id, cluster, addresses } = options;
  rejectUnknownOptions(options, optionNames, 'tcpTransport');
  rejectUnknownOptions(options.limits, defaultLimits, '"limits"');
  const effective: Readonly<Record<NodeId, Address>> =
    options.listen === undefined ? addresses : { ...addresses, [id]: options.listen };
  if (!nodes.has(id)) {
    throw new RuntimeError('stranger', `"${id}" is not a node in cluster "${cluster.name}".`);
  }
  for (const name of [cluster.name, ...nodes]) {
    const problem = nameProblem(name) ?? vectorClockKeyProblem(name, nodes);
    if (problem !== undefined) {
      const quotedName = JSON.stringify(name.slice(0, 50));
      throw new RuntimeError('bad-name', `Invalid name ${quotedName}: ${problem}.`);
    }
  }
  for (const node of nodes) {
    const problem = validateAddress(Object.hasOwn(effective, node) ? effective[node] : undefined);
    if (problem !== undefined) {
      throw new RuntimeError('bad-address', `Invalid address for node "${node}": ${problem}.`);
    }
  }
  return effective[id] as Address;
}

/** Node IDs are keys in a vector clock, and msgpack rejects the key `__proto__`. */
function vectorClockKeyProblem(name: string, nodes: ReadonlySet<NodeId>): string | undefined {
  return name === '__proto__' && nodes.has(name) ? 'it cannot be used as a key in a vector clock' : undefined;
}

/** The state that all connections of a node share. */
export interface TcpContext {
  readonly id: NodeId;
  readonly nodes: ReadonlySet<NodeId>;
  readonly hello: NodeHello;
  readonly limits: Limits;
  /** This node's certificates, if connections are encrypted. */
  readonly credentials: CurrentCredentials | undefined;
  readonly counters: Counters;
  readonly random: () => number;
  readonly log: Log;
  /** A rate-limited log, for events that remote parties can trigger at will. */
  readonly logRateLimited: (kind: string, line: LogLine) => void;
  /** Tracks a socket until it is closed. */
  readonly track: (socket: Socket) => void;
  /** Called for each peer whose incoming connection was admitted. */
  readonly onAdmitted: (node: NodeId) => void;
  /** Called when an established connection to or from a peer has closed. */
  readonly onClosed: (node: NodeId) => void;
  readonly deliver: (from: NodeId, envelope: Envelope) => void;
  /** This node's identity handshake message (greeting) for a peer, or undefined if it has none. */
  readonly greeting: (to: NodeId) => IdentityGreeting | undefined;
  /** Delivers a peer's greeting, which is undefined if the peer's release is too old to send one. */
  readonly onGreeting: (from: NodeId, greeting: IdentityGreeting | undefined) => void;
  readonly onRequest: ClientRequestHandler;
  /** Receives opaque `ByteChannel` payloads from peers and clients. */
  readonly channel: ChannelInput;
  readonly fail: (error: RuntimeError) => void;
}

export function nodesOf({ acceptors, proposers, learners }: Cluster): ReadonlySet<NodeId> {
  return new Set([...acceptors, ...proposers, ...learners]);
}

export function createContext(
  options: TcpOptions,
  sockets: Set<Socket>,
  counters: Counters,
  callbacks: Pick<
    TcpContext,
    'onAdmitted' | 'onClosed' | 'deliver' | 'greeting' | 'onGreeting' | 'onRequest' | 'channel' | 'fail'
  >,
): TcpContext {
  const { id, cluster, random = Math.random, log = () => undefined } = options;
  return {
    id,
    nodes: nodesOf(cluster),
    hello: {
      type: 'hello',
      as: 'node',
      version: wireVersion,
      cluster: cluster.name,
      configuration: clusterDigest(cluster, options.logConfiguration),
      node: id,
    },
    limits: { ...defaultLimits, ...options.limits },
    credentials: options.tls ? credentials(options.tls, { member: id, log }) : undefined,
    counters,
    random,
    log,
    logRateLimited: createRateLimitedLog(log),
    track(socket) {
      sockets.add(socket);
      socket.once('close', () => sockets.delete(socket));
    },
    ...callbacks,
  };
}
