import { namesOf } from '@synod/options';
import { refuseUnknown } from '../config/check-options.js';
import { RuntimeError } from '../runtime-error.js';
import type { Connection } from '../transport/tcp/connection.js';
import { type Dialled, dial } from '../transport/tcp/dial.js';
import { callOptions, clientCredentials, type TlsFiles } from '../transport/tls/credentials.js';
import {
  type Address,
  addressProblem,
  addressText,
  defaultLimits,
  type Limits,
} from '../transport/transport.js';
import { newCounters } from '../transport/transport-statistics.js';
import { encodeFrame, headerLength } from '../transport/wire/codec.js';
import { readRequest } from '../transport/wire/read-frame.js';
import { Malformed, nameProblem } from '../transport/wire/shape.js';
import { type ClientHello, type NodeHello, wireVersion } from '../transport/wire/wire-frame.js';
import { type Client, type ClientRequest, type ClientResponse, clientOf } from './client.js';

/** Options for connecting as a client. Times are in milliseconds. */
export interface ConnectOptions {
  /** The name of the cluster that the node must belong to (default: any). */
  readonly cluster?: string;
  /** The time that the node has to greet (default 5000). */
  readonly connectTimeout?: number;
  /** The time that the node has to answer a request (default 30000). */
  readonly requestTimeout?: number;
  /** The certificates of this client (default: none, and nothing is encrypted). */
  readonly tls?: TlsFiles;
  /**
   * Marks a short administrative connection, such as a status check. A node at its connection limit still serves it, but
   * may close it to make room for newer ones.
   */
  readonly admin?: boolean;
}

/** Options for connecting with a protocol of one's own. */
export interface ChannelOptions extends Omit<ConnectOptions, 'requestTimeout'> {
  /** The longest answer, what may wait to be sent, and the time between signs of life. */
  readonly limits?: Partial<Pick<Limits, 'frame' | 'queue' | 'heartbeat'>>;
}

const names = namesOf<ConnectOptions>()('cluster connectTimeout tls admin requestTimeout');
const channelNames = namesOf<ChannelOptions>()('cluster connectTimeout tls admin limits');

/**
 * Connects to a node as a client.
 *
 * @throws RuntimeError `cannot-connect`, `time-out`, `not-a-node`, `other-version`, `other-cluster`, `bad-address`, `bad-name`,
 * `certificate`, `tls`, or the reason for which the node refused
 */
export async function connect(address: Address, options: ConnectOptions = {}): Promise<Client> {
  const { requestTimeout = 30_000 } = options;
  refuseUnknown(options, names, 'connect');
  return reach(address, options, (link, hello) =>
    talk(link, hello, address, requestTimeout, defaultLimits.frame),
  );
}

/** A connection to a node, for requests of a protocol that the transport knows nothing of. */
export interface ClientChannel {
  readonly node: string;
  readonly cluster: string;
  /** The bytes that have come so far, also those of an answer that is not complete. */
  readonly bytesRead?: number;
  send(request: Uint8Array): void;
  /** Called with each answer. Set it before anything is sent. */
  onAnswer: (answer: Uint8Array) => void;
  /** Called once, with the reason, when the connection is lost or closed. */
  onClose: (detail: string) => void;
  close(): Promise<void>;
}

/**
 * Connects to a node as a client that talks another protocol than that of single values.
 *
 * @param signal gives up the call, as long as the node has not greeted
 * @throws RuntimeError as `connect` does
 */
export async function connectChannel(
  address: Address,
  options: ChannelOptions = {},
  signal?: AbortSignal,
): Promise<ClientChannel> {
  refuseUnknown(options, channelNames, 'connectChannel');
  refuseUnknown(options.limits, defaultLimits, 'The option "limits"');
  return reach(address, options, channelOver, signal);
}

function channelOver(link: Connection, hello: NodeHello): ClientChannel {
  const gone = new Promise<void>((resolve) => link.socket.once('close', () => resolve()));
  const channel: ClientChannel = {
    node: hello.node,
    cluster: hello.cluster,
    get bytesRead() {
      return link.socket.bytesRead;
    },
    send: (bytes) => link.write({ type: 'bytes', bytes }),
    onAnswer: () => undefined,
    onClose: () => undefined,
    async close() {
      link.close(undefined, 'it was closed here', []);
      await gone;
    },
  };
  link.onFrame = (frame) => {
    if (frame.type === 'bytes') channel.onAnswer(frame.bytes);
    else if (frame.type === 'refused') link.close(undefined, frame.message);
    else link.close('unexpected', `a frame "${frame.type}" came where only answers do`);
  };
  link.onClose = ({ detail }) => channel.onClose(detail);
  link.trust();
  return channel;
}

/**
 * Calls a node, and says hello.
 *
 * @param begin makes something of the connection at once, before anything else can come over it
 */
async function reach<T>(
  address: Address,
  options: ConnectOptions & ChannelOptions,
  begin: (link: Connection, hello: NodeHello) => T,
  signal?: AbortSignal,
): Promise<T> {
  const { cluster } = options;
  const problem = addressProblem(address);
  if (problem !== undefined) throw new RuntimeError('bad-address', `A client cannot connect: ${problem}.`);
  const wrong = cluster === undefined ? undefined : nameProblem(cluster);
  if (wrong !== undefined)
    throw new RuntimeError('bad-name', `The name of the cluster cannot be used: ${wrong}.`);
  const greeting = { type: 'hello', as: 'client', version: wireVersion } as const;
  const hello = cluster === undefined ? greeting : { ...greeting, cluster };
  try {
    return await call(address, hello, options, begin, signal);
  } catch (error) {
    if (options.admin !== true || !(error instanceof RuntimeError) || error.code !== 'too-many') throw error;
    return call(address, { ...hello, admin: true }, options, begin, signal);
  }
}

