import { setMaxListeners } from 'node:events';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { NodeId } from '@synod/roles';
import type { GuardedPort } from '../connection-limiter.js';
import { failureResponse, handleRequest } from '../handle-request.js';
import { checkMemberCertificate, clientCertificateProblem } from '../tls/credentials.js';
import type { ClientFlowControl } from '../transport.js';
import { encodeFrame, headerLength } from '../wire/codec.js';
import { type ClientHello, type Frame, type NodeHello, wireVersion } from '../wire/frame.js';
import { type ClientMemory, clientMemory, defaultBudgetBytes, sweepIntervalMs } from './client-memory.js';
import { type Connection, createConnection, type ReceivedFrame } from './connection.js';
import type { TcpContext } from './context.js';
import { type HelloProblem, validateHello, versionProblem } from './hello.js';
import { type InputPacer, inputPacer } from './input-pacer.js';

/** The incoming connections of a node. */
export interface Inbound {
  readonly accept: (socket: Socket) => void;
  /** Counts and logs a failed TLS handshake. */
  readonly onTlsFailure: (detail: string) => void;
  /** Closes the peer connections of one transport. */
  detach(context: TcpContext): void;
  /** Closes all connections. */
  stop(): void;
}

/** The incoming peer connections of each transport. */
type Peers = Map<TcpContext, Map<NodeId, Connection>>;

/** The state that all connections to a port share. */
interface PortState {
  readonly peers: Peers;
  readonly port: GuardedPort;
  readonly memory: ClientMemory;
  readonly pace: InputPacer;
}

/**
 * Accepts connections with a valid hello: one per peer, and clients up to the connection limit.
 *
 * @param contexts the contexts of the transports on this port, oldest first
 * @param context the context of the transport that opened the port
 */
export function createInbound(
  contexts: readonly TcpContext[],
  context: TcpContext,
  port: GuardedPort,
): Inbound {
  const peers: Peers = new Map();
  const memory = clientMemory(Math.max(defaultBudgetBytes, context.limits.queue, 2 * context.limits.frame));
  const portState = { peers, port, memory, pace: inputPacer() };
  const sweepTimer = setInterval(() => memory.sweep(), sweepIntervalMs).unref();
  const openConnections = new Set<Connection>();
  const latest = (): TcpContext => contexts.at(-1) ?? context;
  const clientContext: TcpContext = {
    ...context,
    onRequest: (request, signal) => latest().onRequest(request, signal),
    channel: {
      onReceive: (...received) => latest().channel.onReceive(...received),
      onRequest: (...request) => latest().channel.onRequest(...request),
    },
  };
  return {
    stop() {
      clearInterval(sweepTimer);
      for (const connection of openConnections) connection.close(undefined, 'stopped', []);
    },
    detach(detached) {
      for (const connection of peers.get(detached)?.values() ?? [])
        connection.close(undefined, 'stopped', []);
      peers.delete(detached);
    },
    onTlsFailure(detail) {
      context.counters.refused.tls += 1;
      const fields = { reason: 'tls', detail };
      context.logRateLimited('refused tls', { level: 'warn', event: 'refused', fields });
    },
    accept(socket) {
      const connection = createConnection(socket, context.limits, context.counters);
      openConnections.add(connection);
      socket.once('close', () => openConnections.delete(connection));
      connection.onClose = ({ reason, detail }) => {
        if (reason !== undefined) logRefused(context, connection, reason, detail);
      };
      connection.onFrame = (frame) => {
        if (frame.type === 'hello' && frame.as === 'client')
          handleHello(clientContext, portState, connection, frame);
        else handleHello(contextFor(frame, contexts) ?? latest(), portState, connection, frame);
      };
      const problem = checkSecurity(context, socket);
      if (problem !== undefined) rejectConnection(context, connection, problem);
    },
  };
}

/** The transport that a peer is connecting to: the one with the same configuration digest. */
function contextFor(frame: ReceivedFrame, contexts: readonly TcpContext[]): TcpContext | undefined {
  if (frame.type !== 'hello' || frame.as !== 'node') return undefined;
  return contexts.find(({ hello }) => hello.configuration === frame.configuration);
}

