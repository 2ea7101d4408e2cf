import { namesOf } from '@synod/options';
import type { NodeId } from '@synod/roles';
import { type Client, type ClientResponse, createClient } from '../client/client.js';
import { rejectUnknownOptions } from '../config/check-options.js';
import { RuntimeError } from '../error.js';
import { type ChannelEnds, createByteChannel } from './byte-channel.js';
import { handleRequest, notReady, type RequestContext } from './handle-request.js';
import { defaultLimits, type Limits } from './limits.js';
import type { Log } from './logging.js';
import { createByteSender, createSender, type PeerChannel } from './sender.js';
import { newCounters, type Statistics } from './statistics.js';
import type { ByteChannel, ClientRequestHandler, Envelope, NextMembers, Transport } from './transport.js';
import { decodeFrame, headerLength } from './wire/codec.js';

export interface MemoryTransport extends Transport {
  readonly channel: ByteChannel;
  readonly statistics: Statistics;
  onRequest: ClientRequestHandler;
  next?(members: NextMembers): MemoryTransport;
}

/** An in-process network of nodes. */
export interface MemoryNetwork {
  /** Creates a node's transport. A second one with the same ID replaces the first, as after a restart. */
  transport(id: NodeId): MemoryTransport;
  /** Creates a client connected to a node. Its requests have no timeout. */
  client(id: NodeId): Client;
}

export interface MemoryNetworkOptions {
  /**
   * The delay of a frame in milliseconds. Return 0 (the default) to deliver the frame in a later turn of the event
   * loop, or undefined to drop it.
   */
  readonly delay?: (from: NodeId, to: NodeId) => number | undefined;
  /** The cluster name reported to clients (default `synod`). */
  readonly cluster?: string;
  readonly log?: Log;
  readonly limits?: Partial<Limits>;
}

const optionNames = namesOf<MemoryNetworkOptions>()('delay cluster log limits');

/**
 * An in-process network, for tests and for applications that run several nodes. Each message is encoded and decoded as
 * over TCP, so nodes never share an object, and a message that the TCP transport would reject is not delivered.
 *
 * @param nodes the IDs of all nodes
 */
export function memoryNetwork(nodes: readonly NodeId[], options: MemoryNetworkOptions = {}): MemoryNetwork {
  const { delay = () => 0, cluster = 'synod', log = () => undefined } = options;
  rejectUnknownOptions(options, optionNames, 'memoryNetwork');
  rejectUnknownOptions(options.limits, defaultLimits, '"limits"');
  const limits = { ...defaultLimits, ...options.limits };
  const nodesById = new Map<NodeId, MemoryNode>();
  const laterConfigurations = new Map<string, Map<NodeId, MemoryNode>>();
  const join = (
    id: NodeId,
    nodeIds: readonly NodeId[],
    members: Map<NodeId, MemoryNode>,
  ): MemoryNode['transport'] => {
    const next = ({ cluster: { acceptors }, logConfiguration }: NextMembers): MemoryNode['transport'] => {
      const nextMembers = laterConfigurations.get(logConfiguration) ?? new Map<NodeId, MemoryNode>();
      laterConfigurations.set(logConfiguration, nextMembers);
      return join(id, acceptors, nextMembers);
    };
    const node = memoryNode(id, nodeIds, { nodesById: members, delay, limits, log, next });
    members.set(id, node);
    return node.transport;
  };
  return {
    transport: (id) => join(id, nodes, nodesById),
    client: (id) => memoryClient(id, cluster, () => nodesById.get(id), { limits, log }),
  };
}

/**
 * A client in the same process as its node.
 *
 * @param find returns the node's current incarnation, or undefined if there is none
 */
function memoryClient(
  node: NodeId,
  cluster: string,
  find: () => MemoryNode | undefined,
  context: Omit<RequestContext, 'onRequest'>,
): Client {
  const closing = new AbortController();
  return createClient({
    node,
    cluster,
    send: (request) => {
      const target = find();
      if (closing.signal.aborted || !target?.isRunning) return Promise.reject(connectionLostError(node));
      const { onRequest } = target.transport;
      const signal = AbortSignal.any([closing.signal, target.stopped]);
      const ended = new Promise<ClientResponse>((_, reject) => {
        signal.addEventListener('abort', () => reject(connectionLostError(node)), { once: true });
      });
      return Promise.race([handleRequest({ ...context, onRequest }, request, signal), ended]);
    },
    close() {
      closing.abort();
      return Promise.resolve();
    },
  });
}

function connectionLostError(node: NodeId): RuntimeError {
  return new RuntimeError('connection-lost', `${node} is not running, or the client was closed.`);
}

interface MemoryNode {
  readonly transport: MemoryTransport;
  /** True between `start` and `stop`. */
  readonly isRunning: boolean;
  /** Aborted at `stop`. */
  readonly stopped: AbortSignal;
  deliver(from: NodeId, envelope: Envelope): void;
  readonly input: ChannelEnds['input'];
}

/** The network as one node sees it. */
interface MemoryContext {
  readonly nodesById: ReadonlyMap<NodeId, MemoryNode>;
  readonly delay: (from: NodeId, to: NodeId) => number | undefined;
  readonly limits: Limits;
  readonly log: Log;
  /** Creates the node's transport for the next membership configuration of a replicated log. */
  readonly next: (members: NextMembers) => MemoryNode['transport'];
}

function memoryNode(id: NodeId, nodes: readonly NodeId[], context: MemoryContext): MemoryNode {
  const { nodesById, delay, limits } = context;
  const counters = newCounters();
  const stopping = new AbortController();
  let hasStarted = false;

  const schedule = (to: NodeId, deliver: () => void): void => deliverAfter(delay(id, to), deliver);
  const channelTo = (to: NodeId): PeerChannel => ({
    send(bytes) {
      counters.sent += 1;
      counters.bytesSent += bytes.length;
      schedule(to, () => {
        const frame = decodeFrame(bytes.subarray(headerLength));
        if (frame.type === 'bytes') nodesById.get(to)?.input.onReceive(id, frame.bytes);
        if (frame.type !== 'envelope') return;
        const { type: _, ...envelope } = frame;
        nodesById.get(to)?.deliver(id, envelope);
      });
    },
  });
  const channels = new Map(nodes.filter((to) => to !== id).map((to) => [to, channelTo(to)]));
  const send = createSender(id, channels, limits.frame, counters, (envelope) => {
    counters.sent += 1;
    schedule(id, () => node.deliver(id, envelope));
  });
  const sendBytes = createByteSender(channels, limits.frame, counters);
  const { channel, input } = createByteChannel(sendBytes, () => node.isRunning);
  const transport: MemoryNode['transport'] = {
    onReceive: () => undefined,
    onRequest: notReady,
    statistics: counters,
    channel,
    send(to, envelope) {
      if (node.isRunning) send(to, envelope);
    },
    start() {
      hasStarted = true;
      return Promise.resolve();
    },
    stop: async () => stopping.abort(),
    next: context.next,
  };
  const node: MemoryNode = {
    transport,
    input,
    stopped: stopping.signal,
    get isRunning() {
      return hasStarted && !stopping.signal.aborted;
    },
    deliver(from, envelope) {
      if (!node.isRunning) return;
      counters.received += 1;
      transport.onReceive(from, envelope);
    },
  };
  return node;
}

/** Runs a delivery after a delay, or never if the delay is undefined. */
function deliverAfter(delayMs: number | undefined, deliver: () => void): void {
  if (delayMs === undefined) return;
  if (delayMs === 0) setImmediate(deliver);
  else setTimeout(deliver, delayMs);
}
