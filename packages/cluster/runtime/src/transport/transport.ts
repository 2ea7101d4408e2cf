import { type Cluster, type Greeting, type Message, type NodeId, ownLedger } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../client/client.js';
import type { RuntimeError } from '../runtime-error.js';
import type { Statistics } from './transport-statistics.js';

/** A message between nodes, with its instance. */
export interface Envelope {
  readonly instance: string;
  readonly message: Message;
  /** The sender's vector clock in that instance, if it records a trace. */
  readonly clock?: Readonly<Record<string, number>>;
}

/**
 * Answers a client. If it rejects with a RuntimeError, the client gets that as `failed`.
 *
 * @param gone aborted when nobody waits for the answer any more
 */
export type AnswerRequest = (request: ClientRequest, gone: AbortSignal) => Promise<ClientResponse>;

/** One client's share of the memory that a node has for all its clients. */
export interface ClientFlow {
  /** Reserves memory for a request until it is answered. @returns false if the request must be refused */
  reserve(bytes: number): boolean;
  release(bytes: number): void;
  /** Whether a response of this size fits now. If not, it should wait until clients have read earlier ones. */
  canSend(bytes: number): boolean;
}

/**
 * Takes the bytes that a client has sent.
 *
 * @param answer sends bytes to this client, as often as you like
 * @param gone aborted when the client's connection ends
 * @param flow undefined if the transport does not limit the memory of clients
 */
export type AnswerBytes = (
  request: Uint8Array,
  answer: (response: Uint8Array) => void,
  gone: AbortSignal,
  flow?: ClientFlow,
) => void;

/** Carries bytes of a protocol that the transport knows nothing of. It loses and keeps order as a transport does. */
export interface ByteChannel {
  /** Sends without waiting. What cannot be sent is dropped and counted. */
  send(to: NodeId, bytes: Uint8Array): void;
  /** Called with what another node has sent. Set it before `start`. */
  onReceive: (from: NodeId, bytes: Uint8Array) => void;
  /**
   * Called with what a client has sent. Set it before `start`. Without it, a client that sends bytes loses its
   * connection: it is at the wrong node.
   */
  onRequest: AnswerBytes | undefined;
}

/** The members of a log's next configuration. */
export interface NextMembers {
  readonly cluster: Cluster;
  readonly addresses: Readonly<Record<NodeId, Address>>;
  /** No other members of the log have the same. */
  readonly logConfiguration: string;
}

/** Carries messages between nodes. It may lose, delay and repeat them, but never damages them. */
export interface Transport {
  /**
   * Sends without waiting. A message that cannot be sent is dropped and counted. A message to the node itself
   * is delivered too, but later.
   */
  send(to: NodeId, envelope: Envelope): void;
  /** Called with each message, one at a time. Set it before `start`. */
  onReceive: (from: NodeId, envelope: Envelope) => void;
  /** Called with each request of a client. Set it before `start`; until then, every request fails. */
  onRequest: AnswerRequest;
  /**
   * Returns this node's greeting for another. It is sent first over every connection, and again whenever it
   * has changed. Set it before `start`; without it, others take this program for an older one.
   */
  greeting?: ((to: NodeId) => Greeting | undefined) | undefined;
  /**
   * Called with the greeting of another node; without one if its program is too old to greet. Set it before
   * `start`.
   */
  onGreeting?: ((from: NodeId, greeting: Greeting | undefined) => void) | undefined;
  /**
   * Greets another node now, if the greeting is new to it. If a transport cannot greet, nodes take part at
   * once.
   */
  greet?(to: NodeId): void;
  /** The way for other protocols. A transport may lack it. */
  readonly channel?: ByteChannel;
  /**
   * Makes the transport of this node among the next members of a log. Both are there at the same address until one of them
   * stops; requests of clients go to the later one. Without it the members of a log cannot change.
   */
  next?(members: NextMembers): Transport;
  /** Called if this node must stop because another process has its id. Set it before `start`. */
  onFailure: (error: RuntimeError) => void;
  /** Resolves when the node can be reached. @throws RuntimeError: an address in use, … */
  start(): Promise<void>;
  /** Stops. Messages on their way may be lost, and nothing is received after the call. */
  stop(): Promise<void>;
  /** Counters of this transport. The object changes as they do. */
  readonly statistics: Statistics;
}

/** The address at which a node listens. */
export interface Address {
  readonly host: string;
  /** A port, or 0 to listen at any free one. */
  readonly port: number;
}