/** Checks that a connection is encrypted and authenticated, if this node requires it. */
function checkSecurity({ id, credentials }: TcpContext, socket: Socket): HelloProblem | undefined {
  if (credentials === undefined) return undefined;
  if (!(socket instanceof TLSSocket))
    return { reason: 'tls', message: `${id} requires TLS. Connect with a client certificate.` };
  const problem = clientCertificateProblem(socket);
  return problem === undefined ? undefined : certificateProblem(id, problem);
}

function certificateProblem(id: NodeId, problem: string): HelloProblem {
  return {
    reason: 'certificate',
    message: `${id} rejected the caller's certificate: ${problem}.`,
  };
}

function handleHello(
  context: TcpContext,
  portState: PortState,
  connection: Connection,
  frame: ReceivedFrame,
): void {
  if (frame.type === 'other-version')
    rejectConnection(context, connection, versionProblem(context.id, frame.version));
  else if (frame.type !== 'hello')
    connection.close('unexpected', `received a "${frame.type}" frame before the handshake`);
  else {
    const problem = validateHello(frame, context) ?? checkPeerIdentity(context, connection, frame);
    if (problem !== undefined) rejectConnection(context, connection, problem);
    else if (frame.as === 'node')
      void admitPeer(context, peersOf(context, portState.peers), portState.port, connection, frame);
    else admitClient(context, portState, connection, frame);
  }
}

function admitClient(
  context: TcpContext,
  { port, memory, pace }: PortState,
  connection: Connection,
  { admin }: ClientHello,
): void {
  // An administrative connection is admitted even above the connection limit. It then stays among the limiter's excess
  // sockets (the overflow pool) until newer ones evict it.
  const refusal = admin === true ? undefined : port.refusal(connection.socket);
  if (refusal === undefined) {
    connection.write(context.hello);
    connection.markEstablished();
    connection.pace = pace;
    serveClient(context, connection, memory.track(connection));
    return;
  }
  const message = `${context.id} has ${refusal}. Close idle connections, or try again later.`;
  // The limiter has counted and logged the refusal.
  connection.close(undefined, message, [{ type: 'refused', reason: 'too-many', message }]);
}

function peersOf(context: TcpContext, peers: Peers): Map<NodeId, Connection> {
  const connections = peers.get(context) ?? new Map<NodeId, Connection>();
  peers.set(context, connections);
  return connections;
}

/** Checks that the certificate of a peer names the member that its hello claims to be. */
function checkPeerIdentity(
  { id, credentials }: TcpContext,
  { socket }: Connection,
  hello: NodeHello | ClientHello,
): HelloProblem | undefined {
  if (credentials === undefined || hello.as === 'client') return undefined;
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  const problem = checkMemberCertificate(certificate, hello.node);
  return problem === undefined ? undefined : certificateProblem(id, problem);
}

/**
 * Admits a peer. An existing connection with the same ID is pinged first. If it responds, two processes share an ID,
 * and the new connection is rejected. Otherwise the peer has restarted or lost its old connection, which is replaced.
 */
async function admitPeer(
  context: TcpContext,
  peers: Map<NodeId, Connection>,
  port: GuardedPort,
  connection: Connection,
  { node, version }: NodeHello,
): Promise<void> {
  connection.onFrame = ({ type }) =>
    connection.close('unexpected', `received a "${type}" frame before the handshake completed`);
  for (let existing = peers.get(node); existing !== undefined; existing = peers.get(node)) {
    if (await existing.probe()) {
      const message =
        `Another process with the ID "${node}" has a live connection to ${context.id} ` +
        `from ${existing.remote}.`;
      rejectConnection(context, connection, { reason: 'duplicate-id', message });
      return;
    }
    existing.close('slow', 'superseded by a new connection with the same ID after a failed liveness probe');
  }
  if (!connection.isOpen) return;
  peers.set(node, connection);
  port.exempt(connection.socket);
  connection.onClose = ({ reason, detail }) => {
    if (peers.get(node) === connection) peers.delete(node);
    context.onClosed(node);
    if (reason !== undefined) logRefused(context, connection, reason, detail, node);
  };
  connection.onFrame = (frame) => handlePeerFrame(context, connection, node, frame);
  connection.write({ ...context.hello, version });
  connection.markEstablished();
  // Wire version 1 predates the identity handshake, so such a peer will send no greeting.
  if (version === wireVersion) context.onGreeting(node, undefined);
  context.onAdmitted(node);
}

