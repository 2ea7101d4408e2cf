import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import type { Greeting, NodeId } from '@synod/roles';
import { RuntimeError } from '../../runtime-error.js';
import { notReady } from '../answer-client.js';
import { connectionLimiter } from '../connection-limiter.js';
import { byteSender, sender } from '../sender.js';
import { tlsServer } from '../tls/tls-server.js';
import {
  type Address,
  addressText,
  type ByteChannel,
  byteChannel,
  type Envelope,
  greetWithOwnLedger,
  type NextMembers,
  type Transport,
} from '../transport.js';
import { type Counters, newCounters, type RefusalReason, type Statistics } from '../transport-statistics.js';
import { type Inbound, inbound } from './inbound.js';
import { type Peer, peer } from './peer.js';
import { checkOptions, makeContext, nodesOf, type TcpContext, type TcpOptions } from './tcp-context.js';

export interface TcpTransport extends Transport {
  /** Counts every refusal reason, including those that are optional for other transports. */
  readonly statistics: Statistics & { readonly refused: Readonly<Record<RefusalReason, number>> };
  readonly channel: ByteChannel;
  /** The address at which the node listens. From `start` on, it has the actual port. */
  readonly address: Address;
  next(members: NextMembers): TcpTransport;
}

/**
 * Connects nodes over TCP, as docs/wire.md describes it: each node listens, and calls every other.
 *
 * @throws RuntimeError `bad-address`, `bad-name` or `stranger`, before anything is opened
 */
export function tcpTransport(options: TcpOptions): TcpTransport {
  return transportAt(portAt(checkOptions(options, nodesOf(options.cluster))), options);
}

function transportAt(port: Port, options: TcpOptions): TcpTransport {
  const { id, addresses } = options;
  let stopped = false;
  const deliver = (from: NodeId, envelope: Envelope): void => {
    if (stopped) return;
    counters.received += 1;
    transport.onReceive(from, envelope);
  };
  const greeted = (from: NodeId, greeting: Greeting | undefined): void => {
    if (!stopped) transport.onGreeting?.(from, greeting);
  };
  const { channel, arrived } = byteChannel(
    (to, bytes) => sendBytes(to, bytes),
    () => !stopped,
  );
  const context = makeContext(options, port.sockets, port.counters, {
    admitted: (node) => peers.get(node)?.callNow(),
    deliver,
    greeting: (to) => transport.greeting?.(to),
    greeted,
    answer: (request, gone) => transport.onRequest(request, gone),
    channel: arrived,
    fail: (error) => {
      if (!stopped) transport.onFailure(error);
    },
  });
  const { counters, limits, nodes } = context;
  const peers = new Map<NodeId, Peer>();
  for (const node of nodes) {
    const where = (): Address => addresses[node] as Address;
    if (node !== id) peers.set(node, peer(context, node, where));
  }
  const sendBytes = byteSender(peers, limits.frame, counters);
  const toSelf = (envelope: Envelope): void => {
    counters.sent += 1;
    setImmediate(deliver, id, envelope);
  };

  const transport: TcpTransport = {
    onReceive: () => undefined,
    onRequest: notReady,
    onFailure: () => undefined,
    statistics: counters,
    get address() {
      return port.address;
    },
    send: sender(id, peers, limits.frame, counters, toSelf),
    channel,
    greet: (to) => peers.get(to)?.greet(),
    async start() {
      await port.open(context);
      if (!stopped) for (const way of peers.values()) way.start();
    },
    async stop() {
      stopped = true;
      for (const way of peers.values()) way.stop();
      await port.leave(context);
    },
    next(members) {
      const next = { ...options, ...members };
      checkOptions(next, nodesOf(next.cluster));
      return transportAt(port, next);
    },
  };
  // A program may wrap this transport in one of its own, which knows no greetings.
  greetWithOwnLedger(transport);
  return transport;
}

