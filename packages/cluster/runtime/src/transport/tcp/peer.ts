import type { IdentityGreeting, NodeId } from '@synod/roles';
import { backoffDelay, defaultTiming, isSameGreeting } from '@synod/roles/internal';
import { RuntimeError } from '../../error.js';
import { type Address, formatAddress } from '../address.js';
import type { PeerChannel } from '../sender.js';
import { tlsConnectOptions } from '../tls/credentials.js';
import { encodeFrame } from '../wire/codec.js';
import { handshakeWireVersion, type NodeHello, wireVersion } from '../wire/frame.js';
import type { Connection } from './connection.js';
import type { TcpContext } from './context.js';
import { type DialResult, dial } from './dial.js';
import { validateHello } from './hello.js';
import { createOutbox } from './outbox.js';

/**
 * A newly started node concludes that another process has its ID only after this many consecutive rejections. The first
 * rejections may be caused by its own previous process, if the peer is still reading that process's connection.
 */
const maxDuplicateIdRejections = 5;

/** The outgoing TCP connection to another node. */
export interface Peer extends PeerChannel {
  /** Dials the node, and redials whenever the connection is lost. */
  start(): void;
  stop(): void;
  /**
   * Dials now instead of waiting for the backoff. Called when the peer has connected to this node, which shows that it
   * is reachable.
   */
  dialNow(): void;
  /** Sends this node's greeting (its identity handshake message) if it has changed. */
  greet(): void;
  /** Drops the queued frames. */
  clear(): void;
}

/**
 * Creates the connection to another node. The connection is send-only: the other node replies over its own connection.
 *
 * @param address returns the address, and is called before each attempt
 */
export function createPeer(context: TcpContext, node: NodeId, address: () => Address): Peer {
  const { limits, counters, credentials, log } = context;
  const greetings = createGreeter(context, node);
  const onWritten = (frames: number): void => void (counters.sent += frames);
  const outbox = createOutbox(limits.queue, onWritten, () => greetings.pendingGreeting());
  let wasConnected = false;
  let duplicateIdRejections = 0;
  let stop: (() => void) | undefined;
  const redialer = createRedialer(context, () => connect());

  const connect = (): void => {
    const target = address();
    const tls = credentials && tlsConnectOptions(credentials, target, node);
    const attempt = dial(target, greetings.hello(), limits, counters, tls, (result) => {
      if (result.type === 'connected' && acceptHello(context, node, result.connection, result.hello)) {
        greetings.onConnected(result.hello);
        onConnected(result.connection);
        return;
      }
      if (greetings.isOlderRelease(result)) return connect();
      if (result.type !== 'connected') logConnectionFailure(context, node, target, result);
      duplicateIdRejections =
        result.type === 'refused' && result.reason === 'duplicate-id' ? duplicateIdRejections + 1 : 0;
      connectLater();
      // If this node has connected before, it keeps running: the duplicate that started later must stop.
      if (!wasConnected && duplicateIdRejections === maxDuplicateIdRejections)
        context.fail(duplicateIdError(context.id, node, target));
    });
    context.track(attempt.socket);
    stop = () => attempt.abort();
  };
  const connectLater = (): void => {
    redialer.schedule();
    stop = redialer.stop;
  };
  const onConnected = (connection: Connection): void => {
    if (wasConnected) counters.reconnects += 1;
    wasConnected = true;
    redialer.resetBackoff();
    connection.onFrame = ({ type }) =>
      connection.close('unexpected', `expected a pong, got a "${type}" frame`);
    connection.onClose = ({ reason, detail }) => {
      outbox.attach(undefined);
      context.onClosed(node);
      const fields = { node, detail, ...(reason === undefined ? {} : { reason }) };
      log({ level: 'warn', event: 'disconnected', fields });
      connectLater();
    };
    stop = () => {
      connection.onClose = () => undefined;
      outbox.flush();
      outbox.attach(undefined);
      connection.close(undefined, 'stopped', []);
    };
    log({ level: 'info', event: 'connected', fields: { node, remote: connection.remote } });
    connection.markEstablished();
    outbox.attach(connection.socket);
  };
  return {
    send(bytes) {
      counters.dropped['queue-full'] += outbox.push(bytes);
    },
    greet: () => outbox.wake(),
    clear: () => outbox.clear(),
    start: connect,
    stop: () => stop?.(),
    dialNow: redialer.dialNow,
  };
}