function rejectConnection(
  context: TcpContext,
  connection: Connection,
  { reason, message }: HelloProblem,
): void {
  connection.close(reason, message, [{ type: 'refused', reason, message }]);
}

function logRefused(
  { logRateLimited }: TcpContext,
  connection: Connection,
  reason: string,
  detail: string,
  node?: NodeId,
): void {
  const from = node === undefined ? { remote: connection.remote } : { remote: connection.remote, node };
  logRateLimited(`refused ${reason} ${node ?? ''}`, {
    level: 'warn',
    event: 'refused',
    fields: { ...from, reason, detail },
  });
}

/** Handles the frames of an admitted peer. A peer may not send messages on behalf of another acceptor. */
function handlePeerFrame(
  { deliver, onGreeting, channel, counters }: TcpContext,
  connection: Connection,
  node: NodeId,
  frame: ReceivedFrame,
): void {
  if (frame.type === 'bytes') {
    counters.received += 1;
    if (!channel.onReceive(node, frame.bytes))
      connection.close(
        'unexpected',
        'a replicated log member connected, but this node does not serve a replicated log',
      );
    return;
  }
  if (frame.type === 'greeting') {
    const { type: _, ...greeting } = frame;
    onGreeting(node, greeting);
    return;
  }
  if (frame.type !== 'envelope')
    return connection.close('unexpected', `unexpected "${frame.type}" frame from a peer`);
  const { type: _, ...envelope } = frame;
  if ('acc' in envelope.message && envelope.message.acc !== node)
    return connection.close(
      'unexpected',
      `the peer sent a message on behalf of another acceptor, "${envelope.message.acc}"`,
    );
  deliver(node, envelope);
}

/** Handles the requests of an admitted client. Responses are sent as they become ready, in any order. */
function serveClient(context: TcpContext, connection: Connection, flow: ClientFlowControl): void {
  const { limits, counters } = context;
  const disconnect = new AbortController();
  setMaxListeners(0, disconnect.signal);
  let inFlight = 0;

  const serve = async ({ id, request }: Frame & { readonly type: 'request' }): Promise<void> => {
    inFlight += 1;
    const response = await handleRequest(context, request, disconnect.signal);
    inFlight -= 1;
    connection.write(limitResponseSize({ type: 'response', id, response }, limits.frame));
  };
  const previousOnClose = connection.onClose;
  connection.onClose = (closed) => {
    disconnect.abort();
    previousOnClose(closed);
  };
  const respond = (bytes: Uint8Array): void => connection.write({ type: 'bytes', bytes });
  const handleBytes = (bytes: Uint8Array): void => {
    try {
      if (!context.channel.onRequest(bytes, respond, disconnect.signal, flow))
        connection.close(
          'unexpected',
          'a replicated log client connected, but this node does not serve a replicated log',
        );
    } catch (error) {
      // Only this client is affected. Closing the connection tells it that no response will come.
      const fields = { remote: connection.remote, detail: String(error) };
      context.logRateLimited('request-failed', { level: 'error', event: 'request-failed', fields });
      connection.close(undefined, 'a request failed');
    }
  };
  connection.onFrame = (frame) => {
    if (frame.type === 'bytes') {
      counters.requests += 1;
      handleBytes(frame.bytes);
      return;
    }
    if (frame.type !== 'request')
      return connection.close('unexpected', `unexpected "${frame.type}" frame from a client`);
    counters.requests += 1;
    if (inFlight < limits.requests) void serve(frame);
    else {
      const response = failureResponse(
        'busy',
        `Too many requests in flight (the limit is ${limits.requests}).`,
      );
      connection.write({ type: 'response', id: frame.id, response });
    }
  };
}

/** A response that exceeds the frame limit would close the connection, so it is replaced with an error. */
function limitResponseSize(frame: Frame & { readonly type: 'response' }, maxFrameBytes: number): Frame {
  return encodeFrame(frame).length - headerLength <= maxFrameBytes
    ? frame
    : { ...frame, response: failureResponse('too-large', 'The response exceeds the maximum frame size.') };
}