/** Writes an address as people do: `127.0.0.1:7001`, `[::1]:7001`. */
export function addressText({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** The problem with an address that the caller has given; undefined if it can be called. */
export function addressProblem(address: Address | undefined): string | undefined {
  if (address === undefined) return 'it has no address';
  const { host, port } = address;
  if (host === '') return 'its address has no host';
  return Number.isInteger(port) && port >= 0 && port <= 65535
    ? undefined
    : `its port ${port} is not a whole number from 0 to 65535`;
}

/** Reads `127.0.0.1:7001`, `name.example:7001` or `[::1]:7001`; undefined if it is none of these. */
export function parseAddress(text: string): Address | undefined {
  const [, bracketed, plain, digits = ''] =
    /^(?:\[([0-9A-Fa-f:.%]+)\]|([^\s:[\]]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  return host === undefined || port < 1 || port > 65_535 ? undefined : { host, port };
}

/**
 * Lets a transport greet for a node that says nothing of its ledger: its program keeps that in its own way. Others would
 * wait for it for ever otherwise.
 */
export function greetWithOwnLedger(transport: Pick<Transport, 'greet' | 'greeting' | 'onGreeting'>): void {
  const known = new Map<NodeId, string>();
  transport.greeting = (to) => {
    const confirms = known.get(to);
    return { identity: ownLedger, met: true, position: 0, ...(confirms === undefined ? {} : { confirms }) };
  };
  transport.onGreeting = (from, greeting) => {
    if (greeting === undefined) return;
    const isNew = known.get(from) !== greeting.identity;
    known.set(from, greeting.identity);
    if (isNew || greeting.asks === true) transport.greet?.(from);
  };
}

/**
 * The limits on what others may send, in bytes if nothing else is said, and waiting times in milliseconds.
 */
export interface Limits {
  /** The longest frame, without the four bytes of its length. */
  readonly frame: number;
  /** The frames that may wait for one connection. For a client, these are answers that it does not read. */
  readonly queue: number;
  /** The number of client connections to this node. The file descriptor limit of the process may allow fewer. */
  readonly connections: number;
  /** The number of requests of one client that may be under way. */
  readonly requests: number;
  /** The time for a hello, for the rest of a frame that has begun, and for making a connection. */
  readonly patience: number;
  /** The time between pings to another node. A connection that gives no sign of life is closed. */
  readonly heartbeat: number;
  /** The time between two attempts to reach a node: by chance, and longer after every failure. */
  readonly backoff: { readonly least: number; readonly most: number };
}

export const defaultLimits: Limits = {
  frame: 1_048_576,
  queue: 8_388_608,
  connections: 1000,
  requests: 1000,
  patience: 5000,
  heartbeat: 2000,
  backoff: { least: 20, most: 2000 },
};

/** The longest hello in bytes. Before its hello, a caller may not send more. */
export const helloLimit = 4096;

/** The longest name of a cluster, an instance or a node, in bytes of UTF-8. */
export const nameLimit = 200;

/** An event for the log, with its fields. The host of a node decides where to write it. */
export interface LogLine {
  readonly level: 'info' | 'warn' | 'error';
  /** `listening`, `connected`, `disconnected`, `refused`, `refused-by-peer`, … */
  readonly event: string;
  readonly fields: Readonly<Record<string, string | number>>;
}

export type Log = (line: LogLine) => void;

/**
 * Logs events that others can cause as often as they like. Of each kind it logs the first, the second, the
 * fourth, the eighth, … one, with the number `times`.
 */
export function logSparingly(
  log: Log,
): (kind: string, line: LogLine & { readonly message?: string }) => void {
  const counts = new Map<string, number>();
  return (kind, line) => {
    const times = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, times);
    if (isPowerOfTwo(times)) log({ ...line, fields: { ...line.fields, times } });
  };
}

function isPowerOfTwo(count: number): boolean {
  return Number.isInteger(Math.log2(count));
}

/** Called by the connections. Nothing is passed on while the node does not run. */
export interface Arrived {
  /** Returns whether the node takes such messages. */
  readonly onReceive: (from: NodeId, bytes: Uint8Array) => boolean;
  /** Returns whether the node takes such requests. */
  readonly onRequest: (...request: Parameters<AnswerBytes>) => boolean;
}

/** Both ends of a channel for bytes: that of the program, and that of the connections. */
export interface ChannelEnds {
  readonly channel: ByteChannel;
  readonly arrived: Arrived;
}

/**
 * Makes a channel over which nobody has set anything yet.
 *
 * @param isRunning whether the node sends and receives
 */
export function byteChannel(send: ByteChannel['send'], isRunning: () => boolean): ChannelEnds {
  const channel: ByteChannel = {
    send(to, bytes) {
      if (isRunning()) send(to, bytes);
    },
    onReceive: nobody,
    onRequest: undefined,
  };
  return {
    channel,
    arrived: {
      onReceive(from, bytes) {
        if (isRunning()) channel.onReceive(from, bytes);
        return channel.onReceive !== nobody;
      },
      onRequest(...request) {
        if (isRunning()) channel.onRequest?.(...request);
        return channel.onRequest !== undefined;
      },
    },
  };
}

function nobody(): void {}
