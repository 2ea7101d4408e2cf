import type { Cluster, IdentityGreeting, Message, NodeId } from '@synod/roles';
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
  /** Sends without waiting. Bytes that cannot be sent are dropped. */
  send(to: NodeId, bytes: Uint8Array): void;
  /** Set by the node before `start`. Call it with the bytes from another node. */
  onReceive: (from: NodeId, bytes: Uint8Array) => void;
  /**
   * Called with the bytes from a client. Set it before `start`. If it is unset, a client that sends bytes has connected
   * to the wrong kind of node, and is disconnected.
   */
  onRequest?: ByteRequestHandler | undefined;
}

/** The members of a replicated log's next configuration. */
export interface NextMembers {
  readonly cluster: Cluster;
  readonly addresses: Readonly<Record<NodeId, Address>>;
  /** The configuration's ID, which is unique within the log. */
  readonly logConfiguration: string;
}

/** Connects the members of a replicated log. It may lose, delay, reorder and duplicate messages, but never corrupts them. */
export interface LogTransport {
  readonly channel: ByteChannel;
  /**
   * Resolves when the node is reachable.
   *
   * @throws RuntimeError if the address is in use, for example
   */
  start(): Promise<void>;
  /** Stops. Messages in flight may be lost, and nothing is received after the call. */
  stop(): Promise<void>;
  /**
   * Creates this node's transport for the next configuration of a replicated log. The old and new transports share one
   * address until one of them stops, and client requests go to the newer one. Without this method, the membership
   * cannot change.
   */
  next?(members: NextMembers): LogTransport | Transport;
  /** Set by the node. Call it if the node must stop, for example because another process has its ID. */
  onFailure?: ((error: RuntimeError) => void) | undefined;
  /** Counters for the node's metrics. The object is updated in place. */
  readonly statistics?: Statistics | undefined;
}

/** Also carries the messages of single-decree nodes, which need only `send`, `onReceive`, `start` and `stop`. */
export interface Transport extends Omit<LogTransport, 'channel'>, GreetingFrames {
  /** Sends without waiting, or drops the message. A message to the node itself is delivered asynchronously. */
  send(to: NodeId, envelope: Envelope): void;
  /** Set by the node before `start`. Call it with each message, one at a time. */
  onReceive: (from: NodeId, envelope: Envelope) => void;
  /** Set by the node before `start`. Call it with each client request. */
  onRequest?: ClientRequestHandler | undefined;
  readonly channel?: ByteChannel;
  next?(members: NextMembers): Transport;
}

/** TCP's frames for the identity handshake. Leave them out of a custom transport: ordinary messages then carry it. */
export interface GreetingFrames {
  /** Returns this node's greeting for a peer. It is sent first on every connection, and again whenever it changes. */
  greeting?: ((to: NodeId) => IdentityGreeting | undefined) | undefined;
  /** Called with a peer's greeting, or with undefined if its release is too old to send one. */
  onGreeting?: ((from: NodeId, greeting: IdentityGreeting | undefined) => void) | undefined;
  /** Sends a peer the greeting now, if it has changed. */
  greet?(to: NodeId): void;
}
