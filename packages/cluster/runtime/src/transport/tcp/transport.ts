import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import type { NodeId } from '@synod/roles';
import { RuntimeError } from '../../error.js';
import { type Address, formatAddress } from '../address.js';
import { createByteChannel, onDisconnect } from '../byte-channel.js';
import { connectionLimiter } from '../connection-limiter.js';
import { hostToBind, type PortSecurity, rejectExposedIp } from '../exposure.js';
import { notReady } from '../handle-request.js';
import { createByteSender, createSender } from '../sender.js';
import { type Counters, newCounters, type Statistics } from '../statistics.js';
import { tlsServer } from '../tls/server.js';
import type { ByteChannel, ClientRequestHandler, Envelope, NextMembers, Transport } from '../transport.js';
import { createContext, nodesOf, type TcpContext, type TcpOptions, validateTcpOptions } from './context.js';
import { createInbound, type Inbound } from './inbound.js';
import { createPeer, type Peer } from './peer.js';

export interface TcpTransport extends Transport {
  readonly statistics: Statistics;
  readonly channel: ByteChannel;
  onRequest: ClientRequestHandler;
  /** The address that the node listens on. After `start`, it has the actual port. */
  readonly address: Address;
  next(members: NextMembers): TcpTransport;
}

/**
 * Connects nodes over TCP, as docs/internals/wire-protocol.md describes: each node listens, and dials every other node.
 *
 * @throws RuntimeError `bad-address`, `bad-name`, `stranger` (not a member of the cluster) or `insecure-port`, before
 * any socket is opened. For a host name, `start` throws `insecure-port`
 */
export function tcpTransport(options: TcpOptions): TcpTransport {
  const address = validateTcpOptions(options, nodesOf(options.cluster));
  rejectExposedIp(address, options);
  return createTransport(createPort(address, options), options);
}

function createTransport(port: Port, options: TcpOptions): TcpTransport {
  const { id, addresses } = options;
  let isStopped = false;
  const deliver = (from: NodeId, envelope: Envelope): void => {
    if (isStopped) return;
    counters.received += 1;
    transport.onReceive(from, envelope);
  };
  const { channel, input } = createByteChannel(
    (to, bytes) => sendBytes(to, bytes),
    () => !isStopped,
  );
  const context = createContext(options, port.sockets, port.counters, {
    onAdmitted: (node) => peers.get(node)?.dialNow(),
    onClosed(node) {
      if (isStopped || channel[onDisconnect] === undefined) return;
      peers.get(node)?.clear();
      channel[onDisconnect](node);
    },
    deliver,
    greeting: (to) => transport.greeting?.(to),
    onGreeting: (from, greeting) => (isStopped ? undefined : transport.onGreeting?.(from, greeting)),
    onRequest: (request, signal) => transport.onRequest(request, signal),
    channel: input,
    fail: (error) => {
      if (!isStopped) transport.onFailure?.(error);
    },
  });
  const { counters, limits, nodes } = context;
  const peers = new Map<NodeId, Peer>();
  for (const node of nodes) {
    const address = (): Address => addresses[node] as Address;
    if (node !== id) peers.set(node, createPeer(context, node, address));
  }
  const sendBytes = createByteSender(peers, limits.frame, counters);
  const toSelf = (envelope: Envelope): void => {
    counters.sent += 1;
    setImmediate(deliver, id, envelope);
  };

  const transport: TcpTransport = {
    onReceive: () => undefined,
    onRequest: notReady,
    statistics: counters,
    get address() {
      return port.address;
    },
    send: createSender(id, peers, limits.frame, counters, toSelf),
    channel,
    greet: (to) => peers.get(to)?.greet(),
    async start() {
      await port.open(context);
      if (!isStopped) for (const peer of peers.values()) peer.start();
    },
    async stop() {
      isStopped = true;
      for (const peer of peers.values()) peer.stop();
      await port.detach(context);
    },
    next(members) {
      const next = { ...options, ...members };
      validateTcpOptions(next, nodesOf(next.cluster));
      return createTransport(port, next);
    },
  };
  return transport;
}

/** A node's listening port. During a membership change, the transports of several configurations share it. */
interface Port {
  readonly sockets: Set<Socket>;
  readonly counters: Counters;
  /** The address that the node listens on. Once it is listening, it has the actual port. */
  readonly address: Address;
  /** Accepts connections for a transport. The first call starts the listener. */
  open(context: TcpContext): Promise<void>;
  /** Stops accepting connections for a transport. Detaching the last transport closes the listener. */
  detach(context: TcpContext): Promise<void>;
}