/** Schedules redials with exponential backoff and jitter. `dialNow` skips the remaining delay. */
function createRedialer(
  { limits, random }: TcpContext,
  connect: () => void,
): Readonly<Record<'schedule' | 'dialNow' | 'resetBackoff' | 'stop', () => void>> {
  const timing = { ...defaultTiming, backoff: limits.backoff };
  let attempts = 0;
  let timer: NodeJS.Timeout | undefined;
  const stop = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const dialNow = (): void => {
    if (timer === undefined) return;
    stop();
    connect();
  };
  return {
    dialNow,
    stop,
    schedule() {
      timer = setTimeout(dialNow, backoffDelay(timing, attempts, random()));
      attempts += 1;
    },
    resetBackoff() {
      attempts = 0;
    },
  };
}

function duplicateIdError(id: NodeId, node: NodeId, address: Address): RuntimeError {
  const message =
    `another process is running as ${id}: ${node} at ${formatAddress(address)} has a live connection to it. ` +
    'Stop one of the two; each node needs a unique ID and its own data directory.';
  return new RuntimeError('duplicate-id', message);
}

/** Whether the expected node responded. If not, the connection is closed. */
function acceptHello(context: TcpContext, node: NodeId, connection: Connection, hello: NodeHello): boolean {
  const problem = validateHello(hello, context, node);
  if (problem === undefined) return true;
  const { reason, message } = problem;
  connection.onClose = () => undefined;
  connection.close(reason, message);
  const fields = { node, remote: connection.remote, reason, detail: message };
  context.logRateLimited(`refused ${reason} ${node}`, { level: 'error', event: 'refused', fields });
  return false;
}

/** Logs why connecting to a node failed. */
function logConnectionFailure(
  context: TcpContext,
  node: NodeId,
  address: Address,
  result: Exclude<DialResult, { readonly type: 'connected' }>,
): void {
  const targetFields = { node, remote: formatAddress(address) };
  if (result.type === 'failed') {
    const fields = { ...targetFields, reason: result.code, detail: result.detail };
    context.logRateLimited(`unreachable ${node}`, { level: 'warn', event: 'unreachable', fields });
    return;
  }
  context.counters.refusedByOthers += 1;
  const fields = { ...targetFields, reason: result.reason, detail: result.message };
  context.logRateLimited(`by other ${result.reason} ${node}`, {
    level: 'error',
    event: 'refused-by-other',
    fields,
  });
}

/**
 * Negotiates the protocol version and sends greetings to one node, across connections. Older releases get no greetings.
 */
interface Greeter {
  /** The hello for the next attempt. */
  hello(): NodeHello;
  /**
   * Whether the node rejected the last hello because it runs an older release. The next hello uses the older version.
   */
  isOlderRelease(result: DialResult): boolean;
  /** Call it for each new connection. */
  onConnected(hello: NodeHello): void;
  /** The greeting that must precede all other frames, if it has changed. */
  pendingGreeting(): Buffer | undefined;
}

function createGreeter(context: TcpContext, node: NodeId): Greeter {
  let version: NodeHello['version'] = handshakeWireVersion;
  let sendsGreetings = false;
  let lastSent: IdentityGreeting | undefined;
  return {
    hello() {
      const { hello } = context;
      sendsGreetings = version === handshakeWireVersion;
      // The peer may be upgraded at any time, so the attempt after this one tries the new version again.
      version = handshakeWireVersion;
      return sendsGreetings ? { ...hello, version } : hello;
    },
    isOlderRelease(result) {
      if (!sendsGreetings || result.type !== 'refused' || result.reason !== 'other-version') return false;
      version = wireVersion;
      return true;
    },
    onConnected(hello) {
      ({ version } = hello);
      lastSent = undefined;
    },
    pendingGreeting() {
      const greeting = version === handshakeWireVersion ? context.greeting(node) : undefined;
      if (greeting === undefined || isSameGreeting(greeting, lastSent)) return undefined;
      lastSent = greeting;
      return encodeFrame({ type: 'greeting', ...greeting });
    },
  };
}
