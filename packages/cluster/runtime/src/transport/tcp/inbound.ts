import { setMaxListeners } from 'node:events';
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { NodeId } from '@synod/roles';
import { answerClient, failed } from '../answer-client.js';
import type { GuardedPort } from '../connection-limiter.js';
import { callerProblem, memberProblem } from '../tls/credentials.js';
import type { ClientFlow } from '../transport.js';
import { encodeFrame, headerLength } from '../wire/codec.js';
import { type ClientHello, type Frame, type NodeHello, wireVersion } from '../wire/wire-frame.js';
import { type ClientMemory, clientMemory, defaultBudgetBytes, sweepIntervalMs } from './client-memory.js';
import { type Connection, connection, type Heard } from './connection.js';
import { type InputPacer, inputPacer } from './input-pacer.js';
import { type HelloProblem, helloProblem, type TcpContext, versionProblem } from './tcp-context.js';

/** The connections that others have made to this node. */
export interface Inbound {
  readonly accept: (socket: Socket) => void;
  /** Counts and logs a connection that could not be encrypted. */
  readonly notSecure: (detail: string) => void;
  /** Closes those that nodes have made to this transport. */
  leave(context: TcpContext): void;
  /** Closes all of them. */
  stop(): void;
}

/** The connections that nodes have made to each transport. */
type Peers = Map<TcpContext, Map<NodeId, Connection>>;

/** The state that all connections to a port share. */
interface Shared {
  readonly peers: Peers;
  readonly port: GuardedPort;
  readonly memory: ClientMemory;
  readonly pace: InputPacer;
}

/**
 * Accepts connections with a valid hello: one of each node, and clients up to the connection limit.
 *
 * @param contexts those of the transports at this port, the latest last
 * @param context the first of them
 */
export function inbound(contexts: readonly TcpContext[], context: TcpContext, port: GuardedPort): Inbound {
  const peers: Peers = new Map();
  const memory = clientMemory(Math.max(defaultBudgetBytes, context.limits.queue, 2 * context.limits.frame));
  const shared = { peers, port, memory, pace: inputPacer() };
  const sweeping = setInterval(() => memory.sweep(), sweepIntervalMs).unref();
  const links = new Set<Connection>();
  const latest = (): TcpContext => contexts.at(-1) ?? context;
  const forClients: TcpContext = {
    ...context,
    answer: (request, gone) => latest().answer(request, gone),
    channel: {
      onReceive: (...received) => latest().channel.onReceive(...received),
      onRequest: (...request) => latest().channel.onRequest(...request),
    },
  };
  return {
    stop() {
      clearInterval(sweeping);
      for (const link of links) link.close(undefined, 'stopped', []);
    },
    leave(left) {
      for (const link of peers.get(left)?.values() ?? []) link.close(undefined, 'stopped', []);
      peers.delete(left);
    },
    notSecure(detail) {
      context.counters.refused.tls += 1;
      const fields = { reason: 'tls', detail };
      context.logSparingly('refused tls', { level: 'warn', event: 'refused', fields });
    },
    accept(socket) {
      const link = connection(socket, context.limits, context.counters);
      links.add(link);
      socket.once('close', () => links.delete(link));
      link.onClose = ({ reason, detail }) => {
        if (reason !== undefined) logRefused(context, link, reason, detail);
      };
      link.onFrame = (frame) => {
        if (frame.type === 'hello' && frame.as === 'client') greet(forClients, shared, link, frame);
        else greet(contextFor(frame, contexts) ?? latest(), shared, link, frame);
      };
      const problem = securityProblem(context, socket);
      if (problem !== undefined) refuse(context, link, problem);
    },
  };
}

/** The transport that a node calls: both ends have the same configuration. */
function contextFor(frame: Heard, contexts: readonly TcpContext[]): TcpContext | undefined {
  if (frame.type !== 'hello' || frame.as !== 'node') return undefined;
  return contexts.find(({ hello }) => hello.configuration === frame.configuration);
}