function createPort(requested: Address, security: PortSecurity): Port {
  const sockets = new Set<Socket>();
  const contexts: TcpContext[] = [];
  let address = requested;
  let opened: Promise<{ readonly server: Server; readonly inbound: Inbound }> | undefined;
  const startListening = async (
    context: TcpContext,
  ): Promise<{ readonly server: Server; readonly inbound: Inbound }> => {
    const { server, inbound } = createPortServer(contexts, context);
    address = await listen(server, context.id, requested, security);
    const fields = { node: context.id, address: formatAddress(address) };
    context.log({ level: 'info', event: 'listening', fields });
    return { server, inbound };
  };
  return {
    sockets,
    counters: newCounters(),
    get address() {
      return address;
    },
    async open(context) {
      contexts.push(context);
      opened ??= startListening(context);
      const { server } = await opened;
      if (contexts.length === 0) server.close();
    },
    async detach(context) {
      const index = contexts.indexOf(context);
      if (index >= 0) contexts.splice(index, 1);
      const { server, inbound } = (await opened?.catch(() => undefined)) ?? {};
      inbound?.detach(context);
      if (contexts.length > 0) return;
      inbound?.stop();
      await stopSockets(server, sockets, context.limits.patience);
    },
  };
}

/** Creates the server of a port, and the handler of its connections. */
function createPortServer(
  contexts: readonly TcpContext[],
  context: TcpContext,
): { readonly server: Server; readonly inbound: Inbound } {
  const { credentials, counters, limits, log, track } = context;
  const server = createServer();
  const limitedPort = connectionLimiter.guard(server, {
    name: 'native',
    log,
    maxSlots: limits.connections,
    onRejected() {
      counters.refused['too-many'] += 1;
    },
  });
  const inbound = createInbound(contexts, context, limitedPort);
  const { accept, onTlsFailure } = inbound;
  const handleSocket =
    credentials === undefined ? accept : tlsServer(credentials, limits, { accept, onFailure: onTlsFailure });
  server.on('connection', (socket) => {
    track(socket);
    handleSocket(socket);
  });
  return { server, inbound };
}

/**
 * Resolves when the server is listening.
 *
 * @throws RuntimeError if it cannot listen
 */
async function listen(
  server: Server,
  id: string,
  address: Address,
  security: PortSecurity,
): Promise<Address> {
  try {
    await once(server.listen(address.port, await hostToBind(address, security)), 'listening');
  } catch (error) {
    if (error instanceof RuntimeError) throw error;
    throw listenError(id, address, error as NodeJS.ErrnoException);
  }
  const bound = server.address();
  return typeof bound === 'object' && bound !== null ? { host: address.host, port: bound.port } : address;
}

function listenError(id: string, address: Address, error: NodeJS.ErrnoException): RuntimeError {
  const start = `${id} cannot listen on ${formatAddress(address)}:`;
  const toError = (code: string, advice: string): RuntimeError =>
    new RuntimeError(code, `${start} ${advice}`, { cause: error });
  switch (error.code ?? '') {
    case 'EADDRINUSE':
      return toError(
        'address-in-use',
        `the address is already in use. Stop the other process, or configure another address for ${id}.`,
      );
    case 'EADDRNOTAVAIL':
      return toError(
        'address-not-available',
        `the address is not available on this machine. Configure a local address for ${id}.`,
      );
    case 'EACCES':
      return toError('address-not-allowed', 'permission denied. Use port 1024 or higher.');
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return toError('unknown-host', `cannot resolve host "${address.host}". Check the host name.`);
    default:
      return toError('cannot-listen', `${error.message}.`);
  }
}

/** Resolves when the server and all its sockets are closed. Sockets that do not close in time are destroyed. */
async function stopSockets(
  server: Server | undefined,
  sockets: ReadonlySet<Socket>,
  timeoutMs: number,
): Promise<void> {
  const timer = setTimeout(
    () => {
      for (const socket of sockets) socket.destroy();
    },
    Math.min(timeoutMs, 500),
  );
  const closed = new Promise<void>((resolve) => {
    // A server that never listened calls back with an error, which is irrelevant here.
    if (server === undefined) resolve();
    else server.close(() => resolve());
  });
  const ended = Array.from(
    sockets,
    (socket) => new Promise<void>((resolve) => socket.once('close', () => resolve())),
  );
  await Promise.all([closed, ...ended]);
  clearTimeout(timer);
}
