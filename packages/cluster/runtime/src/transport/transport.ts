import type { Cluster, IdentityGreeting, Message, NodeId } from '@synod/roles';
import { customLedgerIdentity } from '@synod/roles/internal';
import type { ClientRequest, ClientResponse } from '../client/client.js';
import type { RuntimeError } from '../error.js';
import type { Address } from './address.js';
import type { Statistics } from './statistics.js';

/** A message between nodes, with the name of its Paxos instance. */
export interface Envelope {
  readonly instance: string;
  readonly message: Message;
  /** The sender's vector clock in that instance, if it records a trace. */
  readonly clock?: Readonly<Record<string, number>>;
}

/**
 * Handles a client's request. If it rejects with a RuntimeError, the client receives a `failed` response.
 *
 * @param signal aborted when the client stops waiting
 */
export type ClientRequestHandler = (request: ClientRequest, signal: AbortSignal) => Promise<ClientResponse>;

/** Flow control for one client: its share of the memory budget for client connections. */
export interface ClientFlowControl {
  /** Reserves memory for a request until it is answered. @returns false if the request must be refused */
  reserve(bytes: number): boolean;
  release(bytes: number): void;
  /** Whether a response of this size fits now. If not, send it after clients have read earlier responses. */
  canSend(bytes: number): boolean;
}

/**
 * Handles the bytes that a client has sent.
 *
 * @param respond sends bytes to this client, any number of times
 * @param disconnected aborted when the client's connection closes
 * @param flow undefined if the transport does not limit the memory used for clients
 */
export type ByteRequestHandler = (
  request: Uint8Array,
  respond: (response: Uint8Array) => void,
  disconnected: AbortSignal,
  flow?: ClientFlowControl,
) => void;

/** Carries the bytes of a protocol that is opaque to the transport, with the same delivery guarantees as messages. */
export interface ByteChannel {
  /** Sends without waiting. Bytes that cannot be sent are dropped and counted. */
  send(to: NodeId, bytes: Uint8Array): void;
  /** Called with the bytes from another node. Set it before `start`. */
  onReceive: (from: NodeId, bytes: Uint8Array) => void;
  /**
   * Called with the bytes from a client. Set it before `start`. If it is unset, a client that sends bytes has connected
   * to the wrong kind of node, and is disconnected.
   */
  onRequest: ByteRequestHandler | undefined;
}

/** The members of a replicated log's next configuration. */
export interface NextMembers {
  readonly cluster: Cluster;
  readonly addresses: Readonly<Record<NodeId, Address>>;
  /** The configuration's ID, which is unique within the log. */
  readonly logConfiguration: string;
}

/** Carries messages between nodes. It may lose, delay and duplicate them, but never corrupts them. */
export interface Transport {
  /**
   * Sends without waiting. A message that cannot be sent is dropped and counted. A message to the node itself is
   * delivered asynchronously.
   */
  send(to: NodeId, envelope: Envelope): void;
  /** Called with each message, one at a time. Set it before `start`. */
  onReceive: (from: NodeId, envelope: Envelope) => void;
  /** Called with each client request. Set it before `start`; until it is set, every request fails. */
  onRequest: ClientRequestHandler;
  /**
   * Returns this node's identity handshake message (greeting) for a peer. It is sent first on every connection, and
   * again whenever it changes. Set it before `start`; without it, peers treat this node as an older release.
   */
  greeting?: ((to: NodeId) => IdentityGreeting | undefined) | undefined;
  /** Called with a peer's greeting, or with undefined if its release is too old to send one. Set it before `start`. */
  onGreeting?: ((from: NodeId, greeting: IdentityGreeting | undefined) => void) | undefined;
  /**
   * Sends a peer the greeting now, if it has changed. With a transport that lacks this method, nodes skip the identity
   * handshake.
   */
  greet?(to: NodeId): void;
  /** The channel for protocols that are opaque to the transport, such as the replicated log's. Optional. */
  readonly channel?: ByteChannel;
  /**
   * Creates this node's transport for the next configuration of a replicated log. The old and new transports share one
   * address until one of them stops, and client requests go to the newer one. Without this method, the membership
   * cannot change.
   */
  next?(members: NextMembers): Transport;
  /** Called if this node must stop because another process has its ID. Set it before `start`. */
  onFailure: (error: RuntimeError) => void;
  /**
   * Resolves when the node is reachable.
   *
   * @throws RuntimeError if the address is in use, for example
   */
  start(): Promise<void>;
  /** Stops. Messages in flight may be lost, and nothing is received after the call. */
  stop(): Promise<void>;
  /** The counters of this transport. The object is updated in place. */
  readonly statistics: Statistics;
}

/**
 * Installs the default greeting, for a node with custom storage that runs no identity handshake. Its peers would
 * otherwise wait for it forever.
 */
export function installDefaultGreeting(
  transport: Pick<Transport, 'greet' | 'greeting' | 'onGreeting'>,
): void {
  const identities = new Map<NodeId, string>();
  transport.greeting = (to) => {
    const confirmedIdentity = identities.get(to);
    return {
      identity: customLedgerIdentity,
      met: true,
      position: 0,
      ...(confirmedIdentity === undefined ? {} : { confirms: confirmedIdentity }),
    };
  };
  transport.onGreeting = (from, greeting) => {
    if (greeting === undefined) return;
    const isNew = identities.get(from) !== greeting.identity;
    identities.set(from, greeting.identity);
    if (isNew || greeting.asks === true) transport.greet?.(from);
  };
}