/** The reason for which a connection is not as safe as those of this node must be. */
function securityProblem({ id, credentials }: TcpContext, socket: Socket): HelloProblem | undefined {
  if (credentials === undefined) return undefined;
  if (!(socket instanceof TLSSocket))
    return { reason: 'tls', message: `${id} talks TLS only: call it with certificates.` };
  const problem = callerProblem(socket);
  return problem === undefined ? undefined : certificateProblem(id, problem);
}

function certificateProblem(id: NodeId, problem: string): HelloProblem {
  return {
    reason: 'certificate',
    message: `${id} does not accept the certificate of the one who calls: ${problem}.`,
  };
}

function greet(context: TcpContext, shared: Shared, link: Connection, frame: Heard): void {
  if (frame.type === 'other-version') refuse(context, link, versionProblem(context.id, frame.version));
  else if (frame.type !== 'hello') link.close('unexpected', `a frame "${frame.type}" came before a hello`);
  else {
    const problem = helloProblem(frame, context) ?? impostorProblem(context, link, frame);
    if (problem !== undefined) refuse(context, link, problem);
    else if (frame.as === 'node')
      void admit(context, peersOf(context, shared.peers), shared.port, link, frame);
    else admitClient(context, shared, link, frame);
  }
}

function admitClient(
  context: TcpContext,
  { port, memory, pace }: Shared,
  link: Connection,
  { admin }: ClientHello,
): void {
  // An administrative connection needs no slot. Without one it stays in the overflow pool, until newer sockets evict it.
  const refusal = admin === true ? undefined : port.refusal(link.socket);
  if (refusal === undefined) {
    link.write(context.hello);
    link.trust();
    link.pace = pace;
    serveClient(context, link, memory.track(link));
    return;
  }
  const message = `${context.id} has ${refusal}. Close idle connections, or try again later.`;
  // The limiter has counted and logged the refusal.
  link.close(undefined, message, [{ type: 'refused', reason: 'too-many', message }]);
}

function peersOf(context: TcpContext, peers: Peers): Map<NodeId, Connection> {
  const found = peers.get(context) ?? new Map<NodeId, Connection>();
  peers.set(context, found);
  return found;
}

/** The reason for which the one who says hello as a member is not believed: its certificate must name that member. */
function impostorProblem(
  { id, credentials }: TcpContext,
  { socket }: Connection,
  hello: NodeHello | ClientHello,
): HelloProblem | undefined {
  if (credentials === undefined || hello.as === 'client') return undefined;
  const certificate = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
  const problem = memberProblem(certificate, hello.node);
  return problem === undefined ? undefined : certificateProblem(id, problem);
}

/**
 * Accepts a node. If there already is a connection with its id, that one must give a sign of life. If it
 * does, two processes have one id, and the newcomer is refused. If not, the node was started again or has
 * lost its old connection, and the newcomer replaces it.
 */
async function admit(
  context: TcpContext,
  peers: Map<NodeId, Connection>,
  port: GuardedPort,
  link: Connection,
  { node, version }: NodeHello,
): Promise<void> {
  link.onFrame = ({ type }) =>
    link.close('unexpected', `a frame "${type}" came before the answer to a hello`);
  for (let rival = peers.get(node); rival !== undefined; rival = peers.get(node)) {
    if (await rival.probe()) {
      const message = `Another process is "${node}": it is connected to ${context.id} from ${rival.remote}, and alive.`;
      refuse(context, link, { reason: 'duplicate-id', message });
      return;
    }
    rival.close('slow', 'it gave no sign of life when another connection came with its id');
  }
  if (!link.open) return;
  peers.set(node, link);
  port.exempt(link.socket);
  link.onClose = ({ reason, detail }) => {
    if (peers.get(node) === link) peers.delete(node);
    if (reason !== undefined) logRefused(context, link, reason, detail, node);
  };
  link.onFrame = (frame) => hearNode(context, link, node, frame);
  link.write({ ...context.hello, version });
  link.trust();
  if (version === wireVersion) context.greeted(node, undefined);
  context.admitted(node);
}

