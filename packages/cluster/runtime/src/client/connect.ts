import { namesOf } from '@synod/options';
import { rejectUnknownOptions } from '../config/check-options.js';
import { RuntimeError } from '../error.js';
import { type Address, formatAddress, validateAddress } from '../transport/address.js';
import { defaultLimits, type Limits } from '../transport/limits.js';
import { newCounters } from '../transport/statistics.js';
import type { Connection } from '../transport/tcp/connection.js';
import { type DialResult, dial } from '../transport/tcp/dial.js';
import { clientCredentials, type TlsFiles, tlsConnectOptions } from '../transport/tls/credentials.js';
import { encodeFrame, headerLength } from '../transport/wire/codec.js';
import { type ClientHello, type NodeHello, wireVersion } from '../transport/wire/frame.js';
import { readRequest } from '../transport/wire/validate-frame.js';
import { MalformedFrameError, nameProblem } from '../transport/wire/validators.js';
import { type Client, type ClientRequest, type ClientResponse, createClient } from './client.js';

/** Options for connecting as a client. Times are in milliseconds. */
export interface ConnectOptions {
  /** The name of the cluster that the node must belong to (default: any). */
  readonly cluster?: string;
  /** The timeout for connecting and receiving the node's hello (default 5000). */
  readonly connectTimeout?: number;
  /** The timeout for each request (default 30000). */
  readonly requestTimeout?: number;
  /** This client's certificates (default: none, and no encryption). */
  readonly tls?: TlsFiles;
  /**
   * Marks a short-lived administrative connection, such as a status check. A node at its connection limit still serves it,
   * but may close it to make room for newer connections.
   */
  readonly admin?: boolean;
}

/** Options for connecting with a custom protocol. */
export interface ChannelOptions extends Omit<ConnectOptions, 'requestTimeout'> {
  /** The maximum sizes of a response and of the send queue, in bytes, and the ping interval in milliseconds. */
  readonly limits?: Partial<Pick<Limits, 'frame' | 'queue' | 'heartbeat'>>;
}

const optionNames = namesOf<ConnectOptions>()('cluster connectTimeout tls admin requestTimeout');
const channelOptionNames = namesOf<ChannelOptions>()('cluster connectTimeout tls admin limits');

/**
 * Connects to a node as a client.
 *
 * @throws RuntimeError `cannot-connect`, `time-out`, `not-a-node`, `other-version`, `other-cluster`, `bad-address`,
 * `bad-name`, `certificate`, `tls`, or the node's reason for rejecting the connection
 */
export async function connect(address: Address, options: ConnectOptions = {}): Promise<Client> {
  const { requestTimeout = 30_000 } = options;
  rejectUnknownOptions(options, optionNames, 'connect');
  return openConnection(address, options, (connection, hello) =>
    createRpcClient(connection, hello, address, requestTimeout, defaultLimits.frame),
  );
}

/** A connection to a node, for a protocol that is opaque to the transport. */
export interface ClientChannel {
  readonly node: string;
  readonly cluster: string;
  /** The bytes received so far, including those of an incomplete response. */
  readonly bytesRead?: number;
  send(request: Uint8Array): void;
  /** Called with each response. Set it before sending anything. */
  onAnswer: (answer: Uint8Array) => void;
  /** Called once, with the reason, when the connection is lost or closed. */
  onClose: (detail: string) => void;
  close(): Promise<void>;
}

/**
 * Connects to a node as a client of a protocol other than single-decree Paxos.
 *
 * @param signal aborts the attempt; it has no effect once the node's hello has arrived
 * @throws RuntimeError the same errors as `connect`
 */
export async function connectChannel(
  address: Address,
  options: ChannelOptions = {},
  signal?: AbortSignal,
): Promise<ClientChannel> {
  rejectUnknownOptions(options, channelOptionNames, 'connectChannel');
  rejectUnknownOptions(options.limits, defaultLimits, '"limits"');
  return openConnection(address, options, createChannel, signal);
}