function call<T>(
  address: Address,
  hello: ClientHello,
  options: ChannelOptions,
  begin: (link: Connection, hello: NodeHello) => T,
  signal: AbortSignal | undefined,
): Promise<T> {
  const limits = { ...defaultLimits, ...options.limits, patience: options.connectTimeout ?? 5000 };
  const tls = options.tls && callOptions(clientCredentials(options.tls), address);
  const givenUp = (): RuntimeError =>
    new RuntimeError('cannot-connect', `The call to ${addressText(address)} was given up.`);
  if (signal?.aborted === true) throw givenUp();
  return new Promise((resolve, reject) => {
    const giveUp = (): void => {
      dialling.abort();
      reject(givenUp());
    };
    const dialling = dial(address, hello, limits, newCounters(), tls, (dialled) => {
      signal?.removeEventListener('abort', giveUp);
      const error = connectError(dialled, address, options);
      if (dialled.type === 'greeted' && error === undefined)
        return resolve(begin(dialled.link, dialled.hello));
      if (dialled.type === 'greeted') dialled.link.close();
      reject(error);
    });
    signal?.addEventListener('abort', giveUp, { once: true });
  });
}

function connectError(dialled: Dialled, address: Address, options: ConnectOptions): RuntimeError | undefined {
  const where = addressText(address);
  switch (dialled.type) {
    case 'greeted':
      return options.cluster === undefined || dialled.hello.cluster === options.cluster
        ? undefined
        : new RuntimeError(
            'other-cluster',
            `The node at ${where} is of the cluster "${dialled.hello.cluster}", not of "${options.cluster}".`,
          );
    case 'refused':
      return new RuntimeError(dialled.reason, `The node at ${where} refuses: ${dialled.message}`);
    case 'failed':
      return failedError(dialled.code, dialled.detail, where);
  }
}

const unknownHost = (where: string): string => `Nobody knows the host of ${where}. Correct its name.`;

/** The words for each failure of a call that has a code of its own. */
const failures: Readonly<Record<string, (where: string, detail: string) => string>> = {
  'time-out': (where) => `Nobody answered at ${where} in time. Is it the address of a node?`,
  'not-a-node': (where, detail) => `At ${where} something else than a node answers: ${detail}.`,
  'other-version': (where, detail) => `The node at ${where} cannot be talked to: ${detail}.`,
  tls: (where, detail) => `No encrypted connection to ${where} can be had: ${detail}.`,
  certificate: (where, detail) => `The certificate of the node at ${where} is not accepted: ${detail}.`,
  ECONNREFUSED: (where) => `Nobody listens at ${where}. Start a node there, or name another address.`,
  ENOTFOUND: unknownHost,
  EAI_AGAIN: unknownHost,
};

function failedError(code: string, detail: string, where: string): RuntimeError {
  const message = failures[code]?.(where, detail) ?? `${where} cannot be reached: ${detail}.`;
  // Those of the system are in capitals.
  return new RuntimeError(/^[a-z]/.test(code) && code in failures ? code : 'cannot-connect', message);
}

interface Waiting {
  resolve(response: ClientResponse): void;
  reject(error: RuntimeError): void;
  readonly timer: ReturnType<typeof setTimeout>;
}

/**
 * Sends requests over a connection that was greeted, each with a number, and matches answers by their
 * numbers.
 */
function talk(
  link: Connection,
  { node, cluster }: NodeHello,
  address: Address,
  timeout: number,
  longest: number,
): Client {
  const waiting = new Map<number, Waiting>();
  const who = `${node} at ${addressText(address)}`;
  const gone = new Promise<void>((resolve) => link.socket.once('close', () => resolve()));
  let next = 0;
  let lost = '';

  const take = (id: number): Waiting | undefined => {
    const found = waiting.get(id);
    waiting.delete(id);
    clearTimeout(found?.timer);
    return found;
  };
  const connectionLost = (): RuntimeError =>
    new RuntimeError('connection-lost', `The connection to ${who} is lost: ${lost}.`);

  link.onFrame = (frame) => {
    // An answer that comes after its time-out has nobody waiting for it.
    if (frame.type === 'response') take(frame.id)?.resolve(frame.response);
    else link.close('unexpected', `a frame "${frame.type}" came where only answers do`);
  };
  link.onClose = ({ detail }) => {
    lost = detail;
    for (const id of Array.from(waiting.keys())) take(id)?.reject(connectionLost());
  };
  link.trust();

  const ask = (request: ClientRequest): Promise<ClientResponse> =>
    new Promise((resolve, reject) => {
      const id = next;
      next += 1;
      const frame = { type: 'request', id, request: checked(request) } as const;
      if (encodeFrame(frame).length - headerLength > longest) {
        throw new RuntimeError(
          'bad-request',
          `The value is too long: a request may have at most ${longest} bytes.`,
        );
      }
      if (!link.open) throw connectionLost();
      const timer = setTimeout(() => {
        const message = `${who} did not answer within ${timeout} ms. What was proposed may be chosen nevertheless: ask again.`;
        take(id)?.reject(new RuntimeError('time-out', message));
      }, timeout);
      waiting.set(id, { resolve, reject, timer });
      link.write(frame);
    });

  const close = async (): Promise<void> => {
    link.close(undefined, 'it was closed here', []);
    await gone;
  };
  return clientOf({ node, cluster, ask, close });
}

function checked(request: ClientRequest): ClientRequest {
  try {
    return readRequest(request);
  } catch (error) {
    if (error instanceof Malformed)
      throw new RuntimeError('bad-request', `That cannot be asked: ${error.message}.`);
    throw error;
  }
}