/** The port at which a node listens. A log whose members change has a transport for each configuration there. */
interface Port {
  readonly sockets: Set<Socket>;
  readonly counters: Counters;
  /** The address at which the node listens. Once it does, it has the actual port. */
  readonly address: Address;
  /** Accepts connections for a transport. The node begins to listen with the first one. */
  open(context: TcpContext): Promise<void>;
  /** Accepts none any more. With the last transport everything is closed. */
  leave(context: TcpContext): Promise<void>;
}

function portAt(wanted: Address): Port {
  const sockets = new Set<Socket>();
  const contexts: TcpContext[] = [];
  let address = wanted;
  let opened: Promise<{ readonly server: Server; readonly others: Inbound }> | undefined;
  const begin = async (
    context: TcpContext,
  ): Promise<{ readonly server: Server; readonly others: Inbound }> => {
    const { server, others } = serverFor(contexts, context);
    address = await listen(server, context.id, wanted);
    const fields = { node: context.id, address: addressText(address) };
    context.log({ level: 'info', event: 'listening', fields });
    return { server, others };
  };
  return {
    sockets,
    counters: newCounters(),
    get address() {
      return address;
    },
    async open(context) {
      contexts.push(context);
      opened ??= begin(context);
      const { server } = await opened;
      if (contexts.length === 0) server.close();
    },
    async leave(context) {
      const at = contexts.indexOf(context);
      if (at >= 0) contexts.splice(at, 1);
      const { server, others } = (await opened?.catch(() => undefined)) ?? {};
      others?.leave(context);
      if (contexts.length > 0) return;
      others?.stop();
      await stopSockets(server, sockets, context.limits.patience);
    },
  };
}

/** Creates the server of a port, and the handler of its connections. */
function serverFor(
  contexts: readonly TcpContext[],
  context: TcpContext,
): { readonly server: Server; readonly others: Inbound } {
  const { credentials, counters, limits, log, track } = context;
  const server = createServer();
  const port = connectionLimiter.guard(server, {
    name: 'native',
    log,
    maxSlots: limits.connections,
    onRejected() {
      counters.refused['too-many'] += 1;
    },
  });
  const others = inbound(contexts, context, port);
  const { accept, notSecure } = others;
  const take =
    credentials === undefined ? accept : tlsServer(credentials, limits, { accept, failed: notSecure });
  server.on('connection', (socket) => {
    track(socket);
    take(socket);
  });
  return { server, others };
}

/** Resolves when the server listens. @throws RuntimeError with the reason if it cannot */
async function listen(server: Server, id: string, address: Address): Promise<Address> {
  try {
    await once(server.listen(address.port, address.host), 'listening');
  } catch (error) {
    throw listenError(id, address, error as NodeJS.ErrnoException);
  }
  const bound = server.address();
  return typeof bound === 'object' && bound !== null ? { host: address.host, port: bound.port } : address;
}

function listenError(id: string, address: Address, error: NodeJS.ErrnoException): RuntimeError {
  const start = `${id} cannot listen on ${addressText(address)}:`;
  const made = (code: string, rest: string): RuntimeError =>
    new RuntimeError(code, `${start} ${rest}`, { cause: error });
  switch (error.code ?? '') {
    case 'EADDRINUSE':
      return made('address-in-use', `another process does. Stop that one, or give ${id} another address.`);
    case 'EADDRNOTAVAIL':
      return made('address-not-available', `this machine has no such address. Give ${id} one that it has.`);
    case 'EACCES':
      return made('address-not-allowed', 'this user may not. Give it a port from 1024 on.');
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return made('unknown-host', `nobody knows the host "${address.host}". Correct its name.`);
    default:
      return made('cannot-listen', `${error.message}.`);
  }
}

/** Resolves when the server and all its sockets are closed. Sockets that do not end in time are destroyed. */
async function stopSockets(
  server: Server | undefined,
  sockets: ReadonlySet<Socket>,
  time: number,
): Promise<void> {
  const timer = setTimeout(
    () => {
      for (const socket of sockets) socket.destroy();
    },
    Math.min(time, 500),
  );
  const closed = new Promise<void>((resolve) => {
    // A server that never listened calls back with an error that means nothing here.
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