function createChannel(connection: Connection, hello: NodeHello): ClientChannel {
  const socketClosed = new Promise<void>((resolve) => connection.socket.once('close', () => resolve()));
  const channel: ClientChannel = {
    node: hello.node,
    cluster: hello.cluster,
    get bytesRead() {
      return connection.socket.bytesRead;
    },
    send: (bytes) => connection.write({ type: 'bytes', bytes }),
    onAnswer: () => undefined,
    onClose: () => undefined,
    async close() {
      connection.close(undefined, 'closed by the client', []);
      await socketClosed;
    },
  };
  connection.onFrame = (frame) => {
    if (frame.type === 'bytes') channel.onAnswer(frame.bytes);
    else if (frame.type === 'refused') connection.close(undefined, frame.message);
    else connection.close('unexpected', `expected a response, got a "${frame.type}" frame`);
  };
  connection.onClose = ({ detail }) => channel.onClose(detail);
  connection.markEstablished();
  return channel;
}

/**
 * Connects to a node and exchanges hellos.
 *
 * @param onConnected wraps the connection synchronously, before another frame can arrive
 */
async function openConnection<T>(
  address: Address,
  options: ConnectOptions & ChannelOptions,
  onConnected: (connection: Connection, hello: NodeHello) => T,
  signal?: AbortSignal,
): Promise<T> {
  const { cluster } = options;
  const problem = validateAddress(address);
  if (problem !== undefined) throw new RuntimeError('bad-address', `Cannot connect to the node: ${problem}.`);
  const nameError = cluster === undefined ? undefined : nameProblem(cluster);
  if (nameError !== undefined) throw new RuntimeError('bad-name', `Invalid cluster name: ${nameError}.`);
  const baseHello = { type: 'hello', as: 'client', version: wireVersion } as const;
  const hello = cluster === undefined ? baseHello : { ...baseHello, cluster };
  try {
    return await dialNode(address, hello, options, onConnected, signal);
  } catch (error) {
    if (options.admin !== true || !(error instanceof RuntimeError) || error.code !== 'too-many') throw error;
    return dialNode(address, { ...hello, admin: true }, options, onConnected, signal);
  }
}

function dialNode<T>(
  address: Address,
  hello: ClientHello,
  options: ChannelOptions,
  onConnected: (connection: Connection, hello: NodeHello) => T,
  signal: AbortSignal | undefined,
): Promise<T> {
  const limits = { ...defaultLimits, ...options.limits, patience: options.connectTimeout ?? 5000 };
  const tls = options.tls ? tlsConnectOptions(clientCredentials(options.tls), address) : undefined;
  const abortedError = (): RuntimeError =>
    new RuntimeError('cannot-connect', `The connection attempt to ${formatAddress(address)} was aborted.`);
  if (signal?.aborted === true) throw abortedError();
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      attempt.abort();
      reject(abortedError());
    };
    const attempt = dial(address, hello, limits, newCounters(), tls, (result) => {
      signal?.removeEventListener('abort', abort);
      const error = connectError(result, address, options);
      if (result.type === 'connected' && error === undefined)
        return resolve(onConnected(result.connection, result.hello));
      if (result.type === 'connected') result.connection.close();
      reject(error);
    });
    signal?.addEventListener('abort', abort, { once: true });
  });
}

function connectError(
  result: DialResult,
  address: Address,
  options: ConnectOptions,
): RuntimeError | undefined {
  const target = formatAddress(address);
  switch (result.type) {
    case 'connected':
      return options.cluster === undefined || result.hello.cluster === options.cluster
        ? undefined
        : new RuntimeError(
            'other-cluster',
            `The node at ${target} belongs to cluster "${result.hello.cluster}", not "${options.cluster}".`,
          );
    case 'refused':
      return new RuntimeError(
        result.reason,
        `The node at ${target} rejected the connection: ${result.message}`,
      );
    case 'failed':
      return failedError(result.code, result.detail, target);
  }
}