function refuse(context: TcpContext, link: Connection, { reason, message }: HelloProblem): void {
  link.close(reason, message, [{ type: 'refused', reason, message }]);
}

function logRefused(
  { logSparingly }: TcpContext,
  link: Connection,
  reason: string,
  detail: string,
  node?: NodeId,
): void {
  const from = node === undefined ? { remote: link.remote } : { remote: link.remote, node };
  logSparingly(`refused ${reason} ${node ?? ''}`, {
    level: 'warn',
    event: 'refused',
    fields: { ...from, reason, detail },
  });
}

/** Handles the frames of an accepted node: greetings and envelopes. Nodes may only speak for themselves. */
function hearNode(
  { deliver, greeted, channel, counters }: TcpContext,
  link: Connection,
  node: NodeId,
  frame: Heard,
): void {
  if (frame.type === 'bytes') {
    counters.received += 1;
    if (!channel.onReceive(node, frame.bytes))
      link.close('unexpected', 'a member of a replicated log came to a node that keeps none');
    return;
  }
  if (frame.type === 'greeting') {
    const { type: _, ...greeting } = frame;
    greeted(node, greeting);
    return;
  }
  if (frame.type !== 'envelope') return link.close('unexpected', `a node sent a frame "${frame.type}"`);
  const { type: _, ...envelope } = frame;
  if ('acc' in envelope.message && envelope.message.acc !== node)
    return link.close('unexpected', `it sent a message of another acceptor, "${envelope.message.acc}"`);
  deliver(node, envelope);
}

/** Answers the requests of an accepted client, in the order in which the answers are ready. */
function serveClient(context: TcpContext, link: Connection, flow: ClientFlow): void {
  const { limits, counters } = context;
  const gone = new AbortController();
  setMaxListeners(0, gone.signal);
  let underWay = 0;

  const serve = async ({ id, request }: Frame & { readonly type: 'request' }): Promise<void> => {
    underWay += 1;
    const response = await answerClient(context, request, gone.signal);
    underWay -= 1;
    link.write(fitting({ type: 'response', id, response }, limits.frame));
  };
  const before = link.onClose;
  link.onClose = (closed) => {
    gone.abort();
    before(closed);
  };
  const answerBytes = (bytes: Uint8Array): void => link.write({ type: 'bytes', bytes });
  const takeBytes = (bytes: Uint8Array): void => {
    try {
      if (!context.channel.onRequest(bytes, answerBytes, gone.signal, flow))
        link.close('unexpected', 'a client of a replicated log came to a node that keeps none');
    } catch (error) {
      // Only this client is affected, and it learns that no answer will come.
      const fields = { remote: link.remote, detail: String(error) };
      context.logSparingly('request-failed', { level: 'error', event: 'request-failed', fields });
      link.close(undefined, 'a request failed');
    }
  };
  link.onFrame = (frame) => {
    if (frame.type === 'bytes') {
      counters.requests += 1;
      takeBytes(frame.bytes);
      return;
    }
    if (frame.type !== 'request') return link.close('unexpected', `a client sent a frame "${frame.type}"`);
    counters.requests += 1;
    if (underWay < limits.requests) void serve(frame);
    else {
      const response = failed('busy', `More than ${limits.requests} requests are under way.`);
      link.write({ type: 'response', id: frame.id, response });
    }
  };
}

/** An answer that is too long for the client would end the connection, so an error replaces it. */
function fitting(frame: Frame & { readonly type: 'response' }, longest: number): Frame {
  return encodeFrame(frame).length - headerLength <= longest
    ? frame
    : { ...frame, response: failed('too-large', 'The answer is longer than a frame may be.') };
}