const unknownHost = (target: string): string => `Cannot resolve the host in ${target}. Check the host name.`;

/** The message for each connection failure that has a specific code. */
const failureMessages: Readonly<Record<string, (target: string, detail: string) => string>> = {
  'time-out': (target) => `Timed out connecting to ${target}. Check that this is the address of a node.`,
  'not-a-node': (target, detail) => `The server at ${target} is not a Synod node: ${detail}.`,
  'other-version': (target, detail) => `The node at ${target} is incompatible: ${detail}.`,
  tls: (target, detail) => `Cannot establish a TLS connection to ${target}: ${detail}.`,
  certificate: (target, detail) => `The certificate of the node at ${target} was rejected: ${detail}.`,
  ECONNREFUSED: (target) => `Connection refused at ${target}. Start a node there, or use another address.`,
  ENOTFOUND: unknownHost,
  EAI_AGAIN: unknownHost,
};

function failedError(code: string, detail: string, target: string): RuntimeError {
  const message = failureMessages[code]?.(target, detail) ?? `${target} is unreachable: ${detail}.`;
  // System error codes are upper case, and are reported as `cannot-connect`.
  return new RuntimeError(/^[a-z]/.test(code) && code in failureMessages ? code : 'cannot-connect', message);
}

interface PendingRequest {
  resolve(response: ClientResponse): void;
  reject(error: RuntimeError): void;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** Sends numbered requests over an established connection, and matches responses by their IDs. */
function createRpcClient(
  connection: Connection,
  { node, cluster }: NodeHello,
  address: Address,
  timeoutMs: number,
  maxFrameBytes: number,
): Client {
  const pending = new Map<number, PendingRequest>();
  const peer = `${node} at ${formatAddress(address)}`;
  const socketClosed = new Promise<void>((resolve) => connection.socket.once('close', () => resolve()));
  let nextId = 0;
  let closeReason = '';

  const takePending = (id: number): PendingRequest | undefined => {
    const request = pending.get(id);
    pending.delete(id);
    clearTimeout(request?.timer);
    return request;
  };
  const connectionLost = (): RuntimeError =>
    new RuntimeError('connection-lost', `Lost the connection to ${peer}: ${closeReason}.`);

  connection.onFrame = (frame) => {
    // A response that arrives after its timeout is ignored.
    if (frame.type === 'response') takePending(frame.id)?.resolve(frame.response);
    else connection.close('unexpected', `expected a response, got a "${frame.type}" frame`);
  };
  connection.onClose = ({ detail }) => {
    closeReason = detail;
    for (const id of Array.from(pending.keys())) takePending(id)?.reject(connectionLost());
  };
  connection.markEstablished();

  const send = (request: ClientRequest): Promise<ClientResponse> =>
    new Promise((resolve, reject) => {
      const id = nextId;
      nextId += 1;
      const frame = { type: 'request', id, request: validateRequest(request) } as const;
      if (encodeFrame(frame).length - headerLength > maxFrameBytes) {
        throw new RuntimeError(
          'bad-request',
          `The value is too large: requests are limited to ${maxFrameBytes} bytes.`,
        );
      }
      if (!connection.isOpen) throw connectionLost();
      const timer = setTimeout(() => {
        const message =
          `${peer} did not respond within ${timeoutMs} ms. A proposed value may still be chosen; ` +
          'retry to find out.';
        takePending(id)?.reject(new RuntimeError('time-out', message));
      }, timeoutMs);
      pending.set(id, { resolve, reject, timer });
      connection.write(frame);
    });

  const close = async (): Promise<void> => {
    connection.close(undefined, 'closed by the client', []);
    await socketClosed;
  };
  return createClient({ node, cluster, send, close });
}

function validateRequest(request: ClientRequest): ClientRequest {
  try {
    return readRequest(request);
  } catch (error) {
    if (error instanceof MalformedFrameError)
      throw new RuntimeError('bad-request', `Invalid request: ${error.message}.`);
    throw error;
  }
}
